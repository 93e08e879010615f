package dev.usher.gateway.data.delivery.otlp;

import dev.usher.gateway.core.exchange.ExchangeOutcome;
import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.data.delivery.otlp.LogExporter.Answer;
import dev.usher.gateway.data.delivery.otlp.SyslogExportBudget.Purpose;
import dev.usher.gateway.data.delivery.queue.BacklogOwner;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Decides how the messages of each Device in one backlog are grouped into OTLP requests, and what follows each answer.
/// It sends nothing itself.
///
/// The goals, in their order: deliver what a plain shipper would, delete nothing while the spool has room, confirm no
/// more than the answers can tell, and let one Device delay the others little.
///
/// ## Words
///
/// - A **push-back** is 429, 502, 503, 504, or a 500 with `Retry-After`. It **throttles** if it is 429 or has
///   `Retry-After`. Those, any 500 and a lost connection **blame the Director**; 260, 3xx and the other 4xx do not.
///   Another status, such as 403, counts as a push-back for five minutes after the Director has accepted the messages
///   that had got it.
/// - A Director is **working** for 15 s after an acceptance. It is **limited** for a minute after it has accepted what
///   it had pushed back, if that concerned several Devices.
/// - It is in an **outage** from its third refusal in a row, not counting most repeats, until it accepts. Refused
///   Devices then take turns at the tries of each pause, and the pauses double from 1 s to 30 s. If a limit may give
///   the answer, the tries become fewer, and new Devices wait for the pause too.
/// - A **ban** is such an outage that has lasted 12 s. Its end can show a limit, and can begin a **cool-down**:
///   five minutes in which the Director stays limited, and small full batches have shrinking pauses.
/// - The **full batch** has all Devices that need no request apart. Any other request is **extra**, and needs one of
///   the 64 permits of the Director's `SyslogExportBudget`. At a limit, only four come back each second, and solo
///   requests get at most 40 and then one for every eighth full batch.
/// - A **solo request** sends a Device alone, because a 204 may tell of only one Device of a request, as Loki's does.
/// - A **repeat** sends refused messages again as they are. A **replay** reads the spool, and an **aside replay**
///   is the replay of what was set aside.
/// - A Device gets a **strike** if it is pushed back alone while others are accepted, and is a suspect after three. Any
///   other answer makes it a suspect if it comes twice.
///
/// ## The states of a Device
///
/// ```text
///           push-back               still pushed back              refused alone, while
///                                   after 2, 10 or 15 s            others are accepted
///   Clear ────────────▶ Repeating ───────────────────▶ Divided ──────────────────────▶ Suspect
///     │                     ▲                           │   ▲
///     │                     └── ───── overload ─────────┘   │         An acceptance of all its messages
///     └─────────────────── any other refusal ───────────────┘         makes a Device Clear again.
/// ```
///
/// ## The messages of a Device that is refused alone
///
/// Live messages go to the spool if there is one, and their replay runs a [RefusalSearch]. That halves the request from
/// the front. A single message is set aside when the Director has refused it, has accepted something else, and refuses
/// it three more times. Without a spool it is dropped, after six more. If nothing else is accepted within 3 s, a later
/// message goes as a test message. For a throttled Device only its own accepted messages count, and its only test
/// message is its second message, from 12 s after its first refusal.
///
/// The durations are in [SyslogExportTimes]. *Confined to one event loop.*
final class RefusalPolicy {
    /// The approximate number of parts into which the Devices of a refused request are divided.
    private static final int PARTS = 8;

    private static final int STRIKES_MAX = 3;

    /// The number of Devices that still counts as few: the Director's budget has room to send each of them alone.
    private static final int FEW_DEVICES = 32;

    private static final int REFUSED_DEVICES_MAX = 8192;

    final MessageKind kind;

    private final BacklogFacts backlog;
    private final DeviceStandings ofListener;

    /// The standings of the Devices that were refused in this backlog. They are kept apart from those of the
    /// listener, because another backlog of the same address may be accepted meanwhile, which says nothing of these
    /// messages.
    private final SequencedMap<IpAddress, Standing> ofBacklog = new LinkedHashMap<>();

    private final SequencedMap<IpAddress, RefusalSearch> searches = new LinkedHashMap<>();
    private final SequencedMap<IpAddress, SharedRequest> sharedRefusals = new LinkedHashMap<>();
    private @Nullable Long firstDelayNanos;
    private long lastDelayNanos;

    /// What the policy needs to know of its backlog.
    interface BacklogFacts {
        /// Whether messages that come back from a Director go to a spool. False in a replay, without a
        /// spool, and while the spool is full.
        boolean canSpool();

        /// Whether the backlog's waiting datagrams take a critical part of their room in memory, or its
        /// listener is ending.
        boolean isUrgent();

        /// Whether the backlog replays messages that were set aside, and must drop them if they are refused
        /// again, because the spool needs their room.
        boolean isLastTry();

        /// Returns the mutable set of the Devices that a Director has accepted in a request of their own
        /// during this replay. Returns null for live messages, or if the set is full.
        @Nullable
        Set<IpAddress> passedSoloInReplay();
    }

    /// What the sender of a refused request does next.
    enum Action {
        /// Give the messages back to their backlog, which sends them again at once.
        CONTINUE,
        /// Give the messages back to their backlog, which sends them again when the policy no longer holds
        /// them back.
        WAIT,
        /// Give the messages back to their backlog, which sends them again at another Director if there is
        /// one.
        LEAVE_DIRECTOR,
        /// Send the messages again at once, in smaller requests.
        SEND_SMALLER,
        /// Send alone the later message that [Attempt#nextTestMessage] names, to see whether the Director
        /// accepts anything.
        SEND_TEST_MESSAGE,
        /// Send alone the last message that the Device has in this export, to see whether the Director
        /// accepts it.
        TEST_WITH_LAST,
        /// Send a copy of the Device's newest message on disk, to see whether the Director accepts a recent
        /// message.
        TEST_WITH_NEWEST,
        /// Send the last message of the refused request, to see whether all of them are refused.
        SEND_LAST_ALONE,
        /// Move the request's messages to the spool's queue for refused messages. Drop them if they are
        /// not replayed from a spool, or the spool has no room for that.
        SET_ASIDE
    }

