package dev.usher.gateway.app;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.Eventually;
import dev.usher.gateway.testkit.GatewayProcess;
import dev.usher.gateway.testkit.LocalPorts;
import dev.usher.gateway.testkit.RawClient;
import dev.usher.gateway.testkit.TestCertificates;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Isolated("loads the machine")
@Tag("soak")
@Tag("upgrades")
class StopDuringStormIT {
    /// With P-521, their handshakes take seconds.
    private static final int CLIENTS = 3000;

    private final TestCertificates authority = new TestCertificates();
    private final LocalPorts ports = new LocalPorts();

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theLastClientInTheQueueIsAnswered(boolean takeover, @TempDir Path folder) throws Exception {
        authority.issue(folder, "site", "P-521", TestCertificates.NOT_AFTER, "127.0.0.1");
        var hello = authority.clientHello();
        int port = ports.findFree();
        var opened = new ArrayDeque<AutoCloseable>();
        try (var gateway = start(folder, port)) {
            var clients = new ArrayList<RawClient>();
            while (clients.size() < CLIENTS) {
                clients.add(RawClient.connect(port));
                opened.add(clients.getLast());
            }
            Eventually.holds(
                    "all are accepted",
                    Duration.ofMinutes(1),
                    () -> Objects.equals(
                            gateway.adminApi().metric("usher_connections_total{listener=\"agents\"}"),
                            (double) CLIENTS));
            var last = clients.removeLast().socket();
            last.setSoTimeout(60_000);

            if (takeover) {
                opened.add(gateway.takeOver());
            } else {
                gateway.process().signal("TERM");
            }
            for (var client : clients) {
                client.socket().getOutputStream().write(hello);
            }

            try (var client = RawClient.startTls(last, authority.clientContext())) {
                assertThat(client.get("/").status()).as("no route").isEqualTo(404);
            }
            assertThat(gateway.process().exitCode(60)).isZero();
        } finally {
            for (var each : opened) {
                each.close();
            }
        }
    }

    private GatewayProcess start(Path folder, int port) {
        return GatewayProcess.start(folder, ports, "{ready_delay: 0s, drain_timeout: 1m}", """
                listeners:
                  - name: agents
                    address: 127.0.0.1:%d
                    tls: {certificates: [{cert_file: site.crt, key_file: site.key}]}
                    limits: {connections_per_source: %d}
                    timeouts: {handshake: 5m}
                    routes: [{match: {path_prefix: /other}, target: {cluster: west, service: http}}]
                clusters:
                  - name: west
                    type: pool
                    directors: [{name: one, address: 127.0.0.1, services: {http: %d}}]
                    services: {http: {protocol: http1}}
                """.formatted(
                                port, CLIENTS, ports.findFree()))
                .awaitReady();
    }
}
