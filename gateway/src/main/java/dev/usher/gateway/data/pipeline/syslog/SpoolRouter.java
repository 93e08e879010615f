package dev.usher.gateway.data.pipeline.syslog;

import dev.usher.gateway.core.config.listener.DirectorProtocol;
import dev.usher.gateway.core.exchange.AuthenticatedExchange;
import dev.usher.gateway.core.exchange.RoutedExchange;
import dev.usher.gateway.core.exchange.ServerName;
import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.core.snapshot.ConfigurationSnapshot;
import dev.usher.gateway.core.snapshot.ListenerPolicy;
import dev.usher.gateway.core.snapshot.SenderAttributes;
import dev.usher.gateway.core.status.BlockedReplay;
import dev.usher.gateway.data.access.Authoriser;
import dev.usher.gateway.data.delivery.RouteQueue;
import dev.usher.gateway.data.delivery.spool.CertificateNames;
import dev.usher.gateway.data.delivery.spool.SpoolOrigin;
import dev.usher.gateway.data.delivery.spool.SpooledAttributes;
import dev.usher.gateway.data.listener.ListenerContext;
import dev.usher.gateway.data.loop.EventLoopState;
import dev.usher.gateway.data.tls.CertificateAttributes;
import dev.usher.gateway.data.upstream.RouteSelectors;
import dev.usher.gateway.data.upstream.ServiceDirectorSelector;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Finds the Directors for the batches in one queue of a spool. The batches were authorised when they arrived,
/// so allow-lists and tokens are not checked again. *Confined to one event loop.*
public final class SpoolRouter {
    private final ListenerContext listener;
    private final EventLoopState state;
    private final String queue;
    private final RouteSelectors selectors;

    SpoolRouter(ListenerContext listener, EventLoopState state, String queue) {
        this.listener = listener;
        this.state = state;
        this.queue = queue;
        this.selectors = new RouteSelectors(state.clusters, listener.settings().protocol(), listener::mayUseDirectors);
    }

    /// Returns the selector of Directors for spooled messages from `origin`; null while they have no route, or
    /// its cluster is missing.
    @Nullable
    ServiceDirectorSelector route(SpoolOrigin origin) {
        var snapshot = state.clusters.currentSnapshot();
        var policy = listener.policy(snapshot);
        var routed = policy == null ? null : route(queue, snapshot, policy, origin);
        return routed == null
                ? null
                : selectors.of(state.fallbacks.apply(new AuthenticatedExchange(routed, null), null));
    }

    /// Returns why no Director takes the spooled messages from `origin`. Returns null if they simply wait for the
    /// cluster of their queue, or the gateway does not know all clusters yet.
    @Nullable
    BlockedReplay explain(SpoolOrigin origin) {
        var snapshot = state.clusters.currentSnapshot();
        var policy = listener.policy(snapshot);
        if (policy == null || !snapshot.complete()) {
            return null;
        }
        var device = origin.source();
        var name = new ServerName(origin.serverName());
        var own = RouteQueue.clusterOf(policy, queue);
        var routed = route(queue, snapshot, policy, origin);
        if (routed == null) {
            var missing = mayBeOfToken(queue, policy)
                    ? own
                    : Authoriser.missingClusterOfSpooled(snapshot, policy, device, name);
            return missing == null
                    ? new BlockedReplay.NoRoute(device)
                    : new BlockedReplay.ClusterMissing(device, missing);
        }
        var cluster = routed.cluster();
        if (lacksTenant(routed)) {
            return new BlockedReplay.TenantMissing(device, cluster.name(), routed.service());
        }
        if (cluster.name().equals(own)) {
            return null;
        }
        if (!cluster.enabled()) {
            return new BlockedReplay.ClusterDisabled(device, cluster.name());
        }
        return hasService(routed)
                ? new BlockedReplay.NoDirector(device, cluster.name())
                : new BlockedReplay.ServiceMissing(device, cluster.name(), routed.service());
    }

