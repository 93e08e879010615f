package dev.usher.gateway.data.report;

import dev.usher.foundation.time.SteadyClock;
import dev.usher.foundation.time.Ticker;
import dev.usher.gateway.core.verdict.HistorySpan;
import dev.usher.gateway.core.verdict.ListenerFlow;
import java.util.Map;
import java.util.TreeMap;

/// The flows of one listener in the steps of a [HistorySpan]. *Not thread-safe.*
final class FlowHistory {
    private final HistorySpan span;
    private final TreeMap<Long, ListenerFlow> steps = new TreeMap<>();
    private final SteadyClock clock;

    /// By how many steps the flows have moved with the wall clock.
    private long movedSteps;

    FlowHistory(HistorySpan span, Ticker ticker) {
        this.clock = new SteadyClock(ticker);
        this.span = span;
    }

    /// Spreads `flow` evenly over the `millis` before `endEpochMillis`.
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

    /// Lets the flows keep their age when the clock was set. To be called whenever the end of the history moves.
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
