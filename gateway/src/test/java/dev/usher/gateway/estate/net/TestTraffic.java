package dev.usher.gateway.estate.net;

import dev.usher.foundation.time.Ticker;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/// Sends events to all gateways from a separate node, and records the results. *Thread-safe.*
final class TestTraffic implements AutoCloseable {

    private static final int CONNECTIONS_PER_GATEWAY = 8;
    private static final long INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(80);
    private static final long STOP_LIMIT_MILLIS = 30_000;

    private final List<TimedEvent> events = new ArrayList<>();
    private final List<Thread> threads = new ArrayList<>();
    private volatile boolean stopped;

    /// @param from the node that sends
    /// @param gateways listener addresses by gateway name
    static TestTraffic start(NamespaceNetwork network, String from, Map<String, InetSocketAddress> gateways) {
        var traffic = new TestTraffic();
        gateways.forEach((gateway, address) -> {
            for (int number = 1; number <= CONNECTIONS_PER_GATEWAY; number++) {
                var name = gateway + "c" + number;
                var sender = new PacedEventSender(name, gateway, address, traffic::record);
                traffic.threads.add(
                        network.startThread(from, name, () -> sender.run(() -> !traffic.stopped, INTERVAL_NANOS)));
            }
        });
        return traffic;
    }

    private void record(TimedEvent event) {
        synchronized (events) {
            events.add(event);
        }
    }

    /// All finished events, in the order in which they ended.
    List<TimedEvent> events() {
        synchronized (events) {
            return List.copyOf(events);
        }
    }

    /// Number of events sent to `gateway` and answered by `director` since `sinceMillis`.
    long answeredCount(String gateway, String director, long sinceMillis) {
        synchronized (events) {
            long count = 0;
            for (int index = events.size() - 1; index >= 0 && events.get(index).endMillis() >= sinceMillis; index--) {
                var event = events.get(index);
                if (event.ok()
                        && event.gateway().equals(gateway)
                        && director.equals(event.director())
                        && event.atMillis() >= sinceMillis) {
                    count++;
                }
            }
            return count;
        }
    }

    /// The clock of the events' times.
    long nowMillis() {
        return Ticker.system().epochMillis();
    }

    /// Stops all senders after their events in flight, and returns all events.
    List<TimedEvent> stop() {
        stopped = true;
        for (var thread : threads) {
            try {
                thread.join(STOP_LIMIT_MILLIS);
            } catch (InterruptedException e) {
                throw new IllegalStateException(e);
            }
        }
        return events();
    }

    @Override
    public void close() {
        stopped = true;
    }
}
