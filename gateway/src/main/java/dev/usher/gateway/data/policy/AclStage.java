package dev.usher.gateway.data.policy;

import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.core.exchange.RoutedExchange;
import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.core.net.IpAllowList;
import dev.usher.gateway.core.snapshot.ListenerPolicy;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Checks source addresses twice: against the listener's lists for a new connection, before a byte is
/// read, and against the cluster's for a routed request. *Stateless;* allocates nothing.
public final class AclStage {

    private AclStage() {}

    /// Why a connection from `peer` is rejected, or null when it is accepted.
    ///
    /// A trusted proxy is always accepted: what counts are the client addresses that it forwards, which are
    /// checked for each request.
    public static @Nullable RejectionCause checkConnection(ListenerPolicy listener, IpAddress peer) {
        return (admits(listener.connectionAllowList(), peer) && !isInAll(listener.connectionDenyLists(), peer))
                        || listener.trustedProxies().contains(peer)
                ? null
                : RejectionCause.ACL_DENIED;
    }

    /// Why the cluster of a routed request rejects its source address, or null when it accepts it.
    public static @Nullable RejectionCause checkClusterAccess(RoutedExchange routed) {
        var cluster = routed.cluster();
        return admits(cluster.allowList(), routed.source()) && !cluster.denies(routed.source())
                ? null
                : RejectionCause.ACL_DENIED;
    }

    private static boolean isInAll(List<IpAllowList> lists, IpAddress address) {
        for (int i = 0; i < lists.size(); i++) {
            if (!lists.get(i).contains(address)) {
                return false;
            }
        }
        return !lists.isEmpty();
    }

    private static boolean admits(@Nullable IpAllowList list, IpAddress address) {
        return list == null || list.contains(address);
    }
}