    /// Returns the route for the spooled messages of `origin` in `queue`, or null if they have none. They stay with
    /// the target of their queue while it exists, a route leads there and they lack no tenant there. Otherwise they
    /// follow the present route of their source, unless a token could have chosen their cluster.
    public static @Nullable RoutedExchange route(
            String queue, ConfigurationSnapshot snapshot, ListenerPolicy policy, SpoolOrigin origin) {
        var attributes = attributesOf(origin, policy);
        var source = origin.source();
        var current = with(
                attributes, Authoriser.routeSpooled(snapshot, policy, source, new ServerName(origin.serverName())));
        if (current != null && RouteQueue.name(policy, current.route()).equals(queue)) {
            return current;
        }
        int route = routeOfQueue(queue, policy);
        var own = route < 0 ? null : with(attributes, at(route, snapshot, policy, source));
        if (own != null && hasService(own) && !lacksTenant(own)) {
            return own;
        }
        // The token is not spooled, so nothing says that another cluster may have its messages. A cluster that is
        // not known may be in a store that has not been read yet.
        boolean mayExist = own == null
                && (route >= 0
                        ? !snapshot.complete()
                        : RouteQueue.clusterOf(queue) != null && policy.table().lacksClusters());
        return mayBeOfToken(queue, policy) || mayExist || current == null ? own : current;
    }

    /// Returns the attributes with which the messages of `origin` have arrived. Only an attribute that they lacked
    /// then is taken from their certificate or their Device as the listener knows them now.
    private static Map<String, String> attributesOf(SpoolOrigin origin, ListenerPolicy policy) {
        var senders = policy.senderAttributes();
        var attributes = SpooledAttributes.of(origin);
        if (!attributes.keySet().containsAll(senders.certificateFields().keySet())) {
            var subject = CertificateNames.of(origin).wholeSubject();
            attributes =
                    SenderAttributes.merge(attributes, CertificateAttributes.of(subject, senders.certificateFields()));
        }
        return SenderAttributes.merge(attributes, senders.ofDevice(origin.source()));
    }

    private static @Nullable RoutedExchange with(Map<String, String> attributes, @Nullable RoutedExchange routed) {
        return routed == null || attributes.isEmpty() ? routed : routed.withSenderAttributes(attributes);
    }

    /// Returns the index of a route to the target of `queue`, or else of a route with `cluster_of` to its cluster;
    /// -1 if there is neither.
    private static int routeOfQueue(String queue, ListenerPolicy policy) {
        for (int i = 0; i < policy.routes().size(); i++) {
            if (RouteQueue.name(policy, i).equals(queue)) {
                return i;
            }
        }
        var owner = RouteQueue.clusterOf(queue);
        for (int i = 0; i < policy.routes().size(); i++) {
            var rule = policy.routes().get(i);
            if (rule.clusterOf() != null && rule.cluster().value().equals(owner)) {
                return i;
            }
        }
        return -1;
    }

    private static boolean mayBeOfToken(String queue, ListenerPolicy policy) {
        return RouteQueue.clusterOf(queue) != null && policy.table().tokenOwners() != null;
    }

    private static boolean lacksTenant(RoutedExchange routed) {
        return routed.listener().syslogProtocol() == DirectorProtocol.OTLP_HTTP
                && routed.cluster().service(routed.service()).lacksTenant(routed.senderAttributes());
    }

    private static boolean hasService(RoutedExchange routed) {
        return !routed.target().lacksServiceAmong(routed.cluster().serviceNames());
    }

    private static @Nullable RoutedExchange at(
            int route, ConfigurationSnapshot snapshot, ListenerPolicy policy, IpAddress source) {
        var rule = policy.routes().get(route);
        var cluster = snapshot.cluster(rule.cluster());
        return cluster == null ? null : new RoutedExchange(source, policy, source, cluster, rule.service(), route);
    }
}
