package dev.usher.gateway.control.report;

import dev.usher.gateway.control.json.RecordEncoder;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.model.DirectorName;
import dev.usher.gateway.core.model.ListenerName;
import dev.usher.gateway.core.verdict.GatewayOverview;
import dev.usher.gateway.core.verdict.ListenerFlow;
import dev.usher.gateway.core.verdict.ListenerLastMinute;
import dev.usher.gateway.core.verdict.ListenerLinks;
import dev.usher.gateway.core.verdict.PairFigures;
import dev.usher.gateway.core.verdict.TrafficBranch;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// The part of its overview that one process stores for the [TrafficMap]. Kinds and units are text, since a
/// later release may have more values. *Immutable.*
///
/// @param downDirectors the Directors that this process has taken out of rotation, because of failed health
///     checks or failed traffic
record MapPart(List<Listener> listeners, List<DirectorName> downDirectors) {

    static final String NAME = "map";

    static final String ROUTE = "route";
    static final String FALLBACK = "fallback";
    static final String COPY = "copy";

    /// How many routes without traffic are stored for one listener at most. They are stored only so that idle
    /// clusters have a link on the map.
    private static final int IDLE_ROUTES_MAX = 32;

    private static final int BRANCH_SENDERS_MAX = 8;

    /// What one process stores of one listener for the traffic map.
    ///
    /// @param load the mean [MapRate#load] of the last minute, which changes slowly enough to rank listeners by
    ///     it
    /// @param idleRoutes the first few clusters to which the listener's routes lead, and for which it has no
    ///     figures of traffic
    record Listener(
            ListenerName name,
            long senders,
            boolean servesDevices,
            double load,
            List<Link> links,
            List<ClusterName> idleRoutes,
            List<Branch> branches) {}

    /// The traffic from a listener to one cluster, by a route, to a fallback, or as copies.
    ///
    /// @param perSecond what the listener passes on for the cluster, including what then waits or is spooled,
    ///     refused or lost there
    /// @param delivered the part of `perSecond` that reaches the cluster's Directors
    /// @param standsInFor for a fallback, the cluster whose traffic it takes; null for other kinds
    record Link(
            String kind,
            ClusterName cluster,
            MapRate perSecond,
            MapRate delivered,
            double load,
            @Nullable ClusterName standsInFor) {}

    /// The stored form of a [TrafficBranch]: traffic that is lost, refused, waiting, spooled or slowed.
    record Branch(
            String kind,
            @Nullable ClusterName cluster,
            String unit,
            double perSecond,
            long amount,
            long bytes,
            Map<String, Long> senders) {}

    static MapPart of(GatewayOverview overview) {
        var links = overview.links();
        return new MapPart(
                overview.listeners().stream()
                        .map(each -> listener(each, links.getOrDefault(each.name(), ListenerLinks.NONE)))
                        .toList(),
                overview.downDirectors());
    }

    private static Listener listener(ListenerLastMinute figures, ListenerLinks known) {
        var unit = RecordEncoder.code(figures.unit());
        var links = new ArrayList<Link>();
        var branches = new ArrayList<Branch>();
        for (var pair : figures.pairs()) {
            var own = TrafficBranch.of(pair);
            own.forEach(each -> branches.add(stored(each)));
            pair.clusters().forEach(cluster -> links.addAll(linksOf(pair, cluster, own, known)));
        }
        var linked = links.stream()
                .filter(link -> link.kind.equals(ROUTE))
                .map(Link::cluster)
                .collect(Collectors.toSet());
        var idleRoutes = figures.clusters().stream()
                .filter(cluster -> !linked.contains(cluster))
                .limit(IDLE_ROUTES_MAX)
                .toList();

        // The bytes of copies are not counted, so each copy has the mean size of its listener's traffic.
        var in = figures.presentFlow().in();
        for (var copy : known.copies()) {
            double bytes = in.count() == 0 ? 0 : copy.perSecond() * in.bytes() / in.count();
            var rate = MapRate.of(unit, new ListenerFlow.Amount(copy.perSecond(), bytes))
                    .times(1);
            links.add(new Link(COPY, copy.to(), rate, rate, rate.load(), null));
        }
        return new Listener(
                figures.name(),
                known.senders(),
                known.servesDevices(),
                loadOf(figures.steps()),
                links,
                idleRoutes,
                branches);
    }

