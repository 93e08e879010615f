package dev.usher.gateway.control.store;

import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// The estate's database, which several gateways may share.
///
/// Each call runs one serialisable transaction on a thread of the store. The function passed in may block.
/// It must not have side effects, because it runs again after a conflict with another transaction. If it
/// throws, the transaction is rolled back and the caller gets that exception.
///
/// A call fails with [StoreUnavailableException] if the database is unreachable or full, or if too many
/// calls are waiting. Nothing is written then, unless the connection was lost during the commit: check
/// before a retry.
///
/// *Thread-safe.*
public interface Store extends AutoCloseable {

    /// Runs `query` in a read-only transaction, in which all rows are from the same moment.
    <T> CompletableFuture<T> read(Function<ReadTransaction, T> query);

    /// Runs `work` as an operator's change. The call fails if `work` changes rows without adding an
    /// [ActivityLogEntry], or adds an entry without a change.
    <T> CompletableFuture<T> change(Function<ChangeTransaction, T> work);

    /// Writes the gateways' own state, which needs no entry in the activity log.
    <T> CompletableFuture<T> writeInternalState(Function<InternalStateTransaction, T> work);

    /// Returns the store's change counters as they were last read, without a query. They are all zero before the
    /// first successful poll.
    StoreChangeCounters changeCounters();

    /// Registers `listener`, which is called on a thread of the store when the [StoreChangeCounters] have
    /// changed: at once after a change by this gateway, and within half a second after a change by another
    /// gateway. The listener must return quickly.
    void addChangeListener(ChangeListener listener);

    /// A listener that is called after rows have changed. The counters before and after show which kinds of rows
    /// have changed.
    interface ChangeListener {
        void onStoreChange(StoreChangeCounters before, StoreChangeCounters now);
    }

    /// Whether the database is reachable, for `status` and readiness.
    Availability availability();

    /// Tells whether the database answers and takes writes, and since when.
    ///
    /// @param reachable whether the last poll succeeded
    /// @param sinceNanos since when the database has been reachable or unreachable, by the monotonic clock
    /// @param lastSuccessNanos when the last successful poll ended, by the monotonic clock
    /// @param problem why the database is unreachable; empty if it is reachable
    /// @param writable whether the database is reachable and takes writes; operators see an outage otherwise
    /// @param changedNanos when `reachable` or `writable` last changed
    /// @param tlsProblem why the database could not be verified, and the edit that mends it; empty if that is not
    ///     the problem. Unlike `problem`, it does not tell where the database is.
    record Availability(
            boolean reachable,
            long sinceNanos,
            long lastSuccessNanos,
            String problem,
            boolean writable,
            long changedNanos,
            String tlsProblem) {
        public Availability(boolean reachable, long sinceNanos, long lastSuccessNanos, String problem) {
            this(reachable, sinceNanos, lastSuccessNanos, problem, reachable, sinceNanos, "");
        }
    }

    /// When this process last noticed that the store had returned to an earlier state; null if it never has.
    default @Nullable Long restoredEpochMillis() {
        return null;
    }

    /// Closes the store. It waits for the running calls, and fails the calls that are still queued.
    @Override
    void close();
}
