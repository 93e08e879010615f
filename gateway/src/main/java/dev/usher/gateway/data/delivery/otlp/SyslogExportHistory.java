package dev.usher.gateway.data.delivery.otlp;

import dev.usher.gateway.core.exchange.ExchangeOutcome;
import dev.usher.gateway.data.director.EndpointHealth;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/// Records what one endpoint's answers to OTLP exports of syslog messages have shown: its acceptances, its limits, and
/// the size of request that it takes. *Thread-safe:* all event loops share it.
public final class SyslogExportHistory {
    /// The largest size of a request before compression. It is half of what Loki takes at its defaults.
    public static final int BYTES_MAX = 2 << 20;

    /// The lower bound for the size limit of requests, so that one message that is too large does not make all
    /// requests tiny.
    private static final int BYTES_MIN = 16 << 10;

    private static final int MESSAGES_MAX = 6000;

    /// The largest size of a request with its resource counted once for each record. Loki repeats the resource in
    /// each record, adds attributes of its own, and answers 503 above 4 MiB.
    private static final int EXPANDED_BYTES_MAX = 13 << 18;

    final SyslogExportBackoff backoff = new SyslogExportBackoff();
    final SyslogExportBudget budget = new SyslogExportBudget();

    /// For each kind of refusal, when messages that had got it were last accepted.
    private final Map<ExchangeOutcome, Long> repeatAcceptedNanos = new ConcurrentHashMap<>();

    /// For each status, when the endpoint last showed that a limit gives it. The number of statuses bounds the map.
    private final Map<String, Long> limitAnswerNanos = new ConcurrentHashMap<>();

    private volatile long answeredNanos;
    private volatile boolean mayHideRejections = true;
    private volatile @Nullable Long acceptedNanos;
    private volatile boolean failing;
    private volatile int limitBytes = BYTES_MAX;
    private volatile long limitNanos;
    private int largestBytes;

    /// Whether the last refusal was 429 or had `Retry-After`.
    private boolean throttled;

    /// The code of the last refusal.
    private String lastRefusal = "";

    static SyslogExportHistory of(EndpointHealth endpoint) {
        return endpoint.transportState(SyslogExportHistory.class, SyslogExportHistory::new);
    }

    /// Notes that the endpoint has accepted a request, which ends any outage.
    ///
    /// @param sentNanos when the request was sent
    /// @param mayHide whether the answer is of a kind that cannot tell of rejected records
    synchronized void onAccepted(long sentNanos, int bytes, boolean mayHide, long nowNanos) {
        largestBytes = Math.max(largestBytes, bytes);
        mayHideRejections = mayHide;
        noteEndOfBan(nowNanos);
        backoff.onAccepted();
        answeredNanos = nowNanos;
        failing = false;
        if (!hasAcceptedSince(sentNanos)) {
            acceptedNanos = sentNanos;
        }
    }

    /// Records a limit if the endpoint has pushed back on everything for 12 s, and has kept Devices waiting. After
    /// 502, 503 or 504, an outage is more likely than a limit, so a cool-down follows only if a limit was known
    /// before.
    private void noteEndOfBan(long nowNanos) {
        long nanos = backoff.pushBackNanos(nowNanos);
        if (nanos >= SyslogExportTimes.LASTING_LONG && backoff.hasWaitingDevices()) {
            budget.onBanEnded(throttled || budget.isLimited(nowNanos - nanos), nowNanos);
            onAnswerOfLimit(lastRefusal, nowNanos);
        }
    }

    /// Notes the acceptance of a full batch. A cool-down does not hold up batches with an eighth of the largest
    /// size.
    void onFullBatchAccepted(int bytes, long nowNanos) {
        budget.onFullBatchAccepted(Math.min(1, 8.0 * bytes / bytesMax(nowNanos)), nowNanos);
    }

    /// Returns the pause before a refused batch is repeated, usually a second. It doubles in a cool-down, where
    /// the endpoint may count the refused repeats too.
    long repeatPauseNanos(long nowNanos) {
        long nanos = budget.coolDownGapNanos(nowNanos) > 0 ? nowNanos - answeredNanos : 0;
        return Math.clamp(nanos, SyslogExportTimes.WAIT, SyslogExportTimes.WAIT_MAX);
    }

    /// Notes the kind of each refusal, also of one that does not count towards an outage.
    ///
    /// @param mayBeLimit whether a limit or an overload may have given the answer `code`
    synchronized void onRefused(String code, boolean mayBeLimit, boolean throttles) {
        lastRefusal = code;
        backoff.onRefusalSeen(mayBeLimit);
        throttled = throttles;
    }

