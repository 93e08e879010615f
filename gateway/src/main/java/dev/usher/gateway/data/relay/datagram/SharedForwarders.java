package dev.usher.gateway.data.relay.datagram;

import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.data.relay.device.DirectorSelector;
import dev.usher.gateway.data.state.EndpointHealth;
import dev.usher.gateway.data.state.WeightedTurns;
import java.util.ArrayList;
import java.util.List;

/// One [DatagramForwarder] for each Director, for the datagrams of the sources of one route that have none of their
/// own. *Confined to one event loop.*
final class SharedForwarders {
    private final DatagramRelayContext context;
    private final DirectorSelector directors;
    private final List<DatagramForwarder> active = new ArrayList<>();
    /// Those of an earlier set of Directors, until they have sent what they hold.
    private final List<DatagramForwarder> replaced = new ArrayList<>();
    private List<EndpointHealth> endpoints = List.of();
    private final WeightedTurns turns = new WeightedTurns();
    private long lastUseNanos;

    SharedForwarders(DatagramRelayContext context, DirectorSelector directors) {
        this.directors = directors;
        this.context = context;
    }

    /// Each in turn, by their weights.
    DatagramForwarder next() {
        return of(turns.next());
    }

    /// The same for the same `hash`, while the Directors stay the same.
    DatagramForwarder of(int hash) {
        if (active.isEmpty()) {
            assign(directors.selectable());
        }
        lastUseNanos = context.nowNanos;
        return active.get(Math.floorMod(hash, active.size()));
    }

    List<DatagramForwarder> all() {
        var all = new ArrayList<>(replaced);
        all.addAll(active);
        return all;
    }

    /// Follows changes of the Directors, and gives up sockets that are not used.
    void check(List<EndpointHealth> selectable) {
        all().forEach(forwarder -> forwarder.check(selectable));
        boolean idle = context.nowNanos - lastUseNanos
                >= context.listener.timeouts().idle().toNanos();
        boolean outdated = idle || !selectable.equals(endpoints) || isMisassigned();
        if (outdated && active.stream().noneMatch(DatagramForwarder::hasWaited)) {
            // What waits must not be overtaken by the datagrams of their successors.
            active.forEach(forwarder -> forwarder.spill(false));
            replaced.addAll(active);
            active.clear();
        }
        updateTurns();
        replaced.stream().filter(forwarder -> !forwarder.hasQueued()).forEach(DatagramForwarder::retire);
        replaced.removeIf(forwarder -> !forwarder.hasQueued());
    }

    void close(RejectionCause cause) {
        all().forEach(forwarder -> forwarder.close(cause));
        active.clear();
        replaced.clear();
    }

    /// Whether one has moved because its Director was out for a moment.
    private boolean isMisassigned() {
        for (int i = 0; i < Math.min(active.size(), endpoints.size()); i++) {
            var actual = active.get(i).endpoint();
            if (actual != null && !actual.equals(endpoints.get(i))) {
                return true;
            }
        }
        return false;
    }

    private void assign(List<EndpointHealth> selectable) {
        endpoints = selectable;
        for (var endpoint : selectable) {
            var forwarder = new DatagramForwarder(context, null, directors);
            forwarder.moveTo(endpoint);
            active.add(forwarder);
        }
        if (active.isEmpty()) {
            active.add(new DatagramForwarder(context, null, directors));
        }
        updateTurns();
    }

    private void updateTurns() {
        turns.setReceivers(endpoints, directors::share);
    }
}
