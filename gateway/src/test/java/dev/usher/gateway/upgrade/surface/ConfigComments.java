package dev.usher.gateway.upgrade.surface;

import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Compose;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;

/// The comment lines above each key of a reference file in `config/`, by [ConfigKey#path]. *Immutable.*
public final class ConfigComments {
    private final List<String> lines;
    private final Map<String, String> kindKeys;
    private final Map<String, String> byPath = new LinkedHashMap<>();

    /// @param kindKeys as for [ConfigKeyFinder]
    ConfigComments(String yaml, Map<String, String> kindKeys) {
        this.lines = yaml.lines().toList();
        this.kindKeys = kindKeys;
        add("", new Compose(LoadSettings.builder().build()).composeString(yaml).orElseThrow());
    }

    /// The comments of this key and of the same key in sections of other kinds; its own comes first.
    public List<String> ofAllKinds(String path) {
        var pattern = Pattern.compile(
                path.replace(".", "\\.").replaceAll("\\[\\w*]", "\\\\[\\\\w*]").replace("<name>", "[^.]+"));
        var found = new ArrayDeque<String>();
        byPath.forEach((other, comment) -> {
            if (other.equals(path)) {
                found.addFirst(comment);
            } else if (pattern.matcher(other).matches()) {
                found.addLast(comment);
            }
        });
        return List.copyOf(found);
    }

    private void add(String path, Node node) {
        if (node instanceof SequenceNode list) {
            list.getValue().stream()
                    .filter(MappingNode.class::isInstance)
                    .forEach(item -> add(kindKeys.containsKey(path) ? path : path + "[]", item));
        } else if (node instanceof MappingNode section) {
            var prefix = path.isEmpty() ? "" : path + kind(path, section) + ".";
            for (var entry : section.getValue()) {
                var name = text(entry.getKeyNode());
                byPath.putIfAbsent(prefix + name, commentAbove(entry.getKeyNode()));
                add(prefix + name, entry.getValueNode());
            }
        }
    }

    private String kind(String path, MappingNode section) {
        return section.getValue().stream()
                .filter(entry -> text(entry.getKeyNode()).equals(kindKeys.get(path)))
                .map(entry -> "[" + text(entry.getValueNode()) + "]")
                .findFirst()
                .orElse("");
    }

    private String commentAbove(Node key) {
        var start = key.getStartMark().orElseThrow();
        if (!lines.get(start.getLine()).substring(0, start.getColumn()).matches("[ -]*")) {
            return "";
        }
        var comment = new ArrayDeque<String>();
        for (int line = start.getLine() - 1;
                line >= 0 && lines.get(line).strip().startsWith("#");
                line--) {
            comment.addFirst(lines.get(line).strip().substring(1).strip());
        }
        return String.join(" ", comment);
    }

    private static String text(Node scalar) {
        return ((ScalarNode) scalar).getValue();
    }
}
