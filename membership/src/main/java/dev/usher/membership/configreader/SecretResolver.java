package dev.usher.membership.configreader;

import dev.usher.membership.configreader.ScalarParser.MistakeException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.snakeyaml.engine.v2.api.YamlUnicodeReader;

/// Resolves `${file:path}` and `${env:NAME}` references, and paths. *Immutable.*
///
/// Errors name the file or variable, never its content.
///
/// @param folder where relative paths start
record SecretResolver(Path folder, Function<String, @Nullable String> environment, Origin origin) {

    /// Where a document comes from. Only a file may refer to this machine's files and variables.
    enum Origin {
        FILE,
        REQUEST,
        STORE
    }

    private static final Pattern REFERENCE = Pattern.compile("\\$\\{(file|env):([^}]{1,4096})}");

    /// An escaped `${`, a reference, or any other `${`.
    private static final Pattern EMBEDDED = Pattern.compile("\\$\\$\\{|" + REFERENCE.pattern() + "|\\$\\{");

    /// Other uses of `${` in a program's argument are for a shell.
    private static final Pattern IN_ARGUMENT = Pattern.compile("\\$\\$\\{(?=file:|env:)|" + REFERENCE.pattern());

    /// A name with an extension. PEM and Base64 contain no dots, so this shows no key.
    private static final Pattern FILE_NAME = Pattern.compile("[^\\s$]{1,255}\\.[A-Za-z]{2,8}");

    private static final int BYTES_MAX = 1 << 20;

    Path resolvePath(String path) {
        return folder.resolve(TypedPath.expand(path, environment));
    }

    /// The value with its references replaced, and without spaces around it unless it has several lines.
    String clean(String text) {
        if (origin == Origin.STORE) {
            return text;
        }
        var expanded = expand(text, EMBEDDED);
        var stripped = TypedText.strip(expanded);
        return stripped.contains("\n") ? expanded : stripped;
    }

    String expandArgument(String text) {
        return expand(text, IN_ARGUMENT);
    }

    /// What a reference gives is not searched for further ones.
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
        return resolve(text);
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
        // Spaces can be part of a password; a byte order mark and a line end come from the file that set the variable.
        var text = Objects.requireNonNullElse(environment.apply(name), "").replaceAll("^\uFEFF|[\r\n]{1,8}\\z", "");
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

    private static byte[] read(Path file, String name) throws IOException {
        try (var stream = Files.newInputStream(file)) {
            var bytes = stream.readNBytes(BYTES_MAX + 1);
            if (bytes.length > BYTES_MAX) {
                throw new MistakeException("${file:" + name + "} (expected: a file of at most 1MiB)");
            }
            return bytes;
        }
    }
}