    sealed interface State {}

    /// The state of a Device with no open refusal. Its messages go in the full batch, the request that it shares
    /// with all other Devices, unless it is due for a solo request.
    record Clear() implements State {}

    /// The state of a Device that was pushed back. Its messages go again like those of a clear Device, after a wait
    /// of a second or of `Retry-After`. Nothing is searched or set aside.
    record Repeating(long sinceNanos) implements State {}

    /// The state of a Device that was in a refused request. Its messages go in extra requests with ever fewer other
    /// Devices, and in the end alone.
    ///
    /// @param nextRepeatNanos the time from which an overload makes the Device repeat in the full batch again
    record Divided(long nextRepeatNanos) implements State {}

    /// The state of a Device that is known to be refused. Its messages go only in requests of their own, and the
    /// status names it.
    record Suspect() implements State {}

    /// The shortest run of messages at the front of one Device's backlog that was refused with the same answer.
    ///
    /// @param firstStamp the timestamp of the first of those messages, which identifies it
    record Front(long firstStamp, int messages) {}

    /// One refused request, with the state of its Director at that time.
    ///
    /// @param working whether the Director had accepted a request in the 15 s before
    /// @param inOutage whether the Director was refusing everything
    /// @param front the refused messages if the request was that of one Device alone; else null
    record Refusal(
            SyslogExportHistory director,
            Answer answer,
            int devices,
            int messages,
            boolean working,
            boolean inOutage,
            @Nullable Front front,
            long nanos) {
        Refusal(
                SyslogExportHistory director,
                Answer answer,
                int devices,
                int messages,
                @Nullable Front front,
                long nanos) {
            this(
                    director,
                    answer,
                    devices,
                    messages,
                    director.isWorking(nanos),
                    director.backoff.isOutage(),
                    front,
                    nanos);
        }

        /// Whether a later acceptance has shown that this refusal came from a limit, and not from the
        /// refused messages.
        boolean wasMisread() {
            return !answer.pushesBack() && director.isAnswerOfLimit(answer.code(), nanos);
        }

        /// Whether a limit may have given this refusal, and the same Director has now accepted a
        /// request of one Device with all the refused messages, so that they were not its cause.
        boolean isDisprovedBy(SyslogExportHistory accepting, long acceptedFirstStamp, int acceptedMessages) {
            return answer.mayComeFromLimit()
                    && director.equals(accepting)
                    && front != null
                    && front.firstStamp == acceptedFirstStamp
                    && acceptedMessages >= front.messages;
        }

        boolean isAtLimit() {
            return working && director.budget.isLimited(nanos);
        }

        /// Whether the Director was not working at the time of this refusal, and has accepted something
        /// since.
        boolean directorHasComeBack() {
            return !working && director.hasAcceptedSince(nanos - SyslogExportTimes.WORKING);
        }

        /// Whether the Director had accepted nothing in the 2 s before this refusal, nor since. That is
        /// rare at a limit which counts only accepted requests.
        boolean followsNoAcceptance() {
            return !director.hasAcceptedSince(nanos - SyslogExportTimes.REPEAT);
        }

        boolean continuesPushBacks() {
            return answer.mayComeFromLimit() && inOutage && followsNoAcceptance();
        }

        boolean suggestsOverload() {
            return isAtLimit() || working && answer.isUnavailable();
        }
    }

