package dev.usher.gateway.data.relay.datagram;

import dev.usher.gateway.data.state.EndpointHealth;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Stream;

/// Moves sessions to a Director that has returned, a few at a time. *Stateless.*
final class SessionRebalancer {
    /// One step moves this part of the difference, and at least one session.
    private static final int STEP_SHARE = 20;
    /// Each of them sends its templates to the Director.
    private static final int EXPORTERS_PER_STEP = 100;

    private SessionRebalancer() {}

    static void step(Collection<DatagramSession> sessions, List<EndpointHealth> selectable) {
        if (selectable.size() >= 2) {
            returnExporters(sessions, selectable);
            evenOut(
                    sessions.stream()
                            .filter(session -> !session.hasTemplates())
                            .flatMap(session -> Stream.ofNullable(session.forwarder))
                            .toList(),
                    selectable);
        }
    }

    /// Moves some exporters to the Director that [ExporterHashing] gives them.
    private static void returnExporters(Collection<DatagramSession> sessions, List<EndpointHealth> selectable) {
        int remaining = EXPORTERS_PER_STEP;
        for (var session : sessions) {
            var forwarder = session.forwarder;
            if (remaining > 0 && session.hasTemplates() && forwarder != null && forwarder.target() != null) {
                var own = ExporterHashing.choose(session.key, selectable);
                if (own != null && !own.equals(forwarder.target())) {
                    forwarder.moveTo(own);
                    remaining--;
                }
            }
        }
    }

    /// Moves some from the Director with the most sessions to the one with the fewest.
    private static void evenOut(List<DatagramForwarder> forwarders, List<EndpointHealth> selectable) {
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
