package dev.usher.gateway.data.shared;

import dev.usher.gateway.data.relay.exportsplit.MemoryAllowance;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/// A limit of memory that the trace exports of all event loops share, kept in one atomic count. *Thread-safe.*
///
/// @param separateHeap the allowance for heap memory; null if this is itself an allowance of the heap
record SharedAllowance(
        AtomicLong takenBytes,
        long bytesMax,
        Runnable onRefusal,
        @Nullable MemoryAllowance separateHeap) implements MemoryAllowance {

    @Override
    public boolean tryTake(int bytes) {
        return tryTake(bytes, 0);
    }

    @Override
    public boolean tryTake(int bytes, long freeBytesMin) {
        boolean granted = takenBytes.addAndGet(bytes) + freeBytesMin <= bytesMax;
        if (!granted) {
            release(bytes);
            onRefusal.run();
        }
        return granted;
    }

    @Override
    public void release(int bytes) {
        takenBytes.addAndGet(-bytes);
    }

    @Override
    public boolean isShort() {
        return takenBytes.get() > bytesMax / 3;
    }

    @Override
    public MemoryAllowance heap() {
        return separateHeap == null ? this : separateHeap;
    }
}