    /// One Device's record of acceptances and refusals, which decides how many Devices may share its next request.
    /// *Immutable.*
    ///
    /// @param passedSolo whether a Director has accepted a request with only this Device's messages, and no later
    ///     refusal has put that in doubt
    /// @param devicesMax in the state [Divided], the most Devices that this Device's next request may contain
    /// @param strikes the penalty points for being refused alone while other requests were accepted
    /// @param last the Device's last refusal; null if it has had none, or has been cleared since
    record Standing(
            State state,
            boolean passedSolo,
            int devicesMax,
            int strikes,
            @Nullable Refusal last) {
        static final Standing NEW = new Standing(new Clear(), false, Integer.MAX_VALUE, 0, null);
        static final Standing PASSED_SOLO = new Standing(new Clear(), true, Integer.MAX_VALUE, 0, null);

        Standing after(Refusal refusal) {
            int newStrikes = Math.min(STRIKES_MAX, strikes + strikesOf(refusal));
            var next = newStrikes == STRIKES_MAX ? new Suspect() : stateAfter(refusal);
            return next instanceof Repeating
                    ? new Standing(next, passedSolo && !repeatMayHide(refusal), devicesMax, newStrikes, refusal)
                    : new Standing(next, false, devicesAfter(refusal), newStrikes, refusal);
        }

        /// Returns the most Devices in this Device's next request: about an eighth of those in the refused
        /// request, and no more than before. The earlier bound is dropped if another answer follows a
        /// push-back, since how far push-backs have divided a Device says nothing of the cause of that
        /// answer.
        private int devicesAfter(Refusal refusal) {
            boolean newCause = last != null && last.answer.pushesBack() && !refusal.answer.pushesBack();
            return Math.clamp(refusal.devices / PARTS, 1, newCause ? Integer.MAX_VALUE : devicesMax);
        }

        /// Whether `refusal` leaves this standing unchanged. It does if it is a push-back at a limit,
        /// and the Device is the likely cause of an earlier refusal that was no push-back. The limit
        /// has then only kept the real answer from the request.
        boolean ignores(Refusal refusal) {
            return refusal.answer.pushesBack()
                    && refusal.isAtLimit()
                    && last != null
                    && !last.answer.pushesBack()
                    && !mayNotBeTheCause();
        }

        private State stateAfter(Refusal refusal) {
            long now = refusal.nanos;
            boolean pushBack = refusal.answer.pushesBack();
            return switch (state) {
                case Clear _ -> pushBack && isWorthRepeating(refusal) ? new Repeating(now) : new Divided(now);
                case Repeating(long since) -> {
                    if (pushBack && now - since < repeatNanos(refusal)) {
                        yield state;
                    }
                    // So few repeats do not rule out a limit, which may still show.
                    boolean brief = refusal.answer.throttles() && now - since < SyslogExportTimes.REPEAT_UNAVAILABLE;
                    yield new Divided(brief ? now : now + SyslogExportTimes.WAIT_MAX);
                }
                case Divided _ -> pushBack && refusal.suggestsOverload() && mayRepeat(now) ? new Repeating(now) : state;
                case Suspect _ -> state;
            };
        }

        private static boolean isWorthRepeating(Refusal refusal) {
            return refusal.suggestsOverload() || refusal.devices > 1 && (refusal.working || !refusal.inOutage);
        }

        /// Returns how long refused messages are repeated before they are divided: 15 s at a limited
        /// Director, 10 s if a working Director answers 502, 503 or 504, and else 2 s.
        private static long repeatNanos(Refusal refusal) {
            if (refusal.isAtLimit()) {
                return SyslogExportTimes.WORKING;
            }
            return refusal.suggestsOverload() ? SyslogExportTimes.REPEAT_UNAVAILABLE : SyslogExportTimes.REPEAT;
        }

        private boolean mayRepeat(long nowNanos) {
            return state instanceof Divided divided && nowNanos - divided.nextRepeatNanos >= 0;
        }

        /// Whether the acceptance of a repeat could hide that this Device is still throttled, so that it
        /// needs a new solo request. The answer to a shared request may tell of only one Device. This
        /// applies only to a few Devices, and not at a limited Director.
        private static boolean repeatMayHide(Refusal refusal) {
            return refusal.answer.throttles()
                    && refusal.devices <= FEW_DEVICES
                    && !refusal.director.budget.isLimited(refusal.nanos);
        }

        /// Returns how many strikes `refusal` adds. A Device gets strikes only if it is refused alone, and
        /// the Director has accepted something since the Device's last refusal.
        private int strikesOf(Refusal refusal) {
            if (refusal.devices > 1 || last == null || !refusal.director.hasAcceptedSince(last.nanos)) {
                return 0;
            }
            if (!refusal.answer.pushesBack()) {
                // A new answer may be the start of an outage.
                return refusal.answer.code().equals(last.answer.code()) ? STRIKES_MAX : 0;
            }
            return state instanceof Repeating || refusal.director.budget.hasShownLimitSince(last.nanos) ? 0 : 1;
        }

        /// Whether `refusal` is the first push-back since the Director has come back, for a divided
        /// Device whose next repeat is due. The Device's search and its waits then begin anew.
        boolean startsAfresh(Refusal refusal) {
            return mayRepeat(refusal.nanos)
                    && last != null
                    && last.director.equals(refusal.director)
                    && !last.working
                    && refusal.working
                    && refusal.answer.pushesBack();
        }

        /// Whether a divided Device may stop waiting early after a push-back. A wait that the Director has
        /// not asked for ends when that Director comes back or shows a limit.
        boolean waitHasEnded() {
            return state instanceof Divided
                    && last != null
                    && last.answer.pushesBack()
                    && last.answer.waitMillis() < 0
                    && (last.director.budget.hasShownLimitSince(last.nanos + 1) || last.directorHasComeBack());
        }

        /// Whether the Device may not be the cause of its last refusal, because a limit or an outage can
        /// explain it.
        boolean mayNotBeTheCause() {
            return !(state instanceof Suspect) && (last == null || last.answer.pushesBack() || last.inOutage);
        }

        /// Whether an accepted request with so many `devices` and `messages` shows that this Device's last
        /// refusal came from a limit, and not from a message.
        boolean showsLimit(int devices, int messages) {
            return last != null
                    && last.answer.pushesBack()
                    && !(state instanceof Suspect)
                    && (last.working || state instanceof Repeating && !last.inOutage)
                    && (devices > FEW_DEVICES || isRepeatedBy(devices, messages));
        }

        /// Whether a request with so many of the refused Devices and so many messages holds all of the refused
        /// request.
        boolean isRepeatedBy(int devices, int messages) {
            return last != null && devices >= last.devices && messages >= last.messages;
        }

        /// Whether the Device is throttled or gets no answer while others are accepted, so that its messages
        /// are likely to wait for long.
        boolean blocksOthers() {
            return state instanceof Suspect && last != null && (last.answer.throttles() || last.answer.isTimeout());
        }

        Standing with(State other) {
            return new Standing(other, passedSolo, devicesMax, strikes, last);
        }
    }

    /// Identifies one Device within one backlog, by that backlog's policy and the Device's address.
    record Device(RefusalPolicy policy, IpAddress address) {}

    /// Identifies a Device in a Director's `SyslogExportBackoff`, whichever backlog the Device is in.
    private record Key(DeviceStandings listener, IpAddress device, boolean aside) {}

    RefusalPolicy(MessageKind kind, BacklogFacts backlog, DeviceStandings ofListener) {
        this.kind = kind;
        this.backlog = backlog;
        this.ofListener = ofListener;
    }

