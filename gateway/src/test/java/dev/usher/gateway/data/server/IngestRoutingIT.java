package dev.usher.gateway.data.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.core.explain.HypotheticalExchange;
import dev.usher.gateway.core.model.ListenerName;
import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.testkit.RawClient;
import dev.usher.gateway.testkit.RawHttp2Connection;
import dev.usher.gateway.testkit.StubDirector;
import dev.usher.gateway.testkit.TestGateway;
import dev.usher.gateway.testkit.TestGatewayOptions;
import dev.usher.gateway.testkit.WebSocketFrames;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/// A valid token behind routes with `match.ingest` sends, and reaches nothing else of the Director.
class IngestRoutingIT {
    private static final String ROUTES = """
            routes: [{match: {ingest: [otlp_http, otlp_grpc, elasticsearch_bulk]}, %1$s},
              {match: {ingest: remote_write, path_prefix: /metrics}, %1$s}]""".formatted("target: {cluster: eu-west, service: http}");
    private static final String TOKEN = "authorization: Bearer secret";
    private static final String GRPC = "content-type: application/grpc";
    private static final String EXPORT = "/opentelemetry.proto.collector.logs.v1.LogsService/Export";
    private static final List<String> SENDING =
            List.of("POST /v1/logs", "POST //v1/logs/", "PUT /logs/_bulk", "GET /", "POST /metrics/api/v1/write");
    private static final List<String> OTHERS = List.of(
            "GET /loki/api/v1/query",
            "POST /ingester/shutdown",
            "DELETE /logs",
            "POST /api/v1/write",
            "POST /metrics/api/v1/query",
            "POST /v1/%6cogs",
            "POST /v1/logs?_method=DELETE",
            "POST " + EXPORT);

    @Test
    void byHttp1OnlySendingReachesTheDirector() throws IOException {
        try (var director = StubDirector.answering("d");
                var gateway = start(director.port())) {
            for (var line : OTHERS) {
                assertThat(status(gateway, request(line))).as(line).isEqualTo(refusalOf(line));
            }
            assertThat(status(gateway, WebSocketFrames.request("/", TOKEN + "\r\n")))
                    .isEqualTo(404);
            assertThat(director.received()).isEmpty();
            assertThat(gateway.logEntry(0).cause()).isEqualTo(RejectionCause.NO_ROUTE);

            for (var line : SENDING) {
                assertThat(status(gateway, request(line))).as(line).isEqualTo(200);
                assertThat(director.received().getLast().line()).isEqualTo(line + " HTTP/1.1");
            }
        }
    }

    @Test
    void byHttp2OnlySendingReachesTheDirectorAlsoInRepeatedHeads() throws IOException {
        try (var director = StubDirector.answering("d");
                var gateway = start(director.port());
                var client = RawHttp2Connection.connect(gateway.port())) {
            int stream = -1;
            for (int round = 0; round < 3; round++) {
                for (var line : SENDING) {
                    stream += 2;
                    assertThat(status(client, stream, line)).as(line).isEqualTo("200");
                }
                for (var line : OTHERS) {
                    stream += 2;
                    assertThat(status(client, stream, line)).as(line).isEqualTo("" + refusalOf(line));
                }
            }

            assertThat(client.webSocket(stream + 2, TOKEN).response(stream + 2).status())
                    .isEqualTo("404");
            assertThat(director.received()).hasSize(3 * SENDING.size());
        }
    }

    @Test
    void byGrpcOnlyAnExportReachesTheDirector() throws IOException {
        try (var listener = new ServerSocket(0, 8, InetAddress.getLoopbackAddress());
                var gateway = start(listener.getLocalPort());
                var client = RawHttp2Connection.connect(gateway.port())) {
            client.request(1, "POST", "/logproto.Querier/Query", true, TOKEN, GRPC);
            assertThat(client.response(1).headers()).containsEntry("grpc-status", "12");
            client.request(3, "POST", "/v1/logs", true, TOKEN, GRPC);
            assertThat(client.response(3).headers()).containsEntry("grpc-status", "12");

            client.request(5, "POST", EXPORT, false, TOKEN, GRPC).data(5, "\0\0\0\0\0", true);
            try (var director = RawHttp2Connection.accept(listener)) {
                var call = director.nextRequest();
                assertThat(director.decode(call)).containsEntry(":path", EXPORT);
                director.respond(call.streamId(), 200, true, GRPC, "grpc-status: 0");
                assertThat(client.response(5).headers()).containsEntry("grpc-status", "0");
            }
        }
    }

    @Test
    void explainRoutesByMethodAndPathAndTakesAnExportForAGrpcCall() throws IOException {
        try (var director = StubDirector.answering("d");
                var gateway = start(director.port())) {
            SENDING.forEach(
                    line -> assertThat(explain(gateway, line)).as(line).isEqualTo(RejectionCause.TOKEN_MISSING));
            assertThat(explain(gateway, "GET /v1/logs")).isEqualTo(RejectionCause.NO_ROUTE);
            assertThat(explain(gateway, "POST /v1/logs", GRPC)).isEqualTo(RejectionCause.NO_ROUTE);
            assertThat(explain(gateway, "POST " + EXPORT)).isEqualTo(RejectionCause.TOKEN_MISSING);
            assertThat(explain(gateway, "POST " + EXPORT, GRPC)).isEqualTo(RejectionCause.TOKEN_MISSING);
            assertThat(explain(gateway, "POST " + EXPORT, "content-type: text/plain"))
                    .isEqualTo(RejectionCause.NOT_INGEST);
        }
    }

    /// A POST may carry data, which its sender keeps only after a 503.
    private static int refusalOf(String line) {
        return line.startsWith("POST ") ? 503 : 404;
    }

    private static TestGateway start(int port) {
        return TestGatewayOptions.with()
                .listener(ROUTES)
                .token("agent", "secret", Long.MAX_VALUE)
                .director("d", port)
                .start();
    }

    private static @Nullable RejectionCause explain(TestGateway gateway, String line, String... headers) {
        var parts = line.split(" ", -1);
        var asked = new HypotheticalExchange(
                new ListenerName("agents"), IpAddress.v4(0x7f000001), "h", parts[1], List.of(headers), null, parts[0]);
        return gateway.dataPlane().explainer().explain(asked).join().exchange().cause();
    }

    private static String request(String line) {
        return line + " HTTP/1.1\r\nHost: h\r\n" + TOKEN + "\r\n\r\n";
    }

    private static int status(TestGateway gateway, String request) throws IOException {
        try (var client = RawClient.connect(gateway.port())) {
            return client.send(request).reply().status();
        }
    }

    private static String status(RawHttp2Connection client, int stream, String line) throws IOException {
        var parts = line.split(" ", -1);
        return client.request(stream, parts[0], parts[1], true, TOKEN)
                .response(stream)
                .status();
    }
}
