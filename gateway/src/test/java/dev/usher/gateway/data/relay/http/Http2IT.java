package dev.usher.gateway.data.relay.http;

import static dev.usher.gateway.testkit.WebSocketFrames.accept;
import static dev.usher.gateway.testkit.WebSocketFrames.close;
import static dev.usher.gateway.testkit.WebSocketFrames.maskedText;
import static dev.usher.gateway.testkit.WebSocketFrames.text;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.testkit.ConnectionFaults;
import dev.usher.gateway.testkit.RawHttp2Connection;
import dev.usher.gateway.testkit.SampleClusters;
import dev.usher.gateway.testkit.StubDirector;
import dev.usher.gateway.testkit.TestGatewayOptions;
import io.netty.handler.codec.http2.Http2CodecUtil;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2FrameTypes;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// HTTP/2 from clients, on the port that also takes HTTP/1.1.
@Tag("quick")
@Timeout(20)
class Http2IT {

    @Test
    void requestsAreForwardedWithTheirBodies() throws IOException {
        var director = StubDirector.answering("one");
        try (var gateway = TestGatewayOptions.with(director).start();
                var client = RawHttp2Connection.connect(gateway.port())) {
            client.request(1, "POST", "/events?n=1", false, "content-length: 5", "x-a: b", "cookie: a=1", "cookie: b=2")
                    .data(1, "hel", false)
                    .data(1, "lo", true);
            var first = client.response(1);
            client.request(3, "POST", "/more", false).data(3, "unknown length", true);
            var second = client.response(3);
            client.request(5, "GET", "/", true);

            assertThat(client.response(5).status()).isEqualTo("200");
            assertThat(first.status()).isEqualTo("200");
            assertThat(first.headers()).containsEntry("content-length", "3");
            assertThat(first.body()).isEqualTo("one");
            assertThat(second.body()).isEqualTo("one");
            var received = director.received();
            assertThat(received.get(0).line()).isEqualTo("POST /events?n=1 HTTP/1.1");
            assertThat(received.get(0).body()).hasToString("hello");
            assertThat(received.get(0).fieldValues("host")).containsExactly("a");
            assertThat(received.get(0).fieldValues("x-a")).containsExactly("b");
            assertThat(received.get(0).fieldValues("cookie")).containsExactly("a=1; b=2");
            assertThat(received.get(0).fieldValues("x-forwarded-for")).containsExactly("127.0.0.1");
            assertThat(received.get(1).chunked()).isTrue();
            assertThat(received.get(1).body()).hasToString("unknown length");
            assertThat(gateway.logEntry(0).protocol()).isEqualTo("HTTP/2");
            assertThat(gateway.logEntry(0).bytesIn()).isEqualTo(5);
        }
    }

    @Test
    void oneSlowRequestDoesNotDelayTheOthers() throws Exception {
        var mayRespond = new CountDownLatch(1);
        var director = StubDirector.scripted("one", stub -> {
            for (var request = stub.request(); request != null; request = stub.request()) {
                if (request.line().contains("slow")) {
                    mayRespond.await();
                }
                stub.ok(request.line());
            }
        });
        try (var gateway = TestGatewayOptions.with(director).start();
                var client = RawHttp2Connection.connect(gateway.port())) {
            client.request(1, "GET", "/slow", true).request(3, "GET", "/fast", true);

            assertThat(client.response(3).body()).contains("fast");
            mayRespond.countDown();
            assertThat(client.response(1).body()).contains("slow");
        }
    }

    @Test
    void trailersAreForwardedInBothDirections() throws IOException {
        var director = StubDirector.scripted("one", stub -> {
            stub.request();
            stub.send("HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n2\r\nok\r\n0\r\nX-Sum: 7\r\n\r\n");
            stub.awaitEnd();
        });
        try (var gateway = TestGatewayOptions.with(director).start();
                var client = RawHttp2Connection.connect(gateway.port())) {
            client.request(1, "POST", "/", false).data(1, "abc", false).headers(1, true, "x-check: 1", "host: evil");
            var response = client.response(1);

            assertThat(response.body()).isEqualTo("ok");
            assertThat(response.headers()).doesNotContainKey("transfer-encoding");
            assertThat(response.trailers()).isEqualTo(Map.of("x-sum", "7"));
            assertThat(director.received().getFirst().trailers()).containsExactly("x-check: 1");
        }
    }

