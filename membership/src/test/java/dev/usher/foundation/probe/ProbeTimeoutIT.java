package dev.usher.foundation.probe;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.probe.ProbeResult.Cause;
import dev.usher.foundation.time.Ticker;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Isolated;

/// Measures how long a check takes. It is apart from [ProbeIT], so that the tests there can run beside others.
@Isolated("asserts time limits")
@Timeout(60)
class ProbeTimeoutIT {

    @Test
    void aHungProcessTimesOutOnTime() throws IOException {
        var timeout = Duration.ofSeconds(1);
        try (var hung = new ServerSocket(0, 8, InetAddress.getLoopbackAddress())) {
            var target = new ProbeTarget.Http("127.0.0.1", hung.getLocalPort(), "/health", null);

            var result = new Probe(target, timeout, Ticker.system()).run();

            assertThat(result.cause()).isEqualTo(Cause.TIMEOUT);
            assertThat(result.durationNanos()).isBetween(timeout.toNanos(), timeout.toNanos() * 3);
        }
    }
}
