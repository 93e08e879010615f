package dev.usher.gateway.data.relay.http;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.testkit.ConnectionFaults;
import dev.usher.gateway.testkit.RawClient;
import dev.usher.gateway.testkit.RawHttp2Connection;
import dev.usher.gateway.testkit.StubDirector;
import dev.usher.gateway.testkit.StubDirectorConnection;
import dev.usher.gateway.testkit.TestGateway;
import dev.usher.gateway.testkit.TestGatewayOptions;
import dev.usher.gateway.testkit.WebSocketFrames;
import io.netty.handler.codec.http2.Http2FrameTypes;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Back-pressure: bodies larger than any buffer, and readers slower than their senders.
@Timeout(120)
@Tag("full")
class StreamingIT {

    private static final List<String> EVENTS = List.of("data: 1\n\n", "data: 2\n\n", "data: 3\n\n");
    private static final int PIECE = 64 * 1024;
    private static final long MEBIBYTE = 1 << 20;
    private static final long BUFFERS_MAX = 64 * MEBIBYTE;

    private final AtomicLong sent = new AtomicLong();

    @Test
    void bodiesOf64MebibytesPassInBothDirections() throws Exception {
        upload(64 * MEBIBYTE, false);
        upload(64 * MEBIBYTE, true);
        download(64 * MEBIBYTE, false);
        download(64 * MEBIBYTE, true);
    }

    @Test
    @Tag("soak")
    @Timeout(600)
    void bodiesOf2GibibytesPassInBothDirections() throws Exception {
        upload(2048 * MEBIBYTE, false);
        upload(2048 * MEBIBYTE, true);
        download(2048 * MEBIBYTE, false);
        download(2048 * MEBIBYTE, true);
    }

    /// The Director sends each event only after the client has the one before.
    @Test
    void serverSentEventsPassOneByOne() throws Exception {
        var seen = new Semaphore(0);
        var director = StubDirector.scripted("one", stub -> {
            while (stub.request() != null) {
                stub.send("HTTP/1.1 200 OK\r\nContent-Type: text/event-stream\r\nTransfer-Encoding: chunked\r\n\r\n");
                for (var event : EVENTS) {
                    stub.send("9\r\n" + event + "\r\n");
                    seen.acquire();
                }
                stub.send("0\r\n\r\n");
            }
        });
        try (var gateway = TestGatewayOptions.with(director).start();
                var http1 = RawClient.connect(gateway.port());
                var http2 = RawHttp2Connection.connect(gateway.port())) {
            http1.send("GET / HTTP/1.1\r\nHost: a\r\n\r\n").reply(true);
            for (var event : EVENTS) {
                assertThat(http1.read(14)).isEqualTo("9\r\n" + event + "\r\n");
                seen.release();
            }
            assertThat(http1.read(5)).isEqualTo("0\r\n\r\n");

            http2.request(1, "GET", "/", true);
            for (var event : EVENTS) {
                assertThat(http2.awaitFrame(Http2FrameTypes.DATA).payload())
                        .asString(US_ASCII)
                        .isEqualTo(event);
                seen.release();
            }
        }
    }

    private void upload(long bytes, boolean chunked) throws Exception {
        var director = StubDirector.scripted("one", stub -> {
            stub.head();
            stub.ok(Long.toString(chunked ? stub.skipChunkedBody() : skip(stub, bytes)));
            stub.awaitEnd();
        });
        try (var gateway = TestGatewayOptions.withPooledBuffers(director).start();
                var client = RawClient.connect(gateway.port())) {
            var peak = new AtomicLong();
            client.send("POST / HTTP/1.1\r\nHost: a\r\n"
                    + (chunked ? "Transfer-Encoding: chunked" : "Content-Length: " + bytes) + "\r\n\r\n");
            writeBody(piece -> client.socket().getOutputStream().write(piece), bytes, chunked, gateway, peak);

            assertThat(client.reply().body()).isEqualTo(Long.toString(bytes));
            assertThat(peak).hasValueLessThan(BUFFERS_MAX);
        }
    }

    private static long skip(StubDirectorConnection stub, long bytes) throws IOException {
        stub.skip(bytes);
        return bytes;
    }

