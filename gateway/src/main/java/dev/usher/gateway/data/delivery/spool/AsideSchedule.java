package dev.usher.gateway.data.delivery.spool;

import dev.usher.foundation.time.Ticker;
import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.core.status.SpoolStatus;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Says when the refused messages that a spool has set aside are tried again, and when they *give way*: lose their room
/// to messages that wait for delivery. *Thread-safe:* one monitor.
public final class AsideSchedule {

    /// The wait before a replay, for each level of the queues that are aside, from level 1 on.
    private static final List<Duration> INTERVALS = List.of(
            Duration.ofSeconds(30),
            Duration.ofMinutes(4),
            Duration.ofMinutes(15),
            Duration.ofHours(1),
            Duration.ofHours(1));

    /// How long a disk must have refused all writes before it counts as full.
    private static final long FAULT_NANOS_MAX = Duration.ofSeconds(30).toNanos();

    private final SpoolDisk disk;
    private final Collection<SpoolQueue> queues;
    private final Ticker ticker;

    /// When the next replay of each queue is due. It has only those queues that are aside and have messages.
    private final Map<SpoolQueue, Long> dueNanos = new LinkedHashMap<>();

    /// The queue that is being replayed, by its target. A target has at most one, or two levels would pass messages
    /// back and forth.
    private final Map<String, SpoolQueue> replayed = new HashMap<>();

    /// The queues whose running replay is their last try, because waiting messages have needed their room since it
    /// began.
    private final Set<SpoolQueue> lastTries = new HashSet<>();

    /// The Devices for which an operator has asked for a replay, by queue. It has only the queues that are due for
    /// no other reason.
    private final Map<SpoolQueue, Set<IpAddress>> requested = new HashMap<>();

    private volatile @Nullable SpoolQueue givingWay;
    private volatile long writableNanos;

    /// Creates the schedule of one spool.
    ///
    /// @param queues a live view of all the spool's queues
    AsideSchedule(SpoolDisk disk, Collection<SpoolQueue> queues, Ticker ticker) {
        this.disk = disk;
        this.queues = queues;
        this.ticker = ticker;
        this.writableNanos = ticker.nanos();
    }

    /// Claims the replay of `queue` if it is next, and returns whether the caller is to replay it now, until
    /// [#endReplay]. Higher levels are older, and go first.
    public synchronized boolean tryBeginReplay(SpoolQueue queue) {
        var target = queue.id.target();
        boolean isNext = givingWay != null
                ? givesWay(queue)
                : isDue(queue)
                        && dueNanos.keySet().stream()
                                .noneMatch(other -> isDue(other)
                                        && other.id.target().equals(target)
                                        && QueueName.oldestFirst().compare(other.id, queue.id) < 0);
        return isNext && replayed.putIfAbsent(target, queue) == null;
    }

    private boolean isDue(SpoolQueue queue) {
        var due = dueNanos.get(queue);
        return due != null && ticker.nanos() - due >= 0;
    }

    /// Ends the running replay of `queue`, if there is one. After a complete replay that was no last try, the queue
    /// is no longer due.
    ///
    /// @param complete whether each message has had its try
    public synchronized void endReplay(SpoolQueue queue, boolean complete) {
        boolean wasLastTry = lastTries.remove(queue);
        if (replayed.remove(queue.id.target(), queue) && complete && !wasLastTry) {
            dueNanos.remove(queue);
            requested.remove(queue);
        }
    }

    /// Makes the replay of all messages that are aside due now.
    public synchronized void replayNow() {
        requested.clear();
        dueNanos.replaceAll((_, _) -> ticker.nanos());
    }

    /// Makes the replay of one Device's messages that are aside due now.
    public synchronized void replayNow(IpAddress source) {
        for (var queue : dueNanos.keySet()) {
            if (!isDue(queue) || requested.containsKey(queue)) {
                requested.computeIfAbsent(queue, _ -> new HashSet<>()).add(source);
            }
        }
        dueNanos.replaceAll((_, _) -> ticker.nanos());
    }

    /// Whether the replay of `queue` is to send the messages of `source`. If an operator has asked only for other
    /// Devices, it moves them on unsent.
    public synchronized boolean isReplayed(SpoolQueue queue, IpAddress source) {
        var sources = requested.get(queue);
        return sources == null || sources.contains(source) || isLastTry(queue);
    }

    /// Whether messages that wait for delivery need the room of some that were set aside.
    public boolean needsRoom() {
        return givingWay != null;
    }

    /// Whether `queue` is the one whose first messages must give up their room to waiting messages.
    public boolean givesWay(SpoolQueue queue) {
        return queue.equals(givingWay);
    }

    /// Whether the running replay of `queue` is its last try, which drops what stays refused. A replay becomes one
    /// when waiting messages need the queue's room, and reads on only while they do.
    public synchronized boolean isLastTry(SpoolQueue queue) {
        if (givesWay(queue)) {
            lastTries.add(queue);
        }
        return lastTries.contains(queue);
    }

    public boolean isDiskFull() {
        return disk.writeFault != null && ticker.nanos() - writableNanos >= FAULT_NANOS_MAX;
    }

    /// Updates when each queue is due, and which queue must give up its room. Call it on the spool's thread after
    /// each task.
    synchronized void publish() {
        if (disk.writeFault == null) {
            writableNanos = ticker.nanos();
        }
        dueNanos.keySet().removeIf(queue -> queue.segments.all().isEmpty());
        requested.keySet().retainAll(dueNanos.keySet());
        for (var queue : queues) {
            if (queue.id instanceof QueueName.Aside name
                    && !queue.segments.all().isEmpty()) {
                // What an earlier process has left may have waited long enough.
                int level = first(queue).adopted ? 1 : name.level();
                dueNanos.putIfAbsent(
                        queue, ticker.nanos() + INTERVALS.get(level - 1).toNanos());
            }
        }
        givingWay = dueNanos.isEmpty() ? null : findGivingWay();
    }

    /// Returns the queue with the oldest messages that are aside, if waiting messages need room; else null. A
    /// target keeps what it has set aside while the reserve has room for it, whichever target has filled the spool.
    private @Nullable SpoolQueue findGivingWay() {
        var candidates = dueNanos.keySet().stream()
                .filter(queue -> !queue.target.space.hasAmpleReserve())
                .toList();
        return candidates.isEmpty() || !lacksRoom(candidates)
                ? null
                : Collections.min(candidates, Comparator.comparingLong(queue -> first(queue).oldestMillis));
    }

    /// Whether the spool is full, and the `candidates` hold at least the share of it that may be kept aside. While
    /// messages wait, it counts as full one segment early, so that this room takes new messages while the oldest
    /// have their last try.
    private boolean lacksRoom(List<SpoolQueue> candidates) {
        var space = disk.space;
        long asideBytes = 0;
        long usedBytes = space.occupiedBytes() - space.lentBytes();
        for (var queue : candidates) {
            asideBytes += queue.segments.bytes();
            // A replay that only moves messages on is about to free what it has moved.
            usedBytes -= replayed.containsValue(queue) && !lastTries.contains(queue)
                    ? first(queue).confirmedBytes()
                    : 0;
        }
        boolean hasWaiting = queues.stream().anyMatch(queue -> !queue.id.isAside() && queue.undeliveredMessages() > 0);
        return asideBytes >= space.sizeBytes / SpoolStatus.ASIDE_KEPT_DIVISOR
                && usedBytes >= space.sizeBytes - (hasWaiting ? space.segmentBytes() : 0);
    }

    private static Segment first(SpoolQueue queue) {
        return queue.segments.all().iterator().next();
    }
}
