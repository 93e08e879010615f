package dev.usher.gateway.data.delivery.replay;

import dev.usher.foundation.time.Ticker;
import dev.usher.gateway.data.delivery.spool.SpoolQueue;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/// Says when the replay of a shared queue moves its refused Devices to the next one, so that those further back get
/// their tries. Such a pass can write the whole queue anew. *Confined to one event loop.*
final class PassSchedule {
    /// Leaves a search the time to set a message aside.
    private static final long WAIT_NANOS = Duration.ofSeconds(15).toNanos();

    /// While all Devices stay refused, the passes keep to 1 MB a second.
    private static final long NANOS_PER_BYTE = 1000;

    private final SpoolReader reader;
    private final SpoolQueue queue;
    private final Ticker ticker;

    /// Null until the earlier passes have ended.
    private @Nullable Long dueNanos;

    private @Nullable Long acceptedNanos;

    PassSchedule(SpoolReader reader, Ticker ticker) {
        this.reader = reader;
        this.queue = reader.queue;
        this.ticker = ticker;
    }

    void onAccepted() {
        acceptedNanos = ticker.nanos();
    }

    void runPeriodicTasks(boolean hasMoved) {
        if (dueNanos == null && queue.deviceQueues.hasTurn(queue.id)) {
            dueNanos = ticker.nanos() + WAIT_NANOS + queue.bytes() * NANOS_PER_BYTE;
        }
        if (dueNanos != null && hasMoved && isAtEnd()) {
            queue.endsPass = true;
        }
    }

    private boolean isAtEnd() {
        return !reader.isStopped() && !reader.hasUnread();
    }

    /// @param behind whether the Device has moved on before
    boolean allowsMove(boolean behind, boolean hasMoved, boolean finishing) {
        if (finishing) {
            // What has left the queue stays on disk, and would come again, unless the messages before it move.
            return hasMoved || acceptedNanos != null;
        }
        return dueNanos != null && (behind || isDue(dueNanos));
    }

    /// A replay that has delivered messages, and then stalls, waits no longer.
    private boolean isDue(long latestNanos) {
        long nowNanos = ticker.nanos();
        return queue.endsPass
                || nowNanos - latestNanos >= 0
                || acceptedNanos != null && nowNanos - acceptedNanos >= WAIT_NANOS;
    }
}