    private void download(long bytes, boolean chunked) throws Exception {
        var peak = new AtomicLong();
        var started = new CompletableFuture<TestGateway>();
        var director = StubDirector.scripted("one", stub -> {
            stub.request();
            stub.send("HTTP/1.1 200 OK\r\n" + (chunked ? "Transfer-Encoding: chunked" : "Content-Length: " + bytes)
                    + "\r\n\r\n");
            writeBody(stub::send, bytes, chunked, started.join(), peak);
            stub.awaitEnd();
        });
        try (var gateway = TestGatewayOptions.withPooledBuffers(director).start();
                var client = RawClient.connect(gateway.port())) {
            started.complete(gateway);
            client.send("GET / HTTP/1.1\r\nHost: a\r\n\r\n");

            assertThat(client.readBodyLength()).isEqualTo(bytes);
            assertThat(peak).hasValueLessThan(BUFFERS_MAX);
        }
    }

    @FunctionalInterface
    private interface ByteWriter {

        void write(byte[] piece) throws IOException;
    }

    private void writeBody(ByteWriter writer, long bytes, boolean chunked, TestGateway gateway, AtomicLong peak)
            throws IOException {
        var head = (Integer.toHexString(PIECE) + "\r\n").getBytes(java.nio.charset.StandardCharsets.US_ASCII);
        var end = "\r\n".getBytes(java.nio.charset.StandardCharsets.US_ASCII);
        var piece = new byte[PIECE];
        for (long remaining = bytes; remaining > 0; remaining -= PIECE) {
            if (chunked) {
                writer.write(head);
            }
            writer.write(piece);
            sent.addAndGet(PIECE);
            if (chunked) {
                writer.write(end);
            }
            peak.accumulateAndGet(gateway.bufferBytes(), Math::max);
        }
        if (chunked) {
            writer.write("0\r\n\r\n".getBytes(java.nio.charset.StandardCharsets.US_ASCII));
        }
    }

