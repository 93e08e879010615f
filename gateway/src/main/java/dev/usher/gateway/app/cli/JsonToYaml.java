package dev.usher.gateway.app.cli;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.regex.Pattern;
import org.snakeyaml.engine.v2.api.Dump;
import org.snakeyaml.engine.v2.api.DumpSettings;
import org.snakeyaml.engine.v2.common.FlowStyle;
import org.snakeyaml.engine.v2.common.ScalarStyle;
import org.snakeyaml.engine.v2.nodes.Tag;
import org.snakeyaml.engine.v2.representer.StandardRepresenter;

/// Converts JSON objects to block-style YAML.
final class JsonToYaml extends StandardRepresenter {

    /// Strings that need no quotes: no number, no date, no keyword such as `true`.
    private static final Pattern PLAIN =
            Pattern.compile("(?!(?i:true|false|yes|no|on|off|y|n|null)$)[A-Za-z][A-Za-z0-9_./-]*");

    private static final Pattern PEM = Pattern.compile("-----BEGIN [ -~\n]*-----\n?");

    private static final DumpSettings SETTINGS = DumpSettings.builder()
            .setDefaultFlowStyle(FlowStyle.BLOCK)
            .setIndicatorIndent(2)
            .setIndentWithIndicator(true)
            .setSplitLines(false)
            .setDereferenceAliases(true)
            .build();

    private JsonToYaml() {
        super(SETTINGS);
        representers.put(JsonObject.class, object -> representData(((JsonObject) object).getMap()));
        representers.put(JsonArray.class, array -> representData(((JsonArray) array).getList()));
        representers.put(String.class, text -> representScalar(Tag.STR, (String) text, style((String) text)));
    }

    static String convert(JsonObject object) {
        return new Dump(SETTINGS, new JsonToYaml()).dumpToString(object);
    }

    /// Double quotes keep a text a text for readers of YAML 1.1 too, and only in them can a character be escaped.
    private static ScalarStyle style(String text) {
        if (PLAIN.matcher(text).matches()) {
            return ScalarStyle.PLAIN;
        }
        return PEM.matcher(text).matches() ? ScalarStyle.LITERAL : ScalarStyle.DOUBLE_QUOTED;
    }
}
