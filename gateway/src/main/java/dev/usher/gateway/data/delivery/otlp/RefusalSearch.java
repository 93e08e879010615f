package dev.usher.gateway.data.delivery.otlp;

import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// The part of the [RefusalPolicy] that finds out which messages of one Device stay refused. It works from the front,
/// so that the others keep their order.
///
/// ```text
///             the first message                    set aside, and
///             is refused alone                     more messages follow
///   Halving ─────────────────────▶ OnTrial ─────────────────────────────▶ InRow
///      ▲                            │   ▲                                  │ │
///      │                            │   └──── the next is refused alone ───┘ │
///      └────────── accepted ────────┴────────────────────────────────────────┘
/// ```
///
/// A refusal counts only with evidence that the Director works: it has accepted something else since. For a throttled
/// Device, only that Device's own accepted messages are evidence. The same holds for any push-back of spooled messages,
/// so that a Device which is pushed back as a whole keeps its backlog, and is slowed when the spool is full. What is
/// aside would be deleted then. *Confined to one event loop.*
final class RefusalSearch {
    private static final int GROWTH = 4;
    private static final int LIMIT_MAX = 1 << 16;

    /// How often a message must be refused while the Director is shown to work, before it is known to be
    /// refused. It does not apply to a refusal that is expected, as in an aside replay or right after other
    /// messages were set aside.
    private static final int REFUSALS_MIN = 3;

    /// The distance between the indexes of successive test messages. It is a prime above the number of messages in
    /// a request, so that each message becomes a test message in turn.
    private static final long TEST_MESSAGE_STRIDE = 7919;

    private final MessageKind kind;
    private final long begunNanos;

    /// For each Director, since when it has refused the Device with its present answer. `firstRefused` has since
    /// when it has refused the Device's first message alone.
    private final Map<SyslogExportHistory, Long> deviceRefused = new HashMap<>(2);

    private final Map<SyslogExportHistory, Long> firstRefused = new HashMap<>(2);
    private final Map<SyslogExportHistory, LogExporter.Answer> answers = new HashMap<>(2);

    private State state = new Halving();

    /// The most messages in the next request.
    private int limit = LIMIT_MAX;

    /// How many messages of the last refused request have not been accepted or set aside yet.
    private int suspects;

    private long firstStamp;

    /// The last refusal of a request that began with the present first message; null if there is none.
    private @Nullable Refusal last;

    private @Nullable Long acceptedNanos;

    /// When the search first set a message aside while later messages were waiting, and so since when scattered
    /// refused messages have held those up. Null if they do not.
    private @Nullable Long firstAsideNanos;

    private boolean throttled;

    private sealed interface State {}

    /// The state in which each refused request is halved. Once all its messages are accepted, the requests grow
    /// again.
    private record Halving() implements State {}

    /// The state in which the first message was refused alone. Without evidence that the Director works, a later
    /// message goes as a test message.
    ///
    /// @param before the state to return to
    /// @param refusals how often in a row the message was refused while there was such evidence
    private record OnTrial(State before, long sinceNanos, int refusals, int testMessages, boolean testAccepted)
            implements State {
        OnTrial withRefusals(int count) {
            return new OnTrial(before, sinceNanos, count, testMessages, testAccepted);
        }
    }

    /// The state in which the last `messages` messages were all set aside, so that the next refusal is expected.
    ///
    /// @param nearEnd whether this row of refused messages is known to end within a refused request
    private record InRow(int messages, boolean nearEnd) implements State {
        static final InRow NONE = new InRow(0, false);
    }

    enum Step {
        /// Send the next request at once.
        CONTINUE,
        WAIT,
        /// Send a later message alone, and wait unless the Director accepts it.
        SEND_TEST_MESSAGE,
        /// Send the request's last message alone, and set the whole request aside if that is refused too.
        SEND_LAST_ALONE,
        SET_ASIDE
    }

    /// One refused request of the Device, as the search needs to know it.
    ///
    /// @param hasMore whether the Device has messages beyond those of the request
    /// @param sinceNanos since when the Director has refused the Device, also in other backlogs and in shared
    ///     requests
    /// @param passedOver whether the request has timed out while later requests were accepted
    record Refusal(
            SyslogExportHistory director,
            LogExporter.Answer answer,
            int messages,
            boolean hasMore,
            long sinceNanos,
            boolean passedOver) {}

    RefusalSearch(MessageKind kind, long nowNanos) {
        this.kind = kind;
        this.begunNanos = nowNanos;
    }

    /// Returns the most messages that the Device's next request to `director` may have.
    int nextMessages(SyslogExportHistory director, long nowNanos) {
        if (isOverdue(director, nowNanos) && !throttled && hasEvidence(deviceRefused, director, nowNanos)) {
            return LIMIT_MAX;
        }
        if (isInRow()) {
            return hasEvidence(firstRefused, director, nowNanos) ? limit : 1;
        }
        boolean untried = limit == LIMIT_MAX || !deviceRefused.containsKey(director);
        return state instanceof Halving && (untried || hasEvidence(deviceRefused, director, nowNanos)) ? limit : 1;
    }