    /// Returns why `device` needs an extra request; null if its messages go in the full batch with those of all
    /// other Devices.
    @Nullable
    Purpose purposeOf(IpAddress device, SyslogExportHistory director, long nowNanos) {
        forgetMisreadRefusal(device);
        var standing = standing(device);
        var search = searches.get(device);
        if (kind.isAsideReplay() || standing.state instanceof Suspect) {
            return Purpose.SUSPECT;
        }
        if (standing.state instanceof Divided || standing.state instanceof Clear && search != null) {
            return search != null && search.isForData() ? Purpose.SEARCH : Purpose.DIVISION;
        }
        // A Device whose message was set aside in the last minute is likely to send more of them.
        if (ofListener.wasLatelySetAside(device, nowNanos)) {
            return Purpose.SEARCH;
        }
        return needsSoloRequest(device, standing, director, nowNanos) ? Purpose.SOLO : null;
    }

    /// Makes `device` clear again if its last refusal has turned out to come from a limit, and not from its
    /// messages. Does nothing in an aside replay.
    private void forgetMisreadRefusal(IpAddress device) {
        var last = standing(device).last;
        if (last != null && last.wasMisread() && !kind.isAsideReplay()) {
            clear(device, false, List.of(last.director));
        }
    }

    /// Whether `device` must be sent alone once, to see that it is accepted. That is needed only at a Director that
    /// answers 204, or has accepted nothing yet. Each replay needs a new solo request, since old messages may be
    /// refused, unless a push-back has caused that replay.
    private boolean needsSoloRequest(IpAddress device, Standing standing, SyslogExportHistory director, long nowNanos) {
        var passed = backlog.passedSoloInReplay();
        return director.mayHideRejections()
                && (!standing.passedSolo
                        || passed != null
                                && !passed.contains(device)
                                && !director.budget.isLimited(nowNanos)
                                && !repeats(device));
    }

    /// Returns the most Devices that may share the extra request of `device`. Only a divided Device shares one.
    /// Even that goes alone if the Director's answer to a shared request may not tell of each Device, unless the
    /// Director is limited or no spool can hold the messages while they wait for so many requests.
    int devicesMax(IpAddress device, Purpose purpose, SyslogExportHistory director, long nowNanos) {
        var standing = standing(device);
        boolean alone = purpose != Purpose.DIVISION
                || !(standing.state instanceof Divided)
                || searches.containsKey(device)
                || director.mayHideRejections() && hasSpool() && !director.budget.isLimited(nowNanos);
        return alone ? 1 : standing.devicesMax;
    }

    /// Whether a Device that has got no permit for its extra request waits for one. If not, it goes in the full
    /// batch. Only a Device that would spoil that batch waits without an end, and at a limited Director no other
    /// waits at all.
    boolean waitsForPermit(IpAddress device, Purpose purpose, SyslogExportHistory director, long nowNanos) {
        if (purpose == Purpose.SUSPECT) {
            onDelayed(nowNanos);
            return true;
        }
        if (!hasSpool() && backlog.isUrgent()) {
            return false;
        }
        if (!standing(device).mayNotBeTheCause() || ofListener.wasLatelySetAside(device, nowNanos)) {
            onDelayed(nowNanos);
            return true;
        }
        long waitNanosMax = hasSpool() || purpose != Purpose.SOLO ? SyslogExportTimes.WAIT_MAX : SyslogExportTimes.GAP;
        return !director.budget.isLimited(nowNanos) && director.budget.onShortage(nowNanos) < waitNanosMax;
    }

    /// Whether `device` still waits after its refusal. The full batch waits only for the pauses of the budget. An
    /// extra request also waits for those of an outage, unless it is a repeat at a working Director.
    boolean isHeldBack(IpAddress device, SyslogExportHistory director, long nowNanos) {
        var purpose = purposeOf(device, director, nowNanos);
        if (purpose == null
                || backlog.isLastTry()
                || !kind.isAsideReplay() && standing(device).waitHasEnded()) {
            return false;
        }
        return repeats(device) && director.isWorking(nowNanos)
                ? director.backoff.delays(keyOf(device), nowNanos)
                : director.backoff.holdsBack(keyOf(device), purpose, nowNanos);
    }

    /// Whether `messages` suffice for the next request of the Device's search and for a test message, so that
    /// the export need take no more. False if no search runs, if the search needs a choice of test messages,
    /// and in a last try.
    boolean hasEnough(IpAddress device, int messages, SyslogExportHistory director, long nowNanos) {
        var search = repeats(device) ? null : searches.get(device);
        return search != null
                && !search.needsTestMessages()
                && !backlog.isLastTry()
                && messages > search.nextMessages(director, nowNanos);
    }

    /// Whether one request of `device` may hold messages that have arrived `nanos` apart. For spooled messages that
    /// span is limited to [SyslogExportTimes#SPAN_MAX], unless the search sets whole requests aside.
    boolean maySpan(IpAddress device, long nanos) {
        if (!kind.isOnDisk() || nanos <= SyslogExportTimes.SPAN_MAX) {
            return true;
        }
        var search = repeats(device) ? null : searches.get(device);
        return search != null && search.setsRequestsAside();
    }

    /// Describes a request that Devices share: a full batch, or a part of a refused one.
    ///
    /// @param eventLoops how many event loops have brought a part of the request; each of them gets the answer
    /// @param bytes the size of the whole request
    /// @param messages the number of messages that this event loop has brought
    record SharedRequest(
            SyslogExportHistory director,
            boolean extra,
            int eventLoops,
            int bytes,
            int messages,
            boolean ofOneAddress,
            long sentNanos) {}

