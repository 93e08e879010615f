package dev.usher.gateway.estate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.Eventually;
import dev.usher.foundation.time.FreePorts;
import dev.usher.gateway.testkit.GatewayProcess;
import dev.usher.gateway.testkit.LocalPorts;
import dev.usher.membership.protocol.RosterConstants;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests a gateway that finds a web server or an attacker at a sidecar's port. Hazelcast reads the first
/// bytes as a length, for which the gateway does not have enough memory.
@Tag("full")
class FakeHazelcastMemberIT {

    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final int RESPONSES = 3;

    @TempDir
    private Path folder = Path.of("");

    @ParameterizedTest
    @ValueSource(strings = {"a web server", "a frame of 2 GiB"})
    @Tag("soak")
    void aFakeHazelcastMemberDoesNotStopTheGateway(String kind) throws IOException {
        int port = FreePorts.reserveConsecutive(2);
        var responses = new AtomicInteger();
        try (var listener = new ServerSocket(RosterConstants.clientPort(port), 50, InetAddress.getLoopbackAddress())) {
            Thread.ofVirtual().start(() -> serve(listener, response(kind), responses));
            try (var gateway = GatewayProcess.start(folder, new LocalPorts(), "{ready_delay: 0s}", """
                    listeners:
                      - {name: agents, address: "127.0.0.1:0", target: {cluster: local, service: http}}
                    clusters:
                      - name: local
                        directors:
                          - {name: d-1, address: 127.0.0.1, port: %d, services: {http: 9}}
                          - {name: d-2, address: 127.0.0.1, port: %d, services: {http: 9}}
                          - {name: d-3, address: 127.0.0.1, port: %d, services: {http: 9}}
                    """.formatted(
                            port, FreePorts.reserveConsecutive(2), FreePorts.reserveConsecutive(2)))) {
                Eventually.holds(
                        "the gateway got some responses, or ended",
                        LIMIT,
                        () -> responses.get() >= RESPONSES || !gateway.process().alive());

                assertThat(gateway.process().alive())
                        .as(gateway.process().output())
                        .isTrue();
                assertThat(gateway.awaitReady().adminApi().get("/livez").status())
                        .isEqualTo(200);
            }
        }
    }

    private static byte[] response(String kind) {
        return kind.equals("a web server")
                ? "HTTP/1.1 400 Bad Request\r\nContent-Length: 0\r\n\r\n".getBytes(StandardCharsets.US_ASCII)
                : ByteBuffer.allocate(6)
                        .order(ByteOrder.LITTLE_ENDIAN)
                        .putInt(Integer.MAX_VALUE - 15)
                        .putShort((short) 0xC000)
                        .array();
    }

    /// Sends `response` on each connection, and counts those that the gateway has closed.
    private static void serve(ServerSocket listener, byte[] response, AtomicInteger responses) {
        while (!listener.isClosed()) {
            try (var socket = listener.accept()) {
                socket.getOutputStream().write(response);
                while (socket.getInputStream().read() >= 0) {
                    // Discards what the gateway sends.
                }
                responses.incrementAndGet();
            } catch (IOException _) {
                responses.incrementAndGet();
            }
        }
    }
}
