package dev.usher.gateway.upgrade.surface;

import dev.usher.gateway.core.config.process.LogSettings.Format;
import dev.usher.gateway.data.observability.CompleteAccessLogLines;
import io.vertx.core.json.JsonObject;
import java.math.BigDecimal;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/// Lists the fields of the access log by their JSON keys, each with its type and its place in the text format.
final class AccessLogSurface {
    private static final Pattern WORD = Pattern.compile("(?:(\\w+)=)?(\"[^\"]*\"|\\S+)");

    private AccessLogSurface() {}

    static SurfaceList list() {
        var list = new SurfaceList();
        var jsonLines = CompleteAccessLogLines.of(Format.JSON);
        var textLines = CompleteAccessLogLines.of(Format.TEXT);
        for (int line = 0; line < jsonLines.size(); line++) {
            var json = new JsonObject(jsonLines.get(line));
            var words = WORD.matcher(textLines.get(line)).results().toList();
            for (var key : json.fieldNames()) {
                list.addMembers(key, "type", List.of(JsonFields.type(json.getValue(key))));
                list.addMembers(key, "text", List.of(placeInText(json.getValue(key), words)));
            }
        }
        return list;
    }

    /// `column 3`, or a key with the form of its value, as in `total=…ms`.
    private static String placeInText(Object value, List<MatchResult> words) {
        var text = value instanceof Number ? new BigDecimal(value.toString()).toPlainString() : value.toString();
        for (int index = 0; index < words.size(); index++) {
            var key = words.get(index).group(1);
            var word = words.get(index).group(2);
            if (key != null && word.matches("\"?" + Pattern.quote(text) + "(\"|[a-z]*)")) {
                return key + "=" + word.replace(text, "…");
            }
            if (key == null
                    && (word.equals(text) || List.of(word.split("/", -1)).contains(text))) {
                return "column " + (index + 1);
            }
        }
        return "absent";
    }
}
