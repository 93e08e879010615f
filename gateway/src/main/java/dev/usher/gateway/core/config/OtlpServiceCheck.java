package dev.usher.gateway.core.config;

import dev.usher.gateway.core.config.cluster.ClusterSettings;
import dev.usher.gateway.core.config.cluster.HeaderSource;
import dev.usher.gateway.core.config.cluster.ServiceSettings;
import dev.usher.gateway.core.config.listener.ListenerSettings;
import dev.usher.gateway.core.config.listener.RoutingRule;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;

/// Finds the settings of services that a listener with `director_protocol: otlp_http` cannot follow. Files, the API and
/// the running gateway all use this rule. *Stateless.*
public final class OtlpServiceCheck {
    private static final String LOGS_PATH = "/v1/logs";
    private static final List<String> HEADERS_OF_BODY = List.of("content-type", "content-encoding");

    private OtlpServiceCheck() {}

    public static List<String> problems(ListenerSettings listener, Collection<ClusterSettings> clusters) {
        if (!listener.protocol().exportsOtlp()) {
            return List.of();
        }
        return RoutingRule.servicesOf(listener.withRoutesFor(ClusterSettings.namesOf(clusters))
                        .routes())
                .stream()
                .distinct()
                .flatMap(target -> clusters.stream()
                        .filter(cluster -> cluster.name().equals(target.cluster()))
                        .map(cluster ->
                                cluster.policies().services().getOrDefault(target.service(), ServiceSettings.DEFAULT))
                        .flatMap(service -> problems(service).stream())
                        .map(problem ->
                                "listener " + listener.name() + " sends OTLP to " + target + ", whose " + problem))
                .toList();
    }

    private static List<String> problems(ServiceSettings service) {
        var problems = new ArrayList<String>();
        service.headers().set().forEach((name, source) -> {
            if (source instanceof HeaderSource.Attribute) {
                problems.add("header " + name
                        + " comes from a token (expected: a text or a secret, as Devices send no token)");
            } else if (HEADERS_OF_BODY.contains(name.toLowerCase(Locale.ROOT))) {
                problems.add(
                        "header " + name
                                + " is set (expected: absent, as the gateway sets it; for gzip, give the service compression: gzip)");
            }
        });
        var prefix = service.pathPrefix();
        if (prefix != null && prefix.attribute() != null) {
            problems.add("path is " + prefix + " (expected: a fixed path, as Devices send no token)");
        } else if (prefix != null && prefix.before().endsWith(LOGS_PATH)) {
            var rest = prefix.before().substring(0, prefix.before().lastIndexOf(LOGS_PATH));
            problems.add("path is " + prefix + " (expected: " + (rest.isEmpty() ? "no path" : rest)
                    + ", as the gateway adds " + LOGS_PATH + ")");
        }
        return problems;
    }
}
