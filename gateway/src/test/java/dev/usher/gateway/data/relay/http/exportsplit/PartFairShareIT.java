package dev.usher.gateway.data.relay.http.exportsplit;

import static dev.usher.gateway.data.relay.exportsplit.OtlpSignal.TRACES;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.core.verdict.TenantRate;
import dev.usher.gateway.data.relay.exportsplit.ExportFormat;
import dev.usher.gateway.testkit.ConnectionFaults;
import dev.usher.gateway.testkit.ScaledTicker;
import dev.usher.gateway.testkit.TestGateway;
import dev.usher.gateway.testkit.TestGatewayOptions;
import dev.usher.gateway.testkit.traces.ResourceExports;
import dev.usher.gateway.testkit.traces.TraceBatches;
import io.opentelemetry.proto.collector.trace.v1.ExportTraceServiceRequest;
import io.opentelemetry.proto.resource.v1.Resource;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The tenant `shop` floods a Director with exports that are split, beside the tenant `quiet`. The clock advances only
/// between two exports.
class PartFairShareIT {
    private static final String TENANT = "x-scope-orgid";

    private final ScaledTicker time = new ScaledTicker(0);

    @AutoClose
    private final Samplers samplers = new Samplers(1);

    private final Samplers.Sampler director = samplers.all.getFirst();

    @ParameterizedTest
    @CsvSource({
        "relay, PROTOBUF, ''",
        "relay, GRPC, 'policy: consistent_hash, hash_on: resource'",
        "quiet, PROTOBUF, 'policy: consistent_hash, hash_on: resource'",
        "quiet, GRPC, 'policy: consistent_hash, hash_on: trace_id'"
    })
    void aLightTenantsRefusedPartIsOfferedAgainAndCounted(String token, ExportFormat format, String balancing) {
        try (var gateway = start(balancing)) {
            flood(gateway, token.equals("relay") ? token : "shop", format);
            var offers = new AtomicInteger();
            refuse(() -> true, () -> offers.incrementAndGet() <= 2);

            assertThat(send(gateway, token, format, "quiet")).isEqualTo(format == ExportFormat.GRPC ? 0 : 200);

            assertThat(director.seen).hasSize(3);
            assertThat(director.taken).hasSize(1);
            ConnectionFaults.await("the export is counted", () -> sum(gateway, "usher_tenant_requests", "quiet") == 1);
            assertThat(sum(gateway, "usher_tenant_requests", "quiet", "delivered"))
                    .isEqualTo(1);
            assertThat(sum(gateway, "usher_retries")).isEqualTo(2);
        }
    }

    @Test
    void aFloodThroughARelayHoldsBackOnlyItsHeavyTenant() {
        try (var gateway = start("")) {
            gateway.dataPlane().overview().measureNow();
            flood(gateway, "relay", ExportFormat.PROTOBUF);
            var offers = new AtomicInteger();
            refuse(() -> true, () -> offers.incrementAndGet() % 2 == 1);

            for (int i = 0; i < 40; i++) {
                time.skip(Duration.ofMillis(20));
                var tenants = i % 10 == 0 ? new String[] {"shop", "quiet"} : new String[] {"shop"};
                assertThat(send(gateway, "relay", ExportFormat.PROTOBUF, tenants))
                        .isEqualTo(503);
            }

            assertThat(director.taken)
                    .map(part -> part.headers().get(TENANT))
                    .hasSize(4)
                    .containsOnly("quiet");
            assertThat(sum(gateway, "usher_refused", "over_fair_share")).isPositive();
            assertThat(gateway.dataPlane().fairShareFindings())
                    .singleElement()
                    .matches(finding -> finding.text().contains("the tenant shop must wait"));
            gateway.logEntry(61);
            var overview = gateway.dataPlane().overview();
            overview.measureNow();
            assertThat(overview.tenants()).map(TenantRate::name).containsExactlyInAnyOrder("shop", "quiet");
            assertThat(overview.tenants())
                    .allMatch(each -> each.heldBack() == each.name().equals("shop"))
                    .allMatch(each -> (each.refused() > 0) == each.heldBack());
        }
    }

