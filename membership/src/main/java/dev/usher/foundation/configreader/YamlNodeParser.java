package dev.usher.foundation.configreader;

import dev.usher.foundation.memory.HeapFullException;
import dev.usher.foundation.memory.HeapRoom;
import java.io.Reader;
import java.nio.charset.CharacterCodingException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Parse;
import org.snakeyaml.engine.v2.common.Anchor;
import org.snakeyaml.engine.v2.events.AliasEvent;
import org.snakeyaml.engine.v2.events.CollectionStartEvent;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.events.NodeEvent;
import org.snakeyaml.engine.v2.events.ScalarEvent;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;
import org.snakeyaml.engine.v2.nodes.Tag;

/// Parses YAML 1.2 with merge keys into a node tree of limited size, depth and alias expansion. *Confined to one
/// thread.*
///
/// The tree is built here from the library's events, so that each limit applies before the memory is spent. The
/// library's own nodes would also keep the whole text, at four bytes for each character. Only a node that an alias
/// uses has an anchor.
final class YamlNodeParser {

    static final int DEPTH_MAX = 32;
    private static final String NOT_UTF_8 = "not UTF-8 (expected: YAML in UTF-8)";

    private static final int VALUES_MAX = 2_000_000;
    private static final int KEY_LENGTH_MAX = 1024;

    /// The bytes of the maximum heap that each value is assumed to need, which limits the values of a document.
    /// They cover the node and the settings made from it, beside the settings that are already in use.
    private static final int HEAP_BYTES_PER_VALUE = 512;

    /// The free heap bytes that each value needs for its settings alone, which are made while all nodes are still
    /// in memory.
    static final int SETTINGS_BYTES_PER_VALUE = 96;

    /// How many values are read between two checks of the free heap.
    static final int VALUES_PER_CHECK = 16_384;

    /// The length of text that counts as one value towards the limit. A longer text counts as several values.
    private static final int CHARACTERS_PER_VALUE = 80;

    private static final Set<String> NULLS = Set.of("", "~", "null", "Null", "NULL");
    private static final Pattern KNOWN_TAG =
            Pattern.compile("!|tag:yaml\\.org,2002:(str|int|float|bool|null|timestamp|map|seq|merge)");
    private static final int[] NO_TEXT = {};
    private static final LoadSettings SETTINGS = LoadSettings.builder()
            .setCodePointLimit(Integer.MAX_VALUE)
            .setBufferSize(16 << 10)
            .build();

    /// A node that has an anchor, and what an alias of it costs.
    ///
    /// @param node the node, or null while it is still being read
    /// @param values how many values an alias adds to the document's count
    /// @param height how many levels of lists and mappings the node has
    private record Anchored(@Nullable Node node, long values, int height) {}

    private final String file;
    private final LimitedYamlReader reader;
    private final Iterator<Event> events;
    private final long valuesMax;
    private final Map<Anchor, Anchored> anchors = new HashMap<>();
    private long values;
    private long checkedValues;

    /// The deepest level within the node that is being read.
    private int deepest;

    private YamlNodeParser(String file, Reader text, long heapBytes) {
        this.file = file;
        this.reader = new LimitedYamlReader(file, text);
        this.events = new Parse(SETTINGS).parseReader(reader).iterator();
        this.valuesMax = Math.min(VALUES_MAX, heapBytes / HEAP_BYTES_PER_VALUE);
    }

    /// Parses `text` and returns the document's root, or throws a [ConfigException].
    ///
    /// @param file the file's name, which mistakes show
    static MappingNode parse(String file, Reader text) {
        return parse(file, text, Runtime.getRuntime().maxMemory());
    }

    static MappingNode parse(String file, Reader text, long heapBytes) {
        try {
            return new YamlNodeParser(file, text, heapBytes).root();
        } catch (MarkedYamlEngineException problem) {
            throw ConfigException.at(
                    file, problem.getProblemMark().or(problem::getContextMark), YamlSyntaxWording.describe(problem));
        } catch (YamlEngineException problem) {
            throw new ConfigException(
                    file,
                    "",
                    problem.getCause() instanceof CharacterCodingException
                            ? NOT_UTF_8
                            : "not YAML: " + problem.getMessage());
        }
    }

    private MappingNode root() {
        Node root = null;
        for (var event = next(); event.getEventId() != Event.ID.StreamEnd; event = next()) {
            var document = event instanceof NodeEvent ? node(event, 0) : null;
            if (document != null && !document.getTag().equals(Tag.NULL)) {
                if (root != null) {
                    throw mistake(event, "a second document after --- (expected: a single document)");
                }
                root = document;
            }
        }
        if (root instanceof MappingNode mapping) {
            return mapping;
        }
        throw new ConfigException(file, "", (root == null ? "empty" : "no keys") + " (expected: keys and values)");
    }

    private Event next() {
        reader.onEvent();
        return events.next();
    }

    /// Reads the node that begins with `event`, with everything in it.
    ///
    /// @param depth the number of lists and mappings around the node
    private Node node(Event event, int depth) {
        if (event instanceof AliasEvent alias) {
            return aliased(alias, depth);
        }
        long valuesBefore = values;
        int deepestBefore = deepest;
        deepest = depth;
        var anchor = ((NodeEvent) event).getAnchor();
        anchor.ifPresent(name -> {
            count(event, name.getValue());
            anchors.put(name, new Anchored(null, 0, 0));
        });
        var node = event instanceof ScalarEvent scalar
                ? scalar(scalar)
                : collection((CollectionStartEvent) event, depth + 1);
        anchor.ifPresent(name -> anchors.put(name, new Anchored(node, values - valuesBefore, deepest - depth)));
        deepest = Math.max(deepest, deepestBefore);
        return node;
    }

