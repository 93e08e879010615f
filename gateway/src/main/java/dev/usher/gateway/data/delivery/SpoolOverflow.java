package dev.usher.gateway.data.delivery;

import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.data.delivery.spool.Spool;
import dev.usher.gateway.data.delivery.spool.SpoolQueue;
import dev.usher.gateway.data.director.EndpointHealth;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/// Decides when the messages of one [Backlog] go to the spool.
///
/// Once a source has messages in the spool, its later ones follow them. When the replay has nearly caught up, they wait
/// in memory for a moment instead, or a Device that never pauses would never leave the spool. *Confined to one event
/// loop.*
public final class SpoolOverflow implements Overflow {
    /// How long messages may wait in memory before they are due for the spool. With one periodic run and the
    /// spool's write added, they are on disk within half a second. They wait longer if the spool has no room,
    /// or earlier messages of their source must enter the spool first.
    public static final long WAIT_NANOS = Duration.ofMillis(300).toNanos();

    /// The number of remaining syslog messages at or below which a replay counts as nearly caught up.
    public static final int NEARLY_REPLAYED = 1 << 16;

    private final RouteQueue queues;
    private final @Nullable IpAddress source;
    private final SpoolTurn turn;
    private final long closingTimeoutNanos;

    /// Creates the overflow of one backlog.
    ///
    /// @param source the Device of all the backlog's messages; null if several sources share the backlog
    /// @param closingTimeout how long the messages of a listener that has ended wait for room in the spool
    public SpoolOverflow(Spool spool, @Nullable IpAddress source, SpoolTurn turn, Duration closingTimeout) {
        this.queues = new RouteQueue(spool);
        this.source = source;
        this.turn = turn;
        this.closingTimeoutNanos = closingTimeout.toNanos();
    }

    @Override
    public boolean isDurable() {
        return true;
    }

    @Override
    public boolean isBehind(Backlog backlog) {
        var queue = queue(backlog);
        return queue.messagesAhead(source) > 0 || !turn.isFirstAt(queue) || source == null && hasMovedDevice(backlog);
    }

    /// Whether the next messages of the backlog may be from a Device whose earlier messages were moved to a side
    /// queue; see [#wasMoved].
    private boolean hasMovedDevice(Backlog backlog) {
        return !queue(backlog).deviceQueues.isEmpty()
                && (source == null
                        ? backlog.nextHasSource(device -> wasMoved(backlog, device))
                        : wasMoved(backlog, source));
    }

    /// Whether the spool's reserve takes the next messages, although refused Devices of the same target have filled
    /// the spool.
    private boolean mayUseReserve(Backlog backlog) {
        return queue(backlog).hasReserveForUnmovedDevices() && !hasMovedDevice(backlog);
    }

    @Override
    public boolean wasMoved(Backlog backlog, IpAddress device) {
        return queue(backlog).messagesInDeviceQueues(device) > 0;
    }

    /// Whether `endpoint` has not failed. A silent Director stays in rotation if no other answers, but the spool is
    /// the safer place for the messages.
    @Override
    public boolean mayUse(Backlog backlog, EndpointHealth endpoint) {
        return !backlog.receipt().hasFailed(endpoint);
    }

    @Override
    public boolean hasRoom(Backlog backlog) {
        var queue = queue(backlog);
        return queue.hasRoom(backlog.isClosing()) || queue.takesWrites() && mayUseReserve(backlog);
    }

    @Override
    public boolean protects(Backlog backlog) {
        return hasRoom(backlog);
    }

    @Override
    public boolean canProtect(Backlog backlog) {
        return !queue(backlog).isFull() || mayUseReserve(backlog);
    }

    private static boolean isOverdue(Backlog backlog) {
        return backlog.ageNanos() >= WAIT_NANOS || backlog.isCritical();
    }

    @Override
    public void onHeldUp(Backlog backlog) {
        if (!turn.followsOpenConnection() && mustSpool(backlog)) {
            evict(backlog);
        }
    }

    /// Whether the waiting messages have to go to the spool now. False if they are likely to be sent in a moment.
    private boolean mustSpool(Backlog backlog) {
        long ahead = queue(backlog).messagesAhead(source);
        if (backlog.isClosing() || isOverdue(backlog) || !backlog.canWait(ahead)) {
            return true;
        }
        var directors = backlog.directors();
        return !(backlog.receipt().hasDirector(directors) || ahead == 0 && directors.expectsDirector());
    }

    @Override
    public void onSending() {
        turn.leave();
    }

    @Override
    public void onRefused(Backlog backlog) {
        queue(backlog).countDropped(1);
    }

    @Override
    public void expire(Backlog backlog) {
        if (backlog.isClosing() && backlog.blockedNanos() >= closingTimeoutNanos && !hasRoom(backlog)) {
            forceSpool(backlog);
            release(backlog);
        }
    }

    @Override
    public void evict(Backlog backlog) {
        var queue = queue(backlog);
        while (backlog.hasWaiting() && hasRoom(backlog) && turn.isFirstAt(queue)) {
            backlog.spoolFirst(queue);
        }
        if (backlog.hasWaiting()) {
            turn.queueAt(queue);
        } else {
            turn.leave();
        }
    }

    @Override
    public void forceSpool(Backlog backlog) {
        while (backlog.hasWaiting() && queue(backlog).takesLastMessages()) {
            backlog.spoolFirst(queue(backlog));
        }
    }

    @Override
    public void release(Backlog backlog) {
        turn.leave();
        queue(backlog).countDropped(backlog.giveUp());
    }

    private SpoolQueue queue(Backlog backlog) {
        return queues.of(backlog.directors());
    }
}
