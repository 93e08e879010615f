package dev.usher.gateway.data.policy;

import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.core.exchange.RoutedExchange;
import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.core.net.IpAllowList;
import dev.usher.gateway.core.snapshot.ListenerPolicy;
import org.jspecify.annotations.Nullable;

/// Checks source addresses twice: against the listener's allow-list for a new connection, before a byte is
/// read, and against the cluster's for a routed request. *Stateless;* allocates nothing.
public final class AclStage {

    private AclStage() {}

    /// Why a connection from `peer` is rejected, or null when it is accepted.
    ///
    /// A trusted proxy is always accepted: what counts are the client addresses that it forwards, which are
    /// checked for each request.
    public static @Nullable RejectionCause checkConnection(ListenerPolicy listener, IpAddress peer) {
        return admits(listener.connectionAllowList(), peer)
                        || listener.trustedProxies().contains(peer)
                ? null
                : RejectionCause.ACL_DENIED;
    }

    /// Why the cluster of a routed request rejects its source address, or null when it accepts it.
    public static @Nullable RejectionCause checkClusterAccess(RoutedExchange routed) {
        return admits(routed.cluster().allowList(), routed.source()) ? null : RejectionCause.ACL_DENIED;
    }

    private static boolean admits(@Nullable IpAllowList list, IpAddress address) {
        return list == null || list.contains(address);
    }
}
