package dev.usher.gateway.control.store.sql;

import static dev.usher.gateway.control.store.sql.SampleRows.TYPES;
import static dev.usher.gateway.control.store.sql.SampleRows.created;
import static dev.usher.gateway.control.store.sql.SampleRows.entry;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.control.store.ActivityLogEntry;
import dev.usher.gateway.control.store.ChangeTransaction;
import dev.usher.gateway.control.store.InternalStateTransaction;
import dev.usher.gateway.control.store.ReadTransaction;
import dev.usher.gateway.control.store.Store;
import dev.usher.gateway.control.store.StoreChangeCounters;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

/// Base class of store tests: opens a store for each test and waits for the results of calls.
abstract class StoreTestCase {

    static final Duration LIMIT = Duration.ofMinutes(1);

    private @Nullable Store opened;

    @BeforeEach
    void openStore() throws Exception {
        opened = open();
    }

    @AfterEach
    void closeStore() {
        store().close();
    }

    /// Opens another store on the test's database, which is empty at first.
    abstract Store open() throws Exception;

    final Store store() {
        return Objects.requireNonNull(opened);
    }

    /// Returns the change counters without the store's random id.
    final StoreChangeCounters changeCounts() {
        var counters = store().changeCounters();
        return new StoreChangeCounters(
                counters.directors(),
                counters.clusters(),
                counters.tokens(),
                counters.devices(),
                counters.closedConnections(),
                counters.rollouts(),
                0);
    }

    final void change(Consumer<ChangeTransaction> work) throws Exception {
        change(created("something"), work);
    }

    final void change(ActivityLogEntry entry, Consumer<ChangeTransaction> work) throws Exception {
        get(store().change(changes -> {
            work.accept(changes);
            changes.logActivity(entry);
            return 0;
        }));
    }

    final void writeInternalState(Consumer<InternalStateTransaction> work) throws Exception {
        get(store().writeInternalState(state -> {
            work.accept(state);
            return 0;
        }));
    }

    final <T> List<T> rows(Function<ReadTransaction, List<T>> query) throws Exception {
        return get(store().read(query));
    }

    final <T> Optional<T> row(Function<ReadTransaction, Optional<T>> query) throws Exception {
        return get(store().read(query));
    }

    final <T> T read(Function<ReadTransaction, T> query) throws Exception {
        return get(store().read(query));
    }

    final List<ActivityLogEntry.SavedEntry> activity(ActivityLogEntry.Query query) throws Exception {
        return page(query).entries();
    }

    final ActivityLogEntry.Page page(ActivityLogEntry.Query query) throws Exception {
        return read(records -> records.activity(query));
    }

    static <T> T get(CompletableFuture<T> call) {
        try {
            return call.get(LIMIT.toSeconds(), TimeUnit.SECONDS);
        } catch (ExecutionException problem) {
            if (problem.getCause() instanceof RuntimeException cause) {
                throw cause;
            }
            throw new CompletionException(problem);
        } catch (Exception problem) {
            throw new CompletionException(problem);
        }
    }

    static void await(CountDownLatch latch) {
        try {
            assertThat(latch.await(LIMIT.toSeconds(), TimeUnit.SECONDS)).isTrue();
        } catch (InterruptedException problem) {
            throw new IllegalStateException(problem);
        }
    }

    static ActivityLogEntry.Query all() {
        return query(TYPES, "", "", "", Long.MAX_VALUE, 500);
    }

    static ActivityLogEntry.Query query(
            Set<String> types, String object, String action, String text, long beforeId, int limit) {
        return new ActivityLogEntry.Query(types, object, action, text, 0, Long.MAX_VALUE, beforeId, limit);
    }
}
