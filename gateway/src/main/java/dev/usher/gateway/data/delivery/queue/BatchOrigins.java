package dev.usher.gateway.data.delivery.queue;

import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.data.delivery.spool.SpoolBatch;
import dev.usher.gateway.data.delivery.spool.SpoolBatch.Kind;
import dev.usher.gateway.data.delivery.spool.SpoolOrigin;
import io.netty.buffer.ByteBuf;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/// Says who has sent the messages in the batches of a [MessageQueue], and so what the spool stores of them. *Confined
/// to one event loop.*
public interface BatchOrigins {
    /// For messages that never enter the spool.
    BatchOrigins UNKNOWN = (_, _) -> {
        throw new IllegalStateException("origin of a batch: none (expected: one for each batch that is spooled)");
    };

    /// A batch that leaves memory.
    ///
    /// @param notesStart the index in `bytes` of what [#note] has written last
    record Spilled(
            ByteBuf bytes,
            int notesStart,
            int messages,
            Kind kind,
            boolean sentBefore,
            long arrivalMillis,
            SpoolBatch.@Nullable Export export) {}

    static BatchOrigins ofConnection(SpoolOrigin origin) {
        return (batch, queue) -> queue.accept(
                new SpoolBatch(
                        origin,
                        batch.kind,
                        batch.arrivalMillis,
                        batch.sentBefore,
                        batch.messages,
                        batch.bytes.nioBuffer().slice(),
                        batch.export),
                batch.bytes::release);
    }

    /// Gives `queue` the spool's form of `batch`, with what releases its bytes.
    void spool(Spilled batch, BiConsumer<SpoolBatch, Runnable> queue);

    /// How many bytes [#note] needs.
    default int noteBytes() {
        return 0;
    }

    /// Writes the origin of the next message to `bytes`. The notes fill a batch from its end.
    default void note(ByteBuf bytes, int index) {}

    /// The source that [#note] has written; null if all messages have the same source.
    default @Nullable IpAddress sourceAt(ByteBuf bytes, int index) {
        return null;
    }
}
