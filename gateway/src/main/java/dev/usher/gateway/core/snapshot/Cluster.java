package dev.usher.gateway.core.snapshot;

import dev.usher.foundation.address.HostSyntax;
import dev.usher.gateway.core.config.cluster.BalancingSettings;
import dev.usher.gateway.core.config.cluster.ClusterPolicies;
import dev.usher.gateway.core.config.cluster.DirectorHost;
import dev.usher.gateway.core.config.cluster.HealthSettings;
import dev.usher.gateway.core.config.cluster.IssuerSettings;
import dev.usher.gateway.core.config.cluster.PathPrefix;
import dev.usher.gateway.core.config.cluster.RebalanceSettings;
import dev.usher.gateway.core.config.cluster.RetrySettings;
import dev.usher.gateway.core.config.cluster.ServiceSettings;
import dev.usher.gateway.core.config.cluster.TraceSettings;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.model.DirectorName;
import dev.usher.gateway.core.model.ServiceName;
import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.core.net.IpAllowList;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// A cluster in the snapshot: Directors that can replace each other, and the rules for using them.
///
/// @param enabled whether the cluster takes traffic; a disabled cluster rejects everything with
///     `cluster_disabled`
/// @param allowList the source addresses that may use the cluster; null for all
/// @param denyList the source addresses that may not use it, whatever else admits them; null for none
/// @param tokensRequired whether requests need an access token, unless the listener says otherwise
/// @param tokens the cluster's access tokens, including expired ones
/// @param services the services that have settings of their own, by name
public record Cluster(
        ClusterName name,
        boolean enabled,
        List<Director> directors,
        @Nullable IpAllowList allowList,
        @Nullable IpAllowList denyList,
        boolean tokensRequired,
        TokenDigestIndex tokens,
        List<IssuerSettings> issuers,
        ClusterPolicies policies,
        Map<ServiceName, Service> services) {

    /// The settings by which gateways connect and send to one service of the Directors.
    ///
    /// @param tls how the Directors' certificates are verified; null for plain connections
    /// @param pathPrefix the prefix that is put before each request's path; null for none
    /// @param gzip whether OTLP exports of syslog messages are compressed
    public record Service(
            ServiceSettings.Protocol protocol,
            @Nullable DirectorTls tls,
            ServiceHeaders headers,
            @Nullable PathPrefix pathPrefix,
            DirectorHost host,
            boolean gzip) {

        private static final int HTTP_PORT = 80;
        private static final int HTTPS_PORT = 443;

        public static final Service DEFAULT = new Service(ServiceSettings.DEFAULT.protocol(), null);

        /// Creates a service that sets and removes no headers, and keeps the sender's path and host.
        public Service(ServiceSettings.Protocol protocol, @Nullable DirectorTls tls) {
            this(protocol, tls, ServiceHeaders.NONE);
        }

        /// Creates a service that passes on the sender's path and `Host` unchanged.
        public Service(ServiceSettings.Protocol protocol, @Nullable DirectorTls tls, ServiceHeaders headers) {
            this(protocol, tls, headers, null, new DirectorHost.OfSender(), false);
        }

        /// Whether the service lacks the tenant or another attribute for a sender with these `attributes`.
        public boolean lacksTenant(Map<String, String> attributes) {
            return headers.tenantProblem() != null || lacksAttribute(attributes);
        }

        /// Whether the service's headers or path need an attribute for which `attributes` has no usable value.
        public boolean lacksAttribute(Map<String, String> attributes) {
            return headers.missingAttribute(attributes) != null
                    || (pathPrefix != null && pathPrefix.segment(attributes) == null);
        }

        /// Returns the `Host` header for the Director at this address, or null to keep the sender's
        /// header. A Director that is given by an IP address goes by the name in its certificate.
        public @Nullable String hostFor(String address, int port) {
            return switch (host) {
                case DirectorHost.OfSender _ -> null;
                case DirectorHost.Fixed fixed -> fixed.toString();
                case DirectorHost.OfDirector _ -> hostOfDirector(address, port);
            };
        }

        public String hostOfDirector(String address, int port) {
            var name = tls == null || HostSyntax.parseLiteral(address) == null ? address : tls.serverName(address);
            return DirectorHost.authority(
                    name.replaceFirst("\\.$", ""), port == (tls == null ? HTTP_PORT : HTTPS_PORT) ? 0 : port);
        }
    }

    public Cluster {
        directors = List.copyOf(directors);
        issuers = List.copyOf(issuers);
        services = Map.copyOf(services);
    }

    /// Creates a cluster that has no deny list.
    public Cluster(
            ClusterName name,
            boolean enabled,
            List<Director> directors,
            @Nullable IpAllowList allowList,
            boolean tokensRequired,
            TokenDigestIndex tokens,
            List<IssuerSettings> issuers,
            ClusterPolicies policies,
            Map<ServiceName, Service> services) {
        this(name, enabled, directors, allowList, null, tokensRequired, tokens, issuers, policies, services);
    }

    public Cluster asEnabled() {
        return new Cluster(
                name, true, directors, allowList, denyList, tokensRequired, tokens, issuers, policies, services);
    }

    /// Returns a copy of this cluster whose allow-list and deny list, where present, are replaced by the
    /// placeholder [IpAllowList#LEFT_OUT] to free their memory.
    public Cluster withoutLists() {
        var allowed = allowList == null ? null : IpAllowList.LEFT_OUT;
        var denied = denyList == null ? null : IpAllowList.LEFT_OUT;
        return new Cluster(
                name, enabled, directors, allowed, denied, tokensRequired, tokens, issuers, policies, services);
    }

    public boolean hasLists() {
        return allowList != null || denyList != null;
    }

    public boolean denies(IpAddress source) {
        return denyList != null && denyList.contains(source);
    }

    public BalancingSettings balancing() {
        return policies.balancing();
    }

    public Duration slowStart() {
        var discover = policies.discover();
        return discover != null && balancing().slowStart().isZero()
                ? discover.slowStart()
                : balancing().slowStart();
    }

    public RebalanceSettings rebalance() {
        return balancing().rebalance();
    }

    public HealthSettings health() {
        return policies.health();
    }

    public RetrySettings retries() {
        return policies.retry();
    }

    public TraceSettings traces(ServiceName service) {
        return policies.services()
                .getOrDefault(service, ServiceSettings.DEFAULT)
                .traces();
    }

    /// Returns the settings of the service with that name, or the default settings if it has none of its own.
    public Service service(ServiceName service) {
        return services.getOrDefault(service, Service.DEFAULT);
    }

    /// Returns the names of the services that any Director of this cluster has, or will have once it is
    /// discovered.
    public List<ServiceName> serviceNames() {
        var discover = policies.discover();
        return discover != null
                ? discover.serviceNames()
                : directors.stream()
                        .flatMap(director -> director.services().keySet().stream())
                        .distinct()
                        .toList();
    }

    public boolean hasDirectorWith(ServiceName service) {
        return serviceNames().contains(service);
    }

    public @Nullable Director director(DirectorName name) {
        for (var director : directors) {
            if (director.name().equals(name)) {
                return director;
            }
        }
        return null;
    }

    /// Whether the cluster's tokens can belong to more than one tenant, which those of an issuer always can. A
    /// relay's token counts as a tenant by itself.
    public boolean mayHaveSeveralTenants() {
        return !issuers.isEmpty() || tokens.hasSeveralTenants();
    }
}
