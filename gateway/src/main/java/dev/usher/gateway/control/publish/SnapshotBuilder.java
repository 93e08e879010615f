package dev.usher.gateway.control.publish;

import dev.usher.foundation.crypto.JdkTls;
import dev.usher.foundation.pem.Pem;
import dev.usher.gateway.core.config.cluster.AccessTokenSettings;
import dev.usher.gateway.core.config.cluster.ClusterSettings;
import dev.usher.gateway.core.config.cluster.DirectorSettings;
import dev.usher.gateway.core.config.cluster.ServiceSettings;
import dev.usher.gateway.core.config.cluster.ServiceTenant;
import dev.usher.gateway.core.config.listener.ListenerSettings;
import dev.usher.gateway.core.config.listener.RoutingRule;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.model.ListenerName;
import dev.usher.gateway.core.model.ManagementMode;
import dev.usher.gateway.core.model.ServiceName;
import dev.usher.gateway.core.net.IpAllowList;
import dev.usher.gateway.core.net.IpRange;
import dev.usher.gateway.core.net.SourceFile;
import dev.usher.gateway.core.snapshot.Cluster;
import dev.usher.gateway.core.snapshot.ConfigurationSnapshot;
import dev.usher.gateway.core.snapshot.Director;
import dev.usher.gateway.core.snapshot.DirectorCertificateVerifier;
import dev.usher.gateway.core.snapshot.DirectorTls;
import dev.usher.gateway.core.snapshot.ListenerPolicy;
import dev.usher.gateway.core.snapshot.RouteTable;
import dev.usher.gateway.core.snapshot.SenderAttributes;
import dev.usher.gateway.core.snapshot.ServiceHeaders;
import dev.usher.gateway.core.snapshot.Token;
import dev.usher.gateway.core.snapshot.TokenDigestIndex;
import dev.usher.gateway.core.snapshot.TokenOwners;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Converts listener and cluster settings into a snapshot without version, with every Director eligible. A cluster
/// whose settings are the same object as last time is not converted again: a change of one cluster does not index the
/// 100,000 tokens of another anew. *Confined to one thread at a time.*
public final class SnapshotBuilder {

    private static final String SYSTEM_AUTHORITIES = "";

    private IdentityHashMap<ClusterSettings, Cluster> converted = new IdentityHashMap<>();

    /// The verifiers of Directors' certificates, by the PEM text of their CAs. Services share them, as the verifier
    /// for the system's CAs holds over a hundred certificates.
    private final Map<String, DirectorCertificateVerifier> verifiers = new HashMap<>();

    /// Caches the union of the clusters' allow-lists behind a listener, by the lists that it joins. The lists may
    /// be too long to be joined again at each change of a token.
    private final Map<List<IpAllowList>, IpAllowList> unions = new HashMap<>();

    private record ListWithFile(List<IpRange> sources, SourceFile file) {}

    /// Caches the look-up for each list of sources that includes a file, so that it is not built again at each
    /// change of a token.
    private final Map<ListWithFile, IpAllowList> lookups = new HashMap<>();

    private SortedMap<ClusterName, TokenDigestIndex> indexedTokens = new TreeMap<>();
    private TokenOwners tokenOwners = new TokenOwners(indexedTokens);

    private final String localZone;

    /// Creates a builder with empty caches.
    ///
    /// @param localZone the gateway's zone, by which Directors are marked as local; empty for none
    public SnapshotBuilder(String localZone) {
        this.localZone = localZone;
    }

    /// Returns a separate builder for another thread, which starts with the clusters and lists that this builder
    /// has converted.
    public SnapshotBuilder fork() {
        var fork = new SnapshotBuilder(localZone);
        fork.converted = converted;
        fork.verifiers.putAll(verifiers);
        fork.unions.putAll(unions);
        fork.lookups.putAll(lookups);
        return fork;
    }

