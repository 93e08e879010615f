package dev.usher.gateway.data.director;

import dev.usher.foundation.time.Timers;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/// What the answers of one endpoint to exports of syslog messages have shown. *Thread-safe:* all event loops share it.
public final class ExportHistory {
    /// Half of what Loki takes at its defaults.
    public static final int BYTES_MAX = 2 << 20;

    /// One message that is too large must not make all requests tiny.
    private static final int BYTES_MIN = 16 << 10;

    /// Loki repeats the resource in each record, and answers 503 when that makes more than 4 MiB.
    private static final int MESSAGES_MAX = 6000;

    private static final long LIMIT_KEPT_NANOS = Duration.ofMinutes(1).toNanos();

    private final AtomicInteger pauses = new AtomicInteger();
    private volatile @Nullable Long acceptedNanos;
    private volatile boolean failing;
    private volatile int limitBytes = BYTES_MAX;
    private volatile long limitNanos;

    /// @param sentNanos when the request was sent
    public synchronized void onAccepted(long sentNanos) {
        failing = false;
        if (!hasAcceptedSince(sentNanos)) {
            acceptedNanos = sentNanos;
        }
    }

    /// Whether it has accepted a request that was sent at `nanos` or later.
    public boolean hasAcceptedSince(long nanos) {
        var last = acceptedNanos;
        return last != null && last - nanos >= 0;
    }

    /// Notes the failure of a request that had no message under accusation.
    public void onFailed() {
        failing = true;
    }

    /// Whether that has happened since it last accepted a request.
    public boolean isFailing() {
        return failing;
    }

    public void pause(Duration time, Timers timers) {
        pauses.incrementAndGet();
        timers.after(time, pauses::decrementAndGet);
    }

    public boolean isPaused() {
        return pauses.get() > 0;
    }

    public void onTooLarge(int bytes, long nowNanos) {
        limitBytes = Math.clamp(bytes / 2, BYTES_MIN, bytesMax(nowNanos));
        limitNanos = nowNanos;
    }

    /// Whether a request may be so large.
    public boolean takes(int bytes, int messages, long nowNanos) {
        return bytes <= bytesMax(nowNanos) && messages <= MESSAGES_MAX;
    }

    /// The size of a request before compression.
    public int bytesMax(long nowNanos) {
        return nowNanos - limitNanos < LIMIT_KEPT_NANOS ? limitBytes : BYTES_MAX;
    }
}
