package dev.usher.gateway.control.token;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.FakeTicker;
import dev.usher.foundation.time.Ticker;
import dev.usher.gateway.control.store.ActivityLogEntry;
import dev.usher.gateway.control.store.Store;
import dev.usher.gateway.control.store.StoreCopyCache;
import dev.usher.gateway.control.store.TokenRow;
import dev.usher.gateway.control.store.sql.SqlStore;
import dev.usher.gateway.core.config.cluster.TenantSelection;
import dev.usher.gateway.core.config.process.StoreSettings.DatabaseLocation;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.model.TokenDigest;
import dev.usher.gateway.core.model.TokenName;
import dev.usher.gateway.core.model.TokenTraffic;
import dev.usher.gateway.core.status.TokenUsageProvider;
import dev.usher.gateway.testkit.ConnectionFaults;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TokenUseRecorderIT {

    private static final int TOKENS = 1_200;

    private final FakeTicker time = new FakeTicker();
    private final Queue<Set<TokenDigest>> usedTokens = new ArrayDeque<>();
    private final Map<TokenDigest, Integer> inFlight = new HashMap<>();
    private final Queue<Map<TokenDigest, TokenTraffic>> traffic = new ConcurrentLinkedQueue<>();
    private final Path file;
    private final Store store;
    private final TokenUseRecorder recorder;

    TokenUseRecorderIT(@TempDir Path folder) {
        this.file = folder.resolve("usher.db");
        this.store = SqlStore.open(new DatabaseLocation.Sqlite(file), Ticker.system());
        var copies = new StoreCopyCache(store, time);
        join(store.change(transaction -> {
            IntStream.range(0, TOKENS).forEach(number -> transaction.put(token(number)));
            transaction.logActivity(
                    new ActivityLogEntry("ops@example.com", "192.0.2.7", "Cluster", "west", "UpdatedCluster", ""));
            return TOKENS;
        }));
        copies.updateFromStore(join(store.read(copies::readAllRows)));
        this.recorder = new TokenUseRecorder(
                store,
                copies,
                new TokenUsageProvider() {
                    @Override
                    public CompletableFuture<Map<TokenDigest, Integer>> inFlightExchanges() {
                        return CompletableFuture.completedFuture(Map.copyOf(inFlight));
                    }

                    @Override
                    public CompletableFuture<Map<TokenDigest, Integer>> takeCutExchanges(Set<TokenDigest> tokens) {
                        throw new UnsupportedOperationException();
                    }

                    @Override
                    public CompletableFuture<Map<TokenDigest, TokenTraffic>> takeTraffic(long nowMillis) {
                        return CompletableFuture.completedFuture(Objects.requireNonNullElse(traffic.poll(), Map.of()));
                    }

                    @Override
                    public CompletableFuture<Set<TokenDigest>> takeUsedTokens() {
                        var tokens = usedTokens.poll();
                        return CompletableFuture.completedFuture(tokens == null ? Set.of() : tokens);
                    }
                },
                time);
    }

    @AfterEach
    void close() {
        store.close();
    }

    @Test
    void trafficIsAddedOnceAndKeptWhileTheStoreIsAway() {
        var sent = new TokenTraffic(1, 10, Map.of());
        var all = IntStream.range(0, TOKENS).boxed().collect(Collectors.toMap(number -> digest(number), _ -> sent));
        traffic.addAll(List.of(all, all, all));

        join(recorder.traffic().flush());
        join(recorder.traffic().flush());

        assertThat(join(store.read(rows -> rows.tokenTraffic(List.copyOf(all.keySet()))))
                        .values())
                .hasSize(TOKENS)
                .containsOnly(sent.plus(sent));
        store.close();
        join(recorder.traffic().flush());
        assertThat(all.keySet())
                .allMatch(token -> recorder.traffic().unwritten(token).equals(sent));
    }

    @Test
    void theFirstUseIsStoredAtOnceAndTheNextOneAMinuteLater() {
        long first = time.epochMillis();
        use(1);
        awaitStored(1, first);

        time.advance(Duration.ofSeconds(20));
        long second = time.epochMillis();
        use(1);
        assertThat(recorder.lastUsedEpochMillis(digest(1))).isEqualTo(second);
        time.advance(Duration.ofSeconds(39));
        recorder.update();
        assertThat(lastUsed(1)).isEqualTo(first);

        time.advance(Duration.ofSeconds(2));
        recorder.update();
        awaitStored(1, second);
        assertThat(lastUsed(2)).isNull();
        assertThat(recorder.lastUsedEpochMillis(digest(2))).isNull();
    }

    @Test
    void aUseThatARestoredBackupLacksIsStoredAgain() throws SQLException {
        long used = time.epochMillis();
        use(1);
        awaitStored(1, used);
        recorder.update();

        try (var database = DriverManager.getConnection("jdbc:sqlite:" + file);
                var statement = database.createStatement()) {
            statement.execute("update token set last_used = null");
            statement.execute("update counter set value = value - 1 where kind = 'tokens'");
        }
        ConnectionFaults.await("the restore is noticed", () -> store.restoredEpochMillis() != null);
        time.advance(Duration.ofMinutes(1));
        recorder.update();

        awaitStored(1, used);
    }

    @Test
    void manyTokensAreStoredInSeveralTransactions() {
        usedTokens.add(Set.copyOf(
                IntStream.range(0, TOKENS).mapToObj(TokenUseRecorderIT::digest).toList()));
        recorder.update();

        for (int number = 0; number < TOKENS; number++) {
            awaitStored(number, time.epochMillis());
        }
    }

    @Test
    void theUseOfADeclaredTokenIsKeptInMemory() {
        use(TOKENS + 1);

        assertThat(recorder.lastUsedEpochMillis(digest(TOKENS + 1))).isEqualTo(time.epochMillis());
    }

    @Test
    void aStreamThatStaysOpenKeepsUsingItsToken() {
        use(TOKENS + 1);
        inFlight.put(digest(TOKENS + 1), 1);

        time.advance(Duration.ofHours(2));
        recorder.update();

        assertThat(recorder.lastUsedEpochMillis(digest(TOKENS + 1))).isEqualTo(time.epochMillis());
    }

    private void use(int number) {
        usedTokens.add(Set.of(digest(number)));
        recorder.update();
    }

    private void awaitStored(int number, long millis) {
        ConnectionFaults.await("the use is stored", () -> {
            var lastUse = lastUsed(number);
            return lastUse != null && lastUse == millis;
        });
        // Writes run one after the other, so the recorder has handled its own when this one ends.
        join(store.writeInternalState(_ -> 0));
    }

    private @Nullable Long lastUsed(int number) {
        return join(store.read(transaction ->
                        transaction.token("id-" + number).stream().toList()))
                .getFirst()
                .lastUsedEpochMillis();
    }

    private static TokenRow token(int number) {
        return new TokenRow(
                "id-" + number,
                new ClusterName("west"),
                new TokenName("t-" + number),
                digest(number),
                1,
                null,
                null,
                Set.of(),
                List.of(),
                null,
                Map.of(),
                0,
                null,
                TenantSelection.NONE,
                List.of());
    }

    private static TokenDigest digest(long number) {
        return new TokenDigest(number, 2, 3, 4);
    }

    private static <T> T join(CompletableFuture<T> future) {
        return future.orTimeout(30, TimeUnit.SECONDS).join();
    }
}
