package dev.usher.foundation.probe;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.probe.ProbeResult.Cause;
import dev.usher.foundation.time.Ticker;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerRequest;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HexFormat;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// Probes the gRPC health service of a Vert.x HTTP/2 server.
class GrpcProbeIT {

    private final Vertx vertx = Vertx.vertx();
    private final CompletableFuture<String> receivedRequest = new CompletableFuture<>();

    @AfterEach
    void close() throws Exception {
        vertx.close().toCompletionStage().toCompletableFuture().get(20, TimeUnit.SECONDS);
    }

    @Test
    void servingIsHealthy() throws Exception {
        var port = listen(answer(8, 1));

        assertThat(check(port))
                .returns(Cause.ANSWERED, ProbeResult::cause)
                .returns("SERVING", ProbeResult::description);
        assertThat(receivedRequest.get(20, TimeUnit.SECONDS))
                .isEqualTo("POST http /grpc.health.v1.Health/Check 127.0.0.1:" + port
                        + " application/grpc trailers: 0000000000");
    }

    @Test
    void anyOtherStatusIsUnhealthy() throws Exception {
        assertThat(check(listen(answer(8, 2))))
                .returns(Cause.BAD_STATUS, ProbeResult::cause)
                .returns("status 2 (expected: 1, SERVING)", ProbeResult::description);
        assertThat(check(listen(answer()))).returns(Cause.BAD_STATUS, ProbeResult::cause);
    }

    @Test
    void aServerWithoutTheHealthServiceIsUnhealthy() throws Exception {
        var port = listen(request -> request.response()
                .putHeader("content-type", "application/grpc")
                .putHeader("grpc-status", "12")
                .putHeader("grpc-message", "unknown service grpc.health.v1.Health")
                .end());

        assertThat(check(port))
                .returns(Cause.BAD_STATUS, ProbeResult::cause)
                .returns("grpc-status 12: unknown service grpc.health.v1.Health", ProbeResult::description);
    }

    @Test
    void anHttp2ServerWithoutGrpcIsUnhealthy() throws Exception {
        var port = listen(request -> request.response().setStatusCode(404).end());

        assertThat(check(port))
                .returns(Cause.BAD_STATUS, ProbeResult::cause)
                .returns(
                        "HTTP status 404 without a health status (expected: the service grpc.health.v1.Health)",
                        ProbeResult::description);
    }

    @Test
    void aStreamThatTheServerResetsIsUnhealthy() throws Exception {
        var port = listen(request -> request.response().reset(7));

        assertThat(check(port))
                .returns(Cause.BAD_STATUS, ProbeResult::cause)
                .returns("HTTP/2 error REFUSED_STREAM", ProbeResult::description);
    }

    @Test
    void anEndlessAnswerIsABadAnswer() throws Exception {
        var port = listen(request -> request.response().setChunked(true).write(Buffer.buffer(new byte[32 * 1024])));

        assertThat(check(port))
                .returns(Cause.BAD_ANSWER, ProbeResult::cause)
                .returns("no end of the answer in 16384 bytes", ProbeResult::description);
    }

    @Test
    void anHttp1AnswerIsABadAnswer() throws Exception {
        try (var server = new ServerSocket(0, 8, InetAddress.getLoopbackAddress())) {
            Thread.ofVirtual().start(() -> {
                try (var peer = server.accept()) {
                    peer.getOutputStream()
                            .write("HTTP/1.1 400 Bad Request\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
                    peer.getInputStream().readAllBytes();
                } catch (IOException _) {
                    // The probe closed the connection.
                }
            });

            assertThat(check(server.getLocalPort())).returns(Cause.BAD_ANSWER, ProbeResult::cause);
        }
    }

    @Test
    void aServerThatDoesNotAnswerIsATimeout() throws Exception {
        try (var server = new ServerSocket(0, 8, InetAddress.getLoopbackAddress())) {
            var target = new ProbeTarget.Grpc("127.0.0.1", server.getLocalPort(), null);

            var result = new Probe(target, Duration.ofMillis(200), Ticker.system()).run();

            assertThat(result).returns(Cause.TIMEOUT, ProbeResult::cause);
        }
    }

    private int listen(Handler<HttpServerRequest> handler) throws Exception {
        var listening = vertx.createHttpServer().requestHandler(handler).listen(0, "127.0.0.1");
        return listening
                .toCompletionStage()
                .toCompletableFuture()
                .get(20, TimeUnit.SECONDS)
                .actualPort();
    }

    /// Answers with a gRPC message of these bytes.
    private Handler<HttpServerRequest> answer(int... message) {
        return request -> request.body().onSuccess(body -> {
            receivedRequest.complete(request.method() + " " + request.scheme()
                    + " " + request.path() + " " + request.authority()
                    + " " + request.getHeader("content-type") + " " + request.getHeader("te") + ": " + hex(body));
            var bytes = Buffer.buffer().appendByte((byte) 0).appendInt(message.length);
            for (var octet : message) {
                bytes.appendByte((byte) octet);
            }
            var response = request.response().putHeader("content-type", "application/grpc");
            response.setChunked(true);
            response.putTrailer("grpc-status", "0");
            response.end(bytes);
        });
    }

    private static String hex(Buffer body) {
        return HexFormat.of().formatHex(body.getBytes());
    }

    private static ProbeResult check(int port) {
        return new Probe(new ProbeTarget.Grpc("127.0.0.1", port, null), Duration.ofSeconds(20), Ticker.system()).run();
    }
}
