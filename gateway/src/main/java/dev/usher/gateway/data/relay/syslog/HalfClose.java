package dev.usher.gateway.data.relay.syslog;

import java.time.Duration;

/// The time limits for reading a Device after the gateway has half-closed its connection. *Immutable.*
///
/// @param startNanos when the gateway half-closed the connection, by the relay's clock, like the other times
record HalfClose(long startNanos) {
    /// How long before the deadline of a stop the relay gives up waiting for the rest of a message, so that there
    /// is time to deliver its beginning.
    static final Duration DELIVERY_TIME = Duration.ofSeconds(2);

    /// The connection ends when the Device is silent for this long between two messages.
    private static final long SILENCE_NANOS = Duration.ofSeconds(2).toNanos();

    /// The time after the half-close from which the Device is read even if the queue is full, so that what is lost
    /// is counted.
    private static final long UNPAUSED_NANOS = Duration.ofSeconds(4).toNanos();

    /// The time after the half-close from which the Device may begin no further message.
    private static final long NANOS_MAX = Duration.ofSeconds(5).toNanos();

    /// A message that arrives this long after the half-close was written when the Device could have noticed it.
    private static final long CROSSING_NANOS = Duration.ofMillis(500).toNanos();

    /// Whether a Device whose last message arrived at `lastMessageNanos` has written on after the half-close.
    boolean wasIgnored(long lastMessageNanos) {
        return lastMessageNanos - startNanos >= CROSSING_NANOS;
    }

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
