package dev.usher.gateway.data.upstream;

import dev.usher.foundation.time.Ticker;
import dev.usher.gateway.core.config.listener.ServiceTarget;
import dev.usher.gateway.core.exchange.AuthenticatedExchange;
import dev.usher.gateway.core.exchange.RoutedExchange;
import dev.usher.gateway.core.exchange.Sender;
import dev.usher.gateway.data.director.FallbackSwitch;
import dev.usher.gateway.data.director.FallbackSwitch.Availability;
import dev.usher.gateway.data.director.FallbackSwitch.Services;
import dev.usher.gateway.data.director.RequestOutcome;
import dev.usher.gateway.data.director.ServiceFailureDetector.Result;
import dev.usher.gateway.data.relay.http.exchange.ExchangeSummary;
import dev.usher.gateway.data.shared.DataPlaneDependencies;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// Feeds each [FallbackSwitch] with the state of its services and the outcomes of their requests, and leads exchanges
/// to the service that the switch names.
/// *Confined to one event loop,* except the constructor.
public final class FallbackRouter {
    private final EventLoopClusters clusters;
    private final Map<Services, FallbackSwitch> switches;
    private final Ticker ticker;
    private final BooleanSupplier discovering;

    /// For each pair of first service and fallback in the snapshot, how often its switch had changed when this
    /// event loop last looked.
    private final Map<Services, Long> seenChanges = new HashMap<>();

    private long snapshotVersion;

    /// Creates the router of one event loop, which uses the fallback switches that all event loops share.
    ///
    /// @param discovering whether the starting gateway still waits for DNS to name the Directors of its pools
    public FallbackRouter(EventLoopClusters clusters, DataPlaneDependencies shared, BooleanSupplier discovering) {
        this.discovering = discovering;
        this.clusters = clusters;
        this.switches = shared.fallbacks();
        this.ticker = shared.ticker();
    }

    /// Returns `exchange` rerouted to its route's fallback if the fallback is in use for its sender, and
    /// otherwise unchanged.
    ///
    /// @param bound the earlier route of an exchange that must stay where it is, at the first service or at the
    ///     fallback; null to follow the switch
    public AuthenticatedExchange apply(AuthenticatedExchange exchange, @Nullable RoutedExchange bound) {
        var routed = exchange.routed();
        var fallback = routed.target().fallback();
        var cluster = fallback == null ? null : clusters.enabledCluster(fallback.cluster());
        if (fallback == null || cluster == null || !routed.cluster().enabled()) {
            return exchange;
        }
        boolean used = bound == null
                ? usesFallback(new Services(routed.target().first(), fallback), exchange.sender())
                : bound.fallbackFrom() != null;
        return used ? exchange.at(routed.toFallback(cluster.cluster(), fallback.service())) : exchange;
    }

    /// Returns `exchange` rerouted to the other service of its route (first service or fallback), as a trial of
    /// whether that failed service works again. Returns null unless such a trial is due.
    public @Nullable AuthenticatedExchange forTrial(AuthenticatedExchange exchange, boolean upload) {
        var routed = exchange.routed();
        var state = switchOf(routed);
        boolean atFallback = routed.fallbackFrom() != null;
        if (state == null
                || routed.tokenWaived()
                || !state.detector(!atFallback).countsSuccess(upload)
                || !state.tryStartTrial(exchange.sender(), atFallback, ticker::nanos)) {
            return null;
        }
        var trial = atFallback ? routed.toFirst() : forRetry(routed);
        return trial == null ? null : exchange.at(trial);
    }

    /// Records the outcome of a request in the failure detector of its service, which may switch the route to
    /// or from its fallback. Requests whose token is waived do not count: anybody can send them, and they ask
    /// for a Director's health or for CORS, which may work when nothing else does.
    public void record(
            AuthenticatedExchange exchange,
            ExchangeSummary summary,
            boolean upload,
            RequestOutcome outcome,
            String reason) {
        var routed = exchange.routed();
        var state = switchOf(routed);
        var detector = state == null || routed.tokenWaived() ? null : state.detector(routed.fallbackFrom() != null);
        if (state == null || detector == null || outcome != RequestOutcome.FAILED && detector.isQuiet()) {
            return;
        }
        var service = clusters.service(routed);
        int directors = service == null
                ? 0
                : Long.bitCount(service.endpoints()
                        .selectable(service.rotation().cluster().candidates()));
        var director = summary.director() == null ? null : summary.director().name();
        var before = detector.failure();
        detector.record(
                new Result(exchange.sender(), upload, outcome, reason, director, directors, summary.startedNanos()),
                ticker.nanos());
        if (!Objects.equals(before, detector.failure())) {
            update(state.services());
        }
    }

    /// Returns a line of text for each service of the route that fails its requests now; empty if none does.
    public List<String> describeFailures(RoutedExchange routed) {
        var state = switchOf(routed);
        var lines = new ArrayList<String>();
        if (state != null) {
            state.forEachService((service, failure) -> {
                if (failure != null) {
                    lines.add(service + " " + failure);
                }
            });
        }
        return lines;
    }

    /// Returns `routed` rerouted to its fallback, whether or not the route has switched to it. Returns null if
    /// it is at the fallback already, or if no fallback is up.
    public @Nullable RoutedExchange forRetry(RoutedExchange routed) {
        var fallback = routed.fallbackFrom() == null ? routed.target().fallback() : null;
        if (fallback == null || availability(fallback) != Availability.UP) {
            return null;
        }
        var cluster = Objects.requireNonNull(clusters.enabledCluster(fallback.cluster()));
        return routed.toFallback(cluster.cluster(), fallback.service());
    }

    /// Whether `exchange` is still at a fallback although new traffic of its sender goes to the first service
    /// again.
    public boolean isLeftBehind(AuthenticatedExchange exchange) {
        var state = exchange.routed().fallbackFrom() == null ? null : switchOf(exchange.routed());
        return state != null && !state.usesFallback(exchange.sender());
    }

    private @Nullable FallbackSwitch switchOf(RoutedExchange routed) {
        var target = routed.target();
        return target.fallback() == null ? null : switches.get(new Services(target.first(), target.fallback()));
    }

    /// Updates all fallback switches from the availability of their services, and returns whether any switch
    /// has changed since the last call. The first call after a new snapshot also returns true if a switch has
    /// changed at any earlier time.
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

    /// Whether new traffic of `sender` goes to the fallback. It takes no lock while the service in use is up.
    /// Otherwise it updates the switch at once, so that the exchange need not wait for the next poll.
    private boolean usesFallback(Services services, Sender sender) {
        var state = switches.get(services);
        boolean active = state != null && state.usesFallback(sender);
        return state != null && availability(active ? services.fallback() : services.first()) == Availability.UP
                ? active
                : update(services).usesFallback(sender);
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
            return discovering.getAsBoolean() ? Availability.UNCHECKED : Availability.EMPTY;
        }
        return cluster.balancingState().anyEligibleUnchecked() ? Availability.UNCHECKED : Availability.DOWN;
    }
}