    /// Handles the acceptance of a shared request. Its Devices that were refused before become clear, and their
    /// acceptance may show that the Director has a limit.
    ///
    /// @param repeated the request's Devices that were refused before
    /// @param directors the histories of all Directors of the service that are in rotation
    static void onAccepted(
            SharedRequest request, List<Device> repeated, List<SyslogExportHistory> directors, long nowNanos) {
        for (var device : repeated) {
            var policy = device.policy;
            if (!request.extra) {
                policy.noteLimit(device.address, repeated.size() * request.eventLoops, request.messages, nowNanos);
            }
            policy.clear(device.address, policy.standing(device.address).passedSolo, directors);
            policy.firstDelayNanos = policy.searches.isEmpty() ? null : policy.firstDelayNanos;
        }
    }

    /// Handles the refusal of a shared request: it updates each Device's standing and the Director's waits. Returns
    /// what the sender does next.
    ///
    /// @param counts whether this call counts the refusal for the Director; false if another event loop does
    static Action onRefused(SharedRequest request, List<Device> devices, Answer answer, boolean counts, long nowNanos) {
        var director = request.director;
        if (answer.outcome() == ExchangeOutcome.TOO_LARGE
                && director.onTooLarge(request.bytes, nowNanos)
                && request.messages > 1) {
            return Action.SEND_SMALLER;
        }
        var refusal =
                new Refusal(director, answer, devices.size() * request.eventLoops, request.messages, null, nowNanos);
        boolean repeats = false;
        boolean wasClear = true;
        for (var device : devices) {
            wasClear &= device.policy.standing(device.address).state instanceof Clear;
            device.policy.onRefusedWithOthers(device.address, request, refusal);
            repeats |= device.policy.repeats(device.address);
        }
        if (counts && !request.extra && !(repeats && refusal.isAtLimit())) {
            director.onSharedRefusal(request.sentNanos);
        }
        if (repeats) {
            // All Devices pause, unless a request that was in flight beside this one has just made room.
            boolean asked = answer.waitMillis() >= 0;
            long usualNanos = director.hasAcceptedSince(request.sentNanos) ? 0 : director.repeatPauseNanos(nowNanos);
            long nanos = answer.waitNanos(usualNanos, SyslogExportTimes.SHARED_RETRY_AFTER_MAX);
            if (counts || nanos > 0) {
                director.budget.pause(nanos, asked, nowNanos);
            }
            return Action.WAIT;
        }
        if (counts) {
            director.backoff.onRefused(answer.code(), false, nowNanos);
            if (!request.extra && wasClear && refusal.continuesPushBacks()) {
                // Without this pause, Devices that were not refused yet would keep up the rate of full batches.
                director.budget.pause(director.backoff.pauseLeftNanos(nowNanos), false, nowNanos);
            }
        }
        return answer.blamesDirector() ? Action.LEAVE_DIRECTOR : Action.CONTINUE;
    }

    private void onRefusedWithOthers(IpAddress device, SharedRequest request, Refusal refusal) {
        var director = refusal.director;
        var answer = refusal.answer;
        forgetMisreadRefusal(device);
        var before = standing(device).state;
        if (before instanceof Clear) {
            director.backoff.forget(keyOf(device));
        }
        noteRefusal(device, refusal);
        if (repeats(device)) {
            return;
        }
        long longestNanos =
                request.ofOneAddress ? SyslogExportTimes.RETRY_AFTER_MAX : SyslogExportTimes.SHARED_RETRY_AFTER_MAX;
        long waitNanos = answer.waitNanos(answer.blamesDirector() ? SyslogExportTimes.WAIT : 0, longestNanos);
        if (before instanceof Repeating(long since) && !request.ofOneAddress) {
            // The repeats have used a part of the longest wait.
            waitNanos = Math.min(waitNanos, Math.max(SyslogExportTimes.WAIT, longestNanos - (refusal.nanos - since)));
        }
        if (before instanceof Repeating && answer.throttles() && director.budget.isLimited(refusal.nanos)) {
            director.onThrottledForGood(request.bytes, refusal.nanos);
        }
        if (!backlog.canSpool()) {
            putLimited(sharedRefusals, device, request);
        }
        director.backoff.delay(keyOf(device), waitNanos, refusal.nanos);
    }

    /// Counts as a timeout for `device` a request that is abandoned after a long time without an answer. A message
    /// can be the cause, so the request's Devices are divided.
    void onUnanswered(IpAddress device, SyslogExportHistory director, int devices, int messages, long nowNanos) {
        noteRefusal(device, new Refusal(director, Answer.TIMEOUT, devices, messages, null, nowNanos));
    }

    /// Describes a request with the messages of only one Device.
    ///
    /// @param arrivalNanos the arrival time of the request's first message
    record OwnRequest(int messages, int bytes, long arrivalNanos, long sentNanos) {}

    /// Describes the messages that a Device has beyond its refused request.
    ///
    /// @param inExport how many later messages the same export has, from which a test message can be taken
    /// @param inBacklog whether further messages wait in the backlog or in the spool
    /// @param cutShort whether the export has left out messages that the search did not need
    /// @param newestStamp the timestamp of the Device's newest message, if that is known and still on disk; else
    ///     null
    record Later(
            int inExport,
            boolean inBacklog,
            boolean cutShort,
            @Nullable Long newestStamp) {}

    /// Decides about one request that has the messages of a single Device, and about the test messages that follow
    /// its refusal.
    final class Attempt {
        private final IpAddress device;
        private final SyslogExportHistory director;
        private final long firstStamp;
        private final Key key;
        private @Nullable Searching searching;

        /// The search that has handled the refusal of this attempt.
        ///
        /// @param begins whether this refusal has begun the search
        private record Searching(RefusalSearch search, RefusalSearch.Refusal refusal, boolean begins) {}

