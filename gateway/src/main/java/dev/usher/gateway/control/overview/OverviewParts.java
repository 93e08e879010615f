package dev.usher.gateway.control.overview;

import dev.usher.gateway.control.api.json.RecordEncoder;
import dev.usher.gateway.control.api.json.RecordEncoder.Flattened;
import dev.usher.gateway.core.model.ListenerName;
import dev.usher.gateway.core.verdict.Finding;
import dev.usher.gateway.core.verdict.GatewayOverview;
import dev.usher.gateway.core.verdict.HistorySpan;
import dev.usher.gateway.core.verdict.ListenerFigures;
import dev.usher.gateway.core.verdict.ListenerFlow;
import dev.usher.gateway.core.verdict.SenderRate;
import dev.usher.gateway.core.verdict.SilentSender;
import dev.usher.gateway.core.verdict.TrafficUnit;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The JSON in which a process stores its overview. The API adds up these objects, also that of its own process. A
/// later version may add fields and values.
final class OverviewParts {
    static final String VERDICT = "verdict";
    static final String SENDERS = "senders";
    static final int FINDINGS_MAX = 100;

    private record VerdictPart(boolean stopped, List<JsonObject> findings, List<Listener> listeners) {}

    private record FindingJson(
            Finding.State state,
            Finding.Severity severity,
            String text,
            @Flattened Finding.Words words,
            double rate,
            TrafficUnit unit,
            @Nullable Long secondsUntilFull,
            @Flattened Finding.Subject subject) {}

    private record Listener(ListenerName name, TrafficUnit unit, List<Double> perSecond, long waiting, long spooled) {}

    private record SendersPart(List<SenderRate> top, List<SilentSender> silent, Map<ListenerName, Long> silentCounts) {}

    /// @param end when the last step was measured, in milliseconds since the epoch; 0 if that step is idle or final
    private record HistoryPart(long end, Map<ListenerName, Map<Long, List<Double>>> listeners) {}

    private OverviewParts() {}

    /// Of a process that has stopped only the losses matter.
    static JsonObject verdict(GatewayOverview overview, boolean stopped) {
        var findings = overview.findings().stream()
                .filter(each ->
                        stopped ? each.state() == Finding.State.LOSING : each.state() != Finding.State.ALL_DELIVERED)
                .limit(FINDINGS_MAX)
                .map(OverviewParts::encode)
                .toList();
        return RecordEncoder.encode(new VerdictPart(
                stopped,
                findings,
                stopped
                        ? List.of()
                        : overview.listeners().stream()
                                .map(OverviewParts::listener)
                                .toList()));
    }

    static JsonObject encode(Finding finding) {
        return RecordEncoder.encode(new FindingJson(
                finding.state(),
                finding.severity(),
                finding.text(),
                finding.words(),
                Math.rint(finding.rate() * 100) / 100,
                finding.unit(),
                finding.secondsUntilFull(),
                finding.subject()));
    }

    /// Messages that only await the next confirmation of a Director that keeps up count as delivered.
    private static Listener listener(ListenerFigures figures) {
        var now = figures.steps().getLast();
        var spool = figures.spool();
        return new Listener(
                figures.name(),
                figures.unit(),
                numbers(figures.presentFlow()),
                figures.unit() == TrafficUnit.MESSAGES && now.held().isEmpty() ? 0 : now.waiting(),
                spool == null ? 0 : spool.messages());
    }

    static JsonObject senders(GatewayOverview overview) {
        var listed = new ArrayList<SilentSender>();
        var counts = new HashMap<ListenerName, Long>();
        overview.silentSenders().stream()
                .sorted(Comparator.comparingLong(SilentSender::lastSeenEpochMillis)
                        .reversed())
                .forEachOrdered(each -> {
                    if (counts.merge(each.listener(), 1L, Long::sum) <= SenderRate.LISTED_MAX) {
                        listed.add(each);
                    }
                });
        return RecordEncoder.encode(new SendersPart(overview.topSenders(), listed, counts));
    }

    static JsonObject history(GatewayOverview overview, HistorySpan span, boolean stopped) {
        var history = overview.history(span);
        var listeners = new HashMap<ListenerName, Map<Long, List<Double>>>();
        history.listeners()
                .forEach((name, steps) -> steps.forEach((step, flow) ->
                        listeners.computeIfAbsent(name, _ -> new TreeMap<>()).put(step, numbers(flow))));
        boolean open = !stopped
                && listeners.values().stream()
                        .anyMatch(steps -> steps.containsKey((history.endEpochMillis() - 1) / span.stepMillis));
        return RecordEncoder.encode(new HistoryPart(open ? history.endEpochMillis() : 0, listeners));
    }

    private static List<Double> numbers(ListenerFlow flow) {
        return flow.times(1).amounts().stream()
                .flatMap(each -> Stream.of(each.count(), each.bytes()))
                .toList();
    }

    static ListenerFlow flow(JsonArray numbers) {
        return ListenerFlow.of(i -> new ListenerFlow.Amount(numbers.getDouble(2 * i), numbers.getDouble(2 * i + 1)));
    }

    static Stream<JsonObject> objects(JsonObject parent, String key) {
        return parent.getJsonArray(key).stream().map(JsonObject.class::cast);
    }
}
