package dev.usher.gateway.data.sampling;

import dev.usher.foundation.time.SteadyClock;
import dev.usher.foundation.time.Ticker;
import dev.usher.gateway.core.verdict.HistorySpan;
import dev.usher.gateway.core.verdict.ListenerFlow;
import java.util.Map;
import java.util.TreeMap;

/// Keeps the traffic of one listener for each step of a [HistorySpan]. *Not thread-safe.*
final class FlowHistory {
    private final HistorySpan span;
    private final TreeMap<Long, ListenerFlow> steps = new TreeMap<>();
    private final SteadyClock clock;

    /// The number of steps by which the stored flows have been shifted so far, to follow jumps of the wall
    /// clock.
    private long movedSteps;

    FlowHistory(HistorySpan span, Ticker ticker) {
        this.clock = new SteadyClock(ticker);
        this.span = span;
    }

    /// Adds `flow` to the history, spread evenly over the `millis` before `endEpochMillis`.
    void add(ListenerFlow flow, long millis, long endEpochMillis) {
        long last = endEpochMillis / span.stepMillis;
        long start = endEpochMillis - millis;
        for (long step = Math.max(last - span.steps, start / span.stepMillis);
                step <= last && !flow.equals(ListenerFlow.IDLE);
                step++) {
            long overlap =
                    Math.min(endEpochMillis, (step + 1) * span.stepMillis) - Math.max(start, step * span.stepMillis);
            steps.merge(step, flow.times((double) overlap / millis), ListenerFlow::plus);
        }
        retainSpan(last);
    }

    /// Shifts the stored flows when the wall clock was set, so that they keep their age. Call it whenever the
    /// end of the history moves.
    void followClock() {
        long move = Math.round((double) clock.steppedMillis() / span.stepMillis) - movedSteps;
        if (move != 0) {
            var before = new TreeMap<>(steps);
            steps.clear();
            before.forEach((step, flow) -> steps.put(step + move, flow));
            movedSteps += move;
        }
    }

    private void retainSpan(long last) {
        steps.headMap(last - span.steps).clear();
        // The clock may have been set back.
        steps.tailMap(last, false).clear();
    }

    Map<Long, ListenerFlow> steps(long endEpochMillis) {
        retainSpan(endEpochMillis / span.stepMillis);
        return new TreeMap<>(steps);
    }
}
