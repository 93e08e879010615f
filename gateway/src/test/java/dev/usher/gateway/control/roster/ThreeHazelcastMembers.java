package dev.usher.gateway.control.roster;

import dev.usher.foundation.time.FreePorts;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.membership.config.SidecarClusterSettings;
import dev.usher.membership.config.SidecarConfigDirectorEntry;
import dev.usher.membership.hazelcast.HazelcastMember;
import dev.usher.membership.hazelcast.HazelcastMemberListener;
import dev.usher.membership.mesh.SidecarMeshAddress;
import dev.usher.membership.mesh.SidecarToSidecarEncryption;
import dev.usher.membership.protocol.proto.DirectorReport;
import dev.usher.membership.protocol.proto.DirectorState;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

/// Three Hazelcast members in this process, as sidecars have them, in a cluster with a unique name.
/// *Confined to one thread.*
final class ThreeHazelcastMembers implements AutoCloseable {

    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();
    private static final AtomicInteger CLUSTERS = new AtomicInteger();
    private final SidecarClusterSettings cluster;
    private final Map<Integer, HazelcastMember> members = new HashMap<>();
    private long sequence;

    ThreeHazelcastMembers() {
        var ports = new ArrayList<Integer>();
        while (ports.size() < 3) {
            ports.add(FreePorts.reserveConsecutive(2));
        }
        cluster = new SidecarClusterSettings(
                "it-" + CLUSTERS.incrementAndGet(),
                1,
                new SidecarToSidecarEncryption.Plaintext(),
                IntStream.rangeClosed(1, 3)
                        .mapToObj(number -> new SidecarConfigDirectorEntry(
                                "director-" + number, "127.0.0.1", ports.get(number - 1), Map.of("http", 80)))
                        .toList());
    }

    /// The cluster as a gateway watches it.
    RosterWatchTarget target() {
        return new RosterWatchTarget(
                new ClusterName(cluster.name()),
                cluster.directors().stream()
                        .map(each -> new SidecarMeshAddress(each.name(), each.address(), each.port()))
                        .toList(),
                cluster.security());
    }

    /// Returns when each member sees all three: on a busy machine one may start alone, and merge later.
    void joinAll() {
        var joined = new ArrayList<CompletableFuture<Void>>();
        for (int number = 1; number <= 3; number++) {
            var allPresent = new CompletableFuture<Void>();
            joined.add(allPresent);
            var self = cluster.directors().get(number - 1);
            members.put(number, HazelcastMember.join(cluster, self, LOOPBACK, false, new PresenceListener(allPresent)));
        }
        joined.forEach(allPresent -> allPresent.orTimeout(90, TimeUnit.SECONDS).join());
    }

    /// Starts members that know only each other.
    void joinApart(List<Integer> numbers) {
        var directors = numbers.stream()
                .map(number -> cluster.directors().get(number - 1))
                .toList();
        var part = new SidecarClusterSettings(cluster.name(), 1, cluster.security(), directors);
        for (int number : numbers) {
            var self = cluster.directors().get(number - 1);
            members.put(
                    number,
                    HazelcastMember.join(part, self, LOOPBACK, false, new PresenceListener(new CompletableFuture<>())));
        }
    }

    void publish(int number, DirectorState state) {
        var report = DirectorReport.newBuilder()
                .setDirector("director-" + number)
                .setCluster(cluster.name())
                .setVersion("2.5.0")
                .setState(state)
                .setSequence(++sequence);
        member(number).publish(report).toCompletableFuture().join();
    }

    void leave(int number) {
        member(number).leave(Duration.ofSeconds(10));
        members.remove(number);
    }

    /// Stops all members without a graceful shutdown.
    void killAll() {
        members.values().forEach(member -> member.leave(Duration.ZERO));
        members.clear();
    }

    @Override
    public void close() {
        List.copyOf(members.keySet()).forEach(this::leave);
    }

    private HazelcastMember member(int number) {
        var member = members.get(number);
        if (member == null) {
            throw new IllegalArgumentException("sidecar " + number + " (expected: one that joined)");
        }
        return member;
    }

    /// Completes `allPresent` when a member sees all three.
    private record PresenceListener(CompletableFuture<Void> allPresent) implements HazelcastMemberListener {

        @Override
        public void onDirectorsChanged(Set<String> directors) {
            if (directors.size() == 3) {
                allPresent.complete(null);
            }
        }

        @Override
        public void onMerged() {}

        @Override
        public void onOthersFound() {}

        @Override
        public void onUnexpectedShutdown() {}
    }
}
