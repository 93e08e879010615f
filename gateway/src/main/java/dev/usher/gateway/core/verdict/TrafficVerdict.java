package dev.usher.gateway.core.verdict;

import dev.usher.gateway.core.config.listener.ListenerSettings;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.model.DirectorName;
import dev.usher.gateway.core.status.DirectorStatus;
import dev.usher.gateway.core.status.SpoolBacklog;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Turns one gateway's traffic figures into findings, which answer "is anything being lost?". *Stateless.*
public final class TrafficVerdict {
    private static final int REASONS_MAX = 3;

    private TrafficVerdict() {}

    /// Returns the findings that follow from the figures alone, without the listeners' settings and the
    /// findings of the control plane.
    public static List<Finding> of(
            List<ListenerLastMinute> listeners, List<ClusterFigures> clusters, List<SpoolBacklog> spools) {
        return of(listeners, clusters, spools, List.of(), List.of());
    }

    /// Returns the findings about one gateway's traffic, worst first. If none needs attention, the first says
    /// that all is delivered.
    ///
    /// @param spools the gateway's spools, also those without a listener
    /// @param settings the listeners' settings in force, so that no advice proposes what is already set
    /// @param upkeep findings that were made elsewhere, such as by the control plane, and are included in the
    ///     result
    public static List<Finding> of(
            List<ListenerLastMinute> listeners,
            List<ClusterFigures> clusters,
            List<SpoolBacklog> spools,
            List<ListenerSettings> settings,
            List<Finding> upkeep) {
        var findings = new ArrayList<>(upkeep);
        var troubled = clusters.stream()
                .filter(each -> each.fallback() != null
                        || each.hasNoDirector()
                        || !each.out().isEmpty())
                .toList();
        var pairs = new HashMap<ClusterName, List<PairFigures>>();
        for (var listener : listeners) {
            var own = settingsOf(List.of(listener), settings);
            for (var pair : listener.pairs()) {
                findings.addAll(ofPair(pair, troubled, own));
                pair.clusters()
                        .forEach(name -> pairs.computeIfAbsent(name, _ -> new ArrayList<>())
                                .add(pair));
            }
        }
        var outages = new LinkedHashMap<Finding, ClusterFigures>();
        var updated = RolloutNote.directorsIn(upkeep);
        for (var cluster : troubled) {
            var outage = ofCluster(cluster, pairs.getOrDefault(cluster.name(), List.of()), updated);
            if (outage.needsAttention() || !cluster.outExcept(updated).isEmpty()) {
                outages.put(outage, cluster);
            }
        }
        findings.addAll(outages.keySet());
        spools.stream()
                .filter(spool -> spool.state() == SpoolBacklog.State.ORPHANED)
                .filter(spool -> spool.messages() > 0 || spool.fault() != null)
                .map(spool -> BacklogFindings.ofOrphan(spool, spools, settings))
                .forEach(findings::add);
        clusters.stream().filter(each -> !each.checked()).forEach(each -> findings.add(unchecked(each.name())));
        for (var cluster : clusters) {
            cluster.unusualCloses().forEach((close, directors) -> {
                var advice = new Advice(settingsOf(leadingTo(cluster, listeners), settings), false);
                findings.add(close.note(cluster.name(), directors, advice));
            });
        }
        findings.sort(Finding.WORST_FIRST);
        if (findings.stream().noneMatch(Finding::needsAttention)) {
            findings.addFirst(allDelivered(deliveredBy(listeners)));
        }
        return new CommonCauses(outages).link(findings);
    }

    private static List<Finding> ofPair(
            PairFigures pair, List<ClusterFigures> troubled, List<ListenerSettings> settings) {
        if (pair.isUneventful()) {
            return List.of();
        }
        var own = troubled.stream()
                .filter(each -> pair.clusters().contains(each.name()))
                .toList();
        var down = own.stream()
                .filter(each -> each.hasNoDirector() && each.fallback() == null)
                .toList();
        var advice = new Advice(settings, !own.isEmpty());
        var backlogs = new BacklogFindings(pair, down, advice).all().toList();
        return Stream.of(
                        new TroubleFindings(pair, advice).all(backlogs),
                        backlogs.stream(),
                        BacklogFindings.ofAside(pair),
                        slowed(pair))
                .flatMap(each -> each)
                .toList();
    }

    private static Stream<Finding> slowed(PairFigures pair) {
        var words = new Finding.Words(
                "a rate limit slows senders to " + pair.label(),
                "their data waits at the senders, which may drop it",
                "usher top marks these senders. Let them send less, or raise the limit.");
        return pair.last(ListenerLastMinute.PRESENT_STEPS).stream()
                .flatMap(step -> step.slowed().stream())
                .limit(1)
                .map(sender -> new Finding.Subject(pair.listener(), pair.clusters(), null, sender.toString(), null))
                .map(subject -> Finding.note(Finding.State.SLOWED, subject, words));
    }

    private static List<ListenerLastMinute> leadingTo(ClusterFigures cluster, List<ListenerLastMinute> listeners) {
        return listeners.stream()
                .filter(each -> each.clusters().contains(cluster.name()))
                .toList();
    }

