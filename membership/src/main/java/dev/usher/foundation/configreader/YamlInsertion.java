package dev.usher.foundation.configreader;

import java.io.StringReader;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Parse;
import org.snakeyaml.engine.v2.events.CollectionEndEvent;
import org.snakeyaml.engine.v2.events.CollectionStartEvent;
import org.snakeyaml.engine.v2.events.ScalarEvent;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.SequenceNode;

/// Adds an entry to mappings in YAML text, and leaves the rest of the text as it is.
public final class YamlInsertion {

    private static final LoadSettings SETTINGS =
            LoadSettings.builder().setCodePointLimit(Integer.MAX_VALUE).build();

    private YamlInsertion() {}

    /// Returns `text` with `entry` in each mapping at one of the JSON `pointers`, before the first of its keys that is
    /// among `before`. If that key comes from an anchor, the entry is added there, once.
    ///
    /// @throws ConfigException if `text` is not YAML
    public static String insert(String text, List<String> pointers, List<String> before, String entry) {
        var root = YamlNodeParser.parse("", new StringReader(text));
        var places = new HashSet<List<Integer>>();
        for (var pointer : pointers) {
            Optional<Node> node = Optional.of(root);
            for (var step : pointer.substring(1).split("/", -1)) {
                node = node.flatMap(parent -> child(parent, step));
            }
            node.flatMap(mapping -> entry(mapping, before))
                    .flatMap(found -> found.getKeyNode().getStartMark())
                    .ifPresent(mark -> places.add(placeOf(mark)));
        }
        return insertAt(text, places, entry);
    }

    private static String insertAt(String text, Set<List<Integer>> places, String entry) {
        var result = new StringBuilder();
        int copied = 0;
        int flowDepth = 0;
        for (var event : new Parse(SETTINGS).parseString(text)) {
            var mark = event.getStartMark().orElseThrow();
            if (event instanceof CollectionStartEvent start && start.isFlow()) {
                flowDepth++;
            } else if (event instanceof CollectionEndEvent && flowDepth > 0) {
                flowDepth--;
            } else if (event instanceof ScalarEvent && places.remove(placeOf(mark))) {
                int index = text.offsetByCodePoints(0, mark.getIndex());
                result.append(text, copied, index).append(entry);
                result.append(flowDepth > 0 ? ", " : "\n" + " ".repeat(mark.getColumn()));
                copied = index;
            }
        }
        return result.append(text, copied, text.length()).toString();
    }

    private static Optional<Node> child(Node parent, String step) {
        return parent instanceof SequenceNode list
                ? list.getValue().stream().skip(Integer.parseInt(step)).findFirst()
                : entry(parent, List.of(step)).map(NodeTuple::getValueNode);
    }

    private static Optional<NodeTuple> entry(Node node, List<String> keys) {
        return node instanceof MappingNode mapping
                ? mapping.getValue().stream()
                        .filter(each -> keys.contains(YamlMerges.key(each)))
                        .findFirst()
                : Optional.empty();
    }

    private static List<Integer> placeOf(Mark mark) {
        return List.of(mark.getLine(), mark.getColumn());
    }
}
