package dev.usher.gateway.app.takeover;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.usher.foundation.systemd.SystemdNotifier;
import io.vertx.core.json.JsonObject;
import java.io.EOFException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The test plays the old process of a takeover, on a command socket of its own.
class PredecessorIT {
    private static final Duration LIMIT = Duration.ofSeconds(30);

    @Test
    void anOfferWithoutDrainsAndTlsIsRefusedBeforeAnySocketIsTaken(@TempDir Path folder) throws Exception {
        var path = folder.resolve("it.sock");
        try (var server = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
            server.bind(UnixDomainSocketAddress.of(path));
            var takeover = new FutureTask<>(() -> Predecessor.askForSockets(path, new SystemdNotifier(null)));
            Thread.ofPlatform().daemon().start(takeover);

            try (var connection = new CommandConnection(server.accept())) {
                assertThat(connection.receive(LIMIT).getString("command")).isEqualTo("takeover");
                connection.send(JsonObject.of("pid", 4711, "sockets", 1, "discovered", new JsonObject()));

                assertThatThrownBy(() -> connection.receive(LIMIT)).isInstanceOf(EOFException.class);
            }

            assertThatThrownBy(takeover::get)
                    .hasMessageContainingAll(
                            "cannot take over: process 4711 ", "stop that process, and then start this one");
        }
    }
}
