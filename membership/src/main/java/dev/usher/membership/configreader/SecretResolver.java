package dev.usher.membership.configreader;

import dev.usher.membership.configreader.ScalarParser.MistakeException;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Resolves `${file:path}` and `${env:NAME}` references; any other text is the secret itself. *Immutable.*
///
/// Errors name the file or variable, never its content.
///
/// @param folder where relative paths start
/// @param referencesAllowed false for API requests, which must not read this machine's files or variables
record SecretResolver(Path folder, Function<String, @Nullable String> environment, boolean referencesAllowed) {

    private static final Pattern REFERENCE = Pattern.compile("\\$\\{(file|env):([^}]+)}");

    /// A name with an extension. PEM and Base64 contain no dots, so this shows no key.
    private static final Pattern FILE_NAME = Pattern.compile("[^\\s$]{1,255}\\.[A-Za-z]{2,8}");

    private static final int BYTES_MAX = 1 << 20;

    Path resolvePath(String path) {
        return folder.resolve(path);
    }

    SecretText resolve(String text) {
        if (!referencesAllowed && text.contains("${")) {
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
        if (referencesAllowed && FILE_NAME.matcher(text).matches()) {
            throw new MistakeException(text + " (expected: PEM; a file is given as ${file:" + text + "})");
        }
        return resolve(text);
    }

    /// Whether `text` refers to a file or a variable that does not exist.
    boolean isSourceMissing(String text) {
        var reference = REFERENCE.matcher(text);
        try {
            return referencesAllowed
                    && reference.matches()
                    && (reference.group(1).equals("file")
                            ? Files.notExists(resolvePath(reference.group(2)))
                            : environment.apply(reference.group(2)) == null);
        } catch (InvalidPathException _) {
            return false;
        }
    }

    private SecretText fromEnvironment(String name) {
        var text = environment.apply(name);
        if (text == null || text.isEmpty()) {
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
            var text = YamlNodeParser.decodeUtf8(read(file, name)).stripTrailing();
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
