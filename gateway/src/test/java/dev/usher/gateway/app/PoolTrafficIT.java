package dev.usher.gateway.app;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.Eventually;
import dev.usher.gateway.testkit.AdminApi;
import dev.usher.gateway.testkit.GatewayProcess;
import dev.usher.gateway.testkit.JavaProcess;
import dev.usher.gateway.testkit.LocalPorts;
import dev.usher.gateway.testkit.StubDirector;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("soak")
class PoolTrafficIT {
    private static final String POOL = "/api/v1/clusters/main";
    private static final Duration LIMIT = Duration.ofMinutes(1);

    private final LocalPorts ports = new LocalPorts();
    private final int port = ports.findFree();
    private final HttpClient client =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final List<StubDirector> directors = IntStream.range(0, 64)
            .mapToObj(i -> StubDirector.answering("d-" + i))
            .toList();

    @AfterEach
    void stop() {
        client.shutdownNow();
        directors.forEach(StubDirector::close);
    }

    @Test
    void aStoredPoolServesAtEverySizeAndDrainsDownToOne(@TempDir Path folder) {
        var yaml = "store:\nlisteners: [{name: in, address: '127.0.0.1:" + port + "', target: {cluster: main}}]";
        try (var gateway =
                GatewayProcess.start(folder, ports, "{ready_delay: 0s}", yaml).awaitReady()) {
            var api = gateway.adminApi();
            var pool = members(1)
                    .put("name", "main")
                    .put("health", JsonObject.of("timeout", "30s", "healthy_after", 1))
                    .put("balancing", JsonObject.of("policy", "round_robin", "slow_start", "0s"));
            assertThat(api.post("/api/v1/clusters", pool.encode()).status()).isEqualTo(201);
            Eventually.holds("the pool serves", LIMIT, () -> send() == 200);

            for (int size : List.of(1, 2, 4, 25, 64, 2)) {
                assertThat(api.patch(POOL, api.get(POOL).etag(), members(size).encode())
                                .status())
                        .isEqualTo(200);
                awaitTrafficAt(size);
            }

            assertThat(drain(api, 0)).isBetween(200, 202);
            assertThat(drain(api, 1)).isEqualTo(409);
            assertThat(send()).isEqualTo(200);
            assertThat(api.get(POOL).json().getJsonObject("condition").getString("state"))
                    .isEqualTo("healthy");
            assertThat(api.get("/api/v1/clusters?type=pool").json().getJsonArray("items"))
                    .hasSize(1);
            assertThat(api.metrics())
                    .containsKey("usher_cluster_quorum_state{cluster=\"main\",state=\"unused\"}")
                    .doesNotContainKey("usher_cluster_quorum{cluster=\"main\"}");
        }
    }

    @Test
    void aGatewayFromFlagsServesAndLeavesNoFiles(@TempDir Path folder, @TempDir Path temporary) {
        var line = "gateway --admin 127.0.0.1:0 --listen 127.0.0.1:" + port + " --to " + String.join(",", addresses(2));
        var flags = List.of("-Xmx192m", "-Djava.io.tmpdir=" + temporary);
        try (var gateway = JavaProcess.start(folder.resolve("log"), flags, Usher.class, line.split(" ", -1))) {
            Eventually.holds("both get traffic", LIMIT, () -> send() == 200 && haveTraffic(2));

            gateway.terminate();

            assertThat(gateway.exitCode(60)).isZero();
            assertThat(temporary).isDirectoryNotContaining("glob:**/usher-*");
        }
    }

    private void awaitTrafficAt(int size) {
        Eventually.holds("exactly " + size + " get traffic", LIMIT, () -> {
            directors.forEach(StubDirector::clearRecords);
            IntStream.range(0, 2 * size + 4).forEach(_ -> assertThat(send()).isEqualTo(200));
            return haveTraffic(size);
        });
    }

    private boolean haveTraffic(int first) {
        return directors.stream()
                .filter(each -> !each.received().isEmpty())
                .toList()
                .equals(directors.subList(0, first));
    }

    private List<String> addresses(int count) {
        return directors.stream()
                .limit(count)
                .map(each -> "127.0.0.1:" + each.port())
                .toList();
    }

    private JsonObject members(int count) {
        return JsonObject.of("directors", addresses(count));
    }

    private int drain(AdminApi api, int index) {
        return api.post(
                        "/api/v1/directors/main-127.0.0.1-"
                                + directors.get(index).port() + "/drain",
                        "{}")
                .status();
    }

    /// The status, or 0 without a response.
    private int send() {
        var request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port))
                .timeout(LIMIT)
                .build();
        return client.sendAsync(request, HttpResponse.BodyHandlers.discarding())
                .thenApply(HttpResponse::statusCode)
                .exceptionally(_ -> 0)
                .join();
    }
}
