package dev.usher.gateway.data.relay.http.exportsplit;

import static dev.usher.gateway.data.relay.exportsplit.ExportFormat.GRPC;
import static dev.usher.gateway.data.relay.exportsplit.ExportFormat.JSON;
import static dev.usher.gateway.data.relay.exportsplit.ExportFormat.PROTOBUF;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.core.explain.HypotheticalExchange;
import dev.usher.gateway.core.explain.TraceId;
import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.data.relay.exportsplit.ExportFormat;
import dev.usher.gateway.testkit.ConnectionFaults;
import dev.usher.gateway.testkit.RawClient;
import dev.usher.gateway.testkit.RawHttp2Connection;
import dev.usher.gateway.testkit.StubDirector;
import dev.usher.gateway.testkit.TestGateway;
import dev.usher.gateway.testkit.TestGatewayOptions;
import dev.usher.gateway.testkit.traces.ExportBodies;
import dev.usher.gateway.testkit.traces.TraceBatches;
import io.opentelemetry.proto.collector.trace.v1.ExportTraceServiceRequest;
import io.opentelemetry.proto.trace.v1.Span;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// What healthy Directors get of trace exports, and what senders get for exports that cannot be split.
@Tag("quick")
class TraceSplitIT {
    static final String BALANCING = "balancing: {policy: consistent_hash, hash_on: trace_id}";

    private final Samplers samplers = new Samplers(4);
    private final ExportTraceServiceRequest export = TraceBatches.realistic(new Random(1), 300);
    private final List<Span> spans = Samplers.spansOf(export);

    @AfterEach
    void stop() {
        samplers.close();
    }

    @Test
    void gatewaysAndFormatsAgreeWhateverTheirZonesAndLoadLimits() {
        var reversed =
                "[{name: eu-west, directors: %s, balancing: {policy: consistent_hash, hash_on: trace_id, slow_start: 1h, hash_load_limit: 100}}]"
                        .formatted(Samplers.addresses(samplers.all.reversed()));
        try (var first = start("");
                var second = options().clusters(reversed).start()) {
            assertThat(samplers.export(first, PROTOBUF, export).status()).isEqualTo(200);
            samplers.assertWholeTraces(spans);
            var traces = samplers.all.stream().map(Samplers.Sampler::traces).toList();
            assertThat(traces).noneMatch(Set::isEmpty);
            samplers.forget();

            assertThat(samplers.export(second, GRPC, export).status()).isZero();
            samplers.assertWholeTraces(spans);
            assertThat(samplers.all).map(Samplers.Sampler::traces).isEqualTo(traces);
            samplers.forget();

            assertThat(samplers.export(second, JSON, export).status()).isEqualTo(200);
            for (int i = 0; i < traces.size(); i++) {
                var json = new String(samplers.all.get(i).taken.getFirst().body(), StandardCharsets.UTF_8);
                for (var span : spans) {
                    var id = HexFormat.of().formatHex(span.getSpanId().toByteArray());
                    assertThat(json.contains(id)).isEqualTo(traces.get(i).contains(span.getTraceId()));
                }
            }
            assertThat(first.logEntry(0).detail()).isEqualTo("300 spans in 4 parts");
            assertThat(first.logEntries()).hasSize(1);
            assertThat(first.metrics()).containsPattern("usher_trace_spans_total\\{.*\"delivered\"} 300.0");
        }
    }

