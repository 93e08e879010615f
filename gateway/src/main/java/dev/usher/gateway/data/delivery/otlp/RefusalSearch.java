package dev.usher.gateway.data.delivery.otlp;

import dev.usher.gateway.data.delivery.queue.ReplayedQueue;
import dev.usher.gateway.data.director.ExportHistory;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Finds out which messages of one Device stay refused, from the front, so that the others keep their order.
///
/// A refused request is halved. A single message is set aside when its Director has refused it, has accepted something
/// else, and keeps refusing it. While the Director accepts nothing, only the first message is sent, and then a later
/// one as a probe. For a throttled Device, only its own accepted messages count. *Confined to one event loop.*
final class RefusalSearch {

    private static final int GROWTH = 4;
    private static final int LIMIT_MAX = 1 << 16;

    /// After so many in a row, whole requests are set aside. Each retry tries four times as many singly.
    private static final int SINGLES_MAX = 16;

    /// How often a message is refused after the Director has accepted another; twice that before it is dropped.
    private static final int REFUSALS_MIN = 3;

    /// How long refusals must last before any message loses its place.
    private static final long LASTING_NANOS = Duration.ofSeconds(3).toNanos();

    /// The same if they throttle or are transient, and before a Device's newest message is a probe.
    private static final long LASTING_LONG_NANOS = Duration.ofSeconds(12).toNanos();

    /// Beyond this, later messages no longer wait for the search, which the retry finishes.
    private static final long SEARCH_NANOS_MAX = Duration.ofSeconds(30).toNanos();

    /// For so long after an acceptance, a Director counts as working.
    private static final Duration ACCEPTING = Duration.ofSeconds(10);

    /// A prime above the number of messages in a request, so that each becomes a probe in turn.
    private static final long PROBE_STRIDE = 7919;

    private final boolean hasSpool;
    private final int asideLevel;
    private final long begunNanos;

    /// When each Director first refused the Device, and when its first message alone.
    private final Map<ExportHistory, Long> deviceRefused = new HashMap<>(2);

    private final Map<ExportHistory, Long> firstRefused = new HashMap<>(2);
    private final Map<ExportHistory, LogExporter.Answer> answers = new HashMap<>(2);

    private int limit = LIMIT_MAX;

    /// How many messages of the last refused request are left.
    private int suspects;

    private long firstStamp;

    /// The last refusal that had the present first message.
    private @Nullable Refusal last;

    private @Nullable Long aloneNanos;
    private @Nullable Long acceptedNanos;
    private @Nullable Long firstAsideNanos;
    private boolean throttled;
    private boolean nearEndOfRow;
    private int refusals;
    private int asideInARow;
    private int probes;
    private boolean probeAccepted;

    enum Step {
        /// Send the next request at once.
        CONTINUE,
        WAIT,
        /// Send a later message, and wait unless that is accepted.
        PROBE,
        /// Set the request aside if its last message is refused alone.
        CHECK_LAST,
        SET_ASIDE
    }

    /// @param hasMore whether the Device has messages beyond those of the request
    /// @param sinceNanos since when the Director has refused the Device, also in other backlogs and beside others
    /// @param passedOver whether the request has timed out while later ones were accepted
    record Refusal(
            ExportHistory director,
            LogExporter.Answer answer,
            int messages,
            boolean hasMore,
            long sinceNanos,
            boolean passedOver) {}

    /// @param replayed null for live messages, which are dropped
    RefusalSearch(@Nullable ReplayedQueue replayed, long nowNanos) {
        this.hasSpool = replayed != null;
        this.asideLevel = replayed == null ? 0 : replayed.asideLevel();
        this.begunNanos = nowNanos;
    }

    /// @param stamp that of the Device's first message, which may have left by another way
    void onFirstMessage(long stamp) {
        if (stamp != firstStamp) {
            firstStamp = stamp;
            forgetFirst();
        }
    }

    private void forgetFirst() {
        last = null;
        aloneNanos = null;
        refusals = 0;
        probes = 0;
        probeAccepted = false;
        if (asideInARow == 0) {
            firstRefused.clear();
        }
    }

