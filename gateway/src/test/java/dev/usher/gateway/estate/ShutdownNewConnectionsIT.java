package dev.usher.gateway.estate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.Eventually;
import dev.usher.gateway.testkit.GatewayProcess;
import dev.usher.gateway.testkit.LocalPorts;
import dev.usher.gateway.testkit.RawClient;
import dev.usher.gateway.testkit.RawHttp2Connection;
import dev.usher.gateway.testkit.RecordingDirector;
import io.netty.handler.codec.http2.Http2FrameTypes;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/// A connection that was accepted just before the listeners closed has a second to send its first request.
@Isolated
class ShutdownNewConnectionsIT {

    private static final Duration LIMIT = Duration.ofSeconds(30);

    private final LocalPorts ports = new LocalPorts();
    private final int port = ports.findFree();

    @TempDir
    private Path folder;

    private RecordingDirector director;
    private GatewayProcess gateway;

    @BeforeEach
    void start() {
        director = RecordingDirector.start("director", folder.resolve("events"));
        gateway = GatewayProcess.start(folder, ports, "{ready_delay: 0s}", yaml());
        gateway.awaitReady();
    }

    @AfterEach
    void stop() {
        try (var _ = director;
                var _ = gateway) {
            // Closes both, even if one of them fails.
        }
    }

    @Test
    void theFirstHttp1RequestIsAnsweredAndASilentConnectionIsClosed() throws IOException {
        try (var client = RawClient.connect(port);
                var silent = RawClient.connect(port)) {
            terminateWhenAccepted(2);

            var response = client.get("/");

            assertThat(response.status()).isEqualTo(200);
            assertThat(response.field("connection")).isEqualTo("close");
            assertThat(silent.ended()).isTrue();
        }
        assertThat(gateway.process().exitCode(30)).isZero();
    }

    @Test
    void goAwayComesOnlyAfterTheFirstHttp2Request() throws IOException {
        try (var client = RawHttp2Connection.connect(port)) {
            client.awaitFrame(Http2FrameTypes.SETTINGS);
            terminateWhenAccepted(1);

            client.frame(Http2FrameTypes.PING, 0, 0, new byte[8]);
            for (var frame = client.nextFrame(); !frame.is(Http2FrameTypes.PING); frame = client.nextFrame()) {
                assertThat(frame.is(Http2FrameTypes.GO_AWAY)).as("GOAWAY").isFalse();
            }

            assertThat(client.request(1, "GET", "/", true).response(1).status()).isEqualTo("200");
        }
        assertThat(gateway.process().exitCode(30)).isZero();
    }

    /// Returns when the gateway no longer listens.
    private void terminateWhenAccepted(int connections) {
        var metric = "usher_listener_connections{listener=\"agents\"}";
        Eventually.holds(
                connections + " connections are open",
                LIMIT,
                () -> gateway.adminApi().metrics().getOrDefault(metric, 0.0) == connections);
        gateway.process().terminate();
        Eventually.holds("the listener is closed", LIMIT, this::refusesConnections);
    }

    private boolean refusesConnections() {
        try (var _ = new Socket(InetAddress.getLoopbackAddress(), port)) {
            return false;
        } catch (IOException refused) {
            return true;
        }
    }

    private String yaml() {
        var yaml = new StringBuilder("""
                listeners:
                  - {name: agents, address: "127.0.0.1:%d", target: {cluster: local, service: http}}
                clusters:
                  - name: local
                    directors:
                """.formatted(port));
        for (var name : TestEstate.DIRECTORS) {
            yaml.append("      - {name: %s, address: 127.0.0.1, port: %d, services: {http: %d}}\n"
                    .formatted(name, ports.findConsecutive(2), director.port()));
        }
        return yaml.toString();
    }
}
