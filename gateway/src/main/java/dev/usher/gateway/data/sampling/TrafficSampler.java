package dev.usher.gateway.data.sampling;

import dev.usher.foundation.time.Ticker;
import dev.usher.foundation.time.Timers;
import dev.usher.gateway.core.status.TrafficSeries;
import dev.usher.gateway.core.verdict.ListenerLastMinute;
import dev.usher.gateway.data.count.TrafficSample;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/// The one task that collects from the event loops. It feeds the steps of the verdict, which last 2 s, and those of the
/// charts, which last 5 s. *Thread-safe:* one monitor, which no event loop takes.
public final class TrafficSampler {
    /// The longest wait, in milliseconds, for the event loops to hand over their tallies. The tallies of an
    /// event loop that is busy for longer count for the next step of the verdict.
    static final long HANDOVER_MILLIS = 1000;

    private final Loops loops;
    private final Runnable endVerdictStep;
    private final TrafficHistoryRecorder charts;
    private final Ticker ticker;
    private final Timers timers;
    private long verdictDueNanos;
    private long chartsDueNanos;
    private boolean awaitsSample;

    public interface Loops {
        /// Asks each event loop to hand over its tallies if `tallies` is true, and to take a traffic
        /// sample if `sample` is true. The future completes with the merged sample when all have done
        /// so.
        CompletableFuture<TrafficSample> collect(boolean tallies, boolean sample);
    }

    /// Creates a sampler that does nothing until [#start].
    ///
    /// @param timers the timers that run the sampling; they must not be those of an event loop
    public TrafficSampler(
            Loops loops, Runnable endVerdictStep, TrafficHistoryRecorder charts, Ticker ticker, Timers timers) {
        this.loops = loops;
        this.endVerdictStep = endVerdictStep;
        this.charts = charts;
        this.ticker = ticker;
        this.timers = timers;
    }

    /// Starts the periodic sampling, which goes on until the timers or the event loops stop.
    public synchronized void start() {
        long nowNanos = ticker.nanos();
        charts.start(nowNanos);
        verdictDueNanos = nowNanos;
        chartsDueNanos = nowNanos;
        scheduleNext(nowNanos);
    }

    private synchronized void run() {
        long nowNanos = ticker.nanos();
        boolean verdictIsDue = nowNanos - verdictDueNanos >= 0;
        boolean chartsAreDue = nowNanos - chartsDueNanos >= 0 && !awaitsSample;
        scheduleNext(nowNanos);
        var collected = loops.collect(verdictIsDue, chartsAreDue);
        if (chartsAreDue) {
            awaitsSample = true;
            var _ = collected.thenAccept(sample -> runSoon(() -> endChartsStep(sample)));
        }
        if (verdictIsDue) {
            var _ = collected
                    .copy()
                    .orTimeout(HANDOVER_MILLIS, TimeUnit.MILLISECONDS)
                    .whenComplete((_, _) -> runSoon(endVerdictStep));
        }
    }

    private synchronized void endChartsStep(TrafficSample sample) {
        awaitsSample = false;
        charts.endStep(sample);
    }

    /// Schedules the next run for when the next step of the verdict or of the charts is due. It does not use
    /// [Timers#every], whose periods drift by the time that each run takes.
    private void scheduleNext(long nowNanos) {
        verdictDueNanos = firstAfter(nowNanos, verdictDueNanos, ListenerLastMinute.STEP);
        chartsDueNanos = firstAfter(nowNanos, chartsDueNanos, TrafficSeries.STEP);
        var _ = timers.after(
                Duration.ofNanos(Math.min(verdictDueNanos - nowNanos, chartsDueNanos - nowNanos)), this::run);
    }

    private static long firstAfter(long nowNanos, long dueNanos, Duration step) {
        return nowNanos + step.toNanos() - Math.floorMod(nowNanos - dueNanos, step.toNanos());
    }

    private void runSoon(Runnable task) {
        var _ = timers.after(Duration.ZERO, () -> Timers.runAndLogExceptions(task));
    }
}
