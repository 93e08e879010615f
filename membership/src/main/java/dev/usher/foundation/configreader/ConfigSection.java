package dev.usher.foundation.configreader;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;
import org.snakeyaml.engine.v2.nodes.Tag;

/// Access to the keys of one section of a configuration, for the declarations of `foundation.setting` and for their
/// checks. *Confined to one thread.*
///
/// A mistake does not stop the reading, so that all are reported at once: it is added to the list, and the
/// key gives null, or a [ValueOrReportedMistake] without a value. A reader calls [#rejectUnknownKeys] after
/// reading the last key and before the first [ValueOrReportedMistake#get]. A key without a value counts as absent.
public final class ConfigSection {

    public static final String COMMAND_EXPECTED = "a program and its arguments";
    public static final String SECRET_EXPECTED = "${file:path} or ${env:NAME}";

    private final Map<String, NodeTuple> entries = new LinkedHashMap<>();
    private final Set<String> knownKeys = new LinkedHashSet<>();
    private final Set<String> unsupportedKeys = new LinkedHashSet<>();

    /// The keys that were read as secrets, whose readers never put a value into a mistake.
    private final Set<String> secretKeys = new LinkedHashSet<>();

    private final ConfigPosition position;
    private final ConfigMistakeCollector mistakes;
    private final SecretResolver secrets;
    private boolean unknownKeysRejected;

    ConfigSection(
            List<NodeTuple> entries, ConfigPosition position, ConfigMistakeCollector mistakes, SecretResolver secrets) {
        this.position = position;
        this.mistakes = mistakes;
        this.secrets = secrets;
        entries.forEach(this::addEntry);
    }

    /// Returns a section without keys, whose mistakes are never reported.
    public static ConfigSection empty() {
        var secrets = new SecretResolver(Path.of(""), _ -> null, SecretResolver.Origin.STORE);
        return new ConfigSection(List.of(), new ConfigPosition("", 1, 1), new ConfigMistakeCollector(""), secrets);
    }

    private void addEntry(NodeTuple entry) {
        if (!(entry.getKeyNode() instanceof ScalarNode key)) {
            mistakes.add(
                    ConfigPosition.of(position.path(), entry.getKeyNode()),
                    ConfigMistakeWording.describe(entry.getKeyNode()) + " as a key (expected: text)");
            return;
        }
        var first = entries.putIfAbsent(key.getValue(), entry);
        if (first != null) {
            var firstLine = ConfigPosition.of("", first.getKeyNode()).line();
            mistakes.add(
                    positionOf(key.getValue(), key),
                    "duplicate key (expected: once; already set in line " + firstLine + ")");
        }
    }

    /// The keys in file order, for sections whose keys the operator chooses.
    public List<String> keys() {
        return List.copyOf(entries.keySet());
    }

    /// The key path of this section, as in `listeners[0]`.
    public String path() {
        return position.path();
    }

    /// Returns the number of items, valid or not, in the list at `key`, or 0 if the value is no list.
    public int count(String key) {
        return valueNode(key) instanceof SequenceNode sequence
                ? sequence.getValue().size()
                : 0;
    }

    public boolean hasValue(String key) {
        return valueNode(key) != null;
    }

    public boolean hasSection(String key) {
        return valueNode(key) instanceof MappingNode;
    }

    /// Whether the value has a `${file:…}` or `${env:…}` reference. Only a value in a configuration file can have
    /// one.
    public boolean hasReference(String key) {
        return valueNode(key) instanceof ScalarNode scalar
                && !secrets.referencesIn(scalar).isEmpty();
    }

    /// Whether the document comes from the store, and not from a file or a request.
    public boolean isStored() {
        return secrets.origin() == SecretResolver.Origin.STORE;
    }

    /// Whether the key exists, even without a value or with `null`.
    public boolean containsKey(String key) {
        knownKeys.add(key);
        return entries.containsKey(key);
    }

    public @Nullable Integer optionalInteger(String key, int min, int max) {
        return optional(key, ConfigMistakeWording.range(min, max), text -> {
            if (!isStored() && TypedText.differsInOctal(text)) {
                addWarning(key, "has a leading zero, but is read as a decimal number and not as an octal one");
            }
            return ScalarParser.requireInRange(TypedText.parseInteger(text), min, max);
        });
    }

    /// Reads a required value. `parser` gets its text with the references replaced and without spaces around it. A
    /// missing or invalid value adds a mistake.
    ///
    /// @param expected describes valid values in the mistake, as in `host:port`
    /// @param parser throws IllegalArgumentException if the text is invalid
    public <T> ValueOrReportedMistake<T> value(String key, String expected, Function<String, T> parser) {
        if (!hasValue(key)) {
            addMistake(key, "missing (expected: " + expected + ")");
        }
        return new ValueOrReportedMistake<>(optional(key, expected, parser));
    }

