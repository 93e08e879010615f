package dev.usher.gateway.data.delivery;

/// Is shown each [Backlog] in which messages wait.
public interface BacklogGauge {
    /// @param fill the used part of its room or of its time; at 1 messages are dropped, or their sender is paused
    void onWaiting(Backlog backlog, double fill);
}
