package dev.usher.gateway.data.delivery.replay;

import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.data.delivery.queue.ReplayedQueue;
import dev.usher.gateway.data.delivery.queue.SyslogBacklog;
import dev.usher.gateway.data.delivery.spool.QueueName;
import dev.usher.gateway.data.delivery.spool.SideQueues;
import dev.usher.gateway.data.delivery.spool.SpoolBatch;
import dev.usher.gateway.data.delivery.spool.SpoolQueue;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Moves messages out of the queue that a [SyslogReplay] reads: single ones aside if they stay refused, and all of a
/// Device when the [QueueRules] say so. A queue is read and deleted in order, so they would else hold up all others.
/// *Confined to one event loop.*
final class MessageMoves implements ReplayedQueue {

    private static final int KEPT_MAX = 4096;

    private final SpoolReader reader;
    private final SpoolQueue queue;
    private final SideQueues sideQueues;
    private final Set<IpAddress> acceptedDevices = new HashSet<>();
    private final QueueRules rules;
    private long lastMove;

    MessageMoves(SpoolReader reader, QueueRules rules) {
        this.rules = rules;
        this.reader = reader;
        this.queue = reader.queue;
        this.sideQueues = reader.spool.sideQueues;
    }

    /// Returns how many bytes of `roundBytes`, the size of a full round of reading, this replay may use.
    long shareOf(long roundBytes) {
        return rules.shareOf(roundBytes, !acceptedDevices.isEmpty());
    }

    /// Whether the messages of `device` are due to move to another queue and the spool can take them there now,
    /// so that they must not be sent. Always false for TCP, and for an idle backlog.
    ///
    /// @param full whether the replay has no room to read on
    boolean isDue(IpAddress device, SyslogBacklog backlog, boolean full, boolean finishing) {
        if (backlog.isIdle() || backlog.receipt().isByteStream()) {
            return false;
        }
        return rules.isMoveDue(device, backlog, full, finishing) && canMove(device, finishing);
    }

    private boolean canMove(IpAddress device, boolean finishing) {
        return !lacksRoom() && sideQueues.canMove(queue) && rules.hasQueueFor(device, finishing);
    }

    @Override
    public boolean canMoveFromMainQueue(IpAddress device) {
        return queue.id instanceof QueueName.Main && canMove(device, false);
    }

    /// Whether `backlog` can neither be sent nor moved for now, so that a listener that ends gains nothing by
    /// waiting for it.
    boolean isStuck(IpAddress device, SyslogBacklog backlog) {
        return backlog.reader() == null
                && (backlog.transfers.isPaused()
                        || rules.isBehind(device)
                        || backlog.directors().lacksAttribute())
                && !isDue(device, backlog, true, true);
    }

    /// Whether an empty backlog is kept for the next read, so that what it knows of its Device's refusals is not
    /// lost.
    boolean keeps(SyslogBacklog backlog, int backlogs) {
        return hasUnread() && backlogs < KEPT_MAX && rules.isWorthKeeping(backlog);
    }

    /// Moves all waiting messages of `device` from `backlogs` to another queue of the spool. Does nothing while one
    /// of those backlogs has a transfer to a Director.
    ///
    /// @param backlogs the Device's backlogs, in the order of their messages
    void move(IpAddress device, List<SyslogBacklog> backlogs) {
        if (backlogs.stream().allMatch(backlog -> backlog.reader() == null)) {
            var batches = new ArrayList<SpoolBatch>();
            backlogs.forEach(backlog -> batches.addAll(backlog.queue.takeWaitingForSpool()));
            onMoved(rules.move(device, batches));
            backlogs.forEach(SyslogBacklog::advance);
        }
    }

    private void onMoved(long move) {
        lastMove = move;
        rules.onMoved();
    }

    long lastMove() {
        return lastMove;
    }

    boolean areSynced() {
        return sideQueues.isSynced(lastMove);
    }

    void runPeriodicTasks() {
        rules.runPeriodicTasks();
        if (!areSynced()) {
            sideQueues.syncSoon();
        }
    }

    @Override
    public int asideLevel() {
        return queue.id instanceof QueueName.Aside aside ? aside.level() : 0;
    }

    @Override
    public boolean hasUnread() {
        return reader.hasUnread();
    }

    @Override
    public @Nullable SpoolBatch newest() {
        return queue.newest();
    }

    @Override
    public Set<IpAddress> acceptedDevices() {
        return acceptedDevices;
    }

    @Override
    public void onAccepted() {
        rules.onAccepted();
    }

    @Override
    public boolean lacksRoom() {
        return rules.lacksRoom();
    }

    @Override
    public boolean canSetAside() {
        return sideQueues.canMove(queue);
    }

    @Override
    public void setAside(List<SpoolBatch> batches) {
        onMoved(sideQueues.move(queue, queue.id.nextAside(), batches));
    }

    @Override
    public void onGivenUp(int messages) {
        queue.onGivenUp(messages);
    }
}
