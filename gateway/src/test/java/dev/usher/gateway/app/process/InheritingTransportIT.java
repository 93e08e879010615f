package dev.usher.gateway.app.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.usher.foundation.address.HostAndPort;
import dev.usher.foundation.time.FreePorts;
import dev.usher.gateway.data.net.ServerSockets;
import dev.usher.gateway.testkit.RawClient;
import io.vertx.core.VertxOptions;
import io.vertx.core.buffer.Buffer;
import java.net.SocketTimeoutException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

@EnabledOnOs(OS.LINUX)
class InheritingTransportIT {

    @Test
    void aClientThatConnectsWhileItsServerStartsIsServed() throws Exception {
        int port = FreePorts.reserveConsecutive(1);
        var sockets = new ServerSockets(Map.of());
        var vertx = EventLoopFactory.forServers(
                new VertxOptions().setEventLoopPoolSize(1), sockets, List.of(new HostAndPort("127.0.0.1", port)));
        try {
            var started = new AtomicBoolean();
            vertx.createNetServer()
                    .connectHandler(socket -> socket.end(Buffer.buffer("started: " + started)))
                    .listen(port, "127.0.0.1")
                    .await();
            try (var client = RawClient.connect(port)) {
                client.socket().setSoTimeout(300);
                assertThatThrownBy(() -> client.read(1)).isInstanceOf(SocketTimeoutException.class);
                client.socket().setSoTimeout(10_000);

                started.set(true);
                sockets.startAccepting();

                assertThat(client.readToEnd()).isEqualTo("started: true");
            }
        } finally {
            vertx.close().await();
        }
    }

    @Test
    void aServerThatListensOutOfTurnGetsNoSocket() {
        var sockets = new ServerSockets(Map.of());
        var addresses = List.of(new HostAndPort("127.0.0.1", 1), new HostAndPort("127.0.0.1", 0));
        var vertx = EventLoopFactory.forServers(new VertxOptions().setEventLoopPoolSize(1), sockets, addresses);
        try {
            var early = vertx.createNetServer().connectHandler(_ -> {}).listen(0, "127.0.0.1");
            assertThatThrownBy(early::await).hasMessage("port of the next server: 0 (expected: 1)");
            assertThat(sockets.descriptors()).isEmpty();

            vertx.createNetServer()
                    .connectHandler(_ -> {})
                    .listen(0, "127.0.0.1")
                    .await();
            assertThat(sockets.descriptors()).hasSize(1);
        } finally {
            vertx.close().await();
        }
    }
}
