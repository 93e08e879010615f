package dev.usher.gateway.data.delivery.replay;

import dev.usher.foundation.time.Ticker;
import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.data.delivery.queue.SyslogBacklog;
import dev.usher.gateway.data.delivery.spool.AsideSchedule;
import dev.usher.gateway.data.delivery.spool.QueueName;
import dev.usher.gateway.data.delivery.spool.SideQueues;
import dev.usher.gateway.data.delivery.spool.SpoolBatch;
import dev.usher.gateway.data.delivery.spool.SpoolQueue;
import java.time.Duration;
import java.util.List;

/// The rules of a [SyslogReplay] that depend on the kind of its queue: how much it reads, when all waiting messages of
/// a Device move to another queue, and where. This class has the usual rules, and each subclass says how its kind
/// differs. *Confined to one event loop.*
abstract sealed class QueueRules permits MainQueueRules, DeviceQueueRules, SharedQueueRules, AsideQueueRules {

    /// How long a Device that is refused may hold up the replay.
    private static final long REFUSED_NANOS_MAX = Duration.ofSeconds(10).toNanos();

    /// How long a Device's later messages wait for its earlier ones that have moved to another queue, before they
    /// move too.
    private static final long BEHIND_NANOS_MAX = Duration.ofSeconds(3).toNanos();

    final SpoolQueue queue;
    final SideQueues sideQueues;
    final AsideSchedule asideSchedule;

    QueueRules(SpoolReader reader) {
        this.queue = reader.queue;
        this.sideQueues = reader.spool.sideQueues;
        this.asideSchedule = reader.spool.aside;
    }

    static QueueRules of(SpoolReader reader, Ticker ticker) {
        return switch (reader.queue.id) {
            case QueueName.Main _ -> new MainQueueRules(reader, ticker);
            case QueueName.OfDevice _ -> new DeviceQueueRules(reader);
            case QueueName.Shared name -> new SharedQueueRules(name, reader, ticker);
            case QueueName.Aside name -> new AsideQueueRules(name, reader);
        };
    }

    /// Returns how many bytes of `roundBytes`, the size of a full round of reading, the replay may use.
    ///
    /// @param hasAcceptedDevice whether a Director has accepted a request of a single Device in this replay
    abstract long shareOf(long roundBytes, boolean hasAcceptedDevice);

    /// Whether the replay may read on if its share has room.
    boolean mayRead() {
        return true;
    }

    /// Whether the replay reads beyond its share while it has only one message, to get a later one as a test
    /// message.
    boolean readsOnForTestMessage() {
        return false;
    }

    /// Whether a batch can stand behind later batches of its Device; see [FirstBatch].
    boolean mayHaveOvertakenBatches() {
        return false;
    }

    /// Whether to keep an empty backlog, because it knows something about refusals that the next messages of its
    /// Device need.
    boolean isWorthKeeping(SyslogBacklog backlog) {
        return backlog.transfers.refusedNanos() >= 0;
    }

    /// Whether the messages of `device` should move to another queue, provided that there is room for them.
    ///
    /// @param full whether the replay has no room to read on
    /// @param finishing whether the listener ends
    abstract boolean isMoveDue(IpAddress device, SyslogBacklog backlog, boolean full, boolean finishing);

    /// Whether `device` has held up the replay for too long, which is the usual reason to move its messages. The
    /// replay waits for earlier messages of `device` in another queue, for the end of its refusals, or for its
    /// tenant.
    final boolean holdsUpReplay(IpAddress device, SyslogBacklog backlog, boolean full, boolean finishing) {
        if (backlog.directors().lacksAttribute()) {
            return true;
        }
        if (isBehind(device)) {
            return full
                    || finishing
                    || queue.isNearlyFull()
                    || backlog.hasWaiting() && backlog.ageNanos() >= BEHIND_NANOS_MAX;
        }
        return backlog.transfers.refusedNanos() >= (finishing ? 0 : REFUSED_NANOS_MAX);
    }

    /// Whether `device` has earlier messages in one of the `DeviceQueues`, which have to be delivered first.
    final boolean isBehind(IpAddress device) {
        return queue.messagesInDeviceQueues(device) > 0;
    }

    /// Whether the spool has no room for moves, so that what stays refused has to be given up.
    boolean lacksRoom() {
        return asideSchedule.isDiskFull();
    }

    /// Whether the queue to which [#move] leads takes messages of `device` now.
    boolean hasQueueFor(IpAddress device, boolean finishing) {
        return sideQueues.hasQueueFor(queue, device, finishing);
    }

    /// Moves the batches to another queue, usually one of the `DeviceQueues`. Returns the serial number of the
    /// move, by which its sync is awaited.
    long move(IpAddress device, List<SpoolBatch> batches) {
        return sideQueues.moveDevice(queue, device, batches);
    }

    /// Called when the replay has moved messages, or set some aside.
    void onMoved() {}

    /// Called when a Director has accepted messages of the replay.
    void onAccepted() {}

    void runPeriodicTasks() {}
}