    /// The most messages in the next request.
    int nextMessages(ExportHistory director, long nowNanos) {
        if (isOverdue(director, nowNanos) && !throttled && acceptsSince(deviceRefused, director, nowNanos)) {
            return LIMIT_MAX;
        }
        if (asideInARow > 0) {
            return acceptsSince(firstRefused, director, nowNanos) ? limit : 1;
        }
        boolean untried = limit == LIMIT_MAX || !deviceRefused.containsKey(director);
        return aloneNanos == null && (untried || acceptsSince(deviceRefused, director, nowNanos)) ? limit : 1;
    }

    /// Whether the last refusal by `director` is of a kind that repeats have lately overcome.
    private boolean isTransient(ExportHistory director, long nowNanos) {
        var answer = answers.get(director);
        return answer != null && director.isTransient(answer.outcome(), nowNanos);
    }

    /// Whether it looks for the cause of an answer that no limit gives.
    boolean isForData() {
        return answers.values().stream().noneMatch(LogExporter.Answer::pushesBack);
    }

    /// Whether the next export needs messages from which to choose a probe.
    boolean needsProbes() {
        return probes > 0 && !throttled;
    }

    boolean setsRequestsAside() {
        return hasSpool && asideInARow >= SINGLES_MAX << (2 * Math.min(asideLevel, 4));
    }

    /// What was set aside before needs no new evidence.
    private boolean acceptsSince(Map<ExportHistory, Long> refused, ExportHistory director, long nowNanos) {
        var since = refused.get(director);
        if (throttled) {
            return since != null && acceptedNanos != null && acceptedNanos - since >= 0;
        }
        // An outage that begins within a row of refused messages takes more of them for this long.
        var time = hasSpool || asideInARow == 0 ? ACCEPTING : Duration.ofSeconds(1);
        return asideLevel > 0
                || since != null && director.hasAcceptedSince(since) && director.isAccepting(time, nowNanos);
    }

    Step onRefused(Refusal refusal, long nowNanos) {
        boolean isFirst = deviceRefused.isEmpty();
        deviceRefused.putIfAbsent(refusal.director, refusal.sinceNanos);
        var before = answers.put(refusal.director, refusal.answer);
        if (before != null && !before.code().equals(refusal.answer.code())) {
            // Another answer has another cause, which may be an outage.
            deviceRefused.put(refusal.director, nowNanos);
            firstRefused.remove(refusal.director);
        }
        // Where room is scarce, what other Devices have got through is no evidence either.
        throttled =
                refusal.answer.throttles() || refusal.answer.isUnavailable() && isTransient(refusal.director, nowNanos);
        suspects = refusal.messages;
        last = refusal;
        if (hasSpool && refusal.passedOver && refusal.director.isAccepting(ACCEPTING, nowNanos)) {
            // Each further step costs a timeout.
            limit = 1;
            suspects = 0;
            return refusal.messages == 1 ? Step.SET_ASIDE : Step.CONTINUE;
        }
        if (refusal.messages == 1) {
            return onFirstRefused(refusal, nowNanos);
        }
        // Most failures of a Director pass, so the request is repeated once as it is.
        return isFirst && refusal.answer.blamesDirector() ? Step.WAIT : onSeveralRefused(refusal, nowNanos);
    }

    private Step onSeveralRefused(Refusal refusal, long nowNanos) {
        var director = refusal.director;
        boolean acceptsOthers = !throttled && acceptsSince(deviceRefused, director, nowNanos);
        if (acceptsOthers && isOverdue(director, nowNanos)) {
            return Step.SET_ASIDE;
        }
        if (acceptsOthers && setsRequestsAside()) {
            return Step.CHECK_LAST;
        }
        limit = Math.ceilDiv(refusal.messages, 2);
        return acceptsOthers ? Step.CONTINUE : Step.WAIT;
    }

    private boolean isOverdue(ExportHistory director, long nowNanos) {
        return hasSpool
                && asideLevel == 0
                && firstAsideNanos != null
                && nowNanos - firstAsideNanos >= SEARCH_NANOS_MAX
                && !isTransient(director, nowNanos);
    }

