package dev.usher.gateway.data.relay.datagram;

import dev.usher.gateway.data.relay.device.DirectorSelector;
import dev.usher.gateway.data.spool.SpoolBatch;
import dev.usher.gateway.data.spool.SpoolQueue;
import dev.usher.gateway.data.state.EndpointHealth;
import dev.usher.gateway.data.state.MessageLedger;
import dev.usher.gateway.data.state.MessageLedger.Place;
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

    private final DatagramHeapBudget.Share heap = DatagramHeapBudget.SENT.new Share();
    private final long bytesMax;
    private final Predicate<EndpointHealth> hasFailed;
    private final MessageLedger ledger;
    /// Of the current failures: datagrams reported as possibly lost, less those that the spool has. Either may be
    /// known first.
    private long unmatchedLosses;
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

    SentDatagrams(long bytesMax, Predicate<EndpointHealth> hasFailed, MessageLedger ledger) {
        this.ledger = ledger;
        this.hasFailed = hasFailed;
        this.bytesMax = bytesMax;
    }

    void add(Entry entry) {
        entries.add(entry);
        bytes += entry.bytes();
        while (bytes > heap.limit(bytesMax)) {
            bytes -= entries.removeFirst().bytes();
        }
        heap.setUsed(bytes);
    }

    /// Returns its part of the heap, as its socket has ended.
    void release() {
        heap.setUsed(0);
    }

    void onFailed(EndpointHealth endpoint, long nowNanos) {
        failures.put(endpoint, nowNanos);
        changed = true;
    }

    void onPossiblyLost(long datagrams) {
        ledger.addPossiblyLost(-Math.clamp(-unmatchedLosses, 0, datagrams));
        unmatchedLosses += datagrams;
    }

    /// Notes that the spool will send datagrams again, so that they are not lost with their Director.
    void onKeptInSpool(long datagrams) {
        ledger.addPossiblyLost(-Math.clamp(unmatchedLosses, 0, datagrams));
        unmatchedLosses -= datagrams;
    }

    /// Notes that the spool will not send datagrams again, and returns how many of them no failure has reported.
    long onGivenUp(long datagrams) {
        long reported = Math.clamp(unmatchedLosses, 0, datagrams);
        unmatchedLosses -= reported;
        return datagrams - reported;
    }

    void runPeriodicTasks(long nowNanos) {
        changed = !failures.isEmpty();
        spoolUnread();
        failures.values().removeIf(nanos -> nowNanos - nanos >= KEEP_NANOS);
        if (failures.isEmpty()) {
            unmatchedLosses = 0;
        }
        while (!entries.isEmpty() && nowNanos - entries.getFirst().nanos >= KEEP_NANOS) {
            bytes -= entries.removeFirst().bytes();
        }
        heap.setUsed(bytes);
    }

    /// To be called before newer datagrams are spooled.
    void spoolUnread() {
        for (int i = changed ? entries.size() : 0; i > 0; i--) {
            var entry = entries.removeFirst();
            boolean failed = failures.containsKey(entry.endpoint) || hasFailed.test(entry.endpoint);
            if (failed && entry.directors.selectable().isEmpty() && entry.queue.hasRoom(false)) {
                ledger.move(Place.DIRECTOR, Place.MEMORY, entry.batch.messages());
                onKeptInSpool(entry.batch.messages());
                entry.queue.append(entry.batch, entry.templates, () -> {});
                bytes -= entry.bytes();
            } else {
                entries.addLast(entry);
            }
        }
        changed = false;
    }
}
