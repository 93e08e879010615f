package dev.usher.gateway.core.verdict;

import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.model.ListenerName;
import dev.usher.gateway.core.model.ServiceName;
import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.core.status.BlockedReplay;
import dev.usher.gateway.core.status.SpoolBacklog;
import dev.usher.gateway.core.verdict.ListenerLastMinute.Step;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// What the senders of one cluster have sent to one listener in the last minute. Findings and incidents are
/// made of these figures, so that no cluster is blamed for another one. *Immutable.*
///
/// @param hasDelivered whether anything was delivered since the start of the process
/// @param steps the measuring steps, the oldest first; at least one. A pair without a cluster has the flow of
///     the whole listener, because its refusals are judged against all traffic.
/// @param spool the pair's part of the listener's spool; null if it has none
public record PairFigures(
        Pair pair,
        boolean hasDelivered,
        List<Step> steps,
        @Nullable SpoolBacklog spool,
        Affected affected) {

    /// A listener and one of its clusters.
    ///
    /// @param cluster the first target of the senders' route, also while a fallback stands in for it; null for
    ///     what has no route
    /// @param shared whether the listener also leads to other clusters
    /// @param missingService a service that a route needs and the cluster lacks; null if there is none
    /// @param disabled whether an operator has disabled the cluster
    /// @param blocked why spooled messages whose target is gone cannot follow their Device; null if there are none
    public record Pair(
            ListenerName listener,
            TrafficUnit unit,
            @Nullable ClusterName cluster,
            boolean shared,
            @Nullable ServiceName missingService,
            boolean disabled,
            @Nullable BlockedReplay blocked) {}

    /// The traffic, with its senders, that was spooled, sent to a fallback or kept waiting in the last
    /// measuring step.
    ///
    /// @param spooled the growth of the spool's backlog, and the senders whose messages entered the spool
    /// @param waiting the senders of messages that wait in memory
    /// @param delayed the sender with the most spooled messages, or else with the most waiting ones, in the
    ///     latest step that had such senders; null if there was none since the last idle step
    public record Affected(
            Amount spooled,
            Amount onFallback,
            Map<IpAddress, Long> waiting,
            @Nullable IpAddress delayed) {
        public static final Affected NOBODY = new Affected(Amount.NONE, Amount.NONE, Map.of(), null);
    }

    /// A number of requests or messages, and the senders that had the largest parts in it.
    public record Amount(long total, Map<IpAddress, Long> senders) {
        public static final Amount NONE = new Amount(0, Map.of());
    }

    public ListenerName listener() {
        return pair.listener;
    }

    public TrafficUnit unit() {
        return pair.unit;
    }

    /// Returns a list with the pair's cluster, or an empty list for traffic that has no route.
    public List<ClusterName> clusters() {
        return pair.cluster == null ? List.of() : List.of(pair.cluster);
    }

    /// Returns the listener's name for use in a sentence, together with the cluster's name if the listener has
    /// several clusters.
    public String label() {
        return labelAt(pair.cluster);
    }

    /// Returns the listener's name for use in a sentence, together with `cluster` if the listener has several
    /// clusters. Unlike [#label], it can name another cluster than the pair's, such as a fallback.
    String labelAt(@Nullable ClusterName cluster) {
        return pair.shared && cluster != null ? pair.listener + " (cluster " + cluster + ")" : pair.listener.value();
    }

    /// Whether the pair has no spool, and nothing has failed, waited or been slowed in any step. Such a pair has no
    /// finding, so hundreds of healthy clusters cost the verdict little.
    boolean isUneventful() {
        for (var step : steps) {
            if (!step.troubles().isEmpty()
                    || !step.held().isEmpty()
                    || !step.slowed().isEmpty()) {
                return false;
            }
        }
        return spool == null;
    }

    public List<Step> last(int count) {
        return ListenerLastMinute.last(steps, count);
    }

    /// Returns the pair's present traffic for one second, averaged over the last few measuring steps.
    public ListenerFlow presentFlow() {
        return ListenerLastMinute.presentFlowOf(steps);
    }

    /// Whether `trouble` is the refusal of an OTLP export of the gateway itself, which keeps the messages and
    /// sends them again.
    boolean repeats(Trouble trouble) {
        return !trouble.lost() && unit() == TrafficUnit.MESSAGES && trouble.unit() == TrafficUnit.REQUESTS;
    }

    long firstRequests() {
        return steps.stream().mapToLong(Step::firstRequests).sum();
    }

    Optional<SuspectMessages> lastSuspect() {
        return steps.reversed().stream()
                .flatMap(step -> Stream.ofNullable(step.suspect()))
                .findFirst();
    }
}
