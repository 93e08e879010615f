package dev.usher.gateway.core.verdict;

import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.model.DirectorName;
import dev.usher.gateway.core.verdict.Trouble.Occurrences;
import dev.usher.gateway.core.verdict.TroubleWords.Nature;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Decides which losses and refusals of one listener and cluster are findings, and which are the noise of strangers.
record TroubleFindings(PairFigures pair, Advice advice) {
    /// The number of measuring steps within which a port scan is over.
    private static final int SCAN_STEPS = 2;

    /// The least share of a minute's requests that must be abandoned to make a finding. In a large fleet some
    /// Agent always restarts during a request.
    private static final double ABANDONED_SHARE_MIN = 0.01;

    /// The number of connections without a request that is harmless in one minute, even if they are the only
    /// new connections.
    private static final int SPARE_CONNECTIONS = 2;

    /// Returns a finding for each trouble of the last minute that matters.
    ///
    /// @param backlogs the findings about the pair's backlogs; a cause of repeated exports that one of them
    ///     already names is left out
    Stream<Finding> all(List<Finding> backlogs) {
        var told = backlogs.stream().map(each -> each.subject().code()).toList();
        return pair.steps().stream()
                .flatMap(step -> step.troubles().keySet().stream())
                .distinct()
                .filter(each -> matters(each) && !(pair.repeats(each) && told.contains(each.publicCode())))
                .map(each -> finding(each, false));
    }

    List<SenderTrouble> ofSenders() {
        return pair.steps().stream()
                .flatMap(step -> step.troubles().keySet().stream())
                .distinct()
                .filter(each -> !pair.repeats(each) && !each.isDelivered())
                .filter(each ->
                        matters(each) && (concernsSenders(each) || course(each).isSteady()))
                .map(each ->
                        new SenderTrouble(each, finding(each, true), verbs(each).getLast()))
                .toList();
    }

    private boolean matters(Trouble trouble) {
        var minute = ListenerLastMinute.flowOf(pair.steps());

        if (!trouble.lost() && TroubleWords.of(trouble).nature() == Nature.PLANNED
                || trouble.publicCode().equals(Trouble.ABANDONED)
                        && inMinute(trouble).all()
                                < ABANDONED_SHARE_MIN * minute.in().count()) {
            return false;
        }
        if (isHarmlessTimeout(trouble)) {
            return false;
        }
        return concernsSenders(trouble)
                || trouble.code().equals(Trouble.NOT_TLS)
                || isTlsAtPlainPort(trouble)
                || course(trouble).isSteady()
                || stepsWith(trouble).getCount() >= (trouble.lost() ? SCAN_STEPS : TroubleCourse.PERSISTENT_STEPS);
    }

    /// Whether `trouble` is a timeout before the handshake or the first request that needs no finding. Scanners
    /// open silent connections, and healthy Agents open spare ones.
    private boolean isHarmlessTimeout(Trouble trouble) {
        return switch (trouble.code()) {
            case Trouble.SLOW_HANDSHAKE -> withoutScans(trouble) == 0;
            case Trouble.NO_REQUEST -> withoutScans(trouble) <= Math.max(pair.firstRequests(), SPARE_CONNECTIONS);
            default -> false;
        };
    }

    /// Returns how often `trouble` occurred in the last minute. Occurrences of strangers count only if one
    /// address had it in more steps than a scan takes.
    private long withoutScans(Trouble trouble) {
        var minute = inMinute(trouble);
        return course(trouble).mostStepsOfOneSender() > SCAN_STEPS ? minute.all() : minute.known();
    }

    /// Whether `trouble` affects real senders. It is false if scanners may be behind it; the finding is then a
    /// note at most, unless the trouble is steady.
    private boolean concernsSenders(Trouble trouble) {
        if (inMinute(trouble).known() > 0 && !isTlsAtPlainPort(trouble)) {
            return true;
        }
        var steps = stepsWith(trouble);
        if (steps.getCount() == 0 || steps.getMax() - steps.getMin() < SCAN_STEPS) {
            return false;
        }
        var minute = ListenerLastMinute.flowOf(pair.steps());
        boolean persistent = steps.getCount() >= TroubleCourse.PERSISTENT_STEPS;
        if (trouble.lost()) {
            return persistent || minute.delivered().count() == 0;
        }
        return TroubleWords.of(trouble).nature() == Nature.UNAVAILABLE
                || isTlsAtPlainPort(trouble)
                || admitsNobody(minute) && (persistent || !pair.hasDelivered());
    }

