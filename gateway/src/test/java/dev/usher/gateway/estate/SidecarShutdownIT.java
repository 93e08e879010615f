package dev.usher.gateway.estate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.Eventually;
import dev.usher.gateway.testkit.GatewayProcess;
import dev.usher.gateway.testkit.LocalPorts;
import dev.usher.gateway.testkit.RecordingDirector;
import dev.usher.gateway.testkit.SimpleHttpHead;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;
import javax.net.SocketFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests that a gateway loses no request when it is shut down by SIGTERM.
@Tag("full")
class SidecarShutdownIT {

    private static final int AGENT_COUNT = 8;
    private static final Duration LIMIT = Duration.ofSeconds(60);

    @TempDir
    private Path folder;

    private Map<String, RecordingDirector> directors = Map.of();

    @BeforeEach
    void openDirectors() {
        directors = TestEstate.DIRECTORS.stream()
                .collect(Collectors.toMap(
                        Function.identity(), name -> RecordingDirector.start(name, folder.resolve(name))));
    }

    @AfterEach
    void closeDirectors() {
        directors.values().forEach(RecordingDirector::close);
    }

    @Test
    void sigtermLosesNoRequestInFlight() throws IOException {
        var ports = new LocalPorts();
        int port = ports.findFree();
        var shutdown = "{ready_delay: 4s, drain_timeout: 20s}";
        try (var gateway = GatewayProcess.start(folder, ports, shutdown, yaml(port, ports))
                        .awaitReady();
                var load = EventLoad.start(
                        AGENT_COUNT, new NumberedEventSender.Destination(SocketFactory.getDefault(), port, "none"));
                var slow = new Socket(InetAddress.ofLiteral("127.0.0.1"), port)) {
            Eventually.holds(
                    "all Directors get traffic",
                    LIMIT,
                    () -> TestEstate.DIRECTORS.stream().allMatch(name -> load.answeredBy(name) > 20));
            slow.getOutputStream().write(slowRequest());
            Eventually.holds(
                    "the slow request is in flight",
                    LIMIT,
                    () -> ReceivedEvents.read(eventFiles()).withId("slow-1").size() == 1);

            gateway.process().terminate();
            Eventually.holds(
                    "the gateway is not ready", LIMIT, () -> gateway.adminApi().statusOrZero("/readyz") == 503);
            assertNewConnectionsAreServed(port);
            var slowResponse = readResponse(slow);
            int code = gateway.process().exitCode(60);
            var sent = load.stop();

            assertThat(code).isZero();
            assertThat(slowResponse.status()).isEqualTo(200);
            assertThat(slowResponse.closesConnection()).isTrue();
            assertNoEventIsLost(sent, ReceivedEvents.read(eventFiles()));
            assertThat(gateway.process().output())
                    .contains("shutdown complete: 0 requests cut")
                    .doesNotContain("ERROR", "LEAK");
        }
    }

    /// Until load balancers notice that it is not ready, it serves each new connection one request.
    private static void assertNewConnectionsAreServed(int port) throws IOException {
        try (var socket = new Socket(InetAddress.ofLiteral("127.0.0.1"), port)) {
            var request = "GET / HTTP/1.1\r\nHost: localhost\r\nX-Request-Id: new-connection-1\r\n\r\n";
            socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
            var response = readResponse(socket);

            assertThat(response.status()).isEqualTo(200);
            assertThat(response.closesConnection()).isTrue();
        }
    }

    /// Once it no longer listens, events fail, but only those that no Director has received.
    private static void assertNoEventIsLost(List<SentEvent> sent, ReceivedEvents received) {
        assertThat(sent).hasSizeGreaterThan(100);
        for (var event : sent) {
            assertThat(received.withId(event.id())).as(event.toString()).hasSize(event.ok() ? 1 : 0);
            assertThat(event.status()).as(event.toString()).isIn(0, 200);
        }
    }

    private static SimpleHttpHead readResponse(Socket socket) throws IOException {
        var in = new BufferedInputStream(socket.getInputStream());
        return Objects.requireNonNull(SimpleHttpHead.read(in), "closed without a response");
    }

    private static byte[] slowRequest() {
        var text = "POST /v1/events HTTP/1.1\r\nHost: localhost\r\nX-Request-Id: slow-1\r\nX-Work: 7000\r\n"
                + "Content-Length: 7\r\n\r\nslow-1 ";
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    private Map<String, Path> eventFiles() {
        return TestEstate.DIRECTORS.stream().collect(Collectors.toMap(Function.identity(), folder::resolve));
    }

    private String yaml(int port, LocalPorts ports) {
        var lines = directors.entrySet().stream()
                .map(director -> "      - {name: %s, address: 127.0.0.1, port: %d, services: {http: %d}}"
                        .formatted(
                                director.getKey(),
                                ports.findConsecutive(2),
                                director.getValue().port()))
                .collect(Collectors.joining("\n"));
        return """
                listeners:
                  - name: agents
                    address: 127.0.0.1:%d
                    target: {cluster: local, service: http}
                clusters:
                  - name: local
                    directors:
                %s
                """.formatted(port, lines);
    }
}
