package dev.usher.gateway.data.delivery;

import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.data.director.EndpointHealth;
import java.time.Duration;

/// Decides what becomes of the messages of a [Backlog] that no Director takes: they [wait][#WAIT], are [dropped][Drop],
/// go [to the spool][SpoolOverflow], or stay in the spool during a [Replay]. The default methods let them wait.
/// *Confined to one event loop.*
public interface Overflow {
    /// The overflow that lets messages wait in memory. It is for a sender that is paused when its backlog is full.
    Overflow WAIT = new Overflow() {};

    /// Drops messages that have waited for `timeout`.
    ///
    /// @param timeoutWithoutDirector the timeout that applies instead while all Directors are known to be down
    record Drop(Duration timeout, Duration timeoutWithoutDirector) implements Overflow {
        @Override
        public void onHeldUp(Backlog backlog) {
            var directors = backlog.directors();
            if (backlog.blockedNanos() >= timeoutWithoutDirector.toNanos()
                    && directors.selectable().isEmpty()
                    && !directors.hasUnchecked()) {
                backlog.giveUpAfter(timeoutWithoutDirector);
            }
        }

        @Override
        public double usedTime(Backlog backlog) {
            return (double) backlog.blockedNanos() / timeout.toNanos();
        }

        @Override
        public void expire(Backlog backlog) {
            if (backlog.blockedNanos() >= timeout.toNanos()) {
                backlog.giveUpAfter(timeout);
            }
        }
    }

    /// Lets messages wait in memory for as long as a Director can still come. They are dropped after `timeout` only if
    /// their listener ends or their cluster has been deleted.
    record Keep(Duration timeout) implements Overflow {
        @Override
        public void expire(Backlog backlog) {
            if (backlog.blockedNanos() >= timeout.toNanos()
                    && (backlog.isClosing() || backlog.directors().isClusterGone())) {
                backlog.giveUpAfter(timeout);
            }
        }
    }

    /// Whether messages are kept on disk for as long as an outage lasts.
    default boolean isDurable() {
        return false;
    }

    /// Whether the backlog must hold its messages back, because earlier messages of its sources must be sent
    /// first. Those are in the spool or wait for room there, or a replay that begins again is about to read
    /// them anew.
    default boolean isBehind(Backlog backlog) {
        return false;
    }

    /// Whether the spool holds earlier messages of `device` in a side queue, to which they were moved because
    /// Directors refuse or throttle that Device.
    default boolean wasMoved(Backlog backlog, IpAddress device) {
        return false;
    }

    /// Whether the backlog may send to `endpoint`, which is in rotation. False if the messages are safer with this
    /// overflow, as in the spool, than at that Director.
    default boolean mayUse(Backlog backlog, EndpointHealth endpoint) {
        return true;
    }

    /// Whether this overflow could take waiting messages out of memory now.
    default boolean hasRoom(Backlog backlog) {
        return false;
    }

    /// Whether this overflow can now store messages more safely than memory does. If so, no message should stay for
    /// long in memory alone.
    default boolean protects(Backlog backlog) {
        return false;
    }

    /// Whether this overflow can store messages more safely than memory does. Unlike [#protects], the result stays
    /// true while the spool only has to finish a write first.
    default boolean canProtect(Backlog backlog) {
        return false;
    }

    /// Called when messages wait that cannot be sent now.
    default void onHeldUp(Backlog backlog) {}

    /// Called when a backlog for TCP or OTLP has given a waiting batch to a transfer. Backlogs that send by UDP
    /// do not call it.
    default void onSending() {}

    /// Called when a new message was dropped, as memory had no room.
    default void onRefused(Backlog backlog) {}

    /// Returns the elapsed fraction of the timeout after which a [Drop] gives up the waiting messages; 0 for
    /// every other kind of overflow.
    default double usedTime(Backlog backlog) {
        return 0;
    }

    /// Gives up the messages that have waited too long, if this overflow has a time limit. It is called ten times a
    /// second while messages wait.
    default void expire(Backlog backlog) {}

    /// Moves waiting messages from memory to the spool, as far as the spool has room. Does nothing without a spool.
    default void evict(Backlog backlog) {}

    /// Moves waiting messages from memory to the spool even beyond the spool's size, because they would be lost
    /// otherwise. Does nothing without a spool, or while the disk takes no writes or is nearly full.
    default void forceSpool(Backlog backlog) {}

    /// Removes all waiting messages from a backlog that ends. They count as lost, except in a replay, whose
    /// messages are still in the spool.
    default void release(Backlog backlog) {
        backlog.giveUp();
    }
}
