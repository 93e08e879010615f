package dev.usher.gateway.app;

import dev.usher.gateway.core.config.ClusterSettings;
import dev.usher.gateway.core.config.GatewayConfiguration;
import dev.usher.gateway.core.config.ListenerSettings;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// What changed between two configurations.
///
/// @param restartRequired changes that need a restart, as in `listeners[0].address: changed`
/// @param reloadable changes that can be applied while the gateway runs, as in `cluster two (new)`
record ConfigurationDifference(List<String> restartRequired, List<String> reloadable) {

    ConfigurationDifference {
        restartRequired = List.copyOf(restartRequired);
        reloadable = List.copyOf(reloadable);
    }

    static ConfigurationDifference between(GatewayConfiguration before, GatewayConfiguration after) {
        var restartRequired = new ArrayList<>(new FieldComparison<>(before, after)
                        .compare("gateway", GatewayConfiguration::gateway)
                        .compare(
                                "admin.address",
                                configuration -> configuration.admin().address())
                        .compare(
                                "admin.tls",
                                configuration -> configuration.admin().tls())
                        .compare(
                                "admin.trusted_proxies",
                                configuration -> configuration.admin().trustedProxies())
                        .compare(
                                "admin.sessions",
                                configuration -> configuration.admin().sessions())
                        .compare("metrics", GatewayConfiguration::metricsAddress)
                        .compare("control", GatewayConfiguration::control)
                        .compare("store", GatewayConfiguration::store)
                        .compare("log", GatewayConfiguration::log)
                        .changed()
                        .stream()
                        .map(ConfigurationDifference::changed)
                        .toList());
        var reloadable = new ArrayList<>(new FieldComparison<>(before, after)
                .compare("admin.users", configuration -> configuration.admin().users())
                .compare(
                        "admin.api_tokens",
                        configuration -> configuration.admin().apiTokens())
                .changed());
        listeners(before.listeners(), after.listeners(), restartRequired, reloadable);
        clusters(before.clusters(), after.clusters(), reloadable);
        return new ConfigurationDifference(restartRequired, reloadable);
    }

    private static void listeners(
            List<ListenerSettings> before,
            List<ListenerSettings> after,
            List<String> restartRequired,
            List<String> reloadable) {
        var unmatched = byName(before, ListenerSettings::name);
        for (var index = 0; index < after.size(); index++) {
            var path = "listeners[" + index + "]";
            var listener = after.get(index);
            var old = unmatched.remove(listener.name());
            if (old == null) {
                restartRequired.add(path + ": " + listener.name() + " added");
                continue;
            }
            new FieldComparison<>(old, listener)
                    .compare("protocol", ListenerSettings::protocol)
                    .compare("address", ListenerSettings::address)
                    .compare("tls", ListenerSettings::tls)
                    .compare("forward_credentials", ListenerSettings::forwardsCredentials)
                    .compare("limits", ListenerSettings::limits)
                    .compare("timeouts", ListenerSettings::timeouts)
                    .compare("forwarded_header", ListenerSettings::forwardedHeader)
                    .changed()
                    .forEach(part -> restartRequired.add(changed(path + "." + part)));
            var changed = new FieldComparison<>(old, listener)
                    .compare("routes", ListenerSettings::routes)
                    .compare("token", ListenerSettings::tokenRequirement)
                    .compare("trusted_proxies", ListenerSettings::trustedProxies)
                    .changed();
            addChanges("listener " + listener.name(), changed, reloadable);
        }
        unmatched.keySet().forEach(name -> restartRequired.add("listeners: " + name + " removed"));
    }

    private static void clusters(List<ClusterSettings> before, List<ClusterSettings> after, List<String> reloadable) {
        var unmatched = byName(before, ClusterSettings::name);
        for (var cluster : after) {
            var old = unmatched.remove(cluster.name());
            if (old == null) {
                reloadable.add("cluster " + cluster.name() + " (new)");
                continue;
            }
            var changed = new FieldComparison<>(old, cluster)
                    .compare("type", ClusterSettings::type)
                    .compare("port", ClusterSettings::coordinationPort)
                    .compare("enabled", ClusterSettings::enabled)
                    .compare("revision", ClusterSettings::revision)
                    .compare("plaintext", ClusterSettings::plaintextAccepted)
                    .compare("tls", ClusterSettings::tls)
                    .compare("directors", ClusterSettings::directors)
                    .compare("access", ClusterSettings::access)
                    .compare("balancing", each -> each.policies().balancing())
                    .compare("balancing.rebalance", each -> each.policies().rebalance())
                    .compare("health", each -> each.policies().health())
                    .compare("retry", each -> each.policies().retry())
                    .compare("services", each -> each.policies().services())
                    .compare("update", each -> each.policies().update())
                    .changed();
            addChanges("cluster " + cluster.name(), changed, reloadable);
        }
        unmatched.keySet().forEach(name -> reloadable.add("cluster " + name + " (removed)"));
    }

    private static String changed(String path) {
        return path + ": changed";
    }

    private static void addChanges(String subject, List<String> changed, List<String> reloadable) {
        if (!changed.isEmpty()) {
            reloadable.add(subject + " (" + String.join(", ", changed) + ")");
        }
    }

    private static <N, T> Map<N, T> byName(List<T> all, Function<T, N> name) {
        var byName = new LinkedHashMap<N, T>();
        all.forEach(each -> byName.put(name.apply(each), each));
        return byName;
    }

    /// Compares two objects field by field and collects the names of fields that differ.
    private record FieldComparison<T>(T before, T after, List<String> changed) {

        FieldComparison(T before, T after) {
            this(before, after, new ArrayList<>());
        }

        FieldComparison<T> compare(String name, Function<T, @Nullable Object> part) {
            if (!Objects.equals(part.apply(before), part.apply(after))) {
                changed.add(name);
            }
            return this;
        }
    }
}
