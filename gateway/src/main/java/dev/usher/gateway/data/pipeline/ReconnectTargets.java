package dev.usher.gateway.data.pipeline;

import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.model.ServiceName;
import dev.usher.gateway.data.balance.RebalancePlanner;
import dev.usher.gateway.data.relay.http.exchange.RelayedExchange;
import dev.usher.gateway.data.state.ClusterBalancingState;
import dev.usher.gateway.data.state.DirectorRuntimeState;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.concurrent.ConcurrentHashMap;

/// The Directors that the successors of moved streams go to. The balancing policy would send most of them back to
/// where they came from.
///
/// *Thread-safe:* each queue is used under its key's lock in the map. Bounded by the moves within
/// [RebalancePlanner#RECONNECT_NANOS].
final class ReconnectTargets {
    private final ConcurrentHashMap<Key, ArrayDeque<Target>> targets = new ConcurrentHashMap<>();

    /// @param path tells streams from short requests; empty for WebSockets
    private record Key(ClusterName cluster, ServiceName service, String path) {
        static Key of(RelayedExchange exchange) {
            var routed = exchange.authenticated().routed();
            var head = exchange.requestHead();
            return new Key(routed.cluster().name(), routed.service(), head.isWebSocketUpgrade() ? "" : head.path());
        }
    }

    private record Target(DirectorRuntimeState director, long sinceNanos) {}

    /// Sends the next exchange that is like `moved` to `director`.
    void add(RelayedExchange moved, DirectorRuntimeState director, long now) {
        targets.compute(Key.of(moved), (_, existing) -> {
            var queue = existing == null ? new ArrayDeque<Target>() : existing;
            queue.add(new Target(director, now));
            return queue;
        });
    }

    /// Reduces `candidates`, a bit set of indexes, to the target of `exchange`, if it has one among them.
    long narrow(long candidates, ClusterBalancingState cluster, RelayedExchange exchange) {
        if (targets.isEmpty() || !exchange.requestHead().mayBecomeStream()) {
            return candidates;
        }
        var taken = new ArrayList<DirectorRuntimeState>();
        targets.computeIfPresent(Key.of(exchange), (_, queue) -> {
            taken.add(queue.remove().director());
            return queue.isEmpty() ? null : queue;
        });
        for (int i = 0; i < cluster.directorCount(); i++) {
            if ((candidates & 1L << i) != 0 && taken.contains(cluster.directorState(i))) {
                return 1L << i;
            }
        }
        return candidates;
    }

    /// Forgets the targets of Agents that did not come back to this gateway.
    void expire(long now) {
        for (var key : targets.keySet()) {
            targets.computeIfPresent(key, (_, queue) -> {
                queue.removeIf(target -> now - target.sinceNanos() > RebalancePlanner.RECONNECT_NANOS);
                return queue.isEmpty() ? null : queue;
            });
        }
    }
}
