package dev.usher.gateway.data.loop;

import dev.usher.foundation.time.Ticker;
import dev.usher.gateway.data.relay.http.exchange.BodyCopyBudget;
import dev.usher.gateway.data.relay.http.message.UnfinishedInputBudget;
import dev.usher.gateway.data.relay.otlp.MemoryAllowance;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/// Reports whether buffer memory is scarce, so that new connections and requests are rejected before
/// running exchanges fail.
///
/// It is scarce while more than half of it holds bytes that a peer has not yet read, and for a second after
/// a buffer could not be allocated. *Thread-safe:* checked for every request, at the cost of one volatile
/// read.
public final class BufferMemoryMonitor {

    private static final long RECOVERY_NANOS = Duration.ofSeconds(1).toNanos();

    /// What one connection may always hold.
    private static final int HELD_BYTES_MIN = 256 * 1024;

    private static final int HELD_BYTES_MAX = 8 * 1024 * 1024;
    private static final int HELD_SHARE = 64;
    private static final int BODY_COPY_SHARE = 8;
    private static final int UNFINISHED_INPUT_SHARE = 32;

    /// The decoders of exports share this part of the heap, and those of copies half as much.
    private static final int HEAP_SHARE = 6;

    /// Enough for one decoder with the largest window.
    private static final long HEAP_BYTES_MIN = 9 << 20;

    final BodyCopyBudget bodyCopies;
    final UnfinishedInputBudget unfinishedInput;

    /// The trace exports in work count as pending bytes, and stop short of making memory scarce for other requests.
    public final MemoryAllowance exports;

    /// The exports that are copies take the memory of copies.
    final MemoryAllowance copiedExports = new MemoryAllowance() {
        @Override
        public boolean tryTake(int bytes) {
            boolean granted = hasRoomForCopies(bytes);
            addCopyBytes(granted ? bytes : 0);
            return granted;
        }

        @Override
        public void release(int bytes) {
            addCopyBytes(-bytes);
        }

        @Override
        public MemoryAllowance heap() {
            return heapOfCopies;
        }
    };

    private final MemoryAllowance heapOfCopies;
    private final long limitBytes;
    private final int heldBytesNormally;
    private final Ticker ticker;
    private final AtomicLong pendingBytes = new AtomicLong();
    private final AtomicLong copyBytes = new AtomicLong();
    private volatile boolean scarce;
    private volatile long lastFailureNanos;
    private volatile boolean allocationFailed;
    private volatile boolean plentiful = true;
    private volatile @Nullable Long lastShortageNanos;

    /// @param availableBytes limit of all buffer memory
    BufferMemoryMonitor(long availableBytes, Ticker ticker) {
        this.limitBytes = availableBytes / 2;
        this.heldBytesNormally = Math.clamp(availableBytes / HELD_SHARE, HELD_BYTES_MIN, HELD_BYTES_MAX);
        this.ticker = ticker;
        this.unfinishedInput = new UnfinishedInputBudget(availableBytes / UNFINISHED_INPUT_SHARE);
        this.bodyCopies = new BodyCopyBudget(availableBytes / BODY_COPY_SHARE, this::plentiful);
        long heapBytes = Math.max(HEAP_BYTES_MIN, Runtime.getRuntime().maxMemory() / HEAP_SHARE);
        var heap = new SharedAllowance(new AtomicLong(), heapBytes, this::onShortage, null);
        this.exports = new SharedAllowance(pendingBytes, limitBytes / 4 * 3, this::onShortage, heap);
        this.heapOfCopies =
                new SharedAllowance(new AtomicLong(), Math.max(HEAP_BYTES_MIN, heapBytes / 2), () -> {}, null);
    }

    /// Whether memory was scarce, or an export was refused for lack of it, within that time.
    public boolean wasShortWithin(Duration time) {
        var last = lastShortageNanos;
        return last != null && ticker.nanos() - last < time.toNanos();
    }

    private void onShortage() {
        lastShortageNanos = ticker.nanos();
    }

    public boolean scarce() {
        return scarce;
    }

    /// Whether more than three eighths of the memory hold bytes that wait.
    public boolean nearlyScarce() {
        return scarce || pendingBytes.get() > limitBytes / 4 * 3;
    }

    /// Whether less than a quarter of the memory holds bytes that wait.
    public boolean plentiful() {
        return plentiful;
    }

    /// The bytes that wait, as a part of those at which memory is no longer [#plentiful].
    public double fill() {
        return plentiful ? 2.0 * pendingBytes.get() / limitBytes : 1;
    }

    /// How many bytes of one connection may wait for slow Directors: much less once all connections together hold a
    /// quarter of the memory.
    public int heldBytesMax() {
        return plentiful ? heldBytesNormally : HELD_BYTES_MIN;
    }

    /// The queues of `copy_to` share an eighth of the memory. It never counts as pending, which would slow others.
    public boolean hasRoomForCopies(long bytes) {
        return plentiful && copyBytes.get() + bytes <= limitBytes / 4;
    }

    public void addCopyBytes(long change) {
        copyBytes.addAndGet(change);
    }

    void onAllocationFailure() {
        lastFailureNanos = ticker.nanos();
        allocationFailed = true;
        scarce = true;
    }

    /// Adds the change of the bytes pending on one event loop. Called ten times a second by each, and for each batch
    /// of syslog messages.
    public void addPendingBytes(long change) {
        long total = pendingBytes.addAndGet(change);
        if (allocationFailed && ticker.nanos() - lastFailureNanos >= RECOVERY_NANOS) {
            allocationFailed = false;
        }
        scarce = allocationFailed || total > limitBytes;
        plentiful = !scarce && total < limitBytes / 2;
        if (scarce) {
            onShortage();
        }
    }
}
