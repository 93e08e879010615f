package dev.usher.gateway.data.delivery;

import org.jspecify.annotations.Nullable;

/// A witness or a question, as its [CloseMachine] knows it. *Guarded by the owner of that machine.*
final class EmptyConnection {
    final long openedNanos;
    final boolean isWitness;

    @Nullable
    Long connectedNanos;

    /// How long a question has waited, or a witness has outlived an answer, without the gateway's own pauses.
    long waitedNanos;

    /// By how much the gateway's ticks have come late while a question waited.
    long pausedNanos;

    EmptyConnection(long openedNanos, boolean isWitness) {
        this.openedNanos = openedNanos;
        this.isWitness = isWitness;
    }
}
