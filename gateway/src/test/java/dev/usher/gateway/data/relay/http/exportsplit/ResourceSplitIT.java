package dev.usher.gateway.data.relay.http.exportsplit;

import static dev.usher.gateway.data.relay.exportsplit.ExportFormat.GRPC;
import static dev.usher.gateway.data.relay.exportsplit.ExportFormat.JSON;
import static dev.usher.gateway.data.relay.exportsplit.ExportFormat.PROTOBUF;
import static dev.usher.gateway.data.relay.exportsplit.OtlpSignal.LOGS;
import static dev.usher.gateway.data.relay.exportsplit.OtlpSignal.METRICS;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import dev.usher.gateway.core.explain.HypotheticalExchange;
import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.data.director.DirectorHealth;
import dev.usher.gateway.data.relay.exportsplit.ExportFormat;
import dev.usher.gateway.data.relay.exportsplit.OtlpSignal;
import dev.usher.gateway.data.relay.exportsplit.ResourceKeys;
import dev.usher.gateway.testkit.ConnectionFaults;
import dev.usher.gateway.testkit.RawHttp2Connection;
import dev.usher.gateway.testkit.ScaledTicker;
import dev.usher.gateway.testkit.TestGateway;
import dev.usher.gateway.testkit.TestGatewayOptions;
import dev.usher.gateway.testkit.traces.ExportBodies;
import dev.usher.gateway.testkit.traces.ResourceExports;
import io.opentelemetry.proto.collector.metrics.v1.ExportMetricsPartialSuccess;
import io.opentelemetry.proto.collector.metrics.v1.ExportMetricsServiceResponse;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Exports of logs, metrics and traces pass through a gateway with `hash_on: resource:service.name`.
class ResourceSplitIT {
    private static final String BALANCING = "balancing: {policy: consistent_hash, hash_on: 'resource:service.name'}";
    private static final Pattern SERVICE = Pattern.compile("(service-\\d+)");

    /// The rankings depend on the ports. With so many services, each Director gets some.
    private static final int SERVICES = 200;

    private static final int RECORDS = 3;

    private final Samplers directors = new Samplers(3);
    private final Samplers.Sampler odd = directors.all.getFirst();
    private final Message metrics = ResourceExports.ofServices(METRICS, SERVICES, RECORDS);
    private final ScaledTicker time = new ScaledTicker(1);

    @AfterEach
    void stop() {
        directors.close();
    }

    @Test
    void aServiceReachesOneDirectorByEverySignalFormatAndGateway() {
        try (var first = start("");
                var second = start("")) {
            export(first, METRICS, PROTOBUF, metrics);
            var shares = shares();
            assertEachResourceOnce(METRICS, metrics);
            assertThat(shares).noneMatch(Set::isEmpty);

            for (var signal : OtlpSignal.values()) {
                for (var format : ExportFormat.values()) {
                    directors.forget();
                    var export = ResourceExports.ofServices(signal, SERVICES, RECORDS);

                    assertThat(export(second, signal, format, export).status()).isEqualTo(format == GRPC ? 0 : 200);
                    assertThat(shares()).as("%s by %s", signal, format).isEqualTo(shares);
                    if (format != JSON) {
                        assertEachResourceOnce(signal, export);
                    }
                }
            }
            assertThat(first.logEntry(0).detail()).isEqualTo("200 resources in 3 parts");
            assertThat(metric(first, "usher_otlp_resources_total", "\"delivered"))
                    .isEqualTo(SERVICES);
            assertThat(first.metrics()).doesNotContain("usher_trace_");
            for (int i = 0; i < shares.size(); i++) {
                assertThat(explain(first, shares.get(i).iterator().next()))
                        .isEqualTo(directors.all.get(i).name());
            }
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"GRPC", "PROTOBUF"})
    void anExportForOneDirectorKeepsItsBytesAndItsCompressionAlsoWhenItMoves(ExportFormat format) {
        var message = ResourceExports.ofServices(LOGS, 1, RECORDS).toByteArray();
        var body = format == GRPC ? ExportBodies.grpc(ExportBodies.gzip(message), true) : ExportBodies.gzip(message);
        var field = format == GRPC ? "grpc-encoding" : "content-encoding";
        try (var gateway = start("")) {
            var owner = directorOf(gateway, "service-0");
            owner.otherwise = request -> Samplers.answer(request, 502, 10, new byte[0]);

            var reply = Samplers.await(directors.post(gateway, format, path(LOGS, format), body, field, "gzip"));

            assertThat(reply.status()).isEqualTo(format == GRPC ? 0 : 200);
            assertThat(owner.seen).hasSize(1);
            assertThat(directors.all.stream().flatMap(each -> each.seen.stream()))
                    .hasSize(2)
                    .allSatisfy(part -> {
                        assertThat(part.headers().get(field)).isEqualTo("gzip");
                        assertThat(part.body()).isEqualTo(message);
                    });
            assertThat(gateway.logEntry(0).detail()).startsWith("1 resource in 1 part; sent again after");
            assertThat(metric(gateway, "usher_otlp_resources_total", "")).isOne();
        }
    }

