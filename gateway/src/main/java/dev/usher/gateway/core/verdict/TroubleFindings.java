package dev.usher.gateway.core.verdict;

import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.verdict.ListenerFigures.Step;
import dev.usher.gateway.core.verdict.Trouble.Occurrences;
import dev.usher.gateway.core.verdict.TroubleWords.Nature;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Decides which losses and refusals of one listener are findings, and which are the noise of strangers.
///
/// @param suspects the clusters to blame for a loss whose cluster is not known
record TroubleFindings(ListenerFigures listener, List<ClusterName> suspects) {
    /// A scan is over within two steps.
    private static final int SCAN_STEPS = 2;

    /// Strangers that are refused in so many steps are likely to be senders.
    private static final int PERSISTENT_STEPS = 10;

    /// In a large fleet some Agent always restarts during a request.
    private static final double ABANDONED_SHARE_MIN = 0.01;

    Stream<Finding> all() {
        return listener.steps().stream()
                .flatMap(step -> step.troubles().keySet().stream())
                .distinct()
                .filter(this::matters)
                .map(this::finding);
    }

    List<SenderTrouble> ofSenders() {
        return listener.steps().stream()
                .flatMap(step -> step.troubles().keySet().stream())
                .distinct()
                .filter(each -> matters(each) && concernsSenders(each))
                .map(each -> new SenderTrouble(each, finding(each), verbs(each).getLast()))
                .toList();
    }

    private boolean matters(Trouble trouble) {
        var minute = ListenerFigures.flowOf(listener.steps());

        if (!trouble.lost() && TroubleWords.of(trouble).nature() == Nature.PLANNED
                || trouble.code().equals(Trouble.ABANDONED)
                        && in(listener.steps(), trouble).all()
                                < ABANDONED_SHARE_MIN * minute.in().count()) {
            return false;
        }
        return concernsSenders(trouble)
                || stepsWith(trouble).getCount() >= (trouble.lost() ? SCAN_STEPS : PERSISTENT_STEPS);
    }

    /// False if scanners may be behind it; it is then a note at most.
    private boolean concernsSenders(Trouble trouble) {
        if (in(listener.steps(), trouble).known() > 0) {
            return true;
        }
        var steps = stepsWith(trouble);
        if (steps.getMax() - steps.getMin() < SCAN_STEPS) {
            return false;
        }
        var minute = ListenerFigures.flowOf(listener.steps());
        boolean persistent = steps.getCount() >= PERSISTENT_STEPS;
        if (trouble.lost()) {
            return persistent || minute.delivered().count() == 0;
        }
        return TroubleWords.of(trouble).nature() == Nature.UNAVAILABLE
                || admitsNobody(minute) && (persistent || !listener.hasDelivered());
    }

    private static boolean admitsNobody(ListenerFlow flow) {
        return flow.in().count() <= flow.refused().count() && flow.delivered().bytes() == 0;
    }

    private Finding finding(Trouble trouble) {
        var present = listener.last(ListenerFigures.PRESENT_STEPS);
        var minute = in(listener.steps(), trouble);
        ToLongFunction<Occurrences> counted =
                minute.known() > 0 && !trouble.lost() ? Occurrences::known : Occurrences::all;
        long now = counted.applyAsLong(in(present, trouble));
        long total = counted.applyAsLong(minute);
        double rate = now > 0
                ? now / ListenerFigures.secondsOf(present)
                : total / ListenerFigures.secondsOf(listener.steps());
        var suspect = listener.lastSuspect().filter(_ -> trouble.code().equals(Trouble.POSSIBLY_LOST));
        var words = suspect.map(TroubleWords::of).orElseGet(() -> TroubleWords.of(trouble, listener));
        var verbs = verbs(trouble);
        var effect = now > 0
                ? "%s %s a second (%s in the last minute)"
                        .formatted(verbs.getFirst(), trouble.unit().of(rate), FigureFormat.number((double) total))
                : "%s %s in the last minute"
                        .formatted(verbs.getLast(), trouble.unit().of(total));
        var sender = minute.sender();
        var subject = new Finding.Subject(
                listener.name(),
                clusters(trouble),
                trouble.publicCode(),
                sender == null ? null : sender.toString(),
                minute.director());
        return new Finding(
                trouble.lost() ? Finding.State.LOSING : Finding.State.REFUSING,
                severity(trouble, words.nature(), now),
                suspect.map(each -> each.namedIn(subject)).orElse(subject),
                new Finding.Words(
                        words.cause(listener.name()),
                        effect,
                        (minute.director() == null ? "" : "The last one was " + minute.director() + ". ")
                                + (now > 0 ? "" : "It may be over. If not: ")
                                + words.nextStep()),
                rate,
                trouble.unit(),
                null);
    }

    /// In the present and in the past.
    private static List<String> verbs(Trouble trouble) {
        return switch (trouble.code()) {
            case Trouble.POSSIBLY_LOST -> List.of("possibly losing", "possibly lost");
            case Trouble.TRUNCATED -> List.of("cutting", "cut");
            case Trouble.COPY_DROPPED -> List.of("not copying", "did not copy");
            case Trouble.SPANS_REJECTED -> List.of("losing spans of", "lost spans of");
            case Trouble.NOT_SPLIT -> List.of("not splitting", "did not split");
            case Trouble.ABANDONED -> List.of("not answering", "did not answer");
            default -> trouble.lost() ? List.of("losing", "lost") : List.of("refusing", "refused");
        };
    }

    private List<ClusterName> clusters(Trouble trouble) {
        if (trouble.code().equals(RejectionCause.NO_ROUTE.code())) {
            return List.of();
        }
        var cluster = trouble.cluster();
        if (cluster != null) {
            return List.of(cluster);
        }
        return trouble.lost() ? suspects : listener.clusters();
    }

    private Finding.Severity severity(Trouble trouble, Nature nature, long presentCount) {
        if (!concernsSenders(trouble)) {
            return Finding.Severity.ACTIVE;
        }
        if (nature == Nature.PARTIAL) {
            return Finding.Severity.WARNING;
        }
        // A Device does not learn that its datagram was refused.
        if (trouble.lost() || nature == Nature.FINAL || trouble.unit() == TrafficUnit.MESSAGES) {
            return Finding.Severity.ERROR;
        }
        var delivered = ListenerFigures.flowOf(listener.last(ListenerFigures.PRESENT_STEPS))
                .delivered();
        if (presentCount == 0) {
            return delivered.count() > 0 ? Finding.Severity.ACTIVE : Finding.Severity.WARNING;
        }
        return presentCount > delivered.count() ? Finding.Severity.ERROR : Finding.Severity.WARNING;
    }

    private IntSummaryStatistics stepsWith(Trouble trouble) {
        var steps = listener.steps();
        return IntStream.range(0, steps.size())
                .filter(i -> steps.get(i).troubles().containsKey(trouble))
                .summaryStatistics();
    }

    private static Occurrences in(List<Step> steps, Trouble trouble) {
        return steps.stream()
                .map(step -> step.troubles().getOrDefault(trouble, Occurrences.NONE))
                .reduce(Occurrences.NONE, Occurrences::plus);
    }
}
