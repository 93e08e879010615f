package dev.usher.gateway.control.report;

import dev.usher.gateway.control.json.RecordEncoder.Flattened;
import dev.usher.gateway.control.json.RecordEncoder.OmittedIfNull;
import dev.usher.gateway.core.model.ListenerName;
import dev.usher.gateway.core.verdict.Finding;
import dev.usher.gateway.core.verdict.HistorySpan;
import dev.usher.gateway.core.verdict.ListenerFlow;
import dev.usher.gateway.core.verdict.TrafficUnit;
import dev.usher.gateway.core.verdict.TrafficVerdict;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The verdict and the listeners of all gateways, as the API shows them. Listeners with one name are added up.
///
/// @param state the state of the worst finding, even if that has ended; `severity` comes from the same finding
/// @param findings the findings, with the ongoing ones first
public record OverviewSum(
        String state,
        String severity,
        List<SharedFinding> findings,
        List<Listener> listeners,
        @Flattened EstateOverviews.Coverage coverage) {
    /// A finding with the gateways at which it occurs.
    ///
    /// @param gateways the names of the gateways that have the finding
    record SharedFinding(@Flattened StoredFinding finding, List<String> gateways) {
        SharedFinding plus(SharedFinding other) {
            return new SharedFinding(
                    finding,
                    Stream.concat(gateways.stream(), other.gateways.stream())
                            .distinct()
                            .toList());
        }
    }

    /// A finding with the key by which findings are merged: those with the same key are shown as one.
    private record KeyedFinding(List<?> key, SharedFinding shared) {}

    record Listener(
            ListenerName name,
            String unit,
            ListenerFlow perSecond,
            long waiting,
            long spooled,
            @OmittedIfNull HistorySum.@Nullable OfListener history) {}

    /// Adds up the findings and the listeners of all gateways in `estate`.
    ///
    /// @param span the span of history with which `estate` was read; null for no history
    /// @param withSenders whether the caller may see the addresses of senders
    public static OverviewSum of(EstateOverviews estate, @Nullable HistorySpan span, boolean withSenders) {
        var history = span == null ? null : new HistorySum(estate, span);
        var listeners = estate.verdicts().values().stream()
                .flatMap(verdict -> verdict.listeners().stream())
                .collect(Collectors.groupingBy(OverviewParts.Listener::name, TreeMap::new, Collectors.toList()))
                .values()
                .stream()
                .map(parts -> sum(parts, history))
                .toList();
        var findings = findings(estate);
        if (findings.stream().allMatch(each -> each.finding.isNote())) {
            findings.addFirst(at(
                    estate.coverage().gateways(),
                    TrafficVerdict.allDelivered(Stream.of(TrafficUnit.values())
                            .collect(Collectors.toMap(unit -> unit, unit -> delivered(listeners, unit))))));
        }
        if (!withSenders) {
            findings.replaceAll(each -> new SharedFinding(each.finding.withoutSender(), each.gateways));
        }
        var worst = findings.getFirst().finding;
        findings.sort(Comparator.comparing(SharedFinding::finding, StoredFinding.LIVE_FIRST));
        return new OverviewSum(
                worst.state(),
                worst.severity(),
                findings.stream().limit(OverviewParts.FINDINGS_MAX).toList(),
                listeners,
                estate.coverage());
    }

    private static Listener sum(List<OverviewParts.Listener> parts, @Nullable HistorySum history) {
        var name = parts.getFirst().name();
        return new Listener(
                name,
                parts.getFirst().unit(),
                parts.stream()
                        .map(each -> OverviewParts.flow(each.perSecond()))
                        .reduce(ListenerFlow.IDLE, ListenerFlow::plus)
                        .times(1),
                parts.stream().mapToLong(OverviewParts.Listener::waiting).sum(),
                parts.stream().mapToLong(OverviewParts.Listener::spooled).sum(),
                history == null ? null : history.of(name));
    }

    private static double delivered(List<Listener> listeners, TrafficUnit unit) {
        return listeners.stream()
                .filter(each -> each.unit.equalsIgnoreCase(unit.name()))
                .mapToDouble(each -> each.perSecond.delivered().count())
                .sum();
    }

    /// Returns the findings of all gateways, the worst first, including those about stale gateways and an
    /// unavailable store. A finding that several gateways have appears once, with the figures of the one that
    /// is worst off, which is named first.
    private static List<SharedFinding> findings(EstateOverviews estate) {
        var all = new ArrayList<KeyedFinding>();
        estate.verdicts()
                .forEach((gateway, verdict) -> all.addAll(withKeys(List.of(gateway.name()), verdict.findings())));
        estate.stale()
                .forEach((name, why) -> all.addAll(withKeys(
                        List.of(name),
                        stale("gateway " + name + " " + why, "its traffic is not shown", "Check that gateway."))));
        if (estate.storeUnavailable()) {
            var store = estate.local().sharedStore();
            var tlsProblem = store == null ? "" : store.availability().tlsProblem();
            all.addAll(withKeys(
                    estate.coverage().gateways(),
                    stale(
                            tlsProblem.isEmpty()
                                    ? "the store does not answer, or takes no writes"
                                    : "the store cannot be verified",
                            "other gateways are not shown",
                            tlsProblem.isEmpty()
                                    ? "Ask each gateway directly. An API token works without the store."
                                    : "Mend this: " + tlsProblem + ". A changed store.url needs a new process.")));
        }
        var distinct = new LinkedHashMap<List<?>, SharedFinding>();
        all.stream()
                .sorted(Comparator.comparing(each -> each.shared.finding, StoredFinding.WORST_FIRST))
                .forEachOrdered(each -> distinct.merge(each.key, each.shared, SharedFinding::plus));
        return new ArrayList<>(distinct.values());
    }

    /// Gives each finding of one process the key by which it is merged with those of other gateways. Troubles
    /// of one process can have the same words but each its own amount, so their keys are numbered.
    private static List<KeyedFinding> withKeys(List<String> gateways, List<StoredFinding> ofOneProcess) {
        var counts = new HashMap<List<?>, Integer>();
        var keyed = new ArrayList<KeyedFinding>();
        for (var finding : ofOneProcess) {
            var alike = List.of(
                    finding.state(), finding.words().cause(), finding.subject().clusters());
            int number = finding.subject().code() == null ? 1 : counts.merge(alike, 1, Integer::sum);
            keyed.add(new KeyedFinding(List.of(alike, number), new SharedFinding(finding, gateways)));
        }
        return keyed;
    }

    private static List<StoredFinding> stale(String cause, String effect, String nextStep) {
        var finding = new Finding(
                Finding.State.STALE,
                Finding.Severity.WARNING,
                Finding.Subject.GATEWAY,
                new Finding.Words(cause, effect, nextStep),
                0,
                TrafficUnit.REQUESTS,
                null);
        return List.of(StoredFinding.of(finding));
    }

    private static SharedFinding at(List<String> gateways, Finding finding) {
        return new SharedFinding(StoredFinding.of(finding), gateways);
    }
}
