package dev.usher.gateway.core.config.cluster;

import dev.usher.gateway.core.model.ClusterName;
import java.util.List;

/// The Directors of a cluster, as both its settings and its [ClusterSidecars] know them.
public interface ClusterMembers {

    /// The name of the cluster.
    ClusterName name();

    boolean enabled();

    List<DirectorSettings> directors();

    /// How many sidecars must be present; 0 without sidecars.
    int quorum();
}
