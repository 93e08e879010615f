package dev.usher.foundation.probe;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import dev.usher.foundation.address.TestHostName;
import dev.usher.foundation.probe.ProbeResult.Cause;
import dev.usher.foundation.time.Eventually;
import dev.usher.foundation.time.FreePorts;
import dev.usher.foundation.time.Ticker;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Tag("quick")
@Timeout(60)
class ProbeIT {

    /// For checks that end before their timeout.
    private static final Duration LONG_TIMEOUT = Duration.ofSeconds(20);

    private static final Duration SHORT_TIMEOUT = Duration.ofMillis(300);

    private ServerSocket server;

    @BeforeEach
    void listen() throws IOException {
        server = new ServerSocket(FreePorts.reserveConsecutive(1), 8, InetAddress.getLoopbackAddress());
    }

    @AfterEach
    void close() throws IOException {
        server.close();
    }

    @Test
    void aSuccessStatusIsHealthy() {
        answerWith("HTTP/1.1 204 No Content\r\n\r\n");

        assertThat(http()).returns(Cause.ANSWERED, ProbeResult::cause).returns("status 204", ProbeResult::description);
    }

    @Test
    void sendsACompleteRequest() throws Exception {
        var receivedRequest = answerWith("HTTP/1.1 200 OK\r\nContent-Length: 2\r\n\r\nok");

        assertThat(http().ok()).isTrue();
        assertThat(receivedRequest.get(5, TimeUnit.SECONDS))
                .startsWith("GET /health HTTP/1.1\r\nHost: 127.0.0.1:" + server.getLocalPort() + "\r\n")
                .contains("\r\nConnection: close\r\n");
    }

    @Test
    void aBadStatusIsDescribedWithItsPath() {
        answerWith("HTTP/1.1 503 Service Unavailable\r\n\r\n");

        assertThat(http())
                .returns(Cause.BAD_STATUS, ProbeResult::cause)
                .returns("GET /health: status 503 (expected: 200..399)", ProbeResult::description);
    }

    @Test
    void anotherProtocolIsABadAnswer() {
        answerWith("SSH-2.0-OpenSSH_9.2\r\n");

        assertThat(http().cause()).isEqualTo(Cause.BAD_ANSWER);
    }

    @Test
    void anEndlessStatusLineIsABadAnswer() {
        answerWith("x".repeat(100_000));

        assertThat(http().cause()).isEqualTo(Cause.BAD_ANSWER);
    }

    @Test
    void closingWithoutAnAnswerIsClosed() {
        answerWith("");

        assertThat(http().cause()).isEqualTo(Cause.CLOSED);
    }

    @Test
    void aPortWithoutAListenerIsRefused() throws IOException {
        server.close();
        FreePorts.awaitTcpClosed(server.getLocalPort());

        assertThat(http().cause()).isEqualTo(Cause.REFUSED);
        assertThat(tcp().cause()).isEqualTo(Cause.REFUSED);
    }

    @Test
    void anAbortedConnectionIsReset() {
        serve(socket -> socket.setSoLinger(true, 0));

        assertThat(http().cause()).isEqualTo(Cause.RESET);
    }

    /// Collectors log each connection that they accept.
    @Test
    void aTcpCheckNeverReachesTheProcess() {
        Eventually.holds(
                "a check that is not delayed",
                LONG_TIMEOUT,
                () -> tcp().ok() && !assertDoesNotThrow(this::acceptsAnotherBeforeOurOwn));
    }

    private boolean acceptsAnotherBeforeOurOwn() throws IOException {
        try (var own = new Socket(server.getInetAddress(), server.getLocalPort())) {
            for (int others = 0; ; others++) {
                try (var accepted = server.accept()) {
                    if (accepted.getPort() == own.getLocalPort()) {
                        return others > 0;
                    }
                }
            }
        }
    }

    @Test
    void aHungProcessStillAcceptsConnections() {
        assertThat(tcp()).returns(Cause.ANSWERED, ProbeResult::cause);
    }

    @Test
    void sendingSingleBytesDoesNotExtendTheTimeout() {
        var stop = new CountDownLatch(1);
        serve(socket -> {
            var out = socket.getOutputStream();
            do {
                out.write('H');
            } while (!await(stop, 50));
        });

        var result = http(SHORT_TIMEOUT);
        stop.countDown();

        assertThat(result.cause()).isEqualTo(Cause.TIMEOUT);
    }

    @Test
    void unknownHostNamesAreUnresolved() {
        var probe = new Probe(
                new ProbeTarget.Tcp(new TestHostName().toString(), 1, null), Duration.ofSeconds(10), Ticker.system());

        assertThat(probe.run().cause()).isEqualTo(Cause.UNRESOLVED);
    }

    private ProbeResult http() {
        return http(LONG_TIMEOUT);
    }

    private ProbeResult http(Duration timeout) {
        var target = new ProbeTarget.Http("127.0.0.1", server.getLocalPort(), "/health", null);
        return new Probe(target, timeout, Ticker.system()).run();
    }

    private ProbeResult tcp() {
        return new Probe(new ProbeTarget.Tcp("127.0.0.1", server.getLocalPort(), null), LONG_TIMEOUT, Ticker.system())
                .run();
    }

    private CompletableFuture<String> answerWith(String answer) {
        var receivedRequest = new CompletableFuture<String>();
        serve(socket -> {
            receivedRequest.complete(head(socket));
            socket.getOutputStream().write(answer.getBytes(StandardCharsets.US_ASCII));
        });
        return receivedRequest;
    }

    private static String head(Socket socket) throws IOException {
        var head = new StringBuilder();
        while (head.indexOf("\r\n\r\n") < 0) {
            head.append((char) socket.getInputStream().read());
        }
        return head.toString();
    }

    private void serve(ServerBehaviour behaviour) {
        Thread.ofVirtual().start(() -> {
            try (var socket = server.accept()) {
                behaviour.serve(socket);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }

    private static boolean await(CountDownLatch latch, int millis) {
        try {
            return latch.await(millis, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    private interface ServerBehaviour {
        void serve(Socket socket) throws IOException;
    }
}
