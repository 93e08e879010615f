package dev.usher.membership.hazelcast;

import com.hazelcast.config.AdvancedNetworkConfig;
import com.hazelcast.config.ClassFilter;
import com.hazelcast.config.Config;
import com.hazelcast.config.InMemoryFormat;
import com.hazelcast.config.JavaSerializationFilterConfig;
import com.hazelcast.config.MapConfig;
import com.hazelcast.config.MergePolicyConfig;
import com.hazelcast.config.ServerSocketEndpointConfig;
import dev.usher.foundation.address.HostAndPort;
import dev.usher.membership.config.SidecarClusterSettings;
import dev.usher.membership.config.SidecarConfigDirectorEntry;
import dev.usher.membership.mesh.MeshTrafficType;
import dev.usher.membership.protocol.RosterConstants;
import dev.usher.membership.protocol.RosterProtocol;
import java.net.InetAddress;
import java.util.List;
import java.util.Map;

/// Builds the Hazelcast configuration of a sidecar.
///
/// Members and clients have separate endpoints: with a common one, a peer that accepts connections and
/// never answers makes an IO thread spin, and healthy members then drop each other. The address to bind is
/// set explicitly: Hazelcast's own search would silently ignore configured Directors whose addresses do not
/// match.
final class HazelcastMemberConfig {

    private static final Map<String, String> PROPERTIES = Map.ofEntries(
            // No telemetry to Hazelcast, and no listening on other addresses.
            Map.entry("hazelcast.phone.home.enabled", "false"),
            Map.entry("hazelcast.socket.bind.any", "false"),
            // Send a heartbeat each second even in large clusters, as a member that joined while the cluster
            // was small drops another after 3 s of silence.
            Map.entry("hazelcast.heartbeat.interval.seconds", "1"),
            Map.entry("hazelcast.client.max.no.heartbeat.seconds", "10"),
            // With asynchronous joins the master takes every join for a claim to be the master: a member
            // that falls silent meanwhile is suspected but never removed, and joining members wait for it
            // (5.7.0, ClusterJoinManager.isMastershipClaimInProgress).
            Map.entry("hazelcast.async.join.strategy.enabled", "false"),
            // A master that collects joins never forgets a newcomer that gave up meanwhile, and from then on
            // searches for no cluster to merge with (5.7.0, ClusterJoinManager.isJoinInProgress).
            Map.entry("hazelcast.wait.seconds.before.join", "0"),
            // Split clusters merge within seconds.
            Map.entry("hazelcast.merge.first.run.delay.seconds", "5"),
            Map.entry("hazelcast.merge.next.run.delay.seconds", "5"),
            // Configured members are searched for anyway; every other remembered address delays a merge.
            Map.entry("hazelcast.tcp.join.previously.joined.member.address.retention.seconds", "60"),
            // The sidecar itself shuts Hazelcast down, within a short time.
            Map.entry("hazelcast.shutdownhook.enabled", "false"),
            Map.entry("hazelcast.graceful.shutdown.max.wait", "3"),
            Map.entry("hazelcast.operation.call.timeout.millis", "5000"),
            // Sized for a few roster entries and members.
            Map.entry("hazelcast.partition.count", "17"),
            Map.entry("hazelcast.io.input.thread.count", "2"),
            Map.entry("hazelcast.io.output.thread.count", "2"),
            Map.entry("hazelcast.operation.thread.count", "2"),
            Map.entry("hazelcast.operation.generic.thread.count", "2"),
            Map.entry("hazelcast.operation.response.thread.count", "1"),
            Map.entry("hazelcast.clientengine.thread.count", "2"),
            Map.entry("hazelcast.clientengine.query.thread.count", "1"),
            Map.entry("hazelcast.clientengine.blocking.thread.count", "1"),
            Map.entry("hazelcast.event.thread.count", "1"),
            Map.entry("hazelcast.logging.type", "jdk"),
            Map.entry("hazelcast.logging.details.enabled", "false"));

