package dev.usher.gateway.data.delivery;

import dev.usher.gateway.data.state.EndpointHealth;
import dev.usher.gateway.data.state.HoldStatus;
import dev.usher.gateway.data.state.InFlightSlot;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/// The connections of one [SyslogBacklog] that their Director has closed in order, with their messages, until its
/// [HoldStatus] says whether the close was a confirmation. The backlog limits their bytes. *Confined to one event
/// loop.*
final class PendingCloses {
    /// The oldest first.
    private final List<Entry> entries = new ArrayList<>(0);

    private long bytes;

    /// @param slot makes a drain wait for the verdict
    record Entry(InFlightSlot slot, HoldStatus.Close close, MessageQueue.Batches batches) {
        EndpointHealth endpoint() {
            return slot.endpoint();
        }

        void confirm(MessageQueue queue) {
            queue.forget(batches);
            endpoint().recordSuccess();
            endpoint().hold().onTaken(close.closedNanos());
            slot.release(false);
        }

        HoldStatus.Verdict verdict() {
            return endpoint().hold().judge(close);
        }
    }

    void add(Entry entry) {
        entry.slot.leaveEndpoint();
        entries.add(entry);
        bytes += entry.batches.bytes();
    }

    boolean isEmpty() {
        return entries.isEmpty();
    }

    long bytes() {
        return bytes;
    }

    List<Entry> all() {
        return entries;
    }

    /// Removes those that are confirmed.
    ///
    /// @param bytesMax beyond this, a close needs no more time: that its Director has since taken more messages on
    ///     another connection, and still holds the empty one, shows as much
    List<Entry> takeConfirmed(long bytesMax) {
        var confirmed = take(entry -> entry.verdict() == HoldStatus.Verdict.CONFIRMED);
        while (bytes > bytesMax && entries.size() > 1 && isSuperseded(entries.get(0), entries.get(1))) {
            bytes -= entries.getFirst().batches.bytes();
            confirmed.add(entries.removeFirst());
        }
        return confirmed;
    }

    private static boolean isSuperseded(Entry earlier, Entry later) {
        // In this order, so that a break between the two questions is seen.
        return later.endpoint().equals(earlier.endpoint())
                && earlier.endpoint().hold().holds()
                && earlier.verdict() != HoldStatus.Verdict.REFUTED;
    }

    /// Removes those that pass `test`, and returns them, the oldest first.
    List<Entry> take(Predicate<Entry> test) {
        var taken = new ArrayList<Entry>(0);
        entries.removeIf(entry -> test.test(entry) && taken.add(entry));
        taken.forEach(entry -> bytes -= entry.batches.bytes());
        return taken;
    }

    /// The earlier of `nanos` and the arrival of each of their messages.
    long earliestArrival(long nanos) {
        long earliest = nanos;
        for (var entry : entries) {
            earliest = entry.batches.earliestArrival(earliest);
        }
        return earliest;
    }

    /// @param taken the oldest first
    static void resend(List<Entry> taken, MessageQueue queue) {
        for (var entry : taken.reversed()) {
            entry.slot.release(false);
            queue.resend(entry.batches);
        }
    }
}
