package dev.usher.gateway.data.relay.datagram;

import dev.usher.gateway.data.delivery.DirectorSelector;
import dev.usher.gateway.data.director.EndpointHealth;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;

/// Moves sessions to a Director that has returned, a few at a time. *Stateless.*
final class SessionRebalancer {
    /// One step moves this part of the difference, and at least one session.
    private static final int STEP_SHARE = 20;

    /// An exporter among them sends its templates to the Director.
    private static final int HASHED_PER_STEP = 100;

    /// A difference of exactly one session is even, whatever rounding makes of it.
    private static final double EVEN_DIFFERENCE = 1.001;

    private SessionRebalancer() {}

    static void step(
            Collection<DatagramSession> sessions, List<EndpointHealth> selectable, DirectorSelector directors) {
        if (selectable.size() < 2) {
            return;
        }
        var unhashed = new ArrayList<DatagramForwarder>();
        int remaining = HASHED_PER_STEP;
        for (var session : sessions) {
            var forwarder = session.forwarder;
            // An exporter moves as a whole, so one session stands for it.
            boolean follows = session.exporter != null && !session.exporter.isLatest(session);
            if (forwarder == null || forwarder.target() == null || follows) {
                continue;
            }
            var home = session.hasTemplates()
                    ? ExporterHashing.choose(session.key.source(), selectable)
                    : directors.home(session.key.source());
            if (home == null) {
                unhashed.add(forwarder);
            } else if (remaining > 0 && !home.equals(forwarder.target())) {
                forwarder.moveTo(home);
                remaining--;
            }
        }
        evenOut(unhashed, selectable, directors);
    }

    /// Moves some from the Director that is furthest above its share to the one that is furthest below.
    private static void evenOut(
            List<DatagramForwarder> forwarders, List<EndpointHealth> selectable, DirectorSelector directors) {
        var byEndpoint = new LinkedHashMap<EndpointHealth, List<DatagramForwarder>>();
        selectable.forEach(endpoint -> byEndpoint.put(endpoint, new ArrayList<>()));
        for (var forwarder : forwarders) {
            var same = byEndpoint.get(forwarder.target());
            if (same != null) {
                same.add(forwarder);
            }
        }
        double perShare =
                (double) byEndpoint.values().stream().mapToInt(List::size).sum()
                        / selectable.stream().mapToInt(directors::share).sum();
        ToDoubleFunction<Map.Entry<EndpointHealth, List<DatagramForwarder>>> surplus =
                entry -> entry.getValue().size() - perShare * directors.share(entry.getKey());
        var fewest = Collections.min(byEndpoint.entrySet(), Comparator.comparingDouble(surplus));
        var most = Collections.max(byEndpoint.entrySet(), Comparator.comparingDouble(surplus));
        double difference = surplus.applyAsDouble(most) - surplus.applyAsDouble(fewest);
        if (difference > EVEN_DIFFERENCE) {
            most.getValue().stream()
                    .limit(Math.max(1, Math.round(difference) / STEP_SHARE))
                    .forEach(each -> each.moveTo(fewest.getKey()));
        }
    }
}
