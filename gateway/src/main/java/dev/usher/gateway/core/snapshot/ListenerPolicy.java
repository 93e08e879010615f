package dev.usher.gateway.core.snapshot;

import dev.usher.gateway.core.config.listener.ListenerSettings.TokenRequirement;
import dev.usher.gateway.core.config.listener.RoutingRule;
import dev.usher.gateway.core.model.ListenerName;
import dev.usher.gateway.core.net.IpAllowList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A listener's routes and access rules in the snapshot. Its address, limits and timeouts are not here:
/// they are fixed when it starts.
///
/// @param routes tried in order; the first that matches wins
/// @param connectionAllowList the addresses that at least one cluster behind this listener allows; null
/// when one allows all
/// @param trustedProxies proxies whose forwarded client address is used
/// @param tokenRequirement whether requests need an access token
public record ListenerPolicy(
        ListenerName name,
        List<RoutingRule> routes,
        @Nullable IpAllowList connectionAllowList,
        IpAllowList trustedProxies,
        TokenRequirement tokenRequirement) {

    public ListenerPolicy {
        routes = List.copyOf(routes);
    }
}
