package dev.usher.gateway.core.verdict;

import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.model.DirectorName;
import dev.usher.gateway.core.model.ListenerName;
import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.core.status.SpoolBacklog;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The last minute of one listener. *Immutable.*
///
/// @param clusters the first targets of its routes
/// @param hasDelivered at any time since the start of the process
/// @param steps the oldest first; at least one
public record ListenerFigures(
        ListenerName name,
        TrafficUnit unit,
        List<ClusterName> clusters,
        boolean hasDelivered,
        List<Step> steps,
        @Nullable SpoolBacklog spool) {
    public static final Duration STEP = Duration.ofSeconds(2);
    public static final int STEPS = 30;

    /// So many of the last steps make up a present rate.
    public static final int PRESENT_STEPS = 3;

    /// A Director that passes its health checks, and holds traffic up.
    ///
    /// @param closesConnections as at its connection limit; otherwise it does not answer
    public record Obstacle(DirectorName director, boolean closesConnections) {}

    /// @param held for each cluster for which messages have waited a while, how full their fullest queue is, up to 1
    /// @param waiting how many were in memory and not confirmed at the end of the step
    /// @param spooled how many were in the spool then; like `spoolBytes`, without what is aside
    /// @param slowed some of the senders that their rate has held back
    /// @param firstRequests how many HTTP connections brought their first request
    public record Step(
            double seconds,
            ListenerFlow flow,
            Map<Trouble, Trouble.Occurrences> troubles,
            Map<ClusterName, Double> held,
            long waiting,
            long spooled,
            long spoolBytes,
            @Nullable Obstacle obstacle,
            @Nullable SuspectMessages suspect,
            Set<IpAddress> slowed,
            long firstRequests) {
        /// Gives troubles without a cluster that one, so that the cluster of a later route is not blamed for them.
        public Step blaming(ClusterName cluster) {
            return withTroubles(each -> each.cluster() == null ? each.at(cluster) : each);
        }

        public Step lasting(double time) {
            return new Step(
                    time, flow, troubles, held, waiting, spooled, spoolBytes, obstacle, suspect, slowed, firstRequests);
        }

        public Step withTroubles(UnaryOperator<Trouble> change) {
            var changed = new HashMap<Trouble, Trouble.Occurrences>();
            troubles.forEach(
                    (each, occurrences) -> changed.merge(change.apply(each), occurrences, Trouble.Occurrences::plus));
            return with(changed);
        }

        /// Marks the refusals by the Directors of each cluster that is full.
        public Step withFullClusters(Predicate<ClusterName> isFull) {
            var marked = new HashMap<>(troubles);
            marked.replaceAll((each, occurrences) ->
                    each.isAnswerOfFullDirector() && each.cluster() != null && isFull.test(each.cluster())
                            ? occurrences.inFullCluster()
                            : occurrences);
            return with(marked);
        }

        private Step with(Map<Trouble, Trouble.Occurrences> changed) {
            return new Step(
                    seconds,
                    flow,
                    Map.copyOf(changed),
                    held,
                    waiting,
                    spooled,
                    spoolBytes,
                    obstacle,
                    suspect,
                    slowed,
                    firstRequests);
        }
    }

    public List<Step> last(int count) {
        return steps.subList(Math.max(0, steps.size() - count), steps.size());
    }

    /// For one second.
    public ListenerFlow presentFlow() {
        return flowOf(last(PRESENT_STEPS)).times(1 / secondsOf(last(PRESENT_STEPS)));
    }

    /// Whether it met an export of the gateway itself, which keeps the messages and sends them again.
    boolean repeats(Trouble trouble) {
        return !trouble.lost() && unit == TrafficUnit.MESSAGES && trouble.unit() == TrafficUnit.REQUESTS;
    }

    long firstRequests() {
        return steps.stream().mapToLong(Step::firstRequests).sum();
    }

    Optional<SuspectMessages> lastSuspect() {
        return steps.reversed().stream()
                .flatMap(step -> Stream.ofNullable(step.suspect()))
                .findFirst();
    }

    static ListenerFlow flowOf(List<Step> some) {
        return some.stream().map(Step::flow).reduce(ListenerFlow.IDLE, ListenerFlow::plus);
    }

    static double secondsOf(List<Step> some) {
        return some.stream().mapToDouble(Step::seconds).sum();
    }
}
