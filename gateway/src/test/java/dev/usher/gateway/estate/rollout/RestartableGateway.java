package dev.usher.gateway.estate.rollout;

import dev.usher.foundation.time.Ticker;
import dev.usher.gateway.testkit.AdminApi;
import dev.usher.gateway.testkit.GatewayProcess;
import dev.usher.gateway.testkit.JavaProcess;
import dev.usher.gateway.testkit.LocalPorts;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/// A gateway process that keeps its listeners and its control port when it is started again.
/// *Thread-safe:* only the test's thread changes it.
final class RestartableGateway implements AutoCloseable {
    private final LocalPorts ports = new LocalPorts();
    private final int controlPort = ports.findFree();
    private final Map<String, Integer> listeners = new LinkedHashMap<>();
    private final Path folder;
    private final String storeUrl;
    private final List<String> otherListeners;
    private volatile GatewayProcess process;
    private volatile boolean up;
    private volatile long upSinceNanos;

    /// Each cluster gets an HTTP listener; `otherListeners` are YAML mappings.
    RestartableGateway(Path folder, String storeUrl, List<String> clusters, List<String> otherListeners) {
        this.otherListeners = otherListeners;
        this.folder = folder;
        this.storeUrl = storeUrl;
        clusters.forEach(cluster -> listeners.put(cluster, ports.findFree()));
        this.process = launch();
    }

    private GatewayProcess launch() {
        var http = listeners.keySet().stream()
                .map(cluster -> "{name: %s, address: '127.0.0.1:%d', target: {cluster: %s, service: http}}"
                        .formatted(cluster, port(cluster), cluster));
        var entries = Stream.concat(http, otherListeners.stream()).toList();
        return GatewayProcess.startNamed(name(), folder, ports, "{ready_delay: 0s, drain_timeout: 10m}", """
                store: {url: "%s", secret_key: "%s"}
                control:
                  address: 127.0.0.1:%d
                  tls: {cert_file: ../control.crt, key_file: ../control.key}
                listeners: %s
                """.formatted(
                        storeUrl, "0123456789abcdef".repeat(4), controlPort, entries));
    }

    String name() {
        return folder.getFileName().toString();
    }

    int controlPort() {
        return controlPort;
    }

    int port(String cluster) {
        return Objects.requireNonNull(listeners.get(cluster));
    }

    AdminApi api() {
        return process.adminApi();
    }

    /// The Directors of a cluster as this gateway sees them.
    List<JsonObject> directors(String cluster) {
        return ObservedRollout.objects(api().get("/api/v1/clusters/" + cluster).json(), "directors");
    }

    /// For the message of a failure: the Directors that are not healthy here, and the exchanges that each still has.
    String describeDrains(String cluster) {
        try {
            var live = ObservedRollout.objects(
                    api().get("/api/v1/explain?scope=live&limit=100").json(), "items");
            return name() + ": "
                    + directors(cluster).stream()
                            .filter(director -> !"healthy".equals(director.getString("state")))
                            .map(director -> describeDrain(director, live))
                            .toList();
        } catch (IllegalStateException noAnswer) {
            return name() + ": " + noAnswer;
        }
    }

    private static String describeDrain(JsonObject director, List<JsonObject> live) {
        var exchanges = live.stream()
                .filter(exchange -> director.getString("name").equals(exchange.getString("director")))
                .map(exchange -> values(exchange, "protocol", "path", "status", "cause", "time"))
                .toList();
        return values(director, "name", "state", "connection", "in_flight") + " waits for " + exchanges;
    }

    private static List<String> values(JsonObject object, String... keys) {
        return Stream.of(keys).map(key -> key + "=" + object.getValue(key)).toList();
    }

    /// Changes the configuration file, and sends SIGHUP.
    void reload(UnaryOperator<String> change) {
        var file = folder.resolve("gateway.yaml");
        EstateFiles.write(file, change.apply(String.join("\n", EstateFiles.lines(file))));
        process.process().signal("HUP");
    }

    boolean isUp() {
        return up;
    }

    /// Whether it was neither killed nor frozen at any time since then.
    boolean wasUpSince(long nanos) {
        return up && nanos - upSinceNanos >= 0;
    }

    void kill() {
        up = false;
        process.close();
    }

    /// Has a new process take over, and returns the old one, which the caller must close.
    JavaProcess upgrade() {
        var old = process.process();
        process = process.takeOver();
        return old;
    }

    void freeze() {
        up = false;
        process.process().signal("STOP");
    }

    /// Starts it after [#kill], or lets it continue after [#freeze], and waits until it is ready.
    void recover() {
        if (up) {
            return;
        }
        if (process.process().alive()) {
            process.process().signal("CONT");
        } else {
            process = launch();
        }
        process.awaitReady();
        upSinceNanos = Ticker.system().nanos();
        up = true;
    }

    @Override
    public void close() {
        kill();
    }
}
