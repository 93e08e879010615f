package dev.usher.gateway.core.verdict;

import dev.usher.gateway.core.config.listener.ListenerSettings;
import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.core.status.DirectorStatus;
import dev.usher.gateway.core.status.SpoolBacklog;
import dev.usher.gateway.core.verdict.ListenerLastMinute.Step;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Makes the findings that say why messages of one listener and cluster wait in memory or in the spool, and for
/// how long there is room.
///
/// @param down the cluster of `pair` if it has neither a Director nor a fallback; otherwise empty
record BacklogFindings(PairFigures pair, List<ClusterFigures> down, Advice advice) {
    private static final String SPOOL_FAULTY = "spool_faulty";
    private static final String SET_ASIDE = "set_aside";

    Stream<Finding> all() {
        var spool = pair.spool();
        if (spool != null && spool.state() == SpoolBacklog.State.HOLDING && deletesRefusedMessages()) {
            return Stream.of(ofUnusable(spool));
        }
        if (spool == null || spool.isIdle()) {
            return holding();
        }
        return spool.state() == SpoolBacklog.State.HOLDING
                ? Stream.of(spooling(spool))
                : Stream.concat(Stream.of(ofUnusable(spool)), holding());
    }

    /// Whether refused messages are being deleted, which a spool does only for lack of room.
    private boolean deletesRefusedMessages() {
        return pair.last(ListenerLastMinute.PRESENT_STEPS).stream()
                .flatMap(step -> step.troubles().keySet().stream())
                .filter(Trouble::lost)
                .anyMatch(each ->
                        each.code().startsWith(Trouble.STATUS) || each.code().equals(Trouble.EVICTED));
    }

    private Stream<Finding> holding() {
        var now = pair.steps().getLast();
        // One step with held messages is not enough while Directors remain, because a failover holds
        // messages for a moment.
        if (now.held().isEmpty()
                || down.isEmpty() && pair.last(2).getFirst().held().isEmpty()) {
            return Stream.empty();
        }
        ToDoubleFunction<Step> fill = step -> step.held().values().stream().reduce(0.0, Math::max);
        boolean full = fill.applyAsDouble(now) >= 1;
        var seconds = secondsUntil(1, fill);
        var effect = "holding " + pair.unit().of(now.waiting()) + " in memory";
        if (pair.unit() == TrafficUnit.MESSAGES) {
            effect += full ? ", and a queue has reached its limit of size or time" : flows() + room(seconds);
        }
        return Stream.of(withFailedExport(new Finding(
                Finding.State.HOLDING,
                full ? Finding.Severity.ERROR : Finding.Severity.WARNING,
                subject(),
                words(effect),
                rate(),
                pair.unit(),
                seconds)));
    }

    private Finding spooling(SpoolBacklog spool) {
        var seconds = spool.sizeBytes() <= 0 ? null : secondsUntil(spool.sizeBytes(), Step::spoolBytes);
        var messages = pair.unit().of(spool.backlog());
        var flow = pair.presentFlow();
        var toEmpty = spool.secondsToEmpty();
        var trend = new BacklogTrend(pair.steps());
        if (down.isEmpty() && BacklogHold.of(pair) == null && trend.isUnderControl() && !isDeviceIgnoredNow()) {
            var words = new Finding.Words(
                    "the spool of " + pair.label() + " is being replayed",
                    messages + " left" + (toEmpty == null ? "" : ", for about " + FigureFormat.time(toEmpty)),
                    pair.lastSuspect().map(each -> each.nextStep(advice)).orElse(""));
            return new Finding(
                    Finding.State.SPOOLING,
                    Finding.Severity.ACTIVE,
                    subject(),
                    words,
                    flow.delivered().count(),
                    pair.unit(),
                    null);
        }
        // The growth and the room are judged over up to a minute, and would contradict the present rates of a replay.
        boolean shrinking = down.isEmpty() && trend.hasJustFallen();
        var growth = down.isEmpty() && !shrinking && trend.grows() ? " while the backlog grows" : "";
        return withFailedExport(new Finding(
                Finding.State.SPOOLING,
                Finding.Severity.WARNING,
                subject(),
                words("keeping " + messages + " safe in the spool" + growth + flows()
                        + (shrinking ? "" : room(seconds))),
                rate(),
                pair.unit(),
                seconds));
    }