        Attempt(IpAddress device, SyslogExportHistory director, long firstStamp) {
            this.device = device;
            this.director = director;
            this.firstStamp = firstStamp;
            this.key = keyOf(device);
        }

        /// Begins the attempt, and returns the most messages that its request may have. A running
        /// search limits that number, and a repeat in a long outage has only one message. There is no
        /// limit in a last try, or if refused messages can go to a spool.
        int begin(long nowNanos) {
            int limit = director.backoff.isRepeatInOutage(key) && !director.isWorking(nowNanos) ? 1 : Integer.MAX_VALUE;
            var search = searches.get(device);
            if (search != null) {
                search.onFirstMessage(firstStamp);
                limit = Math.min(limit, search.nextMessages(director, nowNanos));
            }
            return backlog.isLastTry() || backlog.canSpool() ? Integer.MAX_VALUE : limit;
        }

        /// Handles the acceptance of the Device's own request. It advances any search, and may show that
        /// the Director has a limit.
        ///
        /// @param whole whether the search had kept no messages out of the request; the Device then becomes
        ///     clear
        void onAccepted(int messages, boolean whole, List<SyslogExportHistory> directors, long nowNanos) {
            onProgress();
            var last = standing(device).last;
            if (last != null && last.isDisprovedBy(director, firstStamp, messages)) {
                director.onAnswerOfLimit(last.answer.code(), nowNanos);
            }
            noteLimit(device, 1, messages, nowNanos);
            forgetMisreadRefusal(device);
            var search = searches.get(device);
            if (search != null) {
                search.onAccepted(director, messages, nowNanos);
            }
            if (whole) {
                clear(device, true, directors);
                Optional.ofNullable(backlog.passedSoloInReplay()).ifPresent(passed -> passed.add(device));
            }
        }

        Action onRefused(OwnRequest request, Answer answer, Later later, long nowNanos) {
            if (answer.outcome() == ExchangeOutcome.TOO_LARGE && request.messages > 1) {
                director.onTooLarge(request.bytes, nowNanos);
            }
            forgetMisreadRefusal(device);
            var refusal = new Refusal(director, answer, 1, request.messages, frontOf(request, answer), nowNanos);
            if (request.messages == 1 && !refusal.working && answer.throttles()) {
                director.onSizeIrrelevant();
            }
            if (!kind.isAsideReplay() && standing(device).ignores(refusal)) {
                return repeat(answer, nowNanos);
            }
            int strikesBefore = standing(device).strikes;
            noteRefusal(device, refusal);
            if (repeats(device)) {
                if (refusal.followsNoAcceptance()) {
                    // Solo requests are repeated Device by Device, so only the tries of an outage limit
                    // their number.
                    director.backoff.onRefused(answer.code(), false, nowNanos);
                }
                return repeat(answer, nowNanos);
            }
            long sinceNanos = refusedSince(nowNanos);
            if (goesFirstOnce(refusal, strikesBefore)) {
                director.budget.pause(SyslogExportTimes.WAIT, true, nowNanos);
                return repeat(answer, nowNanos);
            }
            if (backlog.canSpool()) {
                return backOff(answer, request.messages, nowNanos);
            }
            boolean passedOver = answer.isTimeout() && director.hasAcceptedSince(request.sentNanos + 1);
            boolean hasMore = later.inExport > 0 || later.inBacklog;
            return search(
                    new RefusalSearch.Refusal(director, answer, request.messages, hasMore, sinceNanos, passedOver),
                    request,
                    later,
                    nowNanos);
        }

        private Front frontOf(OwnRequest request, Answer answer) {
            var last = standing(device).last;
            var earlier = last != null
                            && last.director.equals(director)
                            && last.answer.code().equals(answer.code())
                    ? last.front
                    : null;
            return earlier != null && earlier.firstStamp == firstStamp && earlier.messages < request.messages
                    ? earlier
                    : new Front(firstStamp, request.messages);
        }

        /// Whether the other Devices pause, so that this Device goes first. They do at its first strike, at
        /// most once in 15 s, because they may only have been quicker at a limit.
        private boolean goesFirstOnce(Refusal refusal, int strikesBefore) {
            return !kind.isAsideReplay()
                    && strikesBefore == 0
                    && standing(device).strikes > 0
                    && refusal.answer.mayComeFromLimit()
                    && !director.budget.isPaused(refusal.nanos - SyslogExportTimes.WORKING);
        }

        private long refusedSince(long nowNanos) {
            var shared = sharedRefusals.remove(device);
            return shared != null && shared.director.equals(director)
                    ? shared.sentNanos + 1
                    : director.backoff.refusedSince(key, nowNanos);
        }

        private Action search(RefusalSearch.Refusal refusal, OwnRequest request, Later later, long nowNanos) {
            var answer = refusal.answer();
            var search = Objects.requireNonNullElseGet(searches.get(device), () -> new RefusalSearch(kind, nowNanos));
            searching = new Searching(search, refusal, !isSearched(device));
            putLimited(searches, device, search);
            search.onFirstMessage(firstStamp);
            if (kind.isAsideReplay()
                    && !backlog.isLastTry()
                    && !answer.throttles()
                    && director.backoff.refusesAllWith(answer.code())) {
                // A search is futile here. It goes on at another Director, or with the next aside replay.
                director.backoff.delay(key, SyslogExportTimes.ASIDE_WAIT, nowNanos);
                return Action.WAIT;
            }
            var step = search.onRefused(refusal, nowNanos);
            return switch (backlog.isLastTry() ? RefusalSearch.Step.SET_ASIDE : step) {
                case CONTINUE -> {
                    director.backoff.forget(key);
                    yield Action.CONTINUE;
                }
                case WAIT -> backOff(answer, request.messages, nowNanos);
                case SEND_TEST_MESSAGE -> chooseTestMessage(answer, later, nowNanos);
                case SEND_LAST_ALONE -> Action.SEND_LAST_ALONE;
                // A drop is final, so it needs evidence from after the message came.
                case SET_ASIDE ->
                    kind.isOnDisk() || director.hasAcceptedSince(request.arrivalNanos)
                            ? Action.SET_ASIDE
                            : chooseTestMessage(answer, later, nowNanos);
            };
        }

