package dev.usher.gateway.data.director.health;

import static dev.usher.gateway.data.director.health.RestartingCollectors.pool;
import static dev.usher.gateway.testkit.Sockets.expect;
import static dev.usher.gateway.testkit.Sockets.write;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.data.director.DirectorHealth;
import dev.usher.gateway.data.director.health.RestartingCollectors.Stop;
import dev.usher.gateway.testkit.ConnectionFaults;
import dev.usher.gateway.testkit.RawClient;
import dev.usher.gateway.testkit.RawHttp2Connection;
import dev.usher.gateway.testkit.SocketDirector;
import dev.usher.gateway.testkit.Sockets;
import dev.usher.gateway.testkit.StubDirector;
import dev.usher.gateway.testkit.TestGateway;
import dev.usher.gateway.testkit.TestGatewayOptions;
import dev.usher.gateway.testkit.WebSocketFrames;
import io.netty.handler.codec.http2.Http2FrameTypes;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("soak")
@Timeout(90)
class CollectorRestartIT {

    private static final String HTTP = "protocol: http, timeouts: {body: 5m}";
    private static final String WITH_FALLBACK =
            "target: {cluster: eu-west, service: http, fallback: {cluster: spare, service: http}}";
    private static final String HALF_UPLOAD = "POST / HTTP/1.1\r\nHost: a\r\nContent-Length: 4\r\n\r\nab";
    private static final String GET = "GET / HTTP/1.1\r\nHost: a\r\n\r\n";
    private static final String OK = "HTTP/1.1 200 OK\r\nConnection: close\r\nContent-Length: 0\r\n\r\n";
    private static final String GRPC_MESSAGE = "\0\0\0\0\1x";

    private final RestartingCollectors collectors = new RestartingCollectors();
    private final SocketDirector a = collectors.a;
    private final SocketDirector b = collectors.b;

    @AfterEach
    void stop() {
        collectors.close();
    }

    @ParameterizedTest
    @EnumSource
    void requestsFinishHoweverLongTheyTakeAndNewOnesGoElsewhere(Stop stop) throws IOException {
        try (var gateway = collectors.startBoth(HTTP, "");
                var waiting = RawClient.connect(gateway.port()).send(HALF_UPLOAD + "cd");
                var working = acceptHead(a);
                var uploading = RawClient.connect(gateway.port()).send(HALF_UPLOAD);
                var reading = acceptHead(a)) {
            collectors.stop(stop, gateway);
            assertServedBy(b, gateway);
            collectors.passDrainTimeout(gateway);

            answerUpload(waiting, working);
            answerUpload(uploading.send("cd"), reading);
            assertThat(gateway.directorState("a").failures()).isZero();
        }
    }

    @Test
    void aGrpcCallFinishesWhileAStreamOnItsConnectionEndsAtTheDeadline() throws IOException {
        try (var server = new ServerSocket(0, 8, InetAddress.getLoopbackAddress());
                var gateway = collectors
                        .options(
                                HTTP,
                                pool(
                                        "eu-west",
                                        "",
                                        collectors.directorA(server.getLocalPort()),
                                        collectors.directorB()))
                        .start();
                var client = RawHttp2Connection.connect(gateway.port())) {
            client.request(1, "POST", "/s/Call", false, "content-type: application/grpc")
                    .data(1, GRPC_MESSAGE, true);
            try (var director = RawHttp2Connection.accept(server)) {
                director.nextRequest();
                client.request(3, "POST", "/s/Stream", false, "content-type: application/grpc", "grpc-timeout: 1H")
                        .data(3, GRPC_MESSAGE, false);
                director.awaitFrame(Http2FrameTypes.HEADERS);

                collectors.stop(Stop.ANSWERS_503, gateway);
                assertThat(gateway.logEntries()).isEmpty();
                collectors.passDrainTimeout(gateway);

                assertThat(client.response(3).headers()).containsEntry("grpc-status", "14");
                assertDrained(gateway);
                director.respond(1, 200, true, "content-type: application/grpc", "grpc-status: 0");
                assertThat(client.response(1).headers()).containsEntry("grpc-status", "0");
            }
        }
    }

    @Test
    void aWebSocketIsAskedToReconnectAndItsLastMessageArrives() throws IOException {
        try (var gateway = collectors.startBoth(HTTP, "");
                var client = RawClient.connect(gateway.port());
                var director = openWebSocket(client)) {
            collectors.stop(Stop.ANSWERS_503, gateway);

            var close = WebSocketFrames.close(1012, "director_drained");
            var last = WebSocketFrames.maskedText("last") + WebSocketFrames.maskedClose(1012);
            assertThat(client.read(close.length())).isEqualTo(close);
            client.send(last);
            assertThat(director.getInputStream().readNBytes(last.length()))
                    .isEqualTo(last.getBytes(StandardCharsets.ISO_8859_1));
        }
    }