    @Test
    void explainNamesTheDirectorOfATrace() {
        try (var gateway = start("")) {
            samplers.export(gateway, PROTOBUF, export);
            for (var sampler : samplers.all) {
                var id = HexFormat.of()
                        .formatHex(sampler.traces().iterator().next().toByteArray());
                var asked = new HypotheticalExchange(
                        TestGateway.LISTENER,
                        IpAddress.v4(1),
                        "a",
                        "/v1/traces",
                        List.of(),
                        null,
                        "POST",
                        TraceId.parse(id),
                        Map.of());

                var explanation = gateway.dataPlane().explainer().explain(asked).join();
                assertThat(explanation.exchange().director()).hasToString(sampler.name());
                assertThat(explanation.stages().getLast().detail()).endsWith("by trace id");
            }
            assertThat(gateway.explain("/v1/traces").stages().getLast().detail())
                    .isEqualTo("split by trace id among 4 Directors");
            assertThat(gateway.explain("/v1/logs").stages().getLast().detail()).endsWith("by least_requests");
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"GRPC", "PROTOBUF"})
    void partsGetTheServicesPathHeadersCompressionAndSize(ExportFormat format) {
        var large = TraceBatches.realistic(new Random(2), 2000);
        var gzip = ExportBodies.gzip(large.toByteArray());
        for (boolean compresses : List.of(false, true)) {
            samplers.forget();
            try (var gateway = start(", services: {default: {path_prefix: /otlp, headers: {set: {X-Tenant: acme}},"
                    + " traces: {part_size: 64KiB, gzip: " + compresses + "}}}")) {
                var reply = Samplers.await(
                        format == GRPC
                                ? samplers.post(
                                        gateway,
                                        GRPC,
                                        Samplers.GRPC_PATH,
                                        ExportBodies.grpc(gzip, true),
                                        "grpc-encoding",
                                        "gzip")
                                : samplers.post(
                                        gateway,
                                        PROTOBUF,
                                        "/v1/traces?a=1",
                                        gzip,
                                        "content-encoding",
                                        "gzip",
                                        "x-tenant",
                                        "forged"));

                assertThat(reply.status()).isEqualTo(format == GRPC ? 0 : 200);
                assertThat(reply.headers().get("access-control-allow-origin")).isEqualTo("*");
                samplers.assertWholeTraces(Samplers.spansOf(large));
                assertThat(samplers.all.getFirst().taken).hasSizeGreaterThan(1).allSatisfy(part -> {
                    assertThat(part.body().length).isLessThanOrEqualTo(64 << 10);
                    assertThat(part.path()).isEqualTo(format == GRPC ? Samplers.GRPC_PATH : "/otlp/v1/traces?a=1");
                    assertThat(part.headers().getAll("x-tenant")).containsExactly("acme");
                    assertThat(part.headers().contains(format == GRPC ? "grpc-encoding" : "content-encoding"))
                            .isEqualTo(compresses);
                });
            }
        }
    }

    @Test
    void otherSignalsAreBalancedByLoad() {
        try (var gateway = start("")) {
            for (int i = 0; i < 80; i++) {
                Samplers.await(samplers.post(gateway, PROTOBUF, "/v1/logs", new byte[] {1}));
            }
            assertThat(samplers.all).allMatch(each -> !each.taken.isEmpty());
        }
    }

    @Test
    void aChunkedExportThatExpectsContinueIsFollowedByTheNextRequest() throws IOException {
        var json = "{\"resourceSpans\":[{\"scopeSpans\":[{\"spans\":[{\"traceId\":\"" + "ab".repeat(16) + "\"}]}]}]}";
        samplers.refuse(part -> part.body().length == 1);
        var head = "POST //v1/traces/ HTTP/1.1\r\nHost: a\r\nContent-Type: application/json; charset=utf-8\r\n";
        try (var gateway = start("");
                var client = RawClient.connect(gateway.port())) {
            client.send(head + "Expect: 100-continue\r\nTransfer-Encoding: chunked\r\n\r\n");
            assertThat(client.reply().status()).isEqualTo(100);
            client.send(Integer.toHexString(json.length()) + "\r\n" + json + "\r\n0\r\n\r\n" + head
                    + "Content-Length: 1\r\n\r\n{" + head + "Content-Length: " + json.length() + "\r\n\r\n" + json);

            assertThat(List.of(
                            client.reply().status(),
                            client.reply().status(),
                            client.reply().status()))
                    .containsExactly(200, 400, 200);
            assertThat(samplers.all).map(each -> each.taken.size()).containsOnly(0, 2);
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"GRPC", "PROTOBUF"})
    void anExportThatNeitherGatewayNorDirectorCanReadIsRefusedWithItsFault(ExportFormat format) {
        boolean grpc = format == GRPC;
        var field = grpc ? "grpc-encoding" : "content-encoding";
        var whole = export.toByteArray();
        samplers.refuse(part -> part.body().length >= whole.length - 1);
        try (var gateway = start(", services: {default: {traces: {export_size: 1MiB}}}")) {
            Function<byte[], Samplers.Reply> plain = body -> send(gateway, format, body, false);

            var truncated = plain.apply(Arrays.copyOf(whole, whole.length - 1));
            assertThat(truncated.status()).isEqualTo(grpc ? 3 : 400);
            assertThat(truncated.text()).contains("export_malformed", "at byte");
            assertThat(plain.apply(new byte[(1 << 20) + 1]).status()).isEqualTo(grpc ? 8 : 413);
            var bomb = send(gateway, format, ExportBodies.gzip(new byte[64 << 20]), true, field, "gzip");
            assertThat(bomb.status()).isEqualTo(grpc ? 8 : 413);
            assertThat(bomb.text()).contains("export_too_large", "1048576");
            var unknown = send(gateway, format, whole, true, field, "br");
            assertThat(unknown.status()).isEqualTo(grpc ? 12 : 415);
            assertThat(unknown.text()).contains("export_unsupported", "zstd");
            assertThat(send(
                                    gateway,
                                    format,
                                    whole,
                                    false,
                                    "content-type",
                                    grpc ? "application/grpc+json" : "text/plain")
                            .status())
                    .isEqualTo(grpc ? 12 : 415);
            assertThat(samplers.all).map(each -> each.seen.size()).containsOnly(0, 3);
            assertThat(plain.apply(whole).status()).isEqualTo(grpc ? 0 : 200);
        }
    }