    /// Whether a finding that holds or spools messages is about a backlog. It is false for a faulty disk of the
    /// spool, for a trouble that sets messages aside, and for a finding with a code that does not count
    /// messages, such as one about repeated exports.
    static boolean isOfBacklog(Finding finding) {
        var code = finding.subject().code();
        return code == null
                || !code.equals(SPOOL_FAULTY)
                        && !code.startsWith(Trouble.ASIDE)
                        && finding.unit() == TrafficUnit.MESSAGES;
    }

    private Finding withFailedExport(Finding backlog) {
        var trouble = down.isEmpty() && BacklogHold.of(pair) == null ? failedExport() : null;
        if (trouble == null || trouble.isUnanswered() && ignoredDevice() != null) {
            return backlog;
        }
        var course = new TroubleCourse(trouble, pair.steps());
        var answers = course.inLast(ListenerLastMinute.STEPS);
        var device = course.blamedDevice();
        var words = device == null ? TroubleWords.ofExport(trouble) : TroubleWords.ofOneDevice(trouble);
        return new Finding(
                backlog.state(),
                backlog.severity(),
                new Finding.Subject(
                        pair.listener(),
                        backlog.subject().clusters(),
                        trouble.publicCode(),
                        device == null ? null : device.toString(),
                        answers.director()),
                new Finding.Words(
                        words.cause(pair, trouble.cluster(), false) + TroubleFindings.aboutTenant(trouble, answers),
                        backlog.words().effect(),
                        advice.of(words.nextStep(), words.remedies())),
                backlog.rate(),
                backlog.unit(),
                backlog.secondsUntilFull(),
                new Finding.Circumstances(false, null, answers.quote()));
    }

    /// Returns the trouble of the latest OTLP export that failed and is being repeated. Returns null if there
    /// is none, or if it has ended and a Director has since taken messages or stopped answering. Deliveries of
    /// other Devices do not count against the trouble of a single refused Device, because that Device is tried
    /// seldom.
    private @Nullable Trouble failedExport() {
        boolean unanswered = false;
        boolean delivered = false;
        for (var step : pair.steps().reversed()) {
            var failed = step.troubles().keySet().stream()
                    .filter(pair::repeats)
                    .max(Comparator.comparing(Trouble::code))
                    .orElse(null);
            if (failed != null) {
                var course = new TroubleCourse(failed, pair.steps());
                boolean outdated = unanswered || delivered && course.refusedDevice() == null;
                return outdated && course.hasEnded(Trouble.Occurrences::all) ? null : failed;
            }
            unanswered |= step.obstacle() != null;
            delivered |= step.flow().delivered().count() > 0;
        }
        return null;
    }

    /// Returns the error finding for a spool that is full or cannot use its disk.
    private Finding ofUnusable(SpoolBacklog spool) {
        var name = "the spool of " + spool.listener();
        var hold = BacklogHold.of(pair);
        var words = spool.fault() == null
                ? new Finding.Words(
                        name + " is full",
                        content(spool),
                        hold == null
                                ? advice.of("Raise spool.size.", List.of(Advice.Remedy.BRING_BACK))
                                : "Raise spool.size. " + hold.nextStep())
                : new Finding.Words(
                        name + " cannot use its disk",
                        content(spool) + ", and further ones wait only in memory",
                        "Mend the disk: " + spool.fault() + ".");
        var subject = subject();
        var code = spool.fault() == null ? null : SPOOL_FAULTY;
        return new Finding(
                Finding.State.SPOOLING,
                Finding.Severity.ERROR,
                new Finding.Subject(pair.listener(), subject.clusters(), code, subject.sender(), subject.director()),
                words,
                rate(),
                TrafficUnit.MESSAGES,
                0L);
    }

    /// Returns the note that the spool holds messages that were set aside; empty if it holds none.
    static Stream<Finding> ofAside(PairFigures pair) {
        var spool = pair.spool();
        if (spool == null || spool.aside() == 0) {
            return Stream.empty();
        }
        var words = new Finding.Words(
                "the spool of " + pair.label() + " holds messages that were set aside",
                "keeping " + TrafficUnit.MESSAGES.of(spool.aside()) + " to try again",
                "usher spool status FILE says whose they are; usher spool can also export, retry or discard them.");
        var subject = new Finding.Subject(pair.listener(), pair.clusters(), SET_ASIDE, null, null);
        return Stream.of(Finding.note(Finding.State.SPOOLING, subject, words));
    }

