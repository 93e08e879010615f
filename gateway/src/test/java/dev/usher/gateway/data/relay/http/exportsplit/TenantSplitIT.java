package dev.usher.gateway.data.relay.http.exportsplit;

import static dev.usher.gateway.data.relay.exportsplit.ExportFormat.GRPC;
import static dev.usher.gateway.data.relay.exportsplit.ExportFormat.JSON;
import static dev.usher.gateway.data.relay.exportsplit.ExportFormat.PROTOBUF;
import static dev.usher.gateway.data.relay.exportsplit.OtlpSignal.LOGS;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import dev.usher.foundation.time.Ticker;
import dev.usher.gateway.core.explain.ExplainQuery;
import dev.usher.gateway.core.tap.Tap;
import dev.usher.gateway.core.tap.TapFilter;
import dev.usher.gateway.core.tap.Taps;
import dev.usher.gateway.data.director.DirectorHealth;
import dev.usher.gateway.data.relay.exportsplit.ExportFormat;
import dev.usher.gateway.data.relay.exportsplit.OtlpSignal;
import dev.usher.gateway.data.relay.exportsplit.ResourceKeys;
import dev.usher.gateway.testkit.ConnectionFaults;
import dev.usher.gateway.testkit.TestGateway;
import dev.usher.gateway.testkit.TestGatewayOptions;
import dev.usher.gateway.testkit.traces.ExportBodies;
import dev.usher.gateway.testkit.traces.ResourceExports;
import dev.usher.gateway.testkit.traces.TraceBatches;
import io.opentelemetry.proto.collector.logs.v1.ExportLogsServiceResponse;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.resource.v1.Resource;
import io.opentelemetry.proto.trace.v1.ResourceSpans;
import io.vertx.core.Future;
import io.vertx.core.http.HttpServerRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The exports of a relay are split by the tenants that their resources name.
class TenantSplitIT {
    private static final String NAMESPACE = "k8s.namespace.name";
    private static final String TENANT = "x-scope-orgid";
    private static final String OWN = "platform";
    private static final List<String> ALLOWED = List.of("shop", "pay", "team-a", "team-B_1", "42");
    private static final List<String> NOT_ALLOWED =
            List.of("", "bank", "team-a|pay", "team-a/../pay", "team-a\r\nx: y", "team-ä", "team-" + "a".repeat(300));

    private final Samplers directors = new Samplers(3);