    @Test
    void callsThatOnlyAnnounceLargeExportsHoldLittleMemoryAndAreEnded() throws IOException {
        try (var gateway = TestGatewayOptions.withPooledBuffers()
                        .listener("timeouts: {body: 1s}, target: {cluster: eu-west}")
                        .bufferBytes(16 << 20)
                        .clusters(pool(""))
                        .start();
                var client = RawHttp2Connection.connect(gateway.port())) {
            for (int id = 1; id < 200; id += 2) {
                client.request(id, "POST", Samplers.GRPC_PATH, false, "content-type: application/grpc")
                        .data(id, "\0\0\40\0\0", false);
            }

            ConnectionFaults.await(
                    "the calls are ended", () -> gateway.logEntries().size() == 100);
            assertThat(gateway.logEntries()).allMatch(entry -> entry.cause() == RejectionCause.SLOW_CLIENT);
        }
    }

    @Test
    void whatADirectorWouldTakeForAnExportIsSplitOrRefused() {
        try (var gateway = start(", services: {default: {path_prefix: /v1}}")) {
            var body = export.toByteArray();
            samplers.refuse(part -> part.path().endsWith(Samplers.GRPC_PATH));
            var grpcWeb =
                    samplers.post(gateway, PROTOBUF, Samplers.GRPC_PATH, body, "content-type", "application/grpc-web");

            assertThat(Samplers.await(grpcWeb).status()).isEqualTo(415);
            assertThat(Samplers.await(samplers.post(gateway, PROTOBUF, "/traces", body))
                            .status())
                    .isEqualTo(200);
            assertThat(samplers.all).allMatch(each -> each.taken.size() == 1);
        }
    }

    @Test
    void aCopyIsSplitAtItsOwnCluster() {
        try (var original = StubDirector.answering("d");
                var gateway = TestGatewayOptions.withPooledBuffers()
                        .listener("target: {cluster: main, copy_to: {cluster: eu-west}}")
                        .clusters(pool("").replace(
                                        "[{name",
                                        "[{name: main, directors: ['127.0.0.1:" + original.port() + "']}, {name"))
                        .start()) {
            assertThat(samplers.export(gateway, PROTOBUF, export).status()).isEqualTo(200);

            ConnectionFaults.await(
                    "the copy is counted", () -> gateway.metrics().matches("(?s).*\"copied\"[^\n]* 1.0\n.*"));
            samplers.assertWholeTraces(spans);
            assertThat(original.received()).hasSize(1);
        }
    }

    private Samplers.Reply send(
            TestGateway gateway, ExportFormat format, byte[] body, boolean compressed, String... headers) {
        return Samplers.await(
                format == GRPC
                        ? samplers.post(
                                gateway, format, Samplers.GRPC_PATH, ExportBodies.grpc(body, compressed), headers)
                        : samplers.post(gateway, format, "/v1/traces", body, headers));
    }

    private TestGateway start(String more) {
        return options().clusters(pool(more)).start();
    }

    private String pool(String more) {
        return "[{name: eu-west, directors: " + Samplers.addresses(samplers.all) + ", " + BALANCING + more + "}]";
    }

    private static TestGatewayOptions options() {
        return TestGatewayOptions.withPooledBuffers().listener("target: {cluster: eu-west}");
    }
}