    /// Builds a snapshot of these listeners and clusters.
    ///
    /// @param complete whether these are all clusters; false while those of the store are unknown
    public ConfigurationSnapshot build(
            List<ListenerSettings> declaredListeners, List<ClusterSettings> declaredClusters, boolean complete) {
        return build(declaredListeners, declaredClusters, complete, !complete);
    }

    /// Builds a snapshot of these listeners and clusters.
    ///
    /// @param complete whether these are all clusters, as the store has been read or there is none
    /// @param lacksClusters whether stored clusters are missing, because not even a saved copy of the store stands
    ///     in for them
    public ConfigurationSnapshot build(
            List<ListenerSettings> declaredListeners,
            List<ClusterSettings> declaredClusters,
            boolean complete,
            boolean lacksClusters) {
        var next = new IdentityHashMap<ClusterSettings, Cluster>();
        var clusters = new HashMap<ClusterName, Cluster>();
        for (var settings : declaredClusters) {
            var before = converted.get(settings);
            var cluster = before == null ? cluster(settings) : before;
            next.put(settings, cluster);
            clusters.put(settings.name(), cluster);
        }
        converted = next;
        lookups.values()
                .removeIf(list -> clusters.values().stream()
                        .noneMatch(cluster -> list.equals(cluster.allowList()) || list.equals(cluster.denyList())));
        forgetUnusedVerifiers(declaredClusters);
        var listeners = new HashMap<ListenerName, ListenerPolicy>();
        var names = clusters.keySet().stream().sorted().toList();
        indexTokens(
                declaredListeners.stream().anyMatch(each -> RoutingRule.matchTokens(each.routes()))
                        ? clusters.values()
                        : List.of());
        for (var settings : declaredListeners) {
            var table = RouteTable.of(settings.routes(), names, tokenOwners, lacksClusters);
            listeners.put(settings.name(), listener(settings, table, clusters));
        }
        unions.values()
                .retainAll(listeners.values().stream()
                        .map(ListenerPolicy::connectionAllowList)
                        .toList());
        return new ConfigurationSnapshot(0, listeners, clusters, complete);
    }

    private void indexTokens(Collection<Cluster> clusters) {
        var tokens = new TreeMap<ClusterName, TokenDigestIndex>();
        clusters.forEach(cluster -> tokens.put(cluster.name(), cluster.tokens()));
        if (!tokens.equals(indexedTokens)) {
            indexedTokens = tokens;
            tokenOwners = new TokenOwners(tokens);
        }
    }

    private ListenerPolicy listener(ListenerSettings settings, RouteTable table, Map<ClusterName, Cluster> clusters) {
        var syslog = settings.protocol().syslog();
        return new ListenerPolicy(
                settings.name(),
                table,
                combinedAllowList(listsBehind(table, clusters, Cluster::allowList)),
                listsBehind(table, clusters, Cluster::denyList),
                IpAllowList.of(settings.trustedProxies()),
                settings.tokenRequirement(),
                Map.of(),
                syslog == null ? null : syslog.directorProtocol(),
                settings.protocol().keepsMessages(),
                new SenderAttributes(settings.clientAttributes(), Map.of()));
    }

    /// Returns the union of `lists`, which is the addresses that at least one cluster behind a listener allows. For
    /// no lists it returns null, which allows all addresses.
    private @Nullable IpAllowList combinedAllowList(List<IpAllowList> lists) {
        return lists.isEmpty() ? null : unions.computeIfAbsent(lists, IpAllowList::union);
    }

    /// Returns the distinct lists that `listOf` selects, allow-lists or deny lists, from the clusters to which the
    /// routes lead. The result is empty if any of these clusters is unknown or has no such list.
    private static List<IpAllowList> listsBehind(
            RouteTable table, Map<ClusterName, Cluster> clusters, Function<Cluster, @Nullable IpAllowList> listOf) {
        var lists = new LinkedHashSet<IpAllowList>();
        if (table.lacksClusters()) {
            return List.of();
        }
        for (var route : table.routes()) {
            var cluster = clusters.get(route.cluster());
            var list = cluster == null ? null : listOf.apply(cluster);
            if (list == null) {
                return List.of();
            }
            lists.add(list);
        }
        return List.copyOf(lists);
    }

