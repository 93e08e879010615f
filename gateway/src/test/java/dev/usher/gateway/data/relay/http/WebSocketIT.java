package dev.usher.gateway.data.relay.http;

import static dev.usher.gateway.testkit.WebSocketFrames.ACCEPT;
import static dev.usher.gateway.testkit.WebSocketFrames.close;
import static dev.usher.gateway.testkit.WebSocketFrames.maskedClose;
import static dev.usher.gateway.testkit.WebSocketFrames.maskedText;
import static dev.usher.gateway.testkit.WebSocketFrames.request;
import static dev.usher.gateway.testkit.WebSocketFrames.text;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.testkit.ConnectionFaults;
import dev.usher.gateway.testkit.RawClient;
import dev.usher.gateway.testkit.StubDirector;
import dev.usher.gateway.testkit.TestGatewayOptions;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Opening a WebSocket, and relaying its bytes.
@Tag("quick")
@Timeout(20)
class WebSocketIT {

    @Test
    void framesPassUnchangedInBothDirections() throws IOException {
        var director = StubDirector.scripted("one", stub -> {
            stub.head();
            stub.send(ACCEPT + "\r\n" + text("welcome"));
            stub.send(stub.read(maskedText("hello").length()));
            stub.awaitEnd();
        });
        try (var gateway = TestGatewayOptions.with(director).start();
                var client = RawClient.connect(gateway.port())) {
            var reply = client.send(request("/live", "Sec-WebSocket-Extensions: permessage-deflate\r\n"))
                    .reply();

            assertThat(reply.status()).isEqualTo(101);
            assertThat(reply.field("connection")).isEqualTo("Upgrade");
            assertThat(reply.field("upgrade")).isEqualTo("websocket");
            assertThat(reply.field("sec-websocket-accept")).isEqualTo("s3pPLMBiTxaQ9kYGzzhZRbK+xOo=");
            assertThat(client.read(text("welcome").length())).isEqualTo(text("welcome"));
            assertThat(client.send(maskedText("hello")).read(11)).isEqualTo(maskedText("hello"));
            var received = director.received().getFirst();
            assertThat(received.line()).isEqualTo("GET /live HTTP/1.1");
            assertThat(received.fieldValues("connection")).containsExactly("Upgrade");
            assertThat(received.fieldValues("upgrade")).containsExactly("websocket");
            assertThat(received.field("sec-websocket-key")).isEqualTo("dGhlIHNhbXBsZSBub25jZQ==");
            assertThat(received.field("sec-websocket-extensions")).isEqualTo("permessage-deflate");
        }
    }

    @Test
    void framesSentWithTheRequestReachTheDirectorAfterItAccepts() throws IOException {
        var director = StubDirector.scripted("one", stub -> {
            stub.head();
            stub.send(ACCEPT + "\r\n");
            stub.send(text(stub.read(maskedText("early").length())));
            stub.awaitEnd();
        });
        try (var gateway = TestGatewayOptions.with(director).start();
                var client = RawClient.connect(gateway.port())) {
            client.send(request("/", "") + maskedText("early"));

            assertThat(client.reply().status()).isEqualTo(101);
            assertThat(client.read(13)).isEqualTo(text(maskedText("early")));
        }
    }

    @Test
    void aDirectorMayRefuseAWebSocket() throws IOException {
        var director = StubDirector.answering("no");
        try (var gateway = TestGatewayOptions.with(director).start();
                var client = RawClient.connect(gateway.port())) {
            assertThat(client.send(request("/", "")).reply().body()).isEqualTo("no");
            assertThat(client.get("/next").body()).isEqualTo("no");
        }
    }

