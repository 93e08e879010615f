package dev.usher.gateway.data.relay.http;

import static dev.usher.gateway.data.relay.http.ParserChecks.requireEqual;

import io.netty.buffer.AbstractByteBufAllocator;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.UnpooledHeapByteBuf;
import io.netty.channel.embedded.EmbeddedChannel;
import java.util.ArrayList;
import java.util.List;

/// A channel in memory that knows all its buffers, so that a leak fails the very input that causes it.
public final class LeakCheckedChannel extends AbstractByteBufAllocator implements AutoCloseable {

    public final EmbeddedChannel channel = new EmbeddedChannel();
    private final List<ByteBuf> buffers = new ArrayList<>();

    public LeakCheckedChannel() {
        channel.config().setAllocator(this);
    }

    /// A buffer like one that a read returns, with the piece of `bytes` that begins at `start`.
    public ByteBuf piece(byte[] bytes, int start, int pieceBytes) {
        return heapBuffer(pieceBytes + 16).writeBytes(bytes, start, Math.min(pieceBytes, bytes.length - start));
    }

    @Override
    protected ByteBuf newHeapBuffer(int capacity, int capacityMax) {
        buffers.add(new UnpooledHeapByteBuf(this, capacity, capacityMax));
        return buffers.getLast();
    }

    @Override
    protected ByteBuf newDirectBuffer(int capacity, int capacityMax) {
        return newHeapBuffer(capacity, capacityMax);
    }

    @Override
    public boolean isDirectBufferPooled() {
        return false;
    }

    /// Throws what a handler has thrown, and fails if a buffer was not released.
    @Override
    public void close() {
        channel.finishAndReleaseAll();
        for (var buffer : buffers) {
            requireEqual("references to a buffer at the end", buffer.refCnt(), 0);
        }
    }
}
