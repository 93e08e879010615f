package dev.usher.gateway.data.relay.syslog;

import java.time.Duration;

/// For how long a Device is still read after the gateway has half-closed its connection. *Immutable.*
///
/// @param startNanos by the relay's clock, like the other times
record HalfClose(long startNanos) {
    /// The end of a stop is left for delivering the beginning of a message whose rest has not come.
    static final Duration DELIVERY_TIME = Duration.ofSeconds(2);

    /// The connection ends when the Device is silent for this long between two messages.
    private static final long SILENCE_NANOS = Duration.ofSeconds(2).toNanos();

    /// From then on it is read even if the queue is full, so that what is lost is counted.
    private static final long UNPAUSED_NANOS = Duration.ofSeconds(4).toNanos();

    /// From then on the Device may begin no message.
    private static final long NANOS_MAX = Duration.ofSeconds(5).toNanos();

    static boolean isSilence(long silentNanos) {
        return silentNanos >= SILENCE_NANOS;
    }

    boolean isUnpaused(long nanos) {
        return nanos - startNanos >= UNPAUSED_NANOS;
    }

    boolean isOver(long nanos) {
        return nanos - startNanos >= NANOS_MAX;
    }
}
