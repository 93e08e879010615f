package dev.usher.gateway.data.sampling;

import dev.usher.foundation.time.Ticker;
import dev.usher.gateway.core.config.listener.HttpListenerSettings;
import dev.usher.gateway.core.config.listener.ListenerSettings;
import dev.usher.gateway.core.config.listener.RoutingRule;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.model.ListenerName;
import dev.usher.gateway.core.snapshot.ConfigurationSnapshot;
import dev.usher.gateway.core.status.BlockedReplay;
import dev.usher.gateway.core.status.SpoolBacklog;
import dev.usher.gateway.core.verdict.Finding;
import dev.usher.gateway.core.verdict.HistorySpan;
import dev.usher.gateway.core.verdict.ListenerFlow;
import dev.usher.gateway.core.verdict.ListenerLastMinute;
import dev.usher.gateway.core.verdict.ListenerLinks;
import dev.usher.gateway.core.verdict.SenderRate;
import dev.usher.gateway.core.verdict.SilentSender;
import dev.usher.gateway.core.verdict.TrafficUnit;
import dev.usher.gateway.core.verdict.Trouble;
import dev.usher.gateway.data.count.HeavyHitters;
import dev.usher.gateway.data.count.ListenerMeters;
import dev.usher.gateway.data.count.ListenerStepTally;
import dev.usher.gateway.data.listener.ListenerContext;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Keeps the last minute, the history and the present senders of one listener. *Not thread-safe.*
final class ListenerRecorder {
    private final ListenerName name;
    private final ListenerMeters meters;
    private final ArrayDeque<ListenerLastMinute.Step> steps = new ArrayDeque<>();
    private final ArrayDeque<ListenerStepTally> present = new ArrayDeque<>();
    private final Ticker ticker;
    private final Map<HistorySpan, FlowHistory> histories = new EnumMap<>(HistorySpan.class);
    private final ListenerPairs pairs;
    private final LinkRecorder links = new LinkRecorder();
    private boolean servesDevices;

    /// Gives the cluster for which spooled messages are counted, or null if there is none. It is set with each
    /// configuration, because a reload can replace the listener's context.
    private Function<String, @Nullable ClusterName> clusterOfSpooled = _ -> null;

    private Supplier<Map<Optional<ClusterName>, BlockedReplay>> blockedReplays = Map::of;

    /// How many of the last steps have counted nothing, and ended with nothing in memory or in the spool.
    private long idleSteps;

    ListenerRecorder(ListenerContext listener) {
        this.name = listener.name;
        this.ticker = listener.ticker;
        this.meters = listener.meters;
        this.pairs = new ListenerPairs(name);
    }

    void configure(ListenerContext listener, List<RoutingRule> routes, ConfigurationSnapshot snapshot) {
        clusterOfSpooled = listener::clusterOfSpooled;
        blockedReplays = listener::blockedReplays;
        pairs.configure(listener.unit(), routes, snapshot);
        links.configure(routes);
        servesDevices = !(listener.settings().protocol() instanceof HttpListenerSettings);
    }

    ListenerLastMinute endStep(
            long millis,
            long epochMillis,
            @Nullable SpoolBacklog spool,
            boolean shortOfMemory,
            Predicate<ClusterName> isFull) {
        histories.values().forEach(FlowHistory::followClock);
        double seconds = millis / 1000.0;
        long kernelDrops = meters.kernelDrops();
        boolean empty = meters.counts.isStepEmpty(kernelDrops) && (spool == null || spool.isIdle());
        if (empty && isIdle()) {
            pairs.addIdle(seconds);
            append(steps, ListenerLastMinute.Step.idle(seconds), ListenerLastMinute.STEPS);
            append(present, present.getLast(), ListenerLastMinute.PRESENT_STEPS);
            idleSteps++;
        } else {
            var counted = meters.counts.endStep(kernelDrops, clusterOfSpooled);
            var step = pairs.add(
                    counted,
                    steps,
                    seconds,
                    spool,
                    (trouble, occurrences) -> Map.entry(
                            shortOfMemory ? trouble.whileShortOfMemory() : trouble,
                            isOfFullCluster(trouble, occurrences, isFull) ? occurrences.inFullCluster() : occurrences));
            record(step, counted.tally(), millis, epochMillis);
            // Something may have been counted since the first look.
            empty &= counted.tally().isEmpty() && step.flow().equals(ListenerFlow.IDLE);
            idleSteps = empty && step.waiting() == 0 && step.spooled() == 0 ? idleSteps + 1 : 0;
        }
        meters.counts.senders.endStep(epochMillis);
        var minute = List.copyOf(steps);
        var ofPairs = pairs.figures(minute, spool, blockedReplays.get());
        if (!isIdle()) {
            links.endStep(seconds, ofPairs, meters.copyStatuses());
        }
        return new ListenerLastMinute(name, pairs.unit(), pairs.clusters(), minute, spool, ofPairs);
    }

