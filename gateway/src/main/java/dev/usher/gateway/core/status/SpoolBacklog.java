package dev.usher.gateway.core.status;

import dev.usher.gateway.core.model.ListenerName;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// The content and state of one spool, as operators see it. The components that [SpoolStatus] has too are
/// described there.
///
/// @param sizeBytes the spool's size limit; 0 if that is not known
/// @param secondsToEmpty the estimated time until the backlog is gone; null unless a running gateway sees it
///     shrink
public record SpoolBacklog(
        ListenerName listener,
        String protocol,
        String folder,
        State state,
        long messages,
        long bytes,
        long sizeBytes,
        @Nullable Instant oldestArrival,
        @Nullable Long secondsToEmpty,
        @Nullable String fault,
        long aside,
        long asideBytes) {

    /// The overall state of a spool. If several constants apply, the spool has the first of them.
    public enum State {
        ORPHANED,
        FAULTY,
        FULL,
        HOLDING,
        EMPTY
    }

    public static SpoolBacklog of(SpoolStatus status, long sizeBytes, @Nullable Long secondsToEmpty) {
        return new SpoolBacklog(
                status.listener(),
                status.protocol(),
                status.folder(),
                state(status, sizeBytes),
                status.messages(),
                status.bytes(),
                sizeBytes,
                status.oldestArrival(),
                secondsToEmpty,
                status.fault(),
                status.aside(),
                status.asideBytes());
    }

    /// Returns the number of spooled messages that wait for a Director, without those set aside because they
    /// stay refused.
    public long backlog() {
        return messages - aside;
    }

    /// Whether the spool works and has nothing to replay: it is empty, or holds only messages that were set
    /// aside.
    public boolean isIdle() {
        return state == State.EMPTY || state == State.HOLDING && backlog() == 0;
    }

    private static State state(SpoolStatus status, long sizeBytes) {
        if (status.orphaned()) {
            return State.ORPHANED;
        }
        if (status.fault() != null) {
            return State.FAULTY;
        }
        boolean asideGivesWay = status.aside() > 0 && status.asideBytes() >= sizeBytes / SpoolStatus.ASIDE_KEPT_DIVISOR;
        if (sizeBytes > 0 && status.bytes() - (asideGivesWay ? status.asideBytes() : 0) >= sizeBytes) {
            return State.FULL;
        }
        return status.messages() > 0 ? State.HOLDING : State.EMPTY;
    }
}
