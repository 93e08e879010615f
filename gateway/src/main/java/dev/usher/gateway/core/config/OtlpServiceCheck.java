package dev.usher.gateway.core.config;

import dev.usher.gateway.core.config.cluster.ClusterSettings;
import dev.usher.gateway.core.config.cluster.HeaderSource;
import dev.usher.gateway.core.config.cluster.ServiceSettings;
import dev.usher.gateway.core.config.cluster.ServiceTenant;
import dev.usher.gateway.core.config.listener.ListenerSettings;
import dev.usher.gateway.core.config.listener.ListenerSettings.TokenRequirement;
import dev.usher.gateway.core.config.listener.RoutingRule;
import dev.usher.gateway.core.config.listener.ServiceTarget;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Finds the settings of services that a listener with `director_protocol: otlp_http` cannot follow. Files, the API and
/// the running gateway all use this rule. *Stateless.*
public final class OtlpServiceCheck {
    private static final String LOGS_PATH = "/v1/logs";
    private static final List<String> HEADERS_OF_BODY = List.of("content-type", "content-encoding");

    private OtlpServiceCheck() {}

    /// Returns the problems of the listener's targets. A lacking tenant counts only at those that name their
    /// cluster, since `cluster_of` leads no message to a cluster without Devices.
    ///
    /// @param hasStore whether Devices can be registered, and so can have any attribute
    public static List<String> problems(
            ListenerSettings listener, Collection<ClusterSettings> clusters, boolean hasStore) {
        return problems(listener, clusters, RoutingRule.servicesOf(listener.routes())::contains, _ -> hasStore);
    }

    /// Returns the problems between the listener and a cluster in which Devices are registered.
    ///
    /// @param devices the attributes of each of those Devices
    public static List<String> problems(
            ListenerSettings listener, Collection<ClusterSettings> clusters, List<Map<String, String>> devices) {
        Predicate<String> ofAllDevices = name -> devices.stream().allMatch(each -> each.containsKey(name));
        return problems(listener, clusters, _ -> !devices.isEmpty(), ofAllDevices);
    }

    /// Returns the problems of the listener's targets.
    ///
    /// @param hasDevices whether Devices send to a target, so that it needs a tenant for them
    /// @param registered whether the Devices have an attribute by their registration
    private static List<String> problems(
            ListenerSettings listener,
            Collection<ClusterSettings> clusters,
            Predicate<ServiceTarget> hasDevices,
            Predicate<String> registered) {
        var supplied = registered.or(name -> listener.clientAttributes().containsKey(name)
                || listener.tokenRequirement() == TokenRequirement.FIRST_LINE
                || listener.tokenRequirement() == TokenRequirement.REQUIRED);
        if (!listener.protocol().exportsOtlp()) {
            return List.of();
        }
        return RoutingRule.servicesOf(listener.withRoutesFor(ClusterSettings.namesOf(clusters))
                        .routes())
                .stream()
                .distinct()
                .flatMap(target -> clusters.stream()
                        .filter(cluster -> cluster.name().equals(target.cluster()))
                        .map(cluster -> ServiceTenant.of(cluster.policies(), target.service()))
                        .flatMap(tenant -> Stream.concat(
                                bodyProblems(tenant.settings()).stream(),
                                hasDevices.test(target)
                                        ? tenantProblems(tenant, target, supplied).stream()
                                        : Stream.empty()))
                        .map(problem ->
                                "listener " + listener.name() + " sends OTLP to " + target + ", whose " + problem))
                .toList();
    }

    /// Returns why the messages of a Device with `attributes` would lack a tenant in `cluster`, if they would.
    public static List<String> problemsOfDevice(
            ListenerSettings listener, ClusterSettings cluster, Map<String, String> attributes) {
        var ofAny = problems(listener, List.of(cluster), List.of());
        return problems(listener, List.of(cluster), List.of(attributes)).stream()
                .filter(problem -> !ofAny.contains(problem))
                .toList();
    }

    private static List<String> tenantProblems(ServiceTenant tenant, ServiceTarget target, Predicate<String> supplied) {
        var problems = new ArrayList<String>();
        if (tenant.problem() != null) {
            problems.add(tenant.problem());
        }
        tenant.settings().headers().set().forEach((name, source) -> {
            if (source instanceof HeaderSource.Attribute(var attribute) && !supplied.test(attribute)) {
                problems.add("header " + name + " needs " + lacking(attribute) + ", or a fixed value in services."
                        + target.service() + ".headers.set)");
            }
        });
        tenant.settings().query().attributes().stream()
                .filter(supplied.negate())
                .forEach(attribute -> problems.add("query needs " + lacking(attribute) + ", or a fixed value)"));
        var prefix = tenant.settings().pathPrefix();
        if (prefix != null && prefix.attribute() != null && !supplied.test(prefix.attribute())) {
            problems.add("path " + prefix + " needs " + lacking(prefix.attribute()) + ", or a fixed path)");
        }
        return problems;
    }

    private static String lacking(String attribute) {
        return "the attribute " + attribute + ", which a Device lacks (expected: " + attribute
                + " in the attributes of each registered Device or in the listener's tls.client_attributes";
    }

    private static List<String> bodyProblems(ServiceSettings service) {
        var problems = new ArrayList<String>();
        for (var name : service.headers().set().keySet()) {
            if (HEADERS_OF_BODY.contains(name.toLowerCase(Locale.ROOT))) {
                problems.add(
                        "header " + name
                                + " is set (expected: absent, as the gateway sets it; for gzip, give the service compression: gzip)");
            }
        }
        var prefix = service.pathPrefix();
        if (prefix != null && prefix.before().endsWith(LOGS_PATH)) {
            var rest = prefix.before().substring(0, prefix.before().lastIndexOf(LOGS_PATH));
            problems.add("path is " + prefix + " (expected: " + (rest.isEmpty() ? "no path" : rest)
                    + ", as the gateway adds " + LOGS_PATH + ")");
        }
        return problems;
    }
}
