package dev.usher.gateway.core.status;

import dev.usher.gateway.core.model.ListenerName;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// What a spool holds, as operators see it. [SpoolStatus] describes the components that it has too.
///
/// @param secondsToEmpty null unless a running gateway sees the backlog shrink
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
        @Nullable String fault) {

    /// The first that applies.
    public enum State {
        FAULTY,
        ORPHANED,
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
                status.fault());
    }

    private static State state(SpoolStatus status, long sizeBytes) {
        if (status.fault() != null) {
            return State.FAULTY;
        }
        if (status.orphaned()) {
            return State.ORPHANED;
        }
        if (status.bytes() >= sizeBytes) {
            return State.FULL;
        }
        return status.messages() > 0 ? State.HOLDING : State.EMPTY;
    }
}