    ListenerLinks links() {
        return new ListenerLinks(meters.counts.senders.recentCount(), servesDevices, links.copies(), links.fallbacks());
    }

    /// Whether the trouble's cluster is full, and the trouble is one that a lack of room explains: a full
    /// Director's answer, or unanswered requests of only one tenant. Exports of messages are left out, because
    /// they are also refused for their content, and have findings that tell the two apart.
    private boolean isOfFullCluster(Trouble trouble, Trouble.Occurrences occurrences, Predicate<ClusterName> isFull) {
        var cluster = trouble.cluster();
        return pairs.unit() != TrafficUnit.MESSAGES
                && (trouble.isAnswerOfFullDirector() || trouble.isUnanswered() && occurrences.soleTenant() != null)
                && cluster != null
                && isFull.test(cluster);
    }

    /// Whether all measuring steps that this recorder keeps are idle, so that a further idle step changes no
    /// figure.
    boolean isIdle() {
        return idleSteps > 0 && idleSteps >= steps.size();
    }

    private void record(ListenerLastMinute.Step step, ListenerStepTally tally, long millis, long epochMillis) {
        append(steps, step, ListenerLastMinute.STEPS);
        append(present, tally, ListenerLastMinute.PRESENT_STEPS);
        for (var span : HistorySpan.values()) {
            history(span).add(step.flow(), millis, epochMillis);
        }
    }

    private static <T> void append(ArrayDeque<T> items, T item, int countMax) {
        items.add(item);
        if (items.size() > countMax) {
            items.removeFirst();
        }
    }

    FlowHistory history(HistorySpan span) {
        return histories.computeIfAbsent(span, _ -> new FlowHistory(span, ticker));
    }

    Stream<Finding> framingFindings(List<ListenerSettings> settings) {
        return pairs.framingFindings(settings);
    }

    List<SilentSender> silentSenders() {
        return meters.counts.senders.silent();
    }

    Stream<SenderRate> topSenders() {
        var sum = new ListenerStepTally();
        present.forEach(sum::addSendersOf);
        return Stream.of(
                        top(SenderRate.By.ADDRESS, sum.addresses, sum.slowed),
                        top(SenderRate.By.TOKEN, sum.tokens, Set.of()),
                        top(SenderRate.By.TENANT, sum.tenants, Set.of()))
                .flatMap(Function.identity());
    }

    private <K> Stream<SenderRate> top(SenderRate.By by, HeavyHitters<K> table, Set<K> slowed) {
        double seconds = steps.reversed().stream()
                .limit(present.size())
                .mapToDouble(ListenerLastMinute.Step::seconds)
                .sum();
        var rates = new ArrayList<SenderRate>();
        table.all()
                .forEach((key, counts) -> rates.add(new SenderRate(
                        by,
                        String.valueOf(key),
                        name,
                        pairs.unit(),
                        rate(counts.count(), seconds),
                        Math.rint(counts.bytes() / seconds),
                        rate(counts.refused(), seconds),
                        counts.cause(),
                        rate(counts.lost(), seconds),
                        slowed.contains(key))));
        return Stream.of(SenderRate.Ranking.values())
                .flatMap(
                        ranking -> rates.stream().sorted(ranking.highestFirst()).limit(SenderRate.LISTED_MAX))
                .distinct();
    }

    private static double rate(long count, double seconds) {
        return Math.rint(count / seconds * 100) / 100;
    }
}
