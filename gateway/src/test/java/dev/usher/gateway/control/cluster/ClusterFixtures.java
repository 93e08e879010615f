package dev.usher.gateway.control.cluster;

import dev.usher.gateway.control.cluster.rules.DeclaredClustersAndListeners;
import dev.usher.gateway.core.config.cluster.ClusterAccessSettings;
import dev.usher.gateway.core.config.cluster.ClusterPolicies;
import dev.usher.gateway.core.config.cluster.ClusterSettings;
import dev.usher.gateway.core.config.cluster.ClusterTls;
import dev.usher.gateway.core.config.cluster.ClusterTypeKeys;
import dev.usher.gateway.core.config.cluster.DirectorSettings;
import dev.usher.gateway.core.config.cluster.SidecarCoordination;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.model.DirectorName;
import dev.usher.gateway.core.model.ManagementMode;
import dev.usher.gateway.core.model.ServiceName;
import dev.usher.gateway.core.status.DirectorRosterEntry;
import dev.usher.gateway.core.status.LastReadClusterRoster;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/// Clusters and rosters for tests.
public final class ClusterFixtures {

    public static final ClusterName CLUSTER = new ClusterName("eu-west");

    private ClusterFixtures() {}

    public static DirectorName director(int number) {
        return new DirectorName("director-" + number);
    }

    public static ClusterSettings cluster(int size) {
        return cluster(size, true);
    }

    public static ClusterSettings cluster(int size, boolean enabled) {
        var directors = new ArrayList<DirectorSettings>();
        IntStream.rangeClosed(1, size).forEach(number -> directors.add(directorSpec(number)));
        return settings(CLUSTER, ManagementMode.SELF_MANAGED, directors).withEnabled(enabled);
    }

    /// The declarations of a configuration file with a cluster of `size` Directors.
    public static DeclaredClustersAndListeners declared(int size) {
        return new DeclaredClustersAndListeners(List.of(cluster(size)), Set.of(), Set.of());
    }

    /// A cluster with defaults, without TLS.
    public static ClusterSettings settings(ClusterName name, ManagementMode type, List<DirectorSettings> directors) {
        return new ClusterSettings(
                name,
                true,
                1,
                ClusterTypeKeys.of(type).coordination(SidecarCoordination.DEFAULT_PORT, ClusterTls.OFF, true),
                directors,
                ClusterAccessSettings.OPEN,
                ClusterPolicies.DEFAULTS);
    }

    /// A roster with `members` present members and one entry: Director 1 in `state`.
    public static LastReadClusterRoster roster(int members, DirectorRosterEntry.State state, long atNanos) {
        return new LastReadClusterRoster(
                CLUSTER, true, members, members, List.of(rosterEntry(state, true, true, atNanos)), atNanos);
    }

    /// A roster entry of Director 1.
    public static DirectorRosterEntry rosterEntry(
            DirectorRosterEntry.State state, boolean memberPresent, boolean ageKnown, long atNanos) {
        return new DirectorRosterEntry(
                director(1),
                state,
                state == DirectorRosterEntry.State.DRAINING,
                "2.5.0",
                7,
                memberPresent,
                ageKnown,
                atNanos);
    }

    private static DirectorSettings directorSpec(int number) {
        return DirectorSettings.of(
                director(number), "127.0.0.1", 8081 + 2 * number, Map.of(new ServiceName("http"), 9000 + number));
    }
}