    /// Returns the finding for a spool that no listener uses.
    ///
    /// @param listeners the settings of all listeners in force
    static Finding ofOrphan(SpoolBacklog spool, List<SpoolBacklog> all, List<ListenerSettings> listeners) {
        String remedy;
        if (spool.fault() != null) {
            remedy = "make the folder readable and writable for the gateway's user, and restart the gateway ("
                    + spool.fault() + ")";
        } else if (all.stream().anyMatch(each -> isUsedInPlaceOf(each, spool))) {
            remedy = "start the gateway that the folder's file owner names,"
                    + " or delete that file and restart this gateway";
        } else {
            remedy = editThatReplays(spool, listeners);
        }
        var words = new Finding.Words(
                "no listener replays the spool of " + spool.listener(),
                spool.fault() == null ? content(spool) : "it may hold messages, but cannot be read",
                "To deliver the messages, " + remedy + ". To give them up, delete " + spool.folder() + ".");
        var subject = new Finding.Subject(spool.listener(), List.of(), null, null, null);
        return new Finding(
                Finding.State.SPOOLING, Finding.Severity.WARNING, subject, words, 0, TrafficUnit.MESSAGES, null);
    }

    /// Whether a listener has taken `spool` because `orphan`, which lies beside it, belongs to another gateway.
    private static boolean isUsedInPlaceOf(SpoolBacklog spool, SpoolBacklog orphan) {
        return spool.state() != SpoolBacklog.State.ORPHANED
                && spool.listener().equals(orphan.listener())
                && spool.protocol().equals(orphan.protocol())
                && Objects.equals(
                        Path.of(spool.folder()).getParent(),
                        Path.of(orphan.folder()).getParent());
    }

    private static String editThatReplays(SpoolBacklog spool, List<ListenerSettings> listeners) {
        var kind = spool.protocol().equals("udp") ? "UDP listener" : "syslog listener";
        var namesake = listeners.stream()
                .filter(each -> each.name().equals(spool.listener()))
                .map(ListenerSettings::protocol)
                .findFirst()
                .orElse(null);
        if (namesake == null) {
            return "add a " + kind + " named " + spool.listener() + ", on any port";
        }
        if (!namesake.keepsMessages() || !namesake.name().name().equalsIgnoreCase(spool.protocol())) {
            return "rename the folder to NAME." + spool.protocol() + ", and add a " + kind + " NAME, on any port";
        }
        return namesake.spool() == null
                ? "remove spool: off from the listener"
                : "set the listener's spool.dir to " + Path.of(spool.folder()).getParent();
    }

    private static String content(SpoolBacklog spool) {
        return "it holds " + TrafficUnit.MESSAGES.of(spool.messages());
    }

    private double rate() {
        var flow = pair.presentFlow();
        return Math.max(0, flow.in().count() - flow.refused().count());
    }

    /// Returns the words for how many messages arrive each second, and for how many are delivered if any are.
    /// Deliveries are left out in an outage, because the average then has only those from before it began.
    private String flows() {
        double delivered = down.isEmpty() ? pair.presentFlow().delivered().count() : 0;
        return ", " + FigureFormat.number(rate()) + " arriving"
                + (delivered > 0 ? " and " + FigureFormat.number(delivered) + " delivered" : "") + " each second";
    }

    private static String room(@Nullable Long seconds) {
        return seconds == null ? "" : ", room for about " + FigureFormat.time(seconds);
    }

