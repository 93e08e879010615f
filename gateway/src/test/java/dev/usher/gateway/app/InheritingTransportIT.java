package dev.usher.gateway.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.usher.gateway.data.ingress.ServerSockets;
import dev.usher.membership.address.HostAndPort;
import io.vertx.core.VertxOptions;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

@EnabledOnOs(OS.LINUX)
class InheritingTransportIT {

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
