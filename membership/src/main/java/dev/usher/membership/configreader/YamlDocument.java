package dev.usher.membership.configreader;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;
import org.snakeyaml.engine.v2.nodes.Tag;

/// YAML as maps, lists and scalars, for documents that another process validates. References to files and variables
/// are resolved only to the PEM text of a cluster's `tls`, so that somebody else's document cannot disclose other
/// secrets. The position of each value is kept. *Confined to one thread.*
public final class YamlDocument {

    public static final int CHARACTERS_MAX = YamlNodeParser.BYTES_MAX;

    private static final Pattern PEM_POINTER =
            Pattern.compile("/clusters/\\d+/tls/(certificate|private_key|ca|also_trusted)");

    private final String name;
    private final SecretResolver secrets;
    private final ConfigMistakeCollector mistakes;
    private final Map<String, ConfigPosition> positions = new HashMap<>();
    private final Map<String, @Nullable Object> values;

    /// Parses `text`, or throws a [ConfigException].
    ///
    /// @param name stands for the file's name in mistakes
    /// @param folder where relative paths start
    public YamlDocument(String name, String text, Path folder, Map<String, String> environment) {
        if (text.length() > CHARACTERS_MAX) {
            throw new ConfigException(name, "", "too large (expected: at most 1MiB)");
        }
        this.name = name;
        this.secrets = new SecretResolver(folder, environment::get, true);
        this.mistakes = new ConfigMistakeCollector(name);
        this.values = map(YamlNodeParser.parse(name, text.getBytes(UTF_8)), "");
        if (!mistakes.isEmpty()) {
            throw new ConfigException(mistakes.mistakes());
        }
    }

    /// Writes `${` as `$${`, which is read as text and not as a reference.
    public static String escapeReferences(String text) {
        return text.replace("${", "$${");
    }

    public Map<String, @Nullable Object> values() {
        return values;
    }

    /// A mistake at a JSON pointer. For a missing value it has the position of the nearest one around it.
    public ConfigMistake mistake(String pointer, String problem) {
        var known = pointer;
        while (known.contains("/") && !positions.containsKey(known)) {
            known = known.substring(0, known.lastIndexOf('/'));
        }
        var position = positions.getOrDefault(known, new ConfigPosition("", 1, 1));
        return new ConfigMistake(name, position.line(), position.column(), path(pointer), problem);
    }

    private Map<String, @Nullable Object> map(MappingNode mapping, String pointer) {
        var map = new LinkedHashMap<String, @Nullable Object>();
        for (var entry : mapping.getValue()) {
            if (entry.getKeyNode() instanceof ScalarNode key && !map.containsKey(key.getValue())) {
                map.put(key.getValue(), value(entry.getValueNode(), pointer + "/" + key.getValue(), key));
            } else {
                mistakes.add(
                        ConfigPosition.of(path(pointer), entry.getKeyNode()),
                        ConfigMistakeWording.describe(entry.getKeyNode())
                                + " as a key (expected: text, each key once)");
            }
        }
        return map;
    }

    private @Nullable Object value(Node node, String pointer, Node start) {
        var position = ConfigPosition.of(path(pointer), start);
        positions.put(pointer, position);
        if (node instanceof SequenceNode sequence) {
            var list = new ArrayList<@Nullable Object>();
            sequence.getValue().forEach(item -> list.add(value(item, pointer + "/" + list.size(), item)));
            return list;
        }
        try {
            return node instanceof MappingNode mapping ? map(mapping, pointer) : scalar((ScalarNode) node, pointer);
        } catch (ScalarParser.MistakeException e) {
            mistakes.add(position, String.valueOf(e.getMessage()));
            return null;
        }
    }

    /// Decimals stay text, so that the version 2.10 does not become 2.1.
    private @Nullable Object scalar(ScalarNode node, String pointer) {
        var text = node.getValue();
        if (node.getTag().equals(Tag.NULL)) {
            return null;
        }
        if (node.getTag().equals(Tag.BOOL)) {
            return Boolean.valueOf(text);
        }
        if (node.isPlain() && text.matches("0|-?[1-9]\\d{0,8}")) {
            return Integer.valueOf(text);
        }
        return text.replace("$${", "").contains("${") ? resolve(text, pointer) : text.replace("$${", "${");
    }

    private String resolve(String reference, String pointer) {
        if (!PEM_POINTER.matcher(pointer).matches()) {
            throw new ScalarParser.MistakeException(
                    "a reference (expected: only for the certificates and key of a cluster's tls; $${ is the text ${)");
        }
        var value = secrets.resolve(reference).reveal();
        if (!value.contains("-----BEGIN")) {
            throw new ScalarParser.MistakeException("(not shown) (expected: a reference to PEM text)");
        }
        return value;
    }

    private static String path(String pointer) {
        return pointer.replaceAll("/(\\d+)(?=/|$)", "[$1]")
                .replaceFirst("/", "")
                .replace('/', '.');
    }
}
