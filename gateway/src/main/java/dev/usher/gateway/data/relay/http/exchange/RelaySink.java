package dev.usher.gateway.data.relay.http.exchange;

import io.netty.buffer.ByteBuf;
import java.util.Objects;

/// A connection, or a stream of one, to which bytes are relayed.
public interface RelaySink {

    /// Reads `count` bytes from `in`. They may be sent later, at the latest with [#flush()].
    void write(ByteBuf in, int count);

    /// Sends everything that was written.
    void flush();

    /// Half-closes it after everything that was written: the receiver sees the end of its input.
    void endOutput();

    /// Whether a piece may wait for a slow peer as a slice, which keeps the whole buffer that it arrived in but is
    /// counted by its own length.
    static boolean mayKeepSlice(ByteBuf in, int count) {
        return 4L * count >= Objects.requireNonNullElse(in.unwrap(), in).capacity();
    }
}
