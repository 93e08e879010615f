package dev.usher.gateway.data.relay.http.exportsplit;

import static dev.usher.gateway.data.relay.exportsplit.ExportFormat.GRPC;
import static dev.usher.gateway.data.relay.exportsplit.ExportFormat.PROTOBUF;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.data.director.DirectorHealth;
import dev.usher.gateway.data.relay.exportsplit.ExportFormat;
import dev.usher.gateway.testkit.ConnectionFaults;
import dev.usher.gateway.testkit.RawHttp2Connection;
import dev.usher.gateway.testkit.ScaledTicker;
import dev.usher.gateway.testkit.TestGateway;
import dev.usher.gateway.testkit.TestGatewayOptions;
import dev.usher.gateway.testkit.traces.TraceBatches;
import io.opentelemetry.proto.collector.trace.v1.ExportTracePartialSuccess;
import io.opentelemetry.proto.collector.trace.v1.ExportTraceServiceRequest;
import io.opentelemetry.proto.collector.trace.v1.ExportTraceServiceResponse;
import io.opentelemetry.proto.trace.v1.Span;
import io.vertx.core.http.HttpServerRequest;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/// What becomes of the parts of a trace export when Directors fail, refuse or are drained.
class TraceFailuresIT {
    private final Samplers samplers = new Samplers(4);
    private final Samplers.Sampler odd = samplers.all.getFirst();

    /// The rankings depend on the ports. With 200 traces, each pair of a Director and a successor gets some.
    private final ExportTraceServiceRequest export = TraceBatches.realistic(new Random(1), 1000);

    private final List<Span> spans = Samplers.spansOf(export);
    private final ScaledTicker time = new ScaledTicker(1);

    @AfterEach
    void stop() {
        samplers.close();
    }

    @ParameterizedTest
    @CsvSource({
        "GRPC, close",
        "PROTOBUF, close",
        "GRPC, fail",
        "PROTOBUF, fail",
        "GRPC, error",
        "PROTOBUF, error",
        "GRPC, down",
        "PROTOBUF, hang"
    })
    void theSpansOfAFailedDirectorGoWhereTheirTracesGoWithoutIt(ExportFormat format, String fault) {
        odd.otherwise = request -> {
            switch (fault) {
                case "close" -> request.connection().close();
                case "fail" -> Samplers.answer(request, 502, 10, new byte[0]);
                case "error" -> Samplers.answer(request, 500, 13, new byte[0]);
                default -> {}
            }
        };
        try (var gateway = start("", samplers.all)) {
            var reply = samplers.startExport(gateway, format, export);
            ConnectionFaults.await(
                    "all have their parts", () -> samplers.all.stream().noneMatch(each -> each.seen.isEmpty()));
            if (fault.equals("down")) {
                assertThat(gateway.markDown(odd.name(), RejectionCause.DIRECTOR_RESET))
                        .isOne();
            } else if (fault.equals("hang")) {
                ConnectionFaults.await(
                        "the others have answered",
                        () -> samplers.all.stream()
                                .skip(1)
                                .allMatch(each ->
                                        gateway.directorState(each.name()).inFlight() == 0));
                time.skip(Duration.ofSeconds(5));
            }

            assertThat(Samplers.await(reply).status()).isEqualTo(format == GRPC ? 0 : 200);
            samplers.assertWholeTraces(spans);
            // After an internal error the Director gets the share of each successor once more.
            assertThat(gateway.logEntry(0).retries()).isEqualTo(fault.equals("error") ? 4 : 1);
            assertThat(metric(gateway, "delivered")).isEqualTo(spans.size());
            assertThat(metric(gateway, "possibly_duplicated"))
                    .isEqualTo(odd.seen.getFirst().spans().size() * (fault.equals("error") ? 2 : 1));
            var moved = samplers.all.stream().map(Samplers.Sampler::traces).toList();
            samplers.forget();
            gateway.setHealth(odd.name(), DirectorHealth.DOWN);
            samplers.export(gateway, format, export);
            assertThat(samplers.all).map(Samplers.Sampler::traces).isEqualTo(moved);
        }
    }

    @Test
    void directorsThatRefuseConnectionsCauseNoDuplicatesAndMoveOnlyTheirShares() {
        try (var gateway = start("", samplers.all)) {
            samplers.export(gateway, PROTOBUF, export);
            var before = samplers.all.getLast().traces();
            samplers.forget();
            samplers.all.subList(0, 2).forEach(Samplers.Sampler::stop);

            assertThat(samplers.export(gateway, GRPC, export).status()).isZero();
            samplers.assertWholeTraces(spans);
            assertThat(samplers.all.getLast().traces()).containsAll(before);
            assertThat(metric(gateway, "possibly_duplicated")).isZero();
        }
    }