    /// Reads an optional value with `parser`. Returns null if the value is absent or invalid, and adds a mistake if
    /// it is invalid.
    public <T> @Nullable T optional(String key, String expected, Function<String, T> parser) {
        var node = valueNode(key);
        return node == null ? null : parse(valuePosition(key), node, expected, secrets::cleanValue, parser);
    }

    /// Like [#optional], for URL paths and header values: a `${` that begins no reference is text.
    public <T> @Nullable T freeText(String key, String expected, Function<String, T> parser) {
        var node = valueNode(key);
        return node == null ? null : parse(valuePosition(key), node, expected, secrets::cleanFreeText, parser);
    }

    /// Escapes what looks like a reference in `text`, so that [#freeText] reads the same text back from a file.
    public static String escapeFreeText(String text) {
        return text.replace("${env:", "$${env:").replace("${file:", "$${file:");
    }

    /// Like [#value], but mistakes do not show the value, as it may be a secret in the wrong place.
    public <T> ValueOrReportedMistake<T> redactedValue(String key, String expected, Function<String, T> parser) {
        return value(key, expected, ScalarParser.reporting(parser, _ -> "(not shown) (expected: " + expected + ")"));
    }

    /// Reads an optional secret, which is written as `${file:path}`, `${env:NAME}` or the secret itself.
    public @Nullable SecretText optionalSecret(String key) {
        return secret(key, secrets::resolve);
    }

    /// Reads optional text that may contain secrets, such as a URL or `Bearer ${env:TOKEN}`. Mistakes do not show
    /// it.
    public @Nullable SecretText optionalTextWithSecrets(String key) {
        secretKeys.add(key);
        Function<String, SecretText> parser = text -> new SecretText(ScalarParser.requireNotBlank(text));
        return hasValue(key) ? redactedValue(key, SECRET_EXPECTED, parser).orNull() : null;
    }

    /// Reads optional certificates or a private key in PEM, written as a reference or as the text itself.
    public @Nullable SecretText optionalPem(String key) {
        return secret(key, secrets::resolvePem);
    }

    /// Reads a secret that is needed only once. Returns null if the key is absent, and also, without a mistake, if
    /// the file or variable that it refers to no longer exists.
    public @Nullable SecretText oneTimeSecret(String key) {
        return valueNode(key) instanceof ScalarNode scalar && secrets.isSourceMissing(scalar.getValue())
                ? null
                : optionalSecret(key);
    }

    /// Reads the optional path of a file, which must be readable. A relative path starts at the configuration
    /// file's folder.
    public @Nullable Path file(String key) {
        return optional(key, "a readable file", text -> {
            var file = resolvePath(text);
            if (!Files.isRegularFile(file) || !Files.isReadable(file)) {
                throw new IllegalArgumentException("not readable");
            }
            return file;
        });
    }

    /// Reads an optional path that need not exist. A relative path starts at the configuration file's folder.
    public @Nullable Path optionalPath(String key) {
        var entry = entries.get(key);
        if (entry != null
                && entry.getValueNode() instanceof ScalarNode value
                && value.isPlain()
                && value.getValue().equals("~")) {
            addMistake(key, "~ means no value in YAML (expected: a path, such as ~/ for the home folder)");
        }
        return optional(key, "a path", this::resolvePath);
    }

    /// Turns `text` into a normalized path, where a relative one starts at the configuration file's folder. Throws
    /// IllegalArgumentException if `text` is no path.
    public Path resolvePath(String text) {
        return secrets.resolvePath(ScalarParser.requireNotBlank(text)).normalize();
    }

    /// Reads the section at `key` with `reader`. An absent section is read like an empty one, so that defaults are
    /// defined only once.
    public <T> ValueOrReportedMistake<T> section(String key, Function<ConfigSection, T> reader) {
        var node = valueNode(key);
        return new ValueOrReportedMistake<>(
                node == null
                        ? new ConfigSection(List.of(), valuePosition(key), mistakes, secrets).readBy(reader)
                        : child(node, valuePosition(key), reader));
    }

    /// Reads a list of sections, which is empty if the key is absent. Items from which `reader` cannot build a
    /// value are left out.
    public <T> List<T> list(String key, Function<ConfigSection, T> reader) {
        return items(key, "a list", (node, at) -> child(node, at, reader));
    }

