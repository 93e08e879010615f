package dev.usher.gateway.control.store.sql;

import dev.usher.foundation.time.Backoff;
import dev.usher.foundation.time.Ticker;
import dev.usher.foundation.time.Timers;
import dev.usher.gateway.control.store.ChangeTransaction;
import dev.usher.gateway.control.store.InternalStateTransaction;
import dev.usher.gateway.control.store.ReadTransaction;
import dev.usher.gateway.control.store.Store;
import dev.usher.gateway.control.store.StoreChangeCounters;
import dev.usher.gateway.control.store.StoreUnavailableException;
import dev.usher.gateway.control.store.StoreUnavailableException.Reason;
import dev.usher.gateway.control.store.sql.SqlDatabase.ConnectionUse;
import dev.usher.gateway.core.config.process.StoreSettings.DatabaseLocation;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.SocketTimeoutException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// The store in a SQLite or PostgreSQL database.
///
/// Reads and writes have separate threads, each thread with its own connection, and bounded queues. A poll
/// detects changes by other gateways. While it fails, calls fail at once instead of waiting for an
/// unreachable database, and the poll continues. *Thread-safe.*
public final class SqlStore implements Store {

    private static final Logger LOG = System.getLogger(SqlStore.class.getName());

    private static final int QUEUED_CALLS_MAX = 128;
    private static final int ATTEMPTS_MAX = 8;
    private static final Duration POLL_INTERVAL = Duration.ofMillis(300);
    private static final Duration POLL_INTERVAL_MAX = Duration.ofSeconds(2);
    private static final Duration POLL_SILENCE_MAX = Duration.ofSeconds(2);
    private static final int CLOSE_SECONDS = 30;

    /// How many different problems are logged during one outage at most.
    private static final int LOGGED_PROBLEMS_MAX = 10;

