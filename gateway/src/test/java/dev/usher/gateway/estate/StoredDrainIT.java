package dev.usher.gateway.estate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.Eventually;
import dev.usher.gateway.core.config.process.StoreSettings.DatabaseLocation;
import dev.usher.gateway.testkit.GatewayProcess;
import dev.usher.gateway.testkit.LocalPorts;
import dev.usher.gateway.testkit.StubDirector;
import dev.usher.gateway.testkit.TestCertificates;
import dev.usher.gateway.testkit.TestPostgresql;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests drains that are saved in the store: they survive restarts, and other gateways follow them.
@Tag("soak")
@Tag("control")
@Order(1)
class StoredDrainIT {

    private static final System.Logger LOG = System.getLogger(StoredDrainIT.class.getName());
    private static final Duration LIMIT = Duration.ofSeconds(60);

    private final LocalPorts ports = new LocalPorts();
    private final List<StubDirector> directors =
            List.of(StubDirector.answering("d-1"), StubDirector.answering("d-2"), StubDirector.answering("d-3"));

    @TempDir
    private Path folder = Path.of("");

    @AfterEach
    void closeDirectors() {
        directors.forEach(StubDirector::close);
    }

    @Test
    void aDrainSurvivesRestartsUntilItIsUndrained() throws IOException {
        var file = folder.resolve("usher.db");
        createCluster(new DatabaseLocation.Sqlite(file));
        try (var gateway = gateway("edge-1", "sqlite:" + file).awaitReady()) {
            var response = gateway.adminApi().post("/api/v1/directors/d-1/drain", "{\"timeout\": \"1h\"}");
            assertThat(response.status()).isEqualTo(202);
            assertThat(response.json().containsKey("note")).isFalse();
            gateway.process().kill();
        }

        try (var gateway = gateway("edge-1", "sqlite:" + file).awaitReady()) {
            assertThat(state(gateway, "d-1")).isEqualTo("drained");
            Eventually.holds(
                    "the other Director is healthy",
                    LIMIT,
                    () -> state(gateway, "d-2").equals("healthy"));

            assertThat(gateway.adminApi()
                            .post("/api/v1/directors/d-1/undrain", "{}")
                            .status())
                    .isEqualTo(200);
            gateway.process().kill();
        }

        try (var gateway = gateway("edge-1", "sqlite:" + file).awaitReady()) {
            Eventually.holds("healthy", LIMIT, () -> state(gateway, "d-1").equals("healthy"));
        }
    }

    @Test
    void theOfferToUndrainWarnsThatItStopsARollingRun() throws IOException {
        var file = folder.resolve("usher.db");
        createCluster(new DatabaseLocation.Sqlite(file));
        try (var gateway = gateway("edge-1", "sqlite:" + file).awaitReady()) {
            var api = gateway.adminApi();

            api.post("/api/v1/directors/d-1/drain", "{\"timeout\": \"1h\"}");
            Eventually.holds(
                    "an undrain is offered",
                    LIMIT,
                    () -> api.get("/api/v1/overview").body().contains("\"undrain\""));

            assertThat(api.get("/api/v1/overview").body()).contains("an undrain stops that run");
        }
    }

    /// Each drain also sends new configurations to the sidecars, which reads the store; the API does not
    /// wait.
    @Test
    @Tag("soak")
    void drainsAreAnsweredWhileSidecarsAreReconfigured() throws IOException {
        var file = folder.resolve("usher.db");
        createCluster(new DatabaseLocation.Sqlite(file));
        new TestCertificates().issue(Files.createDirectories(folder.resolve("edge-1")), "control", "127.0.0.1");
        var control = """
                control:
                  address: 127.0.0.1:%d
                  tls: {cert_file: control.crt, key_file: control.key}
                clusters:
                  - name: managed
                    type: managed
                    tls: {enabled: true}
                    health: {check: tcp, service: http}
                    directors:
                """.formatted(ports.findFree());
        var managedDirectors = directors.stream()
                .map(director -> "      - {name: m-%s, address: 127.0.0.1, port: %d, services: {http: %d}}\n"
                        .formatted(director.name(), ports.findFree(), director.port()))
                .collect(Collectors.joining());
        try (var gateway =
                gateway("edge-1", "sqlite:" + file, control + managedDirectors).awaitReady()) {
            for (int round = 0; round < 40; round++) {
                for (var action : List.of("drain", "undrain")) {
                    assertThat(gateway.adminApi()
                                    .post("/api/v1/directors/d-1/" + action, "{}")
                                    .status())
                            .isIn(200, 202);
                }
            }
        }
    }

