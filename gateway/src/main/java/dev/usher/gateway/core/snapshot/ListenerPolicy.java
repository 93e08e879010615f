package dev.usher.gateway.core.snapshot;

import dev.usher.gateway.core.config.listener.DirectorProtocol;
import dev.usher.gateway.core.config.listener.ListenerSettings.TokenRequirement;
import dev.usher.gateway.core.config.listener.RoutingRule;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.model.ListenerName;
import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.core.net.IpAllowList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// A listener's routes and access rules in the snapshot. Its address, limits and timeouts are not here, but in
/// its `ListenerSettings`.
///
/// @param connectionAllowList the addresses that at least one cluster behind this listener allows; null if one
///     of those clusters allows all, or is not known
/// @param connectionDenyLists the deny list of each cluster behind this listener; empty if one of those
///     clusters has none, or is not known
/// @param trustedProxies the proxies whose forwarded client address is used
/// @param tokenRequirement whether requests need an access token
/// @param deviceClusters the clusters to which Devices are assigned, by address; empty unless a route needs
///     them. The map is shared, and never changed.
/// @param syslogProtocol the protocol by which Directors get the listener's syslog messages; null unless they
///     get them by TCP or OTLP
/// @param keepsMessages whether messages wait while no Director takes them, so that their senders are admitted even
///     while their cluster is disabled
public record ListenerPolicy(
        ListenerName name,
        RouteTable table,
        @Nullable IpAllowList connectionAllowList,
        List<IpAllowList> connectionDenyLists,
        IpAllowList trustedProxies,
        TokenRequirement tokenRequirement,
        Map<IpAddress, ClusterName> deviceClusters,
        @Nullable DirectorProtocol syslogProtocol,
        boolean keepsMessages,
        SenderAttributes senderAttributes) {

    public ListenerPolicy {
        connectionDenyLists = List.copyOf(connectionDenyLists);
    }

    /// Creates a policy that has no deny lists, no assignments of Devices to clusters, and no syslog protocol. It
    /// keeps no messages.
    public ListenerPolicy(
            ListenerName name,
            List<RoutingRule> routes,
            @Nullable IpAllowList connectionAllowList,
            IpAllowList trustedProxies,
            TokenRequirement tokenRequirement) {
        this(
                name,
                RouteTable.of(routes),
                connectionAllowList,
                List.of(),
                trustedProxies,
                tokenRequirement,
                Map.of(),
                null,
                false,
                SenderAttributes.NONE);
    }

    /// Returns the listener's routes in the order in which they are tried; the first that matches wins. Each
    /// route names its cluster, as routes with `cluster_of` are expanded.
    public List<RoutingRule> routes() {
        return table.routes();
    }

    /// Whether the routes lead to more than one cluster. Fallbacks and copies do not count.
    public boolean hasSeveralClusters() {
        var routes = routes();
        return routes.stream()
                .anyMatch(route -> !route.cluster().equals(routes.getFirst().cluster()));
    }

    /// Returns a copy of this policy in which the clusters' allow-lists and deny lists are replaced by the
    /// placeholder [IpAllowList#LEFT_OUT] to free their memory.
    public ListenerPolicy withoutLists() {
        return new ListenerPolicy(
                name,
                table,
                connectionAllowList == null ? null : IpAllowList.LEFT_OUT,
                connectionDenyLists.isEmpty() ? List.of() : List.of(IpAllowList.LEFT_OUT),
                trustedProxies,
                tokenRequirement,
                deviceClusters,
                syslogProtocol,
                keepsMessages,
                senderAttributes);
    }

    public boolean hasLists() {
        return connectionAllowList != null || !connectionDenyLists.isEmpty();
    }

    /// Returns a copy of this policy with the clusters and the attributes of the registered Devices.
    public ListenerPolicy withDevices(
            Map<IpAddress, ClusterName> assigned, Map<IpAddress, Map<String, String>> attributes) {
        return new ListenerPolicy(
                name,
                table,
                connectionAllowList,
                connectionDenyLists,
                trustedProxies,
                tokenRequirement,
                assigned,
                syslogProtocol,
                keepsMessages,
                new SenderAttributes(senderAttributes.certificateFields(), attributes));
    }
}
