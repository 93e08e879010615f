package dev.usher.gateway.app.reload;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.Eventually;
import dev.usher.gateway.testkit.GatewayProcess;
import dev.usher.gateway.testkit.LocalPorts;
import dev.usher.gateway.testkit.RecordingDirector;
import dev.usher.gateway.testkit.SimpleHttpHead;
import io.vertx.core.json.JsonObject;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("soak")
class ConfigurationReloaderIT {

    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final String ALLOWS_NOBODY = "access: {restriction: {enabled: true, sources: [192.0.2.1]}}";
    private static final String ALLOWS_ALL = "access: {restriction: {enabled: false}}";
    private static final int UPLOAD_BYTES = 1024 * 1024;

    private final LocalPorts ports = new LocalPorts();
    private final int agents = ports.findFree();

    @TempDir
    private Path folder = Path.of("");

    private List<RecordingDirector> directors = List.of();

    @BeforeEach
    void openDirectors() {
        directors = IntStream.rangeClosed(1, 6)
                .mapToObj(number -> RecordingDirector.start("d-" + number, folder.resolve("ledger-" + number)))
                .toList();
    }

    @AfterEach
    void closeDirectors() {
        directors.forEach(RecordingDirector::close);
    }

    @Test
    void sighupAppliesChangesWithoutInterruptingAnUpload() throws IOException {
        try (var gateway = start();
                var upload = new Socket(InetAddress.ofLiteral("127.0.0.1"), agents)) {
            upload.getOutputStream().write(head("/one", UPLOAD_BYTES));
            upload.getOutputStream().write(new byte[UPLOAD_BYTES / 2]);
            Eventually.holds("the upload is under way", LIMIT, () -> inFlight(gateway) == 1);
            assertThat(status("/two")).isEqualTo(404);
            assertThat(gateway.adminApi().get("/api/v1/clusters").status()).isEqualTo(200);

            // If the watcher sees a change before the signal arrives, both reload. So no count is certain here.
            write(yaml -> withSecond(yaml, ALLOWS_ALL).replace("[CLUSTER_READ, ", "["));
            gateway.process().signal("HUP");
            gateway.process().awaitOutput("listener agents (routes), cluster two (new)");

            assertThat(status("/one")).isEqualTo(200);
            Eventually.holds("the new cluster is served", LIMIT, () -> status("/two") == 200);
            assertThat(gateway.adminApi().get("/api/v1/clusters").status()).isEqualTo(403);

            write(yaml -> yaml.replace(second(ALLOWS_ALL), second(ALLOWS_NOBODY)));
            gateway.process().signal("HUP");
            gateway.process().awaitOutput("configuration reloaded: cluster two (access)");
            assertThat(status("/two")).isEqualTo(403);

            assertThat(inFlight(gateway)).isEqualTo(1);
            upload.getOutputStream().write(new byte[UPLOAD_BYTES / 2]);
            assertThat(readStatus(upload)).isEqualTo(200);

            gateway.process().signal("HUP");
            gateway.process().awaitOutput("cluster two (access); already applied at ");
            assertThat(gateway.process().output()).doesNotContain("ERROR");

            write(yaml -> yaml.replace("format: json", "format: text"));
            gateway.process().awaitOutput("log: changed (needs a new process)");
            write(yaml -> yaml.replace("format: text", "format: json"));
            gateway.process().awaitOutput("configuration reloaded: nothing changed in the file");
        }
    }

    @Test
    void aRejectedConfigurationChangesNothing() throws IOException {
        try (var gateway = start()) {
            var loaded = configuration(gateway).getString("loaded_at");
            var original = Files.readString(file());

            write(yaml -> withSecond(yaml, ALLOWS_ALL)
                    .replace("name: it,", "names: it,")
                    .replace("services: {http:", "{http:"));
            awaitRejectedReloads(gateway, 1);
            gateway.process().awaitOutput("names: unknown key");
            gateway.process().awaitOutput("clusters[0].directors[0]");
            assertThat(configuration(gateway).getString("reload_problem")).contains("unknown key");
            assertThat(gateway.adminApi().metric("usher_config_last_reload_successful"))
                    .isZero();
            assertThat(status("/one")).isEqualTo(200);

            write(_ -> withSecond(original, ALLOWS_ALL).replace("format: json", "format: text"));
            awaitRejectedReloads(gateway, 2);
            gateway.process().awaitOutput("log: changed (needs a new process)");
            assertThat(status("/two")).isEqualTo(404);
            assertThat(configuration(gateway).getString("loaded_at")).isEqualTo(loaded);

            Files.writeString(file(), original);
            awaitAppliedReloads(gateway, 1);
            assertThat(gateway.adminApi().metric("usher_config_last_reload_successful"))
                    .isOne();
            assertThat(configuration(gateway).getString("reload_problem")).isNull();
            assertThat(status("/one")).isEqualTo(200);

            gateway.process().signal("HUP");
            awaitAppliedReloads(gateway, 2);
        }
    }

