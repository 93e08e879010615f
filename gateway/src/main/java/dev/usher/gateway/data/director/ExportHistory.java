package dev.usher.gateway.data.director;

import dev.usher.gateway.core.exchange.ExchangeOutcome;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/// What the answers of one endpoint to exports of syslog messages have shown. *Thread-safe:* all event loops share it.
public final class ExportHistory {
    /// Half of what Loki takes at its defaults.
    public static final int BYTES_MAX = 2 << 20;

    /// One message that is too large must not make all requests tiny.
    private static final int BYTES_MIN = 16 << 10;

    private static final int MESSAGES_MAX = 6000;

    /// Loki repeats the resource in each record, adds attributes of its own, and answers 503 above 4 MiB.
    private static final int EXPANDED_BYTES_MAX = 13 << 18;

    public final ExportBackoff backoff = new ExportBackoff();
    public final ExportBudget budget = new ExportBudget();

    /// For each kind of refusal, when messages that had got it were last accepted.
    private final Map<ExchangeOutcome, Long> repeatAcceptedNanos = new ConcurrentHashMap<>();

    private volatile long answeredNanos;
    private volatile boolean mayHideRejections = true;
    private volatile @Nullable Long acceptedNanos;
    private volatile boolean failing;
    private volatile int limitBytes = BYTES_MAX;
    private volatile long limitNanos;
    private int largestBytes;

    /// @param sentNanos when the request was sent
    public synchronized void onAccepted(long sentNanos, int bytes, boolean mayHide, long nowNanos) {
        largestBytes = Math.max(largestBytes, bytes);
        mayHideRejections = mayHide;
        backoff.onAccepted();
        answeredNanos = nowNanos;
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

    public boolean isWorking(long nowNanos) {
        return hasAcceptedSince(nowNanos - ExportTimes.WORKING);
    }

    /// Notes that it has refused Devices whose last requests were accepted.
    public synchronized void onSharedRefusal(long sentNanos) {
        failing = !hasAcceptedSince(sentNanos + 1);
    }

    /// Whether it has accepted a request within `nanos`, and no outage has shown since.
    public boolean isAccepting(long nanos, long nowNanos) {
        return acceptedNanos != null && !failing && nowNanos - answeredNanos <= nanos;
    }

    /// By its last acceptance; true before the first.
    public boolean mayHideRejections() {
        return mayHideRejections;
    }

    /// Notes that it has accepted the very messages that had got `refusal`.
    public void onRepeatAccepted(ExchangeOutcome refusal, long nowNanos) {
        repeatAcceptedNanos.put(refusal, nowNanos);
    }

    /// Whether that has happened lately, as under overload, so that `refusal` says little about its messages. At a
    /// limit it holds twice as long, because a search begins only after the repeats.
    public boolean isTransient(ExchangeOutcome refusal, long nowNanos) {
        var last = repeatAcceptedNanos.get(refusal);
        return last != null && nowNanos - last < ExportTimes.WORKING * (budget.isLimited(nowNanos) ? 2 : 1);
    }

    /// Returns whether further requests will be smaller than this one.
    public boolean onTooLarge(int bytes, long nowNanos) {
        limitBytes = Math.clamp(bytes / 2, BYTES_MIN, bytesMax(nowNanos));
        limitNanos = nowNanos;
        return limitBytes < bytes;
    }

    /// A limit on bytes never lets a request pass that is larger than its burst.
    public synchronized void onThrottledForGood(int bytes, long nowNanos) {
        if (bytes > largestBytes) {
            onTooLarge(2 * Math.max(largestBytes, bytes / 8), nowNanos);
        }
    }

    /// Notes that it accepts nothing and throttles even a single message.
    public void onSizeIrrelevant() {
        limitBytes = BYTES_MAX;
    }

    /// Whether a request may be so large.
    ///
    /// @param resourceBytes the size of the resources, counted once for each record
    public boolean takes(int bytes, int messages, int resourceBytes, long nowNanos) {
        return bytes <= bytesMax(nowNanos) && messages <= MESSAGES_MAX && bytes + resourceBytes <= EXPANDED_BYTES_MAX;
    }

    /// The size of a request before compression.
    public int bytesMax(long nowNanos) {
        return nowNanos - limitNanos < ExportTimes.MEMORY ? limitBytes : BYTES_MAX;
    }
}
