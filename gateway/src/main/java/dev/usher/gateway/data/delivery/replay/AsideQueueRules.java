package dev.usher.gateway.data.delivery.replay;

import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.data.delivery.queue.SyslogBacklog;
import dev.usher.gateway.data.delivery.spool.QueueName;
import dev.usher.gateway.data.delivery.spool.SpoolBatch;
import java.util.List;

/// The replay of messages that are aside is a retry, and moves what it does not deliver to the next level. If waiting
/// messages need their room, it is their last try, and gives up what stays refused; see [AsideSchedule].
/// *Confined to one event loop.*
final class AsideQueueRules extends QueueRules {
    private final QueueName.Aside name;

    AsideQueueRules(QueueName.Aside name, SpoolReader reader) {
        super(reader);
        this.name = name;
    }

    /// It reads a little at a time, so that a last try gives up no more than is needed.
    @Override
    long shareOf(long roundBytes, boolean hasAcceptedDevice) {
        return Math.min(roundBytes / 4, queue.segmentBytes() / 32) + 1;
    }

    /// A last try reads no more once it has freed enough room.
    @Override
    boolean mayRead() {
        return !asideSchedule.isLastTry(queue) || asideSchedule.givesWay(queue);
    }

    /// Every Device of this queue has been refused.
    @Override
    boolean isWorthKeeping(SyslogBacklog backlog) {
        return true;
    }

    /// If an operator has asked for the retry of some Devices, the others move on unsent.
    @Override
    boolean isMoveDue(IpAddress device, SyslogBacklog backlog, boolean full, boolean finishing) {
        return holdsUpReplay(device, backlog, full, finishing) || finishing || !asideSchedule.isRetried(queue, device);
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
