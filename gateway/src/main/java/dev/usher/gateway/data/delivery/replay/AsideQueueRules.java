package dev.usher.gateway.data.delivery.replay;

import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.data.delivery.queue.SyslogBacklog;
import dev.usher.gateway.data.delivery.spool.QueueName;
import dev.usher.gateway.data.delivery.spool.SpoolBatch;
import java.util.List;

/// The rules for replaying messages that were set aside. Such a replay is an *aside replay*, and moves what it does
/// not deliver to the next level. If waiting messages need the room, it is the *last try*, and drops what stays
/// refused; see [AsideSchedule]. *Confined to one event loop.*
final class AsideQueueRules extends QueueRules {
    private final QueueName.Aside name;

    AsideQueueRules(QueueName.Aside name, SpoolReader reader) {
        super(reader);
        this.name = name;
    }

    /// Returns a small part of a round: at most a quarter of `roundBytes`, and 1/32 of a segment. The replay reads
    /// little at a time, so that a last try drops no more than is needed.
    @Override
    long shareOf(long roundBytes, boolean hasAcceptedDevice) {
        return Math.min(roundBytes / 4, queue.segmentBytes() / 32) + 1;
    }

    /// Whether the replay may read on. A last try, which drops what stays refused, stops reading once it has freed
    /// enough room.
    @Override
    boolean mayRead() {
        return !asideSchedule.isLastTry(queue) || asideSchedule.givesWay(queue);
    }

    /// Always keeps an empty backlog, because every Device of this queue has been refused.
    @Override
    boolean isWorthKeeping(SyslogBacklog backlog) {
        return true;
    }

    /// Whether the messages of `device` move to the next level: if they hold up the replay, if the listener ends,
    /// or if an operator has asked for the aside replay of other Devices only.
    @Override
    boolean isMoveDue(IpAddress device, SyslogBacklog backlog, boolean full, boolean finishing) {
        return holdsUpReplay(device, backlog, full, finishing) || finishing || !asideSchedule.isReplayed(queue, device);
    }

    @Override
    boolean lacksRoom() {
        // A copy that the disk does not take keeps its replay from freeing that disk.
        return asideSchedule.isLastTry(queue)
                || name.level() == 1 && asideSchedule.isDiskFull() && !sideQueues.areAllSynced();
    }

    @Override
    boolean hasQueueFor(IpAddress device, boolean finishing) {
        return true;
    }

    @Override
    long move(IpAddress device, List<SpoolBatch> batches) {
        return sideQueues.move(queue, name.nextAside(), batches);
    }
}