    @Test
    void rejectedRequestsGetTheSameAnswerAsWithHttp1() throws IOException {
        var director = StubDirector.answering("one");
        try (var gateway = TestGatewayOptions.with(director)
                        .token("good", "usher_good", Long.MAX_VALUE)
                        .start();
                var client = RawHttp2Connection.connect(gateway.port())) {
            var rejected = client.request(1, "GET", "/", true).response(1);
            var upload = client.request(3, "POST", "/", false, "authorization: Bearer bad")
                    .response(3);
            var accepted = client.request(5, "GET", "/", true, "authorization: Bearer usher_good")
                    .response(5);

            assertThat(rejected.status()).isEqualTo("401");
            assertThat(rejected.headers()).containsKey("www-authenticate");
            assertThat(rejected.body()).contains("token_missing");
            assertThat(upload.body()).contains("token_unknown");
            assertThat(accepted.status()).isEqualTo("200");
            assertThat(director.received().getFirst().fieldValues("authorization"))
                    .isEmpty();
        }
    }

    @Test
    void aClientThatReceivesNothingStopsItsDirectorOnly() throws Exception {
        long bytes = 20 << 20;
        var director = StubDirector.scripted("one", stub -> {
            for (var request = stub.request(); request != null; request = stub.request()) {
                if (request.line().contains("large")) {
                    stub.send("HTTP/1.1 200 OK\r\nContent-Length: " + bytes + "\r\n\r\n");
                    for (long sent = 0; sent < bytes; sent += 1 << 16) {
                        stub.send(new byte[1 << 16]);
                    }
                } else {
                    stub.ok("small");
                }
            }
        });
        try (var gateway = TestGatewayOptions.withPooledBuffers(director).start();
                var client = RawHttp2Connection.connect(gateway.port())) {
            client.windowUpdate(0, 1 << 20).request(1, "GET", "/large", true);
            int received = 0;
            while (received < Http2CodecUtil.DEFAULT_WINDOW_SIZE) {
                received += client.awaitFrame(Http2FrameTypes.DATA).payload().length;
            }

            assertThat(client.request(3, "GET", "/", true).response(3).body()).isEqualTo("small");
            assertThat(gateway.bufferBytes()).isLessThan(16 << 20);
            while (received < bytes) {
                int count = client.windowUpdate(0, 1 << 16)
                        .windowUpdate(1, 1 << 16)
                        .awaitFrame(Http2FrameTypes.DATA)
                        .payload()
                        .length;
                received += count;
            }
        }
    }

    /// Like a distant client, this one learns of larger windows only after it has used up the first.
    @Test
    void aFirstMessageOf16MebibytesNeedsOnlyOneMoreRoundTrip() throws Exception {
        int bytes = 16 << 20;
        int firstWindow = 4 << 20;
        var director = StubDirector.scripted("one", stub -> {
            stub.head();
            stub.skip(bytes);
            stub.ok("all");
            stub.awaitEnd();
        });
        try (var gateway = TestGatewayOptions.withPooledBuffers(director).start();
                var client = RawHttp2Connection.connect(gateway.port())) {
            client.request(1, "POST", "/", false, "content-length: " + bytes);

            awaitInitialWindow(client, firstWindow);
            var connectionWindow = client.awaitFrame(Http2FrameTypes.WINDOW_UPDATE);
            sendData(client, firstWindow);
            awaitInitialWindow(client, bytes);
            sendData(client, bytes - firstWindow);

            assertThat(ByteBuffer.wrap(connectionWindow.payload()).getInt()).isGreaterThan(bytes);
            assertThat(client.response(1).body()).isEqualTo("all");
        }
    }

    private static void awaitInitialWindow(RawHttp2Connection client, int bytesMin) throws IOException {
        int window = 0;
        while (window < bytesMin) {
            var settings =
                    ByteBuffer.wrap(client.awaitFrame(Http2FrameTypes.SETTINGS).payload());
            while (settings.hasRemaining()) {
                char setting = settings.getChar();
                int value = settings.getInt();
                window = setting == Http2CodecUtil.SETTINGS_INITIAL_WINDOW_SIZE ? value : window;
            }
        }
    }

    private static void sendData(RawHttp2Connection client, int bytes) throws IOException {
        var piece = "x".repeat(Http2CodecUtil.MAX_FRAME_SIZE_LOWER_BOUND);
        for (int sent = 0; sent < bytes; sent += piece.length()) {
            client.data(1, piece, false);
        }
    }

    @Test
    void aCancelledRequestEndsAtTheDirectorToo() throws IOException {
        var director = StubDirector.scripted("one", stub -> {
            stub.request();
            stub.awaitEnd();
        });
        try (var gateway = TestGatewayOptions.with(director).start();
                var client = RawHttp2Connection.connect(gateway.port())) {
            client.request(1, "GET", "/", true);
            ConnectionFaults.await(
                    "the request arrived", () -> !director.received().isEmpty());
            client.reset(1, (int) Http2Error.CANCEL.code());

            ConnectionFaults.await("the Director's connection ends", () -> director.openConnections() == 0);
            assertThat(gateway.logEntry(0).detail()).isEqualTo("client disconnected");
        }
    }