    @Test
    void aRestingTcpConnectionGoesOnUntilTheDeadline() throws IOException {
        try (var gateway = collectors.startBoth("protocol: tcp", "");
                var device = Sockets.connect(gateway.port());
                var _ = a.accept()) {
            ConnectionFaults.await("it rests", () -> gateway.restingConnections() == 1);
            collectors.stop(Stop.CLOSES_ITS_PORTS, gateway);
            assertThat(gateway.logEntries()).isEmpty();

            collectors.passDrainTimeout(gateway);

            Sockets.expectReset(device);
            assertDrained(gateway);
        }
    }

    @Test
    void aTcpConnectionStaysIfItsDirectorReturnsInTime() throws IOException {
        try (var gateway = collectors.startBoth("protocol: tcp", "");
                var device = Sockets.connect(gateway.port());
                var director = a.accept()) {
            collectors.stop(Stop.ANSWERS_503, gateway);
            collectors.checkStatus = 200;
            RestartingCollectors.awaitHealth(gateway, DirectorHealth.UP);
            collectors.passDrainTimeout(gateway);

            write(device, "still here");
            expect(director, "still here");
        }
    }

    @Test
    void closeTcpAsksTheDeviceToReconnect() throws IOException {
        try (var gateway = collectors.startBoth("protocol: tcp", "balancing: {rebalance: {close_tcp: true}},");
                var device = Sockets.connect(gateway.port());
                var director = a.accept()) {
            collectors.stop(Stop.ANSWERS_503, gateway);

            assertThat(Sockets.readToEnd(device)).isEmpty();
            write(device, "last");
            expect(director, "last");
        }
    }

    @Test
    void aRequestIsCutWhenItsUnhealthyDirectorFallsSilent() throws IOException {
        var impatient = onlyA("eu-west").replace("timeout: 20s", "timeout: 1s, silence_timeout: 2s");
        try (var gateway = collectors.options(HTTP, impatient).start();
                var client = RawClient.connect(gateway.port()).send(HALF_UPLOAD + "cd");
                var _ = acceptHead(a)) {
            collectors.stop(Stop.ANSWERS_503, gateway);
            collectors.checkStatus = 0;

            assertThat(client.reply().code()).isEqualTo("director_timeout");
            assertThat(gateway.logEntry(0).detail()).startsWith("cut by the gateway");
            assertThat(client.get("/").code()).isEqualTo("no_healthy_director");
        }
    }

    @Test
    void theOnlyDirectorServesOnWhileItsChecksAreAnsweredBadly() throws IOException {
        try (var gateway = collectors.options(HTTP, onlyA("eu-west")).start();
                var webSocket = RawClient.connect(gateway.port());
                var director = openWebSocket(webSocket)) {
            collectors.stop(Stop.ANSWERS_503, gateway);

            assertServedBy(a, gateway);
            director.getOutputStream().write(WebSocketFrames.text("x").getBytes(StandardCharsets.ISO_8859_1));
            assertThat(webSocket.read(3)).isEqualTo(WebSocketFrames.text("x"));

            collectors.time.skip(Duration.ofSeconds(40));
            var close = WebSocketFrames.close(1012, "director_drained");
            assertThat(webSocket.read(close.length())).isEqualTo(close);
            try (var client = RawClient.connect(gateway.port())) {
                assertThat(client.get("/").code()).isEqualTo("no_healthy_director");
            }
        }
    }

    @Test
    void theOnlyDirectorOfACopyServesOnToo() throws IOException {
        var listener = "target: {cluster: main, service: http, copy_to: {cluster: eu-west, service: http}}";
        try (var gateway = collectors
                .options(listener, onlyA("eu-west"), pool("main", "", collectors.directorB()))
                .start()) {
            collectors.stop(Stop.ANSWERS_503, gateway);

            assertServedBy(b, gateway);

            try (var copy = a.accept()) {
                expect(copy, "GET / ");
            }
        }
    }

