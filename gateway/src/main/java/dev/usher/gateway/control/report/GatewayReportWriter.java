package dev.usher.gateway.control.report;

import static dev.usher.gateway.control.report.StoredTraffic.STEP_MILLIS;
import static dev.usher.gateway.core.status.TrafficSeries.STEPS;

import dev.usher.foundation.time.Timers;
import dev.usher.gateway.control.api.json.RecordEncoder;
import dev.usher.gateway.control.store.Store;
import dev.usher.gateway.core.status.TrafficHistory;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/// Stores this gateway's report and traffic after each step of the traffic history, in one transaction. Steps that
/// could not be stored are stored with the next one. An idle gateway writes once a minute.
///
/// *Thread-safe:* one write runs at a time, and passes an immutable state on to the next.
public final class GatewayReportWriter {
    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(1);

    /// An unchanged report is stored again after this time, as a backup may have been restored.
    private static final Duration REFRESH_INTERVAL = Duration.ofMinutes(1);

    /// A smaller change of the clocks' difference is taken for the delay of a query.
    private static final long CLOCK_TOLERANCE_MILLIS = 1000;

    private final LocalGateway local;
    private final Store store;
    private CompletableFuture<Progress> progress;
    private long attemptedEndMillis;

    /// @param localEndMillis when the last step that needs no more writing ended, by this gateway's clock
    /// @param storeEndMillis when some earlier step ended, by the database's clock
    private record Progress(
            @Nullable GatewayReport report, long refreshDueNanos, long localEndMillis, long storeEndMillis) {}

    public GatewayReportWriter(LocalGateway local, Store store) {
        this.local = local;
        this.store = store;
        this.progress = CompletableFuture.completedFuture(
                new Progress(null, local.ticker().nanos(), 0, 0));
    }

    public void start(Timers timers) {
        timers.every(CHECK_INTERVAL, this::writeIfDue);
    }

    /// Completes when the write has ended, whatever its outcome.
    synchronized CompletableFuture<?> writeIfDue() {
        var history = local.traffic().get();
        if (progress.isDone() && history.endEpochMillis() != attemptedEndMillis) {
            attemptedEndMillis = history.endEpochMillis();
            var before = progress.resultNow();
            progress = write(before, history).exceptionally(_ -> before);
        }
        return progress;
    }

    private CompletableFuture<Progress> write(Progress before, TrafficHistory history) {
        var report = local.report().get();
        long nowNanos = local.ticker().nanos();
        long localEnd = history.endEpochMillis();
        int steps = Math.clamp(wholeSteps(localEnd - before.localEndMillis), 1, STEPS);
        boolean refresh = nowNanos - before.refreshDueNanos >= 0;
        boolean reportDue = refresh || !report.equals(before.report);
        if (!reportDue && steps == 1 && StoredTraffic.format(history, STEPS - 1).isEmpty()) {
            return CompletableFuture.completedFuture(
                    new Progress(report, before.refreshDueNanos, localEnd, before.storeEndMillis));
        }
        return store.writeInternalState(transaction -> {
            var rows = transaction.gatewayReports();
            long storeEnd = steadyEnd(
                    transaction.databaseEpochMillis() - (local.ticker().epochMillis() - localEnd),
                    before.storeEndMillis);
            for (int age = 0; age < steps; age++) {
                var traffic = StoredTraffic.format(history, STEPS - 1 - age);
                if (!traffic.isEmpty()) {
                    rows.addTraffic(local.instance(), storeEnd / STEP_MILLIS - age, traffic);
                }
            }
            if (reportDue) {
                rows.putReport(local.instance(), RecordEncoder.encode(report).encode());
            }
            if (refresh) {
                long oldest = storeEnd
                        - GatewayDirectory.LISTED_TIME
                                .plus(REFRESH_INTERVAL.multipliedBy(2))
                                .toMillis();
                rows.removeBefore(oldest, oldest / STEP_MILLIS);
            }
            return new Progress(
                    report,
                    refresh ? nowNanos + REFRESH_INTERVAL.toNanos() : before.refreshDueNanos,
                    localEnd,
                    storeEnd);
        });
    }

    /// Keeps the ends whole steps apart. Otherwise two steps that end near a boundary could get the same number.
    private static long steadyEnd(long measuredMillis, long earlierMillis) {
        long expected = earlierMillis + wholeSteps(measuredMillis - earlierMillis) * STEP_MILLIS;
        return Math.abs(expected - measuredMillis) < CLOCK_TOLERANCE_MILLIS ? expected : measuredMillis;
    }

    private static long wholeSteps(long millis) {
        return Math.floorDiv(millis + STEP_MILLIS / 2, STEP_MILLIS);
    }
}