    @Test
    void aShutdownFinishesRequestsThatTheClientSendsMeanwhile() throws Exception {
        var mayRespond = new CountDownLatch(1);
        var director = StubDirector.answeringAfter(mayRespond, "one");
        try (var gateway = TestGatewayOptions.with(director).start();
                var client = RawHttp2Connection.connect(gateway.port())) {
            client.request(1, "GET", "/", true);
            ConnectionFaults.await(
                    "the request arrived", () -> !director.received().isEmpty());
            gateway.dataPlane().beginShutdown(Duration.ZERO);
            gateway.dataPlane().closeIdleDownstream();
            client.awaitFrame(Http2FrameTypes.GO_AWAY);
            var ping = client.awaitFrame(Http2FrameTypes.PING);
            client.request(3, "GET", "/", true).frame(Http2FrameTypes.PING, 1, 0, ping.payload());
            var last = client.awaitFrame(Http2FrameTypes.GO_AWAY);
            mayRespond.countDown();

            assertThat(last.payload()[3]).isEqualTo((byte) 3);
            assertThat(client.response(1).body()).isEqualTo("one");
            assertThat(client.response(3).body()).isEqualTo("one");
            assertThat(client.endsWithError(-1)).isTrue();
        }
    }

    @Test
    void aWebSocketIsAStreamOfItsOwn() throws IOException {
        var director = StubDirector.scripted("one", stub -> {
            var request = Objects.requireNonNull(stub.head());
            if (request.line().startsWith("GET /live ")) {
                stub.send(accept(request.field("sec-websocket-key")) + "\r\n" + text("welcome"));
                stub.send(stub.read(maskedText("hello").length()));
                stub.answerCloseFrame();
            } else {
                stub.ok("plain");
            }
        });
        try (var gateway = TestGatewayOptions.with(director)
                        .token("good", "usher_good", Long.MAX_VALUE)
                        .start();
                var client = RawHttp2Connection.connect(gateway.port())) {
            client.headers(
                    1,
                    false,
                    ":method: CONNECT",
                    ":protocol: websocket",
                    ":scheme: http",
                    ":path: /live",
                    ":authority: a",
                    "sec-websocket-version: 13",
                    "sec-websocket-protocol: bearer, usher_good");
            var accepted = client.decode(client.awaitFrame(Http2FrameTypes.HEADERS));
            assertThat(accepted)
                    .containsEntry(":status", "200")
                    .containsEntry("sec-websocket-protocol", "bearer")
                    .doesNotContainKeys("sec-websocket-accept", "upgrade", "connection");
            assertThat(payload(client)).isEqualTo(text("welcome"));
            client.data(1, maskedText("hello"), false);
            assertThat(payload(client)).isEqualTo(maskedText("hello"));
            assertThat(director.received().getFirst().fieldValues("upgrade")).containsExactly("websocket");
            assertThat(director.received().getFirst().field("sec-websocket-key"))
                    .hasSize(24);

            gateway.changeCluster(SampleClusters::withoutTokens);
            assertThat(payload(client)).isEqualTo(close(1008, "token_revoked"));
        }
    }

    private static String payload(RawHttp2Connection client) throws IOException {
        return new String(client.awaitFrame(Http2FrameTypes.DATA).payload(), StandardCharsets.ISO_8859_1);
    }

    /// Its first frame is sent before the Director has agreed.
    @Test
    void aWebSocketThatViolatesHttp2EndsAtTheDirectorToo() throws IOException {
        var director = StubDirector.scripted("one", stub -> {
            var request = Objects.requireNonNull(stub.head());
            stub.send(accept(request.field("sec-websocket-key")) + "\r\n");
            stub.send(stub.read(maskedText("early").length()));
            stub.awaitEnd();
        });
        try (var gateway = TestGatewayOptions.with(director).start();
                var client = RawHttp2Connection.connect(gateway.port())) {
            client.webSocket(1).data(1, maskedText("early"), false);
            assertThat(payload(client)).isEqualTo(maskedText("early"));
            client.windowUpdate(1, 0);

            assertThat(client.awaitFrame(Http2FrameTypes.RST_STREAM).errorCode())
                    .isEqualTo((int) Http2Error.PROTOCOL_ERROR.code());
            ConnectionFaults.await("the Director's connection ends", () -> director.openConnections() == 0);
            assertThat(gateway.logEntry(0).detail()).contains("WINDOW_UPDATE");
            gateway.awaitIdle();
        }
    }
}
