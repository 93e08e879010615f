package dev.usher.gateway.data.director.health;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.address.TestHostName;
import dev.usher.foundation.probe.Probe;
import dev.usher.foundation.probe.ProbeTarget;
import dev.usher.foundation.time.Eventually;
import dev.usher.foundation.time.FreePorts;
import dev.usher.foundation.time.Ticker;
import dev.usher.foundation.time.Timers;
import dev.usher.gateway.data.director.EndpointHealth;
import dev.usher.gateway.testkit.SampleClusters;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Test;

class DirectorUdpPortCheckIT {

    @Test
    void aNameLeavesAnAddressThatServesOnlyTcp() throws IOException {
        var name = new TestHostName("127.0.1.1", "127.0.1.2");
        var both = InetAddress.ofLiteral("127.0.1.2");
        int port = FreePorts.reserveConsecutive(1);
        var limit = Duration.ofSeconds(30);
        try (var scheduler = Executors.newSingleThreadScheduledExecutor();
                var _ = new ServerSocket(port, 10, InetAddress.ofLiteral("127.0.1.1"));
                var _ = new ServerSocket(port, 10, both);
                var _ = new DatagramSocket(port, both)) {
            assertThat(new Probe(new ProbeTarget.Tcp(name.toString(), port, null), limit, Ticker.system())
                            .run()
                            .ok())
                    .isTrue();

            var check = new DirectorUdpPortCheck(
                    new EndpointHealth.Address(SampleClusters.HTTP, name.toString(), port),
                    Timers.on(scheduler),
                    (_, _) -> {});

            Eventually.holds(
                    "the other address is in use",
                    limit,
                    () -> both.equals(name.lookup().address()));
            check.close();
        }
    }
}
