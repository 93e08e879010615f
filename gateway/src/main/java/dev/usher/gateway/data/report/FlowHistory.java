package dev.usher.gateway.data.report;

import dev.usher.gateway.core.verdict.HistorySpan;
import dev.usher.gateway.core.verdict.ListenerFlow;
import java.util.Map;
import java.util.TreeMap;

/// The flows of one listener in the steps of a [HistorySpan]. *Not thread-safe.*
final class FlowHistory {
    private final HistorySpan span;
    private final TreeMap<Long, ListenerFlow> steps = new TreeMap<>();

    FlowHistory(HistorySpan span) {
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
