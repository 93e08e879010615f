package dev.usher.foundation.configreader;

import dev.usher.foundation.configreader.ScalarParser.MistakeException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.snakeyaml.engine.v2.api.YamlUnicodeReader;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;

/// Resolves `${file:path}` and `${env:NAME}` references, and paths. *Confined to one thread and one document.*
///
/// Errors name the file or variable, never its content.
final class SecretResolver {

    /// Where a document comes from. Only a file may refer to this machine's files and variables.
    enum Origin {
        FILE,
        REQUEST,
        STORE
    }

    private static final Pattern REFERENCE = Pattern.compile("\\$\\{(file|env):([^}]{1,4096})}");

    /// Matches an escaped `${`, a reference, or any other `${`.
    private static final Pattern EMBEDDED = Pattern.compile("\\$\\$\\{|" + REFERENCE.pattern() + "|\\$\\{");

    /// Matches an escaped reference or a reference. In free text, any other `${` is ordinary text.
    private static final Pattern IN_FREE_TEXT = Pattern.compile("\\$\\$\\{(?=file:|env:)|" + REFERENCE.pattern());

    /// Matches a file name with an extension. PEM and Base64 contain no dots, so a mistake that quotes a match
    /// shows no private key.
    private static final Pattern FILE_NAME = Pattern.compile("[^\\s$]{1,255}\\.[A-Za-z]{2,8}");

    private static final int BYTES_MAX = 1 << 20;
    private static final int TOTAL_MAX = 16 << 20;
    private static final int SHOWN_REFERENCES_MAX = 4;

    /// PEM text up to this length is read and counted once, as thousands of clusters may name one CA.
    private static final int SHARED_PEM_LENGTH_MAX = 64 << 10;

    private final Path folder;
    private final Function<String, @Nullable String> environment;
    private final Origin origin;
    private final Map<String, SecretText> sharedPems = new HashMap<>();

    /// The total size of all files and variables that the document's references have read so far.
    private long total;

    /// Creates the resolver for one document, whose relative paths start at `folder`.
    SecretResolver(Path folder, Function<String, @Nullable String> environment, Origin origin) {
        this.folder = folder;
        this.environment = environment;
        this.origin = origin;
    }

    Origin origin() {
        return origin;
    }

    /// Lists the first few references in a scalar or a list of scalars, which a mistake shows in place of the
    /// value. Returns an empty string if there are none.
    String referencesIn(Node node) {
        var items = node instanceof SequenceNode list ? list.getValue() : List.of(node);
        return items.stream()
                .flatMap(item -> origin == Origin.FILE && item instanceof ScalarNode scalar
                        ? REFERENCE.matcher(scalar.getValue()).results()
                        : Stream.empty())
                .limit(SHOWN_REFERENCES_MAX)
                .map(reference -> ConfigMistakeWording.printable(reference.group()))
                .collect(Collectors.joining(", "));
    }

    Path resolvePath(String path) {
        return folder.resolve(TypedPath.expand(path, environment));
    }

    /// Returns `text` with its references replaced, and without spaces around it unless it has several lines.
    /// Text from the store is returned unchanged.
    String cleanValue(String text) {
        return clean(text, EMBEDDED);
    }

    String cleanFreeText(String text) {
        return clean(text, IN_FREE_TEXT);
    }

    private String clean(String text, Pattern pattern) {
        if (origin == Origin.STORE) {
            return text;
        }
        var expanded = expand(text, pattern);
        var stripped = TypedText.strip(expanded);
        return stripped.contains("\n") ? expanded : stripped;
    }

    /// Replaces the references in a command's argument, but only if the argument begins with one. Within a script,
    /// `${env:NAME}` is PowerShell's syntax and `${file:-x}` is a shell's.
    String expandArgument(String text) {
        return IN_FREE_TEXT.matcher(text).lookingAt() ? expand(text, IN_FREE_TEXT) : text;
    }