        /// Whether the backlog should try another Director after this attempt.
        boolean leavesDirector() {
            return searching != null
                    && searching.begins
                    && searching.refusal.answer().blamesDirector();
        }

        private Action repeat(Answer answer, long nowNanos) {
            director.backoff.delay(
                    key, answer.waitNanos(SyslogExportTimes.WAIT, SyslogExportTimes.RETRY_AFTER_MAX), nowNanos);
            return Action.WAIT;
        }

        /// Makes only this Device wait, and returns `WAIT`. The wait is that of `Retry-After`, up to 5
        /// minutes, or else a second. For a single throttled message that second doubles up to 30 s. For
        /// several messages and an answer that does not blame the Director, it is only 100 ms.
        private Action backOff(Answer answer, int messages, long nowNanos) {
            long nanos = SyslogExportTimes.WAIT;
            if (messages == 1 && answer.throttles()) {
                nanos = director.backoff.growingDelay(key, nowNanos);
            } else if (messages > 1 && !answer.blamesDirector()) {
                nanos = SyslogExportTimes.SHORT_WAIT;
            }
            director.backoff.delay(key, answer.waitNanos(nanos, SyslogExportTimes.RETRY_AFTER_MAX), nowNanos);
            if (!kind.isAsideReplay()) {
                director.backoff.onRefused(answer.code(), standing(device).state instanceof Suspect, nowNanos);
            }
            return Action.WAIT;
        }

        private Action chooseTestMessage(Answer answer, Later later, long nowNanos) {
            backOff(answer, 1, nowNanos);
            return later.inExport > 0 ? Action.SEND_TEST_MESSAGE : chooseNewerTestMessage(later, nowNanos);
        }

        /// Chooses the message for [Action#SEND_TEST_MESSAGE], and returns its index among the `later` messages
        /// of the export.
        int nextTestMessage(int later) {
            return searching().search.nextTestMessage(later);
        }

        Action onTestMessageRefused(Answer answer, Later later, long nowNanos) {
            return answer.throttles() ? Action.WAIT : chooseNewerTestMessage(later, nowNanos);
        }

        /// Chooses a more recent message as the next test message, or returns `WAIT`. Once Loki has a much
        /// newer message, it refuses the older ones for good. So if the newest message is far ahead, the
        /// last of this export goes first, and a Director that may be recovering gets no copy of the
        /// newest.
        private Action chooseNewerTestMessage(Later later, long nowNanos) {
            if (!searching().search.testsWithNewest(director, nowNanos)) {
                return Action.WAIT;
            }
            var newest = later.newestStamp;
            if (newest != null && newest - firstStamp <= SyslogExportTimes.SPAN_MAX) {
                return Action.TEST_WITH_NEWEST;
            }
            if (later.inExport > 0) {
                return Action.TEST_WITH_LAST;
            }
            boolean risky = later.cutShort || searching().refusal.answer().blamesDirector();
            return newest == null || risky ? Action.WAIT : Action.TEST_WITH_NEWEST;
        }

        /// Notes that the Director has accepted a test message, and ends the Device's wait. The search is
        /// then near its end, so for 30 s no repeat in the full batch interrupts it.
        void onTestMessageAccepted(long nowNanos) {
            director.backoff.forget(key);
            var standing = standing(device);
            store(
                    device,
                    standing.state instanceof Divided
                            ? standing.with(new Divided(nowNanos + SyslogExportTimes.WAIT_MAX))
                            : standing);
            searching().search.onTestMessageAccepted(nowNanos);
        }

        void onLastAccepted() {
            searching().search.onEndOfRowSeen();
        }

        Action onLastRefused(Answer answer, long nowNanos) {
            if (answer.code().equals(cause().code())) {
                return Action.SET_ASIDE;
            }
            searching().search.onEndOfRowSeen();
            return backOff(answer, 1, nowNanos);
        }

        /// Returns the Director's answer because of which the request is set aside.
        Answer cause() {
            return searching().refusal.answer();
        }

        void onSetAside(long nowNanos) {
            if (!kind.isAsideReplay()) {
                store(device, new Standing(new Suspect(), false, 1, STRIKES_MAX, standing(device).last));
                ofListener.onSetAside(device, nowNanos);
            }
            onProgress();
            searching().search.onSetAside(searching().refusal, nowNanos);
        }

        /// Makes the Device wait, because the spool cannot set the request's messages aside for now.
        void onNotSetAside(long nowNanos) {
            backOff(cause(), searching().refusal.messages(), nowNanos);
        }

        /// Ends the Device's wait, because some of its messages have left. An aside replay expects refusals, so
        /// it also stops counting as delayed.
        private void onProgress() {
            director.backoff.forget(key);
            firstDelayNanos = kind.isAsideReplay() ? null : firstDelayNanos;
        }

        private Searching searching() {
            return Objects.requireNonNull(searching);
        }
    }

