package dev.usher.gateway.data.relay.syslog;

import dev.usher.gateway.data.state.EndpointHealth;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/// Says when a [SyslogForwarder] may write messages with which two connections have broken.
///
/// Directors that die one after another break connections too, and one that hangs takes messages until it dies. So
/// suspect messages go only to a Director that has just shown that it runs, by closing an empty connection at its end.
/// *Confined to one event loop.*
final class MessageTrial {
    /// Before the first trial. A common cause of the failures passes, and Directors that the messages have crashed can
    /// restart before the next gets them.
    private static final long PAUSE_NANOS = Duration.ofSeconds(2).toNanos();

    /// Pauses are this far apart, so that a Device with many bad messages does not fall behind.
    private static final long BETWEEN_PAUSES_NANOS = Duration.ofMinutes(1).toNanos();

    private long pauseStartNanos;
    private @Nullable EndpointHealth running;

    MessageTrial(long nowNanos) {
        this.pauseStartNanos = nowNanos - BETWEEN_PAUSES_NANOS;
    }

    /// Begins a pause if one is due, and returns whether it lasts.
    boolean pauses(long nowNanos) {
        if (nowNanos - pauseStartNanos >= BETWEEN_PAUSES_NANOS) {
            pauseStartNanos = nowNanos;
        }
        return nowNanos - pauseStartNanos < PAUSE_NANOS;
    }

    /// Notes that `endpoint` has answered the end of an empty connection.
    void onAnswered(EndpointHealth endpoint) {
        running = endpoint;
    }

    /// Whether `endpoint` has answered since the previous call. An answer holds for one connection.
    boolean takeAnswer(EndpointHealth endpoint) {
        boolean answered = endpoint.equals(running);
        running = null;
        return answered;
    }
}
