package dev.usher.foundation.configreader;

import dev.usher.foundation.configreader.SecretResolver.Origin;
import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.snakeyaml.engine.v2.api.YamlUnicodeReader;
import org.snakeyaml.engine.v2.nodes.MappingNode;

/// Reads a YAML file or a JSON request body into a record, by a function that reads its root section.
///
/// A file gives a record without any mistake, or a [ConfigException] with all of them.
public final class ConfigReader {

    public static final int FILE_BYTES_MAX = 16 << 20;
    public static final String FILE_TOO_LARGE = "too large (expected: at most 16MiB)";

    private static final int REFERENCES_MAX = 1024;

    private ConfigReader() {}

    /// Reads `file`; relative paths in it start at its folder.
    public static <T> LoadedConfig<T> read(Path file, Function<ConfigSection, T> reader) {
        return read(file, System::getenv, reader);
    }

    /// Reads `file` with the given environment variables.
    public static <T> LoadedConfig<T> read(
            Path file, Function<String, @Nullable String> environment, Function<ConfigSection, T> reader) {
        var folder = file.toAbsolutePath().getParent();
        var secrets = new SecretResolver(folder == null ? file : folder, environment, Origin.FILE);
        try (var text = open(file)) {
            return read(file.toString(), text, secrets, reader);
        } catch (IOException problem) {
            throw new ConfigException(
                    file.toString(), "", "cannot be read: " + problem + " (expected: a readable YAML file)");
        }
    }

    /// Reads YAML text.
    ///
    /// @param name the name that mistakes show as the file's name
    /// @param folder the folder at which relative paths start
    public static <T> LoadedConfig<T> parseYaml(
            String name,
            String text,
            Path folder,
            Function<String, @Nullable String> environment,
            Function<ConfigSection, T> reader) {
        return read(name, new StringReader(text), new SecretResolver(folder, environment, Origin.FILE), reader);
    }

    /// Returns a reader that decodes UTF-8, or the encoding that a byte order mark announces, and drops that mark.
    /// Reading malformed text throws an IOException.
    public static Reader decode(InputStream bytes) {
        return new YamlUnicodeReader(bytes);
    }

    /// Returns the variable names or paths in a file's `${env:…}` or `${file:…}` references, even if the file has
    /// mistakes. The list is empty if the file cannot be read.
    ///
    /// @param kind which references to find: `env` or `file`
    public static List<String> referencedNames(Path file, String kind) {
        var reference = Pattern.compile("\\$\\{" + kind + ":([^}\\x00]{1,4096})}");
        var names = new LinkedHashSet<String>();
        try (var in = decode(Files.newInputStream(file))) {
            // Each part is searched with the one before it, for the references that span both.
            var buffer = new char[8192];
            var window = new StringBuilder();
            int total = 0;
            for (int count = in.read(buffer);
                    count >= 0 && total <= FILE_BYTES_MAX && names.size() < REFERENCES_MAX;
                    count = in.read(buffer)) {
                total += count;
                window.delete(0, Math.max(0, window.length() - buffer.length)).append(buffer, 0, count);
                reference.matcher(window).results().forEach(found -> names.add(found.group(1)));
            }
        } catch (IOException _) {
            return List.of();
        }
        return List.copyOf(names);
    }

    /// Reads JSON that a gateway of any version has stored. Its strings are taken literally: they are not trimmed,
    /// and no references are resolved.
    public static <T> ParsedJsonBody<T> parseStoredJson(String text, Function<ConfigSection, T> reader) {
        return parseJson(text, Origin.STORE, reader);
    }

    /// Reads a JSON request body. Secrets in it are literal: a reference to this machine's files or
    /// environment variables is a mistake.
    public static <T> ParsedJsonBody<T> parseJson(String text, Function<ConfigSection, T> reader) {
        return parseJson(text.startsWith("\uFEFF") ? text.substring(1) : text, Origin.REQUEST, reader);
    }

    private static <T> ParsedJsonBody<T> parseJson(String text, Origin origin, Function<ConfigSection, T> reader) {
        var mistakes = new ConfigMistakeCollector(JsonNodeParser.BODY);
        try {
            if (text.length() > JsonNodeParser.CHARACTERS_MAX) {
                throw new ConfigException(JsonNodeParser.BODY, "", "too large (expected: at most 1MiB)");
            }
            var secrets = new SecretResolver(Path.of(""), _ -> null, origin);
            var value = read(JsonNodeParser.parse(text, origin == Origin.REQUEST), mistakes, secrets, reader);
            return new ParsedJsonBody<>(value, true, mistakes.mistakes(), mistakes.warnings());
        } catch (ConfigException notJson) {
            return new ParsedJsonBody<>(null, false, notJson.mistakes(), List.of());
        }
    }

    private static <T> LoadedConfig<T> read(
            String name, Reader in, SecretResolver secrets, Function<ConfigSection, T> reader) {
        var text = new LookAlikeCharacters(name, in);
        var mistakes = new ConfigMistakeCollector(name);
        var value = read(text.parse(), mistakes, secrets, reader);
        if (value == null || !mistakes.isEmpty()) {
            throw text.explain(mistakes.mistakes());
        }
        return new LoadedConfig<>(
                value,
                Stream.concat(text.warnings().stream(), mistakes.warnings().stream())
                        .toList());
    }

    private static <T> @Nullable T read(
            MappingNode root,
            ConfigMistakeCollector mistakes,
            SecretResolver secrets,
            Function<ConfigSection, T> reader) {
        return new ConfigSection(root.getValue(), new ConfigPosition("", 1, 1), mistakes, secrets).readBy(reader);
    }

    private static Reader open(Path file) throws IOException {
        if (!Files.exists(file)) {
            throw new ConfigException(file.toString(), "", "no such file (expected: a YAML file)");
        }
        if (Files.isDirectory(file)) {
            throw new ConfigException(file.toString(), "", "a folder (expected: a YAML file)");
        }
        if (Files.size(file) > FILE_BYTES_MAX) {
            throw new ConfigException(file.toString(), "", FILE_TOO_LARGE);
        }
        return decode(Files.newInputStream(file));
    }
}
