package dev.usher.gateway.core.config.listener;

import static dev.usher.foundation.setting.Keys.list;
import static dev.usher.foundation.setting.Keys.optionalSection;
import static dev.usher.foundation.setting.Keys.section;
import static dev.usher.foundation.setting.Keys.value;
import static dev.usher.gateway.core.config.listener.ListenerReload.AT_ONCE;

import dev.usher.foundation.address.NameSyntax;
import dev.usher.foundation.setting.Key;
import dev.usher.foundation.setting.Section;
import dev.usher.foundation.setting.Values;
import dev.usher.gateway.core.config.shared.ConfigUniquenessChecker;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.model.ServiceName;
import java.util.List;

/// One entry of a listener's routing table: leads the requests that it matches to a cluster's service.
public record RoutingRule(RouteMatch match, ClusterName cluster, ServiceName service) {

    /// A target alone is a route that matches everything.
    private static final Section<RoutingRule> TARGET_KEYS = Section.of(
                    RoutingRule.class,
                    value("cluster", NameSyntax.EXPECTED, ClusterName::new)
                            .required()
                            .doc("A cluster of this file or, with a store, one that is created by the console, the"
                                    + " command line or the API. That one need not exist yet."),
                    value("service", NameSyntax.EXPECTED, ServiceName::new)
                            .orElse(ServiceName.DEFAULT)
                            .doc(
                                    "A service that all Directors of the cluster have. A pool of `host:port` entries needs none."))
            .fixed("match", RouteMatch.ALL)
            .checkKeys(values -> values.source().rejectUnsupported("director"))
            .check((route, values) ->
                    ConfigUniquenessChecker.of(values).referTo(values.source(), route.cluster, route.service));

    private static final Key<RoutingRule> ROUTE_TARGET = section("target", TARGET_KEYS)
            .defaultNote("required")
            .doc("The cluster and the service that get the traffic of this route.");

    private static final Section<RoutingRule> KEYS = Section.of(
                    RoutingRule.class,
                    section("match", RouteMatch.KEYS)
                            .doc("The conditions of the route, all of which must hold. Without it, the route matches"
                                    + " everything."),
                    ROUTE_TARGET)
            .derive("cluster", values -> values.get(ROUTE_TARGET).cluster)
            .derive("service", values -> values.get(ROUTE_TARGET).service)
            .getter("target", route -> route);

    static final Key<List<RoutingRule>> ROUTES =
            list("routes", KEYS).tagged(AT_ONCE).defaultNote("this or `target`");
    static final Key<RoutingRule> TARGET = optionalSection("target", TARGET_KEYS)
            .tagged(AT_ONCE)
            .defaultNote("this or `routes`")
            .doc("The cluster and the service that get all traffic of the listener.");

    /// The `routes` of a listener, or the single `target` that replaces them.
    static List<RoutingRule> allOf(Values listener) {
        var target = listener.find(TARGET);
        return target == null ? listener.get(ROUTES) : List.of(target);
    }

    static void check(Values listener) {
        var routes = listener.get(ROUTES);
        var hasRoutes = listener.source().count("routes") > 0;
        if (hasRoutes && listener.has("target")) {
            listener.mistake("target", "routes and target (expected: only one of them)");
        }
        if (!hasRoutes && !listener.has("target")) {
            listener.mistake("target", "missing (expected: {cluster, service}, or routes)");
        }
        for (var index = 0; index < routes.size() - 1; index++) {
            if (routes.get(index).match.equals(RouteMatch.ALL)) {
                listener.warning(
                        "routes", "the routes after routes[" + index + "] are never used, as it matches every request");
                break;
            }
        }
    }
}
