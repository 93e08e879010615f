package dev.usher.gateway.data.delivery.queue;

import dev.usher.gateway.data.delivery.spool.SpoolOrigin;
import dev.usher.gateway.data.delivery.spool.SpoolQueue;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/// Tells the [SyslogReplay] that a long event ([OpenEvent]) which a backlog has spooled may get further lines. The
/// replay then holds the event back, so those lines follow it into the spool. *Confined to one event loop.*
final class SpooledEvent {

    /// How long the next line is awaited.
    private static final long GAP_NANOS = Duration.ofSeconds(1).toNanos();

    private @Nullable Place place;
    private long spooledNanos;

    private record Place(SpoolQueue spool, SpoolOrigin origin) {}

    boolean isOpen() {
        return place != null;
    }

    /// To be called before a batch is appended to `spool`.
    void keepOpen(SpoolQueue spool, SpoolOrigin origin, long nowNanos) {
        spooledNanos = nowNanos;
        if (place == null || !place.spool.equals(spool)) {
            end();
            place = new Place(spool, origin);
            spool.openEvent(origin);
        }
    }

    /// @param finishing whether `queue` gets no more messages
    void endIfComplete(MessageQueue queue, boolean finishing, long nowNanos) {
        if (place == null) {
            return;
        }
        if (queue.waitingBytes() > 0
                ? !queue.next().continuesEvent
                : finishing || nowNanos - spooledNanos >= GAP_NANOS) {
            end();
        }
    }

    void end() {
        if (place != null) {
            place.spool.endEvent(place.origin);
            place = null;
        }
    }
}
