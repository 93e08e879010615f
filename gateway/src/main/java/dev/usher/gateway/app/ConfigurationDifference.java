package dev.usher.gateway.app;

import dev.usher.gateway.core.config.GatewayConfiguration;
import dev.usher.gateway.core.config.cluster.ClusterSettings;
import dev.usher.gateway.core.config.listener.HttpListenerSettings;
import dev.usher.gateway.core.config.listener.ListenerProtocol;
import dev.usher.gateway.core.config.listener.ListenerSettings;
import dev.usher.gateway.core.config.listener.TcpListenerSettings;
import dev.usher.gateway.core.config.listener.UdpListenerSettings;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// What changed between two configurations.
///
/// @param restartRequired changes that need a restart, as in `admin.address: changed`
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
                        .compare("tracing", GatewayConfiguration::tracing)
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
        listeners(before.listeners(), after.listeners(), reloadable);
        clusters(before.clusters(), after.clusters(), reloadable);
        return new ConfigurationDifference(restartRequired, reloadable);
    }

    private static void listeners(
            List<ListenerSettings> before, List<ListenerSettings> after, List<String> reloadable) {
        var unmatched = byName(before, ListenerSettings::name);
        for (var listener : after) {
            var old = unmatched.remove(listener.name());
            if (old == null) {
                reloadable.add("listener " + listener.name() + " (new)");
                continue;
            }
            var changed = new FieldComparison<>(old, listener)
                    .compare("protocol", each -> each.protocol().name())
                    .compare("address", ListenerSettings::address)
                    .compare(forNewConnections("tls", listener), ListenerSettings::tls)
                    .compare("limits", ListenerSettings::limits)
                    .compare(forNewConnections("timeouts", listener), ListenerSettings::timeouts)
                    .compare("routes", ListenerSettings::routes)
                    .compare("token", ListenerSettings::tokenRequirement)
                    .compare(
                            listener.protocol() instanceof HttpListenerSettings
                                    ? "trusted_proxies"
                                    : "proxy_protocol.accept_from",
                            ListenerSettings::trustedProxies)
                    .changed();
            changed.addAll(protocolChanges(old.protocol(), listener.protocol()));
            addChanges("listener " + listener.name(), changed, reloadable);
        }
        unmatched.keySet().forEach(name -> reloadable.add("listener " + name + " (removed)"));
    }

    /// Says that open connections and streams keep the old value.
    private static String forNewConnections(String key, ListenerSettings listener) {
        return listener.protocol() instanceof UdpListenerSettings ? key : key + " for new connections";
    }

    /// The changed keys among those that only one protocol has.
    private static List<String> protocolChanges(ListenerProtocol before, ListenerProtocol after) {
        if (before.name() != after.name()) {
            return List.of();
        }
        return switch (after) {
            case HttpListenerSettings http ->
                new FieldComparison<>((HttpListenerSettings) before, http)
                        .compare("forward_credentials", HttpListenerSettings::forwardsCredentials)
                        .compare("forwarded_header", HttpListenerSettings::forwardedHeader)
                        .compare("proxy_protocol.accept_from", HttpListenerSettings::proxyHeaderSenders)
                        .changed();
            case TcpListenerSettings tcp ->
                new FieldComparison<>((TcpListenerSettings) before, tcp)
                        .compare("tls_passthrough", TcpListenerSettings::passesTlsThrough)
                        .compare("source_address", TcpListenerSettings::sourceAddress)
                        .compare("framing, director_framing, spread, resend or messages", TcpListenerSettings::syslog)
                        .changed();
            case UdpListenerSettings udp ->
                new FieldComparison<>((UdpListenerSettings) before, udp)
                        .compare("source_address", UdpListenerSettings::sourceAddress)
                        .compare("session", UdpListenerSettings::session)
                        .compare("flow or templates", UdpListenerSettings::flows)
                        .compare("receive_buffer", UdpListenerSettings::receiveBufferBytes)
                        .compare("batch_delay", UdpListenerSettings::batchDelay)
                        .compare("limits.queue_size", UdpListenerSettings::queueBytes)
                        .compare("timeouts.queue", UdpListenerSettings::queueTimeout)
                        .changed();
        };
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