    private static List<ListenerSettings> settingsOf(
            List<ListenerLastMinute> listeners, List<ListenerSettings> settings) {
        var names = listeners.stream().map(ListenerLastMinute::name).collect(Collectors.toSet());
        return settings.stream().filter(each -> names.contains(each.name())).toList();
    }

    /// Returns the finding that nothing is being lost.
    ///
    /// @param rates how much is delivered each second, by unit
    public static Finding allDelivered(Map<TrafficUnit, Double> rates) {
        var unit = busiest(rates);
        return new Finding(
                Finding.State.ALL_DELIVERED,
                Finding.Severity.OK,
                Finding.Subject.GATEWAY,
                new Finding.Words("nothing is being lost", delivering(rates), ""),
                rates.getOrDefault(unit, 0.0),
                unit,
                null);
    }

    private static Finding unchecked(ClusterName cluster) {
        return Finding.note(
                Finding.State.UNCHECKED,
                new Finding.Subject(null, List.of(cluster), null, null, null),
                new Finding.Words(
                        cluster + " has no health check",
                        "a dead or hung machine can go unnoticed, with any datagrams sent to it",
                        ""));
    }

    /// Returns the finding for a cluster that has Directors out of rotation, has no Directors, or whose
    /// fallback is active.
    ///
    /// @param updated the Directors that a rollout is updating
    private static Finding ofCluster(ClusterFigures cluster, List<PairFigures> pairs, Set<DirectorName> updated) {
        var out = cluster.outExcept(updated);
        var rates = pairs.stream()
                .collect(Collectors.toMap(
                        PairFigures::unit,
                        each -> each.presentFlow().delivered().count(),
                        Double::sum));
        var unit = busiest(rates);
        boolean planned = cluster.fallback() == null
                && !cluster.hasNoDirector()
                && out.stream().allMatch(ClusterFigures::isOutOnPurpose);
        var effect = delivering(rates);
        if (cluster.fallback() != null) {
            effect = "the fallback " + cluster.fallback() + " stands in, " + effect;
        } else if (cluster.hasNoDirector() && !amounts(rates).isEmpty()) {
            effect = "delivered " + amounts(rates) + " a second until a few seconds ago";
        }
        return new Finding(
                cluster.fallback() == null ? Finding.State.DIRECTORS_OUT : Finding.State.ON_FALLBACK,
                planned ? Finding.Severity.ACTIVE : Finding.Severity.WARNING,
                new Finding.Subject(
                        null,
                        List.of(cluster.name()),
                        null,
                        null,
                        out.isEmpty() ? null : out.getFirst().director()),
                words(cluster, effect, out),
                rates.getOrDefault(unit, 0.0),
                unit,
                null);
    }

    /// Returns the cause, effect and advice of the finding for a cluster that has Directors out of rotation,
    /// has no Directors, or whose fallback is active.
    ///
    /// @param toMend the Directors that are out, and that no rollout will return; the advice names some of them
    private static Finding.Words words(ClusterFigures cluster, String effect, List<DirectorStatus> toMend) {
        var out = cluster.out();
        if (cluster.directors().isEmpty()) {
            return new Finding.Words(
                    cluster.name() + " has no Directors", effect, "Check the DNS name that the pool discovers.");
        }
        if (out.isEmpty()) {
            return new Finding.Words(
                    cluster.name() + " fails requests, or has only just recovered",
                    effect,
                    "If this lasts over 30 s, read the logs of its Directors.");
        }
        var cause = "%s of %s Directors of %s %s out"
                .formatted(out.size(), cluster.directors().size(), cluster.name(), out.size() == 1 ? "is" : "are");
        var named =
                Stream.concat(toMend.stream().limit(1), toMend.stream().skip(1).filter(ClusterFigures::isEjected));
        var byReason = new LinkedHashMap<String, String>();
        named.forEach(each -> byReason.putIfAbsent(each.reason(), ClusterFigures.nextStep(each)));
        return new Finding.Words(
                cause, effect, byReason.values().stream().limit(REASONS_MAX).collect(Collectors.joining(" ")));
    }

    private static Map<TrafficUnit, Double> deliveredBy(List<ListenerLastMinute> listeners) {
        return listeners.stream()
                .collect(Collectors.toMap(
                        ListenerLastMinute::unit,
                        each -> each.presentFlow().delivered().count(),
                        Double::sum));
    }

    private static TrafficUnit busiest(Map<TrafficUnit, Double> rates) {
        return new TreeMap<>(rates)
                .entrySet().stream()
                        .max(Map.Entry.comparingByValue())
                        .map(Map.Entry::getKey)
                        .orElse(TrafficUnit.REQUESTS);
    }

    private static String delivering(Map<TrafficUnit, Double> rates) {
        return amounts(rates).isEmpty() ? "no new deliveries" : "delivering " + amounts(rates) + " a second";
    }

    private static String amounts(Map<TrafficUnit, Double> rates) {
        return new TreeMap<>(rates)
                .entrySet().stream()
                        .filter(rate -> rate.getValue() > 0)
                        .map(rate -> rate.getKey().of(rate.getValue()))
                        .collect(Collectors.joining(" and "));
    }
}
