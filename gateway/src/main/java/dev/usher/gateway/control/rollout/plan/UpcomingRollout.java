package dev.usher.gateway.control.rollout.plan;

/// A rollout that has not started yet. *Immutable.*
///
/// @param reason what it waits for
/// @param dueMillis when it may start; [Long#MAX_VALUE] if not before an operator does something
public record UpcomingRollout(RolloutRequest request, String reason, long dueMillis) {
    public boolean startsByItself() {
        return dueMillis != Long.MAX_VALUE;
    }
}
