package dev.usher.gateway.data.server;

import static dev.usher.gateway.testkit.ConnectionFaults.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.core.verdict.Finding;
import dev.usher.gateway.data.director.DirectorRuntimeState;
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
    private static final String BODY = "x".repeat(100);

    private final ScaledTicker time = new ScaledTicker(0);

    @Test
    void aFloodingTenantIsToldToWaitAndIsNamedUntilItsFloodEnds() throws IOException {
        try (var directors = new LimitedDirectors(time, 20, 20);
                var gateway = options(directors, true).start();
                var agents = new Agents(gateway, 1, false)) {
            agents.send(3, 160, 4);
            // The Director that is full first can be ejected until the other one is full too.
            var ejectedAtFirst = List.copyOf(gateway.ejected());

            var counts = agents.send(10, 160, 4);

            // Directors are picked at random, and may refuse a few requests until their queues have shrunk.
            assertThat(counts.of("quiet", HELD)).isZero();
            assertThat(counts.of("quiet", TAKEN)).isBetween(32, 40);
            assertThat(counts.of("shop", HELD)).isGreaterThan(1000);
            var refusal = agents.firstHeld("");
            assertThat(refusal.status()).isEqualTo(503);
            assertThat(refusal.field("retry-after")).isIn("1", "2", "3");
            assertThat(agents.firstHeld("X-Prometheus-Remote-Write-Version: 0.1.0\r\n")
                            .status())
                    .isEqualTo(503);
            assertThat(gateway.dataPlane().fairShareFindings())
                    .extracting(Finding::text)
                    .containsExactly("a is full, so its heaviest senders are held back:"
                            + " the tenant shop must wait, and may drop data");
            assertThat(gateway.metrics())
                    .contains("usher_tenants_held_back 1.0")
                    .containsPattern("usher_refused_total\\{[^}]*over_fair_share\"} [1-9]");
            assertThat(gateway.ejected()).isEqualTo(ejectedAtFirst);

            agents.send(1, 8, 4);
            assertThat(agents.send(8, 8, 4).of("shop", TAKEN)).isEqualTo(64);
            assertThat(gateway.dataPlane().fairShareFindings()).isEmpty();
        }
    }

    @Test
    void aGrpcCallIsToldToWaitButAStreamIsNot() throws IOException {
        try (var directors = new LimitedDirectors(time, 20, 20);
                var gateway = options(directors, true).start();
                var agents = new Agents(gateway, 1, true)) {
            agents.send(3, 160, 4);

            var calls = new ArrayList<Map<String, String>>();
            for (int i = 0; i < 5; i++) {
                calls.add(agents.call("shop-1", "/logs.Service/Export"));
            }

            assertThat(calls.getLast()).containsEntry("grpc-status", "14").containsKey("grpc-status-details-bin");
            assertThat(calls.getLast().get("grpc-message")).startsWith(HELD);
            time.skip(Duration.ofMillis(500));
            for (int i = 0; i < 30; i++) {
                assertThat(agents.call("shop-1", "/logs.Service/Stream").get("grpc-status"))
                        .isIn("0", "14");
            }
        }
    }

    @ParameterizedTest
    @Tag("soak")
    @Tag("failures")
    @CsvSource({
        "50, 50, false, 1",
        "50, 50, false, 16",
        "50, 50, true, 1",
        "50, 50, true, 16",
        "30, 70, false, 2",
        "10, 90, true, 2"
    })
    void quietTenantsAreServedAndTheCapacityIsUsed(int first, int second, boolean grpc, int loops) throws IOException {
        try (var directors = new LimitedDirectors(time, first, second);
                var gateway = options(directors, true).eventLoops(loops).start();
                var agents = new Agents(gateway, loops, grpc)) {
            agents.send(1, 400, 20);
            // The Director that is full first can be ejected. A real timer returns it within half a second, and the
            // test's clock would run many seconds ahead of that timer.
            await(
                    "no Director is ejected",
                    () -> gateway.ejected().stream().allMatch(DirectorRuntimeState::isUpWithoutEjection));
            agents.send(1, 400, 20);

            var early = agents.send(50, 400, 20);
            var late = agents.send(130, 400, 20);

            assertThat(early.of("quiet", TAKEN) + early.of("shop", TAKEN)).isGreaterThanOrEqualTo(50 * 90);
            assertThat(late.of("quiet", TAKEN) + late.of("shop", TAKEN)).isGreaterThanOrEqualTo(130 * 90);
            assertThat(early.of("quiet", HELD) + late.of("quiet", HELD)).isZero();
            // Chance decides whose request a Director refuses. Only a flood of three minutes has enough quiet
            // requests to tell their usual 1.4 % from 2 %.
            assertThat(early.of("quiet", REFUSED) + late.of("quiet", REFUSED)).isLessThan(180 * 20 * 2 / 100);
        }
    }

    @Test
    void withoutTheSettingNobodyWaitsAndTheStatusRecommendsIt() throws IOException {
        try (var directors = new LimitedDirectors(time, 20, 20);
                var gateway = options(directors, false).start();
                var agents = new Agents(gateway, 1, false)) {
            var counts = agents.send(4, 160, 8);

            assertThat(counts.of("shop", HELD)).isZero();
            assertThat(counts.of("quiet", REFUSED)).isPositive();
            assertThat(gateway.dataPlane().fairShareFindings()).singleElement().satisfies(finding -> {
                assertThat(finding.text()).startsWith("a is full, and the tenant shop sends most of its data");
                assertThat(finding.words().nextStep()).startsWith("Set balancing.fair_share: true for a");
            });
        }
    }

    @ParameterizedTest
    @CsvSource({"20, 429, 8", "0, 503, 8", "20, 503, 0"})
    void aQuotaAnOutageAndASingleTenantHoldBackNobody(int rate, int status, int quietPerSecond) throws IOException {
        try (var directors = new LimitedDirectors(time, rate, rate);
                var gateway = options(directors, true).start();
                var agents = new Agents(gateway, 1, false)) {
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
                        .balancing("policy: round_robin, fair_share: true")
                        .trustedProxies("127.0.0.1")
                        .start();
                var proxy = RawClient.connect(gateway.port())) {
            for (int i = 0; i < 600; i++) {
                time.skip(Duration.ofMillis(6));
                post(proxy, "X-Forwarded-For: 192.0.2." + (i % 19 == 0 ? 2 : 1) + "\r\n");
            }

            assertThat(gateway.dataPlane().fairShareFindings()).singleElement().satisfies(finding -> {
                assertThat(finding.subject().sender()).isEqualTo("192.0.2.1");
                assertThat(finding.text()).contains("a sender without a token").doesNotContain("192.0.2");
            });
        }
    }

    private TestGatewayOptions options(LimitedDirectors directors, boolean fairShare) {
        var tokens =
                String.join(", ", token("shop-1", "tenant: shop"), token("shop-2", "tenant: shop"), token("quiet", ""));
        return TestGatewayOptions.with()
                .ticker(time)
                .withHealthChecks()
                .listener("target: {cluster: a}")
                .clusters("""
                        [{name: a, directors: ['127.0.0.1:%d', '127.0.0.1:%d'], balancing: {fair_share: %s},
                          access: {tokens: {enabled: true, list: [%s]}}}]""".formatted(directors.port(0), directors.port(1), fairShare, tokens));
    }

    private static String token(String name, String attributes) {
        return "{name: %s, digest: '%s', expires: unlimited, attributes: {%s}}"
                .formatted(name, TestGatewayOptions.digest("key-" + name), attributes);
    }

    private static ReceivedResponse post(RawClient client, String fields) throws IOException {
        client.send("POST /events HTTP/1.1\r\nHost: a\r\n%sContent-Length: %d\r\n\r\n%s"
                .formatted(fields, BODY.length(), BODY));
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

        Agents(TestGateway gateway, int count, boolean byGrpc) throws IOException {
            for (int i = 0; i < count; i++) {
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
            var response = post(http.get(sent++ % http.size()), "X-API-Key: key-" + token + "\r\n");
            return response.status() == 200 ? TAKEN : response.body().contains(HELD) ? HELD : REFUSED;
        }

        private String endOfCall(String token) throws IOException {
            var fields = call(token, "/logs.Service/Export");
            boolean held = fields.getOrDefault("grpc-message", "").startsWith(HELD);
            return "0".equals(fields.get("grpc-status")) ? TAKEN : held ? HELD : REFUSED;
        }

        /// Returns the fields of the response, with its trailers.
        Map<String, String> call(String token, String method) throws IOException {
            int stream = 2 * sent + 1;
            var response = grpc.get(sent++ % grpc.size())
                    .request(stream, "POST", method, false, "content-type: application/grpc", "x-api-key: key-" + token)
                    .data(stream, "\0\0\0\0" + (char) BODY.length() + BODY, true)
                    .response(stream);
            var fields = new HashMap<>(response.headers());
            fields.putAll(response.trailers());
            return fields;
        }

        /// Lets the flooding tenant send, without time passing, until it is held back.
        ReceivedResponse firstHeld(String fields) throws IOException {
            for (int i = 0; i < 10; i++) {
                var response = post(http.getFirst(), "X-API-Key: key-shop-1\r\n" + fields);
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
