package dev.usher.gateway.app;

import dev.usher.gateway.control.cluster.ClusterStateTracker;
import dev.usher.gateway.control.cluster.ClusterWithCurrentState;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.data.observability.GatewayMeters;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/// Gives the meters what the control plane knows of each cluster: quorum, update status, and the age of its roster.
final class ClusterStateGauges {
    private ClusterStateGauges() {}

    static void register(GatewayMeters meters, ClusterStateTracker clusterStates) {
        meters.quorum(() -> byCluster(clusterStates, ClusterWithCurrentState::hasQuorum));
        meters.updateStatuses(() -> byCluster(clusterStates, ClusterWithCurrentState::updateStatus));
        meters.rosterAges(() -> rosterAges(clusterStates));
    }

    private static <T> Map<ClusterName, T> byCluster(
            ClusterStateTracker clusterStates, Function<ClusterWithCurrentState, T> value) {
        return clusterStates.clusters().stream()
                .collect(Collectors.toMap(view -> view.settings().name(), value));
    }

    private static Map<ClusterName, Duration> rosterAges(ClusterStateTracker clusterStates) {
        var ages = new HashMap<ClusterName, Duration>();
        for (var view : clusterStates.clusters()) {
            var roster = view.roster();
            if (roster != null) {
                ages.put(view.settings().name(), Duration.ofNanos(view.atNanos() - roster.readAtNanos()));
            }
        }
        return ages;
    }
}
