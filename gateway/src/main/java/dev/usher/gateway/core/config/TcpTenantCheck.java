package dev.usher.gateway.core.config;

import dev.usher.gateway.core.config.cluster.ClusterSettings;
import dev.usher.gateway.core.config.cluster.DirectorSettings;
import dev.usher.gateway.core.config.cluster.HeaderSource;
import dev.usher.gateway.core.config.cluster.ServiceSettings;
import dev.usher.gateway.core.config.cluster.TenantHeaders;
import dev.usher.gateway.core.config.listener.DirectorProtocol;
import dev.usher.gateway.core.config.listener.HttpListenerSettings;
import dev.usher.gateway.core.config.listener.ListenerSettings;
import dev.usher.gateway.core.config.listener.RoutingRule;
import dev.usher.gateway.core.config.listener.TcpListenerSettings;
import dev.usher.gateway.core.model.ServiceName;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/// Warns of TCP and UDP listeners that lead to a TCP port whose service sets a tenant or a token's attribute in
/// a header or the path. Such a listener relays the client's bytes, so the client can name any tenant. It also
/// warns of a TCP listener without syslog framing that leads to a cluster that splits OTLP exports, which that
/// listener cannot do. *Stateless.*
public final class TcpTenantCheck {
    private TcpTenantCheck() {}

    public static List<String> warnings(ListenerSettings listener, Collection<ClusterSettings> clusters) {
        if (listener.protocol() instanceof HttpListenerSettings
                || listener.protocol().directorProtocol() != DirectorProtocol.TCP) {
            return List.of();
        }
        var warnings = new ArrayList<String>();
        for (var target :
                RoutingRule.servicesOf(listener.withRoutesFor(ClusterSettings.namesOf(clusters))
                                .routes())
                        .stream()
                        .distinct()
                        .toList()) {
            var headers = clusters.stream()
                    .filter(cluster -> cluster.name().equals(target.cluster()))
                    .flatMap(cluster -> identityParts(cluster, target.service()))
                    .distinct()
                    .sorted()
                    .toList();
            if (listener.protocol() instanceof TcpListenerSettings tcp
                    && tcp.syslog() == null
                    && clusters.stream()
                            .anyMatch(cluster -> cluster.name().equals(target.cluster())
                                    && cluster.serviceNames().contains(target.service())
                                    && cluster.policies().balancing().splitsExports())) {
                warnings.add("tcp listener " + listener.name() + " cannot split the exports for " + target
                        + " (expected: protocol: http for OTLP)");
            }
            if (!headers.isEmpty()) {
                warnings.add(listener.protocol().name() + " listener " + listener.name() + " cannot set "
                        + String.join(", ", headers)
                        + ", so its clients can name any tenant at " + target
                        + " (expected: protocol: http, or a port of the Directors without such a header)");
            }
        }
        return warnings;
    }

    private static Stream<String> identityParts(ClusterSettings cluster, ServiceName reached) {
        return cluster.policies().services().entrySet().stream()
                .filter(service -> service.getKey().equals(reached) || shareAPort(cluster, service.getKey(), reached))
                .flatMap(service -> identityParts(service.getValue()));
    }

    private static Stream<String> identityParts(ServiceSettings service) {
        var headers = service.headers().set().entrySet().stream()
                .filter(header -> header.getValue() instanceof HeaderSource.Attribute
                        || TenantHeaders.isTenant(header.getKey(), header.getValue()))
                .map(header -> header.getKey());
        var prefix = service.pathPrefix();
        var named = Stream.concat(headers, service.query().isEmpty() ? Stream.empty() : Stream.of("the query"));
        return prefix == null || prefix.attribute() == null ? named : Stream.concat(named, Stream.of("the path"));
    }

    private static boolean shareAPort(ClusterSettings cluster, ServiceName one, ServiceName other) {
        var discover = cluster.policies().discover();
        var portsOfDirectors = discover == null
                ? cluster.directors().stream().map(DirectorSettings::services)
                : Stream.of(discover.services());
        return portsOfDirectors.anyMatch(
                ports -> ports.containsKey(one) && ports.get(one).equals(ports.get(other)));
    }
}
