package dev.usher.gateway.control.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.Eventually;
import dev.usher.foundation.time.FreePorts;
import dev.usher.foundation.time.Ticker;
import dev.usher.foundation.time.Timers;
import dev.usher.gateway.core.config.GatewayConfiguration;
import dev.usher.gateway.data.observability.MetricRegistry;
import dev.usher.membership.mesh.SidecarToSidecarEncryption;
import dev.usher.membership.mesh.TestMeshAuthority;
import dev.usher.membership.protocol.EnrolledKeys;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ForkJoinPool;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("full")
class RosterWatcherRegistryIT {

    @Test
    void aRefusedPeerIsCountedWhileItsClusterIsWatched() throws IOException {
        int port = FreePorts.reserveConsecutive(2);
        var configuration = GatewayConfiguration.parse("gateway.yaml", """
                version: 1
                listeners:
                  - {name: in, address: "127.0.0.1:0", target: {cluster: eu-west, service: http}}
                clusters:
                  - name: eu-west
                    directors:
                      - {name: director-1, address: 127.0.0.1, port: %d, services: {http: 8080}}
                      - {name: director-2, address: 127.0.0.2, port: %<d, services: {http: 8080}}
                      - {name: director-3, address: 127.0.0.3, port: %<d, services: {http: 8080}}
                """.formatted(port), Path.of(""), _ -> null)
                .value();
        var tls = new SidecarToSidecarEncryption.MutualTls(new TestMeshAuthority().gateway("eu-west", "gateway"));
        var metrics = new MetricRegistry();
        try (var peer = new ServerSocket(port, 8, InetAddress.getLoopbackAddress());
                var watchers =
                        new RosterWatcherRegistry(_ -> tls, () -> EnrolledKeys.UNKNOWN, Ticker.system(), _ -> {})) {
            Thread.startVirtualThread(() -> answerInPlaintext(peer));
            metrics.add(watchers);
            watchers.start(Timers.on(ForkJoinPool.commonPool()));

            watchers.updateClusters(
                    configuration.clusters().getFirst().sidecars().stream().toList());
            Eventually.holds(
                    "the peer is counted",
                    Duration.ofSeconds(60),
                    () -> metrics.scrape()
                            .contains("usher_roster_refused_total{cluster=\"eu-west\",reason=\"plaintext\"} "));

            watchers.updateClusters(List.of());
            assertThat(metrics.scrape()).doesNotContain("eu-west");
        }
    }

    private static void answerInPlaintext(ServerSocket peer) {
        while (!peer.isClosed()) {
            try (var socket = peer.accept()) {
                socket.getOutputStream().write("HTTP/1.1 400 Bad Request\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
                socket.getInputStream().transferTo(OutputStream.nullOutputStream());
            } catch (IOException _) {
                // The watcher has hung up, or the test is over.
            }
        }
    }
}