    Step onRefused(Refusal refusal, long nowNanos) {
        boolean isFirst = deviceRefused.isEmpty();
        note(refusal, nowNanos);
        if (kind.isOnDisk()
                && refusal.passedOver
                && refusal.director.isAccepting(SyslogExportTimes.EVIDENCE, nowNanos)) {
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

    private void note(Refusal refusal, long nowNanos) {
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
    }

    private Step onSeveralRefused(Refusal refusal, long nowNanos) {
        boolean acceptsOthers = !throttled && hasEvidence(deviceRefused, refusal.director, nowNanos);
        if (acceptsOthers && isOverdue(refusal.director, nowNanos)) {
            return Step.SET_ASIDE;
        }
        if (acceptsOthers && setsRequestsAside()) {
            return Step.SEND_LAST_ALONE;
        }
        limit = Math.ceilDiv(refusal.messages, 2);
        return acceptsOthers ? Step.CONTINUE : Step.WAIT;
    }

    private Step onFirstRefused(Refusal refusal, long nowNanos) {
        var director = refusal.director;
        firstRefused.putIfAbsent(director, nowNanos);
        var trial = state instanceof OnTrial running ? running : new OnTrial(state, nowNanos, 0, 0, false);
        // A drop is final. If a limit has lately given the same answer, each refusal needs new evidence to count.
        boolean needsNewEvidence = !kind.isOnDisk()
                && director.isAnswerOfLimit(refusal.answer.code(), nowNanos - SyslogExportTimes.COOL_DOWN);
        state = needsNewEvidence ? trial : trial.withRefusals(0);
        boolean expected = !throttled && (isInRow() || kind.isAsideReplay());
        if (!kind.isOnDisk() && isTransient(director, nowNanos) || !expected && !hasLasted(trial, refusal, nowNanos)) {
            return Step.WAIT;
        }
        // The last message has no later one as a test message, so acceptances from before it went alone
        // have to do.
        boolean isLast = !refusal.hasMore && !throttled && nowNanos - trial.sinceNanos >= SyslogExportTimes.LASTING;
        if (!hasEvidence(isLast ? deviceRefused : firstRefused, director, nowNanos)) {
            return Step.SEND_TEST_MESSAGE;
        }
        int refusals = trial.refusals + 1;
        state = trial.withRefusals(refusals);
        if (needsNewEvidence) {
            firstRefused.put(director, nowNanos);
            deviceRefused.put(director, nowNanos);
        }
        return refusals >= (expected ? 0 : REFUSALS_MIN) + kind.extraRefusals() ? Step.SET_ASIDE : Step.CONTINUE;
    }

    void onAccepted(SyslogExportHistory director, int messages, long nowNanos) {
        if (last != null && messages >= last.messages) {
            onRefusedAccepted(director, last, nowNanos);
        }
        acceptedNanos = nowNanos;
        suspects = Math.max(0, suspects - messages);
        limit = suspects > 0 ? limit : Math.min(LIMIT_MAX, limit * GROWTH);
        onNextMessage(new Halving());
    }

    private void onRefusedAccepted(SyslogExportHistory director, Refusal refusal, long nowNanos) {
        firstAsideNanos = throttled ? firstAsideNanos : null;
        if (refusal.director.equals(director) || state instanceof OnTrial && firstRefused.containsKey(director)) {
            director.onRepeatAccepted(
                    Objects.requireNonNull(answers.get(director)).outcome(), nowNanos);
        }
    }

    void onSetAside(Refusal refusal, long nowNanos) {
        var longer = new InRow(Math.min(LIMIT_MAX, row().messages + refusal.messages), row().nearEnd && limit > 1);
        onNextMessage(refusal.hasMore && !throttled ? longer : new Halving());
        if (!refusal.hasMore || setsRequestsAside() && !isOverdue(refusal.director, nowNanos)) {
            // An unbroken row takes few requests, so its end is always worth finding.
            firstAsideNanos = null;
        } else if (firstAsideNanos == null) {
            firstAsideNanos = nowNanos;
        }
        int next = longer.nearEnd ? Math.ceilDiv(limit, 2) : Math.min(LIMIT_MAX, limit * GROWTH);
        limit = setsRequestsAside() ? next : 1;
        suspects = 0;
        if (isInRow() && isTransient(refusal.director, nowNanos)) {
            firstRefused.put(refusal.director, nowNanos);
        }
    }

    /// Notes that the row of refused messages ends within the last refused request, as [Step#SEND_LAST_ALONE] has
    /// shown.
    /// The next request has half that size.
    void onEndOfRowSeen() {
        var ending = new InRow(row().messages, true);
        state = state instanceof OnTrial trial
                ? new OnTrial(ending, trial.sinceNanos, trial.refusals, trial.testMessages, trial.testAccepted)
                : ending;
        limit = Math.max(1, suspects / 2);
        last = null;
    }

    /// Tells the search which message is first now. If that has changed, the trial of the former first message
    /// ends, as it may have left by another way.
    ///
    /// @param stamp the timestamp of the Device's first message
    void onFirstMessage(long stamp) {
        if (stamp != firstStamp) {
            firstStamp = stamp;
            onNextMessage(state instanceof OnTrial trial ? trial.before : state);
        }
    }

    /// Enters the state `next` for a new first message, and forgets the refusals of the former one. Within a row of
    /// refused messages, the evidence against the first holds for the whole row, and is kept.
    private void onNextMessage(State next) {
        state = next;
        last = null;
        if (!isInRow()) {
            firstRefused.clear();
        }
    }

    /// Counts another test message, and returns its index among the `later` messages that follow the one on trial.
    int nextTestMessage(int later) {
        var trial = (OnTrial) state;
        state = new OnTrial(trial.before, trial.sinceNanos, trial.refusals, trial.testMessages + 1, trial.testAccepted);
        return throttled ? 0 : (int) (trial.testMessages * TEST_MESSAGE_STRIDE % later);
    }

    void onTestMessageAccepted(long nowNanos) {
        var trial = (OnTrial) state;
        state = new OnTrial(trial.before, trial.sinceNanos, trial.refusals, trial.testMessages, true);
        acceptedNanos = nowNanos;
    }

    /// Whether the next export needs messages from which to choose a test message.
    boolean needsTestMessages() {
        return state instanceof OnTrial trial && trial.testMessages > 0 && !throttled;
    }

    /// Whether it is time to send the Device's newest message as a test message. An old backlog and a wrong path
    /// look alike until the Director gets a recent message.
    boolean testsWithNewest(SyslogExportHistory director, long nowNanos) {
        return !throttled && (isInRow() || ageNanos(director, nowNanos) >= SyslogExportTimes.LASTING_LONG);
    }

    boolean setsRequestsAside() {
        return row().messages >= kind.singlesMax();
    }

    /// Whether the search looks for a fault in the data, because none of its answers is one that a limit gives.
    boolean isForData() {
        return answers.values().stream().noneMatch(LogExporter.Answer::pushesBack);
    }

    private InRow row() {
        return (state instanceof OnTrial trial ? trial.before : state) instanceof InRow row ? row : InRow.NONE;
    }

    private boolean isInRow() {
        return row().messages > 0;
    }

    /// Whether `director` has shown that it works since the time that `refused` has for it, by accepting something
    /// else. For a throttled Device only its own accepted messages count. Otherwise, what was set aside before
    /// needs no new evidence.
    private boolean hasEvidence(Map<SyslogExportHistory, Long> refused, SyslogExportHistory director, long nowNanos) {
        var since = refused.get(director);
        if (throttled) {
            return since != null && acceptedNanos != null && acceptedNanos - since >= 0;
        }
        long nanos = isInRow() ? kind.rowEvidenceNanos() : SyslogExportTimes.EVIDENCE;
        var answer = answers.get(director);
        if (kind.isOnDisk() && !kind.isAsideReplay() && answer != null && answer.pushesBack()) {
            return since != null
                    && acceptedNanos != null
                    && acceptedNanos - since >= 0
                    && nowNanos - acceptedNanos < nanos;
        }
        return kind.isAsideReplay()
                || since != null && director.hasAcceptedSince(since) && director.isAccepting(nanos, nowNanos);
    }

    private boolean hasLasted(OnTrial trial, Refusal refusal, long nowNanos) {
        long trialNanos = nowNanos - trial.sinceNanos;
        if (throttled) {
            return Math.max(trialNanos, nowNanos - refusal.sinceNanos) >= SyslogExportTimes.LASTING_LONG
                    || trial.testAccepted
                    || kind.isAsideReplay();
        }
        if (isTransient(refusal.director, nowNanos)) {
            return trialNanos >= SyslogExportTimes.LASTING_LONG;
        }
        return ageNanos(refusal.director, nowNanos) >= SyslogExportTimes.LASTING
                || !refusal.answer.blamesDirector()
                        && !refusal.answer.mayComeFromLimit()
                        && hasEvidence(deviceRefused, refusal.director, nowNanos);
    }

    /// Whether the search has held up a replay for so long that whole refused requests are set aside. An aside
    /// replay then finishes the search.
    private boolean isOverdue(SyslogExportHistory director, long nowNanos) {
        return kind.equals(MessageKind.REPLAYED)
                && firstAsideNanos != null
                && nowNanos - firstAsideNanos >= SyslogExportTimes.WAIT_MAX
                && !isTransient(director, nowNanos);
    }

    /// Whether the last refusal by `director` is of a kind that repeats have lately overcome.
    private boolean isTransient(SyslogExportHistory director, long nowNanos) {
        var answer = answers.get(director);
        return answer != null && director.isTransient(answer.outcome(), nowNanos);
    }

    private long ageNanos(SyslogExportHistory director, long nowNanos) {
        return Math.max(nowNanos - begunNanos, director.backoff.outageNanos(nowNanos));
    }
}
