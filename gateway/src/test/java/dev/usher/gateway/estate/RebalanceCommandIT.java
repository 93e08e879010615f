package dev.usher.gateway.estate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.Eventually;
import dev.usher.gateway.testkit.AdminApi;
import dev.usher.gateway.testkit.GatewayProcess;
import dev.usher.gateway.testkit.LocalPorts;
import dev.usher.gateway.testkit.StubDirector;
import dev.usher.gateway.testkit.TestPostgresql;
import dev.usher.gateway.testkit.WebSocketFleet;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// `usher rebalance` with gateways in processes of their own.
@Tag("full")
class RebalanceCommandIT {
    private static final Duration LIMIT = Duration.ofSeconds(60);

    private final LocalPorts ports = new LocalPorts();
    private final int port = ports.findFree();
    private final WebSocketFleet fleet = new WebSocketFleet();
    private final List<StubDirector> directors =
            Stream.of("d-1", "d-2", "d-3").map(fleet::director).toList();

    @TempDir
    private Path folder = Path.of("");

    @AfterEach
    void closeDirectors() {
        directors.forEach(StubDirector::close);
    }

    @Test
    @Tag("soak")
    void itReachesTheOtherGatewaysOfTheStore() throws Exception {
        try (var server = TestPostgresql.start()) {
            var store = "store: {url: \"%s\", secret_key: \"%s\"}"
                    .formatted(TestPostgresql.url(server.createDatabase()), StoreEditor.SECRET_KEY);
            try (var loaded = gateway("edge-1", port, store);
                    var asked = gateway("edge-2", ports.findFree(), store)) {
                assertRebalances(loaded, asked);
                assertThat(loaded.adminApi().get("/api/v1/activity").body()).containsOnlyOnce("RebalancedCluster");
            }
        }
    }

    @Test
    @Tag("soak")
    void itWorksWithoutAStore() throws IOException {
        try (var gateway = gateway("edge-1", port, "")) {
            assertRebalances(gateway, gateway);
        }
    }

    private void assertRebalances(GatewayProcess loaded, GatewayProcess asked) {
        var api = loaded.adminApi();
        assertThat(api.post("/api/v1/directors/d-1/drain", "{}").status()).isEqualTo(202);
        fleet.connect(port, 30);
        api.post("/api/v1/directors/d-1/undrain", "{}");
        assertThat(api.post("/api/v1/clusters/local/rebalance?dry_run=true", "{}")
                        .status())
                .isEqualTo(200);
        assertThat(api.post("/api/v1/clusters/other/rebalance", "{}").status()).isEqualTo(404);
        awaitImbalance(api, 1.5);

        assertThat(asked.runCommand("rebalance", "local")).isZero();

        awaitImbalance(api, 1);
        fleet.stopAndVerify();
        assertThat(fleet.moves()).isEqualTo(10);
    }

    private static void awaitImbalance(AdminApi api, double ratio) {
        var metric = "usher_stream_imbalance_ratio{cluster=\"local\",service=\"http\"}";
        Eventually.holds(
                "imbalance " + ratio,
                LIMIT,
                () -> Math.abs(api.metrics().getOrDefault(metric, 0.0) - ratio) < (ratio > 1 ? 0.3 : 0.01));
    }

    private GatewayProcess gateway(String name, int listenerPort, String store) throws IOException {
        var yaml = """
                %s
                listeners:
                  - {name: agents, address: "127.0.0.1:%d", target: {cluster: local, service: http}}
                clusters:
                  - name: local
                    balancing: {rebalance: {automatic: false, percent_per_second: 50}}
                    health: {unhealthy_after: 10}
                    directors:
                      - {name: d-1, address: 127.0.0.1, port: %d, services: {http: %d}}
                      - {name: d-2, address: 127.0.0.1, port: %d, services: {http: %d}}
                      - {name: d-3, address: 127.0.0.1, port: %d, services: {http: %d}}
                """.formatted(
                        store,
                        listenerPort,
                        ports.findFree(),
                        directors.get(0).port(),
                        ports.findFree(),
                        directors.get(1).port(),
                        ports.findFree(),
                        directors.get(2).port());
        var gateway = GatewayProcess.startNamed(
                        name, Files.createDirectories(folder.resolve(name)), ports, "{ready_delay: 0s}", yaml)
                .awaitReady();
        Eventually.holds(
                "all are healthy",
                LIMIT,
                () -> gateway.adminApi().get("/api/v1/status").json().getInteger("directors_up") == 3);
        return gateway;
    }
}