    @AfterEach
    void stop() {
        directors.close();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "policy: least_requests",
                "policy: round_robin",
                "policy: consistent_hash",
                "policy: consistent_hash, hash_on: 'resource:service.name'",
                "policy: consistent_hash, hash_on: trace_id"
            })
    void everyResourceArrivesOnceAndUnchangedUnderItsTenantAlsoWhenTheExportIsRepeated(String balancing) {
        try (var gateway = start(balancing)) {
            for (int seed = 0; seed < 9; seed++) {
                var random = new Random(seed + 100L * balancing.length());
                var signal = List.of(OtlpSignal.values()).get(seed % 3);
                var format = random.nextBoolean() ? GRPC : PROTOBUF;
                boolean hasOwn = random.nextBoolean();
                var expected = new ArrayList<Map.Entry<String, Message>>();
                var entries = randomEntries(random, signal, hasOwn, expected);
                boolean gzip = random.nextBoolean();
                var refusals = new Random(seed);
                directors.forget();
                throttleOrFindTooLarge(signal, refusals);

                int attempts = 0;
                while (send(gateway, hasOwn ? "own" : "none", signal, format, entries, gzip) != success(format)) {
                    assertThat(++attempts).as("attempts with seed %d", seed).isLessThan(40);
                }

                assertThat(arrived(signal)).as("seed %d", seed).containsExactlyInAnyOrderElementsOf(expected);
            }
        }
    }

    @Test
    void aPartHasThePathOfItsTenantWhichJsonMayEscapeOrWriteBeforeTheKey() {
        var body = """
                {"resourceLogs": [
                  {"resource": {"attributes": [{"value": {"stringValue": "sh\\u006fp"}, "key": "%1$s"}]}},
                  {"resource": {"attributes": [{"key": "%1$s", "value": {"intValue": "42"}}]}},
                  {"resource": {"attributes": [
                    {"key": "a", "value": {"kvlistValue": {"values": [
                      {"key": "%1$s", "value": {"stringValue": "team-nested"}}]}}},
                    {"key": "%1$s", "value": {"stringValue": "pay"}},
                    {"key": "%1$s", "value": {"stringValue": "team-second"}}]}}]}""".formatted(NAMESPACE);
        try (var gateway = start("")) {
            assertThat(Samplers.await(post(gateway, "none", JSON, "/v1/logs", body.getBytes(UTF_8)))
                            .status())
                    .isEqualTo(200);

            assertThat(taken().map(Samplers.Part::path))
                    .containsExactlyInAnyOrder("/t/shop/v1/logs", "/t/42/v1/logs", "/t/pay/v1/logs");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "policy: consistent_hash, hash_on: resource"})
    void anExportOfOneTenantIsPassedOnWhole(String balancing) {
        var body = ExportBodies.gzip(logs("shop", "shop").toByteArray());
        try (var gateway = start(balancing)) {
            Samplers.await(post(gateway, "own", PROTOBUF, "/v1/logs", body, "content-encoding", "gzip", "digest", "a"));

            assertThat(taken()).singleElement().satisfies(part -> {
                assertThat(part.headers().get(TENANT)).isEqualTo("shop");
                assertThat(part.headers().get("digest")).isEqualTo("a");
                assertThat(part.headers().get("content-length")).isEqualTo("" + body.length);
            });
        }
    }

    @Test
    void eachTenantIsCountedInPlaceOfTheRelay() {
        try (var gateway = start("")) {
            export(gateway, "own", logs("shop", "pay", "shop", "bank"));

            gateway.logEntry(0);
            assertThat(series(gateway, "usher_tenant_requests_total"))
                    .hasSize(3)
                    .allMatch(line -> line.contains("delivered") && line.endsWith(" 1"));
            taken().forEach(part -> assertThat(series(gateway, "usher_tenant_bytes_total"))
                    .anyMatch(line -> line.contains('"' + part.headers().get(TENANT) + '"')
                            && line.endsWith(" " + part.body().length)));
            assertThat(series(gateway, "usher_otlp_stray_resources_total"))
                    .singleElement()
                    .matches(line -> line.contains("own_tenant") && line.endsWith(" 1"));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"shop", "other"})
    void aStrayResourceOfATokenWithoutTenantIsRejectedAndLost(String first) throws InvalidProtocolBufferException {
        try (var gateway = start("")) {
            var reply = export(gateway, "none", logs(first, "bank"));

            var partial = ExportLogsServiceResponse.parseFrom(reply.body()).getPartialSuccess();
            assertThat(reply.status()).isEqualTo(200);
            assertThat(partial.getRejectedLogRecords()).isEqualTo(first.equals("shop") ? 2 : 4);
            assertThat(partial.getErrorMessage()).contains(NAMESPACE);
            assertThat(taken()).hasSize(first.equals("shop") ? 1 : 0);
            assertThat(Samplers.findings(gateway, 1).toString()).contains("token_attribute_missing");
            assertThat(series(gateway, "usher_request_outcomes_total"))
                    .singleElement()
                    .matches(line -> line.contains("lost"));
        }
    }

    @Test
    void aQuotaOfOneTenantIsToldAsSuchAndExplainedAmongTheRefused() {
        answer("pay", 429);
        try (var gateway = start("")) {
            assertThat(export(gateway, "own", logs("shop", "pay")).status()).isEqualTo(429);

            assertThat(Samplers.findings(gateway, 1))
                    .anyMatch(finding -> finding.text().contains("only for the tenant pay"));
            assertThat(refused(gateway)).contains("429");
        }
    }

    @Test
    void aRefusedPartAndAResourceWithoutTenantAreBothTold() {
        answer("pay", 400);
        try (var gateway = start("")) {
            export(gateway, "none", logs("shop", "pay", "bank"));

            assertThat(Samplers.findings(gateway, 1))
                    .map(finding -> finding.subject().code())
                    .contains("token_attribute_missing", "records_rejected");
            assertThat(gateway.logEntry(0).detail()).contains("2 records rejected: ", "400", "2 records without");
            assertThat(refused(gateway)).contains("2 records without");
        }
    }

    @Test
    void anExportThatWasNotSplitDoesNotCountForTheOwnTenant() {
        try (var gateway = start("")) {
            directors.all.forEach(each -> gateway.setHealth(each.name(), DirectorHealth.DOWN));
            assertThat(export(gateway, "own", logs("shop", "pay")).status()).isEqualTo(503);
            Samplers.findings(gateway, 1);

            assertThat(gateway.dataPlane().overview().tenants().toString()).doesNotContain(OWN);
            assertThat(series(gateway, "usher_tenant_requests_total")).noneMatch(line -> line.contains(OWN));
        }
    }

    private void answer(String tenant, int status) {
        for (var each : directors.all) {
            each.only = part -> tenant.equals(part.headers().get(TENANT));
            each.otherwise = request -> {
                request.response().putHeader("retry-after", "9");
                Samplers.answer(request, status, 14, new byte[0]);
            };
        }
    }

    /// Returns the stages of the one exchange that `explain --refused` shows.
    private static String refused(TestGateway gateway) {
        var query = new ExplainQuery(false, true, false, null, null, null, null);
        var found = gateway.dataPlane().explainer().find(query, 5).join();
        assertThat(found).hasSize(1);
        return found.getFirst().stages().toString();
    }

    @Test
    void theTapShowsEachPartWithItsTenant() {
        var filter = new TapFilter(null, null, null, false, "tenant pay");
        var tap = new Tap(filter, 1, Duration.ofHours(1), Ticker.system());
        try (var gateway = start("")) {
            assertThat(gateway.taps().tryAdd(new Taps.Key("owner", "id"), tap)).isTrue();

            export(gateway, "own", logs("shop", "pay"));

            assertThat(tap.read().events()).singleElement().asString().contains("part of tenant pay", "/t/pay/v1/logs");
        }
    }

    @Test
    void otherRequestsAndUnreadableExportsHaveTheOwnTenantOrAreRefused() {
        var junk = "{\"resourceLogs\": [5".getBytes(UTF_8);
        try (var gateway = start("")) {
            var statuses = Stream.of("none", "own")
                    .flatMap(token -> Stream.of("/v1/logs", "/loki/api/v1/push")
                            .map(path -> Samplers.await(post(gateway, token, JSON, path, junk, TENANT, "pay"))))
                    .map(Samplers.Reply::status);

            assertThat(statuses).containsExactly(400, 503, 200, 200);
            assertThat(taken().map(part -> part.headers().getAll(TENANT))).containsExactly(List.of(OWN), List.of(OWN));
        }
    }

    @Test
    void theTenantsOfAFullNodePassAFewAtATimeAndTooManyAreRefusedAtOnce() {
        var held = new ConcurrentLinkedQueue<HttpServerRequest>();
        directors.all.forEach(each -> each.otherwise = held::add);
        try (var gateway = start("")) {
            var tooMany = export(gateway, "none", teams(1001));
            assertThat(tooMany.status()).isEqualTo(413);
            assertThat(tooMany.text()).contains("at most 1000 tenants");

            var reply = post(gateway, "none", PROTOBUF, "/v1/logs", teams(250).toByteArray());
            ConnectionFaults.await("the first parts arrive", () -> held.size() >= PartWindow.IN_FLIGHT_MAX);
            assertThat(directors.all.stream()
                            .mapToLong(
                                    each -> gateway.directorState(each.name()).inFlight())
                            .sum())
                    .isEqualTo(PartWindow.IN_FLIGHT_MAX);
            directors.all.forEach(each -> each.otherwise = null);
            held.forEach(request -> Samplers.answer(request, 200, 0, new byte[0]));

            assertThat(Samplers.await(reply).status()).isEqualTo(200);
            assertThat(taken()).hasSize(250 - PartWindow.IN_FLIGHT_MAX);
        }
    }

    @Test
    void partsPassOverDeadDirectorsAndReachTheFallback() {
        var options = TestGatewayOptions.withPooledBuffers()
                .listener("target: {cluster: eu-west, fallback: {cluster: spare}}")
                .clusters("[%s, {name: spare, directors: %s}]"
                        .formatted(
                                cluster(directors.all.subList(0, 2), ""),
                                Samplers.addresses(directors.all.subList(2, 3))));
        try (var gateway = options.start()) {
            for (int dead = 0; dead < 2; dead++) {
                directors.all.get(dead).stop();
                directors.forget();

                assertThat(export(gateway, "none", logs("shop", "pay", "42")).status())
                        .isEqualTo(200);

                assertThat(directors.all.get(dead + 1).taken)
                        .map(part -> part.headers().get(TENANT))
                        .containsExactlyInAnyOrder("shop", "pay", "42");
            }
        }
    }

    /// Returns some resources, and adds those that must arrive to `expected`, each with its tenant.
    private static List<Message> randomEntries(
            Random random, OtlpSignal signal, boolean hasOwn, List<Map.Entry<String, Message>> expected) {
        var entries = new ArrayList<Message>();
        for (int i = random.nextInt(20); i >= 0; i--) {
            var names = random.nextInt(4) == 0 ? NOT_ALLOWED : ALLOWED;
            var name = names.get(random.nextInt(names.size()));
            var resource = Resource.newBuilder().addAttributes(TraceBatches.attribute("service.name", "service-" + i));
            if (name.equals("42")) {
                resource.addAttributes(
                        0,
                        KeyValue.newBuilder()
                                .setKey(NAMESPACE)
                                .setValue(AnyValue.newBuilder().setIntValue(42)));
            } else if (!name.isEmpty()) {
                resource.addAttributes(TraceBatches.attribute(NAMESPACE, name));
            }
            var entry = inOneTrace(ResourceExports.entry(signal, resource.build(), 1 + random.nextInt(3)), random);
            entries.add(entry);
            if (hasOwn || ALLOWED.contains(name)) {
                expected.add(Map.entry(ALLOWED.contains(name) ? name : OWN, entry));
            }
        }
        return entries;
    }

    /// Gives all spans of a resource one trace, so that routing by trace keeps the resource in one piece.
    private static Message inOneTrace(Message entry, Random random) {
        if (!(entry instanceof ResourceSpans spans)) {
            return entry;
        }
        var id = new byte[16];
        random.nextBytes(id);
        var changed = spans.toBuilder();
        changed.getScopeSpansBuilder(0).getSpansBuilderList().forEach(span -> span.setTraceId(ByteString.copyFrom(id)));
        return changed.build();
    }

    /// Lets the Directors throttle a third of the parts, and answer 413 to some that have several logs or metrics.
    private void throttleOrFindTooLarge(OtlpSignal signal, Random random) {
        for (var each : directors.all) {
            each.only = part -> {
                boolean tooLarge = signal != OtlpSignal.TRACES
                        && !part.headers().contains("content-type", "application/grpc", true)
                        && entries(signal, part).size() > 2;
                part.headers().set("test-status", tooLarge ? "413" : "429");
                return tooLarge || random.nextInt(3) == 0;
            };
            each.otherwise = request -> {
                request.response().putHeader("retry-after", "9").putTrailer("grpc-retry-pushback-ms", "9000");
                Samplers.answer(request, Integer.parseInt(request.getHeader("test-status")), 14, new byte[0]);
            };
        }
    }

    private TestGateway start(String balancing) {
        return TestGatewayOptions.withPooledBuffers()
                .listener("target: {cluster: eu-west}")
                .clusters("[" + cluster(directors.all, balancing) + "]")
                .start();
    }

    /// A cluster with the tokens `own` and `none`, of which only the first has a tenant of its own.
    private static String cluster(List<Samplers.Sampler> samplers, String balancing) {
        var relay = "expires: unlimited, tenant_from: " + NAMESPACE + ", tenants: [shop, pay, '42', 'team-*']";
        return """
                {name: eu-west, directors: %s, balancing: {%s},
                 services: {default: {path_prefix: '/t/{tenant}',
                                      headers: {set: {X-Scope-OrgID: {token_attribute: tenant}}}}},
                 access: {tokens: {list: [{name: own, digest: '%s', attributes: {tenant: %s}, %s},
                                          {name: none, digest: '%s', %s}]}}}""".formatted(
                        Samplers.addresses(samplers),
                        balancing,
                        TestGatewayOptions.digest("own"),
                        OWN,
                        relay,
                        TestGatewayOptions.digest("none"),
                        relay);
    }

    private static Message logs(String... namespaces) {
        return ResourceExports.of(
                LOGS,
                Arrays.stream(namespaces)
                        .map(name -> Resource.newBuilder().addAttributes(TraceBatches.attribute(NAMESPACE, name)))
                        .map(resource -> ResourceExports.entry(LOGS, resource.build(), 2))
                        .toList());
    }

    private static Message teams(int count) {
        return logs(IntStream.range(0, count).mapToObj(i -> "team-" + i).toArray(String[]::new));
    }

    private static int success(ExportFormat format) {
        return format == GRPC ? 0 : 200;
    }

    private int send(
            TestGateway gateway,
            String token,
            OtlpSignal signal,
            ExportFormat format,
            List<Message> entries,
            boolean gzip) {
        var plain = ResourceKeys.message(format, ResourceExports.of(signal, entries));
        var message = gzip ? ExportBodies.gzip(plain) : plain;
        var encoding = gzip ? "gzip" : "identity";
        var path = format == GRPC ? ResourceExports.grpcPath(signal) : ResourceExports.httpPath(signal);
        var reply = format == GRPC
                ? post(gateway, token, format, path, ExportBodies.grpc(message, gzip), "grpc-encoding", encoding)
                : post(gateway, token, format, path, message, "content-encoding", encoding);
        return Samplers.await(reply).status();
    }

    private Samplers.Reply export(TestGateway gateway, String token, Message logs) {
        return Samplers.await(post(gateway, token, PROTOBUF, "/v1/logs", logs.toByteArray()));
    }

    private Future<Samplers.Reply> post(
            TestGateway gateway, String token, ExportFormat format, String path, byte[] body, String... headers) {
        var all = Stream.concat(Stream.of("x-api-key", token), Stream.of(headers));
        return directors.post(gateway, format, path, body, all.toArray(String[]::new));
    }

    private Stream<Samplers.Part> taken() {
        return directors.all.stream().flatMap(each -> each.taken.stream());
    }

    private List<Map.Entry<String, Message>> arrived(OtlpSignal signal) {
        return taken().flatMap(part -> entries(signal, part).stream()
                        .map(entry -> Map.entry(part.headers().get(TENANT), entry)))
                .toList();
    }

    private static List<Message> entries(OtlpSignal signal, Samplers.Part part) {
        try {
            return ResourceExports.entries(ResourceExports.parse(signal, part.body()));
        } catch (InvalidProtocolBufferException e) {
            throw new AssertionError(e);
        }
    }

    /// The series of a metric that are above zero, with their values as integers.
    private static List<String> series(TestGateway gateway, String name) {
        return gateway.metrics()
                .lines()
                .filter(line -> line.startsWith(name + "{"))
                .map(line -> line.replaceAll("\\.0$", ""))
                .filter(line -> !line.endsWith(" 0"))
                .toList();
    }
}
