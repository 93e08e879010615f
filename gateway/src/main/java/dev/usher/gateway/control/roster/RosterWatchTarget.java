package dev.usher.gateway.control.roster;

import dev.usher.foundation.address.HostAndPort;
import dev.usher.gateway.core.config.cluster.ClusterSettings;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.model.DirectorName;
import dev.usher.membership.mesh.MeshTrafficType;
import dev.usher.membership.mesh.SidecarMeshAddress;
import dev.usher.membership.mesh.SidecarToSidecarEncryption;
import dev.usher.membership.protocol.RosterConstants;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/// A cluster whose roster is watched. *Immutable.*
///
/// @param sidecars those of its Directors; only their entries are read
/// @param security how the gateway connects to them
public record RosterWatchTarget(
        ClusterName cluster, List<SidecarMeshAddress> sidecars, SidecarToSidecarEncryption security) {

    public RosterWatchTarget {
        sidecars = List.copyOf(sidecars);
    }

    /// @param security that of the settings, or mutual TLS with keys that the estate's authority issued
    public static RosterWatchTarget of(ClusterSettings settings, SidecarToSidecarEncryption security) {
        return new RosterWatchTarget(settings.name(), sidecars(settings), security);
    }

    /// The sidecars of the cluster's Directors.
    public static List<SidecarMeshAddress> sidecars(ClusterSettings settings) {
        return settings.directors().stream()
                .map(each -> new SidecarMeshAddress(each.name().value(), each.address(), each.coordinationPort()))
                .toList();
    }

    Set<DirectorName> directors() {
        return sidecars.stream()
                .map(sidecar -> new DirectorName(sidecar.name()))
                .collect(Collectors.toUnmodifiableSet());
    }

    /// Addresses of the members for Hazelcast's client, as `host:port`. With mutual TLS the hosts are names
    /// that resolve to local listeners of the mesh.
    List<String> addresses() {
        return sidecars.stream()
                .map(sidecar -> switch (security) {
                    case SidecarToSidecarEncryption.Plaintext() ->
                        HostAndPort.format(sidecar.address(), RosterConstants.clientPort(sidecar.port()));
                    case SidecarToSidecarEncryption.MutualTls(var _) ->
                        MeshTrafficType.CLIENT.hazelcastAddress(cluster.value(), sidecar.name(), sidecar.port());
                })
                .toList();
    }
}
