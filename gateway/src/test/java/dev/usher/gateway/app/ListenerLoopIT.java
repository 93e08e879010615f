package dev.usher.gateway.app;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.Eventually;
import dev.usher.gateway.testkit.AdminApi;
import dev.usher.gateway.testkit.GatewayProcess;
import dev.usher.gateway.testkit.LocalPorts;
import dev.usher.gateway.testkit.StubDirector;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("full")
class ListenerLoopIT {
    private static final Duration LIMIT = Duration.ofMinutes(1);
    private static final String REASON = "is this gateway's own listener in";

    @Test
    void aListenerGetsNoTrafficOfItsOwnHoweverItBecomesADirector(@TempDir Path folder) throws IOException {
        var ports = new LocalPorts();
        int port = ports.findFree();
        var hosts = Files.writeString(folder.resolve("hosts"), "127.0.0.1 found.test\n127.0.0.9 moves.test\n");
        try (var collector = StubDirector.answering("collector");
                var gateway = GatewayProcess.startNamed(
                        "it",
                        folder,
                        ports,
                        "{ready_delay: 0s}",
                        """
                        store:
                        listeners:
                          - name: in
                            address: 127.0.0.1:%1$d
                            routes:
                              - {match: {path_prefix: /stored}, target: {cluster: stored}}
                              - {match: {path_prefix: /found}, target: {cluster: found}}
                              - {target: {cluster: named}}
                        clusters:
                          - {name: found, discover: {dns: found.test, services: {default: %1$d}}}
                          - {name: named, directors: [moves.test:%1$d, 127.0.0.1:%2$d], health: {healthy_after: 1}}
                        """.formatted(port, collector.port()),
                        Map.of("JAVA_TOOL_OPTIONS", "-Djdk.net.hosts.file=" + hosts))) {
            var api = gateway.awaitReady().adminApi();
            awaitEjected(api, "found-127.0.0.1-" + port);

            var created =
                    api.post("/api/v1/clusters", "{\"name\":\"stored\",\"directors\":[\"found.test:" + port + "\"]}");
            assertThat(created.status()).isEqualTo(422);
            assertThat(created.body()).contains("/directors/0", REASON);

            var next = Files.writeString(folder.resolve("next"), "127.0.0.1 found.test moves.test\n");
            Files.move(next, hosts, StandardCopyOption.ATOMIC_MOVE);
            awaitEjected(api, "named-moves.test-" + port);
            for (int i = 0; i < 20; i++) {
                assertThat(EdgeGateway.status(port)).isEqualTo(200);
            }
            assertThat(collector.received()).hasSize(20);
            assertThat(api.director("named-moves.test-" + port)
                            .getJsonObject("health")
                            .getLong("requests"))
                    .isZero();

            gateway.process().signal("HUP");
            Eventually.holds(
                    "the reload is refused",
                    LIMIT,
                    () -> api.get("/api/v1/status").body().contains(REASON));
            gateway.process().awaitOutput("found/found-127.0.0.1-" + port + " gets no traffic");
        }
    }

    @Test
    @Tag("soak")
    void trafficReturnsToAListenerIfItThenTakesAnotherRoute(@TempDir Path folder) throws IOException {
        var ports = new LocalPorts();
        int port = ports.findFree();
        int datagrams = ports.findFree();
        try (var collector = StubDirector.answering("collector");
                var gateway = GatewayProcess.startNamed(
                        "it",
                        folder,
                        ports,
                        "{ready_delay: 0s}",
                        """
                        store:
                        listeners:
                          - name: web
                            address: 127.0.0.1:%1$d
                            routes:
                              - {match: {header: {x-stage: two}}, target: {cluster: out}}
                              - {target: {cluster: again}}
                          - name: in
                            protocol: udp
                            address: 127.0.0.1:%3$d
                            routes:
                              - {match: {device_cluster: last}, target: {cluster: last}}
                              - {target: {cluster: self}}
                        clusters:
                          - {name: out, directors: [127.0.0.1:%2$d], health: {healthy_after: 1}}
                          - {name: last, directors: [127.0.0.2:%3$d]}
                          - name: self
                            type: pool
                            directors: [{name: own, address: 127.0.0.1, services: {default: %3$d, up: %1$d}}]
                            health: {service: up, healthy_after: 1}
                        """.formatted(port, collector.port(), datagrams),
                        Map.of())) {
            var api = gateway.awaitReady().adminApi();
            var created = api.post("/api/v1/clusters", """
                    {"name": "again", "directors": ["127.0.0.1:%d"],
                     "services": {"default": {"headers": {"set": {"X-Stage": "two"}}}}}""".formatted(port));
            assertThat(created.status()).as(created.body()).isEqualTo(201);
            Eventually.holds("a request passes twice", LIMIT, () -> EdgeGateway.status(port) == 200);

            Eventually.holds("datagrams would loop", LIMIT, () -> isLooping(api));
            var device = api.post("/api/v1/devices", """
                    {"name": "gateway", "type": "relay", "address": "127.0.0.1", "cluster": "last"}""");
            assertThat(device.status()).as(device.body()).isEqualTo(201);
            Eventually.holds("the Device's route ends the chain", LIMIT, () -> !isLooping(api));
        }
    }

    private static boolean isLooping(AdminApi api) {
        return api.get("/api/v1/directors/own").body().contains(REASON);
    }

    private static void awaitEjected(AdminApi api, String director) {
        Eventually.holds(director + " passes its checks and is out of rotation", LIMIT, () -> {
            var body = api.get("/api/v1/directors/" + director).body();
            return body.contains("\"ejected\"") && body.contains(REASON);
        });
    }
}
