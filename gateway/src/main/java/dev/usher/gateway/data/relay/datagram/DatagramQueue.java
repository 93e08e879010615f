package dev.usher.gateway.data.relay.datagram;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.buffer.UnpooledHeapByteBuf;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// Datagrams in the order of their arrival, one after the other in a single array on the heap. Its owner limits it.
/// *Confined to one event loop.*
final class DatagramQueue {
    /// Counted for each datagram, so that empty ones fill a queue too.
    static final int OVERHEAD_BYTES = 16;

    private static final int[] NO_LENGTHS = {};

    /// Null if the datagrams are sent as they are.
    final DatagramWriter.@Nullable Rewriter rewriter;

    private final ByteBuf bytes = new UnpooledHeapByteBuf(UnpooledByteBufAllocator.DEFAULT, 0, Integer.MAX_VALUE);
    private int[] lengths = NO_LENGTHS;
    private int head;
    private int tail;

    DatagramQueue(DatagramWriter.@Nullable Rewriter rewriter) {
        this.rewriter = rewriter;
    }

    /// The first datagram begins at the reader index.
    ByteBuf bytes() {
        return bytes;
    }

    int size() {
        return tail - head;
    }

    boolean isEmpty() {
        return tail == head;
    }

    int usedBytes() {
        return bytes.readableBytes() + size() * OVERHEAD_BYTES;
    }

    int length(int index) {
        return lengths[head + index];
    }

    /// Adds a datagram, whose `length` bytes the caller must write to the result.
    ByteBuf append(int length) {
        if (head > size()) {
            System.arraycopy(lengths, head, lengths, 0, size());
            tail -= head;
            head = 0;
            bytes.discardReadBytes();
        }
        if (tail == lengths.length) {
            lengths = Arrays.copyOf(lengths, Math.max(8, 2 * tail));
        }
        lengths[tail++] = length;
        return bytes.ensureWritable(length);
    }

    void removeFirst() {
        bytes.skipBytes(lengths[head++]);
        if (isEmpty()) {
            clear();
        }
    }

    void clear() {
        head = 0;
        tail = 0;
        bytes.clear();
    }

    /// Gives up its memory if it is empty.
    void trim() {
        if (isEmpty() && lengths.length > 0) {
            lengths = NO_LENGTHS;
            bytes.capacity(0);
        }
    }
}
