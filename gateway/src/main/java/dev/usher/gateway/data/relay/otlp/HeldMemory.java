package dev.usher.gateway.data.relay.otlp;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import java.util.ArrayList;
import java.util.List;

/// Buffers and allowance that are given back together. A stage allocates only here, so a stage that is refused halfway
/// has nothing to clean up. *Confined to one event loop.*
final class HeldMemory {
    private final ByteBufAllocator allocator;
    private final MemoryAllowance allowance;
    private final List<ByteBuf> buffers = new ArrayList<>();
    private int takenBytes;
    private int refusedBytes;

    HeldMemory(ByteBufAllocator allocator, MemoryAllowance allowance) {
        this.allocator = allocator;
        this.allowance = allowance;
    }

    /// Takes allowance for memory that a library allocates.
    void reserve(int bytes) throws ExportRefused {
        if (!allowance.tryTake(bytes)) {
            refusedBytes = bytes;
            throw ExportRefused.noMemory(bytes);
        }
        takenBytes += bytes;
    }

    /// What is held, and what the allowance has refused.
    long wantedBytes() {
        return (long) takenBytes + refusedBytes;
    }

    /// A direct buffer that cannot grow.
    ByteBuf allocate(int bytes) throws ExportRefused {
        reserve(bytes);
        try {
            buffers.add(allocator.directBuffer(bytes, bytes));
        } catch (OutOfMemoryError _) {
            // Netty's own limit can be reached before that of the allowance.
            throw ExportRefused.noMemory(bytes);
        }
        return buffers.getLast();
    }

    /// Holds a reference to a buffer for which somebody else has taken the allowance.
    void retain(ByteBuf buffer) {
        buffers.add(buffer.retain());
    }

    /// Joins the buffers, which must be full, and passes them and their allowance to the caller.
    ByteBuf handOver() {
        buffers.forEach(buffer -> buffer.writerIndex(buffer.capacity()));
        var joined = buffers.size() == 1
                ? buffers.getFirst()
                : allocator.compositeDirectBuffer(buffers.size()).addComponents(true, buffers);
        buffers.clear();
        takenBytes = 0;
        return joined;
    }

    /// Gives everything back. The object can then be used again.
    void release() {
        buffers.forEach(ByteBuf::release);
        buffers.clear();
        if (takenBytes > 0) {
            allowance.release(takenBytes);
            takenBytes = 0;
        }
    }
}