    @Test
    void aSlowDirectorSlowsDownItsClient() throws Exception {
        long bytes = 200 * MEBIBYTE;
        var mayRead = new CountDownLatch(1);
        var director = StubDirector.scripted("one", stub -> {
            stub.head();
            mayRead.await();
            stub.skip(bytes);
            stub.ok("all");
            stub.awaitEnd();
        });
        try (var gateway = TestGatewayOptions.withPooledBuffers(director).start();
                var client = RawClient.connect(gateway.port())) {
            var peak = new AtomicLong();
            client.send("POST / HTTP/1.1\r\nHost: a\r\nContent-Length: " + bytes + "\r\n\r\n");
            var sender = Thread.ofVirtual()
                    .start(() -> runUntilBroken(() -> writeBody(
                            piece -> client.socket().getOutputStream().write(piece), bytes, false, gateway, peak)));
            awaitBlockedSender();

            assertThat(sent).hasValueLessThan(bytes / 2);
            assertThat(gateway.bufferBytes()).isLessThan(16 * MEBIBYTE);
            mayRead.countDown();
            sender.join();
            assertThat(client.reply().body()).isEqualTo("all");
            assertThat(peak).hasValueLessThan(BUFFERS_MAX);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    @Tag("soak")
    void aSlowClientSlowsDownTheDirectorOnEachRequest(int requests) throws Exception {
        long bytes = 200 * MEBIBYTE;
        var started = new CompletableFuture<TestGateway>();
        var peak = new AtomicLong();
        var director = StubDirector.scripted("one", stub -> {
            for (int i = 1; i < requests; i++) {
                stub.request();
                stub.ok("x".repeat(7_000_000));
            }
            stub.request();
            stub.send("HTTP/1.1 200 OK\r\nContent-Length: " + bytes + "\r\n\r\n");
            writeBody(stub::send, bytes, false, started.join(), peak);
            stub.awaitEnd();
        });
        try (var gateway = TestGatewayOptions.withPooledBuffers(director).start();
                var client = RawClient.connectSlowReader(gateway.port())) {
            started.complete(gateway);
            client.send("GET / HTTP/1.1\r\nHost: a\r\n\r\n".repeat(requests));
            for (int i = 1; i < requests; i++) {
                client.skip(6_900_000);
            }
            awaitBlockedSender();

            assertThat(sent).hasValueLessThan(bytes / 2);
            assertThat(gateway.bufferBytes()).isLessThan(16 * MEBIBYTE);
            for (int i = 1; i < requests; i++) {
                client.skip(100_000 + "HTTP/1.1 200 OK\r\nContent-Length: 7000000\r\n\r\n".length());
            }
            assertThat(client.readBodyLength()).isEqualTo(bytes);
            assertThat(peak).hasValueLessThan(BUFFERS_MAX);
        }
    }

    /// The Director echoes, so the client's sending stops only if the gateway stops reading in both directions.
    @Test
    void aWebSocketClientThatDoesNotReadStopsBothDirections() throws Exception {
        int frames = 3200;
        var frame = WebSocketFrames.maskedText("x".repeat(PIECE));
        var director = StubDirector.scripted("one", stub -> {
            stub.head();
            stub.send(WebSocketFrames.ACCEPT + "\r\n");
            stub.socket().getInputStream().transferTo(stub.socket().getOutputStream());
        });
        try (var gateway = TestGatewayOptions.withPooledBuffers(director).start();
                var client = RawClient.connect(gateway.port())) {
            client.send(WebSocketFrames.request("/", "")).reply();
            var sender = Thread.ofVirtual()
                    .start(() -> runUntilBroken(() -> {
                        while (sent.getAndIncrement() < frames) {
                            client.send(frame);
                        }
                    }));
            awaitBlockedSender();

            assertThat(sent).hasValueLessThan(frames);
            assertThat(gateway.bufferBytes()).isLessThan(16 * MEBIBYTE);
            for (int i = 0; i < frames; i++) {
                assertThat(client.read(frame.length())).isEqualTo(frame);
            }
            sender.join();
        }
    }

    @Test
    @Tag("soak")
    @Timeout(600)
    void unreadResponsesStopTheReadingOfRequests() throws Exception {
        int requests = 60_000;
        var request = "GET / HTTP/1.1\r\nHost: a\r\nX-Pad: " + "x".repeat(400) + "\r\n\r\n";
        var batch = request.repeat(1000);
        try (var gateway = TestGatewayOptions.withPooledBuffers(StubDirector.answering("one"))
                        .token("t", "usher_t", Long.MAX_VALUE)
                        .start();
                var client = RawClient.connectSlowReader(gateway.port())) {
            var sender = Thread.ofVirtual()
                    .start(() -> runUntilBroken(() -> {
                        for (int i = 0; i < requests / 1000; i++) {
                            client.send(batch);
                            sent.incrementAndGet();
                        }
                    }));
            awaitBlockedSender();

            assertThat(sent).hasValueLessThan(requests / 1000);
            assertThat(gateway.bufferBytes()).isLessThan(16 * MEBIBYTE);
            var reply = client.reply();
            long length = 0;
            for (var field : reply.fields()) {
                length += field.length() + 2;
            }
            length += reply.line().length() + 4 + reply.body().length();
            client.skip(length * (requests - 1));
            sender.join();
            gateway.awaitIdle();
            assertThat(gateway.logEntries()).hasSize(requests);
        }
    }

    /// Waits until nothing more has been sent for a second.
    private void awaitBlockedSender() {
        var before = new AtomicLong(-1);
        var unchanged = new AtomicLong();
        ConnectionFaults.await("the sender is blocked", () -> {
            ConnectionFaults.pause(Duration.ofMillis(100));
            long now = sent.get();
            return (before.getAndSet(now) == now ? unchanged.incrementAndGet() : unchanged.getAndSet(0)) >= 10;
        });
    }

    @FunctionalInterface
    private interface Task {

        void run() throws IOException;
    }

    private static void runUntilBroken(Task task) {
        try {
            task.run();
        } catch (SocketTimeoutException e) {
            throw new AssertionError(e);
        } catch (IOException broken) {
            assertThat(broken).isNotNull();
        }
    }
}
