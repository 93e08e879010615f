package dev.usher.gateway.data.delivery.udp;

import java.util.concurrent.atomic.AtomicLong;

/// A part of the heap that the waiting datagrams of all UDP sockets share. *Thread-safe.*
final class DatagramHeapBudget {
    /// For originals. Their arrays grow by doubling, so they may take twice as much.
    static final DatagramHeapBudget WAITING =
            new DatagramHeapBudget(Runtime.getRuntime().maxMemory() / 8);
    /// For copies that wait, so that a stuck copy takes no room from originals.
    static final DatagramHeapBudget COPIES =
            new DatagramHeapBudget(Runtime.getRuntime().maxMemory() / 32);

    /// Each socket may use this much, whatever the others hold: two of the largest datagrams.
    static final int RESERVED_BYTES = 128 << 10;

    private final AtomicLong freeBytes;

    DatagramHeapBudget(long bytes) {
        this.freeBytes = new AtomicLong(bytes);
    }

    /// What one socket uses. *Confined to one event loop.*
    final class Share {
        private long takenBytes;

        /// Counts in steps, so that event loops seldom write the shared counter.
        void setUsed(long bytes) {
            long rounded = bytes - bytes % RESERVED_BYTES;
            if (rounded != takenBytes) {
                freeBytes.addAndGet(takenBytes - rounded);
                takenBytes = rounded;
            }
        }

        /// How much of `wantedBytes` the socket may use now, including what it does use.
        long limit(long wantedBytes) {
            return Math.min(wantedBytes, Math.max(RESERVED_BYTES, takenBytes + freeBytes.get()));
        }
    }
}
