package dev.usher.gateway.data.state;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/// Whether an endpoint that gets syslog holds an empty connection, and so whether its closes confirm messages.
///
/// A syslog server closes a connection when it has read the end. But a proxy also closes one when its collector
/// dies or cannot be reached, and so does a server that is being stopped. All of those end an empty connection
/// too. So **a close is a confirmation only if the endpoint has held an empty connection from before the closed
/// one was opened until after the close.** One event loop keeps such connections open and reports here.
/// *Thread-safe:* one monitor.
public final class HoldStatus {
    /// How long the empty connection must outlive a close. An endpoint that fails ends all connections within this
    /// time.
    private static final long OUTLIVE_NANOS = Duration.ofMillis(500).toNanos();

    /// A proxy that connects only at the first byte holds empty connections by itself. It gives up others within this
    /// time.
    public static final long RETRIES_NANOS = Duration.ofSeconds(5).toNanos();

    /// How long an endpoint counts as crowded, or as giving up.
    private static final long CROWDED_NANOS = Duration.ofSeconds(10).toNanos();

    /// The check that reports here; null if none runs.
    private @Nullable Object check;

    private boolean checkIsObsolete;
    private boolean trusted;

    /// Whether the endpoint serves one connection at a time, so that an empty one would keep it from the messages.
    private boolean serial;

    private boolean failing;
    private boolean recovering;
    private long wantedNanos;
    private long seenNanos;

    /// When the latest empty connection that was held for its whole time had been opened; null if none since a break.
    private @Nullable Long heldNanos;

    /// When the check opened the first question since the last answer; null if it has opened none.
    private @Nullable Long questionNanos;

    private boolean hung;
    private @Nullable Long brokenNanos;
    private @Nullable Long answeredNanos;
    private @Nullable Long endedUnaskedNanos;
    private @Nullable Long gaveUpNanos;
    private @Nullable Long takenNanos;
    private @Nullable Long busyNanos;

    /// What a close says about the messages of its connection.
    public enum Verdict {
        CONFIRMED,
        REFUTED,
        PENDING
    }

    /// The times of a connection that the endpoint has closed in order.
    ///
    /// @param askedNanos when the gateway ended its output
    /// @param hasty whether that was so soon that the endpoint may not have rejected the connection yet
    /// @param small whether a proxy can have read all its messages without a collector
    public record Close(long openedNanos, long askedNanos, long closedNanos, boolean hasty, boolean small) {
        boolean isLate() {
            return closedNanos - askedNanos >= OUTLIVE_NANOS;
        }

        /// Whether it came when a proxy's retries end, and not in answer to the gateway.
        boolean mayBeGivingUp() {
            return small && isLate() && closedNanos - openedNanos < RETRIES_NANOS;
        }
    }

    public synchronized Verdict judge(Close close) {
        if (isTrusted()) {
            return Verdict.CONFIRMED;
        }
        if (close.mayBeGivingUp()) {
            gaveUpNanos = close.closedNanos;
            return Verdict.REFUTED;
        }
        boolean late = close.isLate();
        boolean likeOthers = (late || close.hasty) && isAtOrAfter(endedUnaskedNanos, close.askedNanos - OUTLIVE_NANOS);
        if (likeOthers || isAtOrAfter(brokenNanos, close.openedNanos)) {
            return Verdict.REFUTED;
        }
        // A late close may be the timeout of a proxy whose collector hangs, and the empty connection may be younger.
        boolean held = late ? isAtOrAfter(heldNanos, close.askedNanos) : heldNanos != null;
        return held && seenNanos - close.closedNanos >= OUTLIVE_NANOS ? Verdict.CONFIRMED : Verdict.PENDING;
    }

    /// Whether an empty connection was held for its whole time, and none has broken since.
    public synchronized boolean holds() {
        return isTrusted() || heldNanos != null;
    }

    /// Whether the endpoint accepts connections and does not hold them. It stays ejected meanwhile.
    public synchronized boolean isFailing() {
        return failing;
    }

    /// Notes that verdicts are needed.
    ///
    /// @return whether the caller should start a check, as none runs or that one is obsolete
    public synchronized boolean want(long nowNanos) {
        wantedNanos = nowNanos;
        return !serial && (check == null || checkIsObsolete);
    }

    /// Makes `candidate` the check that reports here, unless another event loop was faster.
    ///
    /// @param obsolete whether the candidate connects as the configuration no longer says, and so replaces no other
    public synchronized boolean tryStart(Object candidate, boolean obsolete) {
        boolean starts = check == null || checkIsObsolete && !obsolete;
        if (starts) {
            check = candidate;
            checkIsObsolete = obsolete;
        }
        return starts;
    }

    /// Returns false if `asking` was replaced, and must report nothing more.
    public synchronized boolean mayGoOn(Object asking, boolean obsolete) {
        checkIsObsolete = asking.equals(check) ? obsolete : checkIsObsolete;
        return asking.equals(check);
    }

    public synchronized long unwantedNanos(long nowNanos) {
        return nowNanos - wantedNanos;
    }

