package dev.usher.gateway.data.access;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.core.model.RevokedToken;
import dev.usher.gateway.core.model.TokenDigest;
import dev.usher.gateway.core.model.TokenName;
import dev.usher.gateway.core.snapshot.Cluster;
import dev.usher.gateway.core.snapshot.TokenDigestIndex;
import dev.usher.gateway.testkit.ConnectionFaults;
import dev.usher.gateway.testkit.RawClient;
import dev.usher.gateway.testkit.SampleClusters;
import dev.usher.gateway.testkit.StubDirector;
import dev.usher.gateway.testkit.TestGateway;
import dev.usher.gateway.testkit.TestGatewayOptions;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TokenTrafficIT {

    private static final TokenDigest ONE = digest("token-one");
    private static final TokenDigest TWO = digest("token-two");
    private static final TokenDigest IDLE = digest("token-idle");

    private static final String FIRST_BYTES = "some of it";

    private final StubDirector director = StubDirector.scripted("director-1", connection -> {
        connection.request();
        connection.send("HTTP/1.1 200 OK\r\nContent-Length: 100\r\n\r\n" + FIRST_BYTES);
        connection.awaitEnd();
    });

    @Test
    void exchangesCutByARevocationAreCountedOnAllEventLoopsAndReportedOnce() throws Exception {
        try (var gateway = gateway();
                var first = startRequest(gateway, "token-one");
                var second = startRequest(gateway, "token-one");
                var third = startRequest(gateway, "token-one");
                var other = startRequest(gateway, "token-two")) {
            var tokens = gateway.dataPlane().tokenUsage();
            ConnectionFaults.await(
                    "four exchanges are in flight",
                    () -> resultOf(tokens.inFlightExchanges()).equals(Map.of(ONE, 3, TWO, 1)));

            gateway.changeCluster(TokenTrafficIT::withoutTokenOne);

            assertThat(resultOf(tokens.takeCutExchanges(Set.of(ONE, IDLE)))).isEqualTo(Map.of(ONE, 3));
            assertThat(resultOf(tokens.takeCutExchanges(Set.of(ONE, TWO)))).isEmpty();
            assertThat(resultOf(tokens.inFlightExchanges())).isEqualTo(Map.of(TWO, 1));
            for (var ended : new RawClient[] {first, second, third}) {
                assertThat(ended.readToEnd()).isEmpty();
            }
            assertThat(gateway.logEntry(0).cause()).isEqualTo(RejectionCause.TOKEN_REVOKED);
            other.reset();
        }
    }

    @Test
    void aNewRequestWithARevokedTokenIsLoggedAsSuch() throws Exception {
        try (var gateway = gateway();
                var client = RawClient.connect(gateway.port())) {
            var revoked = new RevokedToken(new TokenName("one"), Map.of());
            gateway.changeAccess(null, TokenDigestIndex.of(List.of(), Map.of(ONE, revoked)));

            client.send("GET / HTTP/1.1\r\nHost: usher\r\nAuthorization: Bearer token-one\r\n\r\n");

            assertThat(client.reply().status()).isEqualTo(401);
            assertThat(gateway.logEntry(0).cause()).isEqualTo(RejectionCause.TOKEN_REVOKED);
            assertThat(resultOf(gateway.dataPlane().tokenUsage().takeCutExchanges(Set.of(ONE))))
                    .isEmpty();
        }
    }

    @Test
    void tokenUseIsReportedOnce() throws Exception {
        try (var gateway = gateway();
                var first = startRequest(gateway, "token-one");
                var second = startRequest(gateway, "token-one")) {
            var tokens = gateway.dataPlane().tokenUsage();
            ConnectionFaults.await(
                    "two exchanges are in flight",
                    () -> resultOf(tokens.inFlightExchanges()).equals(Map.of(ONE, 2)));

            assertThat(resultOf(tokens.takeUsedTokens())).containsExactly(ONE);
            assertThat(resultOf(tokens.takeUsedTokens())).isEmpty();

            try (var third = startRequest(gateway, "token-one")) {
                ConnectionFaults.await(
                        "three exchanges are in flight",
                        () -> resultOf(tokens.inFlightExchanges()).equals(Map.of(ONE, 3)));
                assertThat(resultOf(tokens.takeUsedTokens())).containsExactly(ONE);
                third.reset();
            }
            first.reset();
            second.reset();
        }
    }

    @ParameterizedTest
    @CsvSource({"192.0.2.1, ACL_DENIED, 403", "127.0.0.1, TOKEN_MISSING, 401"})
    void aRequestRejectedByItsClusterIsLoggedAndCountedWithIt(String allowed, RejectionCause cause, int status)
            throws Exception {
        try (var gateway = TestGatewayOptions.with(director)
                        .clusterAllowList(allowed)
                        .token("one", "token-one", Long.MAX_VALUE)
                        .start();
                var client = RawClient.connect(gateway.port())) {
            assertThat(client.get("/").status()).isEqualTo(status);

            var entry = gateway.logEntry(0);
            assertThat(entry.cause()).isEqualTo(cause);
            assertThat(entry.cluster()).isEqualTo(SampleClusters.EU_WEST);
            assertThat(entry.service()).isEqualTo(SampleClusters.HTTP);
            assertThat(entry.token()).isNull();
            assertThat(gateway.metrics())
                    .contains("usher_requests_total{cluster=\"eu-west\",code_class=\"4xx\",listener=\"agents\"} 1.0");
        }
    }

    private TestGateway gateway() {
        return TestGatewayOptions.with(director)
                .eventLoops(2)
                .token("one", "token-one", Long.MAX_VALUE)
                .token("two", "token-two", Long.MAX_VALUE)
                .token("idle", "token-idle", Long.MAX_VALUE)
                .start();
    }

    /// Sends a request whose response begins and never ends.
    private static RawClient startRequest(TestGateway gateway, String token) throws IOException {
        var client = RawClient.connect(gateway.port())
                .send("GET / HTTP/1.1\r\nHost: usher\r\nAuthorization: Bearer ", token, "\r\n\r\n");
        assertThat(client.reply(true).status()).isEqualTo(200);
        client.skip(FIRST_BYTES.length());
        return client;
    }

    private static Cluster withoutTokenOne(Cluster cluster) {
        var tokens = cluster.tokens().tokens().stream()
                .filter(token -> !token.digest().equals(ONE))
                .toList();
        return new Cluster(
                cluster.name(),
                cluster.enabled(),
                cluster.directors(),
                cluster.allowList(),
                cluster.tokensRequired(),
                TokenDigestIndex.of(tokens),
                List.of(),
                cluster.policies(),
                Map.of());
    }

    private static TokenDigest digest(String value) {
        try {
            return TokenDigest.of(
                    MessageDigest.getInstance("SHA-256").digest(value.getBytes(StandardCharsets.US_ASCII)));
        } catch (NoSuchAlgorithmException e) {
            throw new AssertionError(e);
        }
    }

    private static <T> T resultOf(CompletableFuture<T> future) {
        return future.orTimeout(10, TimeUnit.SECONDS).join();
    }
}
