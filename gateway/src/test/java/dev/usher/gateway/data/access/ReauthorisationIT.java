package dev.usher.gateway.data.access;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.FakeTicker;
import dev.usher.foundation.time.Ticker;
import dev.usher.gateway.core.config.listener.ListenerSettings.TokenRequirement;
import dev.usher.gateway.core.config.listener.RouteMatch;
import dev.usher.gateway.core.config.listener.RoutingRule;
import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.core.model.ServiceName;
import dev.usher.gateway.core.model.TokenDigest;
import dev.usher.gateway.core.model.TokenName;
import dev.usher.gateway.core.net.IpAllowList;
import dev.usher.gateway.core.snapshot.Cluster;
import dev.usher.gateway.core.snapshot.ListenerPolicy;
import dev.usher.gateway.core.snapshot.Token;
import dev.usher.gateway.core.snapshot.TokenDigestIndex;
import dev.usher.gateway.testkit.ConnectionFaults;
import dev.usher.gateway.testkit.RawClient;
import dev.usher.gateway.testkit.SampleClusters;
import dev.usher.gateway.testkit.SampleExchanges;
import dev.usher.gateway.testkit.SkippingTicker;
import dev.usher.gateway.testkit.StubDirector;
import dev.usher.gateway.testkit.TestGateway;
import dev.usher.gateway.testkit.TestGatewayOptions;
import java.io.IOException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// When tokens, allow-lists or clusters change, uploads in flight are cut if they would be rejected now,
/// and only then.
@Tag("quick")
@Timeout(20)
class ReauthorisationIT {

    private static final String GOOD = "Authorization: Bearer usher_good\r\n";
    private static final String HALF = "half of ";

    private final StubDirector director = StubDirector.scripted("one", connection -> {
        for (var request = connection.head(); request != null; request = connection.head()) {
            connection.readBody(request);
            connection.ok("all of it");
        }
    });

    @Test
    void requiringTokensCutsUploadsWithoutAValidOne() throws Exception {
        try (var gateway = gateway(false, null);
                var withoutToken = upload(gateway, "");
                var withToken = upload(gateway, GOOD);
                var other = upload(gateway, "X-API-Key: theirs\r\n")) {
            gateway.changeCluster(tokens(true, token(null, Long.MAX_VALUE)));

            assertThat(withoutToken.reply().code()).isEqualTo("token_missing");
            assertThat(other.reply().code()).isEqualTo("token_unknown");
            assertFinishes(withToken);
        }
    }

    @Test
    void requiringTokensOnTheListenerCutsUploadsToo() throws Exception {
        try (var gateway = gateway(false, null);
                var withoutToken = upload(gateway, "");
                var withToken = upload(gateway, GOOD)) {
            gateway.changeListener(withTokenRequirement(TokenRequirement.REQUIRED));

            assertThat(withoutToken.reply().code()).isEqualTo("token_missing");
            assertFinishes(withToken);
        }
    }

    @Test
    void noLongerRequiringTokensCutsNothing() throws Exception {
        try (var gateway = gateway(true, null);
                var withToken = upload(gateway, GOOD)) {
            gateway.changeCluster(tokens(false));
            gateway.awaitReauthorised();

            assertFinishes(withToken);
            assertThat(gateway.logEntry(0).token()).hasToString("good");
        }
    }

    @Test
    void uploadsAreCutIfTheirTokenExcludesTheSourceAddress() throws Exception {
        try (var gateway = gateway(true, null);
                var withToken = upload(gateway, GOOD)) {
            gateway.changeCluster(tokens(true, token(SampleExchanges.sources("10.0.0.0/8"), Long.MAX_VALUE)));

            assertThat(withToken.reply().code()).isEqualTo("token_scope");
        }
    }

    @Test
    void uploadsFinishIfTheExpiryOfTheirTokenIsExtended() throws Exception {
        long expiry = Ticker.system().epochMillis() + 1_500;
        var before = token(null, expiry);
        try (var gateway = gateway(true, before);
                var withToken = upload(gateway, GOOD)) {
            gateway.changeCluster(tokens(true, token(null, Long.MAX_VALUE)));
            gateway.awaitReauthorised();
            ConnectionFaults.await(
                    "the previous expiry has passed", () -> Ticker.system().epochMillis() > expiry + 700);

            assertFinishes(withToken);
        }
    }

    @Test
    void aCutUploadIsLoggedWithStatusAndByteCounts() throws Exception {
        try (var gateway = gateway(true, null);
                var withToken = upload(gateway, GOOD)) {
            gateway.changeCluster(tokens(true));

            assertThat(withToken.reply().code()).isEqualTo("token_revoked");
            assertThat(gateway.logEntry(0).status()).isEqualTo(401);
            assertThat(gateway.logEntry(0).bytesIn()).isEqualTo(HALF.length());
            assertThat(gateway.logEntry(0).bytesOut()).isPositive();
            assertThat(gateway.directorState(director).failures()).isZero();
        }
    }

    @Test
    void disablingAClusterCountsAsNoDirectorFailure() throws Exception {
        try (var gateway = gateway(false, null);
                var one = upload(gateway, "")) {
            gateway.changeCluster(cluster -> copyOf(cluster, false, false, cluster.tokens()));

            assertThat(one.reply().code()).isEqualTo("cluster_disabled");
            gateway.awaitIdle();
            assertThat(gateway.directorState(director).failures()).isZero();
        }
    }

    @Test
    void shutdownCountsAsNoDirectorFailure() throws Exception {
        try (var gateway = gateway(false, null);
                var one = upload(gateway, "")) {
            assertThat(gateway.dataPlane().cutAll().join()).isEqualTo(1);

            assertThat(one.reply().code()).isEqualTo("shutting_down");
            gateway.awaitIdle();
            assertThat(gateway.directorState(director).failures()).isZero();
        }
    }