    /// Reads a list whose items are sections or, as a short form, scalars. `reader` reads each section, and
    /// `parser` gets the key path and the text of each scalar.
    public <T> List<T> list(
            String key, Function<ConfigSection, T> reader, String expected, BiFunction<String, String, T> parser) {
        return items(
                key,
                "a list",
                (node, at) -> node instanceof ScalarNode
                        ? parse(at, node, expected, secrets::cleanValue, text -> parser.apply(at.path(), text))
                        : child(node, at, reader));
    }

    /// Whether the value is a list with a scalar among its items.
    public boolean hasScalarItem(String key) {
        var entry = entries.get(key);
        return entry != null
                && entry.getValueNode() instanceof SequenceNode list
                && list.getValue().stream().anyMatch(ScalarNode.class::isInstance);
    }

    /// Returns the texts of the scalar items of a list, and reports no mistakes. The code that really reads the
    /// list reports them.
    public List<String> scalarItems(String key) {
        var silent =
                new ConfigSection(List.copyOf(entries.values()), position, new ConfigMistakeCollector(""), secrets);
        return silent.values(key, "", text -> text);
    }

    /// Reads a list of scalars, which is empty if the key is absent. An invalid item adds a mistake and is left
    /// out.
    public <T> List<T> values(String key, String expected, Function<String, T> parser) {
        return items(
                key, "a list of " + expected, (node, at) -> parse(at, node, expected, secrets::cleanValue, parser));
    }

    /// Reads a program and its arguments, or an empty list if the key is absent. The arguments keep their spaces,
    /// and the variables that are meant for a shell.
    public List<String> command(String key) {
        Function<String, String> parser = text -> {
            if (text.indexOf('\0') >= 0) {
                throw new IllegalArgumentException(text);
            }
            return text;
        };
        Function<String, String> program =
                text -> parser.apply(text.startsWith("~") ? resolvePath(text).toString() : text);
        return items(
                key,
                "a list of " + COMMAND_EXPECTED,
                (node, at) -> parse(
                        at,
                        node,
                        COMMAND_EXPECTED,
                        secrets::expandArgument,
                        at.path().endsWith("[0]") ? program : parser));
    }

    /// Like [#values], but the mistake is the message of the parser's IllegalArgumentException.
    public <T> List<T> valuesWithParserErrors(String key, String expected, Function<String, T> parser) {
        return values(key, expected, ScalarParser.reporting(parser, e -> String.valueOf(e.getMessage())));
    }

    /// Makes `key` count as absent, so that its value is neither checked nor has its references resolved.
    public void skip(String key) {
        knownKeys.add(key);
        entries.remove(key);
    }

    /// Adds a mistake if the key exists: for settings that are planned, but not supported yet.
    public void rejectUnsupported(String key) {
        unsupportedKeys.add(key);
        var entry = entries.get(key);
        if (entry != null) {
            mistakes.add(positionOf(key, entry.getKeyNode()), "is not supported yet (expected: absent)");
        }
    }

    /// Adds a mistake at the value of `key`, or at the start of the section if the key is absent.
    public void addMistake(String key, String problem) {
        var entry = entries.get(key);
        var references = entry == null || secretKeys.contains(key) ? "" : secrets.referencesIn(entry.getValueNode());
        mistakes.add(
                valuePosition(key),
                references.isEmpty() ? problem : ConfigMistakeWording.withoutValue(problem, references));
    }

    /// Runs `check` on a section that was read before, to add mistakes that depend on keys outside it.
    public void revisit(String key, Consumer<ConfigSection> check) {
        section(key, child -> {
            check.accept(child);
            child.unknownKeysRejected = true;
            return child;
        });
    }

    /// Adds a warning about a value that is valid but dangerous.
    public void addWarning(String key, String problem) {
        mistakes.warn(valuePosition(key), problem);
    }

    /// Adds a warning like [#addWarning], at a key path below this section, such as `a.b[0].c`. An absent key gets
    /// the line of the section around it.
    public void addWarningBelow(String path, String problem) {
        mistakes.warn(position.find(entries.values(), path), problem);
    }

