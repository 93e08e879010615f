package dev.usher.gateway.data.director.health;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.probe.ProbeResult.Cause;
import dev.usher.foundation.probe.ProbeTarget;
import dev.usher.foundation.time.FreePorts;
import dev.usher.gateway.data.director.health.DatagramServiceProbe.UdpTest;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class DatagramServiceProbeIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final int port = FreePorts.reserveConsecutive(1);
    private final ProbeTarget target = new ProbeTarget.Tcp("127.0.0.1", port, null);

    @Test
    void aCollectorThatTookConnectionsFailsWhenItStops() throws IOException {
        var probe = new DatagramServiceProbe(target, UdpTest.AFTER_A_CHANGE);
        try (var _ = new ServerSocket(port, 10, InetAddress.getLoopbackAddress())) {
            assertThat(probe.run(TIMEOUT).cause()).isEqualTo(Cause.ANSWERED);
        }

        assertThat(probe.run(TIMEOUT).cause()).isEqualTo(Cause.REFUSED);
        assertThat(probe.run(TIMEOUT).cause()).isEqualTo(Cause.REFUSED);
    }

    @Test
    void aClosedUdpPortIsFoundWithoutTraffic() throws IOException {
        var probe = new DatagramServiceProbe(target, UdpTest.ALWAYS);
        assertThat(probe.run(TIMEOUT).cause()).isEqualTo(Cause.REFUSED);

        try (var _ = new DatagramSocket(port, InetAddress.getLoopbackAddress())) {
            assertThat(probe.run(TIMEOUT).cause()).isEqualTo(Cause.ANSWERED);
        }
        FreePorts.awaitUdpClosed(port);

        assertThat(probe.run(TIMEOUT).cause()).isEqualTo(Cause.REFUSED);
    }
}