    @Test
    @Tag("soak")
    void otherGatewaysFollowADrain() throws Exception {
        try (var server = TestPostgresql.start()) {
            var database = server.createDatabase();
            createCluster(database);
            try (var first = gateway("edge-1", TestPostgresql.url(database)).awaitReady();
                    var second = gateway("edge-2", TestPostgresql.url(database)).awaitReady()) {
                first.adminApi().post("/api/v1/directors/d-1/drain", "{\"timeout\": \"1h\"}");
                var drained = Eventually.holds(
                        "drained on the second gateway",
                        LIMIT,
                        () -> state(second, "d-1").equals("drained"));

                second.adminApi().post("/api/v1/directors/d-1/undrain", "{}");
                var undrained = Eventually.holds(
                        "healthy on the first gateway",
                        LIMIT,
                        () -> state(first, "d-1").equals("healthy"));
                LOG.log(
                        Level.INFO,
                        "another gateway followed a drain after {0}, and its end after {1}",
                        drained,
                        undrained);
            }
        }
    }

    @Test
    @Tag("soak")
    void otherGatewaysFollowADrainRequestedDuringAStoreOutage() throws Exception {
        try (var server = TestPostgresql.start()) {
            var database = server.createDatabase();
            createCluster(database);
            try (var first = gateway("edge-1", TestPostgresql.url(database)).awaitReady();
                    var second = gateway("edge-2", TestPostgresql.url(database)).awaitReady()) {
                Eventually.holds(
                        "healthy on the second gateway",
                        LIMIT,
                        () -> state(second, "d-1").equals("healthy"));
                server.kill();
                var drained = first.adminApi().post("/api/v1/directors/d-1/drain", "{\"timeout\": \"1h\"}");
                assertThat(drained.status()).isEqualTo(202);
                assertThat(drained.json().getString("note")).contains("other gateways follow the drain");
                server.startServer();
                Eventually.holds(
                        "drained on the second gateway",
                        LIMIT,
                        () -> state(second, "d-1").equals("drained"));

                second.adminApi().post("/api/v1/directors/d-1/undrain", "{}");
                Eventually.holds(
                        "healthy on the first gateway",
                        LIMIT,
                        () -> state(first, "d-1").equals("healthy"));
            }
        }
    }

    private void createCluster(DatabaseLocation database) throws IOException {
        Files.writeString(folder.resolve("usher.db.key"), StoreEditor.SECRET_KEY);
        try (var editor = new StoreEditor(database, yaml(1))) {
            editor.createCluster("local", directors);
        }
    }

    private GatewayProcess gateway(String name, String url) throws IOException {
        return gateway(name, url, "");
    }

    private GatewayProcess gateway(String name, String url, String extraYaml) throws IOException {
        return GatewayProcess.startNamed(
                name,
                Files.createDirectories(folder.resolve(name)),
                ports,
                "{ready_delay: 0s}",
                "store: {url: \"" + url + "\", secret_key: \"" + StoreEditor.SECRET_KEY + "\"}\n" + extraYaml
                        + yaml(ports.findFree()));
    }

    private static String yaml(int port) {
        return """
                listeners:
                  - {name: agents, address: "127.0.0.1:%d", target: {cluster: local, service: http}}
                """.formatted(port);
    }

    private static String state(GatewayProcess gateway, String director) {
        return gateway.adminApi().director(director).getString("state", "");
    }
}