    /// Replaces each reference that `pattern` finds by the content of its file or variable. That content is not
    /// searched for further references. Outside a configuration file, a reference is a mistake.
    private String expand(String text, Pattern pattern) {
        if (!text.contains("${")) {
            return text;
        }
        if (origin != Origin.FILE) {
            if (REFERENCE.matcher(text).find()) {
                throw new MistakeException("(not shown) (expected: the value itself, not a ${…} reference)");
            }
            return text;
        }
        var expanded = new StringBuilder();
        var matcher = pattern.matcher(text);
        while (matcher.find()) {
            if (matcher.group().equals("${")) {
                throw new MistakeException(
                        "an unknown reference (expected: ${env:NAME} or ${file:path}; $${ is the text ${)");
            }
            matcher.appendReplacement(expanded, "");
            expanded.append(
                    matcher.group(1) == null ? "${" : resolve(matcher.group()).reveal());
            if (expanded.length() > BYTES_MAX) {
                throw new MistakeException(LimitedYamlReader.VALUE_TOO_LONG);
            }
        }
        return matcher.appendTail(expanded).toString();
    }

    SecretText resolve(String text) {
        if (origin != Origin.FILE && text.contains("${")) {
            throw new MistakeException("(not shown) (expected: the secret itself, not a ${…} reference)");
        }
        var reference = REFERENCE.matcher(text);
        if (reference.matches()) {
            var name = reference.group(2);
            count(0); // Beyond the limit, no further file is read.
            return reference.group(1).equals("file") ? fromFile(name) : fromEnvironment(name);
        }
        if (text.contains("${")) {
            throw new MistakeException("(not shown) (expected: only ${file:path} or ${env:NAME}, without other text)");
        }
        if (text.isEmpty()) {
            throw new MistakeException("\"\" (expected: ${file:path}, ${env:NAME} or the secret itself)");
        }
        return new SecretText(text);
    }

    /// Like [#resolve], for certificates and keys: the path of a file in their place gets an explanation.
    SecretText resolvePem(String text) {
        if (origin == Origin.FILE && FILE_NAME.matcher(text).matches()) {
            throw new MistakeException(text + " (expected: PEM; a file is given as ${file:" + text + "})");
        }
        var shared = sharedPems.get(text);
        var pem = shared == null ? resolve(text) : shared;
        if (pem.reveal().length() <= SHARED_PEM_LENGTH_MAX) {
            sharedPems.put(text, pem);
        }
        return pem;
    }

    /// Whether `text` refers to a file or a variable that does not exist.
    boolean isSourceMissing(String text) {
        var reference = REFERENCE.matcher(text);
        try {
            return origin == Origin.FILE
                    && reference.matches()
                    && (reference.group(1).equals("file")
                            ? Files.notExists(resolvePath(reference.group(2)))
                            : environment.apply(reference.group(2)) == null);
        } catch (InvalidPathException | UnclearValueException _) {
            return false;
        }
    }

    private SecretText fromEnvironment(String name) {
        var text = Objects.requireNonNullElse(environment.apply(name), "");
        count(text.length());
        // Remove a byte order mark and a final line end, which come from the file that set the
        // variable. Text of several lines, such as PEM, keeps its line ends.
        text = text.replaceFirst("^\uFEFF", "").replaceFirst("^([^\r\n]*+)[\r\n]++\\z", "$1");
        if (text.isEmpty()) {
            throw new MistakeException(
                    "${env:" + name + "} (expected: an environment variable that is set and not empty)");
        }
        return new SecretText(text);
    }

    private SecretText fromFile(String name) {
        try {
            var file = resolvePath(name);
            if (!Files.isRegularFile(file)) {
                throw new IOException("not a file");
            }
            var text = new YamlUnicodeReader(new ByteArrayInputStream(read(file, name)))
                    .readAllAsString()
                    .stripTrailing();
            if (text.isEmpty()) {
                throw new MistakeException("${file:" + name + "} (expected: a file that is not empty)");
            }
            return new SecretText(text);
        } catch (AccessDeniedException _) {
            throw new MistakeException("${file:" + name + "}: permission denied (expected: a file that the user "
                    + System.getProperty("user.name") + " may read)");
        } catch (InvalidPathException | IOException _) {
            throw new MistakeException("${file:" + name + "} (expected: a readable UTF-8 file)");
        }
    }

    private void count(int size) {
        total += size;
        if (total > TOTAL_MAX) {
            throw new MistakeException("references give too much text (expected: at most 16MiB in all)");
        }
    }

    private byte[] read(Path file, String name) throws IOException {
        try (var stream = Files.newInputStream(file)) {
            var bytes = stream.readNBytes(BYTES_MAX + 1);
            count(bytes.length);
            if (bytes.length > BYTES_MAX) {
                throw new MistakeException("${file:" + name + "} (expected: a file of at most 1MiB)");
            }
            return bytes;
        }
    }
}
