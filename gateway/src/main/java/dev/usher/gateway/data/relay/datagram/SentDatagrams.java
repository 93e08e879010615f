package dev.usher.gateway.data.relay.datagram;

import dev.usher.gateway.data.relay.device.DirectorSelector;
import dev.usher.gateway.data.spool.SpoolBatch;
import dev.usher.gateway.data.spool.SpoolQueue;
import dev.usher.gateway.data.state.EndpointHealth;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/// The last datagrams that a socket with a spool has relayed. An outage shows only after datagrams were sent into it,
/// so these are spooled too if their Director fails and no other is left. *Confined to one event loop.*
final class SentDatagrams {
    private static final long KEEP_NANOS = Duration.ofSeconds(2).toNanos();
    private static final int OVERHEAD_BYTES = 256;

    private final ArrayDeque<Entry> entries = new ArrayDeque<>();

    /// When each endpoint has failed last.
    private final Map<EndpointHealth, Long> failures = new HashMap<>();

    private final long bytesMax;
    private final Predicate<EndpointHealth> hasFailed;
    private long bytes;
    private boolean changed;

    record Entry(
            EndpointHealth endpoint,
            DirectorSelector directors,
            SpoolQueue queue,
            SpoolBatch batch,
            List<SpoolBatch> templates,
            long nanos) {
        int bytes() {
            return batch.payload().limit() + OVERHEAD_BYTES;
        }
    }

    SentDatagrams(long bytesMax, Predicate<EndpointHealth> hasFailed) {
        this.hasFailed = hasFailed;
        this.bytesMax = bytesMax;
    }

    void add(Entry entry) {
        entries.add(entry);
        bytes += entry.bytes();
        while (bytes > bytesMax) {
            bytes -= entries.removeFirst().bytes();
        }
    }

    void onFailed(EndpointHealth endpoint, long nowNanos) {
        failures.put(endpoint, nowNanos);
        changed = true;
    }

    void runPeriodicTasks(long nowNanos) {
        changed = !failures.isEmpty();
        spoolUnread();
        failures.values().removeIf(nanos -> nowNanos - nanos >= KEEP_NANOS);
        while (!entries.isEmpty() && nowNanos - entries.getFirst().nanos >= KEEP_NANOS) {
            bytes -= entries.removeFirst().bytes();
        }
    }

    /// To be called before newer datagrams are spooled.
    void spoolUnread() {
        for (int i = changed ? entries.size() : 0; i > 0; i--) {
            var entry = entries.removeFirst();
            boolean failed = failures.containsKey(entry.endpoint) || hasFailed.test(entry.endpoint);
            if (failed && entry.directors.selectable().isEmpty() && entry.queue.hasRoom(false)) {
                entry.queue.append(entry.batch, entry.templates, () -> {});
                bytes -= entry.bytes();
            } else {
                entries.addLast(entry);
            }
        }
        changed = false;
    }
}
