package dev.usher.gateway.data.relay.datagram;

import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.data.delivery.DatagramSource;
import io.netty.buffer.ByteBuf;

/// Takes the datagrams of sessions for Directors. *Confined to one event loop.*
interface DatagramSink {
    /// Writes a datagram with what its session adds.
    interface Content {
        void write(ByteBuf datagram, ByteBuf out);
    }

    /// Returns false if there is no room.
    ///
    /// @param length that of what `content` writes
    boolean offer(ByteBuf datagram, int length, DatagramSource source, Content content);

    /// Why datagrams have to wait.
    RejectionCause waitCause();
}
