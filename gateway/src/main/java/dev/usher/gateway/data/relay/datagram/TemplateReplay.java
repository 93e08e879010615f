package dev.usher.gateway.data.relay.datagram;

import dev.usher.gateway.data.relay.flow.TemplateCache;

/// Sends an exporter's templates ahead of its data: to each new Director, and from time to time to the same one, which
/// may have been restarted unnoticed.
///
/// The cache learns from datagrams as they leave the queue, so it always has the templates that hold for the first one
/// that waits. *Confined to one event loop.*
final class TemplateReplay {
    final TemplateCache cache;

    private final DatagramRelayContext context;
    /// What precedes each datagram of the exporter.
    private final byte[] prefix;
    private final DatagramQueue unsent = new DatagramQueue();
    private boolean due;
    private long lastNanos;

    TemplateReplay(DatagramRelayContext context, byte[] prefix) {
        this.context = context;
        this.prefix = prefix;
        this.cache = new TemplateCache(context.settings.flows(), context.counters);
    }

    /// Has the templates sent before the next datagram.
    void request() {
        due = true;
    }

    void learnFromFirst(DatagramQueue queue) {
        cache.learn(queue.bytes(), queue.bytes().readerIndex() + prefix.length, queue.length(0) - prefix.length);
    }

    /// Sends the templates if they are due.
    ///
    /// @param waiting not empty
    /// @return whether `waiting` may follow now
    boolean send(DirectorSocket socket, DatagramQueue waiting) {
        if (due
                || context.nowNanos - lastNanos
                        >= context.settings.flows().refresh().toNanos()) {
            due = false;
            lastNanos = context.nowNanos;
            unsent.clear();
            cache.replay(waiting.bytes(), waiting.bytes().readerIndex() + prefix.length, datagram -> {
                int length = prefix.length + datagram.readableBytes();
                if (length <= DatagramWriter.DATAGRAM_BYTES_MAX) {
                    unsent.append(length).writeBytes(prefix).writeBytes(datagram);
                }
            });
        }
        while (!unsent.isEmpty() && socket.isWritable()) {
            int sent = socket.write(unsent);
            if (sent == DirectorSocket.REJECTED) {
                request();
                unsent.clear();
            }
            for (int i = 0; i < sent; i++) {
                unsent.removeFirst();
            }
        }
        unsent.trim();
        return unsent.isEmpty();
    }
}
