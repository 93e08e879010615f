package dev.usher.membership.mesh;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.usher.foundation.time.Ticker;
import dev.usher.foundation.time.Timers;
import dev.usher.membership.protocol.EnrolledKeys;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class MeshTlsHandshakerIT {

    @Test
    void eachTimeoutDoublesTheTimeForLaterHandshakesUpToALimit() throws IOException {
        var keys = TestMeshAuthority.selfSigned("CN=cluster", "EC");
        var handshaker = new MeshTlsHandshaker(
                keys,
                new MeshTrust("it", List.of(keys), () -> EnrolledKeys.UNKNOWN, Ticker.system()),
                new ExpiredTimers());
        try (var silent = new ServerSocket(0, 16, InetAddress.getLoopbackAddress())) {
            for (int millis : List.of(2_000, 4_000, 8_000, 16_000, 16_000)) {
                try (var socket = new Socket(silent.getInetAddress(), silent.getLocalPort())) {
                    assertThatThrownBy(() -> handshaker.handshakeAsServer(socket))
                            .hasMessage("no handshake within " + millis + "ms");
                }
            }
        }
    }

    private static final class ExpiredTimers implements Timers {

        @Override
        public ScheduledTask after(Duration delay, Runnable task) {
            task.run();
            return () -> {};
        }

        @Override
        public ScheduledTask every(Duration period, Runnable task) {
            throw new UnsupportedOperationException();
        }
    }
}
