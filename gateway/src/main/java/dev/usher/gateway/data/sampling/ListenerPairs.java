package dev.usher.gateway.data.sampling;

import dev.usher.gateway.core.config.listener.ListenerSettings;
import dev.usher.gateway.core.config.listener.RoutingRule;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.model.ListenerName;
import dev.usher.gateway.core.model.ServiceName;
import dev.usher.gateway.core.snapshot.Cluster;
import dev.usher.gateway.core.snapshot.ConfigurationSnapshot;
import dev.usher.gateway.core.status.BlockedReplay;
import dev.usher.gateway.core.status.SpoolBacklog;
import dev.usher.gateway.core.verdict.Finding;
import dev.usher.gateway.core.verdict.ListenerLastMinute.Step;
import dev.usher.gateway.core.verdict.PairFigures;
import dev.usher.gateway.core.verdict.TrafficUnit;
import dev.usher.gateway.core.verdict.Trouble;
import dev.usher.gateway.data.count.ListenerLedger;
import dev.usher.gateway.data.count.SpoolTotals;
import dev.usher.gateway.data.sampling.PairRecorder.Counted;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Divides each measuring step of one listener among its clusters. The listener and one of its clusters are
/// called a pair.
///
/// What has no route belongs to no cluster, and has a pair of its own. But at a listener that leads to a single
/// cluster, all senders are those of that cluster, and so there is only one pair. *Not thread-safe.*
final class ListenerPairs {
    private final ListenerName listener;

    /// The recorder of each cluster that had traffic in the last minute, or has messages in the spool. The key
    /// is empty for traffic without a route.
    private final Map<Optional<ClusterName>, PairRecorder> pairs = new LinkedHashMap<>();

    private final Set<ClusterName> haveDelivered = new HashSet<>();
    private final Set<ClusterName> disabled = new HashSet<>();
    private final Map<ClusterName, ServiceName> missingServices = new HashMap<>();

    /// For each cluster, a service that a route needs and the cluster lacked at any time in the current step,
    /// including its beginning.
    private final Map<ClusterName, ServiceName> missingInStep = new HashMap<>();

    private TrafficUnit unit = TrafficUnit.REQUESTS;
    private List<ClusterName> clusters = List.of();
    private boolean hasDelivered;
    private double messageBytes;

    ListenerPairs(ListenerName listener) {
        this.listener = listener;
    }

    void configure(TrafficUnit counted, List<RoutingRule> routes, ConfigurationSnapshot snapshot) {
        unit = counted;
        clusters = routes.stream().map(RoutingRule::cluster).distinct().toList();
        haveDelivered.retainAll(Set.copyOf(clusters));
        missingServices.clear();
        disabled.clear();
        for (var route : routes) {
            var cluster = snapshot.cluster(route.cluster());
            if (cluster != null && !cluster.enabled()) {
                disabled.add(cluster.name());
            }
            if (cluster != null && route.target().lacksServiceAmong(servicesOf(cluster))) {
                missingServices.putIfAbsent(route.cluster(), route.service());
            }
        }
        missingInStep.putAll(missingServices);
    }

    private static Set<ServiceName> servicesOf(Cluster cluster) {
        return cluster.directors().stream()
                .flatMap(director -> director.services().keySet().stream())
                .collect(Collectors.toSet());
    }

    TrafficUnit unit() {
        return unit;
    }

    /// The first targets of the listener's routes.
    List<ClusterName> clusters() {
        return clusters;
    }

    /// Divides what the listener counted in one measuring step among its clusters, and adds it to their
    /// recorders. Returns the listener's step, which is their sum.
    ///
    /// @param earlier the listener's steps before this one
    /// @param judge gives a trouble the marks that depend on the state of the gateway and its clusters
    Step add(
            ListenerLedger.Step step,
            Collection<Step> earlier,
            double seconds,
            @Nullable SpoolBacklog spool,
            BiFunction<Trouble, Trouble.Occurrences, Map.Entry<Trouble, Trouble.Occurrences>> judge) {
        var counted = divide(step, spool);
        step.tally().troubles().forEach((trouble, occurrences) -> {
            var key = keyOf(trouble.ofSenders());
            var judged = judge.apply(trouble.cluster() == null ? trouble.at(key.orElse(null)) : trouble, occurrences);
            var marked =
                    judged.getValue().whileMissing(key.map(missingInStep::get).orElse(null));
            of(counted, trouble.ofSenders()).troubles.merge(judged.getKey(), marked, Trouble.Occurrences::plus);
        });
        missingInStep.keySet().retainAll(missingServices.keySet());
        counted.keySet()
                .forEach(key ->
                        pairs.computeIfAbsent(key, _ -> new PairRecorder(key.orElse(null), earlier, messageBytes)));
        var idle = Step.idle(seconds);
        var added = new ArrayList<Step>();
        pairs.forEach((key, recorder) -> {
            var own = counted.get(key);
            if (own == null) {
                recorder.leaveSpool();
                recorder.addIdle(idle);
            } else {
                added.add(recorder.add(own, unit, seconds));
                noteDeliveries(key, added.getLast());
            }
        });
        pairs.values().removeIf(PairRecorder::isOver);
        return Step.sum(added, seconds);
    }

