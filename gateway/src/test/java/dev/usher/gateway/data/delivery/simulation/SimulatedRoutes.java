package dev.usher.gateway.data.delivery.simulation;

import dev.usher.gateway.core.config.cluster.BalancingPolicy;
import dev.usher.gateway.core.config.cluster.HealthSettings;
import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.core.exchange.RoutedExchange;
import dev.usher.gateway.core.model.ListenerName;
import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.core.net.IpAllowList;
import dev.usher.gateway.core.snapshot.Cluster;
import dev.usher.gateway.core.snapshot.ListenerPolicy;
import dev.usher.gateway.data.count.ClusterCounts;
import dev.usher.gateway.data.count.LoopTallies;
import dev.usher.gateway.data.delivery.DirectorSelector;
import dev.usher.gateway.data.director.DirectorHealth;
import dev.usher.gateway.data.director.DirectorRuntimeState;
import dev.usher.gateway.data.director.EndpointHealth;
import dev.usher.gateway.testkit.SampleClusters;
import dev.usher.gateway.testkit.TestGatewayOptions;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// One process's routes, its fallback, and the rotation of its two clusters.
final class SimulatedRoutes {
    private static final int RETURN_TICKS = 15;
    private static final String MAIN = "target: {cluster: main, service: http}";
    private static final String STANDBY = "target: {cluster: standby, service: http}";
    private static final ListenerPolicy ONE_ROUTE = policy(MAIN);
    private static final ListenerPolicy TWO_ROUTES =
            policy("routes: [{match: {source: [10.0.0.1]}, " + STANDBY + "}, {" + MAIN + "}]");
    private static final Cluster CLUSTER = SampleClusters.cluster(BalancingPolicy.ROUND_ROBIN, List.of());
    private static final RoutedExchange DEFAULT = routed(ONE_ROUTE);
    private static final RoutedExchange OF_FIRST_DEVICE = routed(TWO_ROUTES);
    private static final HealthSettings TCP_CHECK = SampleClusters.tcpCheck();
    private static final List<DirectorHealth> PREFERENCE =
            List.of(DirectorHealth.UP, DirectorHealth.SLOW, DirectorHealth.SILENT);

    final List<SimulatedHealth> all;
    final ClusterCounts counts = new ClusterCounts();
    final LoopTallies tallies = new LoopTallies();

    private final SimulatedWorld world;
    private final List<SimulatedHealth> main;
    private final List<SimulatedHealth> standby;
    private int fallbackTicks;

    SimulatedRoutes(SimulatedWorld world) {
        this.world = world;
        this.all = world.directors.stream()
                .map(each -> new SimulatedHealth(world, each))
                .toList();
        this.main = List.copyOf(all.subList(0, all.size() - 1));
        this.standby = List.of(all.getLast());
    }

    private static ListenerPolicy policy(String routes) {
        var settings = TestGatewayOptions.with()
                .listener("protocol: udp, " + routes)
                .listenerSettings(new ListenerName("agents"));
        return new ListenerPolicy(
                settings.name(), settings.routes(), null, IpAllowList.of(List.of()), settings.tokenRequirement());
    }

    private static RoutedExchange routed(ListenerPolicy policy) {
        return new RoutedExchange(IpAddress.v4(0), policy, IpAddress.v4(0), CLUSTER, SampleClusters.HTTP, 0);
    }

    SimulatedHealth of(EndpointHealth endpoint) {
        return all.get(endpoint.address().port() - 1);
    }

    void watch(int passedMillis) {
        for (var each : all) {
            each.watch(passedMillis, isInRotation(each, standby.contains(each) ? standby : main));
        }
    }

    /// Returns whether the traffic has changed sides.
    boolean pollFallback() {
        boolean before = fallbackTicks > 0;
        if (!world.setup.fallback() || rotation(standby).isEmpty()) {
            fallbackTicks = 0;
        } else {
            fallbackTicks =
                    rotation(main).isEmpty() && !isUnchecked(main) ? RETURN_TICKS : Math.max(0, fallbackTicks - 1);
        }
        return before != fallbackTicks > 0;
    }

