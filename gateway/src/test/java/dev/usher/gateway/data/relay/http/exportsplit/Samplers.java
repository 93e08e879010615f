package dev.usher.gateway.data.relay.http.exportsplit;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.usher.gateway.core.verdict.Finding;
import dev.usher.gateway.data.relay.exportsplit.ExportFormat;
import dev.usher.gateway.testkit.LocalPorts;
import dev.usher.gateway.testkit.TestGateway;
import dev.usher.gateway.testkit.TestGatewayOptions;
import dev.usher.gateway.testkit.traces.ExportBodies;
import io.opentelemetry.proto.collector.trace.v1.ExportTraceServiceRequest;
import io.opentelemetry.proto.collector.trace.v1.ExportTraceServiceResponse;
import io.opentelemetry.proto.trace.v1.Span;
import io.vertx.core.Future;
import io.vertx.core.MultiMap;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpVersion;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Directors that decode trace exports with the official classes, and a client that sends to them through a gateway.
final class Samplers implements AutoCloseable {
    static final String GRPC_PATH = "/opentelemetry.proto.collector.trace.v1.TraceService/Export";

    private final Vertx vertx = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1));
    final List<Sampler> all = new ArrayList<>();

    /// The version by which the client sends everything but gRPC.
    HttpVersion version = HttpVersion.HTTP_1_1;

    /// @param body without gRPC's prefix, and decompressed
    @SuppressWarnings("ArrayRecordComponent") // Never compared.
    record Part(String path, MultiMap headers, byte[] body) {
        List<Span> spans() {
            try {
                return spansOf(ExportTraceServiceRequest.parseFrom(body));
            } catch (InvalidProtocolBufferException e) {
                throw new AssertionError(e);
            }
        }
    }

    /// @param status of gRPC for a call
    @SuppressWarnings("ArrayRecordComponent") // Never compared.
    record Reply(int status, MultiMap headers, byte[] body) {
        String text() {
            return headers.get("grpc-message") + new String(body, StandardCharsets.ISO_8859_1);
        }

        ExportTraceServiceResponse response(ExportFormat format) throws InvalidProtocolBufferException {
            return ExportTraceServiceResponse.parseFrom(format == ExportFormat.GRPC ? withoutPrefix(body) : body);
        }
    }

    final class Sampler {
        final List<Part> taken = new CopyOnWriteArrayList<>();
        final List<Part> seen = new CopyOnWriteArrayList<>();

        /// What it does in place of taking a part; null to take it.
        volatile @Nullable Consumer<HttpServerRequest> otherwise;

        /// The parts to which [#otherwise] applies.
        volatile Predicate<Part> only = _ -> true;

        private final HttpServer server = await(vertx.createHttpServer(
                        new HttpServerOptions().setHandle100ContinueAutomatically(true))
                .requestHandler(request -> request.body().onSuccess(body -> onRequest(request, body.getBytes())))
                .listen(new LocalPorts().findFree(), "127.0.0.1"));

        private void onRequest(HttpServerRequest request, byte[] sent) {
            var message = isGrpc(request) ? withoutPrefix(sent) : sent;
            boolean gzip = "gzip".equals(request.getHeader(isGrpc(request) ? "grpc-encoding" : "content-encoding"));
            var part = new Part(request.uri(), request.headers(), gzip ? ExportBodies.gunzip(message) : message);
            seen.add(part);
            var other = otherwise;
            if (other == null || !only.test(part)) {
                taken.add(part);
                answer(request, 200, 0, new byte[0]);
            } else {
                other.accept(request);
            }
        }

        int port() {
            return server.actualPort();
        }

        String name() {
            return "eu-west-127.0.0.1-" + port();
        }

        List<Span> spans() {
            return taken.stream().flatMap(part -> part.spans().stream()).toList();
        }

        Set<ByteString> traces() {
            return spans().stream().map(Span::getTraceId).collect(Collectors.toSet());
        }

        void stop() {
            await(server.close());
        }
    }

    Samplers(int count) {
        for (int i = 0; i < count; i++) {
            all.add(new Sampler());
        }
    }

    /// The value of a pool's `directors`.
    static String addresses(List<Sampler> samplers) {
        return samplers.stream()
                .map(each -> "'127.0.0.1:" + each.port() + "'")
                .toList()
                .toString();
    }

    static void answer(HttpServerRequest request, int status, int grpcStatus, byte[] message) {
        var response = request.response()
                .putHeader("content-type", request.getHeader("content-type"))
                .putHeader("access-control-allow-origin", "*");
        if (isGrpc(request)) {
            response.putTrailer("grpc-status", Integer.toString(grpcStatus))
                    .end(Buffer.buffer(ExportBodies.grpc(message, false)));
        } else {
            response.setStatusCode(status).end(Buffer.buffer(message));
        }
    }

    private static boolean isGrpc(HttpServerRequest request) {
        return request.headers().contains("content-type", "application/grpc", true);
    }

    private static byte[] withoutPrefix(byte[] body) {
        return Arrays.copyOfRange(body, 5, body.length);
    }

    static List<Span> spansOf(ExportTraceServiceRequest export) {
        return export.getResourceSpansList().stream()
                .flatMap(resource -> resource.getScopeSpansList().stream())
                .flatMap(scope -> scope.getSpansList().stream())
                .toList();
    }

    /// Fails unless each of the spans was taken once, unchanged, and each trace by one Director.
    void assertWholeTraces(List<Span> sent) {
        var taken = all.stream().flatMap(each -> each.spans().stream()).toList();
        assertThat(taken).hasSameSizeAs(sent);
        assertThat(Set.copyOf(taken).equals(Set.copyOf(sent))).isTrue();
        assertThat(all.stream().flatMap(each -> each.traces().stream())).doesNotHaveDuplicates();
    }

    /// A gateway that splits traces among all of them.
    TestGatewayOptions gateway() {
        return TestGatewayOptions.withPooledBuffers()
                .listener("target: {cluster: eu-west}")
                .clusters("[{name: eu-west, directors: " + addresses(all) + ", " + TraceSplitIT.BALANCING + "}]");
    }

    /// The findings of `usher status` about listeners after the first `exchanges`.
    static List<Finding> findings(TestGateway gateway, int exchanges) {
        gateway.logEntry(exchanges - 1);
        gateway.dataPlane().overview().measureNow();
        return gateway.dataPlane().overview().findings().stream()
                .filter(finding -> finding.subject().listener() != null)
                .toList();
    }

    void refuse(Predicate<Part> parts) {
        for (var sampler : all) {
            sampler.only = parts;
            sampler.otherwise = request -> answer(request, 400, 3, new byte[0]);
        }
    }

    void forget() {
        all.forEach(each -> {
            each.taken.clear();
            each.seen.clear();
        });
    }

    Reply export(TestGateway gateway, ExportFormat format, ExportTraceServiceRequest export, String... headers) {
        return await(startExport(gateway, format, export, headers));
    }

    Future<Reply> startExport(
            TestGateway gateway, ExportFormat format, ExportTraceServiceRequest export, String... headers) {
        var body = switch (format) {
            case GRPC -> ExportBodies.grpc(export.toByteArray(), false);
            case PROTOBUF -> export.toByteArray();
            case JSON -> ExportBodies.json(export);
        };
        return post(gateway, format, format == ExportFormat.GRPC ? GRPC_PATH : "/v1/traces", body, headers);
    }

    /// @param headers names and values in turn
    Future<Reply> post(TestGateway gateway, ExportFormat format, String path, byte[] body, String... headers) {
        boolean grpc = format == ExportFormat.GRPC;
        var type =
                grpc ? "application/grpc" : format == ExportFormat.JSON ? "application/json" : "application/x-protobuf";
        var client = vertx.createHttpClient(new HttpClientOptions()
                .setProtocolVersion(grpc ? HttpVersion.HTTP_2 : version)
                .setHttp2ClearTextUpgrade(false));
        return client.request(HttpMethod.POST, gateway.port(), "127.0.0.1", path)
                .compose(request -> {
                    request.putHeader("content-type", type).setChunked(grpc);
                    for (int i = 0; i < headers.length; i += 2) {
                        request.putHeader(headers[i], headers[i + 1]);
                    }
                    request.end(Buffer.buffer(body));
                    return request.response()
                            .compose(response -> response.body().map(bytes -> {
                                var fields = MultiMap.caseInsensitiveMultiMap()
                                        .addAll(response.headers())
                                        .addAll(response.trailers());
                                int status = grpc ? Integer.parseInt(fields.get("grpc-status")) : response.statusCode();
                                return new Reply(status, fields, bytes.getBytes());
                            }));
                })
                .eventually(client::close);
    }

    static <T> T await(Future<T> future) {
        return future.toCompletionStage()
                .toCompletableFuture()
                .orTimeout(60, TimeUnit.SECONDS)
                .join();
    }

    @Override
    public void close() {
        await(vertx.close());
    }
}
