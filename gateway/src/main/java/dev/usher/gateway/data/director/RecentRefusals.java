package dev.usher.gateway.data.director;

import dev.usher.gateway.core.exchange.ExchangeOutcome;
import java.time.Duration;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/// Remembers whether one endpoint has accepted requests in the last ten seconds, and whether it has refused more than
/// a stray few. A collector that does both is full.
///
/// *Thread-safe,* but of two answers at one moment one may be left out. While an endpoint accepts everything, its
/// answers cost four writes a second.
public final class RecentRefusals {
    /// For how long an acceptance or a run of refusals is remembered. A full collector may accept nothing for
    /// seconds, until its queue has room or its rate limit starts a new period.
    private static final long MEMORY_NANOS = Duration.ofSeconds(10).toNanos();

    private static final long ACCEPTANCE_STEP_NANOS = Duration.ofMillis(250).toNanos();

    /// For how long [#hasNoRoom] holds after a refusal for lack of room. It is the interval at which a Collector's
    /// memory limiter usually decides.
    private static final long FRESH_NANOS = Duration.ofSeconds(1).toNanos();

    /// What a refusal adds to the score, from which each acceptance takes 1. So the score rises only if more than
    /// about 3 % of the requests are refused.
    private static final int REFUSAL_WEIGHT = 32;

    /// The score at which the endpoint counts as refusing. Five refusals in a row reach it.
    private static final int REFUSING_SCORE = 5 * REFUSAL_WEIGHT;

    private final LongAdder total = new LongAdder();

    private volatile int score;
    private volatile long acceptedNanos;
    private volatile boolean hasAccepted;
    private volatile long refusedNanos;
    private volatile boolean hasRefused;
    private volatile boolean acceptedAfterRefusing;
    private volatile boolean lastFaultLostData;
    private volatile @Nullable Long noRoomNanos;

    /// Records a complete answer as an acceptance or a refusal. An answer that finds fault with the request or
    /// reports an internal error is ignored, as it says nothing about overload.
    public void record(ExchangeOutcome answer, long nowNanos) {
        if (answer.fault != ExchangeOutcome.Fault.NONE) {
            lastFaultLostData = answer.fate != ExchangeOutcome.Fate.REFUSED;
        }
        if (answer == ExchangeOutcome.ACCEPTED) {
            recordAcceptance(nowNanos);
        } else if (answer.fault == ExchangeOutcome.Fault.DIRECTOR && answer != ExchangeOutcome.INTERNAL_ERROR) {
            total.increment();
            recordRefusal(nowNanos);
            if (answer.reportsNoRoom()) {
                noRoomNanos = nowNanos;
            }
        }
    }

    private void recordAcceptance(long nowNanos) {
        int before = score;
        if (before > 0) {
            score = before - 1;
            acceptedAfterRefusing = true;
        }
        if (!hasAccepted || nowNanos - acceptedNanos >= ACCEPTANCE_STEP_NANOS) {
            acceptedNanos = nowNanos;
            hasAccepted = true;
        }
    }

    /// Records a request that the endpoint has refused, broken off, or not answered in time. Only the refusals that
    /// [#record] gets count in [#total].
    public void recordRefusal(long nowNanos) {
        int next = Math.min(REFUSING_SCORE, score + REFUSAL_WEIGHT);
        score = next;
        if (next == REFUSING_SCORE) {
            if (!refuses(nowNanos)) {
                acceptedAfterRefusing = false;
            }
            markRefusing(nowNanos);
        }
    }

    /// The number of refusals that [#record] has got so far, which [#forget] leaves as it is.
    long total() {
        return total.sum();
    }

    /// Whether the endpoint's latest answer other than a success was one after which senders do not try again.
    boolean lastFaultLostData() {
        return lastFaultLostData;
    }

    /// Whether the endpoint has said within the last second that it has no room.
    public boolean hasNoRoom(long nowNanos) {
        var last = noRoomNanos;
        return last != null && nowNanos - last < FRESH_NANOS;
    }

    /// Whether the endpoint has accepted a request in the last ten seconds.
    public boolean accepts(long nowNanos) {
        return hasAccepted && nowNanos - acceptedNanos < MEMORY_NANOS;
    }

    boolean refuses(long nowNanos) {
        return hasRefused && nowNanos - refusedNanos < MEMORY_NANOS;
    }

    /// Whether the endpoint has accepted a request since it began to refuse, unlike one that has just broken.
    boolean acceptsBetweenRefusals(long nowNanos) {
        return acceptedAfterRefusing && accepts(nowNanos) && refuses(nowNanos);
    }

    /// Lets the endpoint count as refusing for the next ten seconds.
    public void markRefusing(long nowNanos) {
        refusedNanos = nowNanos;
        hasRefused = true;
    }

    /// Forgets the refusals, because they were a fault of the endpoint and no sign of overload.
    public void forget() {
        score = 0;
        hasRefused = false;
    }
}
