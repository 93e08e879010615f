package dev.usher.gateway.data.relay.http.message;

import java.util.concurrent.atomic.AtomicLong;

/// Limits the memory that the connections of the gateway hold for TLS handshakes and request heads that are not
/// complete. Anybody can send those, so they must be refused long before memory is scarce for all. *Thread-safe,*
/// though each share is confined to its event loop.
public final class UnfinishedInputBudget {
    public static final String EXHAUSTED = "too many large handshakes or request heads are unfinished";

    /// A buffer of this size is never refused; the listener's limit of connections bounds these.
    private static final int FREE_BYTES = 4096;

    private final long bytesMax;
    private final AtomicLong usedBytes = new AtomicLong();

    public UnfinishedInputBudget(long bytesMax) {
        this.bytesMax = bytesMax;
    }

    /// What one connection holds.
    public final class Share {
        private int countedBytes;

        /// False if the budget does not have so many. A connection that is alone always gets them.
        public boolean tryResize(int bytes) {
            int wanted = bytes <= FREE_BYTES ? 0 : bytes;
            if (wanted == countedBytes) {
                return true;
            }
            long others = usedBytes.addAndGet(wanted - countedBytes) - wanted;
            boolean granted = wanted < countedBytes || others == 0 || others + wanted <= bytesMax;
            countedBytes = granted ? wanted : 0;
            usedBytes.addAndGet(countedBytes - wanted);
            return granted;
        }

        public void release() {
            tryResize(0);
        }
    }
}
