package dev.usher.gateway.data.delivery.replay;

import dev.usher.gateway.data.delivery.queue.MessageBatch;
import dev.usher.gateway.data.delivery.queue.MessageQueue;
import dev.usher.gateway.data.delivery.queue.MessageShape;
import dev.usher.gateway.data.delivery.spool.SpoolBatch;
import io.netty.buffer.Unpooled;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Holds the last batch of a replayed backlog back for further lines of a [SpooledEvent]. *Confined to one event loop.*
final class HeldEvent {

    /// How long an event is held back in all.
    private static final long NANOS_MAX = Duration.ofSeconds(5).toNanos();

    private @Nullable MessageBatch batch;
    private boolean wasHeld;

    static boolean beginsEvent(SpoolBatch batch) {
        var in = Unpooled.wrappedBuffer(batch.payload());
        int start = batch.kind() == SpoolBatch.Kind.OCTET_COUNTED ? in.bytesBefore((byte) ' ') + 1 : 0;
        return batch.kind() != SpoolBatch.Kind.DATAGRAMS
                && MessageShape.of(in, start, in.writerIndex() - start).hasPriority();
    }

    /// Gathers the lines of an event in one batch, which no change of connections divides.
    ///
    /// @param write appends them to `queue`
    void hold(MessageQueue queue, Runnable write) {
        var last = queue.lastUnwritten();
        if (batch == null && last != null) {
            last.messagesMax = 0;
        }
        release();
        queue.continuesEvent = true;
        write.run();
        queue.continuesEvent = false;
        batch = Objects.requireNonNull(queue.lastUnwritten());
        batch.held = true;
        wasHeld = true;
    }

    boolean isHeld() {
        return batch != null;
    }

    /// Whether it has held any event.
    boolean wasHeld() {
        return wasHeld;
    }

    boolean isOverdue(long nowNanos) {
        return batch != null && nowNanos - batch.arrivalNanos >= NANOS_MAX;
    }

    /// Returns whether it had one.
    boolean release() {
        if (batch == null) {
            return false;
        }
        batch.held = false;
        batch = null;
        return true;
    }
}
