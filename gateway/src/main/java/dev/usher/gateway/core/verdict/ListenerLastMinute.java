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
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The traffic of one listener in the last minute, in total and for each of its clusters. *Immutable.*
///
/// @param clusters the first targets of the listener's routes
/// @param steps the measuring steps, the oldest first; at least one
/// @param pairs the listener's traffic by cluster. A cluster without traffic in the last minute and without
///     messages in the spool has no pair.
public record ListenerLastMinute(
        ListenerName name,
        TrafficUnit unit,
        List<ClusterName> clusters,
        List<Step> steps,
        @Nullable SpoolBacklog spool,
        List<PairFigures> pairs) {
    public static final Duration STEP = Duration.ofSeconds(2);
    public static final int STEPS = 30;

    /// The number of most recent measuring steps from which a present rate is computed.
    public static final int PRESENT_STEPS = 3;

    /// A Director that holds traffic up although it passes its health checks.
    ///
    /// @param closesConnections true if it closes new connections, as at its connection limit; false if it does
    ///     not answer
    /// @param device the Device whose OTLP exports get no answer while the Director accepts others; null if the
    ///     Director holds up all Devices
    /// @param answersOthers whether the Director has served other HTTP requests in the same step
    /// @param tenant the tenant of all HTTP requests that are held; null if there is no such tenant
    public record Obstacle(
            DirectorName director,
            boolean closesConnections,
            @Nullable IpAddress device,
            boolean answersOthers,
            @Nullable String tenant) {
        public Obstacle(DirectorName director, boolean closesConnections, @Nullable IpAddress device) {
            this(director, closesConnections, device, false, null);
        }

        public Obstacle(DirectorName director, boolean closesConnections) {
            this(director, closesConnections, null);
        }
    }

    /// The traffic, troubles and backlog of one measuring step, which lasts about two seconds.
    ///
    /// @param held for each cluster for which messages have waited a while, how full their fullest queue is, up
    ///     to 1
    /// @param waiting how many messages or requests were in memory and not confirmed at the end of the step
    /// @param spooled how many messages were in the spool then; like `spoolBytes`, without those that are set
    ///     aside
    /// @param slowed some of the senders that a rate limit has held back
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
        public static Step idle(double seconds) {
            return new Step(seconds, ListenerFlow.IDLE, Map.of(), Map.of(), 0, 0, 0, null, null, Set.of(), 0);
        }

        /// Adds up one measuring step of several clusters of a listener. The obstacle, the suspect
        /// messages and the slowed senders are left out, because only the findings of a single cluster
        /// need them.
        public static Step sum(List<Step> ofPairs, double seconds) {
            var troubles = new HashMap<Trouble, Trouble.Occurrences>();
            var held = new HashMap<ClusterName, Double>();
            for (var step : ofPairs) {
                step.troubles.forEach((each, amounts) -> troubles.merge(each, amounts, Trouble.Occurrences::plus));
                held.putAll(step.held);
            }
            return new Step(
                    seconds,
                    flowOf(ofPairs),
                    Map.copyOf(troubles),
                    Map.copyOf(held),
                    ofPairs.stream().mapToLong(Step::waiting).sum(),
                    ofPairs.stream().mapToLong(Step::spooled).sum(),
                    ofPairs.stream().mapToLong(Step::spoolBytes).sum(),
                    null,
                    null,
                    Set.of(),
                    ofPairs.stream().mapToLong(Step::firstRequests).sum());
        }

        /// Returns a copy of this step with the flow and the first requests of `other`.
        public Step withTrafficOf(Step other) {
            return new Step(
                    seconds,
                    other.flow,
                    troubles,
                    held,
                    waiting,
                    spooled,
                    spoolBytes,
                    obstacle,
                    suspect,
                    slowed,
                    other.firstRequests);
        }
    }

    /// Returns the listener's present traffic for one second, averaged over the last [#PRESENT_STEPS] steps.
    public ListenerFlow presentFlow() {
        return presentFlowOf(steps);
    }

    static List<Step> last(List<Step> steps, int count) {
        return steps.subList(Math.max(0, steps.size() - count), steps.size());
    }

    static ListenerFlow presentFlowOf(List<Step> steps) {
        var present = last(steps, PRESENT_STEPS);
        return flowOf(present).times(1 / secondsOf(present));
    }

    static ListenerFlow flowOf(List<Step> some) {
        return some.stream().map(Step::flow).reduce(ListenerFlow.IDLE, ListenerFlow::plus);
    }

    static double secondsOf(List<Step> some) {
        return some.stream().mapToDouble(Step::seconds).sum();
    }
}