    /// Returns the link of the route from the listener of `pair` to `cluster`, followed by the link to the
    /// cluster's fallback if it has one.
    private static List<Link> linksOf(
            PairFigures pair, ClusterName cluster, List<TrafficBranch> branches, ListenerLinks known) {
        var unit = RecordEncoder.code(pair.unit());
        var flow = pair.presentFlow();
        var delivered = MapRate.of(unit, flow.delivered());
        var undelivered = MapRate.of(unit, flow.refused())
                .plus(MapRate.of(unit, flow.lost()))
                .times(shareAtCluster(branches))
                .plus(MapRate.of(unit, flow.waiting()))
                .plus(MapRate.of(unit, flow.spooled()));
        var fallback = known.fallbacks().stream()
                .filter(each -> each.from().equals(cluster))
                .findAny();
        double share = fallback.map(ListenerLinks.Fallback::share).orElse(0.0);
        double load = loadOf(pair.steps());

        var own = delivered.times(1 - share);
        var links = new ArrayList<>(List.of(new Link(ROUTE, cluster, own.plus(undelivered), own, load, null)));
        var taken = delivered.times(share);
        fallback.ifPresent(each -> links.add(new Link(FALLBACK, each.to(), taken, taken, load * share, cluster)));
        return links;
    }

    /// Returns the share of the present refusals and losses that the map shows at the cluster and not at the
    /// listener, from 0 to 1. Lost copies do not count.
    private static double shareAtCluster(List<TrafficBranch> branches) {
        double all = 0;
        double atCluster = 0;
        for (var branch : branches) {
            if (branch.kind() != TrafficBranch.Kind.COPIES_LOST) {
                all += branch.perSecond();
                atCluster += branch.cluster() == null ? 0 : branch.perSecond();
            }
        }
        return all == 0 ? 0 : atCluster / all;
    }

    private static double loadOf(List<ListenerLastMinute.Step> steps) {
        double sum = steps.stream()
                .mapToDouble(step -> step.flow().in().bytes() + step.flow().in().count())
                .sum();
        return OverviewParts.rounded(sum / (ListenerLastMinute.STEPS * ListenerLastMinute.STEP.toSeconds()));
    }

    private static Branch stored(TrafficBranch branch) {
        var senders = new TreeMap<String, Long>();
        branch.senders().forEach((address, amount) -> senders.put(address.toString(), amount));
        senders.keySet().retainAll(mostConcerned(senders, BRANCH_SENDERS_MAX));
        return new Branch(
                RecordEncoder.code(branch.kind()),
                branch.cluster(),
                RecordEncoder.code(branch.unit()),
                OverviewParts.rounded(branch.perSecond()),
                branch.amount(),
                branch.bytes(),
                senders);
    }

    /// Returns the addresses of at most `countMax` senders with the highest amounts. All senders with at least
    /// a quarter of the highest amount count as equal and are sorted by address, so that similar senders do not
    /// swap places at each step.
    static List<String> mostConcerned(Map<String, Long> senders, int countMax) {
        long highest = senders.values().stream().reduce(0L, Math::max);
        return senders.entrySet().stream()
                .sorted(Comparator.<Map.Entry<String, Long>>comparingLong(
                                each -> -Math.min(4 * each.getValue(), highest))
                        .thenComparing(Map.Entry.comparingByKey()))
                .limit(countMax)
                .map(Map.Entry::getKey)
                .toList();
    }
}