    /// Takes every close for a confirmation, in a data plane that checks no health.
    public synchronized void trust() {
        trusted = true;
    }

    /// Whether every close is taken for a confirmation.
    public synchronized boolean isTrusted() {
        return trusted || serial;
    }

    /// Ends the check, as the endpoint serves one connection at a time. Its closes are trusted until a connection
    /// fails.
    public synchronized void onSerial() {
        forgetQuestion();
        serial = true;
        failing = false;
        recovering = false;
        check = null;
    }

    public synchronized void onConnectionFailed() {
        serial = false;
    }

    /// Notes that an empty connection was open at `nanos`.
    public synchronized void onSeen(long nanos) {
        seenNanos = nanos;
    }

    /// Notes that the empty connection which was opened at `openedNanos` has been held for its whole time.
    public synchronized void onHeld(long openedNanos) {
        heldNanos = openedNanos;
        recovering = false;
        failing = false;
    }

    /// Notes that the check has opened a connection and ended it at once, which the endpoint must close.
    public synchronized void onAsked(long nowNanos) {
        if (questionNanos == null) {
            questionNanos = nowNanos;
        }
    }

    /// How long the endpoint has left such connections open.
    public synchronized long unansweredNanos(long nowNanos) {
        return questionNanos == null ? 0 : nowNanos - questionNanos;
    }

    /// Whether the endpoint has closed a connection since `nanos`, or is not being asked to.
    public synchronized boolean seemsAliveSince(long nanos) {
        return check == null || hasAnsweredSince(nanos) || isAtOrAfter(takenNanos, nanos);
    }

    /// Asks the check to eject the endpoint now, unless it answers first.
    public synchronized void onHung() {
        hung = true;
    }

    public synchronized boolean isHung() {
        return hung;
    }

    private void forgetQuestion() {
        questionNanos = null;
        hung = false;
    }

    /// Notes that the endpoint has closed a connection that was opened at `openedNanos` and ended at once.
    public synchronized void onAnswered(long openedNanos) {
        forgetQuestion();
        if (!isAtOrAfter(answeredNanos, openedNanos)) {
            answeredNanos = openedNanos;
        }
    }

    /// Whether the endpoint has done that with a connection younger than `nanos`. A server takes connections in order,
    /// and a proxy gives them up in order, so an older one that is still open has then reached a collector.
    public synchronized boolean hasAnsweredSince(long nanos) {
        return isTrusted() || isAtOrAfter(answeredNanos, nanos);
    }

    /// Whether a connection may still wait for a proxy's next retry, although questions are answered: the collector has
    /// just returned, or the proxy answers them itself.
    public synchronized boolean mayRetry(long openedNanos, long nowNanos) {
        return recovering && !isAtOrAfter(brokenNanos, openedNanos)
                || isAtOrAfter(gaveUpNanos, openedNanos - CROWDED_NANOS) && nowNanos - openedNanos < RETRIES_NANOS;
    }

    /// Notes that an empty connection has ended, or could not be opened.
    public synchronized void onBroken(long nowNanos) {
        brokenNanos = nowNanos;
        heldNanos = null;
        recovering = true;
    }

    public synchronized void onFailing() {
        failing = true;
    }

    /// Notes that the check has ended, so that the next [#want] starts another.
    public synchronized void onCheckEnded(Object ended, long nowNanos) {
        if (ended.equals(check)) {
            forgetQuestion();
            onBroken(nowNanos);
            failing = false;
            recovering = false;
            check = null;
        }
    }

    /// Notes that the endpoint has taken messages, and closed their connection in order without being asked to. A proxy
    /// does so when its collector rejects a connection, and may have done the same to those asked just then.
    public synchronized void onEndedUnasked(long nowNanos) {
        endedUnaskedNanos = nowNanos;
    }

    /// Whether that has happened lately, so that a connection should stay open longer before it is asked.
    public synchronized boolean isCrowded(long nowNanos) {
        return isAtOrAfter(endedUnaskedNanos, nowNanos - CROWDED_NANOS);
    }

    /// Notes that a connection with messages is open, and has been since `openedNanos`.
    public synchronized void onBusy(long openedNanos, long nowNanos) {
        if (nowNanos - openedNanos >= OUTLIVE_NANOS) {
            busyNanos = nowNanos;
        }
    }

    /// Whether the endpoint holds connections with messages now.
    public synchronized boolean isBusy(long nowNanos) {
        return isAtOrAfter(busyNanos, nowNanos - OUTLIVE_NANOS);
    }

    /// Notes that the close at `closedNanos` has confirmed messages.
    public synchronized void onTaken(long closedNanos) {
        if (!isAtOrAfter(takenNanos, closedNanos)) {
            takenNanos = closedNanos;
        }
    }

    public synchronized boolean hasTakenSince(long nanos) {
        return isAtOrAfter(takenNanos, nanos + 1);
    }

    private static boolean isAtOrAfter(@Nullable Long nanos, long otherNanos) {
        return nanos != null && nanos - otherNanos >= 0;
    }
}