    @Test
    void aResourceAbovePartSizeTravelsAloneAndUncut() {
        var export = ResourceExports.ofServices(LOGS, 4, 10_000);
        try (var gateway = start(", services: {default: {traces: {part_size: 64KiB}}}")) {
            assertThat(export(gateway, LOGS, PROTOBUF, export).status()).isEqualTo(200);

            assertEachResourceOnce(LOGS, export);
            assertThat(directors.all.stream().flatMap(each -> each.taken.stream()))
                    .hasSize(4)
                    .allMatch(part -> part.body().length > 64 << 10);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"stopped", "failing", "drained"})
    void onlyTheServicesOfADirectorThatIsOutMove(String state) {
        try (var gateway = start("")) {
            export(gateway, METRICS, GRPC, metrics);
            var before = shares();
            directors.forget();
            switch (state) {
                case "stopped" -> odd.stop();
                case "failing" -> odd.otherwise = request -> Samplers.answer(request, 502, 10, new byte[0]);
                default -> gateway.drain(odd.name(), Duration.ofMinutes(1));
            }

            assertThat(export(gateway, METRICS, GRPC, metrics).status()).isZero();

            assertEachResourceOnce(METRICS, metrics);
            var after = shares();
            assertThat(after.get(0)).isEmpty();
            assertThat(after.get(1)).containsAll(before.get(1));
            assertThat(after.get(2)).containsAll(before.get(2));
            if (state.equals("drained")) {
                assertThat(gateway.endedDrains())
                        .as("drains that have not lingered")
                        .isZero();
                time.skip(Duration.ofSeconds(35));
                ConnectionFaults.await("the drain ends", () -> gateway.endedDrains() == 1);
            } else {
                directors.forget();
                gateway.setHealth(odd.name(), DirectorHealth.DOWN);
                export(gateway, METRICS, GRPC, metrics);
                assertThat(shares()).isEqualTo(after);
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"GRPC, ''", "PROTOBUF, 1"})
    void aThrottledPartIsOfferedToItsDirectorAgainAfterItsWait(ExportFormat format, String retryAfter) {
        var offeredNanos = new AtomicLong();
        odd.otherwise = request -> {
            odd.otherwise = null;
            offeredNanos.set(time.nanos());
            if (!retryAfter.isEmpty()) {
                request.response().putHeader("retry-after", retryAfter);
            }
            Samplers.answer(request, 429, 14, new byte[0]);
        };
        try (var gateway = start("")) {
            assertThat(export(gateway, METRICS, format, metrics).status()).isEqualTo(format == GRPC ? 0 : 200);

            assertThat(Duration.ofNanos(time.nanos() - offeredNanos.get()))
                    .isGreaterThan(Duration.ofMillis(retryAfter.isEmpty() ? 400 : 900));
            assertEachResourceOnce(METRICS, metrics);
            assertThat(directors.all).map(each -> each.seen.size()).containsExactly(2, 1, 1);
            assertThat(gateway.logEntry(0).detail()).contains("offered again to " + odd.name());
            assertThat(metric(gateway, "usher_otlp_parts_possibly_duplicated_total", ""))
                    .isZero();
        }
    }

    /// The wait is too long for the gateway, or for the sender's deadline, or the Director throttles again and again.
    @ParameterizedTest
    @CsvSource({"6000, 1H, 1", "4000, 4S, 1", "0, 1H, 4"})
    void theSenderRepeatsAnExportWhosePartStaysThrottled(String waitMillis, String deadline, int offers) {
        odd.otherwise = request -> {
            request.response().putTrailer("grpc-retry-pushback-ms", waitMillis);
            Samplers.answer(request, 503, 14, new byte[0]);
        };
        try (var gateway = start("")) {
            var reply = export(gateway, METRICS, GRPC, metrics, "grpc-timeout", deadline);

            assertThat(reply.status()).isEqualTo(14);
            assertThat(reply.headers().get("grpc-retry-pushback-ms")).isEqualTo(waitMillis);
            assertThat(directors.all).map(each -> each.seen.size()).containsExactly(offers, 1, 1);
            assertThat(metric(gateway, "usher_otlp_parts_possibly_duplicated_total", ""))
                    .isEqualTo(2);
            assertThat(metric(gateway, "usher_otlp_resources_total", "undelivered"))
                    .isEqualTo(entries(METRICS, odd.seen.subList(0, 1)).size());
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, SERVICES})
    void theSenderWaitsByItselfIfNoDirectorHasTakenAnything(int services) {
        directors.all.forEach(each -> each.otherwise = request -> {
            request.response().putHeader("retry-after", "4");
            Samplers.answer(request, 503, 14, new byte[0]);
        });
        try (var gateway = start("")) {
            var reply = export(gateway, LOGS, PROTOBUF, ResourceExports.ofServices(LOGS, services, 1));

            assertThat(reply.status()).isEqualTo(503);
            assertThat(directors.all).allMatch(each -> each.seen.size() <= 1);
            assertThat(metric(gateway, "usher_otlp_parts_possibly_duplicated_total", ""))
                    .isZero();
        }
    }

    @Test
    void aSenderThatLeavesEndsTheWaitOfAThrottledPart() throws IOException {
        odd.otherwise = request -> {
            request.response().putHeader("retry-after", "4");
            Samplers.answer(request, 503, 14, new byte[0]);
        };
        var body = new String(ExportBodies.json(ResourceExports.ofServices(LOGS, 60, 0)), UTF_8);
        try (var gateway = start("");
                var client = RawHttp2Connection.connect(gateway.port())) {
            client.request(1, "POST", "/v1/logs", false, "content-type: application/json")
                    .data(1, body, true);
            ConnectionFaults.await(
                    "all have answered",
                    () -> directors.all.stream()
                            .allMatch(each -> !each.seen.isEmpty()
                                    && gateway.directorState(each.name()).inFlight() == 0));
            client.reset(1, 8);

            gateway.awaitIdle();
            assertThat(gateway.logEntry(0).detail()).isEqualTo("client disconnected");
            assertThat(metric(gateway, "usher_otlp_parts_possibly_duplicated_total", ""))
                    .isEqualTo(2);
        }
    }

    @Test
    void theDataPointsOfARefusedPartAndOfAPartialSuccessAreAddedUp() throws InvalidProtocolBufferException {
        odd.otherwise = request -> Samplers.answer(request, 400, 3, new byte[0]);
        var partial = ExportMetricsServiceResponse.newBuilder()
                .setPartialSuccess(ExportMetricsPartialSuccess.newBuilder()
                        .setRejectedDataPoints(SERVICES + 1)
                        .setErrorMessage("too old"));
        directors.all.getLast().otherwise =
                request -> Samplers.answer(request, 200, 0, partial.build().toByteArray());
        try (var gateway = start(", services: {default: {traces: {gzip: true}}}")) {
            var reply = export(gateway, METRICS, PROTOBUF, metrics);

            int resources = entries(METRICS, odd.seen).size();
            int rejected = resources * RECORDS + SERVICES + 1;
            var merged = ExportMetricsServiceResponse.parseFrom(reply.body()).getPartialSuccess();
            assertThat(merged.getRejectedDataPoints()).isEqualTo(rejected);
            assertThat(merged.getErrorMessage()).contains("too old", "a Director answered 400");
            assertThat(metric(gateway, "usher_otlp_records_rejected_total", "")).isEqualTo(rejected);
            assertThat(metric(gateway, "usher_otlp_resources_total", "rejected"))
                    .isEqualTo(resources);

            assertThat(Samplers.findings(gateway, 1))
                    .map(finding -> finding.subject().code())
                    .contains("records_rejected");
        }
    }

    @ParameterizedTest
    @CsvSource({"LOGS, rejectedLogRecords", "METRICS, rejectedDataPoints", "TRACES, rejectedSpans"})
    void aPartialSuccessInJsonHasTheKeyOfItsSignal(OtlpSignal signal, String key) {
        odd.otherwise = request -> Samplers.answer(request, 400, 3, new byte[0]);
        var partial = ("{\"partialSuccess\": {\"" + key + "\": \"2\"}}").getBytes(UTF_8);
        directors.all.getLast().otherwise = request -> Samplers.answer(request, 200, 0, partial);
        try (var gateway = start("")) {
            var reply = export(gateway, signal, JSON, ResourceExports.ofServices(signal, SERVICES, RECORDS));

            var merged = new JsonObject(new String(reply.body(), UTF_8)).getJsonObject("partialSuccess");
            assertThat(merged.getString(key))
                    .isEqualTo(String.valueOf(services(odd.seen).size() * RECORDS + 2));
        }
    }

    @Test
    void anUnreadableExportGoesUnchangedToOneDirectorAndOtherRequestsToAny() {
        var body = "{\"resourceLogs\": [{\"resource\": {\"attributes\": 5}}]}".getBytes(UTF_8);
        try (var gateway = start("")) {
            for (int i = 0; i < 4; i++) {
                assertThat(Samplers.await(directors.post(gateway, JSON, "/v1/logs", body))
                                .status())
                        .isEqualTo(200);
            }

            assertThat(directors.all).map(each -> each.taken.size()).containsExactlyInAnyOrder(4, 0, 0);
            assertThat(directors.all.stream().flatMap(each -> each.taken.stream()))
                    .allSatisfy(part -> assertThat(part.body()).isEqualTo(body));
            assertThat(Samplers.findings(gateway, 4).toString()).contains("not_split");
            for (int i = 0; i < 60 && directors.all.stream().anyMatch(each -> each.taken.isEmpty()); i++) {
                Samplers.await(directors.post(gateway, JSON, "/loki/api/v1/push", body));
            }
            assertThat(directors.all).noneMatch(each -> each.taken.isEmpty());
            assertThat(metric(gateway, "usher_otlp_exports_not_split_total", ""))
                    .isEqualTo(4);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", ", " + BALANCING, ", " + TraceSplitIT.BALANCING})
    void theExportThatFindsAnOutageGoesToAnyKindOfFallback(String balancing) {
        var options = TestGatewayOptions.withPooledBuffers()
                .listener("target: {cluster: eu-west, fallback: {cluster: spare}}")
                .clusters("[{name: eu-west, directors: %s, %s}, {name: spare, directors: %s%s}]"
                        .formatted(
                                Samplers.addresses(List.of(odd)),
                                BALANCING,
                                Samplers.addresses(directors.all.subList(1, 3)),
                                balancing));
        try (var gateway = options.start()) {
            odd.stop();

            assertThat(export(gateway, METRICS, GRPC, metrics).status()).isZero();

            assertEachResourceOnce(METRICS, metrics);
            assertThat(shares()).filteredOn(share -> !share.isEmpty()).hasSize(balancing.contains("resource") ? 2 : 1);
        }
    }

    private TestGateway start(String moreKeys) {
        return TestGatewayOptions.withPooledBuffers()
                .ticker(time)
                .listener("target: {cluster: eu-west}")
                .clusters("[{name: eu-west, directors: %s, %s%s}]"
                        .formatted(Samplers.addresses(directors.all), BALANCING, moreKeys))
                .start();
    }

    private Samplers.Reply export(
            TestGateway gateway, OtlpSignal signal, ExportFormat format, Message export, String... headers) {
        var message = ResourceKeys.message(format, export);
        return Samplers.await(directors.post(
                gateway,
                format,
                path(signal, format),
                format == GRPC ? ExportBodies.grpc(message, false) : message,
                headers));
    }

    private static String path(OtlpSignal signal, ExportFormat format) {
        return format == GRPC ? ResourceExports.grpcPath(signal) : ResourceExports.httpPath(signal);
    }

    private static String explain(TestGateway gateway, String service) {
        var asked = new HypotheticalExchange(
                TestGateway.LISTENER,
                IpAddress.v4(1),
                "a",
                "/v1/logs",
                List.of(),
                null,
                "POST",
                null,
                Map.of("service.name", service));
        var explanation = gateway.dataPlane().explainer().explain(asked).join();
        assertThat(explanation.stages().getLast().detail()).endsWith("by resource:service.name");
        return String.valueOf(explanation.exchange().director());
    }

    private Samplers.Sampler directorOf(TestGateway gateway, String service) {
        var name = explain(gateway, service);
        return directors.all.stream()
                .filter(each -> each.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    /// The services that each Director has taken.
    private List<Set<String>> shares() {
        return directors.all.stream().map(each -> services(each.taken)).toList();
    }

    private static Set<String> services(List<Samplers.Part> parts) {
        return parts.stream()
                .flatMap(part -> SERVICE.matcher(new String(part.body(), UTF_8)).results())
                .map(found -> found.group(1))
                .collect(Collectors.toSet());
    }

    private void assertEachResourceOnce(OtlpSignal signal, Message sent) {
        assertThat(directors.all.stream().flatMap(each -> entries(signal, each.taken).stream()))
                .containsExactlyInAnyOrderElementsOf(ResourceExports.entries(sent));
    }

    private static List<Message> entries(OtlpSignal signal, List<Samplers.Part> parts) {
        return parts.stream()
                .flatMap(part -> {
                    try {
                        return ResourceExports.entries(ResourceExports.parse(signal, part.body())).stream();
                    } catch (InvalidProtocolBufferException e) {
                        throw new AssertionError(e);
                    }
                })
                .toList();
    }

    /// The sum of the series that have `label` in their line, once the first export is counted.
    private static int metric(TestGateway gateway, String name, String label) {
        gateway.logEntry(0);
        var series = gateway.metrics()
                .lines()
                .filter(line -> line.startsWith(name + "{") && line.contains(label))
                .toList();
        assertThat(series).as(name).isNotEmpty();
        return series.stream()
                .mapToInt(line -> (int) Double.parseDouble(line.substring(line.lastIndexOf(' '))))
                .sum();
    }
}
