package dev.usher.gateway.data.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.FreePorts;
import dev.usher.gateway.testkit.ConnectionFaults;
import dev.usher.gateway.testkit.GatewayProcess;
import dev.usher.gateway.testkit.LocalPorts;
import dev.usher.gateway.testkit.StubDirector;
import dev.usher.gateway.testkit.UdpPeer;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// From a change of a Device by the API to its datagrams.
@Tag("full")
class DeviceMoveIT {

    private final LocalPorts ports = new LocalPorts();

    @Test
    void aSessionFollowsTheAssignmentAndAMoveWithoutARouteWarns(@TempDir Path folder) {
        var listener = new InetSocketAddress(InetAddress.getLoopbackAddress(), FreePorts.reserveConsecutive(1));
        var yaml = """
                store:
                listeners:
                  - name: devices
                    protocol: udp
                    address: 127.0.0.1:%d
                    routes:
                      - {match: {device_cluster: north}, target: {cluster: north, service: syslog}}
                      - {match: {source: [10.0.0.1]}, target: {cluster: stored, service: syslog}}
                      - {target: {cluster: south, service: syslog}}
                clusters:
                """.formatted(listener.getPort());
        try (var north = new UdpPeer();
                var south = new UdpPeer();
                var device = new UdpPeer("127.0.0.2", 0);
                var health = StubDirector.answering("health");
                var gateway = GatewayProcess.start(
                        folder,
                        ports,
                        "{ready_delay: 0s}",
                        yaml + cluster("north", north, health) + cluster("south", south, health))) {
            var api = gateway.awaitReady().adminApi();
            var created =
                    api.post("/api/v1/devices", "{\"name\": \"fw\", \"type\": \"fw\", \"address\": \"127.0.0.2\"}");
            device.send(listener, "one");
            south.await(0);

            var moved = api.patch("/api/v1/devices/fw", created.etag(), "{\"cluster\": \"north\"}");
            ConnectionFaults.await(
                    "the move is applied",
                    () -> api.get("/api/v1/explain?source=127.0.0.2").body().contains("routes[0]"));
            device.send(listener, "two");

            assertThat(north.await(0).text()).isEqualTo("two");
            assertThat(moved.body()).doesNotContain("warnings");
            assertThat(api.patch("/api/v1/devices/fw", moved.etag(), "{\"cluster\": \"south\"}")
                            .body())
                    .contains("traffic_not_steered");
            var needsTokens = """
        {"name": "stored", "type": "pool", "directors": ["127.0.0.1:%d"], "access": {"tokens": {"enabled": true}}}
        """.formatted(health.port());
            assertThat(api.post("/api/v1/clusters", needsTokens).body())
                    .contains("devices_refused", "listener devices");
        }
    }

    private String cluster(String name, UdpPeer collector, StubDirector health) {
        var directors = IntStream.rangeClosed(1, 3)
                .mapToObj(number -> "{name: %s-%d, address: 127.0.0.1, port: %d, services: {syslog: %d, health: %d}}"
                        .formatted(name, number, ports.findFree(), collector.port(), health.port()))
                .toList();
        return "  - {name: %s, health: {check: tcp, service: health}, directors: %s}\n".formatted(name, directors);
    }
}