    boolean hasOwnRoute(IpAddress source) {
        return world.routing == SimulatedWorld.Routing.FIRST_DEVICE_TO_STANDBY
                && source.equals(SimulatedWorld.addressOf(0));
    }

    private static boolean isUnchecked(List<SimulatedHealth> cluster) {
        return cluster.stream().anyMatch(each -> each.health() == DirectorHealth.UNKNOWN);
    }

    private static List<EndpointHealth> rotation(List<SimulatedHealth> cluster) {
        var found = new ArrayList<EndpointHealth>(cluster.size());
        for (var each : cluster) {
            if (isInRotation(each, cluster)) {
                found.add(each.endpoint);
            }
        }
        return found;
    }

    private static boolean isInRotation(SimulatedHealth candidate, List<SimulatedHealth> cluster) {
        int rank = rank(candidate);
        return rank == 0 || rank > 0 && cluster.stream().noneMatch(each -> rank(each) >= 0 && rank(each) < rank);
    }

    private static int rank(SimulatedHealth each) {
        return each.director.drained || each.endpoint.ejection() != null ? -1 : PREFERENCE.indexOf(each.health());
    }

    /// One selector for each route, as a UDP socket and a replay have.
    final class Selectors {
        private final Selector ofFirstDevice = new Selector();
        private final Selector ofOthers = new Selector();

        Selector of(boolean ownRoute) {
            return (ownRoute ? ofFirstDevice : ofOthers).reroute(ownRoute);
        }
    }

    final class Selector implements DirectorSelector {
        private RoutedExchange routed = DEFAULT;
        private List<SimulatedHealth> cluster = main;

        Selector reroute(boolean ownRoute) {
            routed = ownRoute ? OF_FIRST_DEVICE : DEFAULT;
            cluster = ownRoute || fallbackTicks > 0 || world.routing == SimulatedWorld.Routing.ALL_TO_STANDBY
                    ? standby
                    : main;
            return this;
        }

        @Override
        public RoutedExchange routed() {
            return routed;
        }

        @Override
        public DirectorSelector copy() {
            var copy = new Selector();
            copy.routed = routed;
            copy.cluster = cluster;
            return copy;
        }

        @Override
        public @Nullable EndpointHealth pick(Set<DirectorRuntimeState> avoided) {
            var candidates = selectable();
            candidates.removeIf(each -> avoided.contains(each.director()));
            candidates = candidates.isEmpty() ? selectable() : candidates;
            return candidates.isEmpty() ? null : candidates.get(world.random.nextInt(candidates.size()));
        }

        @Override
        public @Nullable EndpointHealth pickFor(IpAddress source) {
            return pick(Set.of());
        }

        @Override
        public @Nullable EndpointHealth home(IpAddress source) {
            return null;
        }

        @Override
        public int share(@Nullable EndpointHealth endpoint) {
            return 1;
        }

        @Override
        public int nextFirstTurn() {
            return 0;
        }

        @Override
        public List<EndpointHealth> selectable() {
            return rotation(cluster);
        }

        @Override
        public boolean isSelectable(EndpointHealth endpoint) {
            return contains(endpoint) && isInRotation(of(endpoint), cluster);
        }

        @Override
        public boolean contains(EndpointHealth endpoint) {
            return cluster.contains(of(endpoint));
        }

        @Override
        public boolean hasUnchecked() {
            return isUnchecked(cluster);
        }

        @Override
        public boolean expectsDirector() {
            return world.setup.fallback() || hasUnchecked();
        }

        @Override
        public HealthSettings healthSettings() {
            return world.setup.tcpCheck() ? TCP_CHECK : CLUSTER.health();
        }

        @Override
        public RejectionCause noDirectorCause() {
            return RejectionCause.NO_HEALTHY_DIRECTOR;
        }

        @Override
        public ClusterCounts clusterCounts() {
            return counts;
        }

        @Override
        public LoopTallies tallies() {
            return tallies;
        }
    }
}
