package dev.usher.gateway.data.relay.datagram;

import static dev.usher.gateway.testkit.ConnectionFaults.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.core.config.cluster.DirectorSettings;
import dev.usher.gateway.core.model.ServiceName;
import dev.usher.gateway.core.snapshot.Director;
import dev.usher.gateway.testkit.LocalPorts;
import dev.usher.gateway.testkit.SampleClusters;
import dev.usher.gateway.testkit.StubDirector;
import dev.usher.gateway.testkit.TestGatewayOptions;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class UdpPortRecoveryIT extends UdpFixture {
    @Test
    void aCollectorWithOnlyUdpPassesTheDefaultCheckAndASecondTakesOver() {
        var pool = "[{name: eu-west, directors: ['127.0.0.1:%d', '127.0.0.1:%d']}]".formatted(a.port(), b.port());
        try (var gateway = one("session: none")
                .clusters(pool)
                .healthUnknown()
                .withHealthChecks()
                .start()) {
            await("both get datagrams", () -> {
                device.send(gateway, "before");
                return !a.texts().isEmpty() && !b.texts().isEmpty();
            });
            assertThat(a.texts()).containsOnly("before");

            a.close();
            await("the port is ejected", () -> {
                device.send(gateway, "meanwhile");
                return !gateway.ejected().isEmpty();
            });
            device.send(gateway, "first");
            device.send(gateway, "second");

            await("the other gets all", () -> b.texts().containsAll(List.of("first", "second")));
        }
    }

    @Test
    void anEjectedUdpPortReturnsAlthoughItAcceptsNoTcpConnection() {
        var http = StubDirector.answering("a");
        int port = new LocalPorts().findFree();
        var options = TestGatewayOptions.with(http)
                .withHealthChecks()
                .listener("protocol: udp, target: {cluster: eu-west, service: syslog}, timeouts: {queue: 1h}");
        try (var gateway = options.start()) {
            var services = Map.of(SampleClusters.HTTP, http.port(), new ServiceName("syslog"), port);
            gateway.changeDirector(
                    http,
                    one -> new Director(
                            one.cluster(),
                            DirectorSettings.of(one.name(), one.address(), 8081, services),
                            one.eligibility(),
                            0,
                            false));
            await("the port is ejected", () -> {
                device.send(gateway, "refused");
                return !gateway.ejected().isEmpty();
            });
            device.send(gateway, "waits");

            var restarted = peer("127.0.0.1", port);

            await("the datagram arrives", () -> restarted.texts().contains("waits"));
        }
    }
}
