package dev.usher.gateway.control.condition;

import dev.usher.gateway.control.condition.Condition.Severity;
import dev.usher.gateway.control.condition.Condition.State;
import dev.usher.gateway.core.config.cluster.ClusterSettings;
import dev.usher.gateway.core.config.listener.ListenerSettings;
import dev.usher.gateway.core.model.ServiceName;
import java.util.List;

/// Finds routes to a service that none of a cluster's Directors has. Validation of the gateway's file cannot do that
/// for clusters in the store.
final class MissingServiceRule {

    private MissingServiceRule() {}

    /// Keeps the condition of a disabled cluster, and one that is an error already.
    static Condition apply(Condition condition, ClusterSettings cluster, List<ListenerSettings> listeners) {
        if (condition.severity() == Severity.ERROR || !cluster.enabled()) {
            return condition;
        }
        for (var listener : listeners) {
            for (var route : listener.routes()) {
                if (route.cluster().equals(cluster.name()) && isMissing(cluster, route.service())) {
                    var reason = "The listener %s routes to the service %s, which no Director has. They have: %s."
                            .formatted(listener.name(), route.service(), serviceNames(cluster));
                    return new Condition(State.SERVICE_MISSING, Severity.ERROR, reason, null);
                }
            }
        }
        return condition;
    }

    private static boolean isMissing(ClusterSettings cluster, ServiceName service) {
        return cluster.directors().stream()
                .noneMatch(director -> director.services().containsKey(service));
    }

    private static String serviceNames(ClusterSettings cluster) {
        var names = cluster.directors().stream()
                .flatMap(director -> director.services().keySet().stream())
                .map(ServiceName::value)
                .distinct()
                .sorted();
        return String.join(", ", names.toList());
    }
}
