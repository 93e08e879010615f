package dev.usher.gateway.data.relay.http.message;

import io.netty.buffer.ByteBuf;

/// Receives the body of one message, piece by piece.
public interface BodySink {

    byte[] NO_TRAILER = {};

    /// Discards everything.
    BodySink DISCARDING = new BodySink() {
        @Override
        public void write(ByteBuf in, int count) {
            in.skipBytes(count);
        }

        @Override
        public void end(byte[] trailer) {}
    };

    /// Reads `count` bytes from `in`. They may be sent later, at the latest when the stream is flushed.
    void write(ByteBuf in, int count);

    /// Called after the last byte.
    ///
    /// @param trailer trailer fields, each with its line break
    void end(byte[] trailer);
}