    private Node aliased(AliasEvent alias, int depth) {
        var anchored = anchors.get(alias.getAlias());
        if (anchored == null) {
            throw mistake(alias, YamlSyntaxWording.UNKNOWN_ALIAS);
        }
        var node = anchored.node();
        values += anchored.values();
        if (node == null || values > valuesMax) {
            throw mistake(
                    alias, "aliases expand to too many values (expected: " + limit() + ", no alias within itself)");
        }
        checkRoom();
        descendTo(alias, depth + anchored.height());
        node.setAnchor(alias.getAnchor());
        return node;
    }

    private Node scalar(ScalarEvent event) {
        var text = event.getValue();
        if (text.length() > LimitedYamlReader.VALUE_LENGTH_MAX) {
            throw mistake(event, LimitedYamlReader.VALUE_TOO_LONG);
        }
        count(event, text);
        checkTag(event, event.getTag());
        var plainTag =
                NULLS.contains(text) ? Tag.NULL : text.equals("true") || text.equals("false") ? Tag.BOOL : Tag.STR;
        var tag = event.getTag().map(Tag::new).orElse(event.isPlain() ? plainTag : Tag.STR);
        return new ScalarNode(tag, true, text, event.getScalarStyle(), position(event), Optional.empty());
    }

    private Node collection(CollectionStartEvent start, int depth) {
        descendTo(start, depth);
        count(start, "");
        checkTag(start, start.getTag());
        if (start.getEventId() == Event.ID.SequenceStart) {
            var items = new ArrayList<Node>();
            for (var event = next(); event instanceof NodeEvent; event = next()) {
                items.add(node(event, depth));
            }
            return new SequenceNode(
                    Tag.SEQ, true, List.copyOf(items), start.getFlowStyle(), position(start), Optional.empty());
        }
        var entries = new ArrayList<NodeTuple>();
        for (var event = next(); event instanceof NodeEvent; event = next()) {
            var entry = new NodeTuple(key(event, depth), node(next(), depth));
            if (start.isFlow()) {
                checkSpaceAfterColon(event, entry);
            }
            entries.add(entry);
        }
        return new MappingNode(
                Tag.MAP,
                true,
                YamlMerges.apply(file, entries),
                start.getFlowStyle(),
                position(start),
                Optional.empty());
    }

    /// Rejects an entry such as `{http:80}`, which YAML reads as the key `http:80` without a value. The mistake
    /// leaves out what follows the colon, because that may be a secret.
    private void checkSpaceAfterColon(Event event, NodeTuple entry) {
        var key = YamlMerges.key(entry);
        int colon = key.indexOf(':');
        if (colon > 0
                && entry.getValueNode() instanceof ScalarNode value
                && value.isPlain()
                && value.getValue().isEmpty()) {
            var name = ConfigMistakeWording.printable(key.substring(0, colon));
            throw mistake(event, name + ": no space after the colon (expected: {" + name + ": VALUE})");
        }
    }

    private Node key(Event event, int depth) {
        var key = node(event, depth);
        if (key instanceof ScalarNode text && text.getValue().length() > KEY_LENGTH_MAX) {
            throw mistake(event, "a key that is too long (expected: at most " + KEY_LENGTH_MAX + " characters)");
        }
        return key;
    }

    private void descendTo(Event event, int depth) {
        if (depth > DEPTH_MAX) {
            throw mistake(event, "nested too deeply (expected: at most " + DEPTH_MAX + " levels)");
        }
        deepest = Math.max(deepest, depth);
    }

    private void count(Event event, String text) {
        values += 1 + text.length() / CHARACTERS_PER_VALUE;
        if (values > valuesMax) {
            throw mistake(event, "too many keys and values (expected: " + limit() + ")");
        }
        checkRoom();
    }

    /// Checks at intervals that the heap has room for the settings of the values read so far, and throws a
    /// [ConfigException] if not. The heap of a running gateway may already be well filled with lists and stored
    /// rows.
    private void checkRoom() {
        if (values - checkedValues >= VALUES_PER_CHECK) {
            checkedValues = values;
            try {
                HeapRoom.requireBriefly(values * SETTINGS_BYTES_PER_VALUE);
            } catch (HeapFullException full) {
                throw new ConfigException(file, "", String.valueOf(full.getMessage()));
            }
        }
    }

    private String limit() {
        return "at most " + valuesMax + (valuesMax < VALUES_MAX ? " with the heap of this process" : "");
    }

    /// Rejects a tag that is not one of YAML's standard tags. If the tag were ignored, `!env NAME` would be read as
    /// the text `NAME`.
    private void checkTag(Event event, Optional<String> tag) {
        if (tag.isPresent() && !KNOWN_TAG.matcher(tag.get()).matches()) {
            throw mistake(
                    event,
                    "an unknown tag (expected: ${env:NAME}, ${file:path}, or quotes around a value that begins with !)");
        }
    }

    private static Optional<Mark> position(Event event) {
        return event.getStartMark().map(mark -> new Mark("", 0, mark.getLine(), mark.getColumn(), NO_TEXT, 0));
    }

    private ConfigException mistake(Event event, String problem) {
        return ConfigException.at(file, event.getStartMark(), problem);
    }
}