    @Test
    void everyWayToChangeTheFileIsDetected() throws IOException {
        try (var gateway = start()) {
            write(yaml -> withSecond(yaml, ALLOWS_ALL));
            Eventually.holds("written in place", LIMIT, () -> status("/two") == 200);

            var next = folder.resolve("next.yaml");
            Files.writeString(next, Files.readString(file()).replace(second(ALLOWS_ALL), second(ALLOWS_NOBODY)));
            Files.move(next, file(), StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
            Eventually.holds("replaced", LIMIT, () -> status("/two") == 403);

            write(yaml -> yaml.replace(second(ALLOWS_NOBODY), "").replace(route("two"), ""));
            Eventually.holds("removed", LIMIT, () -> status("/two") == 404);
            gateway.process().awaitOutput("cluster two (removed)");
            assertThat(gateway.process().output()).doesNotContain("ERROR");
        }
    }

    @Test
    void trafficHistorySurvivesAReload() throws IOException {
        try (var gateway = start();
                var upload = new Socket(InetAddress.ofLiteral("127.0.0.1"), agents)) {
            var api = gateway.adminApi();
            var path = "/api/v1/clusters/one/traffic";
            Eventually.holds("the cluster is served", LIMIT, () -> status("/one") == 200);
            upload.getOutputStream().write(head("/one", UPLOAD_BYTES));
            Eventually.holds("both requests are recorded", LIMIT, () -> {
                var total = api.get(path).json().getJsonObject("total");
                return sum(total, "requests") - sum(total, "failures") == 2 && sum(total, "in_flight") > 0;
            });

            write(yaml -> withSecond(yaml, ALLOWS_ALL));
            awaitAppliedReloads(gateway, 1);

            var traffic = api.get(path).json();
            assertThat(traffic.getJsonArray("directors")).hasSize(3);
            assertThat(sum(traffic.getJsonObject("total"), "latency_p99_ms")).isPositive();
            assertThat(sum(traffic.getJsonObject("total"), "connections")).isPositive();
            assertThat(IntStream.rangeClosed(1, 3)
                            .mapToObj(number -> api.get("/api/v1/directors/d-" + number + "/traffic")
                                    .json())
                            .mapToDouble(json -> sum(json.getJsonObject("total"), "requests"))
                            .sum())
                    .isEqualTo(2);
            assertThat(api.get("/api/v1/cluster-traffic?names=one,d-1,one")
                            .json()
                            .getJsonArray("items"))
                    .hasSize(1);
            assertThat(api.get("/api/v1/director-traffic?names=one,d-1,d-2")
                            .json()
                            .getJsonArray("items"))
                    .hasSize(2);
            assertThat(api.get("/api/v1/director-traffic?names=a" + ",a".repeat(100))
                            .status())
                    .isEqualTo(400);
            assertThat(api.get("/api/v1/clusters/three/traffic").status()).isEqualTo(404);
            var longest = "/api/v1/director-traffic?names=a" + ("%2C" + "a".repeat(64)).repeat(99);
            assertThat(api.get(longest).status()).isEqualTo(200);
        }
    }

    private static double sum(JsonObject series, String key) {
        return series.getJsonArray(key).stream()
                .mapToDouble(value -> value instanceof Number number ? number.doubleValue() : 0)
                .sum();
    }

    private GatewayProcess start() {
        var yaml = """
                listeners:
                  - name: agents
                    address: 127.0.0.1:%d
                    routes:
                %s
                clusters:
                %s
                """.formatted(agents, route("one"), cluster("one", 0, ALLOWS_ALL));
        return GatewayProcess.start(folder, ports, "{ready_delay: 0s}", yaml).awaitReady();
    }

    private String withSecond(String yaml, String access) {
        return yaml.replace(route("one"), route("one") + route("two")) + second(access);
    }

    private String second(String access) {
        return cluster("two", 3, access) + "\n";
    }

    private static String route(String name) {
        return "      - {match: {path_prefix: /%s}, target: {cluster: %s, service: http}}\n".formatted(name, name);
    }

    private String cluster(String name, int first, String access) {
        var lines = IntStream.range(first, first + 3)
                .mapToObj(index -> "      - {name: d-%d, address: 127.0.0.1, port: %d, services: {http: %d}}"
                        .formatted(
                                index + 1,
                                21_000 + 2 * index,
                                directors.get(index).port()))
                .collect(Collectors.joining("\n"));
        return "  - name: " + name + "\n    " + access + "\n    directors:\n" + lines;
    }

    private Path file() {
        return folder.resolve("gateway.yaml");
    }

    private void write(UnaryOperator<String> change) throws IOException {
        Files.writeString(file(), change.apply(Files.readString(file())));
    }

    private static void awaitAppliedReloads(GatewayProcess gateway, int times) {
        awaitReloads(gateway, "applied", times);
    }

    private static void awaitRejectedReloads(GatewayProcess gateway, int times) {
        awaitReloads(gateway, "refused", times);
    }

    private static void awaitReloads(GatewayProcess gateway, String result, int times) {
        var metric = "usher_config_reloads_total{result=\"" + result + "\"}";
        Eventually.holds(
                result + " " + times,
                LIMIT,
                () -> Objects.equals(gateway.adminApi().metric(metric), (double) times));
    }

    private static double inFlight(GatewayProcess gateway) {
        return gateway.adminApi().metrics().entrySet().stream()
                .filter(metric -> metric.getKey().startsWith("usher_director_in_flight{"))
                .mapToDouble(Map.Entry::getValue)
                .sum();
    }

    private static JsonObject configuration(GatewayProcess gateway) {
        return gateway.adminApi().get("/api/v1/status").json().getJsonObject("configuration");
    }

    private int status(String path) {
        try (var socket = new Socket(InetAddress.ofLiteral("127.0.0.1"), agents)) {
            socket.getOutputStream().write(head(path, 0));
            return readStatus(socket);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static byte[] head(String path, int length) {
        var head = "POST " + path + " HTTP/1.1\r\nHost: localhost\r\nContent-Length: " + length + "\r\n\r\n";
        return head.getBytes(StandardCharsets.US_ASCII);
    }

    private static int readStatus(Socket socket) throws IOException {
        var head = SimpleHttpHead.read(new BufferedInputStream(socket.getInputStream()));
        return Objects.requireNonNull(head, "closed without an answer").status();
    }
}
