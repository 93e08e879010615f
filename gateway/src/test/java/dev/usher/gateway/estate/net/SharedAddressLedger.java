package dev.usher.gateway.estate.net;

import dev.usher.foundation.time.Ticker;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// What happened to each numbered event that was sent to the shared address. *Thread-safe: synchronized.*
final class SharedAddressLedger {

    enum Protocol {
        HTTP,
        GRPC,
        SYSLOG_TCP,
        UDP
    }

    record Client(Protocol protocol, int index) {}

    /// @param failures attempts that ended with an error at the client
    /// @param lost events that no Director got
    /// @param duplicated events that Directors got more than once
    record Totals(long sent, long failures, long lost, long duplicated) {}

    private static final class Event {
        final Client client;
        int failures;
        int arrivals;
        long completedMillis;

        /// Address of the gateway through which it first arrived.
        @Nullable
        String gateway;

        Event(Client client) {
            this.client = client;
        }
    }

    private final List<Event> events = new ArrayList<>();

    /// Returns the number of a new event.
    synchronized int create(Client client) {
        events.add(new Event(client));
        return events.size() - 1;
    }

    /// The number that the next event will get.
    synchronized int next() {
        return events.size();
    }

    synchronized void onFailure(int number) {
        events.get(number).failures++;
    }

    synchronized void onArrival(int number, String gateway) {
        var event = events.get(number);
        if (event.arrivals++ == 0) {
            event.gateway = gateway;
        }
    }

    /// Its client has the answer; for syslog, which has none, a Director has the message.
    synchronized void onCompletion(int number) {
        var event = events.get(number);
        if (event.completedMillis == 0) {
            event.completedMillis = Ticker.system().epochMillis();
        }
    }

    /// When `client` first completed an event from number `first` on through `gateway`; 0 if it has not.
    synchronized long firstCompletionMillis(Client client, int first, String gateway) {
        return events.stream()
                .skip(first)
                .filter(event -> event.client.equals(client) && gateway.equals(event.gateway))
                .mapToLong(event -> event.completedMillis)
                .filter(millis -> millis > 0)
                .min()
                .orElse(0);
    }

    /// Totals of the events from number `first` on.
    synchronized Totals totals(Protocol protocol, int first) {
        var own = events.stream()
                .skip(first)
                .filter(event -> event.client.protocol() == protocol)
                .toList();
        return new Totals(
                own.size(),
                own.stream().mapToInt(event -> event.failures).sum(),
                count(own, event -> event.arrivals == 0),
                count(own, event -> event.arrivals > 1));
    }

    /// Whether the last event of `client` is complete.
    synchronized boolean isSettled(Client client) {
        return events.reversed().stream()
                .filter(event -> event.client.equals(client))
                .limit(1)
                .allMatch(event -> event.completedMillis > 0);
    }

    private static long count(List<Event> events, Predicate<Event> condition) {
        return events.stream().filter(condition).count();
    }
}
