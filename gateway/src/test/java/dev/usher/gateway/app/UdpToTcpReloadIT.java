package dev.usher.gateway.app;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.Eventually;
import dev.usher.gateway.testkit.UdpPeer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("full")
class UdpToTcpReloadIT {
    private static final String SPOOLED = "usher_ledger_messages{listener=\"logs\",term=\"spooled\"}";

    @Test
    void aSpoolIsReplayedAfterAReloadHasChangedTheDirectorProtocol(@TempDir Path folder) throws IOException {
        try (var gateway = new EdgeGateway(folder);
                var device = new UdpPeer()) {
            var address = new InetSocketAddress(InetAddress.getLoopbackAddress(), gateway.ports.findFree());
            gateway.start(
                    "",
                    "",
                    "name: logs, protocol: udp, address: '127.0.0.1:" + address.getPort() + "', spool: {size: 8MiB}, "
                            + target("udp", "one", "udp"));
            var down = "  - {name: down, type: pool, directors: [{name: x, address: 127.0.0.1,"
                    + " services: {http: %1$d, udp: %1$d, syslog: %1$d}}]}\n".formatted(gateway.ports.findFree());
            assertThat(gateway.edit("clusters:\n", "clusters:\n" + down, "cluster: one", "cluster: down"))
                    .isEmpty();
            device.send(address, "one");
            awaitSpooled(gateway, 1);

            assertThat(gateway.edit(target("udp", "down", "udp"), target("tcp", "one", "syslog")))
                    .isEmpty();
            awaitSpooled(gateway, 0);
            assertThat(gateway.syslogLines).containsExactly("one");

            assertThat(gateway.edit(target("tcp", "one", "syslog"), target("tcp", "down", "syslog")))
                    .isEmpty();
            device.send(address, "two");
            awaitSpooled(gateway, 1);

            assertThat(gateway.edit(target("tcp", "down", "syslog"), target("udp", "one", "udp")))
                    .isEmpty();
            assertThat(gateway.datagrams.await(0).text()).isEqualTo("two");
        }
    }

    private static String target(String protocol, String cluster, String service) {
        return "director_protocol: %s, target: {cluster: %s, service: %s}".formatted(protocol, cluster, service);
    }

    private static void awaitSpooled(EdgeGateway gateway, double count) {
        Eventually.holds(
                count + " are spooled",
                EdgeGateway.LIMIT,
                () -> Objects.equals(gateway.process().adminApi().metric(SPOOLED), count));
    }
}
