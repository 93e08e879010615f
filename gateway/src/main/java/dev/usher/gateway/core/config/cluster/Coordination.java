package dev.usher.gateway.core.config.cluster;

import dev.usher.gateway.core.model.ManagementMode;
import java.util.List;
import java.util.Optional;

/// How the Directors of a cluster coordinate: through sidecars, or not at all as in a pool. It answers what is asked of
/// every cluster; code that needs sidecars takes [ClusterSidecars]. *Immutable.*
public sealed interface Coordination permits SidecarCoordination, NoCoordination {

    ManagementMode type();

    /// The coordination port of Directors that name none; 0 for none.
    int port();

    ClusterTls tls();

    /// Whether unencrypted coordination is allowed off loopback.
    boolean plaintextAccepted();

    /// How many sidecars of `size` Directors must be present.
    int quorum(int size);

    /// The addresses that a Director needs for itself alone.
    List<String> addressesTaken(String host, int directorPort);

    /// Whether a Director may have this address.
    boolean allows(String host);

    /// The Directors without the settings that have no use here.
    List<DirectorSettings> members(List<DirectorSettings> directors);

    /// The values of the keys and columns about sidecars, which have their defaults where there are no sidecars.
    SidecarCoordination asWritten();

    Coordination withTls(ClusterTls value);

    Optional<ClusterSidecars> sidecarsOf(ClusterMembers cluster, ClusterPolicies policies);
}