    /// Records `refusal` for `device`, and moves the Device to its next state. In an aside replay, the
    /// state stays as it is.
    private void noteRefusal(IpAddress device, Refusal refusal) {
        if (!kind.isAsideReplay()) {
            var standing = standing(device);
            if (standing.startsAfresh(refusal)) {
                standing = standing.with(new Clear());
                endSearch(device);
                refusal.director.backoff.forget(keyOf(device));
            }
            if (refusal.devices == 1 && refusal.answer.pushesBack() && !(standing.state instanceof Suspect)) {
                refusal.director.budget.onPushedBackAlone(keyOf(device), refusal.nanos);
            }
            store(device, standing.ignores(refusal) ? standing : standing.after(refusal));
        }
        if (repeats(device)) {
            endSearch(device);
        } else {
            onDelayed(refusal.nanos);
            Optional.ofNullable(backlog.passedSoloInReplay()).ifPresent(passed -> passed.remove(device));
        }
    }

    private void noteLimit(IpAddress device, int acceptedDevices, int acceptedMessages, long nowNanos) {
        var standing = standing(device);
        if (!kind.isAsideReplay() && standing.showsLimit(acceptedDevices, acceptedMessages)) {
            var last = Objects.requireNonNull(standing.last);
            if (standing.isRepeatedBy(acceptedDevices, acceptedMessages)) {
                last.director.onAnswerOfLimit(last.answer.code(), nowNanos);
            }
            last.director.budget.onRepeatAccepted(keyOf(device), last.devices == 1, nowNanos);
            last.director.onRepeatAccepted(last.answer.outcome(), nowNanos);
        }
    }

    /// Makes `device` clear, and ends its search and its waits at all `directors`. Its refusals at other Directors
    /// are over too, and must not count as evidence in a later outage.
    private void clear(IpAddress device, boolean passedSolo, List<SyslogExportHistory> directors) {
        directors.forEach(each -> each.backoff.forget(keyOf(device)));
        endSearch(device);
        store(device, passedSolo ? Standing.PASSED_SOLO : Standing.NEW);
    }

    private void endSearch(IpAddress device) {
        searches.remove(device);
        sharedRefusals.remove(device);
    }

    /// Whether the gateway reports `device` as the cause of `answer`: the Device is a suspect, and its
    /// Director's limit cannot explain the answer. A limit on bytes can refuse one Device's backlog and pass
    /// the small requests of the others.
    boolean blames(IpAddress device, Answer answer, int messages, SyslogExportHistory director, long nowNanos) {
        boolean mayBeLimit = answer.pushesBack() && (messages > 1 || director.budget.isLimited(nowNanos));
        return standing(device).state instanceof Suspect && !mayBeLimit;
    }

    /// Whether the last refusal of `device` was a timeout, of a request with or without other Devices.
    boolean wasUnanswered(IpAddress device) {
        var last = standing(device).last;
        return last != null && last.answer.isTimeout();
    }

    /// Whether the last refusal of `device` was a timeout of a request without other Devices, so that its next
    /// request is likely to get no answer either.
    boolean wasUnansweredAlone(IpAddress device) {
        var last = standing(device).last;
        return last != null && last.devices == 1 && last.answer.isTimeout();
    }

    /// Asks `owner` to isolate each Device that holds up the others of this backlog, and forgets the refusals of
    /// those that leave. Their next backlog finds their standings at the listener.
    void isolateBlockingDevices(BacklogOwner owner) {
        if (ofBacklog.isEmpty()) {
            return;
        }
        for (var entries = ofBacklog.entrySet().iterator(); entries.hasNext(); ) {
            var entry = entries.next();
            var device = entry.getKey();
            if (entry.getValue().blocksOthers() && owner.isolate(device)) {
                entries.remove();
                endSearch(device);
            }
        }
    }

    boolean repeats(IpAddress device) {
        return !kind.isAsideReplay() && standing(device).state instanceof Repeating;
    }

    /// Whether a search runs for the refused messages of `device`. A search can begin when a request of that
    /// Device alone is refused, and its messages cannot go to a spool. Always true in an aside replay.
    boolean isSearched(IpAddress device) {
        return kind.isAsideReplay() || searches.containsKey(device);
    }

    /// Notes that a refusal, or the wait after one, delays the backlog now; see [#delayedNanos].
    void onDelayed(long nowNanos) {
        firstDelayNanos = delayedNanos(nowNanos) < 0 ? Long.valueOf(nowNanos) : firstDelayNanos;
        lastDelayNanos = nowNanos;
    }

    /// Returns how long refusals have delayed the backlog; negative if they do not. After 10 s, a replay may
    /// move the Device's messages to another queue of the spool.
    long delayedNanos(long nowNanos) {
        boolean over = searches.isEmpty() && nowNanos - lastDelayNanos > SyslogExportTimes.GAP;
        return firstDelayNanos == null || over ? -1 : nowNanos - firstDelayNanos;
    }

    Standing standing(IpAddress device) {
        var own = ofBacklog.get(device);
        return own == null ? ofListener.of(device) : own;
    }

    /// Saves the standing of `device`, except in an aside replay. It is always saved for the listener, where a
    /// replay finds it for spooled messages, and also for this backlog if the refused messages stay here.
    private void store(IpAddress device, Standing standing) {
        if (kind.isAsideReplay()) {
            return;
        }
        ofListener.put(device, standing);
        if (standing.state instanceof Clear || backlog.canSpool()) {
            ofBacklog.remove(device);
        } else {
            putLimited(ofBacklog, device, standing);
        }
    }

    private static <V> void putLimited(SequencedMap<IpAddress, V> map, IpAddress device, V value) {
        map.put(device, value);
        if (map.size() > REFUSED_DEVICES_MAX) {
            map.pollFirstEntry();
        }
    }

    private boolean hasSpool() {
        return kind.isOnDisk() || backlog.canSpool();
    }

    private Key keyOf(IpAddress device) {
        return new Key(ofListener, device, kind.isAsideReplay());
    }
}
