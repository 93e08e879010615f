package dev.usher.membership.configreader;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Compose;
import org.snakeyaml.engine.v2.api.lowlevel.Parse;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.nodes.CollectionNode;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.SequenceNode;

/// Parses YAML 1.2 into a node tree of limited size, depth and alias expansion.
///
/// The library builds nodes recursively and shares those of aliases, so a small text could exhaust the
/// stack or expand without end. Depth is therefore checked on its event stream first, and the expanded size
/// on the shared nodes.
final class YamlNodeParser {

    static final int BYTES_MAX = 1 << 20;
    static final int DEPTH_MAX = 32;
    private static final int NODES_MAX = 200_000;

    private YamlNodeParser() {}

    /// The document's root.
    ///
    /// @param file its name in a mistake
    static MappingNode parse(String file, byte[] bytes) {
        var settings = LoadSettings.builder()
                .setCodePointLimit(BYTES_MAX)
                .setMaxAliasesForCollections(100)
                .setAllowNonScalarKeys(true) // They are reported later, with their line.
                .build();
        try {
            var text = decodeUtf8(bytes);
            checkDepth(file, new Parse(settings).parseString(text));
            var root = new Compose(settings).composeString(text).orElse(null);
            if (!(root instanceof MappingNode mapping)) {
                throw new ConfigException(
                        file, "", (root == null ? "empty" : "no keys") + " (expected: keys and values)");
            }
            if (expandedSize(mapping, new IdentityHashMap<>()) > NODES_MAX) {
                throw new ConfigException(
                        file,
                        "",
                        "aliases expand to too many values (expected: at most " + NODES_MAX
                                + ", no alias within itself)");
            }
            return mapping;
        } catch (CharacterCodingException _) {
            throw new ConfigException(file, "", "not UTF-8 (expected: YAML in UTF-8)");
        } catch (MarkedYamlEngineException problem) {
            throw mistake(file, problem.getProblemMark().or(problem::getContextMark), "not YAML: " + describe(problem));
        } catch (YamlEngineException problem) {
            throw new ConfigException(file, "", "not YAML: " + problem.getMessage());
        }
    }

    static String decodeUtf8(byte[] bytes) throws CharacterCodingException {
        return StandardCharsets.UTF_8
                .newDecoder()
                .decode(ByteBuffer.wrap(bytes))
                .toString();
    }

    private static void checkDepth(String file, Iterable<Event> events) {
        var depth = 0;
        for (var event : events) {
            switch (event.getEventId()) {
                case MappingStart, SequenceStart -> depth++;
                case MappingEnd, SequenceEnd -> depth--;
                default -> {}
            }
            if (depth > DEPTH_MAX) {
                throw mistake(
                        file, event.getStartMark(), "nested too deeply (expected: at most " + DEPTH_MAX + " levels)");
            }
        }
    }

    /// Counts a shared node each time it is referenced, but visits it once. A node that contains itself
    /// counts as more than the limit.
    private static long expandedSize(Node node, Map<Node, Long> sizes) {
        var size = sizes.get(node);
        if (size != null) {
            return size;
        }
        sizes.put(node, NODES_MAX + 1L);
        var sum = 1
                + children(node)
                        .mapToLong(child -> expandedSize(child, sizes))
                        .reduce(0, (left, right) -> Math.min(left + right, NODES_MAX + 1L));
        sizes.put(node, sum);
        return sum;
    }

    private static Stream<? extends Node> children(Node node) {
        return switch (node) {
            case MappingNode mapping ->
                mapping.getValue().stream().flatMap(tuple -> Stream.of(tuple.getKeyNode(), tuple.getValueNode()));
            case SequenceNode sequence -> sequence.getValue().stream();
            case CollectionNode<?> _, Node _ -> Stream.of();
        };
    }

    private static ConfigException mistake(String file, Optional<Mark> mark, String problem) {
        var line = mark.map(Mark::getLine).orElse(0) + 1;
        var column = mark.map(Mark::getColumn).orElse(0) + 1;
        return new ConfigException(List.of(new ConfigMistake(file, line, column, "", problem)));
    }

    /// Describes a syntax error without the library's full message, which quotes the document and so
    /// perhaps a secret.
    private static String describe(MarkedYamlEngineException problem) {
        var context = problem.getContext();
        return context == null ? problem.getProblem() : problem.getProblem() + " " + context;
    }
}
