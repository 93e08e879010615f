package dev.usher.gateway.data.relay.datagram;

import static dev.usher.gateway.testkit.ConnectionFaults.await;

import dev.usher.gateway.core.config.cluster.DirectorSettings;
import dev.usher.gateway.core.model.ServiceName;
import dev.usher.gateway.core.snapshot.Director;
import dev.usher.gateway.testkit.LocalPorts;
import dev.usher.gateway.testkit.SampleClusters;
import dev.usher.gateway.testkit.StubDirector;
import dev.usher.gateway.testkit.TestGatewayOptions;
import java.util.Map;
import org.junit.jupiter.api.Test;

class UdpPortRecoveryIT extends UdpFixture {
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
