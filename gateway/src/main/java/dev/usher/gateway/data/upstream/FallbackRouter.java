package dev.usher.gateway.data.upstream;

import dev.usher.foundation.time.Ticker;
import dev.usher.gateway.core.config.listener.ServiceTarget;
import dev.usher.gateway.core.exchange.RoutedExchange;
import dev.usher.gateway.data.environment.DataPlaneDependencies;
import dev.usher.gateway.data.state.FallbackSwitch;
import dev.usher.gateway.data.state.FallbackSwitch.Availability;
import dev.usher.gateway.data.state.FallbackSwitch.Services;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Feeds each [FallbackSwitch] with the state of its services, and leads exchanges to the fallback while it is active.
/// *Confined to one event loop,* except the constructor.
public final class FallbackRouter {
    private final EventLoopClusters clusters;
    private final Map<Services, FallbackSwitch> switches;
    private final Ticker ticker;

    /// The fallbacks of the snapshot, each with its number of changes when this event loop last looked.
    private final Map<Services, Long> seenChanges = new HashMap<>();

    private long snapshotVersion;

    public FallbackRouter(EventLoopClusters clusters, DataPlaneDependencies shared) {
        this.clusters = clusters;
        this.switches = shared.fallbacks();
        this.ticker = shared.ticker();
    }

    /// Returns `routed`, or the same exchange at its fallback.
    ///
    /// @param bound the earlier route of an exchange that stays on its side of the switch; else null
    public RoutedExchange apply(RoutedExchange routed, @Nullable RoutedExchange bound) {
        var fallback = routed.target().fallback();
        var cluster = fallback == null ? null : clusters.enabledCluster(fallback.cluster());
        if (fallback == null || cluster == null) {
            return routed;
        }
        boolean used = bound == null
                ? isActive(new Services(routed.target().first(), fallback))
                : bound.fallbackFrom() != null;
        return used ? routed.toFallback(cluster.cluster(), fallback.service()) : routed;
    }

    /// `routed` at its fallback, whatever the switch says; null if it is there already, or if none is up.
    public @Nullable RoutedExchange forRetry(RoutedExchange routed) {
        var fallback = routed.fallbackFrom() == null ? routed.target().fallback() : null;
        if (fallback == null || availability(fallback) != Availability.UP) {
            return null;
        }
        var cluster = Objects.requireNonNull(clusters.enabledCluster(fallback.cluster()));
        return routed.toFallback(cluster.cluster(), fallback.service());
    }

    /// Whether `routed` is at a fallback that gets no new traffic.
    public boolean isLeftBehind(RoutedExchange routed) {
        var fallback = routed.fallbackFrom() == null ? null : routed.target().fallback();
        var state = fallback == null
                ? null
                : switches.get(new Services(routed.target().first(), fallback));
        return state != null && !state.isActive();
    }

    /// Updates all switches, and returns whether any has changed since the last call.
    public boolean poll() {
        followSnapshot();
        boolean changed = false;
        for (var seen : seenChanges.entrySet()) {
            long changes = update(seen.getKey()).changes();
            changed |= seen.setValue(changes) != changes;
        }
        return changed;
    }

    private void followSnapshot() {
        var snapshot = clusters.currentSnapshot();
        if (snapshot.version() == snapshotVersion) {
            return;
        }
        snapshotVersion = snapshot.version();
        seenChanges.clear();
        for (var listener : snapshot.listeners().values()) {
            for (var route : listener.routes()) {
                var fallback = route.target().fallback();
                if (fallback != null) {
                    seenChanges.put(new Services(route.target().first(), fallback), 0L);
                }
            }
        }
        switches.keySet().retainAll(seenChanges.keySet());
    }

    /// Takes no lock while the side in use is up. Otherwise the exchange does not wait for the next poll.
    private boolean isActive(Services services) {
        var state = switches.get(services);
        boolean active = state != null && state.isActive();
        return availability(active ? services.fallback() : services.first()) == Availability.UP
                ? active
                : update(services).isActive();
    }

    private FallbackSwitch update(Services services) {
        long nowNanos = ticker.nanos();
        var state = switches.computeIfAbsent(services, key -> new FallbackSwitch(key, nowNanos));
        state.update(availability(services.first()), availability(services.fallback()), nowNanos);
        return state;
    }

    private Availability availability(ServiceTarget target) {
        var cluster = clusters.enabledCluster(target.cluster());
        if (cluster == null) {
            return Availability.DISABLED;
        }
        var service = cluster.findService(target.service());
        if (service != null && service.rotation().inRotation() != 0) {
            return Availability.UP;
        }
        if (cluster.cluster().directors().isEmpty()) {
            return Availability.EMPTY;
        }
        return cluster.balancingState().anyEligibleUnchecked() ? Availability.UNCHECKED : Availability.DOWN;
    }
}
