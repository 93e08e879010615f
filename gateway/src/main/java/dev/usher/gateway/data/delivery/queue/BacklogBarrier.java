package dev.usher.gateway.data.delivery.queue;

import dev.usher.gateway.data.delivery.spool.SpoolBatch;
import dev.usher.gateway.data.delivery.spool.SpoolQueue;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Holds back the replay of a backlog's later messages, while a Director has yet to read its earlier ones. *Confined to
/// one event loop.*
final class BacklogBarrier {
    private SpoolQueue.@Nullable Barrier barrier;

    private boolean hasReturnedBatches;

    boolean isSet() {
        return barrier != null;
    }

    void set(SpoolQueue spool) {
        barrier = spool.new Barrier();
        hasReturnedBatches = false;
    }

    void onSpooling(MessageQueue.History batch) {
        hasReturnedBatches |= batch != MessageQueue.History.NEW;
    }

    /// Whether what lies behind it is earlier than `next`. A spool that fills up takes only some returned batches.
    boolean precedes(MessageQueue.History next) {
        return next == MessageQueue.History.NEW || hasReturnedBatches;
    }

    /// Appends `batch` behind the barrier, if that is set.
    void append(SpoolQueue spool, SpoolBatch batch, Runnable release) {
        if (barrier != null) {
            barrier.add(batch.origin().source());
        }
        spool.append(batch, List.of(), release);
    }

    void lift() {
        if (barrier != null) {
            barrier.lift();
            barrier = null;
        }
    }
}
