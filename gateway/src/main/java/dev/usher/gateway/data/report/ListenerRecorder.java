package dev.usher.gateway.data.report;

import dev.usher.foundation.time.Ticker;
import dev.usher.gateway.core.config.listener.ListenerSettings;
import dev.usher.gateway.core.config.listener.RoutingRule;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.model.ListenerName;
import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.core.status.SpoolBacklog;
import dev.usher.gateway.core.verdict.Finding;
import dev.usher.gateway.core.verdict.HistorySpan;
import dev.usher.gateway.core.verdict.ListenerFigures;
import dev.usher.gateway.core.verdict.ListenerFlow;
import dev.usher.gateway.core.verdict.ListenerFlow.Amount;
import dev.usher.gateway.core.verdict.MissingSeparator;
import dev.usher.gateway.core.verdict.ReplacedNul;
import dev.usher.gateway.core.verdict.SenderRate;
import dev.usher.gateway.core.verdict.SilentSender;
import dev.usher.gateway.core.verdict.SuspectMessages;
import dev.usher.gateway.core.verdict.TrafficUnit;
import dev.usher.gateway.core.verdict.Trouble;
import dev.usher.gateway.data.count.Count;
import dev.usher.gateway.data.count.HeavyHitters;
import dev.usher.gateway.data.count.ListenerCounts;
import dev.usher.gateway.data.count.ListenerMeters;
import dev.usher.gateway.data.count.ListenerTally;
import dev.usher.gateway.data.loop.ListenerContext;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Keeps the last minute, the history and the present senders of one listener. *Not thread-safe.*
final class ListenerRecorder {
    private final ListenerName name;
    private final ListenerMeters meters;
    private final ArrayDeque<ListenerFigures.Step> steps = new ArrayDeque<>();
    private final ArrayDeque<ListenerTally> present = new ArrayDeque<>();
    private final Ticker ticker;
    private final Map<HistorySpan, FlowHistory> histories = new EnumMap<>(HistorySpan.class);
    private TrafficUnit unit = TrafficUnit.REQUESTS;
    private List<ClusterName> clusters = List.of();
    private boolean hasDelivered;
    private double messageBytes;
    private @Nullable SuspectMessages lastSuspect;
    private long stepsSinceSuspect;
    private @Nullable IpAddress endsWithNul;
    private long stepsSinceNul;

    /// How many of the last steps have counted nothing, and ended with nothing in memory or in the spool.
    private long idleSteps;

    ListenerRecorder(ListenerContext listener) {
        this.name = listener.name;
        this.ticker = listener.ticker;
        this.meters = listener.meters;
    }

    void configure(TrafficUnit counted, List<RoutingRule> routes) {
        unit = counted;
        clusters = routes.stream().map(RoutingRule::cluster).distinct().toList();
    }

    ListenerFigures endStep(
            long millis,
            long epochMillis,
            @Nullable SpoolBacklog spool,
            boolean shortOfMemory,
            Predicate<ClusterName> isFull) {
        histories.values().forEach(FlowHistory::followClock);
        stepsSinceNul++;
        long kernelDrops = meters.kernelDrops();
        boolean empty = meters.counts.isStepEmpty(kernelDrops) && (spool == null || spool.isIdle());
        if (empty && isIdle()) {
            append(steps, steps.getLast().lasting(millis / 1000.0), ListenerFigures.STEPS);
            append(present, present.getLast(), ListenerFigures.PRESENT_STEPS);
            idleSteps++;
        } else {
            var counted = meters.counts.endStep(kernelDrops);
            var step = stepOf(counted, millis / 1000.0, spool);
            step = clusters.size() == 1 ? step.blaming(clusters.getFirst()) : step;
            step = shortOfMemory ? step.withTroubles(Trouble::whileShortOfMemory) : step;
            // Exports of messages are also refused for their content, and have findings that tell the two apart.
            step = unit == TrafficUnit.MESSAGES ? step : step.withFullClusters(isFull);
            record(step, counted.tally(), millis, epochMillis);
            // Something may have been counted since the first look.
            empty &= counted.tally().isEmpty() && step.flow().equals(ListenerFlow.IDLE);
            idleSteps = empty && step.waiting() == 0 && step.spooled() == 0 ? idleSteps + 1 : 0;
        }
        meters.counts.senders.endStep(epochMillis);
        return new ListenerFigures(name, unit, clusters, hasDelivered, List.copyOf(steps), spool);
    }

    /// Whether all steps that it keeps are idle, so that a further idle one changes no figure.
    boolean isIdle() {
        return idleSteps > 0 && idleSteps >= steps.size();
    }

