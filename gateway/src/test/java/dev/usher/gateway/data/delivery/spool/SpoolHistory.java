package dev.usher.gateway.data.delivery.spool;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;

/// What has happened to each batch of a [SpoolSimulation], and so what the spool may do with it. The rules are those of
/// `docs/traffic/spool.md`. *Confined to one thread.*
final class SpoolHistory {
    final List<String> events = new ArrayList<>();
    private final List<Entry> entries = new ArrayList<>();

    /// `READ` and `DELIVERED` end with a rewind.
    enum Progress {
        WAITING,
        READ,
        DELIVERED,
        CONFIRMED,
        LOST
    }

    static final class Entry {
        final int id;
        final int process;
        final String queue;
        final int messages;
        Progress progress = Progress.WAITING;
        boolean written;
        boolean writeFailed;
        private boolean wasRead;
        private boolean synced;
        private boolean progressSynced;

        /// A process has ended that could not tell its successor to write the batch again.
        private boolean neverSynced;

        private boolean progressNeverSynced;

        /// The power has failed before the batch or its progress was synced.
        private boolean hitByPowerFailure;

        private Entry(int id, int process, String queue, int messages) {
            this.id = id;
            this.process = process;
            this.queue = queue;
            this.messages = messages;
        }

        void moveTo(Progress next) {
            progress = next;
            progressSynced = false;
        }

        private boolean isDue() {
            return progress != Progress.CONFIRMED && progress != Progress.LOST;
        }

        @Override
        public String toString() {
            return queue + id;
        }
    }

    Entry add(int process, String queue, int messages) {
        entries.add(new Entry(entries.size(), process, queue, messages));
        return entries.getLast();
    }

    Entry onRead(SpoolBatch batch) {
        var entry = entries.get(batch.payload().getInt(0));
        check(!entry.wasRead || batch.sentBefore() || entry.hitByPowerFailure, "read again without sentBefore", entry);
        if (entry.isDue()) {
            check(entry.progress == Progress.WAITING || entry.hitByPowerFailure, "read twice without a rewind", entry);
            for (var earlier : entries.subList(0, entry.id)) {
                check(
                        earlier.progress != Progress.WAITING || !precedes(earlier, entry.process, entry.queue),
                        "overtaken in the replay",
                        earlier);
            }
            entry.moveTo(Progress.READ);
        }
        entry.wasRead = true;
        return entry;
    }

    /// The queue says that a new message need not wait.
    void onBypass(int process, String queue) {
        for (var entry : entries) {
            check(
                    !entry.isDue() || entry.progress == Progress.DELIVERED || !precedes(entry, process, queue),
                    "overtaken by a new message",
                    entry);
        }
    }

    /// A process cannot know what another one has only in memory.
    private static boolean precedes(Entry earlier, int process, String queue) {
        return earlier.queue.equals(queue) && (earlier.process == process || !earlier.writeFailed);
    }

    static void moveIfDue(List<Entry> moved, Progress next) {
        for (var entry : moved) {
            entry.moveTo(entry.isDue() ? next : entry.progress);
        }
    }

    /// The spool has had the time to write and sync everything.
    void onSynced() {
        for (var entry : entries) {
            entry.written = true;
            entry.synced = !entry.neverSynced;
            entry.progressSynced = !entry.progressNeverSynced;
        }
    }

    /// A process has ended without a last sync.
    void onUnsyncedEnd(boolean forgetsFailedSync) {
        for (var entry : entries) {
            entry.neverSynced |= forgetsFailedSync && !entry.synced;
            entry.progressNeverSynced |= !entry.progressSynced;
        }
    }

    /// Returns how many messages are lost with the process.
    long onEnd(int process, BitSet stored) {
        long lost = 0;
        for (var entry : entries) {
            if (entry.process == process && entry.isDue() && !stored.get(entry.id)) {
                check(!entry.written, "lost although it was written", entry);
                entry.moveTo(Progress.LOST);
                lost += entry.messages;
            }
        }
        return lost;
    }

    void onPowerFailure(BitSet stored) {
        for (var entry : entries) {
            entry.hitByPowerFailure |= !entry.progressSynced;
            if (entry.isDue() && !stored.get(entry.id)) {
                check(!entry.synced, "lost although it had time to be synced", entry);
                entry.moveTo(Progress.LOST);
            }
        }
    }

    /// The most that one process may count as damaged. A failed write can leave a second, partial record.
    long damagedMax() {
        return entries.stream()
                .filter(entry -> entry.hitByPowerFailure)
                .mapToLong(entry -> entry.messages * (entry.writeFailed ? 2L : 1L))
                .sum();
    }

    void checkDrained() {
        entries.forEach(entry -> check(!entry.isDue(), "never replayed", entry));
    }

    void check(boolean holds, String violation, Object subject) {
        if (!holds) {
            throw new AssertionError(violation + ": " + subject + " after " + events);
        }
    }
}