    /// Otherwise a client could reach what routes and tokens protect, by speaking HTTP/2 to the Director.
    @ParameterizedTest
    @ValueSource(
            strings = {
                "GET / HTTP/1.1\r\nHost: a\r\nConnection: Upgrade, HTTP2-Settings\r\nUpgrade: h2c\r\nHTTP2-Settings: AA\r\n\r\n",
                "GET / HTTP/1.1\r\nHost: a\r\nConnection: Upgrade\r\nUpgrade: websocket, h2c\r\n\r\n",
                "GET / HTTP/1.1\r\nHost: a\r\nConnection: Upgrade\r\nUpgrade: websocket\r\nUpgrade: h2c\r\n\r\n",
                "GET / HTTP/1.1\r\nHost: a\r\nUpgrade: websocket\r\n\r\n",
                "POST / HTTP/1.1\r\nHost: a\r\nConnection: Upgrade\r\nUpgrade: websocket\r\nContent-Length: 0\r\n\r\n",
                "GET / HTTP/1.1\r\nHost: a\r\nConnection: Upgrade\r\nUpgrade: websocket\r\nContent-Length: 1\r\n\r\nx",
                "GET / HTTP/1.0\r\nHost: a\r\nConnection: Upgrade\r\nUpgrade: websocket\r\n\r\n",
            })
    void otherUpgradesAreNotForwarded(String request) throws IOException {
        var director = StubDirector.answering("plain");
        try (var gateway = TestGatewayOptions.with(director).start();
                var client = RawClient.connect(gateway.port())) {
            assertThat(client.send(request).reply().body()).isEqualTo("plain");
            assertThat(director.received().getFirst().fieldValues("upgrade")).isEmpty();
            assertThat(director.received().getFirst().fieldValues("connection")).isEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "HTTP/1.1 101 Switching Protocols\r\nUpgrade: h2c\r\nConnection: Upgrade\r\n\r\n",
                "HTTP/1.1 101 Switching Protocols\r\nUpgrade: websocket\r\n\r\n",
                "HTTP/1.1 101 Switching Protocols\r\n\r\n",
                "HTTP/1.1 101 Switching Protocols\r\nUpgrade: websocket\r\nConnection: Upgrade\r\n\r\n",
                "HTTP/1.1 101 Switching Protocols\r\nUpgrade: websocket\r\nConnection: Upgrade\r\n"
                        + "Sec-WebSocket-Accept: S3pPLMBiTxaQ9kYGzzhZRbK+xOo=\r\n\r\n",
            })
    void onlyAWebSocketThatTheDirectorAcceptedIsOpened(String response) throws IOException {
        var director = StubDirector.scripted("one", stub -> {
            stub.request();
            stub.send(response);
            stub.awaitEnd();
        });
        try (var gateway = TestGatewayOptions.with(director).start();
                var client = RawClient.connect(gateway.port())) {
            assertThat(client.send(request("/", "")).reply().code()).isEqualTo("director_reset");
        }
    }

    @Test
    void theTokenIsTakenFromTheSubprotocols() throws IOException {
        var director = StubDirector.scripted("one", stub -> {
            var request = Objects.requireNonNull(stub.head());
            var protocol = request.field("sec-websocket-protocol").isEmpty() ? "" : "Sec-WebSocket-Protocol: otlp\r\n";
            stub.send(ACCEPT + protocol + "\r\n");
            stub.awaitEnd();
        });
        try (var gateway = TestGatewayOptions.with(director)
                        .token("agent", "usher_good", Long.MAX_VALUE)
                        .start();
                var withOthers = RawClient.connect(gateway.port());
                var alone = RawClient.connect(gateway.port());
                var without = RawClient.connect(gateway.port())) {
            var first = withOthers
                    .send(request("/", "Sec-WebSocket-Protocol: bearer, usher_good, otlp, syslog\r\n"))
                    .reply();
            var second = alone.send(request("/", "Sec-WebSocket-Protocol: bearer,usher_good\r\n"))
                    .reply();

            assertThat(first.field("sec-websocket-protocol")).isEqualTo("otlp");
            assertThat(second.field("sec-websocket-protocol")).isEqualTo("bearer");
            assertThat(director.received())
                    .extracting(received -> received.fieldValues("sec-websocket-protocol"))
                    .containsExactly(List.of("otlp, syslog"), List.of());
            assertThat(without.send(request("/", "")).reply().code()).isEqualTo("token_missing");
        }
    }

