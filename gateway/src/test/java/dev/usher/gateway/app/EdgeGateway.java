package dev.usher.gateway.app;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.Eventually;
import dev.usher.gateway.app.client.AdminApiClient;
import dev.usher.gateway.testkit.GatewayProcess;
import dev.usher.gateway.testkit.LocalPorts;
import dev.usher.gateway.testkit.RawClient;
import dev.usher.gateway.testkit.RecordingDirector;
import dev.usher.gateway.testkit.StubDirector;
import dev.usher.gateway.testkit.UdpPeer;
import io.vertx.core.json.JsonObject;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A gateway process in front of three Directors, whose file a test edits. Each Director has the services `http`,
/// `syslog` (TCP) and `udp`.
final class EdgeGateway implements AutoCloseable {
    static final Duration LIMIT = Duration.ofSeconds(60);
    static final String TARGET = "target: {cluster: one, service: http}";

    final LocalPorts ports = new LocalPorts();
    final int syslogPort = ports.findFree();
    final List<String> syslogLines = new CopyOnWriteArrayList<>();
    final UdpPeer datagrams = new UdpPeer();
    private final StubDirector syslog = StubDirector.onPort(
            "syslog",
            syslogPort,
            connection -> new BufferedReader(
                            new InputStreamReader(connection.socket().getInputStream(), StandardCharsets.US_ASCII))
                    .lines()
                    .forEach(syslogLines::add));
    private final List<RecordingDirector> directors;
    private final Path folder;
    private @Nullable GatewayProcess process;

    EdgeGateway(Path folder) {
        this.folder = folder;
        this.directors = IntStream.rangeClosed(1, 3)
                .mapToObj(number -> RecordingDirector.start("d-" + number, folder.resolve("ledger-" + number)))
                .toList();
    }

    /// @param gatewayKeys further keys of the section `gateway`, each after a comma
    /// @param clusterKeys further lines of the cluster `one`
    void start(String gatewayKeys, String clusterKeys, String... listeners) {
        var yaml = new StringBuilder("store:\nlisteners:\n");
        Stream.of(listeners).forEach(listener -> yaml.append(line(listener)));
        yaml.append("clusters:\n  - name: one\n    health: {timeout: 20s}\n")
                .append(clusterKeys.indent(4))
                .append("    directors:\n");
        for (int i = 0; i < directors.size(); i++) {
            yaml.append(
                    "      - {name: d-%d, address: 127.0.0.1, port: %d, services: {http: %d, syslog: %d, udp: %d}}\n"
                            .formatted(
                                    i + 1, 21_000 + 2 * i, directors.get(i).port(), syslog.port(), datagrams.port()));
        }
        process = GatewayProcess.start(folder, ports, "{ready_delay: 0s}" + gatewayKeys, yaml.toString());
        process.awaitReady();
    }

    /// The line of a listener in the file.
    static String line(String listener) {
        return "  - {" + listener + "}\n";
    }

    GatewayProcess process() {
        return Objects.requireNonNull(process);
    }

    /// Replaces texts of the file, given in pairs, and waits for the reload. Returns why it was refused; else nothing.
    String edit(String... oldAndNew) throws IOException {
        var file = folder.resolve("gateway.yaml");
        var text = Files.readString(file);
        for (int i = 0; i < oldAndNew.length; i += 2) {
            assertThat(text).contains(oldAndNew[i]);
            text = text.replace(oldAndNew[i], oldAndNew[i + 1]);
        }
        double before = reloads();
        Files.move(Files.writeString(folder.resolve("next.yaml"), text), file, StandardCopyOption.ATOMIC_MOVE);
        Eventually.holds("the file is read", LIMIT, () -> reloads() > before);
        var configuration = process().adminApi().get("/api/v1/status").json().getJsonObject("configuration");
        return Objects.toString(configuration.getValue("reload_problem"), "");
    }

    private double reloads() {
        return process().adminApi().metrics().entrySet().stream()
                .filter(metric -> metric.getKey().startsWith("usher_config_reloads_total"))
                .mapToDouble(Map.Entry::getValue)
                .sum();
    }

    /// The items of `GET /explain`.
    List<JsonObject> explain(String query) {
        var response = process().adminApi().get("/api/v1/explain?" + query);
        assertThat(response.status()).as(response.body()).isEqualTo(200);
        return AdminApiClient.items(response.json());
    }

    /// The status of a request on a new connection; 0 if there is no answer.
    static int status(int port) {
        try (var client = RawClient.connect(port)) {
            return client.get("/").status();
        } catch (IOException _) {
            return 0;
        }
    }

    @Override
    public void close() {
        if (process != null) {
            process.close();
        }
        directors.forEach(RecordingDirector::close);
        syslog.close();
        datagrams.close();
    }
}
