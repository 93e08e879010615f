package dev.usher.gateway.core.config.cluster;

import dev.usher.gateway.core.config.shared.HeaderNames;
import dev.usher.gateway.core.model.ServiceName;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// How the tenants of a cluster hold at one of its services. A service that sets no tenant takes the tenant headers of
/// those that do, and a tenant from tokens goes before a fixed one. A path or a query cannot be taken over, since
/// each service has paths of its own. *Immutable.*
///
/// @param settings the service's settings, with the headers that it takes over
/// @param hasTenants whether any service of the cluster sets a tenant
/// @param onlyInPath whether the service has the tenant only in its path prefix or query, which gRPC calls do not get
/// @param problem why no request to the service can be given a tenant, and what to write; null if there is no such
///     reason
public record ServiceTenant(
        ServiceSettings settings,
        boolean hasTenants,
        boolean onlyInPath,
        @Nullable String problem) {

    public static ServiceTenant of(ClusterPolicies policies, ServiceName name) {
        var own = policies.services().getOrDefault(name, ServiceSettings.DEFAULT);
        var models = models(policies);
        if (models.isEmpty()) {
            return new ServiceTenant(own, false, false, null);
        }
        if (TenantHeaders.setsTenant(own)) {
            return new ServiceTenant(own, true, tenantHeaders(own).isEmpty(), null);
        }
        if (models.values().stream().anyMatch(model -> fixesHeaderOf(model, own))) {
            return new ServiceTenant(own, true, false, null);
        }
        if (models.values().stream().anyMatch(model -> fixesSegmentOf(model, own) || fixesArgumentOf(model, own))) {
            return new ServiceTenant(own, true, true, null);
        }
        var problem = problem(name, models);
        if (problem != null) {
            return new ServiceTenant(own, true, false, problem);
        }
        var headers = own.headers();
        var set = new TreeMap<>(headers.set());
        models.values().iterator().next().headers().set().forEach((header, source) -> {
            if (TenantHeaders.isPartOfTenant(header, source) && !sets(own, header)) {
                set.put(header, source);
            }
        });
        var inForce = own.withHeaders(new HeaderSettings(set, headers.remove(), headers.healthChecks()));
        return new ServiceTenant(inForce, true, false, null);
    }

    /// Returns the services that take the tenant from tokens, or else those with a fixed tenant, sorted by name.
    private static Map<ServiceName, ServiceSettings> models(ClusterPolicies policies) {
        var models = new TreeMap<>(policies.services());
        models.values().removeIf(service -> !TenantHeaders.setsTenant(service));
        if (models.values().stream().anyMatch(ServiceTenant::takesFromToken)) {
            models.values().removeIf(service -> !takesFromToken(service));
        }
        return models;
    }

    private static boolean takesFromToken(ServiceSettings service) {
        return TenantHeaders.hasTenant(service.pathPrefix())
                || !service.query().withTenant().isEmpty()
                || tenantHeaders(service).values().stream().anyMatch(HeaderSource.Attribute.class::isInstance);
    }

    /// Returns the headers by which the service names the tenant or a part of it, by their folded names.
    private static Map<String, HeaderSource> tenantHeaders(ServiceSettings service) {
        return service.headers().set().entrySet().stream()
                .filter(set -> TenantHeaders.isPartOfTenant(set.getKey(), set.getValue()))
                .collect(Collectors.toMap(set -> HeaderNames.fold(set.getKey()), Map.Entry::getValue, (a, _) -> a));
    }

    /// Whether `own` has a value of its own for a header in which `model` has the tenant.
    private static boolean fixesHeaderOf(ServiceSettings model, ServiceSettings own) {
        return model.headers().set().entrySet().stream()
                .anyMatch(set -> TenantHeaders.isTenant(set.getKey(), set.getValue()) && sets(own, set.getKey()));
    }

    private static boolean sets(ServiceSettings service, String header) {
        return service.headers().set().keySet().stream()
                .map(HeaderNames::fold)
                .anyMatch(HeaderNames.fold(header)::equals);
    }

    /// Whether the path of `own` has a segment where that of `model` has the tenant, as `/insert/0` has for
    /// `/insert/{tenant}`.
    private static boolean fixesSegmentOf(ServiceSettings model, ServiceSettings own) {
        var theirs = model.pathPrefix();
        var prefix = own.pathPrefix();
        return theirs != null
                && prefix != null
                && TenantHeaders.hasTenant(theirs)
                && prefix.before().startsWith(theirs.before());
    }

    /// Whether `own` has a value of its own for a query argument in which `model` has the tenant.
    private static boolean fixesArgumentOf(ServiceSettings model, ServiceSettings own) {
        return model.query().withTenant().stream().anyMatch(each -> own.query().replaces(each.name()));
    }

    private static @Nullable String problem(ServiceName name, Map<ServiceName, ServiceSettings> models) {
        var expected = " (expected: a tenant in services." + name + ".headers.set or in its path_prefix)";
        for (var model : models.entrySet()) {
            if (TenantHeaders.hasTenant(model.getValue().pathPrefix())) {
                return "service " + name + " has no tenant, and cannot take the one in the path of service "
                        + model.getKey() + expected;
            }
            if (!model.getValue().query().withTenant().isEmpty()) {
                return "service " + name + " has no tenant, and cannot take the one in the query of service "
                        + model.getKey() + " (expected: a tenant in services." + name + ".query or in its headers.set)";
            }
        }
        if (models.values().stream()
                        .map(ServiceTenant::tenantHeaders)
                        .distinct()
                        .count()
                == 1) {
            return null;
        }
        List<String> names = models.keySet().stream().map(ServiceName::value).toList();
        return "service " + name + " has no tenant, and the services " + String.join(" and ", names)
                + " set different ones" + expected;
    }
}