    /// Takes a permit for an extra request, and in an outage one of the pause's tries too. Returns false if the
    /// request may not go. After a success the caller must call [SyslogExportBudget#release].
    synchronized boolean tryAcquireExtra(SyslogExportBudget.Purpose purpose, long nowNanos) {
        boolean acquired = backoff.admitsExtra(purpose, nowNanos) && budget.tryAcquire(purpose, nowNanos);
        if (acquired) {
            backoff.onExtraSent(purpose);
        }
        return acquired;
    }

    /// Whether the endpoint has accepted a request that was sent at `nanos` or later.
    boolean hasAcceptedSince(long nanos) {
        var last = acceptedNanos;
        return last != null && last - nanos >= 0;
    }

    boolean isWorking(long nowNanos) {
        return hasAcceptedSince(nowNanos - SyslogExportTimes.WORKING);
    }

    /// Notes that the endpoint has refused a full batch. It counts as failing from now on, unless it has accepted a
    /// request that was sent later.
    synchronized void onSharedRefusal(long sentNanos) {
        failing = !hasAcceptedSince(sentNanos + 1);
    }

    /// Whether the endpoint has accepted a request within the last `nanos`, and [#onSharedRefusal] has not
    /// marked it as failing since.
    boolean isAccepting(long nanos, long nowNanos) {
        return acceptedNanos != null && !failing && nowNanos - answeredNanos <= nanos;
    }

    /// Whether the endpoint's last acceptance was of a kind that cannot tell of rejected records, such as a 204.
    /// True before the first acceptance.
    boolean mayHideRejections() {
        return mayHideRejections;
    }

    /// Notes that the endpoint has accepted the very messages that had got `refusal`.
    void onRepeatAccepted(ExchangeOutcome refusal, long nowNanos) {
        repeatAcceptedNanos.put(refusal, nowNanos);
    }

    /// Whether the endpoint has lately accepted messages that had got `refusal`, as under overload, so that this
    /// refusal says little about its messages. At a limit that holds twice as long, because a search begins only
    /// after the repeats.
    boolean isTransient(ExchangeOutcome refusal, long nowNanos) {
        var last = repeatAcceptedNanos.get(refusal);
        return last != null && nowNanos - last < SyslogExportTimes.WORKING * (budget.isLimited(nowNanos) ? 2 : 1);
    }

    /// Notes that the endpoint has accepted, unchanged, messages to which it had given the answer `code`. The
    /// messages were not the cause then, so the answer counts as a push-back for the next five minutes.
    void onAnswerOfLimit(String code, long nowNanos) {
        limitAnswerNanos.put(code, nowNanos);
    }

    /// Whether the answer `code`, given at `nanos`, counts as a push-back, because the endpoint has shown that a
    /// limit gives it. That includes answers from before the proof.
    boolean isAnswerOfLimit(String code, long nanos) {
        var shownNanos = limitAnswerNanos.get(code);
        return shownNanos != null && nanos - shownNanos < SyslogExportTimes.COOL_DOWN;
    }

    /// Lowers the size limit of requests for a minute, because one of `bytes` was too large. Returns whether
    /// further requests will be smaller than that one.
    boolean onTooLarge(int bytes, long nowNanos) {
        limitBytes = Math.clamp(bytes / 2, BYTES_MIN, bytesMax(nowNanos));
        limitNanos = nowNanos;
        return limitBytes < bytes;
    }

    /// Lowers the size limit of requests if a request that stays throttled is larger than any that the endpoint has
    /// accepted. A limit on bytes never lets a request pass that is larger than its burst.
    synchronized void onThrottledForGood(int bytes, long nowNanos) {
        if (bytes > largestBytes) {
            onTooLarge(2 * Math.max(largestBytes, bytes / 8), nowNanos);
        }
    }

    /// Restores the full size limit of requests. It is called when the endpoint accepts nothing and throttles even
    /// a single message, so that size is not the cause.
    void onSizeIrrelevant() {
        limitBytes = BYTES_MAX;
    }

    /// Whether a request with so many `bytes` and `messages` is within the size limits for this endpoint.
    ///
    /// @param resourceBytes the size of the resources, counted once for each record
    boolean takes(int bytes, int messages, int resourceBytes, long nowNanos) {
        return bytes <= bytesMax(nowNanos) && messages <= MESSAGES_MAX && bytes + resourceBytes <= EXPANDED_BYTES_MAX;
    }

    /// Returns the largest size that a request may have now, before compression.
    int bytesMax(long nowNanos) {
        return nowNanos - limitNanos < SyslogExportTimes.MEMORY ? limitBytes : BYTES_MAX;
    }
}
