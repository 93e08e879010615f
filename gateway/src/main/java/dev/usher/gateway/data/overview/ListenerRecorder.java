package dev.usher.gateway.data.overview;

import dev.usher.gateway.core.config.listener.RoutingRule;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.model.ListenerName;
import dev.usher.gateway.core.status.SpoolBacklog;
import dev.usher.gateway.core.verdict.HistorySpan;
import dev.usher.gateway.core.verdict.ListenerFigures;
import dev.usher.gateway.core.verdict.SenderRate;
import dev.usher.gateway.core.verdict.SilentSender;
import dev.usher.gateway.core.verdict.TrafficUnit;
import dev.usher.gateway.core.verdict.Trouble;
import dev.usher.gateway.data.listener.ListenerContext;
import dev.usher.gateway.data.tally.HeavyHitters;
import dev.usher.gateway.data.tally.ListenerTally;
import dev.usher.gateway.data.tally.SharedTally;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Keeps the last minute, the history and the present senders of one listener. *Not thread-safe.*
final class ListenerRecorder {
    private final ListenerName name;
    private final SharedTally shared;
    private final ListenerStepReader reader;
    private final ArrayDeque<ListenerFigures.Step> steps = new ArrayDeque<>();
    private final ArrayDeque<ListenerTally> present = new ArrayDeque<>();
    private final Map<HistorySpan, FlowHistory> histories = new EnumMap<>(HistorySpan.class);
    private TrafficUnit unit = TrafficUnit.REQUESTS;
    private List<ClusterName> clusters = List.of();
    private boolean hasDelivered;

    ListenerRecorder(ListenerContext listener) {
        this.name = listener.name;
        this.shared = listener.meters.tally;
        this.reader = new ListenerStepReader(listener.meters);
    }

    void configure(TrafficUnit counted, List<RoutingRule> routes) {
        unit = counted;
        clusters = routes.stream().map(RoutingRule::cluster).distinct().toList();
    }

    ListenerFigures endStep(long millis, long epochMillis, @Nullable SpoolBacklog spool, boolean shortOfMemory) {
        var tally = shared.take();
        var step = reader.read(tally, unit, millis / 1000.0, spool == null ? 0 : spool.bytes());
        step = clusters.size() == 1 ? step.blaming(clusters.getFirst()) : step;
        step = shortOfMemory ? step.withTroubles(Trouble::whileShortOfMemory) : step;
        shared.known.endStep(epochMillis);
        hasDelivered |= step.flow().delivered().bytes() > 0;
        append(steps, step, ListenerFigures.STEPS);
        append(present, tally, ListenerFigures.PRESENT_STEPS);
        for (var span : HistorySpan.values()) {
            history(span).add(step.flow(), millis, epochMillis);
        }
        return new ListenerFigures(name, unit, clusters, hasDelivered, List.copyOf(steps), spool);
    }

    private static <T> void append(ArrayDeque<T> items, T item, int countMax) {
        items.add(item);
        if (items.size() > countMax) {
            items.removeFirst();
        }
    }

    FlowHistory history(HistorySpan span) {
        return histories.computeIfAbsent(span, FlowHistory::new);
    }

    List<SilentSender> silentSenders() {
        return shared.known.silent(name);
    }

    Stream<SenderRate> topSenders() {
        var sum = new ListenerTally(shared.known);
        present.forEach(sum::addAll);
        return Stream.of(
                        top(SenderRate.By.ADDRESS, sum.addresses),
                        top(SenderRate.By.TOKEN, sum.tokens),
                        top(SenderRate.By.TENANT, sum.tenants))
                .flatMap(Function.identity());
    }

    private Stream<SenderRate> top(SenderRate.By by, HeavyHitters<?> table) {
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
                        0,
                        false)));
        return Stream.of(SenderRate.Ranking.values())
                .flatMap(
                        ranking -> rates.stream().sorted(ranking.highestFirst()).limit(SenderRate.LISTED_MAX))
                .distinct();
    }

    private static double rate(long count, double seconds) {
        return Math.rint(count / seconds * 100) / 100;
    }
}