    @Test
    void aRefusalIsPassedOnIfAFurtherOfferWouldMissTheSendersDeadline() {
        try (var gateway = start("")) {
            flood(gateway, "relay", ExportFormat.GRPC);
            refuse(() -> true, () -> true);

            var reply = samplers.export(
                    gateway, ExportFormat.GRPC, export("quiet"), "x-api-key", "relay", "grpc-timeout", "55m");

            assertThat(reply.status()).isEqualTo(14);
            assertThat(director.seen).hasSize(1);
        }
    }

    /// Lets the Director refuse every second export of `shop`, until that tenant counts as heavy.
    private void flood(TestGateway gateway, String token, ExportFormat format) {
        var count = new AtomicInteger();
        refuse(() -> count.incrementAndGet() % 2 == 0, () -> false);
        for (int i = 0; i < 22; i++) {
            send(gateway, token, format, "shop");
        }
        gateway.logEntry(21);
        time.skip(Duration.ofMillis(300));
        samplers.forget();
    }

    private void refuse(BooleanSupplier shop, BooleanSupplier quiet) {
        director.only = part -> ("shop".equals(part.headers().get(TENANT)) ? shop : quiet).getAsBoolean();
        director.otherwise = request -> {
            if ("shop".equals(request.getHeader(TENANT))) {
                // Without a long wait, a throttled part would wait for the clock.
                request.response().putHeader("retry-after", "30");
            }
            Samplers.answer(request, 503, 14, new byte[0]);
        };
    }

    private int send(TestGateway gateway, String token, ExportFormat format, String... tenants) {
        return samplers.export(gateway, format, export(tenants), "x-api-key", token)
                .status();
    }

    /// Returns an export with one resource for each of `tenants`. No two exports are equal, so none is a repeat.
    private ExportTraceServiceRequest export(String... tenants) {
        var entries = Stream.of(tenants)
                .map(name -> Resource.newBuilder()
                        .addAttributes(TraceBatches.attribute("team", name))
                        .addAttributes(TraceBatches.attribute("sent", Long.toString(time.nanos()))))
                .map(resource -> ResourceExports.entry(TRACES, resource.build(), 2));
        return (ExportTraceServiceRequest) ResourceExports.of(TRACES, entries.toList());
    }

    private static long sum(TestGateway gateway, String counter, String... labels) {
        return gateway.metrics()
                .lines()
                .filter(line -> line.startsWith(counter + "_total{"))
                .filter(line -> Stream.of(labels).allMatch(label -> line.contains('"' + label + '"')))
                .mapToLong(line -> (long) Double.parseDouble(line.substring(line.lastIndexOf(' '))))
                .sum();
    }

    private TestGateway start(String balancing) {
        var cluster = """
                [{name: a, directors: %s, balancing: {%s},
                  services: {default: {headers: {set: {X-Scope-OrgID: {token_attribute: tenant}}}}},
                  access: {tokens: {list: [
                    {name: relay, digest: '%s', expires: unlimited, tenant_from: team, tenants: [shop, quiet]},
                    {name: shop, digest: '%s', expires: unlimited, attributes: {tenant: shop}},
                    {name: quiet, digest: '%s', expires: unlimited, attributes: {tenant: quiet}}]}}}]""".formatted(
                        Samplers.addresses(samplers.all),
                        balancing,
                        TestGatewayOptions.digest("relay"),
                        TestGatewayOptions.digest("shop"),
                        TestGatewayOptions.digest("quiet"));
        return TestGatewayOptions.withPooledBuffers()
                .ticker(time)
                .listener("target: {cluster: a}")
                .clusters(cluster)
                .start();
    }
}
