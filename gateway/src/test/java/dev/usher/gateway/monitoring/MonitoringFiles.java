package dev.usher.gateway.monitoring;

import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/// Reads the alerts, their unit tests and the board.
final class MonitoringFiles {
    private static final Path DOCKER = Path.of("..", "docker").toAbsolutePath().normalize();

    static final Path ALERTS = DOCKER.resolve("prometheus/alerts.yaml");
    static final Path ALERT_TESTS = DOCKER.resolve("prometheus/alerts.test.yaml");

    private MonitoringFiles() {}

    static List<JsonObject> alerts() {
        return objects(yaml(ALERTS), "groups")
                .flatMap(group -> objects(group, "rules"))
                .toList();
    }

    static List<JsonObject> alertTests() {
        return objects(yaml(ALERT_TESTS), "tests").toList();
    }

    static JsonObject board() {
        return new JsonObject(read(DOCKER.resolve("grafana/usher.json")));
    }

    /// The list at `key`; empty if there is none.
    static Stream<JsonObject> objects(JsonObject parent, String key) {
        var list = parent.getJsonArray(key);
        return list == null ? Stream.empty() : IntStream.range(0, list.size()).mapToObj(list::getJsonObject);
    }

    static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @SuppressWarnings("unchecked")
    private static JsonObject yaml(Path file) {
        return new JsonObject(
                (Map<String, Object>) new Load(LoadSettings.builder().build()).loadFromString(read(file)));
    }
}