    /// Hazelcast's timeout properties with their seconds for a small cluster. They are multiplied by [#timeFactor].
    private static final Map<String, Integer> TIMEOUTS = Map.of(
            // A member counts as dead after this silence, and at once when its connection closes.
            "hazelcast.max.no.heartbeat.seconds", 3,
            "hazelcast.max.join.seconds", 20,
            "hazelcast.max.join.merge.target.seconds", 10);

    private static final int DIRECTORS_FOR_EACH_FACTOR = 5;

    /// Heap per connection and direction; larger messages are sent in parts. Hazelcast's default is 128.
    private static final int BUFFER_KIB = 32;

    private HazelcastMemberConfig() {}

    /// Builds the configuration for the member of `self`.
    ///
    /// @param address the address of this machine at which Hazelcast listens; with a mesh, a loopback address
    static Config build(SidecarClusterSettings cluster, SidecarConfigDirectorEntry self, InetAddress address) {
        var config = new Config();
        config.setClusterName(RosterProtocol.hazelcastClusterName(cluster.name()))
                .setInstanceName(self.name())
                .setProperty("hazelcast.local.localAddress", address.getHostAddress());
        PROPERTIES.forEach(config::setProperty);
        TIMEOUTS.forEach((name, seconds) -> config.setProperty(name, Integer.toString(seconds * timeFactor(cluster))));
        config.getMemberAttributeConfig()
                .setAttribute(RosterConstants.ATTRIBUTE_ROLE, RosterConstants.ROLE_DIRECTOR)
                .setAttribute(RosterConstants.ATTRIBUTE_DIRECTOR, self.name());
        configureNetwork(config.getAdvancedNetworkConfig(), cluster, self);
        config.getJetConfig().setEnabled(false);
        config.getMetricsConfig().setEnabled(false);
        config.getManagementCenterConfig().setScriptingEnabled(false).setConsoleEnabled(false);
        config.getSerializationConfig().setJavaSerializationFilterConfig(deserialisationFilter());
        config.addMapConfig(rosterMap(cluster.directors().size()));
        return config;
    }

    /// Returns the factor by which a member's timeouts and search intervals are stretched: 1 for each five
    /// Directors, rounded up.
    ///
    /// Each member works for every other one that starts, and handles heartbeats under the same lock as joins. With
    /// fixed times, busy members of a large cluster drop each other, and the searches and merges that follow keep
    /// them busy.
    static int timeFactor(SidecarClusterSettings cluster) {
        return Math.ceilDiv(cluster.directors().size(), DIRECTORS_FOR_EACH_FACTOR);
    }

    private static void configureNetwork(
            AdvancedNetworkConfig network, SidecarClusterSettings cluster, SidecarConfigDirectorEntry self) {
        network.setEnabled(true);
        if (cluster.usesMesh()) {
            // Other members use a host name that each of them resolves to its own mesh egress.
            var member = MeshTrafficType.MEMBER;
            var client = MeshTrafficType.CLIENT;
            network.setMemberEndpointConfig(endpoint("member", member.port(self.port()))
                    .setPublicAddress(member.hazelcastAddress(cluster.name(), self.name(), self.port())));
            network.setClientEndpointConfig(endpoint("client", client.port(self.port()))
                    .setPublicAddress(client.hazelcastAddress(cluster.name(), self.name(), self.port())));
        } else {
            network.setMemberEndpointConfig(endpoint("member", self.port()));
            network.setClientEndpointConfig(endpoint("client", self.clientPort()));
        }
        var join = network.getJoin();
        join.getMulticastConfig().setEnabled(false);
        join.getAutoDetectionConfig().setEnabled(false);
        join.getTcpIpConfig().setEnabled(true).setConnectionTimeoutSeconds(2).setMembers(memberAddresses(cluster));
    }

    /// The addresses at which the members of a cluster look for each other.
    static List<String> memberAddresses(SidecarClusterSettings cluster) {
        return cluster.directorsAndJoining().stream()
                .map(each -> cluster.usesMesh()
                        ? MeshTrafficType.MEMBER.hazelcastAddress(cluster.name(), each.name(), each.port())
                        : HostAndPort.format(each.address(), each.port()))
                .toList();
    }

