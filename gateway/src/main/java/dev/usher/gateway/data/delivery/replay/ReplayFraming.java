package dev.usher.gateway.data.delivery.replay;

import dev.usher.gateway.data.delivery.queue.MessageQueue;
import dev.usher.gateway.data.delivery.spool.SpoolBatch;

/// How a [SyslogReplay] writes messages for Directors.
public interface ReplayFraming {
    /// @param followingBytes about how much more `queue` is going to get
    void write(SpoolBatch batch, MessageQueue queue, int followingBytes);

    /// Whether a Director could misread `batch`, and with it the messages that follow on the connection.
    boolean mayLookCounted(SpoolBatch batch);
}
