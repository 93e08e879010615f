package dev.usher.gateway.data.relay.datagram;

import dev.usher.gateway.core.config.listener.ServiceTarget;
import dev.usher.gateway.data.director.EndpointHealth;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.function.ToDoubleFunction;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/// Counts the sessions of all sockets of a listener at each Director, and says how many may move. *Thread-safe:*
/// synchronized.
final class SessionBalance {
    static final long STEP_NANOS = Duration.ofSeconds(1).toNanos();

    /// One step moves this part of the difference, and at least one session.
    private static final int STEP_SHARE = 20;

    /// An exporter among them sends its templates to the Director.
    private static final int HASHED_PER_STEP = 100;

    /// A difference of exactly one session is even, whatever rounding makes of it.
    private static final double EVEN_DIFFERENCE = 1.001;

    /// Has only endpoints with sessions.
    private final Map<EndpointHealth, Integer> sessions = new HashMap<>();
    /// Has only steps that had not ended at the last call.
    private final Map<ServiceTarget, Step> steps = new HashMap<>();

    record Move(EndpointHealth from, EndpointHealth to, int sessions) {}

    private static final class Step {
        final long startNanos;
        int hashedMoves;
        int evenMoves;

        Step(long startNanos) {
            this.startNanos = startNanos;
        }
    }

    /// Counts a session at another endpoint; null stands for none.
    synchronized void recount(@Nullable EndpointHealth from, @Nullable EndpointHealth to) {
        if (from != null) {
            sessions.computeIfPresent(from, (_, count) -> count == 1 ? null : count - 1);
        }
        if (to != null) {
            sessions.merge(to, 1, Integer::sum);
        }
    }

    /// How many of `wanted` sessions the caller must move to the Directors of their hashes.
    synchronized int takeHashedMoves(ServiceTarget service, int wanted, long nowNanos) {
        var step = step(service, nowNanos);
        int moves = Math.min(wanted, HASHED_PER_STEP - step.hashedMoves);
        step.hashedMoves += moves;
        return moves;
    }

    /// What the caller must move from the Director that is furthest above its share to the one that is furthest below.
    ///
    /// @param own how many sessions the caller has at an endpoint
    synchronized Move takeEvenMove(
            ServiceTarget service,
            Map<EndpointHealth, Integer> shares,
            ToIntFunction<EndpointHealth> own,
            long nowNanos) {
        double perShare =
                (double) shares.keySet().stream().mapToInt(this::count).sum()
                        / shares.values().stream().mapToInt(Integer::intValue).sum();
        ToDoubleFunction<Map.Entry<EndpointHealth, Integer>> surplus =
                share -> count(share.getKey()) - perShare * share.getValue();
        var fewest = Collections.min(shares.entrySet(), Comparator.comparingDouble(surplus));
        var most = Collections.max(shares.entrySet(), Comparator.comparingDouble(surplus));
        double difference = surplus.applyAsDouble(most) - surplus.applyAsDouble(fewest);
        long allowed = difference > EVEN_DIFFERENCE ? Math.max(1, Math.round(difference) / STEP_SHARE) : 0;
        var step = step(service, nowNanos);
        int moves = Math.clamp(allowed - step.evenMoves, 0, own.applyAsInt(most.getKey()));
        step.evenMoves += moves;
        return new Move(most.getKey(), fewest.getKey(), moves);
    }

    private int count(EndpointHealth endpoint) {
        return sessions.getOrDefault(endpoint, 0);
    }

    private Step step(ServiceTarget service, long nowNanos) {
        steps.values().removeIf(step -> nowNanos - step.startNanos >= STEP_NANOS);
        return steps.computeIfAbsent(service, _ -> new Step(nowNanos));
    }
}
