package dev.usher.gateway.data.sampling;

import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.verdict.ListenerLastMinute;
import dev.usher.gateway.core.verdict.TenantRate;
import dev.usher.gateway.data.count.TenantUsage;
import dev.usher.gateway.data.loop.ProcessState;
import dev.usher.gateway.data.upstream.FairShares;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// Turns the counters of tenants into present rates, by comparing them with those of the last steps.
/// *Not thread-safe.*
final class TenantRecorder {
    /// The most tenants that are listed for all clusters together. The list is limited because each gateway
    /// writes it to the store every few seconds.
    private static final int TENANTS_MAX = 500;

    private final TenantUsage usage;
    private final FairShares fairShares;
    private final ArrayDeque<Sample> samples = new ArrayDeque<>();

    private record Sample(long nanos, Map<TenantUsage.Key, TenantUsage.Sums> sums) {}

    TenantRecorder(ProcessState process, long nowNanos) {
        this.usage = process.tenants;
        this.fairShares = process.fairShares;
        samples.add(new Sample(nowNanos, Map.of()));
    }

    /// Samples the tenants' counters at the end of a measuring step, and drops the sample that is too old for a
    /// present rate.
    ///
    /// @param idle whether no listener has counted anything for a while, so that the counters need not be read
    void endStep(long nowNanos, boolean idle) {
        samples.add(new Sample(nowNanos, idle ? samples.getLast().sums : usage.sums()));
        if (samples.size() > ListenerLastMinute.PRESENT_STEPS + 1) {
            samples.removeFirst();
        }
    }

    /// Returns the present rates of the tenants: first those that are held back, then by most bytes. It lists
    /// at most [TenantRate#LISTED_MAX] tenants of each cluster, and [#TENANTS_MAX] in all.
    List<TenantRate> rates() {
        var counts = new HashMap<ClusterName, Integer>();
        var listed = new ArrayList<TenantRate>();
        for (var each : TenantRate.sum(Stream.concat(measured(), fairShares.heldBack()))) {
            if (listed.size() < TENANTS_MAX && counts.merge(each.cluster(), 1, Integer::sum) <= TenantRate.LISTED_MAX) {
                listed.add(each);
            }
        }
        return listed;
    }

    private Stream<TenantRate> measured() {
        var first = samples.getFirst();
        var last = samples.getLast();
        double seconds = Math.max(1, last.nanos - first.nanos) / 1e9;
        return last.sums.entrySet().stream()
                .filter(each -> !each.getValue().equals(first.sums.get(each.getKey())))
                .map(each -> {
                    var before = first.sums.getOrDefault(each.getKey(), TenantUsage.Sums.NONE);
                    var now = each.getValue();
                    return new TenantRate(
                            each.getKey().cluster(),
                            each.getKey().tenant(),
                            false,
                            rate(now.requests() - before.requests(), seconds),
                            Math.rint(rate(now.bytes() - before.bytes(), seconds)),
                            rate(now.refused() - before.refused(), seconds),
                            false);
                });
    }

    /// Returns `difference` per second, rounded to two decimals. A negative difference gives 0; it occurs when
    /// a tenant's counters were removed and have begun again at 0.
    private static double rate(long difference, double seconds) {
        return Math.rint(Math.max(0, difference) / seconds * 100) / 100;
    }
}
