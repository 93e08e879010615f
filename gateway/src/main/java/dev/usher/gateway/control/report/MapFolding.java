package dev.usher.gateway.control.report;

import dev.usher.gateway.control.report.MapSum.LinkOf;
import dev.usher.gateway.control.report.MapSum.Place;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.model.ListenerName;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Chooses the listeners and clusters that a [TrafficMap] shows. It folds the others into one node for the
/// remaining listeners and one for the remaining clusters, and merges their links. *Not thread-safe.*
final class MapFolding {

    private static final int NAMES_MAX = 3;

    private final MapSum sum;
    private final Column listeners;
    private final Column clusters;

    private record Node(String name, String severity, Place place) {

        /// Returns this node's entry for the ranking. A cluster that is being updated ranks after those
        /// in trouble and before the healthy ones. Inactive nodes rank like healthy ones, by their
        /// load.
        SteadyRanking.Entry entry() {
            return new SteadyRanking.Entry(name, Math.min(MapStates.rank(severity), MapStates.rank("ok")), place.load);
        }
    }

    private record Column(List<String> shown, TrafficMap.Rest rest) {}

    /// The kind of a link on the map, and the listener and cluster that it joins. A null listener or cluster
    /// stands for the node of all folded listeners or clusters.
    private record Ends(
            String kind,
            @Nullable ListenerName listener,
            @Nullable ClusterName cluster) {}

    MapFolding(MapSum sum, TrafficMap.Query query) {
        this.sum = sum;
        this.listeners = fold(
                sum.listeners.entrySet().stream()
                        .map(each ->
                                new Node(each.getKey().value(), sum.states.severityOf(each.getKey()), each.getValue())),
                node -> query.withIdle() || !node.place.isIdle() || MapStates.needsAttention(node.severity),
                query.shownListeners(),
                query.limit());
        this.clusters = fold(
                sum.clusters.entrySet().stream()
                        .map(each -> new Node(each.getKey().value(), sum.severityOf(each.getKey()), each.getValue())),
                _ -> true,
                query.shownClusters(),
                query.limit());
    }

    private static Column fold(Stream<Node> all, Predicate<Node> mayBeShown, List<String> earlier, int limit) {
        Map<String, Node> nodes = all.collect(Collectors.toMap(Node::name, node -> node));
        var ranked = SteadyRanking.of(nodes.values().stream().map(Node::entry).toList(), earlier).stream()
                .map(name -> Objects.requireNonNull(nodes.get(name)))
                .toList();
        var shown =
                ranked.stream().filter(mayBeShown).limit(limit).map(Node::name).toList();
        var folded = ranked.stream().filter(node -> !shown.contains(node.name)).toList();
        return new Column(
                shown,
                new TrafficMap.Rest(
                        folded.size(),
                        folded.stream().filter(node -> node.place.isIdle()).count(),
                        folded.stream()
                                .filter(node -> MapStates.needsAttention(node.severity))
                                .count(),
                        folded.stream()
                                .map(Node::name)
                                .sorted()
                                .limit(NAMES_MAX)
                                .toList(),
                        folded.stream().map(node -> node.place.perSecond).reduce(MapRate.ZERO, MapRate::plus)));
    }

    TrafficMap map(EstateOverviews.Coverage coverage) {
        return new TrafficMap(
                listeners.shown.stream()
                        .map(name -> sum.nodeOf(new ListenerName(name)))
                        .toList(),
                listeners.rest,
                clusters.shown.stream()
                        .map(name -> sum.nodeOf(new ClusterName(name)))
                        .toList(),
                clusters.rest,
                links(),
                List.of(),
                coverage);
    }

    /// Returns the links of the map, merged by their kind and ends. A link without traffic is left out, unless
    /// no link with traffic leads to its cluster, or its listener is shown and has no link with traffic. The
    /// idle fallbacks and copies of a shown listener are always kept.
    private List<TrafficMap.Link> links() {
        var byEnds = sum.links.stream()
                .collect(Collectors.groupingBy(this::endsOf, LinkedHashMap::new, Collectors.toList()));
        var used = new ArrayList<Ends>();
        byEnds.forEach((ends, parts) -> {
            if (parts.stream().anyMatch(MapFolding::isInUse)) {
                used.add(ends);
            }
        });
        return byEnds.entrySet().stream()
                .filter(each -> used.contains(each.getKey()) || isNeeded(each.getKey(), used))
                .map(each -> link(each.getKey(), each.getValue()))
                .sorted(Comparator.<TrafficMap.Link>comparingInt(link -> position(listeners, link.listener()))
                        .thenComparingInt(link -> position(clusters, link.cluster()))
                        .thenComparing(TrafficMap.Link::kind, Comparator.reverseOrder()))
                .toList();
    }

    private static boolean isInUse(LinkOf part) {
        return part.link().load() > 0 || part.link().perSecond().load() > 0;
    }

    private static boolean isNeeded(Ends ends, List<Ends> used) {
        if (used.stream().noneMatch(other -> Objects.equals(other.cluster, ends.cluster))) {
            return true;
        }
        return ends.listener != null
                && (!ends.kind.equals(MapPart.ROUTE)
                        || used.stream().noneMatch(other -> Objects.equals(other.listener, ends.listener)));
    }

    private Ends endsOf(LinkOf part) {
        var cluster = part.link().cluster();
        return new Ends(
                part.link().kind(),
                listeners.shown.contains(part.listener().value()) ? part.listener() : null,
                clusters.shown.contains(cluster.value()) ? cluster : null);
    }

    private static int position(Column column, @Nullable Object name) {
        return name == null ? column.shown.size() : column.shown.indexOf(name.toString());
    }

    private static TrafficMap.Link link(Ends ends, List<LinkOf> parts) {
        return new TrafficMap.Link(
                ends.kind,
                ends.listener,
                ends.cluster,
                parts.stream().map(each -> each.link().perSecond()).reduce(MapRate.ZERO, MapRate::plus),
                parts.stream()
                        .filter(MapFolding::isInUse)
                        .flatMap(each -> Stream.ofNullable(each.link().standsInFor()))
                        .distinct()
                        .sorted()
                        .limit(NAMES_MAX)
                        .toList());
    }
}