    private static ServerSocketEndpointConfig endpoint(String name, int port) {
        return new ServerSocketEndpointConfig()
                .setName(name)
                .setPort(port)
                .setPortAutoIncrement(false)
                .setReuseAddress(true)
                .setSocketConnectTimeoutSeconds(2)
                .setSocketRcvBufferSizeKb(BUFFER_KIB)
                .setSocketSendBufferSizeKb(BUFFER_KIB);
    }

    /// Returns the filter with the only classes that Java deserialisation may create. Roster values are bytes and
    /// need none. But members send exceptions in answer to each other's calls, and the cluster's state when several
    /// of them merge, as Java objects.
    ///
    /// When an exception is not allowed, the caller gets no answer, and a partition may wait for it
    /// forever.
    static JavaSerializationFilterConfig deserialisationFilter() {
        var allowed = new ClassFilter()
                .addPackages(
                        "java.lang",
                        "com.hazelcast.core",
                        "com.hazelcast.partition",
                        "com.hazelcast.spi.exception",
                        "com.hazelcast.spi.impl.operationservice",
                        "com.hazelcast.splitbrainprotection")
                .addClasses(
                        "com.hazelcast.cluster.ClusterState",
                        "com.hazelcast.internal.cluster.impl.ClusterTopologyChangedException",
                        "com.hazelcast.internal.cluster.impl.ConfigMismatchException",
                        "com.hazelcast.internal.cluster.impl.MasterNodeChangedException",
                        "com.hazelcast.internal.cluster.impl.VersionMismatchException",
                        "com.hazelcast.internal.partition.PartitionStateVersionMismatchException",
                        "com.hazelcast.internal.server.tcp.ProtocolException",
                        "com.hazelcast.map.QueryResultSizeExceededException",
                        "com.hazelcast.map.ReachedMaxSizeException",
                        "com.hazelcast.map.impl.operation.EntryOffloadableLockMismatchException",
                        "com.hazelcast.map.impl.operation.MapFetchIndexOperation$MissingPartitionException",
                        "com.hazelcast.memory.NativeOutOfMemoryError",
                        "com.hazelcast.nio.serialization.HazelcastSerializationException",
                        "com.hazelcast.query.QueryException",
                        "[Ljava.lang.StackTraceElement;",
                        "[Ljava.lang.Throwable;",
                        "[Ljava.lang.Object;",
                        "java.io.EOFException",
                        "java.io.IOException",
                        "java.io.UncheckedIOException",
                        "java.net.ConnectException",
                        "java.net.SocketException",
                        "java.net.SocketTimeoutException",
                        "java.nio.channels.ClosedChannelException",
                        "java.util.ArrayList",
                        "java.util.Collections$EmptyList",
                        "java.util.Collections$UnmodifiableCollection",
                        "java.util.Collections$UnmodifiableList",
                        "java.util.Collections$UnmodifiableRandomAccessList",
                        "java.util.ConcurrentModificationException",
                        "java.util.NoSuchElementException",
                        "java.util.concurrent.CancellationException",
                        "java.util.concurrent.CompletionException",
                        "java.util.concurrent.ExecutionException",
                        "java.util.concurrent.RejectedExecutionException",
                        "java.util.concurrent.TimeoutException");
        return new JavaSerializationFilterConfig().setDefaultsDisabled(true).setWhitelist(allowed);
    }

    /// Returns the configuration of the roster map, with backups on the other members and [RosterEntryMergePolicy].
    /// Only a Director's own sidecar writes its entry, again and again, and after a merge all write theirs anew.
    private static MapConfig rosterMap(int directors) {
        return new MapConfig(RosterConstants.MAP_NAME)
                .setBackupCount(RosterConstants.backupCount(directors))
                .setInMemoryFormat(InMemoryFormat.BINARY)
                .setStatisticsEnabled(false)
                .setMergePolicyConfig(new MergePolicyConfig().setPolicy(RosterEntryMergePolicy.class.getName()));
    }
}
