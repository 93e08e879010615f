package dev.usher.gateway.data.delivery;

import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.data.director.EndpointHealth;
import java.time.Duration;

/// What becomes of the messages of a [Backlog] that no Director takes: they [wait][#WAIT], are [dropped][Drop], go
/// [to the spool][SpoolOverflow], or stay there during a [Replay]. The default methods let them wait. *Confined to one
/// event loop.*
public interface Overflow {
    /// For a sender that is paused when its backlog is full.
    Overflow WAIT = new Overflow() {};

    /// Drops messages that have waited for `timeout`.
    ///
    /// @param timeoutWithoutDirector holds instead while all Directors are known to be down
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

    /// Whether messages are kept on disk for as long as an outage lasts.
    default boolean isDurable() {
        return false;
    }

    /// Whether earlier messages of the backlog's sources are elsewhere, and must be sent first.
    default boolean isBehind(Backlog backlog) {
        return false;
    }

    /// Whether `device` has earlier messages that the spool keeps apart, as Directors refuse or throttle it.
    default boolean wasMoved(Backlog backlog, IpAddress device) {
        return false;
    }

    /// Whether the messages are safer at `endpoint`, which is in rotation, than here.
    default boolean mayUse(Backlog backlog, EndpointHealth endpoint) {
        return true;
    }

    /// Whether it could take waiting messages out of memory now.
    default boolean hasRoom(Backlog backlog) {
        return false;
    }

    /// Whether it keeps messages safer than memory does, so that none may stay in memory alone.
    default boolean protects(Backlog backlog) {
        return false;
    }

    /// The same, but for the moments in which it only has to finish a write.
    default boolean canProtect(Backlog backlog) {
        return false;
    }

    /// Called when messages wait that cannot be sent now.
    default void onHeldUp(Backlog backlog) {}

    /// Called when the backlog sends waiting messages.
    default void onSending() {}

    /// Called when a new message was dropped, as memory had no room.
    default void onRefused(Backlog backlog) {}

    /// The part of the time until [#expire] drops the waiting messages that has passed.
    default double usedTime(Backlog backlog) {
        return 0;
    }

    /// Called ten times a second while messages wait.
    default void expire(Backlog backlog) {}

    /// Takes waiting messages out of memory, as far as it has room.
    default void evict(Backlog backlog) {}

    /// The same beyond its limits, as the messages would be lost otherwise.
    default void rescue(Backlog backlog) {}

    /// Empties the backlog, and counts what is lost by that.
    default void release(Backlog backlog) {
        backlog.giveUp();
    }
}
