package dev.usher.gateway.upgrade.surface;

import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/// Reads the project's own files, for tests that run in the folder of the gateway module.
public final class ProjectFiles {
    public static final Path ROOT = Path.of("..");
    public static final Path GATEWAY_SOURCES = Path.of("src/main/java/dev/usher/gateway");

    private ProjectFiles() {}

    public static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// The files below `folder` whose path ends with `suffix`, sorted.
    public static List<Path> find(Path folder, String suffix) {
        try (var files = Files.walk(folder)) {
            return files.filter(file -> file.toString().endsWith(suffix))
                    .sorted()
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @SuppressWarnings("unchecked")
    public static JsonObject parseYaml(String text) {
        return new JsonObject(
                (Map<String, Object>) new Load(LoadSettings.builder().build()).loadFromString(text));
    }

    static @Nullable Object parseYamlValue(String text) {
        return parseYaml("value: " + text).getValue("value");
    }
}
