package dev.usher.membership.mesh;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.Eventually;
import dev.usher.foundation.time.FakeTicker;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("quick")
class MeshTunnelIT {

    private final FakeTicker ticker = new FakeTicker();

    @Test
    void aBlockedWriteClosesBothSockets() throws IOException {
        try (var listener = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                var remote = new Socket(listener.getInetAddress(), listener.getLocalPort());
                var peer = listener.accept();
                var local = new Socket(listener.getInetAddress(), listener.getLocalPort());
                var hazelcast = listener.accept()) {
            var tunnel = new MeshTunnel(remote, remote, local, ticker::nanos);
            var running = Thread.ofVirtual().start(() -> run(tunnel));
            var flood = Thread.ofVirtual().start(() -> flood(hazelcast));
            Eventually.holds("a write is blocked", Duration.ofSeconds(20), tunnel::isWriting);

            tunnel.closeIfStalled(ticker.nanos() + MeshTunnel.STALLED_NANOS - 1);
            assertThat(remote.isClosed()).isFalse();
            Eventually.holds("the blocked tunnel is closed", Duration.ofSeconds(20), () -> {
                tunnel.closeIfStalled(ticker.nanos() + MeshTunnel.STALLED_NANOS + 2);
                return remote.isClosed() && local.isClosed();
            });
            Eventually.holds("both threads end", Duration.ofSeconds(20), () -> !running.isAlive() && !flood.isAlive());
            assertThat(peer.isClosed()).isFalse();
        }
    }

    private static void run(MeshTunnel tunnel) {
        tunnel.run(_ -> {});
    }

    private static void flood(Socket socket) {
        try {
            while (true) {
                socket.getOutputStream().write(new byte[1 << 20]);
            }
        } catch (IOException _) {
            // Expected: the tunnel closes the connection.
        }
    }
}
