package dev.usher.gateway.control.report;

import dev.usher.gateway.control.json.RecordDecoder;
import dev.usher.gateway.control.json.RecordEncoder;
import dev.usher.gateway.control.report.OverviewParts.VerdictPart;
import dev.usher.gateway.control.report.TrafficMap.Director;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.model.DirectorName;
import dev.usher.gateway.core.model.ListenerName;
import dev.usher.gateway.core.verdict.TrafficBranch;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Adds up the [MapPart]s of the gateways by listener and by cluster, and makes the nodes of the map. *Not
/// thread-safe.*
final class MapSum {

    private static final int DIRECTORS_MAX = 6;
    private static final int NAMED_SENDERS_MAX = 2;
    private static final List<String> BRANCH_KINDS =
            Stream.of(TrafficBranch.Kind.values()).map(RecordEncoder::code).toList();

    final Map<ListenerName, Place> listeners = new TreeMap<>();
    final Map<ClusterName, Place> clusters = new TreeMap<>();
    final List<LinkOf> links = new ArrayList<>();
    final MapStates states;

    private final TrafficMap.Inventory inventory;
    private final Map<ListenerName, Long> senders = new HashMap<>();
    private final Map<ListenerName, String> senderKinds = new HashMap<>();

    /// The sums of one listener or cluster.
    static final class Place {
        /// What comes in at the listener, or what is delivered to the cluster, each second.
        MapRate perSecond = MapRate.ZERO;

        double load;
        private final List<BranchOf> branches = new ArrayList<>();

        boolean isIdle() {
            return load == 0 && perSecond.load() == 0 && branches.isEmpty();
        }
    }

    record LinkOf(ListenerName listener, MapPart.Link link) {}

    private record BranchOf(ListenerName listener, MapPart.Branch branch) {}

    /// Adds up the figures of the running processes in `estate`.
    ///
    /// @param gateway the name of the only gateway to include; null for all gateways
    MapSum(EstateOverviews estate, TrafficMap.Inventory inventory, @Nullable String gateway) {
        this.inventory = inventory;
        inventory.clusters().keySet().forEach(this::cluster);
        var local = estate.local();
        var parts = new HashMap<>(Map.of(local.instance(), MapPart.of(local.overview())));
        estate.others().forEach(row -> parts.put(row.gateway(), RecordDecoder.decode(row.content(), MapPart.class)));

        var findings = new ArrayList<StoredFinding>();
        var down = new HashSet<DirectorName>();
        estate.verdicts().forEach((process, verdict) -> {
            if (verdict.stopped() || (gateway != null && !gateway.equals(process.name()))) {
                return;
            }
            findings.addAll(verdict.findings());
            var part = parts.get(process);
            addTotals(verdict);
            if (part != null) {
                part.listeners().forEach(this::add);
                down.addAll(part.downDirectors());
            }
        });
        findings.sort(StoredFinding.WORST_FIRST);
        this.states = new MapStates(
                findings,
                down,
                gateway == null || gateway.equals(local.instance().name()));
    }

    /// Adds what comes in at each listener of one process to the sums of that listener.
    private void addTotals(VerdictPart verdict) {
        for (var each : verdict.listeners()) {
            var place = listener(each.name());
            place.perSecond = place.perSecond.plus(
                    MapRate.of(each.unit(), OverviewParts.flow(each.perSecond()).in()));
        }
    }

    private void add(MapPart.Listener part) {
        var listener = listener(part.name());
        listener.load += part.load();
        senders.merge(part.name(), part.senders(), Long::sum);
        senderKinds.putIfAbsent(part.name(), part.servesDevices() ? "devices" : "agents");
        for (var link : part.links()) {
            links.add(new LinkOf(part.name(), link));
            var cluster = cluster(link.cluster());
            cluster.perSecond = cluster.perSecond.plus(link.delivered());
            cluster.load += link.load();
        }
        for (var name : part.idleRoutes()) {
            links.add(new LinkOf(
                    part.name(), new MapPart.Link(MapPart.ROUTE, name, MapRate.ZERO, MapRate.ZERO, 0, null)));
            clusters.computeIfAbsent(name, _ -> new Place());
        }
        for (var branch : part.branches()) {
            var at = branch.cluster();
            (at == null ? listener : cluster(at)).branches.add(new BranchOf(part.name(), branch));
        }
    }