    private Step onFirstRefused(Refusal refusal, long nowNanos) {
        var director = refusal.director;
        firstRefused.putIfAbsent(director, nowNanos);
        long since = aloneNanos == null ? nowNanos : aloneNanos;
        aloneNanos = since;
        boolean expected = !throttled && (asideInARow > 0 || asideLevel > 0);
        if (!hasSpool && isTransient(director, nowNanos)
                || !expected && !hasLasted(refusal, nowNanos - since, nowNanos)) {
            refusals = 0;
            return Step.WAIT;
        }
        // The last message has no probe, so what was accepted before it was alone has to do.
        boolean isLast = !refusal.hasMore && !throttled && nowNanos - since >= LASTING_NANOS;
        if (!acceptsSince(isLast ? deviceRefused : firstRefused, director, nowNanos)) {
            refusals = 0;
            return Step.PROBE;
        }
        int needed = (expected ? 0 : REFUSALS_MIN) + (hasSpool ? 0 : REFUSALS_MIN);
        return ++refusals >= needed ? Step.SET_ASIDE : Step.CONTINUE;
    }

    private boolean hasLasted(Refusal refusal, long aloneForNanos, long nowNanos) {
        if (throttled) {
            return Math.max(aloneForNanos, nowNanos - refusal.sinceNanos) >= LASTING_LONG_NANOS
                    || probeAccepted
                    || asideLevel > 0;
        }
        if (isTransient(refusal.director, nowNanos)) {
            return aloneForNanos >= LASTING_LONG_NANOS;
        }
        return ageNanos(refusal.director, nowNanos) >= LASTING_NANOS
                || !refusal.answer.blamesDirector() && acceptsSince(deviceRefused, refusal.director, nowNanos);
    }

    private long ageNanos(ExportHistory director, long nowNanos) {
        return Math.max(nowNanos - begunNanos, director.backoff.outageNanos(nowNanos));
    }

    /// The index of the next probe among the `later` messages that follow the first one.
    int nextProbe(int later) {
        long turn = probes++;
        return throttled ? 0 : (int) (turn * PROBE_STRIDE % later);
    }

    /// An old backlog and a wrong path look alike until the Director gets a recent message.
    boolean probesWithNewest(ExportHistory director, long nowNanos) {
        return !throttled && (asideInARow > 0 || ageNanos(director, nowNanos) >= LASTING_LONG_NANOS);
    }

    void onProbeAccepted(long nowNanos) {
        probeAccepted = true;
        acceptedNanos = nowNanos;
    }

    /// After [Step#CHECK_LAST]: the refused messages end within that request.
    void narrow() {
        nearEndOfRow = true;
        limit = Math.max(1, suspects / 2);
        last = null;
    }

    void onAccepted(ExportHistory director, int messages, long nowNanos) {
        if (last != null && messages >= last.messages) {
            onRefusedAccepted(director, last, nowNanos);
        }
        acceptedNanos = nowNanos;
        suspects = Math.max(0, suspects - messages);
        limit = suspects > 0 ? limit : Math.min(LIMIT_MAX, limit * GROWTH);
        asideInARow = 0;
        nearEndOfRow = false;
        forgetFirst();
    }

    private void onRefusedAccepted(ExportHistory director, Refusal refusal, long nowNanos) {
        firstAsideNanos = throttled ? firstAsideNanos : null;
        if (refusal.director.equals(director) || aloneNanos != null && firstRefused.containsKey(director)) {
            director.onRepeatAccepted(
                    Objects.requireNonNull(answers.get(director)).outcome(), nowNanos);
        }
    }

    void onSetAside(Refusal refusal, long nowNanos) {
        asideInARow = refusal.hasMore && !throttled ? Math.min(LIMIT_MAX, asideInARow + refusal.messages) : 0;
        if (!refusal.hasMore || setsRequestsAside() && !isOverdue(refusal.director, nowNanos)) {
            // An unbroken row takes few requests, so its end is always worth finding.
            firstAsideNanos = null;
        } else if (firstAsideNanos == null) {
            firstAsideNanos = nowNanos;
        }
        nearEndOfRow &= limit > 1;
        int next = nearEndOfRow ? Math.ceilDiv(limit, 2) : Math.min(LIMIT_MAX, limit * GROWTH);
        limit = setsRequestsAside() ? next : 1;
        suspects = 0;
        forgetFirst();
        if (asideInARow > 0 && isTransient(refusal.director, nowNanos)) {
            firstRefused.put(refusal.director, nowNanos);
        }
    }
}
