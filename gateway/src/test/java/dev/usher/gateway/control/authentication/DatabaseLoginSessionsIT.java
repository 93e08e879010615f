package dev.usher.gateway.control.authentication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.usher.foundation.time.FakeTicker;
import dev.usher.foundation.time.Ticker;
import dev.usher.gateway.control.change.ChangeAuthor;
import dev.usher.gateway.control.store.ActivityLogEntry;
import dev.usher.gateway.control.store.ChangeTransaction;
import dev.usher.gateway.control.store.InternalStateTransaction;
import dev.usher.gateway.control.store.LoginSessionRow;
import dev.usher.gateway.control.store.ReadTransaction;
import dev.usher.gateway.control.store.Store;
import dev.usher.gateway.control.store.StoreChangeCounters;
import dev.usher.gateway.control.store.StoreUnavailableException;
import dev.usher.gateway.control.store.sql.SqlStore;
import dev.usher.gateway.core.config.process.LoginSessionSettings;
import dev.usher.gateway.core.config.process.StoreSettings.DatabaseLocation;
import dev.usher.gateway.data.director.FallbackSwitch.Availability;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DatabaseLoginSessionsIT {

    private static final LoginSessionSettings TIMEOUTS =
            new LoginSessionSettings(Duration.ofMinutes(30), Duration.ofHours(12));

    private final FakeTicker time = new FakeTicker();
    private final UnreliableStore store = new UnreliableStore();
    private final DatabaseLoginSessions gateway1 = new DatabaseLoginSessions(store, TIMEOUTS, time);
    private final DatabaseLoginSessions gateway2 = new DatabaseLoginSessions(store, TIMEOUTS, time);

    @BeforeEach
    void open(@TempDir Path folder) {
        store.database.set(SqlStore.open(new DatabaseLocation.Sqlite(folder.resolve("usher.db")), Ticker.system()));
    }

    @AfterEach
    void close() {
        store.close();
    }

    @Test
    void aSessionIsKnownAtEveryGateway() {
        gateway1.open(session("one")).join();

        assertThat(join(gateway1.find("one", true))).contains(session("one"));
        assertThat(join(gateway2.find("one", true))).contains(session("one"));
        assertThat(join(gateway2.find("two", true))).isEmpty();
    }

    @Test
    void aSessionIsReadFromTheStoreEveryTwoSeconds() {
        gateway1.open(session("one")).join();
        for (int i = 0; i < 19; i++) {
            assertThat(join(gateway2.find("one", true))).isPresent();
            time.advance(Duration.ofMillis(100));
        }
        assertThat(store.reads).hasValue(1);

        time.advance(Duration.ofMillis(100));
        assertThat(join(gateway2.find("one", true))).isPresent();
        assertThat(store.reads).hasValue(2);
    }

    @Test
    void aLogoutTakesEffectAtOnceHereAndWithinTwoSecondsElsewhere() {
        gateway1.open(session("one")).join();
        assertThat(join(gateway2.find("one", true))).isPresent();

        gateway1.end("one").join();

        assertThat(join(gateway1.find("one", true))).isEmpty();
        time.advance(Duration.ofSeconds(2));
        assertThat(join(gateway2.find("one", true))).isEmpty();
    }

    @Test
    void endingOneUsersSessionsTakesEffectAtAllGatewaysAndIsLogged() {
        long now = time.epochMillis();
        var author = new ChangeAuthor("boss@example.com", "10.0.0.1");
        gateway1.open(new LoginSessionRow("one", "Zoë@example.com", "c", now, now))
                .join();
        gateway2.open(new LoginSessionRow("two", "ZOË@example.com", "c", now, now))
                .join();
        gateway2.open(session("other")).join();
        gateway2.open(new LoginSessionRow("expired", "zoë@example.com", "c", 1, 1))
                .join();

        assertThat(gateway1.endAll("zoë@example.com", author).join().count()).isEqualTo(2);
        assertThat(gateway1.endAll("zoë@example.com", author).join().digests()).isEmpty();

        assertThat(join(gateway1.find("one", true))).isEmpty();
        time.advance(Duration.ofSeconds(2));
        assertThat(join(gateway2.find("two", true))).isEmpty();
        assertThat(join(gateway2.find("other", true))).isPresent();
        var all = new ActivityLogEntry.Query(Set.of("User"), "", "", "", 0, Long.MAX_VALUE, Long.MAX_VALUE, 10);
        assertThat(store.read(rows -> rows.activity(all)).join().entries())
                .map(ActivityLogEntry.SavedEntry::entry)
                .containsExactly(
                        author.activityEntry("User", "zoë@example.com", "EndedSessions", "ended login sessions: 2"));
    }

    @Test
    void theLastUseIsWrittenOnceAMinute() {
        gateway1.open(session("one")).join();
        int before = store.writes.get();
        for (int i = 0; i < 59; i++) {
            time.advance(Duration.ofSeconds(1));
            assertThat(join(gateway1.find("one", true))).isPresent();
        }
        assertThat(store.writes).hasValue(before);

        time.advance(Duration.ofSeconds(1));
        long now = time.epochMillis();
        assertThat(join(gateway1.find("one", true)).orElseThrow().usedEpochMillis())
                .isEqualTo(now);
        awaitWrites();
        assertThat(stored("one").orElseThrow().usedEpochMillis()).isEqualTo(now);
        assertThat(store.writes).hasValue(before + 1);
    }

    @Test
    void aCachedSessionStaysValidWhileTheStoreIsUnavailable() {
        gateway1.open(session("one")).join();
        store.unavailable.set(true);

        for (int i = 0; i < 10; i++) {
            time.advance(Duration.ofMinutes(10));
            assertThat(join(gateway1.find("one", true))).isPresent();
        }
        assertThatThrownBy(() -> join(gateway1.find("two", true)))
                .hasRootCauseInstanceOf(StoreUnavailableException.class);
        assertThatThrownBy(() -> join(gateway1.open(session("two"))))
                .hasRootCauseInstanceOf(StoreUnavailableException.class);

        store.unavailable.set(false);
        time.advance(Duration.ofMinutes(10));
        assertThat(join(gateway1.find("one", true))).isPresent();
        awaitWrites();
        assertThat(join(gateway2.find("one", true))).isPresent();
    }

    @Test
    void aCachedSessionExpiresWhileTheStoreIsUnavailable() {
        gateway1.open(session("one")).join();
        store.unavailable.set(true);

        time.advance(Duration.ofMinutes(30));

        assertThatThrownBy(() -> join(gateway1.find("two", true)))
                .hasRootCauseInstanceOf(StoreUnavailableException.class);
        assertThat(join(gateway1.find("one", true))).isEmpty();
    }

    @Test
    void aLogoutTakesEffectHereWhileTheStoreIsUnavailable() {
        gateway1.open(session("one")).join();
        store.unavailable.set(true);

        assertThatThrownBy(() -> join(gateway1.end("one"))).hasRootCauseInstanceOf(StoreUnavailableException.class);

        assertThat(join(gateway1.find("one", true))).isEmpty();
        store.unavailable.set(false);
        time.advance(Duration.ofSeconds(5));
        assertThat(join(gateway1.find("one", true))).isEmpty();
    }

    @Test
    void aLoginRemovesExpiredSessions() {
        gateway1.open(session("one")).join();
        time.advance(Duration.ofMinutes(31));

        gateway1.open(session("two")).join();

        assertThat(stored("one")).isEmpty();
    }

    private LoginSessionRow session(String digest) {
        return new LoginSessionRow(digest, "ada@example.com", "csrf", time.epochMillis(), time.epochMillis());
    }

    /// Writes run one after the other, so all earlier ones have ended when this returns.
    private void awaitWrites() {
        boolean written = join(store.store().writeInternalState(_ -> true));

        assertThat(written).isTrue();
    }

    private Optional<LoginSessionRow> stored(String digest) {
        return join(store.store().read(transaction -> transaction.session(digest)));
    }

    private static <T> T join(CompletableFuture<T> future) {
        return future.orTimeout(60, TimeUnit.SECONDS).join();
    }

    /// A store that can be made unavailable, and counts reads and writes.
    private static final class UnreliableStore implements Store {

        private final AtomicReference<Store> database = new AtomicReference<>();
        private final AtomicBoolean unavailable = new AtomicBoolean();
        private final AtomicInteger reads = new AtomicInteger();
        private final AtomicInteger writes = new AtomicInteger();

        private Store store() {
            return Objects.requireNonNull(database.get());
        }

        @Override
        public <T> CompletableFuture<T> read(Function<ReadTransaction, T> query) {
            reads.incrementAndGet();
            return unavailable.get() ? failed() : store().read(query);
        }

        @Override
        public <T> CompletableFuture<T> change(Function<ChangeTransaction, T> work) {
            return unavailable.get() ? failed() : store().change(work);
        }

        @Override
        public <T> CompletableFuture<T> writeInternalState(Function<InternalStateTransaction, T> work) {
            writes.incrementAndGet();
            return unavailable.get() ? failed() : store().writeInternalState(work);
        }

        private static <T> CompletableFuture<T> failed() {
            return CompletableFuture.failedFuture(
                    new StoreUnavailableException(StoreUnavailableException.Reason.STORE_UNREACHABLE, "unavailable"));
        }

        @Override
        public StoreChangeCounters changeCounters() {
            return store().changeCounters();
        }

        @Override
        public void addChangeListener(ChangeListener listener) {
            store().addChangeListener(listener);
        }

        @Override
        public Availability availability() {
            return store().availability();
        }

        @Override
        public void close() {
            store().close();
        }
    }
}
