package dev.usher.gateway.data.sampling;

import dev.usher.gateway.core.config.listener.RoutingRule;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.status.ListenerStatus;
import dev.usher.gateway.core.verdict.ListenerLastMinute;
import dev.usher.gateway.core.verdict.ListenerLinks;
import dev.usher.gateway.core.verdict.PairFigures;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/// Measures how much one listener copies to other clusters, and which part of its deliveries goes to fallbacks,
/// over the last few measuring steps. *Not thread-safe.*
final class LinkRecorder {

    private final ArrayDeque<Step> steps = new ArrayDeque<>();
    private final Map<ClusterName, ClusterName> fallbacks = new TreeMap<>();
    private final Set<ClusterName> copyTargets = new TreeSet<>();
    private Map<ClusterName, Long> copiedSinceStart = Map.of();

    /// The copies and the use of fallbacks in one measuring step.
    ///
    /// @param copied how much was copied to each target cluster in the step
    /// @param shares for each cluster that has a fallback and had deliveries, the part that the fallback took,
    ///     from 0 to 1
    private record Step(double seconds, Map<ClusterName, Long> copied, Map<ClusterName, Double> shares) {}

    /// Takes the fallbacks and the targets of copies from the listener's `routes`. A cluster whose routes have
    /// different fallbacks is shown with the first one.
    void configure(List<RoutingRule> routes) {
        fallbacks.clear();
        copyTargets.clear();
        for (var route : routes) {
            var fallback = route.target().fallback();
            if (fallback != null && !fallback.cluster().equals(route.cluster())) {
                fallbacks.putIfAbsent(route.cluster(), fallback.cluster());
            }
            var copy = route.target().copyTo();
            if (copy != null) {
                copyTargets.add(copy.to().cluster());
            }
        }
    }

    void endStep(double seconds, List<PairFigures> pairs, List<ListenerStatus.Copies> copies) {
        var totals = new HashMap<ClusterName, Long>();
        copies.forEach(each -> totals.merge(each.cluster(), each.copied(), Long::sum));
        var copied = new HashMap<>(totals);
        copied.replaceAll((cluster, total) -> total - copiedSinceStart.getOrDefault(cluster, 0L));
        copiedSinceStart = totals;

        var shares = new HashMap<ClusterName, Double>();
        for (var pair : pairs) {
            var cluster = pair.pair().cluster();
            var delivered = pair.steps().getLast().flow().delivered();
            if (cluster != null && fallbacks.containsKey(cluster) && delivered.count() + delivered.bytes() > 0) {
                shares.put(cluster, shareOf(pair.affected().onFallback(), delivered.count()));
            }
        }
        steps.add(new Step(seconds, copied, shares));
        if (steps.size() > ListenerLastMinute.PRESENT_STEPS) {
            steps.removeFirst();
        }
    }

    /// Returns the part of a step's deliveries that the fallback took, from 0 to 1. A connection without
    /// framing is counted only when it begins, so if nothing was counted as `delivered`, the part is 1 if any
    /// sender is on the fallback, and else 0.
    private static double shareOf(PairFigures.Amount onFallback, double delivered) {
        if (delivered > 0) {
            return Math.min(1, onFallback.total() / delivered);
        }
        return onFallback.senders().isEmpty() ? 0 : 1;
    }

    List<ListenerLinks.Copy> copies() {
        return copyTargets.stream()
                .map(target -> new ListenerLinks.Copy(target, copiedPerSecond(target)))
                .toList();
    }

    private double copiedPerSecond(ClusterName target) {
        double seconds = steps.stream().mapToDouble(Step::seconds).sum();
        long copied = steps.stream()
                .mapToLong(step -> step.copied.getOrDefault(target, 0L))
                .sum();
        return copied == 0 ? 0 : copied / seconds;
    }

    List<ListenerLinks.Fallback> fallbacks() {
        return fallbacks.entrySet().stream()
                .map(each -> new ListenerLinks.Fallback(each.getKey(), each.getValue(), presentShare(each.getKey())))
                .toList();
    }

    private double presentShare(ClusterName cluster) {
        return steps.stream()
                .filter(step -> step.shares.containsKey(cluster))
                .mapToDouble(step -> step.shares.getOrDefault(cluster, 0.0))
                .average()
                .orElse(0);
    }
}
