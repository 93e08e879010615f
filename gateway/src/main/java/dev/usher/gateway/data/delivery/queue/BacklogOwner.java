package dev.usher.gateway.data.delivery.queue;

import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.data.director.DirectorRuntimeState;
import org.jspecify.annotations.Nullable;

/// Fills a [SyslogBacklog], and is told what that does. *Confined to one event loop.*
public interface BacklogOwner {

    /// Where the messages come from.
    enum Feed {
        CONNECTION,
        DATAGRAMS,
        REPLAYED,
        /// Replayed lines that a Director could misread, together with whatever follows them.
        REPLAYED_ALONE;

        public boolean isReplay() {
            return this == REPLAYED || this == REPLAYED_ALONE;
        }
    }

    default Feed feed() {
        return Feed.CONNECTION;
    }

    /// The Device of all its messages; null if there may be several.
    default @Nullable IpAddress source() {
        return null;
    }

    default BatchOrigins origins() {
        return BatchOrigins.UNKNOWN;
    }

    /// Null for live messages.
    default @Nullable ReplayedQueue replayed() {
        return null;
    }

    /// See [Backlog#isCritical].
    default boolean isCritical() {
        return false;
    }

    /// Whether another backlog has earlier messages of the same sources, which a Director must read first.
    default boolean followsAnother() {
        return false;
    }

    /// Has such messages spooled if they still wait, and returns whether none waits any longer.
    default boolean spoolEarlier() {
        return true;
    }

    /// Whether another backlog waits until a Director has read the messages of this one.
    default boolean isAwaited() {
        return false;
    }

    /// Whether the gateway does not read the Device for now.
    default boolean isPaused() {
        return false;
    }

    /// Whether no more messages are coming for now.
    default boolean rests() {
        return false;
    }

    /// How much the backlog may keep of what a Director seems to have read.
    default long pendingBytesMax() {
        return Long.MAX_VALUE;
    }

    /// Gives the later messages of a harmful source another backlog, and returns false if this one is its own.
    default boolean setApart(IpAddress source) {
        return false;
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