    private Finding.Words words(String effect) {
        var hold = BacklogHold.of(pair);
        if (hold != null) {
            return new Finding.Words(hold.cause(), effect, hold.nextStep());
        }
        if (!down.isEmpty()) {
            var ejected = down.stream()
                    .flatMap(each -> each.out().stream())
                    .filter(ClusterFigures::isEjected)
                    .findFirst();
            return new Finding.Words(
                    "no Director left for " + pair.label(),
                    effect,
                    ejected.map(ClusterFigures::nextStep).orElse(advice.of("", List.of(Advice.Remedy.BRING_BACK))));
        }
        var device = ignoredDevice();
        if (device != null) {
            return new Finding.Words(
                    "Directors of " + pair.label() + " do not answer the exports of " + device,
                    effect,
                    TroubleWords.CHECK_DEVICE);
        }
        var partial = partialHold();
        if (partial != null) {
            var held = partial.tenant() == null ? "some requests" : "requests of the tenant " + partial.tenant();
            return new Finding.Words(
                    "Directors of " + pair.label() + " do not answer " + held,
                    effect,
                    "They answer other requests. Check what the held ones send, and their limits at the Directors.");
        }
        var ofObstacle = obstacle()
                .map(each -> each.director()
                        + (each.closesConnections()
                                ? " closes new connections: raise its limit, such as max-connections() of syslog-ng,"
                                        + " to ten for each listener and gateway, plus one for each Device that needs"
                                        + " its own connection."
                                : " does not answer: check whether it hangs or is overloaded."));
        var nextStep = Stream.concat(
                        ofObstacle.stream(), pair.lastSuspect().map(each -> each.nextStep(advice)).stream())
                .reduce((one, other) -> one + " " + other);
        return new Finding.Words(
                "Directors of " + pair.label() + " have not caught up",
                effect,
                nextStep.orElse("If that lasts, check whether they hang or are overloaded."));
    }

    private Optional<ListenerLastMinute.Obstacle> obstacle() {
        return pair.steps().reversed().stream()
                .flatMap(step -> Stream.ofNullable(step.obstacle()))
                .findFirst();
    }

    /// Returns the latest of the present obstacles whose Director answers other requests; null if there is none.
    private ListenerLastMinute.@Nullable Obstacle partialHold() {
        return pair.last(ListenerLastMinute.PRESENT_STEPS).reversed().stream()
                .flatMap(step -> Stream.ofNullable(step.obstacle()))
                .filter(ListenerLastMinute.Obstacle::answersOthers)
                .findFirst()
                .orElse(null);
    }

    /// Returns the Device whose unanswered OTLP exports are the latest obstacle; null if there is none.
    private @Nullable IpAddress ignoredDevice() {
        return obstacle().map(ListenerLastMinute.Obstacle::device).orElse(null);
    }

    private boolean isDeviceIgnoredNow() {
        return pair.last(ListenerLastMinute.PRESENT_STEPS).stream()
                .flatMap(step -> Stream.ofNullable(step.obstacle()))
                .anyMatch(each -> each.device() != null);
    }

    private Finding.Subject subject() {
        var hold = BacklogHold.of(pair);
        if (hold != null) {
            var sender = Objects.toString(hold.sender(), null);
            return new Finding.Subject(pair.listener(), pair.clusters(), hold.code(), sender, null);
        }
        var director = down.stream()
                .flatMap(each -> each.out().stream())
                .map(DirectorStatus::director)
                .findFirst()
                .or(() -> obstacle().filter(_ -> partialHold() == null).map(ListenerLastMinute.Obstacle::director));
        var device = down.isEmpty() ? Objects.toString(ignoredDevice(), null) : null;
        var code = device == null ? null : RejectionCause.DIRECTOR_TIMEOUT.code();
        var subject = new Finding.Subject(pair.listener(), pair.clusters(), code, device, director.orElse(null));
        return pair.lastSuspect()
                .filter(_ -> down.isEmpty())
                .map(each -> each.namedIn(subject))
                .orElse(subject);
    }

    /// Estimates the seconds until `level` reaches `limit`, or returns null if it has not grown. The estimate
    /// uses the growth since the level was last 0, and in an outage the growth since it last fell.
    private @Nullable Long secondsUntil(long limit, ToDoubleFunction<Step> level) {
        var levels = pair.steps().stream().mapToDouble(level).toArray();
        int last = levels.length - 1;
        int first = last;
        while (first > 0 && levels[first - 1] > 0 && (down.isEmpty() || levels[first - 1] <= levels[first])) {
            first--;
        }
        double growth = levels[last] - levels[first];
        return growth <= 0
                ? null
                : Math.round(Math.max(0, limit - levels[last])
                        / growth
                        * ListenerLastMinute.secondsOf(pair.last(last - first)));
    }
}