    Place listener(ListenerName name) {
        return listeners.computeIfAbsent(name, _ -> new Place());
    }

    Place cluster(ClusterName name) {
        return clusters.computeIfAbsent(name, _ -> new Place());
    }

    TrafficMap.Listener nodeOf(ListenerName name) {
        var place = listener(name);
        return new TrafficMap.Listener(
                name,
                states.severityOf(name),
                senders.getOrDefault(name, 0L),
                senderKinds.get(name),
                place.perSecond,
                branchesOf(place));
    }

    /// Returns the severity by which a cluster is ranked: the worst of its state and of its branches that need
    /// attention. The branches count because a disabled cluster may be refusing senders.
    String severityOf(ClusterName name) {
        var ofBranches = cluster(name).branches.stream()
                .map(each -> states.severityOf(each.listener, each.branch))
                .filter(MapStates::needsAttention);
        return Stream.concat(Stream.of(stateOf(name).severity()), ofBranches)
                .min(Comparator.comparingInt(MapStates::rank))
                .orElseThrow();
    }

    private TrafficMap.State stateOf(ClusterName name) {
        var known = inventory.clusters().get(name);
        return states.ofCluster(name, known == null ? null : known.state());
    }

    TrafficMap.Cluster nodeOf(ClusterName name) {
        var known = inventory.clusters().get(name);
        var directors = (known == null ? List.<Director>of() : known.directors())
                .stream()
                        .map(states::ofDirector)
                        .sorted(Comparator.comparingInt(MapSum::urgencyOf))
                        .toList();
        var place = cluster(name);
        return new TrafficMap.Cluster(
                name,
                stateOf(name),
                place.perSecond,
                branchesOf(place),
                directors.stream().limit(DIRECTORS_MAX).toList(),
                directors.stream()
                        .collect(Collectors.groupingBy(
                                each -> each.state().state(), LinkedHashMap::new, Collectors.counting())));
    }

    /// Returns the key by which a cluster's Directors are sorted: the worst severity first, and the healthy
    /// ones last. A disabled or drained Director is no trouble, but is more worth showing than a healthy one.
    private static int urgencyOf(Director director) {
        var severity = director.state().severity();
        return severity.equals("ok") ? Integer.MAX_VALUE : MapStates.rank(severity);
    }

    /// Returns the branches of a listener or cluster, summed into one for each kind and unit, the worst kind
    /// first.
    private List<TrafficMap.Branch> branchesOf(Place place) {
        return place.branches.stream()
                .collect(Collectors.groupingBy(each -> List.of(each.branch.kind(), each.branch.unit())))
                .values()
                .stream()
                .map(this::sum)
                .sorted(Comparator.<TrafficMap.Branch>comparingInt(each -> BRANCH_KINDS.indexOf(each.kind()))
                        .thenComparing(TrafficMap.Branch::unit))
                .toList();
    }

    private TrafficMap.Branch sum(List<BranchOf> parts) {
        var first = parts.getFirst();
        var concerned = new HashMap<String, Long>();
        var devices = inventory.devices();
        if (devices != null) {
            parts.forEach(each ->
                    each.branch.senders().forEach((address, amount) -> concerned.merge(address, amount, Long::sum)));
        }
        return new TrafficMap.Branch(
                first.branch.kind(),
                parts.stream()
                        .map(each -> states.severityOf(each.listener, each.branch))
                        .min(Comparator.comparingInt(MapStates::rank))
                        .orElseThrow(),
                parts.stream().allMatch(each -> each.listener.equals(first.listener)) ? first.listener : null,
                first.branch.unit(),
                OverviewParts.rounded(parts.stream()
                        .mapToDouble(each -> each.branch.perSecond())
                        .sum()),
                parts.stream().mapToLong(each -> each.branch.amount()).sum(),
                parts.stream().mapToLong(each -> each.branch.bytes()).sum(),
                MapPart.mostConcerned(concerned, NAMED_SENDERS_MAX).stream()
                        .map(address -> new TrafficMap.Sender(address, devices == null ? null : devices.get(address)))
                        .toList(),
                concerned.size() > NAMED_SENDERS_MAX);
    }
}
