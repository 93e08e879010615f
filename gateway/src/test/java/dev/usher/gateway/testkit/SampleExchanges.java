package dev.usher.gateway.testkit;

import dev.usher.foundation.address.HostAndPort;
import dev.usher.gateway.core.config.cluster.BalancingPolicy;
import dev.usher.gateway.core.config.cluster.HealthSettings;
import dev.usher.gateway.core.config.cluster.RetrySettings;
import dev.usher.gateway.core.config.cluster.SampleSettings;
import dev.usher.gateway.core.config.listener.HttpListenerSettings;
import dev.usher.gateway.core.config.listener.ListenerLimits;
import dev.usher.gateway.core.config.listener.ListenerSettings;
import dev.usher.gateway.core.config.listener.ListenerSettings.TokenRequirement;
import dev.usher.gateway.core.config.listener.ListenerTimeouts;
import dev.usher.gateway.core.config.listener.ListenerTlsSettings;
import dev.usher.gateway.core.config.listener.ListenerTlsSettings.MinVersion;
import dev.usher.gateway.core.config.listener.RouteMatch;
import dev.usher.gateway.core.config.listener.RoutingRule;
import dev.usher.gateway.core.exchange.RoutedExchange;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.model.ListenerName;
import dev.usher.gateway.core.model.ServiceName;
import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.core.net.IpAllowList;
import dev.usher.gateway.core.net.IpRange;
import dev.usher.gateway.core.snapshot.Cluster;
import dev.usher.gateway.core.snapshot.ListenerPolicy;
import dev.usher.gateway.core.snapshot.TokenDigestIndex;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Creates listener policies, clusters and exchanges for tests of single stages.
public final class SampleExchanges {

    public static final ServiceName HTTP = new ServiceName("http");

    private SampleExchanges() {}

    public static IpAddress address(String text) {
        return IpRange.parse(text).first();
    }

    public static IpAllowList sources(String... texts) {
        return IpAllowList.of(Stream.of(texts).map(IpRange::parse).toList());
    }

    public static ListenerPolicy listener(
            TokenRequirement tokenRequirement, @Nullable IpAllowList connectionAllowList, RoutingRule... routes) {
        var proxies = sources("192.0.2.99");
        return new ListenerPolicy(
                new ListenerName("agents"), List.of(routes), connectionAllowList, proxies, tokenRequirement);
    }

    public static RoutingRule route(
            RouteMatch.@Nullable HostPattern host, @Nullable String pathPrefix, String cluster) {
        return new RoutingRule(new RouteMatch(host, pathPrefix, List.of()), new ClusterName(cluster), HTTP);
    }

    public static Cluster cluster(String name, boolean enabled, @Nullable IpAllowList allowList) {
        return cluster(name, enabled, allowList, false, TokenDigestIndex.EMPTY);
    }

    public static Cluster cluster(
            String name,
            boolean enabled,
            @Nullable IpAllowList allowList,
            boolean tokensRequired,
            TokenDigestIndex tokens) {
        var healthCheck = new HealthSettings(
                HealthSettings.CheckKind.TCP,
                HTTP,
                "/",
                Duration.ofMillis(500),
                Duration.ofSeconds(1),
                Duration.ofSeconds(10),
                2,
                2);
        return new Cluster(
                new ClusterName(name),
                enabled,
                List.of(),
                allowList,
                tokensRequired,
                tokens,
                List.of(),
                SampleSettings.policies(BalancingPolicy.LEAST_REQUESTS, healthCheck, RetrySettings.DEFAULT),
                Map.of());
    }

    /// Settings of a TLS listener that forwards no credentials, on a port that the system chooses.
    public static ListenerSettings listenerSettings(ListenerLimits limits, ListenerTimeouts timeouts) {
        return new ListenerSettings(
                new ListenerName("agents"),
                new HttpListenerSettings(HttpListenerSettings.ForwardedHeader.X_FORWARDED_FOR, false),
                new HostAndPort("127.0.0.1", 0),
                new ListenerTlsSettings(List.of(), MinVersion.TLS_1_2),
                List.of(),
                ListenerSettings.TokenRequirement.AS_CLUSTER,
                List.of(),
                limits,
                timeouts);
    }

    public static RoutedExchange routed(ListenerPolicy listener, Cluster cluster, IpAddress source) {
        return new RoutedExchange(source, listener, source, cluster, HTTP, 0);
    }
}