    /// Whether `trouble` is an attempt to speak TLS to a plain syslog port. Scanners try TLS at every port, but
    /// only a Device comes back.
    private static boolean isTlsAtPlainPort(Trouble trouble) {
        return trouble.code().equals(RejectionCause.TLS_ON_PLAIN_SYSLOG.code());
    }

    private static boolean admitsNobody(ListenerFlow flow) {
        return flow.in().count() <= flow.refused().count() && flow.delivered().bytes() == 0;
    }

    private Finding finding(Trouble trouble, boolean inRetrospect) {
        var present = pair.last(ListenerLastMinute.PRESENT_STEPS);
        var minute = inMinute(trouble);
        ToLongFunction<Occurrences> counted =
                minute.known() > 0 && !trouble.lost() && !course(trouble).isSteady()
                        ? Occurrences::known
                        : Occurrences::all;
        boolean ended = inRetrospect || course(trouble).hasEnded(counted);
        long now = counted.applyAsLong(course(trouble).inLast(present.size()));
        long total = counted.applyAsLong(minute);
        double rate = now > 0
                ? now / ListenerLastMinute.secondsOf(present)
                : total / ListenerLastMinute.secondsOf(pair.steps());
        var suspect = pair.lastSuspect().filter(_ -> trouble.code().equals(Trouble.POSSIBLY_LOST));
        var words = suspect.map(each -> TroubleWords.of(each, advice)).orElseGet(() -> words(trouble));
        var verbs = verbs(trouble);
        var effect = ended
                ? "%s %s in the last minute"
                        .formatted(verbs.getLast(), trouble.unit().of(total))
                : "%s %s a second (%s in the last minute)"
                        .formatted(verbs.getFirst(), trouble.unit().of(rate), FigureFormat.number((double) total));
        var sender = pair.repeats(trouble) ? course(trouble).blamedDevice() : minute.sender();
        var director = isOfAllDirectors(trouble) ? null : minute.director();
        var subject = new Finding.Subject(
                pair.listener(),
                clusters(trouble),
                trouble.publicCode(),
                sender == null ? null : sender.toString(),
                director);
        return new Finding(
                state(trouble),
                severity(trouble, words.nature(), now, ended),
                suspect.map(each -> each.namedIn(subject)).orElse(subject),
                new Finding.Words(
                        words.cause(pair, trouble.cluster(), ended) + aboutTenant(trouble, minute),
                        effect,
                        nextStep(words, director, ended && !trouble.setsAside())),
                rate,
                trouble.unit(),
                null,
                new Finding.Circumstances(ended, null, minute.quote()));
    }

    /// Returns the end of a cause that names the only affected tenant, or an empty string. Rejected records name
    /// their tenant even if no other tenant was served, because its Agents got a success and report no failure.
    static String aboutTenant(Trouble trouble, Occurrences minute) {
        var tenant = minute.soleTenant();
        if (tenant == null) {
            return "";
        }
        if (tenant.othersServed()) {
            return ", but only for the tenant " + tenant.name();
        }
        return trouble.rejectsRecords() ? ", sent by the tenant " + tenant.name() : "";
    }

    private TroubleWords words(Trouble trouble) {
        var missing = inMinute(trouble).missingService();
        if (missing != null && findsNoDirector(trouble)) {
            return TroubleWords.ofMissingService(missing);
        }
        if (isOfAllDirectors(trouble)) {
            return inMinute(trouble).singledOutTenant() == null
                    ? TroubleWords.ofFullCluster(trouble)
                    : TroubleWords.ofOneTenant(trouble);
        }
        if (pair.repeats(trouble) && course(trouble).blamedDevice() != null) {
            return TroubleWords.ofOneDevice(trouble);
        }
        return pair.unit() == TrafficUnit.MESSAGES ? TroubleWords.ofExport(trouble) : TroubleWords.of(trouble);
    }

    /// Whether no single Director is at fault for `trouble`: the cluster was full, and either the Directors
    /// answered that they have no room, or only one tenant had the trouble while others were served.
    private boolean isOfAllDirectors(Trouble trouble) {
        var minute = inMinute(trouble);
        return minute.clusterFull() && (trouble.isAnswerOfFullDirector() || minute.singledOutTenant() != null);
    }

    /// Whether `trouble` can result from having no Director. A request is then refused at once, while a message
    /// waits until its time or its room has run out.
    private boolean findsNoDirector(Trouble trouble) {
        return trouble.code().equals(RejectionCause.NO_HEALTHY_DIRECTOR.code())
                || pair.unit() == TrafficUnit.MESSAGES
                        && (trouble.code().equals(Trouble.GIVEN_UP)
                                || trouble.code().equals(RejectionCause.OVERLOADED.code()));
    }

