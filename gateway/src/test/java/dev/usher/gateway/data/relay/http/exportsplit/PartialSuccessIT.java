package dev.usher.gateway.data.relay.http.exportsplit;

import static dev.usher.gateway.data.relay.exportsplit.ExportFormat.GRPC;
import static dev.usher.gateway.data.relay.exportsplit.ExportFormat.JSON;
import static dev.usher.gateway.data.relay.exportsplit.ExportFormat.PROTOBUF;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.core.verdict.Finding;
import dev.usher.gateway.core.verdict.ListenerLastMinute;
import dev.usher.gateway.core.verdict.SenderTrouble;
import dev.usher.gateway.data.relay.exportsplit.ExportFormat;
import dev.usher.gateway.testkit.TestGateway;
import dev.usher.gateway.testkit.TestGatewayOptions;
import dev.usher.gateway.testkit.traces.ExportBodies;
import io.opentelemetry.proto.collector.trace.v1.ExportTracePartialSuccess;
import io.opentelemetry.proto.collector.trace.v1.ExportTraceServiceResponse;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpVersion;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/// A Director answers OTLP exports with a partial success, in a cluster that passes them on whole.
class PartialSuccessIT {
    private static final String KEY = "the-key-of-the-shop";
    private static final byte[] EXPORT = {0x0a, 0};

    @AutoClose
    private final Samplers directors = new Samplers(1);

    private int exchanges;

    @Test
    void rejectedRecordsAreLostInEveryFormatAndTheAnswerIsUnchanged() {
        try (var gateway = start("")) {
            for (var version : List.of(HttpVersion.HTTP_1_1, HttpVersion.HTTP_2)) {
                directors.version = version;
                for (var format : ExportFormat.values()) {
                    export(gateway, format, answer(format, 3, "too old"), false);
                    export(gateway, format, answer(format, 3, "too old"), true);
                }
            }

            assertThat(Samplers.findings(gateway, exchanges)).singleElement().satisfies(finding -> {
                assertThat(finding.state()).isEqualTo(Finding.State.LOSING);
                assertThat(finding.subject().code()).isEqualTo("records_rejected");
                assertThat(finding.subject().sender()).isEqualTo("127.0.0.1");
                assertThat(finding.circumstances().quote()).isEqualTo("too old");
                assertThat(finding.text()).contains("losing records of", "(12 in the last minute)");
            });
            assertThat(gateway.dataPlane().overview().listeners())
                    .flatMap(ListenerLastMinute::pairs)
                    .flatMap(SenderTrouble::of)
                    .map(SenderTrouble::verb)
                    .containsExactly("lost records of");
            assertThat(gateway.metrics())
                    .containsPattern("usher_otlp_records_rejected_total\\{.*} 36.0")
                    .containsPattern("usher_request_outcomes_total\\{.*\"lost\".*} 12.0");
            assertThat(gateway.logEntry(0).detail()).isEqualTo("answered with partial_success: 3 records rejected");
        }
    }

    @Test
    void theStatusNamesTheTenantAndQuotesOneShortLineWithoutItsToken() {
        var access = """
                , services: {default: {path_prefix: /otlp/v1/traces}}, access: {tokens: {enabled: true, list: [
                  {name: a, digest: '%s', expires: unlimited, attributes: {tenant: shop}}]}}""".formatted(TestGatewayOptions.digest(KEY));
        var words = "bad\r\n\u001b" + KEY + " " + "x".repeat(20_000);
        try (var gateway = start(access)) {
            export(gateway, PROTOBUF, "/", answer(PROTOBUF, 1, words), false);

            var finding = Samplers.findings(gateway, exchanges).getFirst();
            assertThat(finding.words().cause()).endsWith("reject a part of the records, sent by the tenant shop");
            assertThat(finding.circumstances().quote()).matches("bad \\*+ x+").hasSize(200);
        }
    }

    @Test
    void ordinaryAnswersWarningsAndTheAnswersOfOtherProtocolsAreNoLoss() {
        try (var gateway = start("")) {
            for (var format : ExportFormat.values()) {
                for (boolean gzip : List.of(false, true)) {
                    export(gateway, format, answer(format, 0, ""), gzip);
                    export(gateway, format, answer(format, 0, "this field is deprecated"), gzip);
                }
            }
            export(gateway, PROTOBUF, "\nnot protobuf".getBytes(UTF_8), false);
            export(gateway, PROTOBUF, "/api/v1/read", answer(PROTOBUF, 3, "a series"), false);

            assertThat(Samplers.findings(gateway, exchanges)).isEmpty();
            assertThat(gateway.metrics()).doesNotContain("usher_otlp_records_rejected");
        }
    }

    private TestGateway start(String more) {
        return TestGatewayOptions.withPooledBuffers()
                .listener("target: {cluster: eu-west}")
                .clusters("[{name: eu-west, directors: " + Samplers.addresses(directors.all) + more + "}]")
                .start();
    }

    private static byte[] answer(ExportFormat format, int rejected, String words) {
        var answer = ExportTraceServiceResponse.newBuilder()
                .setPartialSuccess(ExportTracePartialSuccess.newBuilder()
                        .setRejectedSpans(rejected)
                        .setErrorMessage(words))
                .build();
        return format == JSON ? ExportBodies.json(answer) : answer.toByteArray();
    }

    private void export(TestGateway gateway, ExportFormat format, byte[] answer, boolean gzip) {
        export(gateway, format, format == GRPC ? Samplers.GRPC_PATH : "/v1/traces", answer, gzip);
    }

    /// Sends an export that the Director answers with `answer` in two pieces, and checks that the Agent gets it.
    private void export(TestGateway gateway, ExportFormat format, String path, byte[] answer, boolean gzip) {
        var message = gzip ? ExportBodies.gzip(answer) : answer;
        var body = format == GRPC ? ExportBodies.grpc(message, gzip) : message;
        directors.all.getFirst().otherwise = request -> {
            var response = request.response()
                    .setChunked(true)
                    .putHeader("content-type", request.getHeader("content-type"))
                    .putHeader(format == GRPC ? "grpc-encoding" : "content-encoding", gzip ? "gzip" : "identity");
            if (format == GRPC) {
                response.putTrailer("grpc-status", "0");
            }
            var _ = response.write(Buffer.buffer(Arrays.copyOf(body, 1)));
            var _ = response.end(Buffer.buffer(Arrays.copyOfRange(body, 1, body.length)));
        };
        var export = format == GRPC ? ExportBodies.grpc(EXPORT, false) : EXPORT;

        var reply = Samplers.await(directors.post(gateway, format, path, export, "x-api-key", KEY));

        exchanges++;
        assertThat(reply.status()).isEqualTo(format == GRPC ? 0 : 200);
        assertThat(reply.body()).isEqualTo(body);
    }
}
