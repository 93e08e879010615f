package dev.usher.gateway.data.delivery;

import dev.usher.gateway.data.state.DirectorRuntimeState;

/// Fills a [SyslogBacklog], and is told what that does. *Confined to one event loop.*
public interface BacklogOwner {
    /// How urgently waiting messages have to leave memory.
    enum Pressure {
        NONE,
        /// The sender is paused, or much of the room is taken.
        FULL,
        /// See [Backlog#isCritical].
        CRITICAL
    }

    TimeoutClock clock();

    default BatchOrigins origins() {
        return BatchOrigins.UNKNOWN;
    }

    default Pressure pressure() {
        return Pressure.NONE;
    }

    /// Whether another backlog has earlier messages of the same sources, which must be sent or spooled first.
    default boolean followsAnother() {
        return false;
    }

    /// Whether other sources wait as well when the backlog waits.
    default boolean isShared() {
        return false;
    }

    /// About the most that it adds before it has the backlog's connection closed.
    default long connectionBytesMax() {
        return Long.MAX_VALUE;
    }

    /// Whether the gateway or the listener ends.
    default boolean isClosing() {
        return false;
    }

    /// Called when messages were written, confirmed or put back.
    default void onQueueChanged() {}

    /// Called when a Director has closed a connection in order.
    default void onClosed() {}

    default void onDirectorChosen(DirectorRuntimeState director) {}

    default void onDirectorFailed(DirectorRuntimeState director, String reason) {}
}
