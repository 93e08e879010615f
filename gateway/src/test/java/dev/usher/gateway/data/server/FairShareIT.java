package dev.usher.gateway.data.server;

import static dev.usher.gateway.testkit.ConnectionFaults.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.core.config.listener.IngestProtocol;
import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.core.verdict.Finding;
import dev.usher.gateway.testkit.RawClient;
import dev.usher.gateway.testkit.RawHttp2Connection;
import dev.usher.gateway.testkit.ReceivedResponse;
import dev.usher.gateway.testkit.ScaledTicker;
import dev.usher.gateway.testkit.TestGateway;
import dev.usher.gateway.testkit.TestGatewayOptions;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The tenant `shop` floods two Directors with two tokens, beside the token `quiet`. The clock advances only between
/// two requests.
@Tag("quick")
class FairShareIT {
    private static final String HELD = "over_fair_share";
    private static final String TAKEN = "taken";
    private static final String REFUSED = "refused by a Director";
    private static final String TOKEN = "x-token-name";
    private static final String BODY = "x".repeat(100);

    private final ScaledTicker time = new ScaledTicker(0);

    @Test
    void aFloodingTenantIsToldToWaitAndIsNamedUntilItsFloodEnds() throws IOException {
        try (var directors = new LimitedDirectors(time, 20, 20);
                var gateway = options(directors, true).start();
                var agents = new Agents(List.of(gateway), 1, false)) {
            agents.send(3, 160, 4);
            // The Director that is full first can be ejected until the other one is full too.
            var ejectedAtFirst = List.copyOf(gateway.ejected());

            var counts = agents.send(4, 160, 4);

            assertThat(counts.of("quiet", HELD)).isZero();
            assertThat(counts.of("shop", HELD)).isGreaterThan(100);
            var refusal = agents.firstHeld();
            assertThat(refusal.status()).isEqualTo(503);
            assertThat(refusal.field("retry-after")).isIn("1", "2", "3");
            assertThat(gateway.dataPlane().fairShareFindings())
                    .extracting(Finding::text)
                    .containsExactly("a is full, so its heaviest senders are held back:"
                            + " the tenant shop must wait, and may drop data");
            assertThat(gateway.metrics())
                    .contains("usher_tenants_held_back 1.0")
                    .containsPattern("usher_refused_total\\{[^}]*over_fair_share\"} [1-9]");
            assertThat(ejectedAtFirst).containsAll(gateway.ejected());

            agents.send(3, 8, 4);
            assertThat(agents.send(6, 8, 4).of("shop", TAKEN)).isEqualTo(48);
            assertThat(gateway.dataPlane().fairShareFindings()).isEmpty();
        }
    }

