package dev.usher.gateway.core.status;

import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.model.ServiceName;
import dev.usher.gateway.core.net.IpAddress;

/// Why spooled messages whose target is gone, or has no tenant for them, cannot follow their Device's present route.
public sealed interface BlockedReplay {
    /// The Device whose messages hold up their queue.
    IpAddress device();

    /// No route of the listener takes the Device.
    record NoRoute(IpAddress device) implements BlockedReplay {}

    /// The messages may go only to a cluster that does not exist.
    record ClusterMissing(IpAddress device, ClusterName cluster) implements BlockedReplay {}

    record ClusterDisabled(IpAddress device, ClusterName cluster) implements BlockedReplay {}

    record ServiceMissing(IpAddress device, ClusterName cluster, ServiceName service) implements BlockedReplay {}

    /// The messages would reach the service without a tenant.
    record TenantMissing(IpAddress device, ClusterName cluster, ServiceName service) implements BlockedReplay {}

    record NoDirector(IpAddress device, ClusterName cluster) implements BlockedReplay {}
}
