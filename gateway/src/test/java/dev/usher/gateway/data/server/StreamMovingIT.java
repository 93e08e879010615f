package dev.usher.gateway.data.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.core.config.cluster.RebalanceSettings;
import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.core.explain.Explanation;
import dev.usher.gateway.core.status.ExclusionReason;
import dev.usher.gateway.data.director.DirectorHealth;
import dev.usher.gateway.data.loop.EventLoopState;
import dev.usher.gateway.data.relay.http.exchange.RelayedExchange;
import dev.usher.gateway.testkit.RawClient;
import dev.usher.gateway.testkit.RawHttp2Connection;
import dev.usher.gateway.testkit.StubDirector;
import dev.usher.gateway.testkit.TestGateway;
import dev.usher.gateway.testkit.TestGatewayOptions;
import io.netty.handler.codec.http2.Http2FrameTypes;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/// Which exchanges rebalancing ends, and what their Agents see.
@Timeout(60)
class StreamMovingIT {
    private static final String GRPC = "content-type: application/grpc";
    private static final String MESSAGE = "\0\0\0\0\2ok";

    static Stream<Arguments> calls() {
        return Stream.of(
                Arguments.argumentSet("bidirectional stream", false, MESSAGE, "a: b", 0, true),
                Arguments.argumentSet("server stream", true, MESSAGE + MESSAGE, "a: b", 0, true),
                Arguments.argumentSet("slow unary call", true, MESSAGE, "a: b", 0, false),
                Arguments.argumentSet("upload", false, "", "a: b", 0, false),
                Arguments.argumentSet("within a message", false, MESSAGE + "\0", "a: b", 0, false),
                Arguments.argumentSet("with a deadline", false, MESSAGE, "grpc-timeout: 1H", 0, false),
                Arguments.argumentSet("within its grace time", false, MESSAGE, "a: b", 1, false));
    }

    @ParameterizedTest
    @MethodSource("calls")
    void onlyEndlessGrpcStreamsEnd(boolean complete, String response, String field, int graceHours, boolean moves)
            throws IOException {
        try (var listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
                var gateway = TestGatewayOptions.with()
                        .director("one", listener.getLocalPort())
                        .rebalance(new RebalanceSettings(false, 1, Duration.ZERO, Duration.ofHours(graceHours)))
                        .start();
                var client = RawHttp2Connection.connect(gateway.port()).request(1, "POST", "/", complete, GRPC, field);
                var director = RawHttp2Connection.accept(listener)) {
            director.nextRequest();
            director.respond(1, 200, false, GRPC).data(1, response, false);
            client.awaitFrame(response.isEmpty() ? Http2FrameTypes.HEADERS : Http2FrameTypes.DATA);

            gateway.dataPlane()
                    .eventLoops()
                    .collect(StreamMovingIT::moveAll, Integer::sum)
                    .join();
            director.headers(1, true, "grpc-status: 0");

            assertThat(client.decode(client.awaitFrame(Http2FrameTypes.HEADERS)))
                    .containsEntry("grpc-status", moves ? "14" : "0");
            assertThat(gateway.directorState("one").failures()).isZero();
        }
    }

    @ParameterizedTest
    @CsvSource({"GET, application/json", "GET, text/event-stream-archive", "POST, text/event-stream"})
    void otherLongResponsesStay(String method, String type) throws IOException {
        try (var gateway = TestGatewayOptions.with(streaming("one", type)).start();
                var client = open(gateway, method, "/")) {
            assertThat(gateway.dataPlane()
                            .eventLoops()
                            .collect(StreamMovingIT::moveAll, Integer::sum)
                            .join())
                    .isZero();
            client.reset();
        }
    }

    @Test
    void anEventStreamEndsRegularlyAndItsSuccessorGoesToTheEmptyDirector() throws IOException {
        var one = streaming("one", "text/event-stream; charset=utf-8");
        var two = streaming("two", "text/event-stream");
        try (var gateway = TestGatewayOptions.with(one, two).start()) {
            gateway.setHealth(two, DirectorHealth.DOWN);
            try (var first = open(gateway, "GET", "/events");
                    var second = open(RawClient.connectFrom("127.0.0.2", gateway.port()), "GET", "/events")) {
                gateway.setHealth(two, DirectorHealth.UP);

                gateway.rebalanceWhenUneven();

                // Either may move: that depends on the event loops that they have got.
                boolean secondMoves = gateway.logEntry(0).source().toString().equals("127.0.0.2");
                var moving = secondMoves ? second : first;
                var staying = secondMoves ? first : second;
                assertThat(moving.read(5)).isEqualTo("0\r\n\r\n");
                assertThat(gateway.logEntry(0).cause()).isEqualTo(RejectionCause.REBALANCED);
                // Asking does not use the target up.
                assertThat(gateway.explain("/events", GRPC).directors())
                        .extracting(Explanation.DirectorVerdict::reason)
                        .containsExactly(ExclusionReason.REBALANCING, null);
                // Round robin, after which it is the first Director's turn.
                open(gateway, "GET", "/other").reset();
                open(gateway, "GET", "/other").reset();
                open(gateway, "GET", "/events").reset();
                staying.reset();
                assertThat(two.connections().getLast().recordedBytes()).startsWith("GET /events");
            }
        }
    }

    private static int moveAll(EventLoopState state) {
        var movable = state.http.clients.liveExchanges().stream()
                .filter(RelayedExchange::isStream)
                .filter(RelayedExchange::canMove)
                .toList();
        movable.forEach(RelayedExchange::move);
        return movable.size();
    }

    private static StubDirector streaming(String name, String type) {
        return StubDirector.scripted(name, stub -> {
            stub.request();
            stub.send("HTTP/1.1 200 OK\r\nContent-Type: " + type + "\r\nTransfer-Encoding: chunked\r\n\r\n");
            stub.awaitEnd();
        });
    }

    private static RawClient open(TestGateway gateway, String method, String path) throws IOException {
        return open(RawClient.connect(gateway.port()), method, path);
    }

    private static RawClient open(RawClient client, String method, String path) throws IOException {
        client.send(method + " " + path + " HTTP/1.1\r\nHost: a\r\n\r\n").reply(true);
        return client;
    }
}
