package dev.usher.gateway.data.director;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/// Notices an endpoint that has room for only some of its exports. A Collector's queue counts requests, so dividing
/// them would lower what it can take. *Thread-safe:* all event loops share it.
public final class ExportOverload {
    /// For so long after a sign of overload, Devices share requests although they are refused.
    public static final long SHARING_NANOS = Duration.ofSeconds(10).toNanos();

    private volatile @Nullable Long sharingEndNanos;
    private volatile @Nullable Long pauseEndNanos;
    private volatile boolean mayHideRejections = true;

    public void onAccepted(boolean mayHide) {
        mayHideRejections = mayHide;
    }

    /// By its last acceptance; true before the first.
    public boolean mayHideRejections() {
        return mayHideRejections;
    }

    /// To be called when it accepts and is unavailable by turns.
    public void beginOrExtend(long nowNanos) {
        sharingEndNanos = nowNanos + SHARING_NANOS;
    }

    public boolean isPresent(long nowNanos) {
        return isBefore(sharingEndNanos, nowNanos);
    }

    /// Lets all Devices wait, so that they share the next request.
    public void pause(long nowNanos) {
        pauseEndNanos = nowNanos + ExportBackoff.FIRST_NANOS;
    }

    public boolean isPaused(long nowNanos) {
        return isBefore(pauseEndNanos, nowNanos);
    }

    private static boolean isBefore(@Nullable Long endNanos, long nowNanos) {
        return endNanos != null && nowNanos - endNanos < 0;
    }
}
