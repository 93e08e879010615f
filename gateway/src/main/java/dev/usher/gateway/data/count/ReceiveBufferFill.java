package dev.usher.gateway.data.count;

import java.util.concurrent.atomic.AtomicLong;

/// Measures how soon a UDP listener's receive buffers would be half full if nothing read them. Whatever overflows
/// a buffer contains such a half, so a pause that is shorter than all of them would have cost no datagram.
/// *Thread-safe:* one atomic minimum.
public final class ReceiveBufferFill {

    /// About what the kernel counts for a datagram beside its bytes, which it rounds up to a power of two.
    private static final int OVERHEAD_BYTES = 1024;

    private final AtomicLong shortestNanos = new AtomicLong(Long.MAX_VALUE);

    /// The shortest time since the last call; `Long.MAX_VALUE` if no socket has received that much.
    public long takeShortestNanos() {
        return shortestNanos.getAndSet(Long.MAX_VALUE);
    }

    /// @param grantedBytes of which Linux holds twice as many
    public SocketFill ofSocket(int grantedBytes, long nowNanos) {
        return new SocketFill(grantedBytes, nowNanos);
    }

    /// *Confined to one event loop.*
    public final class SocketFill {
        private final int grantedBytes;
        private long startNanos;
        private int bytes;

        private SocketFill(int grantedBytes, long nowNanos) {
            this.grantedBytes = grantedBytes;
            this.startNanos = nowNanos;
        }

        public void onDatagram(int length, long nowNanos) {
            bytes += OVERHEAD_BYTES + 2 * length;
            if (bytes >= grantedBytes) {
                shortestNanos.accumulateAndGet(nowNanos - startNanos, Math::min);
                startNanos = nowNanos;
                bytes = 0;
            }
        }
    }
}
