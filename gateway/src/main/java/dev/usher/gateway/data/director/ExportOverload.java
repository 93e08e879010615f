package dev.usher.gateway.data.director;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/// Notices an endpoint that has room for only some of its exports. A Collector's queue counts requests, so dividing
/// them would lower what it can take. *Thread-safe:* all event loops share it.
public final class ExportOverload {
    /// For so long after a sign of overload, Devices share requests although they are refused.
    public static final long SHARING_NANOS = Duration.ofSeconds(10).toNanos();

    /// For so long an acceptance shows that it has some room.
    public static final long ROOM_NANOS = Duration.ofSeconds(15).toNanos();

    private volatile @Nullable Long roomEndNanos;
    private volatile @Nullable Long availableEndNanos;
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

    /// Notes that it has accepted the very messages with which it had failed.
    public void onRoomAgain(boolean wasUnavailable, long nowNanos) {
        roomEndNanos = nowNanos + ROOM_NANOS;
        if (wasUnavailable) {
            availableEndNanos = roomEndNanos;
        }
    }

    public boolean hadRoomAgain(long nowNanos) {
        return isBefore(roomEndNanos, nowNanos);
    }

    /// The same without the ends of throttling, which may concern only one Device.
    public boolean wasAvailableAgain(long nowNanos) {
        return isBefore(availableEndNanos, nowNanos);
    }

    /// Notes that it accepts and is unavailable by turns.
    public void onSign(long nowNanos) {
        sharingEndNanos = nowNanos + SHARING_NANOS;
    }

    public boolean isPresent(long nowNanos) {
        return isBefore(sharingEndNanos, nowNanos);
    }

    /// Whether Devices share requests although none of their own was accepted.
    public boolean needsSharing(long nowNanos) {
        return isPresent(nowNanos) && !mayHideRejections;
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
