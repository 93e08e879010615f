package dev.usher.gateway.control.condition;

import dev.usher.gateway.control.condition.Condition.Severity;
import dev.usher.gateway.control.condition.Condition.State;
import dev.usher.gateway.core.config.cluster.ClusterSettings;
import dev.usher.gateway.core.config.listener.ListenerSettings;
import dev.usher.gateway.core.config.listener.RoutingRule;
import java.util.List;
import java.util.TreeSet;

/// Finds routes to a service that none of a cluster's Directors has. Validation of the gateway's file cannot do that
/// for clusters in the store.
final class MissingServiceRule {

    private MissingServiceRule() {}

    /// Keeps the condition of a disabled cluster, and one that is an error already.
    static Condition apply(Condition condition, ClusterSettings cluster, List<ListenerSettings> listeners) {
        if (condition.severity() == Severity.ERROR || !cluster.enabled()) {
            return condition;
        }
        var services = new TreeSet<String>();
        cluster.serviceNames().forEach(name -> services.add(name.value()));
        for (var listener : listeners) {
            for (var route : RoutingRule.servicesOf(listener.routes())) {
                if (route.cluster().equals(cluster.name())
                        && !services.contains(route.service().value())) {
                    var reason = "The listener %s routes to the service %s, which no Director has. They have: %s."
                            .formatted(listener.name(), route.service(), String.join(", ", services));
                    return State.SERVICE_MISSING.error(reason);
                }
            }
        }
        return condition;
    }
}
