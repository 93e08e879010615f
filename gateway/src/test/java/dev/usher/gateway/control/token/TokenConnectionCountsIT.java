package dev.usher.gateway.control.token;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.Ticker;
import dev.usher.gateway.control.store.ChangeTransaction;
import dev.usher.gateway.control.store.InternalStateTransaction;
import dev.usher.gateway.control.store.ReadTransaction;
import dev.usher.gateway.control.store.Store;
import dev.usher.gateway.control.store.StoreChangeCounters;
import dev.usher.gateway.control.store.StoreUnavailableException;
import dev.usher.gateway.control.store.sql.SqlStore;
import dev.usher.gateway.core.config.process.StoreSettings.DatabaseLocation;
import dev.usher.gateway.core.model.TokenDigest;
import dev.usher.gateway.core.model.TokenTraffic;
import dev.usher.gateway.core.status.TokenUsageProvider;
import dev.usher.gateway.data.director.FallbackSwitch.Availability;
import dev.usher.gateway.testkit.ConnectionFaults;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TokenConnectionCountsIT {

    private final SqlStore store;
    private final TestTokenUsage tokenUsage1 = new TestTokenUsage();
    private final TestTokenUsage tokenUsage2 = new TestTokenUsage();
    private final TokenConnectionCounts edge1;
    private final TokenConnectionCounts edge2;

    TokenConnectionCountsIT(@TempDir Path folder) {
        store = SqlStore.open(new DatabaseLocation.Sqlite(folder.resolve("usher.db")), Ticker.system());
        edge1 = new TokenConnectionCounts(store, "edge-1", true, tokenUsage1);
        edge2 = new TokenConnectionCounts(store, "edge-2", true, tokenUsage2);
    }

    @AfterEach
    void close() {
        store.close();
    }

    @Test
    void connectionsAreSummedOverTheGateways() {
        tokenUsage1.inFlight = Map.of(digest(1), 2, digest(2), 1);
        tokenUsage2.inFlight = Map.of(digest(1), 5, digest(3), 4);
        assertThat(connections(edge1)).isEqualTo(tokenUsage1.inFlight);

        join(edge1.update());
        join(edge2.update());

        var sum = Map.of(digest(1), 7, digest(2), 1, digest(3), 4);
        assertThat(connections(edge1)).isEqualTo(sum);
        assertThat(connections(edge2)).isEqualTo(sum);
    }

    @Test
    void changedCountsReplaceTheStoredOnes() {
        tokenUsage2.inFlight = Map.of(digest(1), 5, digest(3), 4);
        join(edge2.update());

        tokenUsage2.inFlight = Map.of(digest(1), 6);
        join(edge2.update());

        assertThat(connections(edge1)).isEqualTo(Map.of(digest(1), 6));
    }

    @Test
    void aRestartedGatewayReplacesItsFormerCounts() {
        tokenUsage2.inFlight = Map.of(digest(1), 5);
        join(edge2.update());

        var noUsage = new TestTokenUsage();
        join(new TokenConnectionCounts(store, "edge-2", true, noUsage).update());

        assertThat(connections(edge1)).isEmpty();
    }

    @Test
    void onlyTheTokensWithTheMostConnectionsAreStored() {
        tokenUsage2.inFlight = IntStream.rangeClosed(0, TokenConnectionCounts.STORED_TOKENS_MAX)
                .boxed()
                .collect(Collectors.toMap(TokenConnectionCountsIT::digest, number -> number == 77 ? 1 : 2));

        join(edge2.update());

        assertThat(connections(edge1))
                .hasSize(TokenConnectionCounts.STORED_TOKENS_MAX)
                .doesNotContainKey(digest(77));
    }

    @Test
    void countsAreWrittenAgainAfterAnUncertainWrite() {
        var failingCounts = new TokenConnectionCounts(new FailsAfterWritingStore(store), "edge-2", true, tokenUsage2);
        tokenUsage2.inFlight = Map.of(digest(1), 5);
        join(failingCounts.update());
        assertThat(connections(edge1)).isEqualTo(tokenUsage2.inFlight);

        tokenUsage2.inFlight = Map.of();
        join(failingCounts.update());
        assertThat(connections(edge1)).isEmpty();
    }

    @Test
    void theCountsOfARestoredBackupAreReplaced() {
        join(edge2.update());
        join(store.writeInternalState(transaction -> {
            transaction.recordTokenConnections("edge-2", Map.of(digest(1), 5));
            return 0;
        }));

        join(edge2.update());

        assertThat(connections(edge1)).isEmpty();
    }

    @Test
    void connectionsAreUnknownWhileTheStoreIsUnavailable() {
        tokenUsage1.inFlight = Map.of(digest(1), 2);
        store.close();

        join(edge1.update());

        assertThat(edge1.connections()).failsWithin(Duration.ofSeconds(30));
    }

    @Test
    @Tag("soak")
    void countsOfAStoppedGatewayExpire() {
        tokenUsage2.inFlight = Map.of(digest(1), 5);

        join(edge2.update());

        assertThat(join(edge1.connections())).isEqualTo(tokenUsage2.inFlight);
        ConnectionFaults.await(
                "the gateway counts as stopped", () -> join(edge1.connections()).isEmpty());
    }

    /// The connections that `counts` returns while both gateways are live.
    private Map<TokenDigest, Integer> connections(TokenConnectionCounts counts) {
        join(store.writeInternalState(transaction -> {
            transaction.recordHeartbeat("edge-1", "");
            transaction.recordHeartbeat("edge-2", "");
            return 0;
        }));
        return join(counts.connections());
    }

    private static final class TestTokenUsage implements TokenUsageProvider {

        private Map<TokenDigest, Integer> inFlight = Map.of();

        @Override
        public CompletableFuture<Map<TokenDigest, Integer>> inFlightExchanges() {
            return CompletableFuture.completedFuture(inFlight);
        }

        @Override
        public CompletableFuture<Map<TokenDigest, Integer>> takeCutExchanges(Set<TokenDigest> tokens) {
            throw new UnsupportedOperationException();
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

    /// Writes, and then fails as if the connection had been lost during the commit.
    private record FailsAfterWritingStore(Store store) implements Store {

        @Override
        public <T> CompletableFuture<T> writeInternalState(Function<InternalStateTransaction, T> work) {
            return store.writeInternalState(work).thenApply(_ -> {
                throw new StoreUnavailableException(
                        StoreUnavailableException.Reason.STORE_UNREACHABLE, "connection lost");
            });
        }

        @Override
        public <T> CompletableFuture<T> read(Function<ReadTransaction, T> query) {
            return store.read(query);
        }

        @Override
        public <T> CompletableFuture<T> change(Function<ChangeTransaction, T> work) {
            return store.change(work);
        }

        @Override
        public StoreChangeCounters changeCounters() {
            return store.changeCounters();
        }

        @Override
        public void addChangeListener(ChangeListener listener) {
            store.addChangeListener(listener);
        }

        @Override
        public Availability availability() {
            return store.availability();
        }

        @Override
        public void close() {
            store.close();
        }
    }

    private static TokenDigest digest(int number) {
        return new TokenDigest(number, 2, 3, 4);
    }

    private static <T> T join(CompletableFuture<T> future) {
        return future.orTimeout(30, TimeUnit.SECONDS).join();
    }
}
