package dev.usher.gateway.estate.net.field;

import static dev.usher.gateway.estate.net.field.FieldEvent.Kind.CONNECTIONS_FORGOTTEN;
import static dev.usher.gateway.estate.net.field.FieldEvent.Kind.SHORT_IDLE_TIME;

import dev.usher.gateway.estate.net.ForgetfulFirewall;
import dev.usher.gateway.estate.net.NamespaceNetwork;
import java.util.List;
import java.util.Optional;

/// The events in which Directors work while connections to them end, and what those events excuse.
final class FieldConnectionFaults {
    private static final int SYSLOG_PORT = 5514;

    /// "A connection on which the gateway has nothing to send is noticed within a minute."
    private static final long NOTICED = 60_000;

    /// For the first idle connection to be closed, by which the gateway learns the time.
    private static final long LEARNED = 10_000;

    private FieldConnectionFaults() {}

    /// Drops the packets of the connections that `directors` have now, for longer than the gateways may need to notice.
    static void forget(NamespaceNetwork network, List<FieldDirector> directors, long millis, FieldHistory history) {
        long from = FieldClock.now();
        var firewalls = directors.stream()
                .map(director -> new ForgetfulFirewall(network, director.name))
                .toList();
        var counts = firewalls.stream()
                .map(each ->
                        each.forgetConnectionsTo(FieldCollector.AGENTS_PORT, FieldCollector.OTLP_PORT, SYSLOG_PORT))
                .toList();
        FieldClock.pass(millis);
        for (int i = 0; i < directors.size(); i++) {
            firewalls.get(i).passAll();
            history.add(CONNECTIONS_FORGOTTEN, directors.get(i).name, counts.get(i) + " connections", from);
        }
    }

    /// "A firewall forgets its connection", for what was sent before the gateway had to notice.
    static Optional<FieldEvent> forgotten(FieldHistory history, long from, long to) {
        return history.during(from, to, CONNECTIONS_FORGOTTEN)
                .filter(event -> from <= event.from() + NOTICED)
                .findFirst();
    }

    /// "Only requests that meet this first close can fail."
    static Optional<FieldEvent> firstIdleClose(FieldHistory history, long from, long to) {
        return history.during(from, to, SHORT_IDLE_TIME)
                .filter(event -> from <= event.from() + LEARNED)
                .findFirst();
    }
}