    @Test
    void aFallbackComesBeforeADirectorThatAnswersBadly() throws IOException {
        try (var gateway = collectors
                .options(WITH_FALLBACK, onlyA("eu-west"), pool("spare", "", collectors.directorB()))
                .start()) {
            collectors.stop(Stop.ANSWERS_503, gateway);

            assertServedBy(b, gateway);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aNewHealthPortOrClusterNameFailsNoRequestBeforeTheFirstCheck(boolean renames) throws IOException {
        try (var gateway = collectors.options(HTTP, onlyA("eu-west")).start()) {
            collectors.checkStatus = 0;
            var next = renames
                    ? collectors.options(
                            "target: {cluster: renamed, service: http}",
                            onlyA("eu-west"),
                            onlyA("renamed")
                                    .replace("name: a,", "name: c,")
                                    .replace("check: http", "check: http, path: /new"))
                    : collectors.options(HTTP, onlyA("eu-west").replace("service: health", "port: " + b.port()));

            gateway.publish(_ -> next.snapshot(TestGateway.LISTENER));

            assertServedBy(a, gateway);
        }
    }

    @Test
    void aFormerAddressIsDrainedAndTheNewOneServesBeforeItsFirstCheck() throws IOException {
        try (var unanswered = new SocketDirector("checks");
                var gateway = collectors.options(HTTP, onlyA("eu-west")).start();
                var client = RawClient.connect(gateway.port()).send(HALF_UPLOAD);
                var director = acceptHead(a);
                var endless = RawClient.connect(gateway.port()).send(HALF_UPLOAD);
                var _ = acceptHead(a)) {
            var moved = "{name: a, address: 127.0.0.1, services: {http: %d, health: %d}}"
                    .formatted(b.port(), unanswered.port());
            gateway.publish(
                    _ -> collectors.options(HTTP, pool("eu-west", "", moved)).snapshot(TestGateway.LISTENER));
            RestartingCollectors.awaitReview(gateway);

            answerUpload(client.send("cd"), director);
            assertServedBy(b, gateway);
            collectors.passDrainTimeout(gateway);
            assertThat(endless.reply().code()).isEqualTo("route_changed");
        }
    }

    @Test
    void aFormerAddressThatWasSilentIsLeftAtOnce() throws IOException {
        try (var gateway = collectors.options("protocol: tcp", onlyA("eu-west")).start();
                var device = Sockets.connect(gateway.port());
                var _ = a.accept()) {
            gateway.setHealth("a", DirectorHealth.SILENT);
            var next = collectors.options("protocol: tcp", pool("eu-west", "", collectors.directorA(b.port())));

            gateway.publish(_ -> next.snapshot(TestGateway.LISTENER));

            Sockets.expectReset(device);
            assertThat(gateway.logEntry(0).cause()).isEqualTo(RejectionCause.ROUTE_CHANGED);
        }
    }

    @Test
    void aRequestThatMeetsAClosedPortPrefersTheFallbackToo() throws IOException {
        var closed = collectors
                .directorB()
                .replace("name: b", "name: closed")
                .replace("http: " + b.port(), "http: " + ConnectionFaults.closedPort());
        var first = pool("eu-west", "", collectors.directorA(a.port()), closed);
        try (var gateway = collectors
                .options(WITH_FALLBACK, first, pool("spare", "", collectors.directorB()))
                .start()) {
            collectors.stop(Stop.ANSWERS_503, gateway);

            assertServedBy(b, gateway);
        }
    }

    @Test
    void refusedConnectionsUseNoRetryBudget() throws IOException {
        var good = StubDirector.answering("good");
        var options = TestGatewayOptions.with(good).retries(1, 0).director("closed", ConnectionFaults.closedPort());
        try (var gateway = options.start();
                var client = RawClient.connect(gateway.port())) {
            assertThat(client.post("/", "x").status()).isEqualTo(200);
            assertThat(client.post("/", "x").status()).isEqualTo(200);
            assertThat(gateway.ejected()).hasSize(1);
        }
    }

    private String onlyA(String cluster) {
        return pool(cluster, "", collectors.directorA(a.port()));
    }

    private Socket openWebSocket(RawClient client) throws IOException {
        client.send(WebSocketFrames.request("/", ""));
        var director = acceptHead(a);
        write(director, WebSocketFrames.ACCEPT + "\r\n");
        assertThat(client.reply().status()).isEqualTo(101);
        return director;
    }

    private static void answerUpload(RawClient client, Socket director) throws IOException {
        expect(director, "abcd");
        write(director, OK);
        assertThat(client.reply().status()).isEqualTo(200);
    }

    private static void assertServedBy(SocketDirector director, TestGateway gateway) throws IOException {
        try (var client = RawClient.connect(gateway.port()).send(GET);
                var accepted = acceptHead(director)) {
            write(accepted, OK);
            assertThat(client.reply().status()).isEqualTo(200);
        }
    }

    private static void assertDrained(TestGateway gateway) {
        assertThat(gateway.logEntry(0).cause()).isEqualTo(RejectionCause.DIRECTOR_DRAINED);
        assertThat(gateway.logEntry(0).detail()).startsWith("cut by the gateway");
        assertThat(gateway.directorState("a").failures()).isZero();
    }

    private static Socket acceptHead(SocketDirector director) throws IOException {
        var socket = director.accept();
        var head = new StringBuilder();
        while (head.indexOf("\r\n\r\n") < 0) {
            int next = socket.getInputStream().read();
            assertThat(next).isNotNegative();
            head.append((char) next);
        }
        return socket;
    }
}
