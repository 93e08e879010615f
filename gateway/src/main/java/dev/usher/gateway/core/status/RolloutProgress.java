package dev.usher.gateway.core.status;

import dev.usher.gateway.core.model.DirectorName;
import org.jspecify.annotations.Nullable;

/// A rollout that runs, or has failed and was not superseded. *Immutable.*
///
/// @param reason why it is paused, waits or has failed; else empty
/// @param changedEpochMillis when it ended, or else when a step last changed its state
/// @param relevantUntilEpochMillis when a failure stops needing an operator; [Long#MAX_VALUE] for never
/// @param step the open one, or the one that failed and was taken back
public record RolloutProgress(
        ClusterUpdateStatus.State state,
        String version,
        int done,
        int total,
        String reason,
        long startedEpochMillis,
        long changedEpochMillis,
        long relevantUntilEpochMillis,
        @Nullable Step step) {
    /// @param text a sentence about what happens while it is open; else why it failed
    public record Step(DirectorName director, boolean open, String text, long sinceEpochMillis) {}
}
