package dev.usher.gateway.control.roster;

import com.hazelcast.client.config.ClientConfig;
import com.hazelcast.client.config.ClientConnectionStrategyConfig.ReconnectMode;
import com.hazelcast.client.config.RoutingMode;
import com.hazelcast.config.ClassFilter;
import com.hazelcast.config.JavaSerializationFilterConfig;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.membership.protocol.RosterProtocol;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;

/// Builds the configuration of a cluster's Hazelcast client: it starts without waiting for a connection,
/// reconnects for ever, has few threads, and deserialises no Java objects.
final class HazelcastClientConfig {

    private static final Map<String, String> PROPERTIES = Map.ofEntries(
            Map.entry("hazelcast.logging.type", "jdk"),
            Map.entry("hazelcast.phone.home.enabled", "false"),
            // The heartbeat detects members that hang; those that stop are detected by their connection.
            Map.entry("hazelcast.client.heartbeat.interval", "1000"),
            Map.entry("hazelcast.client.heartbeat.timeout", "5000"),
            Map.entry("hazelcast.client.invocation.timeout.seconds", "3"),
            // A few entries each second need few threads.
            Map.entry("hazelcast.client.event.thread.count", "1"),
            Map.entry("hazelcast.client.response.thread.count", "1"),
            Map.entry("hazelcast.client.internal.executor.pool.size", "2"),
            Map.entry("hazelcast.client.io.input.thread.count", "1"),
            Map.entry("hazelcast.client.io.output.thread.count", "1"),
            Map.entry("hazelcast.client.event.queue.capacity", "1000"),
            Map.entry("hazelcast.client.max.concurrent.invocations", "100"));

    private static final int CONNECT_MILLIS = 2_000;

    private static final AtomicLong CREATED = new AtomicLong();

    private HazelcastClientConfig() {}

    /// Prefix of the names of all threads of a cluster's Hazelcast clients.
    static String threadNamePrefix(ClusterName cluster) {
        return "roster-client-" + cluster + "-";
    }

    /// Builds the configuration of a client for the cluster of `target`.
    ///
    /// @param preferred the Directors whose sidecars the client tries first; without any, the order is random
    static ClientConfig of(RosterWatchTarget target, Set<String> preferred) {
        var config = new ClientConfig();
        config.setInstanceName(threadNamePrefix(target.cluster()) + CREATED.incrementAndGet());
        config.setClusterName(
                RosterProtocol.hazelcastClusterName(target.cluster().value()));
        PROPERTIES.forEach(config::setProperty);
        config.setProperty("hazelcast.client.shuffle.member.list", Boolean.toString(preferred.isEmpty()));
        config.getMetricsConfig().setEnabled(false);
        config.getNetworkConfig()
                .setAddresses(target.withFirst(preferred).addresses())
                .setConnectionTimeout(CONNECT_MILLIS);
        config.getNetworkConfig().getAutoDetectionConfig().setEnabled(false);
        config.getNetworkConfig().getClusterRoutingConfig().setRoutingMode(RoutingMode.ALL_MEMBERS);
        config.getConnectionStrategyConfig().setAsyncStart(true).setReconnectMode(ReconnectMode.ASYNC);
        config.getConnectionStrategyConfig()
                .getConnectionRetryConfig()
                .setClusterConnectTimeoutMillis(-1)
                .setInitialBackoffMillis(500)
                .setMaxBackoffMillis(5_000)
                .setMultiplier(2)
                .setJitter(0.2);
        config.getSerializationConfig().setJavaSerializationFilterConfig(noJavaClasses());
        return config;
    }

    /// Returns a filter that allows no class to be deserialised, since roster entries are bytes. An empty list
    /// would allow all classes, so the list has one class that does not exist.
    private static JavaSerializationFilterConfig noJavaClasses() {
        return new JavaSerializationFilterConfig()
                .setDefaultsDisabled(true)
                .setWhitelist(new ClassFilter().addClasses("none"));
    }
}
