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
import dev.usher.gateway.testkit.RawClient;
import dev.usher.gateway.testkit.traces.ExportBodies;
import dev.usher.gateway.testkit.traces.TraceBatches;
import io.opentelemetry.proto.collector.trace.v1.ExportTraceServiceRequest;
import java.io.IOException;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Exports that a sampler takes are not refused for their form.
class UnusualExportsIT {

    private final Samplers samplers = new Samplers(3);
    private final ExportTraceServiceRequest export = TraceBatches.realistic(new Random(1), 300);

    @AfterEach
    void stop() {
        samplers.close();
    }

    @Test
    void theRegisteredTypeOfProtobufIsSplit() {
        try (var gateway = samplers.gateway().start()) {
            var reply = samplers.export(gateway, PROTOBUF, export, "content-type", "application/protobuf");

            assertThat(reply.status()).isEqualTo(200);
            assertThat(gateway.logEntry(0).detail()).isEqualTo("300 spans in 3 parts");
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Content-Type: application/x-protobuf",
                "content-type: Application/Protobuf; a=\"b,c\", application/x-protobuf",
                "Content-Encoding: GZIP",
                "Content-Encoding: identity, x-gzip,"
            })
    void aFieldThatSaysTheSameAgainChangesNothing(String line) throws IOException {
        var body = ExportBodies.gzip(export.toByteArray());
        try (var gateway = samplers.gateway().start();
                var sender = RawClient.connect(gateway.port())) {
            sender.send(
                    "POST /v1/traces HTTP/1.1\r\nHost: a\r\nContent-Type: application/x-protobuf\r\n",
                    "Content-Encoding: gzip\r\n",
                    line + "\r\nContent-Length: " + body.length + "\r\n\r\n");
            sender.socket().getOutputStream().write(body);

            assertThat(sender.reply().status()).isEqualTo(200);
            assertThat(gateway.logEntry(0).detail()).isEqualTo("300 spans in 3 parts");
            samplers.assertWholeTraces(Samplers.spansOf(export));
        }
    }

    @Test
    void aTraceIdInBase64HasTheDirectorOfTheSameIdInProtobuf() {
        try (var gateway = samplers.gateway().start()) {
            samplers.export(gateway, PROTOBUF, export);
            var own = samplers.all.stream().map(Samplers.Sampler::traces).toList();
            for (var encoder :
                    List.of(Base64.getEncoder(), Base64.getUrlEncoder().withoutPadding())) {
                samplers.forget();
                var json = Pattern.compile("(?<=\"traceId\":\")\\w{32}")
                        .matcher(new String(ExportBodies.json(export), UTF_8))
                        .replaceAll(id -> encoder.encodeToString(HexFormat.of().parseHex(id.group())));

                Samplers.await(samplers.post(gateway, JSON, "/v1/traces", json.getBytes(UTF_8)));

                assertThat(samplers.all)
                        .zipSatisfy(
                                own,
                                (sampler, ids) -> assertThat(new String(
                                                sampler.taken.getFirst().body(), UTF_8))
                                        .contains(ids.stream()
                                                .map(id -> encoder.encodeToString(id.toByteArray()))
                                                .toList()));
            }
        }
    }

    @Test
    void aSamplerAnswersAnExportWithoutSpans() {
        try (var gateway = samplers.gateway().start()) {
            for (var format : ExportFormat.values()) {
                var reply = samplers.export(gateway, format, ExportTraceServiceRequest.getDefaultInstance());

                assertThat(reply.status()).isEqualTo(format == GRPC ? 0 : 200);
                assertThat(reply.headers().get("access-control-allow-origin")).isEqualTo("*");
            }
            assertThat(Samplers.findings(gateway, 3)).map(Finding::state).doesNotContain(Finding.State.LOSING);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "PROTOBUF, content-encoding, br",
        "GRPC, grpc-encoding, br",
        "JSON, content-type, text/plain",
        "JSON, digest, a"
    })
    void whatTheGatewayCannotReadReachesOneSamplerUnchangedAndIsReported(
            ExportFormat format, String field, String value) {
        var body = "{} and more".getBytes(UTF_8);
        try (var gateway = samplers.gateway().start()) {
            var reply = format == GRPC
                    ? samplers.post(gateway, GRPC, Samplers.GRPC_PATH, ExportBodies.grpc(body, true), field, value)
                    : samplers.post(gateway, format, "/v1/traces", body, field, value);

            assertThat(Samplers.await(reply).status()).isEqualTo(format == GRPC ? 0 : 200);
            assertThat(samplers.all.stream().flatMap(each -> each.taken.stream()))
                    .singleElement()
                    .satisfies(part -> {
                        assertThat(part.body()).isEqualTo(body);
                        assertThat(part.headers().getAll(field)).containsExactly(value);
                    });
            assertThat(gateway.logEntry(0).detail()).startsWith("not split: ").contains("expected");
            assertThat(gateway.metrics()).containsPattern("usher_trace_exports_not_split_total\\{.*} 1.0");
            assertThat(Samplers.findings(gateway, 1)).singleElement().satisfies(finding -> {
                assertThat(finding.state()).isEqualTo(Finding.State.UPKEEP);
                assertThat(finding.needsAttention()).isFalse();
                assertThat(finding.text()).contains("not splitting");
            });
            assertThat(gateway.dataPlane().overview().listeners())
                    .flatMap(ListenerLastMinute::pairs)
                    .flatMap(SenderTrouble::of)
                    .isEmpty();
        }
    }
}