    /// Its exchange has ended, although the rest of its body is still being received.
    @Test
    void anUploadThatWasCutIsNotCutAgainWhenItsRouteLeadsElsewhere() throws Exception {
        var time = new FakeTicker();
        try (var gateway = TestGatewayOptions.with(director)
                        .listener("protocol: http")
                        .token("good", "usher_good", Long.MAX_VALUE)
                        .ticker(time)
                        .start();
                var withToken = upload(gateway, GOOD)) {
            gateway.changeListener(listener -> withRoute(listener, new ServiceName("other")));
            gateway.awaitReauthorised();
            time.advance(Duration.ofMillis(29_700));
            gateway.awaitPeriodicRun();
            gateway.changeCluster(tokens(true));
            assertThat(withToken.reply().code()).isEqualTo("token_revoked");
            time.advance(Duration.ofMillis(800));
            gateway.awaitPeriodicRun();

            assertThat(withToken.send("it").get("/").code()).isEqualTo("token_missing");
            assertThat(gateway.logEntries()).hasSize(2);
        }
    }

    /// A request that waits for its response is not cut at once, as that is usually short.
    @Test
    void aResponseThatBeginsLateDoesNotStayOnItsOldRoute() throws Exception {
        var mayAnswer = new CountDownLatch(1);
        var slow = StubDirector.scripted("one", stub -> {
            stub.request();
            mayAnswer.await();
            stub.send("HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n5\r\nfirst\r\n");
            stub.awaitEnd();
        });
        try (var gateway = TestGatewayOptions.with(slow)
                        .listener("protocol: http")
                        .ticker(new SkippingTicker())
                        .start();
                var client = RawClient.connect(gateway.port()).send("GET / HTTP/1.1\r\nHost: a\r\n\r\n")) {
            ConnectionFaults.await("the request arrived", () -> slow.received().size() == 1);
            gateway.changeListener(listener -> withRoute(listener, new ServiceName("other")));
            gateway.awaitReauthorised();
            gateway.passSilence(Duration.ofSeconds(31));
            gateway.awaitPeriodicRun();
            mayAnswer.countDown();

            assertThat(client.readToEnd()).endsWith("5\r\nfirst\r\n");
            assertThat(gateway.logEntry(0).cause()).isEqualTo(RejectionCause.ROUTE_CHANGED);
        }
    }

    private static ListenerPolicy withRoute(ListenerPolicy listener, ServiceName service) {
        return new ListenerPolicy(
                listener.name(),
                List.of(new RoutingRule(RouteMatch.ALL, SampleClusters.EU_WEST, service)),
                listener.connectionAllowList(),
                listener.trustedProxies(),
                listener.tokenRequirement());
    }

    @Test
    void tokenUseIsReportedAlsoAfterRequestsWithoutToken() throws Exception {
        try (var gateway = gateway(false, null);
                var withoutToken = upload(gateway, "")) {
            assertFinishes(withoutToken);
            gateway.changeCluster(tokens(true, token(null, Long.MAX_VALUE)));
            try (var withToken = upload(gateway, GOOD)) {
                assertFinishes(withToken);
            }

            assertThat(gateway.dataPlane().tokenUsage().takeUsedTokens().join()).hasSize(1);
        }
    }

    /// @param token the only valid token; null for one that never expires
    private TestGateway gateway(boolean tokensRequired, @Nullable Token token) {
        var gateway = TestGatewayOptions.with(director).start();
        gateway.changeCluster(tokens(tokensRequired, token == null ? token(null, Long.MAX_VALUE) : token));
        return gateway;
    }

    /// Sends a POST and waits until the Director has its head and half of its body.
    private RawClient upload(TestGateway gateway, String credential) throws IOException {
        int before = director.received().size();
        var client = RawClient.connect(gateway.port())
                .send("POST / HTTP/1.1\r\nHost: a\r\nContent-Length: 10\r\n" + credential + "\r\n" + HALF);
        ConnectionFaults.await(
                "the upload arrived",
                () -> director.received().size() > before
                        && director.connections().getLast().recordedBytes().endsWith(HALF));
        return client;
    }

    private static void assertFinishes(RawClient client) throws IOException {
        assertThat(client.send("it").reply().body()).isEqualTo("all of it");
    }

    private static UnaryOperator<Cluster> tokens(boolean tokensRequired, Token... tokens) {
        return cluster -> copyOf(cluster, true, tokensRequired, TokenDigestIndex.of(List.of(tokens)));
    }

    private static Cluster copyOf(Cluster cluster, boolean enabled, boolean tokensRequired, TokenDigestIndex tokens) {
        return new Cluster(
                cluster.name(),
                enabled,
                cluster.directors(),
                cluster.allowList(),
                tokensRequired,
                tokens,
                List.of(),
                cluster.policies(),
                Map.of());
    }

    private static UnaryOperator<ListenerPolicy> withTokenRequirement(TokenRequirement tokenRequirement) {
        return listener -> new ListenerPolicy(
                listener.name(),
                listener.routes(),
                listener.connectionAllowList(),
                listener.trustedProxies(),
                tokenRequirement);
    }

    private static Token token(@Nullable IpAllowList sources, long expiresAtMillis) {
        try {
            var digest = TokenDigest.of(MessageDigest.getInstance("SHA-256").digest("usher_good".getBytes(US_ASCII)));
            return new Token(new TokenName("good"), digest, expiresAtMillis, Set.of(), sources);
        } catch (NoSuchAlgorithmException e) {
            throw new AssertionError(e);
        }
    }
}