    private void record(ListenerFigures.Step step, ListenerTally tally, long millis, long epochMillis) {
        if (tally.endsWithNul != null) {
            endsWithNul = tally.endsWithNul;
            stepsSinceNul = 0;
        }
        hasDelivered |= step.flow().delivered().bytes() > 0;
        append(steps, step, ListenerFigures.STEPS);
        append(present, tally, ListenerFigures.PRESENT_STEPS);
        for (var span : HistorySpan.values()) {
            history(span).add(step.flow(), millis, epochMillis);
        }
    }

    private ListenerFigures.Step stepOf(ListenerCounts.Step counted, double seconds, @Nullable SpoolBacklog spool) {
        var tally = counted.tally();
        var troubles = tally.troubles();
        boolean messages = unit == TrafficUnit.MESSAGES;
        return new ListenerFigures.Step(
                seconds,
                messages ? messageFlow(counted) : exchangeFlow(tally),
                troubles,
                Map.copyOf(tally.held),
                messages ? counted.balance().waiting() : tally.waitingRequests(),
                messages ? Math.max(0, counted.balance().spooled() - (spool == null ? 0 : spool.aside())) : 0,
                spool == null ? 0 : spool.bytes() - spool.asideBytes(),
                tally.obstacle,
                suspectOf(counted),
                Set.copyOf(tally.slowed),
                tally.firstRequests());
    }

    /// Suspects are given up some steps after they were seen. That step names them again, for as long as it is shown.
    private @Nullable SuspectMessages suspectOf(ListenerCounts.Step counted) {
        if (counted.tally().suspect != null) {
            lastSuspect = counted.tally().suspect;
            stepsSinceSuspect = 0;
            return lastSuspect;
        }
        stepsSinceSuspect++;
        return counted.growth().of(Count.POSSIBLY_LOST) > 0 && stepsSinceSuspect < ListenerFigures.STEPS
                ? lastSuspect
                : null;
    }

    private static ListenerFlow exchangeFlow(ListenerTally tally) {
        var none = new Amount(0, 0);
        return new ListenerFlow(
                amount(tally.in), amount(tally.served), none, none, amount(tally.refused), amount(tally.lost));
    }

    private ListenerFlow messageFlow(ListenerCounts.Step counted) {
        var tally = counted.tally();
        var growth = counted.growth();
        long received = growth.of(Count.RECEIVED);
        long bytes = growth.of(Count.BYTES_IN);
        messageBytes = received > 0 ? (double) bytes / received : messageBytes;
        long rest = Math.max(0, received - growth.of(Count.RELAYED) - growth.of(Count.DROPPED));
        long spooled = Math.clamp(growth.inSpool(), 0, rest);
        var in = new Amount(
                received + counted.kernelDrops() + tally.refused.count(),
                bytes + counted.kernelDrops() * messageBytes + tally.refused.bytes());
        return new ListenerFlow(
                in,
                messages(growth.of(Count.RELAYED)),
                messages(tally.held.isEmpty() ? 0 : rest - spooled),
                messages(spooled),
                amount(tally.refused),
                messages(tally.lost.count()));
    }

    /// With the bytes of messages of the mean size.
    private Amount messages(long count) {
        return new Amount(count, count * messageBytes);
    }

    private static Amount amount(HeavyHitters.Counts counts) {
        return new Amount(counts.count(), counts.bytes());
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
        var sender = stepsSinceNul < ListenerFigures.STEPS ? endsWithNul : null;
        return Stream.concat(
                missingSeparator(), sender == null ? Stream.empty() : ReplacedNul.of(name, clusters, sender, settings));
    }

    private Stream<Finding> missingSeparator() {
        var sender = present.isEmpty() ? null : present.getLast().withoutSeparator;
        return sender == null ? Stream.empty() : Stream.of(MissingSeparator.of(name, clusters, sender));
    }

    List<SilentSender> silentSenders() {
        return meters.counts.senders.silent();
    }

    Stream<SenderRate> topSenders() {
        var sum = new ListenerTally();
        present.forEach(sum::addAll);
        return Stream.of(
                        top(SenderRate.By.ADDRESS, sum.addresses, sum.slowed),
                        top(SenderRate.By.TOKEN, sum.tokens, Set.of()),
                        top(SenderRate.By.TENANT, sum.tenants, Set.of()))
                .flatMap(Function.identity());
    }

    private <K> Stream<SenderRate> top(SenderRate.By by, HeavyHitters<K> table, Set<K> slowed) {
        double seconds = steps.reversed().stream()
                .limit(present.size())
                .mapToDouble(ListenerFigures.Step::seconds)
                .sum();
        var rates = new ArrayList<SenderRate>();
        table.all()
                .forEach((key, counts) -> rates.add(new SenderRate(
                        by,
                        String.valueOf(key),
                        name,
                        unit,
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
