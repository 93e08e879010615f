package dev.usher.gateway.data.relay.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.testkit.ConnectionFaults;
import dev.usher.gateway.testkit.RawClient;
import dev.usher.gateway.testkit.RawHttp2Connection;
import dev.usher.gateway.testkit.StubDirector;
import dev.usher.gateway.testkit.TestGatewayOptions;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// Timeouts of request heads, idle connections, bodies and responses.
@Timeout(120)
class HttpTimeoutIT {

    private static final Duration SHORT = Duration.ofMillis(300);
    /// For tests where another step has to finish before this timeout.
    private static final Duration AMPLE = Duration.ofSeconds(3);

    private static final Duration LONG = Duration.ofSeconds(10);
    private static final String GRPC = "content-type: application/grpc";
    private static final String POST = "POST / HTTP/1.1\r\nHost: a\r\n";

    @Test
    void aSlowRequestHeadEndsInARequestTimeout() throws Exception {
        var director = StubDirector.answering("one");
        try (var gateway = TestGatewayOptions.with(director)
                        .timeouts(AMPLE, LONG, LONG)
                        .start();
                var client = RawClient.connect(gateway.port())) {
            assertThat(client.get("/").status()).isEqualTo(200);
            var reply = client.send("GET / HT").reply();

            assertThat(reply.status()).isEqualTo(408);
            assertThat(reply.code()).isEqualTo("header_timeout");
            assertThat(client.ended()).isTrue();
            assertThat(gateway.logEntry(1).cause()).isEqualTo(RejectionCause.HEADER_TIMEOUT);
        }
    }

    @Test
    void aConnectionWithoutARequestIsClosed() throws Exception {
        var director = StubDirector.answering("one");
        try (var gateway = TestGatewayOptions.with(director)
                        .timeouts(SHORT, LONG, LONG)
                        .start();
                var client = RawClient.connect(gateway.port())) {
            assertThat(client.ended()).isTrue();
        }
    }

    /// Otherwise connections without a token could use up the connection limit.
    @Test
    void anUnauthorisedConnectionIsClosedAfterTheHeaderTimeout() throws Exception {
        var director = StubDirector.answering("one");
        var options = TestGatewayOptions.with(director)
                .token("ci", "good", Long.MAX_VALUE)
                .timeouts(SHORT, LONG, LONG);
        try (var gateway = options.start();
                var client = RawClient.connect(gateway.port())) {
            assertThat(client.get("/").status()).isEqualTo(401);
            assertThat(client.ended()).isTrue();
        }
    }

    @Test
    void anIdleConnectionIsClosedBetweenRequests() throws Exception {
        var director = StubDirector.answering("one");
        try (var gateway = TestGatewayOptions.with(director)
                        .timeouts(LONG, SHORT, LONG)
                        .start();
                var client = RawClient.connect(gateway.port())) {
            assertThat(client.get("/").status()).isEqualTo(200);
            assertThat(client.ended()).isTrue();
        }
    }

    @Test
    void aStalledRequestBodyEndsTheExchange() throws Exception {
        var director = StubDirector.answering("one");
        try (var gateway = TestGatewayOptions.with(director)
                        .timeouts(LONG, SHORT, LONG)
                        .start();
                var client = RawClient.connect(gateway.port())) {
            client.send(POST + "Content-Length: 100\r\n\r\nabc");

            assertThat(client.ended()).isTrue();
            assertThat(gateway.logEntry(0).cause()).isEqualTo(RejectionCause.IDLE_TIMEOUT);
            ConnectionFaults.await("the Director's connection ended", () -> director.openConnections() == 0);
        }
    }

    @Test
    void aSlowDirectorEndsInAGatewayTimeout() throws Exception {
        var director = StubDirector.scripted("one", stub -> {
            stub.request();
            stub.awaitEnd();
        });
        var other = StubDirector.answering("two");
        try (var gateway = TestGatewayOptions.with(director, other)
                        .timeouts(LONG, LONG, AMPLE)
                        .start();
                var client = RawClient.connect(gateway.port())) {
            var reply = client.post("/", "x");

            assertThat(reply.status()).isEqualTo(504);
            assertThat(reply.code()).isEqualTo("director_timeout");
            assertThat(gateway.logEntry(0).cause()).isEqualTo(RejectionCause.DIRECTOR_TIMEOUT);
            assertThat(gateway.logEntry(0).director()).hasToString("one");
            assertThat(gateway.directorState(director).failures()).isEqualTo(1);
            assertThat(client.post("/", "x").body()).isEqualTo("two");
        }
    }

    @Test
    void aTimedOutRequestIsNotRetriedOnAnotherDirector() throws Exception {
        var director = StubDirector.scripted("one", stub -> {
            stub.request();
            stub.awaitEnd();
        });
        var other = StubDirector.answering("two");
        try (var gateway = TestGatewayOptions.with(director, other)
                        .timeouts(LONG, LONG, SHORT)
                        .start();
                var client = RawClient.connect(gateway.port())) {
            assertThat(client.get("/").code()).isEqualTo("director_timeout");
            assertThat(gateway.logEntry(0).detail()).doesNotContain("marked down");
            assertThat(other.received()).isEmpty();
        }
    }

    @Test
    void aDirectorThatStopsReadingTheBodyCountsAsFailed() throws Exception {
        var mayRespond = new CountDownLatch(1);
        var director = StubDirector.scripted("one", stub -> {
            stub.head();
            mayRespond.await();
        });
        try (var gateway = TestGatewayOptions.with(director)
                        .timeouts(LONG, AMPLE, LONG)
                        .start();
                var client = RawClient.connect(gateway.port())) {
            client.send(POST + "Content-Length: 100000000\r\n\r\n");
            var sender = Thread.ofVirtual().start(() -> sendUntilBroken(client));
            var reply = client.reply();
            mayRespond.countDown();
            client.reset();
            sender.join();

            assertThat(reply.code()).isEqualTo("director_timeout");
            assertThat(gateway.directorState(director).failures()).isEqualTo(1);
        }
    }

    @Test
    void aLaterGrpcDeadlineDoesNotHideASilentDirector() throws Exception {
        try (var listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
                var gateway = TestGatewayOptions.with()
                        .director("one", listener.getLocalPort())
                        .timeouts(LONG, LONG, SHORT)
                        .start();
                var client = RawHttp2Connection.connect(gateway.port())) {
            client.request(1, "POST", "/", true, GRPC, "grpc-timeout: 1H");
            try (var director = RawHttp2Connection.accept(listener)) {
                director.nextRequest();

                assertThat(client.response(1).headers()).containsEntry("grpc-status", "14");
                assertThat(gateway.logEntry(0).cause()).isEqualTo(RejectionCause.DIRECTOR_TIMEOUT);
                assertThat(gateway.directorState("one").failures()).isOne();
            }
        }
    }

    private static void sendUntilBroken(RawClient client) {
        try {
            for (int i = 0; i < 1000; i++) {
                client.send("x".repeat(100_000));
            }
        } catch (IOException enough) {
            assertThat(enough).isNotNull();
        }
    }

    @Test
    void anHttp2ConnectionWithoutARequestIsLoggedWithItsProtocol() throws Exception {
        try (var gateway =
                        TestGatewayOptions.with(StubDirector.answering("one")).start();
                var client = RawHttp2Connection.connect(gateway.port())) {
            client.nextFrame();

            gateway.passSilence(Duration.ofMinutes(1));

            assertThat(gateway.logEntry(0).protocol()).isEqualTo("HTTP/2");
        }
    }
}