    /// Adds a mistake for each key that was not read. Every reader calls it once, after the last key.
    public void rejectUnknownKeys() {
        unknownKeysRejected = true;
        entries.forEach((key, entry) -> {
            if (!knownKeys.contains(key) && !unsupportedKeys.contains(key) && !mistakes.isFull()) {
                var nearest = ConfigMistakeWording.nearest(key, knownKeys);
                boolean topOfFile = path().isEmpty() && secrets.origin() == SecretResolver.Origin.FILE;
                if (topOfFile && YamlMerges.isTemplate(entry, nearest)) {
                    return;
                }
                var ours = ProxyWords.forKey(path(), key, knownKeys);
                var advice = nearest == null || !ours.isEmpty()
                        ? "expected: " + String.join(", ", knownKeys)
                        : "did you mean " + nearest + "?";
                var value = ours.isEmpty() ? "" : ProxyWords.forValue(ours, entry.getValueNode());
                mistakes.add(positionOf(key, entry.getKeyNode()), "unknown key" + ours + value + " (" + advice + ")");
            }
        });
    }

    /// Runs `reader` on this section and returns its result, or null if a required value is missing or invalid.
    <T> @Nullable T readBy(Function<ConfigSection, T> reader) {
        T value = null;
        try {
            value = reader.apply(this);
        } catch (ValueOrReportedMistake.IncompleteRecordException _) {
            // The mistake is already in the list.
        }
        if (!unknownKeysRejected) {
            throw new IllegalStateException(
                    position.path() + ": the reader did not call rejectUnknownKeys, or used a value before it");
        }
        return value;
    }

    private <T> @Nullable T child(Node node, ConfigPosition at, Function<ConfigSection, T> reader) {
        if (node instanceof MappingNode mapping) {
            return new ConfigSection(mapping.getValue(), at, mistakes, secrets).readBy(reader);
        }
        mistakes.add(
                at,
                ConfigMistakeWording.describe(node) + ProxyWords.forValue(at.path(), node)
                        + " (expected: keys and values)");
        return null;
    }

    private <T> List<T> items(String key, String expected, BiFunction<Node, ConfigPosition, @Nullable T> reader) {
        var node = valueNode(key);
        if (node == null) {
            return List.of();
        }
        if (!(node instanceof SequenceNode sequence)) {
            addMistake(key, ConfigMistakeWording.describe(node) + " (expected: " + expected + ")");
            return List.of();
        }
        var items = new ArrayList<T>();
        for (var index = 0; index < sequence.getValue().size() && !mistakes.isFull(); index++) {
            var itemNode = sequence.getValue().get(index);
            var item =
                    reader.apply(itemNode, ConfigPosition.of(valuePosition(key).path() + "[" + index + "]", itemNode));
            if (item != null) {
                items.add(item);
            }
        }
        return List.copyOf(items);
    }

    /// Reads an optional secret. Unlike with [#optional], `parser` gets the text as it was written, with its
    /// references.
    private @Nullable SecretText secret(String key, Function<String, SecretText> parser) {
        secretKeys.add(key);
        var node = valueNode(key);
        return node == null ? null : parse(valuePosition(key), node, SECRET_EXPECTED, UnaryOperator.identity(), parser);
    }

    /// Parses one scalar, or adds a mistake and returns null.
    private <T> @Nullable T parse(
            ConfigPosition at, Node node, String expected, UnaryOperator<String> cleaner, Function<String, T> parser) {
        var cleaned = false;
        var cause = "";
        try {
            if (node instanceof ScalarNode scalar) {
                var text = cleaner.apply(scalar.getValue());
                cleaned = !text.equals(scalar.getValue());
                return parser.apply(text);
            }
        } catch (ScalarParser.MistakeException described) {
            // The parser's message is used only if no reference was replaced, because it may quote a
            // secret.
            if (!cleaned || secrets.referencesIn(node).isEmpty()) {
                mistakes.add(at, String.valueOf(described.getMessage()));
                return null;
            }
        } catch (UnclearValueException unclear) {
            cause = ": " + unclear.getMessage();
        } catch (IllegalArgumentException | DateTimeException | ArithmeticException _) {
            // The mistake that is added below says what was expected.
        }
        var references = cleaned ? secrets.referencesIn(node) : "";
        var found = references.isEmpty() ? ConfigMistakeWording.describe(node) : references;
        mistakes.add(at, found + cause + ProxyWords.forValue(at.path(), node) + " (expected: " + expected + ")");
        return null;
    }

    private @Nullable Node valueNode(String key) {
        knownKeys.add(key);
        var entry = entries.get(key);
        return entry == null || entry.getValueNode().getTag().equals(Tag.NULL) ? null : entry.getValueNode();
    }

    private ConfigPosition valuePosition(String key) {
        var entry = entries.get(key);
        return entry == null ? position.child(key) : positionOf(key, entry.getValueNode());
    }

    private ConfigPosition positionOf(String key, Node node) {
        return ConfigPosition.of(
                position.child(ConfigMistakeWording.printable(key)).path(), node);
    }
}
