package dev.usher.gateway.data.relay.datagram;

import dev.usher.gateway.data.state.EndpointHealth;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;

/// Moves sessions to a Director that has too few, as after its return. *Stateless.*
final class SessionRebalancer {
    /// One step moves this part of the difference, and at least one session.
    private static final int STEP_SHARE = 20;

    private SessionRebalancer() {}

    /// Moves some from the Director with the most sessions to the one with the fewest.
    static void step(List<DatagramForwarder> forwarders, List<EndpointHealth> selectable) {
        if (selectable.size() < 2) {
            return;
        }
        var byEndpoint = new LinkedHashMap<EndpointHealth, List<DatagramForwarder>>();
        selectable.forEach(endpoint -> byEndpoint.put(endpoint, new ArrayList<>()));
        for (var forwarder : forwarders) {
            var same = byEndpoint.get(forwarder.target());
            if (same != null) {
                same.add(forwarder);
            }
        }
        var fewest = Collections.min(
                byEndpoint.entrySet(),
                Comparator.comparingInt(entry -> entry.getValue().size()));
        var most = Collections.max(byEndpoint.values(), Comparator.comparingInt(List::size));
        int difference = most.size() - fewest.getValue().size();
        if (difference > 1) {
            most.subList(0, Math.max(1, difference / STEP_SHARE)).forEach(each -> each.moveTo(fewest.getKey()));
        }
    }
}