    private final SqlDatabase database;
    private final Ticker ticker;
    private final SqlStatementRunner.StatementObserver observer;
    private final DatabaseThreadPool readers;
    private final DatabaseThreadPool writers;
    private final ReconnectingDatabaseConnection pollConnection;
    private final StoreChangeNotifier notifier;
    private final WriteOutage writeOutage;
    private final ScheduledExecutorService pollThread = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("store-poll").factory());
    private final ScheduledExecutorService listenerThread = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("store-changes").factory());
    private final Timers timers = Timers.on(pollThread);
    private final Backoff backoff = new Backoff(
            POLL_INTERVAL, POLL_INTERVAL_MAX, () -> ThreadLocalRandom.current().nextDouble());

    /// Problems logged during the current outage. Confined to the polling thread.
    private final Set<String> loggedProblems = new HashSet<>();

    /// Completes when a poll has joined the store or found it unreachable, and then has an empty text. If the gateway
    /// must not join, it has the reason.
    private final CompletableFuture<String> opened = new CompletableFuture<>();

    private volatile Availability availability;
    private volatile @Nullable Long restoredEpochMillis;
    private final AtomicBoolean extraPollQueued = new AtomicBoolean();
    private volatile boolean closed;
    private volatile boolean takesOver;

    SqlStore(SqlDatabase database, Ticker ticker, SqlStatementRunner.StatementObserver observer) {
        this.database = database;
        this.ticker = ticker;
        this.observer = observer;
        this.writeOutage = new WriteOutage(database, ticker);
        this.readers = threadPool("read", ConnectionUse.READING);
        this.writers = threadPool("write", ConnectionUse.WRITING);
        this.pollConnection = new ReconnectingDatabaseConnection(database, ConnectionUse.READING, ticker);
        this.notifier = new StoreChangeNotifier(listenerThread);
        this.availability = new Availability(false, ticker.nanos(), ticker.nanos(), "not connected yet");
    }

    /// Opens the database; creates a missing SQLite file. Does not throw if the database is unreachable: it
    /// keeps trying, and [#availability] shows the problem.
    ///
    /// @throws UncheckedIOException if a gateway older than the previous release runs on the store, which takes
    ///     up to 5 s to find out. A database that answers only later counts as unreachable while such a gateway
    ///     runs.
    public static SqlStore open(DatabaseLocation location, Ticker ticker) {
        return open(location, 0, ticker);
    }

    /// Opens the database like [#open(DatabaseLocation, Ticker)], and treats a PostgreSQL database that holds
    /// another store than the expected one as unreachable.
    ///
    /// @param expectedStoreId the [StoreChangeCounters#storeId] of the store that this gateway used before; 0 for
    ///     none
    public static SqlStore open(DatabaseLocation location, long expectedStoreId, Ticker ticker) {
        return open(location, expectedStoreId, 0, ticker);
    }

    /// Opens the database like [#open(DatabaseLocation, long, Ticker)], also for a gateway that takes over from
    /// another process.
    ///
    /// @param predecessor the id of the process that this one replaces, which may have a SQLite file open; 0 for
    ///     none
    /// @throws UncheckedIOException in a takeover, if the database cannot be verified. The predecessor may still
    ///     reach the store, while this process could only serve a copy that ages.
    public static SqlStore open(DatabaseLocation location, long expectedStoreId, long predecessor, Ticker ticker) {
        return switch (location) {
            case DatabaseLocation.Sqlite(var file) -> open(new SqliteDatabase(file, predecessor), ticker);
            case DatabaseLocation.Postgresql server -> {
                var database = new PostgresqlDatabase(server, new StoreIdentityCheck(expectedStoreId));
                yield new SqlStore(database, ticker, (_, _) -> {}).start(predecessor != 0);
            }
        };
    }

    static SqlStore open(SqlDatabase database, Ticker ticker) {
        return open(database, ticker, (_, _) -> {});
    }

    static SqlStore open(SqlDatabase database, Ticker ticker, SqlStatementRunner.StatementObserver observer) {
        return new SqlStore(database, ticker, observer).start(false);
    }

    private SqlStore start(boolean takesOver) {
        this.takesOver = takesOver;
        pollThread.execute(this::pollAndReschedule);
        var refusal = opened.join();
        if (!refusal.isEmpty()) {
            close();
            throw new UncheckedIOException(refusal, new IOException(refusal));
        }
        return this;
    }

    private DatabaseThreadPool threadPool(String name, ConnectionUse use) {
        return new DatabaseThreadPool(
                name,
                database.connectionCount(use),
                QUEUED_CALLS_MAX,
                _ -> new ReconnectingDatabaseConnection(database, use, ticker));
    }

    @Override
    public <T> CompletableFuture<T> read(Function<ReadTransaction, T> query) {
        return readers.submit(pooled -> withRetries(
                pooled,
                () -> pooled.transaction(connection -> run(connection, (sql, _) -> runQuery(sql, query)).value)));
    }

    private <T> T runQuery(SqlStatementRunner sql, Function<ReadTransaction, T> query) {
        var records = new SqlReadTransaction(sql);
        var value = query.apply(records);
        notifier.onRead(records.countersRead());
        return value;
    }

    @Override
    public <T> CompletableFuture<T> change(Function<ChangeTransaction, T> work) {
        return write((sql, counters) -> {
            var changes = new SqlChangeTransaction(sql, counters, ticker);
            var result = work.apply(changes);
            sql.throwIfFailed();
            changes.checkActivityLogged();
            return result;
        });
    }

    @Override
    public <T> CompletableFuture<T> writeInternalState(Function<InternalStateTransaction, T> work) {
        return write((sql, counters) -> work.apply(new SqlInternalStateTransaction(sql, counters, ticker)));
    }

    private <T> CompletableFuture<T> write(BiFunction<SqlStatementRunner, ChangeCounterUpdater, T> work) {
        try {
            throwIfWritesStall();
        } catch (StoreUnavailableException stalled) {
            return CompletableFuture.failedFuture(stalled);
        }
        return writers.submit(pooled -> {
            throwIfWritesStall();
            return write(pooled, work);
        });
    }

    private void throwIfWritesStall() {
        var stall = writeOutage.stall();
        if (!stall.isEmpty()) {
            throw new StoreUnavailableException(Reason.STORE_UNREACHABLE, database.name() + ": " + stall);
        }
    }

    private <T> T write(
            ReconnectingDatabaseConnection pooled, BiFunction<SqlStatementRunner, ChangeCounterUpdater, T> work) {
        try {
            var outcome = withRetries(pooled, () -> pooled.transaction(connection -> run(connection, work)));
            writeOutage.onCommitted();
            if (outcome.changed) {
                writeOutage.onWritten();
                notifier.onOwnChange(outcome.changeCounters);
            }
            return outcome.value;
        } catch (StoreUnavailableException failure) {
            // A database that does not answer the poll either is in an outage already.
            if (failure.getCause() instanceof SQLException problem && isTimeout(problem) && availability.reachable()) {
                writeOutage.onTimedOut(problem);
            }
            throw failure;
        }
    }

    private boolean isTimeout(SQLException problem) {
        return database.classify(problem) == SqlDatabase.ErrorKind.BUSY
                || problem.getCause() instanceof SocketTimeoutException;
    }

    /// Tests whether the database takes writes again, with a transaction that raises a counter and lowers it again.
    private CompletableFuture<?> writeOnTrial() {
        return writers.submit(pooled -> write(pooled, (sql, _) -> {
            sql.update("update counter set value = value + 1 where kind = 'closures'");
            return sql.update("update counter set value = value - 1 where kind = 'closures'");
        }));
    }

    private record Outcome<T>(T value, boolean changed, StoreChangeCounters changeCounters) {}

    /// Runs `work` in an open transaction and increments the counters of what it changed.
    private <T> Outcome<T> run(Connection connection, BiFunction<SqlStatementRunner, ChangeCounterUpdater, T> work)
            throws SQLException {
        var sql = new SqlStatementRunner(connection, database, observer);
        var counters = new ChangeCounterUpdater(sql);
        try {
            var value = work.apply(sql, counters);
            sql.throwIfFailed();
            if (!counters.hasChanges()) {
                return new Outcome<>(value, false, StoreChangeCounters.NONE);
            }
            counters.incrementCounters();
            return new Outcome<>(value, true, new SqlReadTransaction(sql).changeCounters());
        } catch (RuntimeException thrown) {
            sql.throwIfFailed();
            throw thrown;
        }
    }

    // ---- Retries and failures.

    private interface Attempt<T> {
        T run() throws SQLException, IOException;
    }

    private <T> T withRetries(ReconnectingDatabaseConnection pooled, Attempt<T> attempt) {
        var current = availability;
        if (!current.reachable()) {
            throw new StoreUnavailableException(Reason.STORE_UNREACHABLE, current.problem());
        }
        for (int attempts = 1; ; attempts++) {
            try {
                return attempt.run();
            } catch (SqlStatementRunner.StatementFailure failure) {
                waitOrThrow(pooled, failure.sqlException(), attempts);
            } catch (SQLException problem) {
                waitOrThrow(pooled, problem, attempts);
            } catch (IOException problem) {
                throw unavailable(Reason.STORE_UNREACHABLE, problem);
            }
        }
    }

    /// Waits before the next attempt if the transaction may be retried; otherwise throws.
    private void waitOrThrow(ReconnectingDatabaseConnection pooled, SQLException problem, int attempts) {
        switch (database.classify(problem)) {
            case RETRYABLE -> {
                if (attempts >= ATTEMPTS_MAX) {
                    throw unavailable(Reason.STORE_BUSY, problem);
                }
                LockSupport.parkNanos(
                        ThreadLocalRandom.current().nextLong(TimeUnit.MILLISECONDS.toNanos(5L << attempts)));
            }
            case BUSY -> throw unavailable(Reason.STORE_BUSY, problem);
            case DISK_FULL -> {
                writeOutage.onRefused(problem);
                throw unavailable(Reason.STORE_FULL, problem);
            }
            case READ_ONLY -> {
                writeOutage.onRefused(problem);
                // A session can stay read-only when the database no longer is, or another server has taken over.
                pooled.disconnect();
                throw unavailable(Reason.STORE_UNREACHABLE, problem);
            }
            case UNREACHABLE -> {
                pollNow();
                throw unavailable(Reason.STORE_UNREACHABLE, problem);
            }
            case CONFLICT, BUG -> throw new IllegalStateException(DatabaseErrorText.of(problem), problem);
        }
    }

    private StoreUnavailableException unavailable(Reason reason, Exception problem) {
        return new StoreUnavailableException(reason, database.name() + ": " + DatabaseErrorText.of(problem), problem);
    }

    // ---- Polling for changes.

    private void pollAndReschedule() {
        if (!closed) {
            timers.after(poll() || !opened.isDone() ? POLL_INTERVAL : backoff.next(), this::pollAndReschedule);
        }
    }

    /// Queues an extra poll because a call found the database unreachable; several calls share one poll.
    private void pollNow() {
        if (!extraPollQueued.getAndSet(true)) {
            try {
                pollThread.execute(() -> {
                    extraPollQueued.set(false);
                    poll();
                });
            } catch (RejectedExecutionException _) {
                // The store is being closed.
            }
        }
    }

    /// Reads the change counters, and updates the store's availability. Returns whether the database answered
    /// and still holds the same store.
    private boolean poll() {
        long ownChanges = notifier.ownChangeCount();
        try {
            var counters = pollCounters();
            long expectedStoreId = notifier.latest().storeId();
            if (expectedStoreId != 0 && expectedStoreId != counters.storeId()) {
                // The tables were replaced while this connection was open.
                // StoreIdentityCheck checks new connections only.
                return pollFailed(new SQLException("a different store" + StoreIdentityCheck.EXPECTED_STORE));
            }
            backoff.reset();
            writeOutage.onPolled(this::writeOnTrial);
            updateAvailability(true, ticker.nanos(), "", "");
            if (notifier.onPolled(counters, ownChanges)) {
                restoredEpochMillis = ticker.epochMillis();
            }
            opened.complete("");
            return true;
        } catch (SQLException | IOException problem) {
            return pollFailed(problem);
        } catch (RuntimeException | Error bug) {
            // The next poll has to run in any case: nothing else detects changes by other gateways.
            LOG.log(Level.ERROR, "store: the poll for changes failed", bug);
            return pollFailed(bug);
        }
    }

    /// Reads the change counters, and tries once more on a new connection if the old connection has become silent,
    /// as after a NAT lost its state. Such a silence is no outage. The database may only be slow, so the first
    /// query of the new connection has the same timeouts as any other transaction.
    private StoreChangeCounters pollCounters() throws SQLException, IOException {
        boolean wasConnected = pollConnection.isConnected();
        try {
            return readCounters();
        } catch (SQLException problem) {
            if (wasConnected && problem.getCause() instanceof SocketTimeoutException) {
                LOG.log(Level.INFO, "store: {0} did not answer the poll in time; reconnecting", database.name());
                pollConnection.disconnect();
                return readCounters();
            }
            throw problem;
        }
    }

    private StoreChangeCounters readCounters() throws SQLException, IOException {
        try {
            var counters = pollConnection.transaction(
                    connection -> new SqlReadTransaction(new SqlStatementRunner(connection, database, (_, _) -> {}))
                            .changeCounters());
            pollConnection.setNetworkTimeout(POLL_SILENCE_MAX);
            return counters;
        } catch (SqlStatementRunner.StatementFailure failure) {
            throw failure.sqlException();
        }
    }

    private boolean pollFailed(Throwable problem) {
        pollConnection.disconnect();
        var text = database.name() + ": " + DatabaseErrorText.of(problem);
        var tls = StoreTlsFailure.of(problem);
        if (tls != null && takesOver && !opened.isDone()) {
            closed = true;
            opened.complete("store: " + text);
            return false;
        }
        switch (problem) {
            case UnsupportedGatewayCheck.Undecided _
            when !opened.isDone() -> {
                if (loggedProblems.add(text)) {
                    LOG.log(Level.INFO, "store: {0}", text);
                }
            }
            case UnsupportedGatewayCheck.Refusal _
            when !opened.isDone() -> {
                closed = true;
                opened.complete("store: " + database.name() + ": " + problem.getMessage());
            }
            default -> {
                updateAvailability(false, availability.lastSuccessNanos(), text, tls == null ? "" : tls.text());
                opened.complete("");
            }
        }
        return false;
    }

    private void updateAvailability(boolean reachable, long lastSuccessNanos, String problem, String tlsProblem) {
        var before = availability;
        long since = before.reachable() == reachable ? before.sinceNanos() : ticker.nanos();
        availability = new Availability(reachable, since, lastSuccessNanos, problem, reachable, since, tlsProblem);
        if (reachable) {
            loggedProblems.clear();
            if (!before.reachable()) {
                LOG.log(Level.INFO, "store: connected to {0}", database.name());
            }
        } else if (loggedProblems.size() < LOGGED_PROBLEMS_MAX && loggedProblems.add(problem)) {
            LOG.log(Level.WARNING, "store: {0}; the gateway continues with the last known configuration", problem);
        }
    }

    @Override
    public StoreChangeCounters changeCounters() {
        return notifier.latest();
    }

    @Override
    public void addChangeListener(ChangeListener listener) {
        notifier.addListener(listener);
    }

    @Override
    public @Nullable Long restoredEpochMillis() {
        return restoredEpochMillis;
    }

    @Override
    public Availability availability() {
        var last = availability;
        return new Availability(
                last.reachable() && !closed,
                last.sinceNanos(),
                last.lastSuccessNanos(),
                closed ? "closed" : last.problem(),
                last.reachable() && !closed && !writeOutage.isActive(),
                writeOutage.changedNanos() - last.sinceNanos() > 0 ? writeOutage.changedNanos() : last.sinceNanos(),
                last.tlsProblem());
    }

    @Override
    public void close() {
        closed = true;
        writers.close();
        readers.close();
        pollThread.shutdownNow();
        listenerThread.shutdown();
        try {
            if (pollThread.awaitTermination(CLOSE_SECONDS, TimeUnit.SECONDS)) {
                pollConnection.disconnect();
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        database.close();
    }
}
