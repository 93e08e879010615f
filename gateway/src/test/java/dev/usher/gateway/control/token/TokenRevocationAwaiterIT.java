package dev.usher.gateway.control.token;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.Ticker;
import dev.usher.foundation.time.Timers;
import dev.usher.gateway.control.cluster.ClusterFixtures;
import dev.usher.gateway.control.store.ActivityLogEntry;
import dev.usher.gateway.control.store.ClusterRow;
import dev.usher.gateway.control.store.ReadTransaction.GatewayClosedConnections;
import dev.usher.gateway.control.store.Store;
import dev.usher.gateway.control.store.StoreCopy;
import dev.usher.gateway.control.store.StoreCopyCache;
import dev.usher.gateway.control.store.TokenRow;
import dev.usher.gateway.control.store.sql.SqlStore;
import dev.usher.gateway.control.token.TokenRevocationAwaiter.ClosedConnections;
import dev.usher.gateway.core.config.cluster.TenantSelection;
import dev.usher.gateway.core.config.process.StoreSettings.DatabaseLocation;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.model.ManagementMode;
import dev.usher.gateway.core.model.TokenDigest;
import dev.usher.gateway.core.model.TokenName;
import dev.usher.gateway.core.model.TokenTraffic;
import dev.usher.gateway.core.status.TokenUsageProvider;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests how gateways report the connections closed for a revoked token, and how the revoking one awaits
/// that.
class TokenRevocationAwaiterIT {

    private static final Duration LONG_LIMIT = Duration.ofMinutes(1);
    private static final ClusterName STORED = new ClusterName("stored");
    private static final ClusterName DECLARED = new ClusterName("declared");
    private static final TokenDigest DIGEST = new TokenDigest(1, 2, 3, 4);

    /// The id of a token of the configuration file: the first digits of its digest.
    private static final String DECLARED_ID = DIGEST.toString().substring(7, 39);

    private static final TokenDigest OTHER = new TokenDigest(5, 6, 7, 8);

    private final Ticker ticker = Ticker.system();
    private final ScheduledExecutorService timerThread = Executors.newSingleThreadScheduledExecutor();
    private final Path file;
    private final Store store;
    private final StoreCopyCache copies;
    private final TestCutExchanges cutExchanges = new TestCutExchanges();

    /// Returns fixed numbers of cut exchanges by token.
    private static final class TestCutExchanges implements TokenUsageProvider {

        private final Map<TokenDigest, Integer> counts = new HashMap<>();

        @Override
        public CompletableFuture<Map<TokenDigest, Integer>> inFlightExchanges() {
            throw new UnsupportedOperationException();
        }

        @Override
        public CompletableFuture<Map<TokenDigest, Integer>> takeCutExchanges(Set<TokenDigest> tokens) {
            var cut = new HashMap<>(counts);
            cut.keySet().retainAll(tokens);
            return CompletableFuture.completedFuture(cut);
        }

        @Override
        public CompletableFuture<Map<TokenDigest, TokenTraffic>> takeTraffic(long nowMillis) {
            return CompletableFuture.completedFuture(Map.of());
        }

        @Override
        public CompletableFuture<Set<TokenDigest>> takeUsedTokens() {
            throw new UnsupportedOperationException();
        }
    }

    TokenRevocationAwaiterIT(@TempDir Path folder) {
        this.file = folder.resolve("usher.db");
        this.store = SqlStore.open(new DatabaseLocation.Sqlite(file), ticker);
        this.copies = new StoreCopyCache(store, ticker);
    }

    @AfterEach
    void close() {
        store.close();
        timerThread.shutdownNow();
    }

    @Test
    void connectionsAreSummedOnceAllLiveGatewaysHaveReported() {
        recordHeartbeats("edge-1", "edge-2");
        put(token("t", STORED, DIGEST, 1L));
        var result = awaiter("edge-1", LONG_LIMIT).await("t");

        recordClosed("t", "edge-1", 3);
        assertThat(result).isNotDone();
        recordClosed("t", "edge-2", 0);

        assertThat(join(result)).isEqualTo(new ClosedConnections(3, List.of()));
    }

    @Test
    void aGatewayThatDoesNotReportIsListedAsUnreachable() {
        recordHeartbeats("edge-1", "edge-2", "edge-3");
        put(token("t", STORED, DIGEST, 1L));
        recordClosed("t", "edge-1", 1);
        recordClosed("t", "edge-3", 2);

        assertThat(join(awaiter("edge-1", Duration.ofMillis(200)).await("t")))
                .isEqualTo(new ClosedConnections(3, List.of("edge-2")));
    }