    @Test
    void aDirectorThatClosesAReusedConnectionKeepsItsTraces() {
        try (var gateway = options("", samplers.all).eventLoops(1).start()) {
            samplers.export(gateway, PROTOBUF, export);
            var before = odd.traces();
            samplers.forget();
            odd.otherwise = request -> {
                odd.otherwise = null;
                request.connection().close();
            };

            assertThat(samplers.export(gateway, PROTOBUF, export).status()).isEqualTo(200);
            assertThat(odd.traces()).isEqualTo(before);
        }
    }

    @ParameterizedTest
    @CsvSource({"GRPC, 0, 14, 14", "PROTOBUF, 503, 0, 503", "JSON, 429, 0, 429"})
    void aThrottledPartStaysAndTheSenderRepeatsTheExport(
            ExportFormat format, int status, int grpcStatus, int expected) {
        odd.otherwise = request -> {
            request.response().putHeader("retry-after", "7");
            Samplers.answer(request, status, grpcStatus, new byte[0]);
        };
        try (var gateway = start("", samplers.all)) {
            var reply = samplers.export(gateway, format, export);

            assertThat(reply.status()).isEqualTo(expected);
            assertThat(reply.headers().get("retry-after")).isEqualTo("7");
            assertThat(samplers.all).allMatch(each -> each.seen.size() == 1);
            assertThat(gateway.logEntry(0).director()).hasToString(odd.name());
            assertThat(metric(gateway, "undelivered"))
                    .isPositive()
                    .isEqualTo(spans.size() - metric(gateway, "delivered"));
            assertThat(metric(gateway, "possibly_duplicated")).isEqualTo(metric(gateway, "delivered"));
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"GRPC", "PROTOBUF"})
    void refusalsAndPartialSuccessesAreAddedUp(ExportFormat format) throws IOException {
        odd.otherwise = request -> Samplers.answer(request, 400, 3, new byte[0]);
        var partial = ExportTraceServiceResponse.newBuilder()
                .setPartialSuccess(ExportTracePartialSuccess.newBuilder()
                        .setRejectedSpans(2)
                        .setErrorMessage("too old"));
        samplers.all.getLast().otherwise =
                request -> Samplers.answer(request, 200, 0, partial.build().toByteArray());
        try (var gateway = start("", samplers.all)) {
            var reply = samplers.export(gateway, format, export);

            int rejected = odd.seen.getFirst().spans().size() + 2;
            assertThat(reply.status()).isEqualTo(format == GRPC ? 0 : 200);
            assertThat(reply.headers().get("access-control-allow-origin")).isEqualTo("*");
            assertThat(reply.response(format).getPartialSuccess().getRejectedSpans())
                    .isEqualTo(rejected);
            assertThat(reply.response(format).getPartialSuccess().getErrorMessage())
                    .contains("too old", "a Director answered");
            assertThat(gateway.logEntry(0).detail()).contains(rejected + " not taken");
            assertThat(metric(gateway, "rejected")).isEqualTo(rejected);

            samplers.all.forEach(each -> each.otherwise = request -> Samplers.answer(request, 404, 12, new byte[0]));
            assertThat(samplers.export(gateway, format, export).status()).isEqualTo(format == GRPC ? 12 : 404);
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"GRPC", "PROTOBUF"})
    void spansThatAnOverlongAnswerRejectsAreCounted(ExportFormat format) throws IOException {
        var partial = ExportTraceServiceResponse.newBuilder()
                .setPartialSuccess(ExportTracePartialSuccess.newBuilder()
                        .setRejectedSpans(2)
                        .setErrorMessage("too old; ".repeat(10_000)));
        odd.otherwise =
                request -> Samplers.answer(request, 200, 0, partial.build().toByteArray());
        try (var gateway = start("", samplers.all)) {
            var reply = samplers.export(gateway, format, export);

            assertThat(reply.response(format).getPartialSuccess().getRejectedSpans())
                    .isEqualTo(2);
            assertThat(gateway.logEntry(0).detail()).contains("2 not taken");
            assertThat(metric(gateway, "rejected")).isEqualTo(2);
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"GRPC", "PROTOBUF"})
    void noSpanGoesToAThirdDirectorAfterTwoHaveFailedWithIt(ExportFormat format) {
        samplers.all.forEach(each -> each.otherwise = request -> Samplers.answer(request, 504, 4, new byte[0]));
        try (var gateway = start("", samplers.all)) {
            assertThat(samplers.export(gateway, format, export).status()).isEqualTo(format == GRPC ? 14 : 502);

            var seen = samplers.all.stream().flatMap(each -> each.seen.stream()).flatMap(part -> part.spans().stream());
            assertThat(seen).hasSize(2 * spans.size());
            assertThat(metric(gateway, "undelivered")).isEqualTo(spans.size());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", ", " + TraceSplitIT.BALANCING})
    void theExportThatFindsAnOutageGoesToTheFallback(String balancing) {
        var spare = "{name: spare, directors: " + Samplers.addresses(samplers.all.subList(2, 4)) + balancing + "}";
        try (var gateway = start(spare, samplers.all.subList(0, 2))) {
            samplers.all.subList(0, 2).forEach(Samplers.Sampler::stop);

            assertThat(samplers.export(gateway, GRPC, export).status()).isZero();
            samplers.assertWholeTraces(spans);
            assertThat(gateway.logEntry(0).cluster()).hasToString("spare");
        }
    }

    @Test
    void aDirectorThatKeepsThrottlingKeepsItsTraces() {
        odd.otherwise = request -> Samplers.answer(request, 503, 14, new byte[0]);
        try (var gateway = start("", samplers.all)) {
            for (int i = 0; i < 8; i++) {
                assertThat(samplers.export(gateway, PROTOBUF, export).status()).isEqualTo(503);
            }

            assertThat(gateway.ejected()).isEmpty();
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"GRPC", "PROTOBUF"})
    void aDirectorWhosePartsAllMoveIsNamedAndEjected(ExportFormat format) {
        odd.otherwise = request -> Samplers.answer(request, 500, 13, new byte[0]);
        try (var gateway = start("", samplers.all)) {
            for (int i = 0; i < 5; i++) {
                samplers.export(gateway, format, export);
            }

            assertThat(gateway.logEntry(0).detail()).contains("sent again after " + odd.name() + ": answered ");
            assertThat(gateway.ejected()).containsExactly(gateway.directorState(odd.name()));
        }
    }

    @Test
    void aSenderThatLeavesEndsItsParts() throws IOException {
        samplers.all.forEach(each -> each.otherwise = _ -> {});
        try (var gateway = start("", samplers.all);
                var client = RawHttp2Connection.connect(gateway.port())) {
            client.request(1, "POST", "/v1/traces", false, "content-type: application/json")
                    .data(1, "{\"resourceSpans\":[{\"scopeSpans\":[{\"spans\":[{},{}]}]}]}", true);
            ConnectionFaults.await(
                    "a part is sent", () -> samplers.all.stream().anyMatch(each -> !each.seen.isEmpty()));
            client.reset(1, 8);

            gateway.awaitIdle();
            assertThat(gateway.logEntry(0).detail()).isEqualTo("client disconnected");
            assertThat(List.of(metric(gateway, "undelivered"), metric(gateway, "possibly_duplicated")))
                    .containsOnly(2);
        }
    }

    @Test
    void aDrainFinishesItsPartAndThenLingers() {
        var waiting = new CompletableFuture<HttpServerRequest>();
        odd.otherwise = waiting::complete;
        try (var gateway = start("", samplers.all)) {
            var reply = samplers.startExport(gateway, GRPC, export);
            ConnectionFaults.await("the part has arrived", waiting::isDone);
            gateway.drain(odd.name(), Duration.ofMinutes(1));
            Samplers.answer(waiting.join(), 200, 0, new byte[0]);
            assertThat(Samplers.await(reply).status()).isZero();
            samplers.forget();

            assertThat(samplers.export(gateway, GRPC, export).status()).isZero();
            samplers.assertWholeTraces(spans);
            assertThat(odd.seen).isEmpty();
            assertThat(metric(gateway, "possibly_duplicated")).isZero();
            assertThat(gateway.endedDrains()).isZero();
            assertThat(gateway.directorState(odd.name()).awaitedByDrain(time.nanos()))
                    .isOne();
            time.skip(Duration.ofSeconds(35));
            ConnectionFaults.await("the drain ends", () -> gateway.endedDrains() == 1);
        }
    }

    @Test
    void theDeadlineOfADrainEndsItsLinger() {
        try (var gateway = start("", samplers.all)) {
            samplers.export(gateway, GRPC, export);
            gateway.drain(odd.name(), Duration.ZERO);

            ConnectionFaults.await("the drain ends", () -> gateway.endedDrains() == 1);
            assertThat(gateway.directorState(odd.name()).awaitedByDrain(time.nanos()))
                    .isZero();
        }
    }

    private static int metric(TestGateway gateway, String part) {
        return gateway.metrics()
                .lines()
                .filter(line -> line.startsWith("usher_trace_spans") && line.matches(".*[_\"]" + part + "[_\"].*"))
                .mapToInt(line -> (int) Double.parseDouble(line.substring(line.lastIndexOf(' '))))
                .sum();
    }

    /// @param spare the cluster of the fallback; empty for none
    private TestGateway start(String spare, List<Samplers.Sampler> directors) {
        return options(spare, directors).start();
    }

    private TestGatewayOptions options(String spare, List<Samplers.Sampler> directors) {
        return TestGatewayOptions.withPooledBuffers()
                .ticker(time)
                .listener("target: {cluster: eu-west" + (spare.isEmpty() ? "}" : ", fallback: {cluster: spare}}"))
                .clusters("[{name: eu-west, directors: %s, %s}, %s]"
                        .formatted(Samplers.addresses(directors), TraceSplitIT.BALANCING, spare));
    }
}
