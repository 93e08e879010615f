package dev.usher.gateway.data.delivery;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/// Says when a [SyslogBacklog] leaves a Director before `messages.confirm_timeout` is over: for the spool, if the
/// Director is slow, and for another Director, if it hangs. *Confined to one event loop.*
final class DirectorPatience {
    /// How long a slow Director has to confirm what it got, before that is spooled too.
    private static final long OVERFLOW_CONFIRM_NANOS = Duration.ofSeconds(2).toNanos();

    /// A Director that works closes an empty connection within this time.
    private static final long ANSWER_NANOS = Duration.ofSeconds(1).toNanos();

    private final Backlog backlog;
    private final Overflow overflow;
    private final BacklogOwner owner;

    /// Since when the overflow waits for the end of the connection; null if it does not.
    private @Nullable Long overflowNanos;

    DirectorPatience(Backlog backlog, Overflow overflow, BacklogOwner owner) {
        this.backlog = backlog;
        this.overflow = overflow;
        this.owner = owner;
    }

    /// Notes when the overflow wants the waiting messages, and returns whether it can wait no longer for the
    /// Director to confirm the earlier ones.
    boolean isTooSlow(MessageQueue queue, long nowNanos) {
        if (overflowNanos == null
                && overflow.takesOver(backlog)
                && (backlog.isCritical()
                        || queue.nextHistory() == MessageQueue.History.NEW
                                && owner.pressure() == BacklogOwner.Pressure.FULL)) {
            overflowNanos = nowNanos;
        }
        return overflowNanos != null && (backlog.isCritical() || nowNanos - overflowNanos >= OVERFLOW_CONFIRM_NANOS);
    }

    boolean overflowWaits() {
        return overflowNanos != null;
    }

    void onConnectionEnded() {
        overflowNanos = null;
    }

    /// Whether many sources wait for a Director that has stopped, while another one answers. A `tcp` check does not
    /// notice that, but the [HoldCheck] does: a Director that is only slow still closes empty connections.
    boolean hangs(DirectorConnection connection, long nowNanos) {
        if (!owner.isShared() || !connection.waitsForDirector() || connection.idleNanos(nowNanos) < ANSWER_NANOS) {
            return false;
        }
        var directors = backlog.directors();
        long silenceNanos = backlog.isCritical()
                ? 0
                : directors.healthSettings().silenceTimeout().toNanos();
        long unansweredNanos = connection.endpoint().hold().unansweredNanos(nowNanos);
        return unansweredNanos >= Math.max(ANSWER_NANOS, silenceNanos)
                && directors.selectable().stream()
                        .anyMatch(other -> other.hold().unansweredNanos(nowNanos) < ANSWER_NANOS
                                && other.hold().seemsAliveSince(nowNanos - unansweredNanos));
    }
}
