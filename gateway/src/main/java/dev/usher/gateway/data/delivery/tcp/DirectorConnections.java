package dev.usher.gateway.data.delivery.tcp;

import dev.usher.gateway.core.config.listener.SyslogSettings;
import dev.usher.gateway.data.delivery.queue.Transfer;
import dev.usher.gateway.data.director.EndpointHealth;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/// The connections that backlogs with equal settings share, on all event loops. *Thread-safe:* one monitor, which is
/// taken before that of a connection.
public final class DirectorConnections {

    /// A connection keeps its place until it has ended, so a Director that pauses gets no further ones.
    private final Map<Key, List<DirectorConnection>> open = new HashMap<>();

    private final AtomicLong numbers = new AtomicLong();

    private record Key(EndpointHealth endpoint, SyslogSettings settings, TrafficClass trafficClass) {}

    /// Counts the backlogs.
    long nextNumber() {
        return numbers.getAndIncrement();
    }

    /// @param wake runs on the event loop of `callbacks` when the result has changed
    Transfer join(
            EndpointHealth endpoint,
            SyslogSettings settings,
            TrafficClass trafficClass,
            ConnectionCallbacks callbacks,
            Runnable wake) {
        if (trafficClass.isAlone()) {
            return new DirectorConnection(endpoint, settings, false, callbacks, () -> {}).open(callbacks, wake);
        }
        return joinShared(new Key(endpoint, settings, trafficClass), callbacks, wake);
    }

    private synchronized Transfer joinShared(Key key, ConnectionCallbacks callbacks, Runnable wake) {
        var connections = open.computeIfAbsent(key, _ -> new ArrayList<>());
        while (true) {
            connections.removeIf(each -> !each.isCurrent());
            var chosen = choose(connections, key, callbacks.eventLoop());
            if (chosen == null) {
                connections.add(
                        new DirectorConnection(key.endpoint, key.settings, true, callbacks, () -> forgetEnded(key)));
                return connections.getLast().open(callbacks, wake);
            }
            var joined = chosen.join(callbacks, wake);
            if (joined != null) {
                return joined;
            }
        }
    }

    /// Null for a new one. A connection of the same event loop spares each write a change of threads.
    private static @Nullable DirectorConnection choose(
            List<DirectorConnection> connections, Key key, Executor eventLoop) {
        var trafficClass = key.trafficClass;
        var best = connections.stream()
                .min(Comparator.comparing((DirectorConnection each) -> !each.eventLoop.equals(eventLoop))
                        .thenComparingInt(DirectorConnection::users))
                .orElse(null);
        boolean full = connections.size()
                >= (trafficClass.group() == 0 && !key.endpoint.judge().status().crowded()
                        ? trafficClass.kind().connectionsMax
                        : 1);
        boolean suffices =
                trafficClass.kind() == TrafficClass.Kind.QUIET && best != null && best.eventLoop.equals(eventLoop);
        return full || suffices ? best : null;
    }

    private synchronized void forgetEnded(Key key) {
        open.computeIfPresent(key, (_, connections) -> {
            connections.removeIf(each -> !each.isCurrent());
            return connections.isEmpty() ? null : connections;
        });
    }
}
