package dev.usher.gateway.data.relay.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.core.config.cluster.ServiceSettings.Protocol;
import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.testkit.RawClient;
import dev.usher.gateway.testkit.RawHttp2Connection;
import dev.usher.gateway.testkit.StubDirector;
import dev.usher.gateway.testkit.TestGatewayOptions;
import io.netty.handler.codec.http2.Http2CodecUtil;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2FrameTypes;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// HTTP/2 to Directors, whose part the test plays.
@Tag("quick")
@Timeout(20)
class Http2UpstreamIT {

    private static final String GRPC = "content-type: application/grpc";

    private final ServerSocket first = listen();
    private final ServerSocket second = listen();

    private static ServerSocket listen() {
        try {
            return new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    @AfterEach
    void close() throws IOException {
        first.close();
        second.close();
    }

    private TestGatewayOptions oneDirector() {
        return TestGatewayOptions.with().director("one", first.getLocalPort()).service(Protocol.H2C, null);
    }

    private TestGatewayOptions twoDirectors() {
        return oneDirector().director("two", second.getLocalPort());
    }

    @Test
    void aGrpcCallPassesWithItsFieldsAndTrailers() throws IOException {
        try (var gateway = oneDirector().start();
                var client = RawHttp2Connection.connect(gateway.port())) {
            client.request(1, "POST", "/a.Service/Call", false, GRPC, "te: trailers", "grpc-timeout: 5S", "cookie: a")
                    .data(1, "question", false)
                    .headers(1, true, "sent-at: the-end");
            try (var director = RawHttp2Connection.accept(first)) {
                var request = director.response(1);
                director.respond(1, 200, false, GRPC).data(1, "answer", false);
                director.headers(1, true, "grpc-status: 0", "x_request_id: 7", "x-request-id: 8");

                assertThat(request.headers())
                        .containsEntry(":method", "POST")
                        .containsEntry(":scheme", "http")
                        .containsEntry(":path", "/a.Service/Call")
                        .containsEntry(":authority", "a")
                        .containsEntry("te", "trailers")
                        .containsEntry("grpc-timeout", "5S")
                        .containsEntry("cookie", "a")
                        .containsEntry("x-forwarded-for", "127.0.0.1")
                        .containsKey("x-request-id")
                        .doesNotContainKeys("host", "transfer-encoding", "connection");
                assertThat(request.body()).isEqualTo("question");
                assertThat(request.trailers()).isEqualTo(Map.of("sent-at", "the-end"));
                var response = client.response(1);
                assertThat(response.headers()).containsEntry("content-type", "application/grpc");
                assertThat(response.body()).isEqualTo("answer");
                assertThat(response.trailers())
                        .isEqualTo(Map.of("grpc-status", "0", "x_request_id", "7", "x-request-id", "8"));
                assertThat(gateway.logEntry(0).grpcStatus()).isZero();
            }
        }
    }

    @Test
    void aResponseOfTrailersOnlyStaysOne() throws IOException {
        try (var gateway = oneDirector().start();
                var client = RawHttp2Connection.connect(gateway.port())) {
            client.request(1, "POST", "/", true, GRPC);
            try (var director = RawHttp2Connection.accept(first)) {
                director.nextRequest();
                director.respond(1, 200, true, GRPC, "grpc-status: 5");

                var frame = client.awaitFrame(Http2FrameTypes.HEADERS);
                assertThat(frame.endsStream()).isTrue();
                assertThat(client.decode(frame)).containsEntry("grpc-status", "5");
                assertThat(gateway.logEntry(0).grpcStatus()).isEqualTo(5);
            }
        }
    }

    @Test
    void http1ClientsReachHttp2Directors() throws IOException {
        try (var gateway = oneDirector().start();
                var client = RawClient.connect(gateway.port())) {
            client.send("POST /x HTTP/1.1\r\nHost: a\r\nContent-Length: 5\r\nConnection: close\r\n\r\nhello");
            try (var director = RawHttp2Connection.accept(first)) {
                var request = director.response(1);
                director.respond(1, 201, false, "x-b: c").data(1, "made", true);

                assertThat(request.headers())
                        .containsEntry("content-length", "5")
                        .doesNotContainKey("connection");
                assertThat(request.body()).isEqualTo("hello");
                assertThat(client.readToEnd())
                        .startsWith("HTTP/1.1 201 \r\n")
                        .contains("x-b: c\r\n")
                        .contains("Transfer-Encoding: chunked\r\n")
                        .contains("\r\n\r\n4\r\nmade\r\n0\r\n\r\n");
            }
        }
    }

    @Test
    void withoutASettingOnlyGrpcUsesHttp2() throws IOException {
        var http1 = StubDirector.answering("by-http1");
        try (var gateway = TestGatewayOptions.with(http1).start();
                var client = RawHttp2Connection.connect(gateway.port())) {
            client.request(1, "POST", "/", true, "content-type: application/grpc-web");

            assertThat(client.response(1).body()).isEqualTo("by-http1");
        }
        try (var gateway = oneDirector().service(Protocol.AUTO, null).start();
                var client = RawHttp2Connection.connect(gateway.port())) {
            client.request(1, "POST", "/", true, GRPC + "+proto");
            try (var director = RawHttp2Connection.accept(first)) {
                director.nextRequest();
                director.respond(1, 200, true);

                assertThat(client.response(1).status()).isEqualTo("200");
            }
        }
    }

    @Test
    void clientsShareAConnection() throws IOException {
        try (var gateway = oneDirector().eventLoops(1).start();
                var client = RawHttp2Connection.connect(gateway.port());
                var other = RawClient.connect(gateway.port())) {
            client.request(1, "GET", "/1", true).request(3, "GET", "/2", true);
            try (var director = RawHttp2Connection.accept(first)) {
                director.nextRequest();
                director.nextRequest();
                other.send("GET /3 HTTP/1.1\r\nHost: a\r\n\r\n");
                var third = director.nextRequest();
                director.respond(third.streamId(), 204, true)
                        .respond(3, 204, true)
                        .respond(1, 204, true);

                assertThat(third.streamId()).isEqualTo(5);
                assertThat(other.reply().status()).isEqualTo(204);
                assertThat(client.response(1).status()).isEqualTo("204");
                assertThat(client.response(3).status()).isEqualTo("204");
            }
        }
    }

    @Test
    void aDirectorThatTakesOneRequestAtATimeGetsMoreConnections() throws IOException {
        int[] oneStream = {Http2CodecUtil.SETTINGS_MAX_CONCURRENT_STREAMS, 1};
        try (var gateway = oneDirector().start();
                var client = RawHttp2Connection.connect(gateway.port())) {
            client.request(1, "GET", "/1", true).request(3, "GET", "/2", true);
            try (var director = RawHttp2Connection.accept(first, oneStream);
                    var more = RawHttp2Connection.accept(first, oneStream)) {
                director.nextRequest();
                more.nextRequest();
                director.respond(1, 200, true);
                more.respond(1, 201, true);

                assertThat(client.response(1).status()).isEqualTo("200");
                assertThat(client.response(3).status()).isEqualTo("201");
            }
        }
    }

    /// Many servers allow more data only when they have processed what they got.
    @Test
    void aSlowUploadDelaysNoOtherRequest() throws IOException {
        try (var gateway = oneDirector().start();
                var client = RawHttp2Connection.connect(gateway.port())) {
            client.request(1, "POST", "/slow", false);
            try (var director = RawHttp2Connection.accept(first)) {
                director.nextRequest();
                for (int sent = 0; sent < 64 * 1024; sent += 16 * 1024) {
                    client.data(1, "x".repeat(16 * 1024), false);
                }
                for (int received = 0; received < 64 * 1024 - 1; ) {
                    received += director.awaitFrame(Http2FrameTypes.DATA).payload().length;
                }
                client.request(3, "POST", "/fast", false).data(3, "hello", true);
                try (var other = RawHttp2Connection.accept(first)) {
                    assertThat(other.response(1).body()).isEqualTo("hello");
                    other.respond(1, 200, true);
                    assertThat(client.response(3).status()).isEqualTo("200");
                }
            }
        }
    }

    /// Servers close connections whose headers are larger than they allow.
    @Test
    void headersThatTheDirectorDoesNotTakeAreRejected() throws IOException {
        int[] smallHeaders = {
            Http2CodecUtil.SETTINGS_MAX_HEADER_LIST_SIZE, 1000, Http2CodecUtil.SETTINGS_HEADER_TABLE_SIZE, 0
        };
        try (var gateway = oneDirector().start();
                var client = RawHttp2Connection.connect(gateway.port())) {
            client.request(1, "POST", "/", false, "x-large: " + "x".repeat(1000))
                    .data(1, "body", true);
            client.request(3, "POST", "/", true);
            try (var director = RawHttp2Connection.accept(first, smallHeaders)) {
                var request = director.nextRequest();
                director.respond(request.streamId(), 200, true);

                // The table of the sender is not larger than allowed (RFC 7541, 4.2).
                assertThat(request.payload()[0]).isEqualTo((byte) 0x20);
                assertThat(client.response(1).status()).isEqualTo("431");
                assertThat(client.response(3).status()).isEqualTo("200");
            }
        }
    }

    @Test
    void aRefusedRequestGoesToAnotherDirector() throws IOException {
        try (var gateway = twoDirectors().start();
                var client = RawHttp2Connection.connect(gateway.port())) {
            client.request(1, "POST", "/", false, GRPC).data(1, "question", true);
            try (var director = RawHttp2Connection.accept(first)) {
                assertThat(director.response(1).body()).isEqualTo("question");
                director.reset(1, (int) Http2Error.REFUSED_STREAM.code());
                try (var other = RawHttp2Connection.accept(second)) {
                    assertThat(other.response(1).body()).isEqualTo("question");
                    other.respond(1, 200, true, GRPC);

                    assertThat(client.response(1).status()).isEqualTo("200");
                    assertThat(gateway.logEntry(0).retries()).isEqualTo(1);
                }
            }
        }
    }

    @Test
    void aDirectorThatClosesItsConnectionLosesNoRequest() throws IOException {
        try (var gateway = oneDirector().start();
                var client = RawHttp2Connection.connect(gateway.port())) {
            client.request(1, "POST", "/1", true, GRPC).request(3, "POST", "/2", true, GRPC);
            try (var director = RawHttp2Connection.accept(first)) {
                director.nextRequest();
                director.nextRequest();
                director.goAway(1, Http2Error.NO_ERROR);
                try (var next = RawHttp2Connection.accept(first)) {
                    assertThat(next.decode(next.nextRequest())).containsEntry(":path", "/2");
                    next.respond(1, 200, true, "x-connection: second");
                    director.respond(1, 200, true, "x-connection: first");

                    assertThat(client.response(3).headers()).containsEntry("x-connection", "second");
                    assertThat(client.response(1).headers()).containsEntry("x-connection", "first");
                    assertThat(director.endsWithError(0)).isTrue();
                }
            }
        }
    }

    @Test
    void cancellationReachesTheOtherSide() throws IOException {
        try (var gateway = oneDirector().start();
                var client = RawHttp2Connection.connect(gateway.port())) {
            client.request(1, "POST", "/", true, GRPC).request(3, "POST", "/", true, GRPC);
            try (var director = RawHttp2Connection.accept(first)) {
                director.nextRequest();
                director.nextRequest();
                client.reset(1, (int) Http2Error.CANCEL.code());
                var reset = director.awaitFrame(Http2FrameTypes.RST_STREAM);
                director.reset(3, (int) Http2Error.CANCEL.code());

                assertThat(reset.streamId()).isEqualTo(1);
                assertThat(reset.errorCode()).isEqualTo((int) Http2Error.CANCEL.code());
                assertThat(client.response(3).headers()).containsEntry("grpc-status", "14");
                // Only the second one was the Director's decision.
                assertThat(gateway.directorState("one").failures()).isEqualTo(1);
            }
        }
    }

    @Test
    void aPassedDeadlineIsNotTheDirectorsFailure() throws IOException {
        try (var gateway = oneDirector().start();
                var client = RawHttp2Connection.connect(gateway.port())) {
            client.request(1, "POST", "/", true, GRPC, "grpc-timeout: 1n");
            try (var director = RawHttp2Connection.accept(first)) {
                director.nextRequest();
                director.reset(1, (int) Http2Error.CANCEL.code());

                assertThat(client.response(1).headers()).containsEntry("grpc-status", "14");
                assertThat(gateway.directorState("one").failures()).isZero();
            }
        }
    }

    /// The request may be what broke the connection.
    @Test
    void aRequestBreaksAtMostTwoConnections() throws IOException {
        try (var gateway = twoDirectors().start();
                var client = RawHttp2Connection.connect(gateway.port())) {
            client.request(1, "POST", "/", true, GRPC);
            for (var listener : List.of(first, second)) {
                try (var director = RawHttp2Connection.accept(listener)) {
                    director.nextRequest();
                    director.goAway(0, Http2Error.INTERNAL_ERROR);
                }
            }

            assertThat(client.response(1).headers()).containsEntry("grpc-status", "14");
            assertThat(gateway.logEntry(0).retries()).isEqualTo(1);
        }
    }

    /// Servers close connections on which too many requests are abandoned.
    @Test
    void abandonedRequestsMoveOthersToAnotherConnection() throws IOException {
        try (var gateway = oneDirector().start();
                var client = RawHttp2Connection.connect(gateway.port())) {
            client.request(1, "POST", "/stays", true, GRPC);
            try (var director = RawHttp2Connection.accept(first)) {
                director.nextRequest();
                int id = 3;
                for (; id <= 2 * 100 + 1; id += 2) {
                    client.request(id, "POST", "/", true, GRPC);
                    director.nextRequest();
                    client.reset(id, (int) Http2Error.CANCEL.code());
                    director.awaitFrame(Http2FrameTypes.RST_STREAM);
                }
                client.request(id, "POST", "/next", true, GRPC);
                try (var next = RawHttp2Connection.accept(first)) {
                    assertThat(next.decode(next.nextRequest())).containsEntry(":path", "/next");
                    next.respond(1, 200, true);
                    director.respond(1, 200, true);

                    assertThat(client.response(id).status()).isEqualTo("200");
                    assertThat(client.response(1).status()).isEqualTo("200");
                }
            }
        }
    }

    @Test
    void aClientThatDoesNotReadDelaysNoOther() throws IOException {
        var piece = "x".repeat(16 * 1024);
        try (var gateway = oneDirector().eventLoops(1).start();
                var slow = RawHttp2Connection.connect(gateway.port());
                var client = RawHttp2Connection.connect(gateway.port())) {
            slow.request(1, "GET", "/", true);
            try (var director = RawHttp2Connection.accept(first)) {
                director.nextRequest();
                director.respond(1, 200, false);
                // The first window of a stream, which the gateway refills only for clients that read.
                for (int sent = 0; sent < 256 * 1024; sent += piece.length()) {
                    director.data(1, piece, false);
                }
                client.request(1, "GET", "/", true);
                director.nextRequest();
                director.respond(3, 200, false).data(3, piece, true);

                assertThat(client.response(1).body()).isEqualTo(piece);
            }
        }
    }

    @Test
    void invalidResponsesEndOnlyTheirOwnRequest() throws IOException {
        try (var gateway = oneDirector().start();
                var client = RawHttp2Connection.connect(gateway.port())) {
            for (int id = 1; id <= 11; id += 2) {
                client.request(id, "POST", "/", true);
            }
            try (var director = RawHttp2Connection.accept(first)) {
                for (int id = 1; id <= 11; id += 2) {
                    director.nextRequest();
                }
                director.headers(1, true, "x-no: status")
                        .respond(3, 200, true, "connection: close")
                        .respond(5, 200, true, "x-a: b\r\nx-c: d")
                        .respond(7, 101, false)
                        .data(9, "early", true)
                        .respond(11, 200, false, "x-still: valid")
                        .data(11, "ok", true);

                for (int id = 1; id <= 9; id += 2) {
                    assertThat(client.response(id).status()).as("stream %d", id).isEqualTo("502");
                }
                assertThat(client.response(11).body()).isEqualTo("ok");
            }
        }
    }

    @Test
    void aServerWithoutHttp2IsNotWaitedFor() throws IOException {
        var http1 = StubDirector.scripted("one", stub -> stub.request());
        try (var gateway = TestGatewayOptions.with(http1)
                        .director("two", second.getLocalPort())
                        .service(Protocol.H2C, null)
                        .start();
                var client = RawHttp2Connection.connect(gateway.port())) {
            client.request(1, "POST", "/", true, GRPC);
            try (var director = RawHttp2Connection.accept(second)) {
                director.nextRequest();
                director.respond(1, 200, true);

                assertThat(client.response(1).status()).isEqualTo("200");
                // It may serve other requests well.
                assertThat(gateway.ejected()).isEmpty();
            }
        }
    }

    @Test
    void aDirectorThatIsDownGetsANewConnectionLater() throws IOException {
        try (var gateway = oneDirector().start();
                var client = RawHttp2Connection.connect(gateway.port())) {
            client.request(1, "POST", "/", true, GRPC);
            try (var director = RawHttp2Connection.accept(first)) {
                director.nextRequest();
                gateway.dataPlane()
                        .cut(gateway.directorState("one"), RejectionCause.DIRECTOR_TIMEOUT)
                        .join();

                assertThat(client.response(1).headers()).containsEntry("grpc-status", "14");
                assertThat(director.endsWithError(0)).isTrue();
                client.request(3, "POST", "/", true, GRPC);
                try (var next = RawHttp2Connection.accept(first)) {
                    next.nextRequest();
                    next.respond(1, 200, true);
                    assertThat(client.response(3).status()).isEqualTo("200");
                }
            }
        }
    }

    @Test
    void aLostDirectorEndsARunningCallWithAStatus() throws IOException {
        try (var gateway = oneDirector().start();
                var client = RawHttp2Connection.connect(gateway.port())) {
            client.request(1, "POST", "/", false, GRPC);
            try (var director = RawHttp2Connection.accept(first)) {
                director.nextRequest();
                director.respond(1, 200, false, GRPC).data(1, "one", false);
                client.awaitFrame(Http2FrameTypes.DATA);
            }

            var trailers = client.response(1);
            assertThat(trailers.headers())
                    .containsEntry("grpc-status", "14")
                    .containsEntry(
                            "grpc-message",
                            "director_reset: The connection to the Director ended before a usable answer had come.");
        }
    }
}