    private Finding.State state(Trouble trouble) {
        if (trouble.lost()) {
            return Finding.State.LOSING;
        }
        if (trouble.isDelivered()) {
            return Finding.State.UPKEEP;
        }
        if (trouble.setsAside()) {
            return Finding.State.SPOOLING;
        }
        return pair.repeats(trouble) ? Finding.State.HOLDING : Finding.State.REFUSING;
    }

    private String nextStep(TroubleWords words, @Nullable DirectorName blamed, boolean ended) {
        var director = blamed == null ? "" : "The last Director involved was " + blamed + ". ";
        var open = advice.of(words.nextStep(), words.remedies());
        return (director + (ended && !open.isEmpty() ? "If it happens again: " : "") + open).strip();
    }

    /// Returns two verbs for what `trouble` does to traffic, the first for the present and the second for the
    /// past, such as `losing` and `lost`.
    private List<String> verbs(Trouble trouble) {
        if (pair.repeats(trouble)) {
            return List.of("repeating", "repeated");
        }
        if (trouble.setsAside()) {
            return List.of("setting aside", "set aside");
        }
        if (TroubleWords.isRedirect(trouble)) {
            return List.of("redirecting", "redirected");
        }
        return switch (trouble.code()) {
            case Trouble.POSSIBLY_LOST, Trouble.CLOSE_IGNORED, Trouble.BINARY_GELF, Trouble.CHANNEL_MOVED ->
                List.of("possibly losing", "possibly lost");
            case Trouble.TRUNCATED, Trouble.MESSAGE_CUT -> List.of("cutting", "cut");
            case Trouble.COPY_DROPPED -> List.of("not copying", "did not copy");
            case Trouble.SPANS_REJECTED -> List.of("losing spans of", "lost spans of");
            case Trouble.RECORDS_REJECTED ->
                trouble.unit() == TrafficUnit.REQUESTS
                        ? List.of("losing records of", "lost records of")
                        : List.of("losing", "lost");
            case Trouble.NOT_SPLIT -> List.of("not splitting", "did not split");
            case Trouble.ABANDONED, Trouble.UPLOAD_CUT -> List.of("not answering", "did not answer");
            default -> trouble.lost() ? List.of("losing", "lost") : List.of("refusing", "refused");
        };
    }

    private List<ClusterName> clusters(Trouble trouble) {
        if (trouble.code().equals(RejectionCause.NO_ROUTE.code())
                || trouble.code().equals(RejectionCause.NOT_INGEST.code())) {
            return List.of();
        }
        var cluster = trouble.cluster();
        return cluster == null ? pair.clusters() : List.of(cluster);
    }

    private Finding.Severity severity(Trouble trouble, Nature nature, long presentCount, boolean ended) {
        if (trouble.isDelivered()) {
            return Finding.Severity.ACTIVE;
        }
        if (pair.repeats(trouble) || trouble.setsAside()) {
            return ended ? Finding.Severity.ACTIVE : Finding.Severity.WARNING;
        }
        var delivered = ListenerLastMinute.flowOf(pair.last(ListenerLastMinute.PRESENT_STEPS))
                .delivered();
        var byShare = presentCount > delivered.count() && nature != Nature.PARTIAL
                ? Finding.Severity.ERROR
                : Finding.Severity.WARNING;
        if (!concernsSenders(trouble)) {
            return course(trouble).isSteady() ? byShare : Finding.Severity.ACTIVE;
        }
        if (nature == Nature.PARTIAL) {
            return Finding.Severity.WARNING;
        }
        // A Device does not learn that its datagram was refused.
        if (trouble.lost() || nature == Nature.FINAL || trouble.unit() == TrafficUnit.MESSAGES) {
            return Finding.Severity.ERROR;
        }
        if (ended) {
            return delivered.count() > 0 ? Finding.Severity.ACTIVE : Finding.Severity.WARNING;
        }
        return byShare;
    }

    private IntSummaryStatistics stepsWith(Trouble trouble) {
        return course(trouble).stepsWith(Occurrences::all).summaryStatistics();
    }

    private Occurrences inMinute(Trouble trouble) {
        return course(trouble).inLast(ListenerLastMinute.STEPS);
    }

    private TroubleCourse course(Trouble trouble) {
        return new TroubleCourse(trouble, pair.steps());
    }
}
