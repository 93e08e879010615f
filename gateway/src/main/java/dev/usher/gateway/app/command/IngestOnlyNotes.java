package dev.usher.gateway.app.command;

import dev.usher.gateway.core.config.GatewayConfiguration;
import dev.usher.gateway.core.config.cluster.ClusterSettings;
import dev.usher.gateway.core.config.cluster.ServiceTenant;
import dev.usher.gateway.core.config.listener.HttpListenerSettings;
import dev.usher.gateway.core.config.listener.RoutingRule;
import dev.usher.gateway.core.config.listener.ServiceTarget;
import dev.usher.gateway.core.snapshot.ServiceHeaders;
import java.util.ArrayList;
import java.util.List;

/// Names the routes that pass only ingest protocols without saying so, because their service adds a secret or a
/// tenant. *Stateless.*
final class IngestOnlyNotes {
    private IngestOnlyNotes() {}

    static List<String> of(GatewayConfiguration file) {
        var notes = new ArrayList<String>();
        for (var listener : file.listeners()) {
            var routes = listener.routes();
            for (int i = 0; i < routes.size() && listener.protocol() instanceof HttpListenerSettings; i++) {
                var services = servicesBehind(routes.get(i), file);
                if (!routes.get(i).match().namesPaths() && !services.isEmpty()) {
                    notes.add((routes.size() > 1 ? "routes[" + i + "] of " : "") + "listener " + listener.name()
                            + " passes only ingest protocols, without elasticsearch_bulk, to "
                            + String.join(" and ", services)
                            + "; for other requests, give it match.ingest or match.path_prefix, where / passes all");
                }
            }
        }
        return notes;
    }

    /// Describes the route's services that add a secret or a tenant. Those of stored clusters are not known here.
    private static List<String> servicesBehind(RoutingRule route, GatewayConfiguration file) {
        var declared = ClusterSettings.namesOf(file.clusters());
        var services = new ArrayList<>(route.forClusters(declared)
                .flatMap(each -> each.target().services())
                .filter(target -> lendsIdentity(target, file))
                .map(ServiceTarget::toString)
                .distinct()
                .toList());
        if (file.store() != null
                && (route.clusterOf() != null
                        || route.target().services().anyMatch(target -> !declared.contains(target.cluster())))) {
            services.add("any stored service that adds a secret or a tenant");
        }
        return services;
    }

    private static boolean lendsIdentity(ServiceTarget target, GatewayConfiguration file) {
        return file.clusters().stream()
                .filter(cluster -> cluster.name().equals(target.cluster()))
                .map(cluster -> ServiceTenant.of(cluster.policies(), target.service()))
                .anyMatch(tenant ->
                        ServiceHeaders.of(tenant).lendIdentity(tenant.settings().pathPrefix()));
    }
}
