package dev.usher.gateway.control.store;

import dev.usher.foundation.time.SteadyClock;
import dev.usher.foundation.time.Ticker;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Holds the newest [StoreCopy] and when it was last confirmed to match the store.
///
/// Each successful poll that finds no change confirms it again. *Thread-safe:* the copy is replaced
/// atomically.
public final class StoreCopyCache {

    /// Availability of the store and age of the copy, for `status`.
    ///
    /// @param reachable whether the store answers and takes writes
    /// @param sinceEpochMillis since when the store has been reachable or unreachable
    /// @param copyAgeMillis time since the copy was last confirmed; null without a copy
    /// @param restoredEpochMillis see [Store#restoredEpochMillis]
    /// @param tlsProblem see [Store.Availability]
    public record StoreStatus(
            boolean reachable,
            long sinceEpochMillis,
            @Nullable Long copyAgeMillis,
            @Nullable Long restoredEpochMillis,
            String tlsProblem) {}

    private final Store store;
    private final Ticker ticker;
    private final SteadyClock clock;
    private volatile @Nullable CachedCopy cached;
    private volatile Map<String, String> keysOfExpiredCopy = Map.of();

    /// A copy of the store, with the time up to which it is known to have been up to date.
    ///
    /// @param confirmedEpochMillis when the store last had exactly these rows; later changes may be missing
    public record ConfirmedCopy(StoreCopy copy, long confirmedEpochMillis) {}

    /// The newest copy, with the time of its reading or confirmation by the [SteadyClock].
    ///
    /// @param readFromStore whether this process read the copy from the store, so that its counters can be compared
    ///     with the store's
    private record CachedCopy(StoreCopy copy, long confirmedSteadyMillis, boolean readFromStore) {}

    public StoreCopyCache(Store store, Ticker ticker) {
        this.store = store;
        this.ticker = ticker;
        this.clock = new SteadyClock(ticker);
    }

    /// Reads all rows of a copy; pass this method to [Store#read]. It reuses the tokens and the Devices of the last
    /// copy if none has changed since, as there may be 100,000 of each.
    public StoreCopy readAllRows(ReadTransaction records) {
        long now = ticker.epochMillis();
        var counters = records.changeCounters();
        var before = lastCopyOf(counters.storeId());
        var sameTokens = before != null && before.changeCounters().tokens() == counters.tokens() ? before : null;
        var sameDevices = before != null && before.changeCounters().devices() == counters.devices() ? before : null;
        return new StoreCopy(
                records.directors(),
                records.clusters(),
                records.overrides(),
                sameTokens != null ? sameTokens.tokens() : readTokens(records, before),
                sameDevices != null ? sameDevices.devices() : records.devices(),
                records.drains(),
                records.assignments(),
                records.enrolledDirectors(),
                records.enrolledKeys(),
                Stream.of(
                                records.rowProblems(),
                                problemsIn(RowFormat.TOKEN, sameTokens),
                                problemsIn(RowFormat.DEVICE, sameDevices))
                        .flatMap(List::stream)
                        .toList(),
                counters,
                now);
    }

    private static List<RowProblem> problemsIn(RowFormat<?> format, @Nullable StoreCopy copy) {
        return copy == null
                ? List.of()
                : copy.problems().stream().filter(row -> row.isIn(format)).toList();
    }

    /// The rows of the newest copy that this version does not understand.
    public List<RowProblem> rowProblems() {
        var newest = cached;
        return newest == null ? List.of() : newest.copy.problems();
    }

    /// Returns the digest of each Director's certified public key from the newest copy, or else from the copy that
    /// was given to [#keepEnrolledKeysOf].
    public Map<String, String> enrolledKeys() {
        var newest = cached;
        return newest == null ? keysOfExpiredCopy : newest.copy.enrolledKeys();
    }

    /// Keeps the [StoreCopy#enrolledKeys] of a copy that is too old to be served. The gateway thus goes on refusing
    /// sidecars whose keys were replaced, until the store can be read.
    public void keepEnrolledKeysOf(StoreCopy expired) {
        keysOfExpiredCopy = expired.enrolledKeys();
    }

    /// Returns the newest copy if this process read it from the store with the id `storeId`, and otherwise null.
    private @Nullable StoreCopy lastCopyOf(long storeId) {
        var last = cached;
        return last != null && last.readFromStore && last.copy.changeCounters().storeId() == storeId && storeId != 0
                ? last.copy
                : null;
    }

    private static List<TokenRow> readTokens(ReadTransaction records, @Nullable StoreCopy before) {
        var tokens = new ArrayList<TokenRow>();
        if (before == null) {
            tokens.addAll(records.tokens());
            tokens.addAll(records.revokedTokens());
        } else {
            // Only a row that is decoded again reports its problem again.
            var withProblem = problemsIn(RowFormat.TOKEN, before).stream()
                    .map(RowProblem::key)
                    .collect(Collectors.toSet());
            tokens.addAll(records.tokensReusing(before.tokens().stream()
                    .filter(token -> !withProblem.contains(token.id()))
                    .toList()));
        }
        return tokens;
    }

    /// Replaces the copy by one that was just read from the store.
    public void updateFromStore(StoreCopy copy) {
        cached = new CachedCopy(copy, copy.readEpochMillis() - clock.steppedMillis(), true);
    }

    /// Uses a copy that an earlier process wrote to its file, until the store can be read.
    public void updateFromFile(ConfirmedCopy saved) {
        cached = new CachedCopy(saved.copy, saved.confirmedEpochMillis - clock.steppedMillis(), false);
    }

    /// Returns the newest copy; null if there is none yet.
    public @Nullable ConfirmedCopy current() {
        var newest = cached;
        return newest == null ? null : confirm(newest);
    }

    /// Returns the newest copy; null if this process has not read the store yet, or the store has changed since
    /// the copy was read.
    public @Nullable ConfirmedCopy currentIfUpToDate() {
        // One copy is both checked and returned, as another thread may replace it in between.
        var newest = cached;
        return newest == null || isOutdated(newest) ? null : confirm(newest);
    }

    private ConfirmedCopy confirm(CachedCopy newest) {
        long read = clock.toEpochMillis(newest.confirmedSteadyMillis);
        if (!newest.readFromStore) {
            return new ConfirmedCopy(newest.copy, read);
        }
        var availability = store.availability();
        long confirmed =
                newest.copy.matches(store.changeCounters()) ? epochMillis(availability.lastSuccessNanos()) : read;
        return new ConfirmedCopy(newest.copy, Math.max(read, confirmed));
    }

    /// Whether the store has changed since the copy was read, or this process has not read the store yet.
    public boolean isOutdated() {
        var newest = cached;
        return newest == null || isOutdated(newest);
    }

    private boolean isOutdated(CachedCopy newest) {
        return !newest.readFromStore || !newest.copy.matches(store.changeCounters());
    }

    /// Returns the time since the copy was last confirmed.
    public Duration age(ConfirmedCopy copy) {
        return Duration.ofMillis(Math.max(0, ticker.epochMillis() - copy.confirmedEpochMillis()));
    }

    public StoreStatus storeStatus() {
        var availability = store.availability();
        var copy = current();
        return new StoreStatus(
                availability.writable(),
                epochMillis(availability.changedNanos()),
                copy == null ? null : Math.max(0, ticker.epochMillis() - copy.confirmedEpochMillis()),
                store.restoredEpochMillis(),
                availability.tlsProblem());
    }

    private long epochMillis(long nanos) {
        return ticker.epochMillis() - TimeUnit.NANOSECONDS.toMillis(ticker.nanos() - nanos);
    }
}
