package dev.usher.gateway.core.config.listener;

import dev.usher.foundation.address.NameSyntax;
import dev.usher.foundation.configreader.ConfigSection;
import dev.usher.gateway.core.config.shared.ConfigUniquenessChecker;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.model.ServiceName;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// One entry of a listener's routing table: leads the requests that it matches to a cluster's service.
public record RoutingRule(RouteMatch match, ClusterName cluster, ServiceName service) {

    /// Reads `routes`, or the single `target` that may replace them.
    static List<RoutingRule> readAll(ConfigSection listener, ConfigUniquenessChecker registry) {
        var routes = listener.list("routes", route -> read(route, registry));
        var target = listener.optionalSection("target", section -> readTarget(section, RouteMatch.ALL, registry));
        var hasRoutes = listener.count("routes") > 0;
        if (hasRoutes && listener.hasValue("target")) {
            listener.addMistake("target", "routes and target (expected: only one of them)");
        }
        if (!hasRoutes && !listener.hasValue("target")) {
            listener.addMistake("target", "missing (expected: {cluster, service}, or routes)");
        }
        for (var index = 0; index < routes.size() - 1; index++) {
            if (routes.get(index).match.equals(RouteMatch.ALL)) {
                listener.addWarning(
                        "routes", "the routes after routes[" + index + "] are never used, as it matches every request");
                break;
            }
        }
        return target == null ? routes : List.of(target);
    }

    private static RoutingRule read(ConfigSection section, ConfigUniquenessChecker registry) {
        var match = section.section("match", RouteMatch::read);
        var route = section.section("target", child -> readTarget(child, match.orNull(), registry));
        section.rejectUnknownKeys();
        match.get();
        return route.get();
    }

    private static RoutingRule readTarget(
            ConfigSection section, @Nullable RouteMatch match, ConfigUniquenessChecker registry) {
        var cluster = section.value("cluster", NameSyntax.EXPECTED, ClusterName::new);
        var service = section.value("service", NameSyntax.EXPECTED, ServiceName::new);
        section.rejectUnsupported("director");
        section.rejectUnknownKeys();
        var route = new RoutingRule(match == null ? RouteMatch.ALL : match, cluster.get(), service.get());
        registry.referTo(section, route.cluster, route.service);
        return route;
    }
}
