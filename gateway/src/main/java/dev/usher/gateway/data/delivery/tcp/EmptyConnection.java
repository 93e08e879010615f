package dev.usher.gateway.data.delivery.tcp;

import org.jspecify.annotations.Nullable;

/// A monitor or a question, as its [CloseMachine] knows it. *Guarded by the owner of that machine.*
final class EmptyConnection {
    final long openedNanos;
    final boolean isMonitor;

    @Nullable
    Long connectedNanos;

    /// How long a question has waited, or a monitor has outlived an answer, without the gateway's own pauses.
    long waitedNanos;

    /// By how much the gateway's ticks have come late while a question waited.
    long pausedNanos;

    EmptyConnection(long openedNanos, boolean isMonitor) {
        this.openedNanos = openedNanos;
        this.isMonitor = isMonitor;
    }
}
