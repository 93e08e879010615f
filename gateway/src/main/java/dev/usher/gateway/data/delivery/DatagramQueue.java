package dev.usher.gateway.data.delivery;

import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.data.delivery.spool.SpoolBatch;
import dev.usher.gateway.data.delivery.spool.SpoolBatch.Kind;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.buffer.UnpooledHeapByteBuf;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Datagrams in the order of their arrival, one after the other in a single array on the heap. Its owner limits it.
/// *Confined to one event loop.*
public final class DatagramQueue {
    /// Counted for each datagram, so that empty ones fill a queue too.
    public static final int OVERHEAD_BYTES = 16;

    private static final int BATCH_BYTES = 64 << 10;
    private static final int[] NO_LENGTHS = {};
    private static final DatagramSource[] NO_SOURCES = {};
    private static final long[] NO_SENDERS = {};

    /// Null if the datagrams are sent as they are.
    public final @Nullable Rewriter rewriter;

    private final ByteBuf bytes = new UnpooledHeapByteBuf(UnpooledByteBufAllocator.DEFAULT, 0, Integer.MAX_VALUE);
    private int[] lengths = NO_LENGTHS;
    private DatagramSource[] sources = NO_SOURCES;

    /// The two halves of each sender's address, if sources share the queue. They are no objects, as they may be forged.
    private long[] senders = NO_SENDERS;

    private int head;
    private int tail;

    /// Changes the copy of a datagram that goes to the kernel, so that the queue keeps it as it was received.
    public interface Rewriter {
        void rewrite(ByteBuffer copy, int start);
    }

    public DatagramQueue(@Nullable Rewriter rewriter) {
        this.rewriter = rewriter;
    }

    /// The first datagram begins at the reader index.
    public ByteBuf bytes() {
        return bytes;
    }

    public int size() {
        return tail - head;
    }

    public boolean isEmpty() {
        return tail == head;
    }

    public int usedBytes() {
        return bytes.readableBytes() + size() * OVERHEAD_BYTES;
    }

    public int length(int index) {
        return lengths[head + index];
    }

    /// Adds a datagram, whose `length` bytes the caller must write to the result.
    public ByteBuf append(int length, DatagramSource source) {
        if (head > size()) {
            System.arraycopy(lengths, head, lengths, 0, size());
            System.arraycopy(sources, head, sources, 0, size());
            if (senders.length > 0) {
                System.arraycopy(senders, 2 * head, senders, 0, 2 * size());
            }
            tail -= head;
            head = 0;
            bytes.discardReadBytes();
        }
        if (tail == lengths.length) {
            lengths = Arrays.copyOf(lengths, Math.max(8, 2 * tail));
            sources = Arrays.copyOf(sources, lengths.length);
        }
        sources[tail] = source;
        lengths[tail++] = length;
        return bytes.ensureWritable(length);
    }

    /// To be called after each [#append], or after none.
    public void noteSender(IpAddress sender) {
        if (senders.length < 2 * lengths.length) {
            senders = Arrays.copyOf(senders, 2 * lengths.length);
        }
        senders[2 * tail - 2] = sender.high();
        senders[2 * tail - 1] = sender.low();
    }

    public IpAddress sender(int index) {
        return new IpAddress(senders[2 * (head + index)], senders[2 * (head + index) + 1]);
    }

    public void removeFirst() {
        bytes.skipBytes(lengths[head++]);
        if (isEmpty()) {
            clear();
        }
    }

    public void clear() {
        head = 0;
        tail = 0;
        bytes.clear();
    }

    /// Gives up its memory if it is empty.
    public void trim() {
        if (isEmpty() && lengths.length > 0) {
            lengths = NO_LENGTHS;
            sources = NO_SOURCES;
            senders = NO_SENDERS;
            bytes.capacity(0);
        }
    }

    public DatagramSource firstSource() {
        return sources[head];
    }

    /// How many of the first `countMax` datagrams make one batch: they have one source, and about 64 KiB at most.
    public int firstBatch(int countMax) {
        int count = 0;
        for (int size = 0;
                count < countMax && size < BATCH_BYTES && Objects.equals(sources[head + count], sources[head]);
                count++) {
            size += Short.BYTES + length(count);
        }
        return count;
    }

    /// @param count at most that of [#firstBatch]
    public SpoolBatch copyFirst(int count, long arrivalMillis) {
        var source = firstSource();
        int prefix = source.prefixBytes();
        int size = 0;
        for (int i = 0; i < count; i++) {
            size += Short.BYTES + length(i) - prefix;
        }
        var payload = ByteBuffer.allocate(size);
        int start = bytes.arrayOffset() + bytes.readerIndex();
        for (int i = 0; i < count; i++) {
            payload.putChar((char) (length(i) - prefix)).put(bytes.array(), start + prefix, length(i) - prefix);
            start += length(i);
        }
        return new SpoolBatch(
                source.origin(), Kind.DATAGRAMS, arrivalMillis, source.sentBefore(), count, payload.flip());
    }
}
