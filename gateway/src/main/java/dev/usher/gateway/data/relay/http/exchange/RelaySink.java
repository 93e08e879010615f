package dev.usher.gateway.data.relay.http.exchange;

import io.netty.buffer.ByteBuf;

/// A connection, or a stream of one, to which bytes are relayed.
public interface RelaySink {

    /// Reads `count` bytes from `in`. They may be sent later, at the latest with [#flush()].
    void write(ByteBuf in, int count);

    /// Sends everything that was written.
    void flush();

    /// Half-closes it after everything that was written: the receiver sees the end of its input.
    void endOutput();
}
