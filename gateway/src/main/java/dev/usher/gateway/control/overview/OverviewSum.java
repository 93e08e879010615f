package dev.usher.gateway.control.overview;

import dev.usher.gateway.control.api.json.RecordEncoder.Flattened;
import dev.usher.gateway.control.api.json.RecordEncoder.OmittedIfNull;
import dev.usher.gateway.core.verdict.Finding;
import dev.usher.gateway.core.verdict.HistorySpan;
import dev.usher.gateway.core.verdict.ListenerFlow;
import dev.usher.gateway.core.verdict.TrafficUnit;
import dev.usher.gateway.core.verdict.TrafficVerdict;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The verdict and the listeners of all gateways, as the API shows them. Listeners with one name are added up.
///
/// @param state that of the first finding, like `severity`
public record OverviewSum(
        String state,
        String severity,
        List<JsonObject> findings,
        List<Listener> listeners,
        @Flattened EstateOverviews.Coverage coverage) {
    private static final Comparator<JsonObject> WORST_FIRST = byRank("severity", Finding.Severity.values())
            .thenComparing(byRank("state", Finding.State.values()))
            .thenComparingDouble(each -> -each.getDouble("rate"));

    record Listener(
            String name,
            String unit,
            ListenerFlow perSecond,
            long waiting,
            long spooled,
            @OmittedIfNull HistorySum.@Nullable OfListener history) {}

    /// @param span that with which `estate` was read
    /// @param withSenders whether the caller may see addresses
    public static OverviewSum of(EstateOverviews estate, @Nullable HistorySpan span, boolean withSenders) {
        var history = span == null ? null : new HistorySum(estate, span);
        var listeners = estate.verdicts().values().stream()
                .flatMap(verdict -> OverviewParts.objects(verdict, "listeners"))
                .collect(Collectors.groupingBy(each -> each.getString("name"), TreeMap::new, Collectors.toList()))
                .values()
                .stream()
                .map(parts -> sum(parts, history))
                .toList();
        var findings = findings(estate);
        if (findings.stream().allMatch(each -> each.getString("severity").equals("active"))) {
            findings.addFirst(at(
                    estate.coverage().gateways(),
                    TrafficVerdict.allDelivered(Stream.of(TrafficUnit.values())
                            .collect(Collectors.toMap(unit -> unit, unit -> delivered(listeners, unit))))));
        }
        if (!withSenders) {
            findings.forEach(each -> each.putNull("sender"));
        }
        return new OverviewSum(
                findings.getFirst().getString("state"),
                findings.getFirst().getString("severity"),
                findings.stream().limit(OverviewParts.FINDINGS_MAX).toList(),
                listeners,
                estate.coverage());
    }

    private static Listener sum(List<JsonObject> parts, @Nullable HistorySum history) {
        var name = parts.getFirst().getString("name");
        return new Listener(
                name,
                parts.getFirst().getString("unit"),
                parts.stream()
                        .map(each -> OverviewParts.flow(each.getJsonArray("per_second")))
                        .reduce(ListenerFlow.IDLE, ListenerFlow::plus)
                        .times(1),
                parts.stream().mapToLong(each -> each.getLong("waiting")).sum(),
                parts.stream().mapToLong(each -> each.getLong("spooled")).sum(),
                history == null ? null : history.of(name));
    }

    private static double delivered(List<Listener> listeners, TrafficUnit unit) {
        return listeners.stream()
                .filter(each -> each.unit.equalsIgnoreCase(unit.name()))
                .mapToDouble(each -> each.perSecond.delivered().count())
                .sum();
    }

    /// What several gateways find stands once, with the figures of the one that is worst off, which is named first.
    private static List<JsonObject> findings(EstateOverviews estate) {
        var all = new ArrayList<JsonObject>();
        estate.verdicts()
                .forEach((gateway, verdict) -> OverviewParts.objects(verdict, "findings")
                        .forEach(each -> all.add(each.copy().put("gateways", JsonArray.of(gateway.name())))));
        estate.stale()
                .forEach((name, why) -> all.add(at(
                        List.of(name),
                        stale("gateway " + name + " " + why, "its traffic is not shown", "Check that gateway."))));
        if (estate.storeUnavailable()) {
            all.add(at(
                    estate.coverage().gateways(),
                    stale(
                            "the store does not answer",
                            "other gateways are not shown",
                            "Ask each gateway itself; API tokens need no store.")));
        }
        all.sort(WORST_FIRST);
        var distinct = new LinkedHashMap<List<String>, JsonObject>();
        for (var finding : all) {
            var key = Stream.of("state", "cause", "clusters")
                    .map(field -> finding.getValue(field).toString())
                    .toList();
            var gateways = distinct.computeIfAbsent(key, _ -> finding).getJsonArray("gateways");
            var gateway = finding.getJsonArray("gateways").getString(0);
            if (!gateways.contains(gateway)) {
                gateways.add(gateway);
            }
        }
        return new ArrayList<>(distinct.values());
    }

    private static Finding stale(String cause, String effect, String nextStep) {
        return new Finding(
                Finding.State.STALE,
                Finding.Severity.WARNING,
                Finding.Subject.GATEWAY,
                new Finding.Words(cause, effect, nextStep),
                0,
                TrafficUnit.REQUESTS,
                null);
    }

    private static JsonObject at(List<String> gateways, Finding finding) {
        return OverviewParts.encode(finding).put("gateways", new JsonArray(new ArrayList<>(gateways)));
    }

    /// A value of a later version comes first.
    private static Comparator<JsonObject> byRank(String key, Enum<?>[] values) {
        var codes = Stream.of(values)
                .map(value -> value.name().toLowerCase(Locale.ROOT))
                .toList();
        return Comparator.comparingInt(each -> codes.indexOf(each.getString(key)));
    }
}