    @Test
    void eachSideCanHalfCloseAndStillReceive() throws IOException {
        var director = StubDirector.scripted("one", stub -> {
            stub.head();
            stub.send(ACCEPT + "\r\n");
            stub.send(text("got " + stub.readToEnd()));
        });
        try (var gateway = TestGatewayOptions.with(director).start();
                var client = RawClient.connect(gateway.port())) {
            client.send(request("/", "")).reply();

            assertThat(client.send(maskedText("abc")).halfClose().readToEnd()).isEqualTo(text("got 9"));
            assertThat(gateway.logEntry(0).status()).isEqualTo(101);
            assertThat(gateway.logEntry(0).cause()).isNull();
            assertThat(gateway.logEntry(0).bytesIn()).isEqualTo(9);
            assertThat(gateway.logEntry(0).bytesOut()).isEqualTo(7);
            gateway.awaitIdle();
        }
    }

    @Test
    void theClosingHandshakePasses() throws IOException {
        var director = StubDirector.scripted("one", stub -> {
            stub.head();
            stub.send(ACCEPT + "\r\n");
            stub.read(maskedClose(1000).length());
            stub.send(close(1000, ""));
        });
        try (var gateway = TestGatewayOptions.with(director).start();
                var client = RawClient.connect(gateway.port())) {
            client.send(request("/", "")).reply();

            assertThat(client.send(maskedClose(1000)).readToEnd()).isEqualTo(close(1000, ""));
            assertThat(gateway.logEntry(0).cause()).isNull();
            assertThat(gateway.logEntry(0).detail()).isNull();
            assertThat(gateway.directorState(director).failures()).isZero();
        }
    }

    @Test
    void aClientThatVanishesEndsTheDirectorsConnection() throws IOException {
        var director = StubDirector.scripted("one", stub -> {
            stub.head();
            stub.send(ACCEPT + "\r\n");
            stub.awaitEnd();
        });
        try (var gateway = TestGatewayOptions.with(director).start();
                var client = RawClient.connect(gateway.port())) {
            client.send(request("/", "")).reply();
            client.reset();

            ConnectionFaults.await("the Director's connection ends", () -> director.openConnections() == 0);
            assertThat(gateway.logEntry(0).detail()).isEqualTo("client disconnected");
        }
    }

    @Test
    void aDirectorThatVanishesIsReportedToTheClientBetweenTwoFrames() throws Exception {
        var mayEnd = new CountDownLatch(1);
        var director = StubDirector.scripted("one", stub -> {
            stub.head();
            stub.send(ACCEPT + "\r\n" + text("last"));
            mayEnd.await();
        });
        try (var gateway = TestGatewayOptions.with(director).start();
                var client = RawClient.connect(gateway.port())) {
            client.send(request("/", "")).reply();
            client.read(text("last").length());
            mayEnd.countDown();

            assertThat(client.readToEnd()).isEqualTo(close(1012, "director_reset"));
            assertThat(gateway.logEntry(0).detail()).contains("without a close frame");
        }
    }

    @Test
    void aDirectorThatVanishesWithinAFrameEndsTheConnectionWithoutACloseFrame() throws Exception {
        var director = StubDirector.scripted("one", stub -> {
            stub.head();
            stub.send(ACCEPT + "\r\n" + text("unfinished").substring(0, 5));
        });
        try (var gateway = TestGatewayOptions.with(director).start();
                var client = RawClient.connect(gateway.port())) {
            client.send(request("/", "")).reply();

            assertThat(client.readToEnd()).isEqualTo(text("unfinished").substring(0, 5));
        }
    }

    @Test
    void aWebSocketWithoutTrafficIsClosedAfterTheIdleTimeout() throws IOException {
        var director = StubDirector.scripted("one", stub -> {
            stub.head();
            stub.send(ACCEPT + "\r\n");
            stub.awaitEnd();
        });
        var second = java.time.Duration.ofSeconds(1);
        try (var gateway = TestGatewayOptions.with(director)
                        .timeouts(second, second, second)
                        .start();
                var client = RawClient.connect(gateway.port())) {
            client.send(request("/", "")).reply();

            assertThat(client.readToEnd()).isEqualTo(close(1001, "idle_timeout"));
        }
    }
}