    /// It may be cut off from the store and still serve.
    @Test
    void aGatewayThatHasFallenSilentIsListedWithoutWaitingForIt() throws SQLException {
        recordHeartbeats("edge-1", "edge-2");
        try (var database = DriverManager.getConnection("jdbc:sqlite:" + file);
                var statement = database.createStatement()) {
            statement.execute("update gateway set seen = seen - 60000 where name = 'edge-2'");
        }
        put(token("t", STORED, DIGEST, 1L));
        recordClosed("t", "edge-1", 1);

        assertThat(join(awaiter("edge-1", LONG_LIMIT).await("t")))
                .isEqualTo(new ClosedConnections(1, List.of("edge-2")));
    }

    @Test
    void aSingleGatewayWaitsForItsOwnReport() {
        put(token("t", STORED, DIGEST, 1L));
        recordClosed("t", "edge-1", 5);

        assertThat(join(awaiter("edge-1", LONG_LIMIT).await("t"))).isEqualTo(new ClosedConnections(5, List.of()));
    }

    @Test
    void withoutTheStoreTheGatewayItselfIsListedAsUnreachable() {
        store.close();

        assertThat(join(awaiter("edge-1", Duration.ofMillis(100)).await("t")))
                .isEqualTo(new ClosedConnections(0, List.of("edge-1")));
    }

    @Test
    void closedConnectionsOfARevokedTokenAreReported() {
        cutExchanges.counts.put(DIGEST, 4);
        var reporter = new TokenRevocationReporter(store, "edge-1", cutExchanges);
        put(cluster());
        put(token("t", STORED, DIGEST, null));
        put(token("u", STORED, OTHER, null));
        reporter.onPublished(copy());

        put(token("t", STORED, DIGEST, 7L));
        reporter.onPublished(copy());

        assertThat(join(awaiter("edge-1", LONG_LIMIT).await("t"))).isEqualTo(new ClosedConnections(4, List.of()));
        assertThat(storedReports("u")).isEmpty();
    }

    @Test
    void aRevokedTokenOfADeclaredClusterIsReportedWithoutConnections() {
        var reporter = new TokenRevocationReporter(store, "edge-1", cutExchanges);
        reporter.onPublished(copy());

        put(token(DECLARED_ID, DECLARED, DIGEST, 7L));
        reporter.onPublished(copy());

        assertThat(join(awaiter("edge-1", LONG_LIMIT).await(DECLARED_ID)))
                .isEqualTo(new ClosedConnections(0, List.of()));
    }

    @Test
    void aTokenThatWasRevokedBeforeTheStartIsNotReported() {
        var reporter = new TokenRevocationReporter(store, "edge-1", cutExchanges);
        put(token(DECLARED_ID, DECLARED, DIGEST, 7L));
        reporter.onPublished(copy());
        reporter.onPublished(copy());

        assertThat(storedReports(DECLARED_ID)).isEmpty();
    }

    private TokenRevocationAwaiter awaiter(String gateway, Duration limit) {
        return new TokenRevocationAwaiter(store, gateway, ticker, Timers.on(timerThread), limit);
    }

    private List<GatewayClosedConnections> storedReports(String token) {
        return join(store.read(transaction -> transaction.closedConnections(token)));
    }

    private StoreCopy copy() {
        return join(store.read(copies::readAllRows));
    }

    private void recordHeartbeats(String... gateways) {
        for (var gateway : gateways) {
            writeState(gateway, 0, null);
        }
    }

    private void recordClosed(String token, String gateway, int connections) {
        writeState(gateway, connections, token);
    }

    private void writeState(String gateway, int connections, @Nullable String token) {
        join(store.writeInternalState(transaction -> {
            if (token == null) {
                transaction.recordHeartbeat(gateway, "");
            } else {
                transaction.recordClosedConnections(token, gateway, connections);
            }
            return gateway;
        }));
    }

    private void put(Object row) {
        join(store.change(transaction -> {
            switch (row) {
                case TokenRow token -> transaction.put(token);
                case ClusterRow cluster -> transaction.put(cluster);
                default -> throw new IllegalArgumentException(row.toString());
            }
            transaction.logActivity(
                    new ActivityLogEntry("ops@example.com", "192.0.2.7", "Cluster", "stored", "UpdatedCluster", ""));
            return row;
        }));
    }

    private static ClusterRow cluster() {
        return new ClusterRow(ClusterFixtures.settings(STORED, ManagementMode.MANAGED, List.of()), 1, 1);
    }

    private static TokenRow token(String id, ClusterName cluster, TokenDigest digest, @Nullable Long revoked) {
        return new TokenRow(
                id,
                cluster,
                new TokenName("name-" + id),
                digest,
                1,
                null,
                revoked,
                Set.of(),
                List.of(),
                null,
                Map.of(),
                0,
                null,
                TenantSelection.NONE,
                List.of());
    }

    private static <T> T join(CompletableFuture<T> result) {
        return result.orTimeout(30, TimeUnit.SECONDS).join();
    }
}