    /// Adds a step in which the listener has counted nothing.
    void addIdle(double seconds) {
        missingInStep.keySet().retainAll(missingServices.keySet());
        if (!pairs.isEmpty()) {
            var idle = Step.idle(seconds);
            pairs.values().forEach(each -> each.addIdle(idle));
            pairs.values().removeIf(PairRecorder::isOver);
        }
    }

    private Map<Optional<ClusterName>, Counted> divide(ListenerLedger.Step step, @Nullable SpoolBacklog spool) {
        var counted = new LinkedHashMap<Optional<ClusterName>, Counted>();
        step.tally().forEachPair((cluster, tally) -> of(counted, cluster).tally.addAll(tally));
        for (var part : step.spool()) {
            // A spool that the listener has left behind has a finding of its own.
            if (spool == null || !spool.folder().equals(part.folder())) {
                part.tally().content = SpoolTotals.ZERO;
            }
            of(counted, part.cluster()).spool.addAll(part.tally());
        }
        if (step.kernelDrops() > 0 || spool != null && !spool.isIdle()) {
            of(counted, null).kernelDrops = step.kernelDrops();
        }
        if (unit == TrafficUnit.MESSAGES) {
            // The ledger also has the messages that only await their confirmation, which no backlog reports.
            long rest = step.balance().waiting()
                    - counted.values().stream()
                            .mapToLong(each -> each.tally.waiting)
                            .sum();
            if (rest != 0) {
                of(counted, null).tally.waiting += rest;
            }
        }
        return counted;
    }

    private Counted of(Map<Optional<ClusterName>, Counted> counted, @Nullable ClusterName cluster) {
        return counted.computeIfAbsent(keyOf(cluster), _ -> new Counted());
    }

    private Optional<ClusterName> keyOf(@Nullable ClusterName cluster) {
        return cluster == null && clusters.size() == 1
                ? Optional.of(clusters.getFirst())
                : Optional.ofNullable(cluster);
    }

    private void noteDeliveries(Optional<ClusterName> key, Step step) {
        var delivered = step.flow().delivered();
        if (delivered.bytes() > 0) {
            hasDelivered = true;
            key.ifPresent(haveDelivered::add);
            messageBytes = delivered.count() > 0 ? delivered.bytes() / delivered.count() : messageBytes;
        }
    }

    /// Returns the figures of each cluster that had traffic at the listener in the last minute or has messages
    /// in the spool, and likewise of the traffic without a route.
    ///
    /// @param ofListener the steps of the whole listener, as many as each pair has
    /// @param blocked what holds up queues of the spool, by the cluster for which they are counted
    List<PairFigures> figures(
            List<Step> ofListener, @Nullable SpoolBacklog spool, Map<Optional<ClusterName>, BlockedReplay> blocked) {
        var figures = new ArrayList<PairFigures>();
        pairs.forEach((key, recorder) -> {
            var cluster = key.orElse(null);
            // The only cluster of a listener has the whole spool.
            var ownBlocked =
                    clusters.size() == 1 ? blocked.values().stream().findFirst().orElse(null) : blocked.get(key);
            var pair = new PairFigures.Pair(
                    listener,
                    unit,
                    cluster,
                    clusters.size() > 1,
                    missingServices.get(cluster),
                    disabled.contains(cluster),
                    ownBlocked);
            figures.add(new PairFigures(
                    pair,
                    cluster == null ? hasDelivered : haveDelivered.contains(cluster),
                    cluster == null ? withFlowsOf(ofListener, recorder.steps()) : recorder.steps(),
                    spool == null ? null : partOf(spool, key, recorder),
                    recorder.affected()));
        });
        return figures;
    }

    /// Returns the part of the listener's spool that belongs to the cluster `key`, or null if it has none. A
    /// spool that is full or faulty while no cluster has messages in it is reported without a cluster.
    private @Nullable SpoolBacklog partOf(SpoolBacklog spool, Optional<ClusterName> key, PairRecorder recorder) {
        if (clusters.size() == 1) {
            return key.equals(keyOf(null)) ? spool : null;
        }
        boolean unclaimed = key.isEmpty() && pairs.values().stream().noneMatch(PairRecorder::hasSpooled);
        return recorder.hasSpooled() || unclaimed ? recorder.partOf(spool) : null;
    }

    private static List<Step> withFlowsOf(List<Step> ofListener, List<Step> own) {
        return IntStream.range(0, own.size())
                .mapToObj(i -> own.get(i).withTrafficOf(ofListener.get(i)))
                .toList();
    }

    Stream<Finding> framingFindings(List<ListenerSettings> settings) {
        return pairs.values().stream().flatMap(each -> each.framingFindings(listener, settings));
    }
}