    private Cluster cluster(ClusterSettings settings) {
        var access = settings.access();
        var restriction = access.restriction();
        var tokens = access.tokens();
        var policies = settings.policies();
        return new Cluster(
                settings.name(),
                settings.enabled(),
                settings.directors().stream()
                        .map(director -> director(settings, director))
                        .toList(),
                restriction.enabled() ? lookup(restriction.sources(), restriction.sourcesFile()) : null,
                access.deny().isEmpty() && access.denyFile() == null ? null : lookup(access.deny(), access.denyFile()),
                tokens.enabled(),
                TokenDigestIndex.of(
                        tokens.list().stream().map(SnapshotBuilder::token).toList(), tokens.revoked()),
                tokens.issuers(),
                policies,
                services(settings));
    }

    private IpAllowList lookup(List<IpRange> sources, @Nullable SourceFile file) {
        return file == null
                ? IpAllowList.of(sources)
                : lookups.computeIfAbsent(new ListWithFile(sources, file), _ -> IpAllowList.of(sources, file));
    }

    private Map<ServiceName, Cluster.Service> services(ClusterSettings cluster) {
        var policies = cluster.policies();
        var services = new HashMap<ServiceName, Cluster.Service>();
        var names = new HashSet<>(policies.services().keySet());
        // A service without settings still takes the cluster's tenant.
        names.addAll(cluster.serviceNames());
        names.forEach(name -> {
            var tenant = ServiceTenant.of(policies, name);
            var settings = tenant.settings();
            var tls = settings.tlsInForce();
            if (tls != null && tls.serverName().isEmpty() && policies.discover() != null) {
                tls = new ServiceSettings.Tls(
                        tls.authorities(), policies.discover().serverName());
            }
            services.put(
                    name,
                    new Cluster.Service(
                            settings.protocol(),
                            tls == null ? null : directorTls(tls),
                            ServiceHeaders.of(tenant),
                            settings.pathPrefix(),
                            settings.host(),
                            settings.compression() == ServiceSettings.Compression.GZIP));
        });
        return services;
    }

    private DirectorTls directorTls(ServiceSettings.Tls settings) {
        return new DirectorTls(settings, verifiers.computeIfAbsent(settings.authorities(), SnapshotBuilder::verifier));
    }

    private static DirectorCertificateVerifier verifier(String pem) {
        return new DirectorCertificateVerifier(JdkTls.trusting(pem.equals(SYSTEM_AUTHORITIES) ? null : Pem.parse(pem)));
    }

    /// Drops the cached certificate verifiers that no service of `clusters` uses. The verifier for the system's CAs
    /// always stays.
    private void forgetUnusedVerifiers(List<ClusterSettings> clusters) {
        var used = new HashSet<>(List.of(SYSTEM_AUTHORITIES));
        clusters.stream()
                .flatMap(cluster -> cluster.policies().services().values().stream())
                .map(ServiceSettings::tls)
                .filter(Objects::nonNull)
                .forEach(tls -> used.add(tls.authorities()));
        verifiers.keySet().retainAll(used);
    }

    private Director director(ClusterSettings cluster, DirectorSettings settings) {
        boolean local = !localZone.isEmpty() && localZone.equals(settings.zone());
        var membership = cluster.type() == ManagementMode.POOL ? Director.Membership.POOL : Director.Membership.CLUSTER;
        return new Director(cluster.name(), settings, Director.Eligibility.ELIGIBLE, 0, local, membership, false);
    }

    private static Token token(AccessTokenSettings settings) {
        var expires = settings.expires();
        var sources = settings.sources();
        return new Token(
                settings.name(),
                settings.digest(),
                expires == null ? Long.MAX_VALUE : expires.toEpochMilli(),
                settings.listeners(),
                sources.isEmpty() ? null : IpAllowList.of(sources),
                settings.attributes(),
                settings.tenantSelection(),
                settings.bytesPerSecond(),
                null,
                settings.ofOtherCluster());
    }
}