    @Test
    void aGrpcCallIsToldToWaitButAStreamIsNot() throws IOException {
        try (var directors = new LimitedDirectors(time, 20, 20);
                var gateway = options(directors, true).start();
                var agents = new Agents(List.of(gateway), 1, true)) {
            agents.send(4, 160, 8);

            var calls = new ArrayList<Map<String, String>>();
            for (int i = 0; i < 20; i++) {
                calls.add(agents.call("shop-1", "/logs.Service/Export"));
            }

            assertThat(calls).anySatisfy(call -> {
                assertThat(call).containsEntry("grpc-status", "14").containsKey("grpc-status-details-bin");
                assertThat(call.get("grpc-message")).startsWith(HELD);
            });
            for (int i = 0; i < 200; i++) {
                time.skip(Duration.ofMillis(5));
                assertThat(agents.call("shop-1", "/logs.Service/Stream").getOrDefault("grpc-message", ""))
                        .doesNotContain(HELD);
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"false", "true"})
    void aQuietTenantsRefusedExportIsOfferedAgainAndCounted(boolean grpc) throws IOException {
        checkFlood(grpc, 1, 1, 2);
    }

    @ParameterizedTest
    @Tag("soak")
    @Tag("failures")
    @CsvSource({"false, 16, 1", "true, 16, 1", "false, 1, 2", "true, 2, 2"})
    void quietTenantsAreServedAndTheCapacityIsUsed(boolean grpc, int loops, int gateways) throws IOException {
        checkFlood(grpc, loops, gateways, 20);
    }

    private void checkFlood(boolean grpc, int loops, int gatewayCount, int seconds) throws IOException {
        try (var directors = new LimitedDirectors(time, 20, 20);
                var first = options(directors, true).eventLoops(loops).start();
                var second = gatewayCount == 1
                        ? null
                        : options(directors, true).eventLoops(loops).start()) {
            var gateways = second == null ? List.of(first) : List.of(first, second);
            // The test waits for each answer, so the Directors let the time of a pause pass.
            directors.onRefusal(request ->
                    time.skip(Duration.ofMillis(isQuiet(String.valueOf(request.getHeader(TOKEN))) ? 50 : 0)));
            try (var agents = new Agents(gateways, loops, grpc)) {
                agents.otlp = true;
                var early = agents.send(2, 160, 6);

                var counts = agents.send(seconds, 160, 6);

                assertThat(counts.of("quiet", TAKEN)).isEqualTo(6 * seconds);
                assertThat(counts.of("shop", HELD)).isPositive();
                assertThat(counts.of("quiet", TAKEN) + counts.of("shop", TAKEN)).isGreaterThan(36 * seconds);
                long relayed = (2L + seconds) * 166 - early.of("shop", HELD) - counts.of("shop", HELD);
                long further = directors.received() - relayed;
                assertThat(further).isPositive();
                await("the further offers are counted", () -> retries(gateways) == further);
            }
        }
    }

    private static boolean isQuiet(String token) {
        return "quiet".equals(token);
    }

    private static long retries(List<TestGateway> gateways) {
        return gateways.stream()
                .flatMap(each -> each.metrics().lines())
                .filter(line -> line.startsWith("usher_retries_total{"))
                .mapToLong(line -> (long) Double.parseDouble(line.substring(line.lastIndexOf(' '))))
                .sum();
    }

    @Test
    void aRefusalIsPassedOnIfAFurtherOfferWouldBeLateOrUnsafe() throws IOException {
        try (var directors = new LimitedDirectors(time, 20, 20);
                var gateway = options(directors, true).start();
                var agents = new Agents(List.of(gateway), 1, false);
                var calls = new Agents(List.of(gateway), 1, true);
                var quiet = RawClient.connect(gateway.port())) {
            agents.send(3, 160, 4);
            directors.setRate(0, 0);
            directors.setRate(1, 0);
            int before = directors.received();

            var unknown = post(quiet, "/events", "X-API-Key: key-quiet\r\n", BODY);
            var hurried = calls.call("quiet", IngestProtocol.GRPC_LOGS_PATH, "grpc-timeout: 55m");
            directors.onRefusal(request -> request.response().putHeader("Retry-After", "30"));
            var postponed = post(quiet, "/v1/logs", "X-API-Key: key-quiet\r\n", BODY);

            assertThat(List.of(unknown.body(), postponed.body())).containsOnly("full");
            assertThat(postponed.field("retry-after")).isEqualTo("30");
            assertThat(hurried).containsEntry("grpc-status", "14");
            assertThat(directors.received()).isEqualTo(before + 3);
        }
    }

    @Test
    void nobodyIsHeldBackSoonAfterABlip() throws IOException {
        try (var directors = new LimitedDirectors(time, 3, 3);
                var gateway = options(directors, true).start();
                var agents = new Agents(List.of(gateway), 1, false)) {
            agents.send(4, 50, 3);
            directors.setRate(0, 1000);
            directors.setRate(1, 1000);
            agents.send(2, 50, 3);

            assertThat(agents.send(2, 50, 3).of("shop", TAKEN)).isEqualTo(100);
        }
    }

    @Test
    void withTheSettingOffNobodyWaits() throws IOException {
        try (var directors = new LimitedDirectors(time, 20, 20);
                var gateway = options(directors, false).start();
                var agents = new Agents(List.of(gateway), 1, false)) {
            agents.otlp = true;

            var counts = agents.send(3, 160, 8);

            assertThat(counts.of("shop", HELD)).isZero();
            assertThat(counts.of("quiet", REFUSED)).isPositive();
            assertThat(directors.received()).isEqualTo(3 * 168);
        }
    }

    @ParameterizedTest
    @CsvSource({"20, 429, 8", "0, 503, 8", "20, 503, 0"})
    void aQuotaAnOutageAndASingleTenantHoldBackNobody(int rate, int status, int quietPerSecond) throws IOException {
        try (var directors = new LimitedDirectors(time, rate, rate);
                var gateway = options(directors, true).start();
                var agents = new Agents(List.of(gateway), 1, false)) {
            directors.setStatus(0, status);
            directors.setStatus(1, status);

            var counts = agents.send(4, 160, quietPerSecond);

            assertThat(counts.of("shop", REFUSED)).isGreaterThan(300);
            assertThat(counts.of("shop", HELD) + counts.of("quiet", HELD)).isZero();
            assertThat(gateway.dataPlane().fairShareFindings()).isEmpty();
        }
    }

    @Test
    void aSenderWithoutATokenCountsByItsAddressWhichOnlyTheSubjectShows() throws IOException {
        try (var directors = new LimitedDirectors(time, 20, 20);
                var gateway = directors
                        .addTo(TestGatewayOptions.with().ticker(time))
                        .balancing("policy: round_robin")
                        .trustedProxies("127.0.0.1")
                        .start();
                var proxy = RawClient.connect(gateway.port())) {
            for (int i = 0; i < 600; i++) {
                time.skip(Duration.ofMillis(6));
                post(proxy, "/events", "X-Forwarded-For: 192.0.2." + (i % 19 == 0 ? 2 : 1) + "\r\n", BODY);
            }

            assertThat(gateway.dataPlane().fairShareFindings()).singleElement().satisfies(finding -> {
                assertThat(finding.subject().sender()).isEqualTo("192.0.2.1");
                assertThat(finding.text()).contains("a sender without a token").doesNotContain("192.0.2");
            });
        }
    }

    @Test
    void theDevicesOfATenantHaveOneShare() throws IOException {
        try (var directors = new LimitedDirectors(time, 20, 20);
                var gateway = directors
                        .addTo(TestGatewayOptions.with().ticker(time))
                        .trustedProxies("127.0.0.1")
                        .start()) {
            var shop = Map.of("tenant", "shop");
            var devices = Map.of(IpAddress.v4(0xc000_0201), shop, IpAddress.v4(0xc000_0202), shop);
            gateway.changeListener(listener -> listener.withDevices(Map.of(), devices));
            gateway.awaitReauthorised();

            try (var proxy = RawClient.connect(gateway.port())) {
                for (int i = 0; i < 600; i++) {
                    time.skip(Duration.ofMillis(6));
                    post(proxy, "/events", "X-Forwarded-For: 192.0.2." + (i % 19 == 0 ? 3 : 1 + i % 2) + "\r\n", BODY);
                }
            }

            assertThat(gateway.dataPlane().fairShareFindings())
                    .singleElement()
                    .matches(finding -> finding.text().contains("the tenant shop must wait"));
        }
    }

    private TestGatewayOptions options(LimitedDirectors directors, boolean fairShare) {
        var tokens =
                String.join(", ", token("shop-1", "tenant: shop"), token("shop-2", "tenant: shop"), token("quiet", ""));
        var balancing = fairShare ? "" : "fair_share: false";
        return TestGatewayOptions.with()
                .ticker(time)
                .withHealthChecks()
                .listener("target: {cluster: a}")
                .clusters("""
                        [{name: a, directors: ['127.0.0.1:%d', '127.0.0.1:%d'], balancing: {%s},
                          access: {tokens: {enabled: true, list: [%s]}}}]""".formatted(directors.port(0), directors.port(1), balancing, tokens));
    }

    private static String token(String name, String attributes) {
        return "{name: %s, digest: '%s', expires: unlimited, attributes: {%s}}"
                .formatted(name, TestGatewayOptions.digest("key-" + name), attributes);
    }

    private static ReceivedResponse post(RawClient client, String path, String fields, String body) throws IOException {
        client.send("POST %s HTTP/1.1\r\nHost: a\r\n%sContent-Length: %d\r\n\r\n%s"
                .formatted(path, fields, body.length(), body));
        return client.reply();
    }

    /// The number of requests by their tenant and their end.
    private record Counts(Map<String, Integer> byTenantAndEnd) {
        int of(String tenant, String end) {
            return byTenantAndEnd.getOrDefault(tenant + " " + end, 0);
        }

        void add(String tenant, String end) {
            byTenantAndEnd.merge(tenant + " " + end, 1, Integer::sum);
        }
    }

    /// Connections that send in turn, and repeat no request.
    private final class Agents implements AutoCloseable {
        private final List<RawClient> http = new ArrayList<>();
        private final List<RawHttp2Connection> grpc = new ArrayList<>();
        private final Random random = new Random(1);
        private int sent;

        /// Whether the requests are OTLP exports with unequal bodies. Others are of no known protocol.
        boolean otlp;

        Agents(List<TestGateway> gateways, int count, boolean byGrpc) throws IOException {
            for (int i = 0; i < count * gateways.size(); i++) {
                var gateway = gateways.get(i % gateways.size());
                if (byGrpc) {
                    // The responses of a long flood exceed the window with which a connection starts.
                    grpc.add(RawHttp2Connection.connect(gateway.port()).windowUpdate(0, 1 << 20));
                } else {
                    http.add(RawClient.connect(gateway.port()));
                }
            }
        }

        /// Sends the requests of each second in a random order.
        Counts send(int seconds, int shopPerSecond, int quietPerSecond) throws IOException {
            var tokens = new ArrayList<>(Collections.nCopies(quietPerSecond, "quiet"));
            tokens.addAll(Collections.nCopies(shopPerSecond / 2, "shop-1"));
            tokens.addAll(Collections.nCopies(shopPerSecond / 2, "shop-2"));
            var counts = new Counts(new HashMap<>());
            for (int second = 0; second < seconds; second++) {
                Collections.shuffle(tokens, random);
                for (var token : tokens) {
                    time.skip(Duration.ofSeconds(1).dividedBy(tokens.size()));
                    counts.add(token.split("-", 2)[0], grpc.isEmpty() ? endOfPost(token) : endOfCall(token));
                }
            }
            return counts;
        }

        private String endOfPost(String token) throws IOException {
            var fields = "X-API-Key: key-" + token + "\r\n" + TOKEN + ": " + token + "\r\n";
            var response = post(http.get(sent++ % http.size()), otlp ? "/v1/logs" : "/events", fields, body());
            return response.status() == 200 ? TAKEN : response.body().contains(HELD) ? HELD : REFUSED;
        }

        private String body() {
            return otlp ? "x".repeat(random.nextInt(10, 128)) : BODY;
        }

        private String endOfCall(String token) throws IOException {
            var fields = call(token, otlp ? IngestProtocol.GRPC_LOGS_PATH : "/logs.Service/Export");
            boolean held = fields.getOrDefault("grpc-message", "").startsWith(HELD);
            return "0".equals(fields.get("grpc-status")) ? TAKEN : held ? HELD : REFUSED;
        }

        /// Returns the fields of the response, with its trailers.
        Map<String, String> call(String token, String method, String... more) throws IOException {
            int stream = 2 * sent + 1;
            var head = new ArrayList<>(List.of(more));
            head.addAll(List.of("content-type: application/grpc", "x-api-key: key-" + token, TOKEN + ": " + token));
            var body = body();
            var response = grpc.get(sent++ % grpc.size())
                    .request(stream, "POST", method, false, head.toArray(String[]::new))
                    .data(stream, "\0\0\0\0" + (char) body.length() + body, true)
                    .response(stream);
            var fields = new HashMap<>(response.headers());
            fields.putAll(response.trailers());
            return fields;
        }

        /// Lets the flooding tenant send, without time passing, until it is held back.
        ReceivedResponse firstHeld() throws IOException {
            for (int i = 0; i < 10; i++) {
                var response = post(http.getFirst(), "/events", "X-API-Key: key-shop-1\r\n", BODY);
                if (response.body().contains(HELD)) {
                    return response;
                }
            }
            throw new AssertionError("no request was held back");
        }

        @Override
        public void close() throws IOException {
            for (var client : http) {
                client.close();
            }
            for (var client : grpc) {
                client.close();
            }
        }
    }
}
