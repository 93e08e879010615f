package dev.usher.membership.hazelcast;

import com.hazelcast.cluster.Member;
import com.hazelcast.cluster.MembershipEvent;
import com.hazelcast.cluster.MembershipListener;
import com.hazelcast.config.Config;
import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.core.HazelcastInstanceNotActiveException;
import com.hazelcast.core.LifecycleEvent;
import com.hazelcast.map.IMap;
import dev.usher.foundation.time.Ticker;
import dev.usher.foundation.time.Timers;
import dev.usher.membership.config.SidecarClusterSettings;
import dev.usher.membership.config.SidecarConfigDirectorEntry;
import dev.usher.membership.discovery.SidecarFinder;
import dev.usher.membership.mesh.MeshRejectionCounter;
import dev.usher.membership.mesh.MeshTrafficType;
import dev.usher.membership.mesh.SidecarMeshAddress;
import dev.usher.membership.mesh.SidecarMeshNode;
import dev.usher.membership.mesh.SidecarToSidecarEncryption;
import dev.usher.membership.protocol.DirectorQuorum;
import dev.usher.membership.protocol.EnrolledKeys;
import dev.usher.membership.protocol.RosterConstants;
import dev.usher.membership.protocol.RosterEntryCodec;
import dev.usher.membership.protocol.RosterProtocol;
import dev.usher.membership.protocol.proto.DirectorReport;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.InetAddress;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// A sidecar's Hazelcast member, from joining a cluster to leaving it.
///
/// Reports which Directors' sidecars are present and publishes this Director's roster entry. It makes no
/// decisions: on either side of a split it goes on with the members it sees. *Thread-safe: Hazelcast is,
/// and the fields that change are volatile.*
public final class HazelcastMember {

    private static final Logger LOG = System.getLogger(HazelcastMember.class.getName());

    /// How long a write to the roster may take, which is longer than Hazelcast's own call timeout. A write that is
    /// running while two halves of a cluster merge may never complete; without this limit the sidecar would then
    /// never publish again.
    private static final long WRITE_TIMEOUT_SECONDS = 8;

    /// Map key that a member locks before it leaves and joins again. The lock ends when that member has
    /// left, at the latest after [#REJOIN_LOCK_SECONDS].
    private static final String REJOIN_LOCK = "usher-turn";

    private static final long REJOIN_LOCK_SECONDS = 15;

    /// Within this time all members have noticed that one left.
    private static final long DEPARTURE_NOTICED_NANOS = TimeUnit.SECONDS.toNanos(1);

    private static final Duration SEARCH_INTERVAL = Duration.ofSeconds(2);

    private final String clusterName;
    private final Config config;
    private final HazelcastInstance hazelcast;
    private final SidecarConfigDirectorEntry self;
    private final RosterEntryCodec codec;
    private final IMap<String, byte[]> roster;
    private final @Nullable SidecarMeshNode mesh;
    private final @Nullable MeshKeyRotation keyRotation;
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("member-timer").factory());
    private volatile byte @Nullable [] publishedEntry;
    private volatile CompletableFuture<?> lastWrite = CompletableFuture.completedFuture("nothing");
    private volatile boolean leaving;
    private volatile SidecarFinder finder;

    private HazelcastMember(
            SidecarClusterSettings cluster,
            SidecarConfigDirectorEntry self,
            InetAddress address,
            boolean alone,
            Supplier<EnrolledKeys> enrolledKeys) {
        this.self = self;
        this.codec = new RosterEntryCodec(cluster.name());
        this.mesh = openMesh(cluster, self, address, enrolledKeys);
        this.clusterName = cluster.name();
        HazelcastInstance started = null;
        try {
            this.finder = new SidecarFinder(clusterName, peers(cluster), mesh, Ticker.system());
            this.config = HazelcastMemberConfig.build(cluster, self, mesh == null ? address : mesh.hazelcastAddress());
            if (alone) {
                memberAddresses().clear();
            }
            this.hazelcast = Hazelcast.newHazelcastInstance(config);
            started = hazelcast;
            LostMasterRepair.apply(hazelcast);
            this.roster = hazelcast.getMap(RosterConstants.MAP_NAME);
        } catch (RuntimeException e) {
            if (started != null) {
                started.getLifecycleService().terminate();
            }
            closeMesh();
            throw e;
        }
        this.keyRotation = mesh != null && cluster.security() instanceof SidecarToSidecarEncryption.MutualTls(var own)
                ? new MeshKeyRotation(own, mesh::updateKeys, Timers.on(timer))
                : null;
    }

    /// Joins the running members, or starts a cluster alone. Blocks for a few seconds.
    ///
    /// @param address the address of this machine on which the member listens
    /// @param alone whether to start without contacting other members, and to leave the joining to a later merge
    public static HazelcastMember join(
            SidecarClusterSettings cluster,
            SidecarConfigDirectorEntry self,
            InetAddress address,
            boolean alone,
            HazelcastMemberListener listener) {
        var member = new HazelcastMember(cluster, self, address, alone, listener::enrolledKeys);
        try {
            member.start(cluster, listener);
            return member;
        } catch (RuntimeException e) {
            // Otherwise the failed member would keep its ports and its name from all later members.
            member.leave(Duration.ZERO);
            throw e;
        }
    }

    private void start(SidecarClusterSettings cluster, HazelcastMemberListener listener) {
        updateMemberAddresses(cluster);
        hazelcast.getLifecycleService().addLifecycleListener(event -> onLifecycleEvent(event, listener));
        hazelcast.getCluster().addMembershipListener(membershipListener(listener));
        listener.onDirectorsChanged(presentDirectors());
        var interval = SEARCH_INTERVAL.multipliedBy(HazelcastMemberConfig.timeFactor(cluster));
        Timers.on(timer).every(interval, () -> search(listener));
    }

    /// Asks the sidecars that are not members of this Hazelcast cluster, and tells the listener if some of them
    /// run.
    private void search(HazelcastMemberListener listener) {
        try {
            var present = presentDirectors();
            // The list is empty during a merge.
            if (present.isEmpty()) {
                return;
            }
            var found = finder.find(director -> !present.contains(director));
            if (!present.containsAll(found)) {
                listener.onOthersFound();
            }
        } catch (HazelcastInstanceNotActiveException e) {
            LOG.log(Level.DEBUG, "no search for other sidecars: {0}", e.getMessage());
        }
    }

    /// Whether a running member can apply the change from `before` to `after`; otherwise it must leave and
    /// join again.
    ///
    /// Behind the mesh, Hazelcast does not know the Directors' real addresses, so these may change. Without TLS,
    /// Hazelcast itself listens on its Director's address, so that one must stay.
    ///
    /// @param self this sidecar's Director before the change
    /// @param next the same Director after it
    public static boolean canReconfigure(
            SidecarClusterSettings before,
            SidecarConfigDirectorEntry self,
            SidecarClusterSettings after,
            SidecarConfigDirectorEntry next) {
        boolean sameMeshPort = MeshTrafficType.MEMBER.port(self.port()) == MeshTrafficType.MEMBER.port(next.port());
        boolean sameAddress = self.address().equals(next.address()) && self.port() == next.port();
        return before.name().equals(after.name())
                && self.name().equals(next.name())
                && before.usesMesh() == after.usesMesh()
                && (before.usesMesh() ? sameMeshPort : sameAddress);
    }

    /// Applies a changed configuration for which [#canReconfigure] is true, without leaving the cluster. It
    /// updates the list of Directors and their addresses and, with TLS, starts the change to the
    /// configuration's keys.
    ///
    /// @param address the address of this machine on which the member listens
    public void reconfigure(SidecarClusterSettings cluster, InetAddress address) {
        if (mesh != null) {
            try {
                mesh.updateDirectors(peers(cluster), address);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        updateMemberAddresses(cluster);
        finder = new SidecarFinder(clusterName, peers(cluster), mesh, Ticker.system());
        if (keyRotation != null && cluster.security() instanceof SidecarToSidecarEncryption.MutualTls(var next)) {
            keyRotation.rotateTo(next, () -> isRunByAllPresent(cluster));
        }
    }

    /// Whether every present Director of `cluster`, not counting joining ones, reports that configuration's
    /// revision or a newer one in the roster. It is false if the roster cannot be read.
    private boolean isRunByAllPresent(SidecarClusterSettings cluster) {
        try {
            var present = presentDirectors();
            present.retainAll(cluster.directors().stream()
                    .map(SidecarConfigDirectorEntry::name)
                    .toList());
            var entries = roster.getAll(present);
            return present.stream().allMatch(director -> {
                var report = codec.parseOrNull(director, entries.get(director));
                return report != null && report.getConfigRevision() >= cluster.revision();
            });
        } catch (RuntimeException e) {
            LOG.log(Level.DEBUG, "cannot read the roster: {0}", e.getMessage());
            return false;
        }
    }

    /// Updates the addresses of the other members. Hazelcast reads this list each time it joins, or
    /// searches for members to merge with.
    private void updateMemberAddresses(SidecarClusterSettings cluster) {
        var addresses = memberAddresses();
        var members = HazelcastMemberConfig.memberAddresses(cluster);
        members.stream().filter(each -> !addresses.contains(each)).forEach(addresses::add);
        addresses.retainAll(members);
    }

    private List<String> memberAddresses() {
        return config.getAdvancedNetworkConfig().getJoin().getTcpIpConfig().getMembers();
    }

    /// Tries to get this member's turn to leave and join again, and returns whether it may do so now. Only one
    /// member has the turn at a time, and only while a majority of `cluster` stays present without it. When
    /// there is no majority anyway, it need not wait. After taking the turn's lock, it blocks for a second.
    public boolean tryAcquireRejoinTurn(SidecarClusterSettings cluster) {
        updateMemberAddresses(cluster);
        if (!quorumOf(cluster).reached()) {
            return true;
        }
        if (!quorumOf(cluster).reachedWithoutOne() || !tryLockRejoin()) {
            return false;
        }
        // The member that held the lock before may have left just now.
        LockSupport.parkNanos(DEPARTURE_NOTICED_NANOS);
        if (quorumOf(cluster).reachedWithoutOne()) {
            return true;
        }
        roster.unlock(REJOIN_LOCK);
        return false;
    }

    private DirectorQuorum quorumOf(SidecarClusterSettings cluster) {
        var present = presentDirectors();
        var count = cluster.directors().stream()
                .filter(each -> present.contains(each.name()))
                .count();
        return new DirectorQuorum((int) count, cluster.directors().size());
    }

    private boolean tryLockRejoin() {
        try {
            return roster.tryLock(REJOIN_LOCK, 0, TimeUnit.SECONDS, REJOIN_LOCK_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private static List<SidecarMeshAddress> peers(SidecarClusterSettings cluster) {
        return cluster.directorsAndJoining().stream()
                .map(each -> new SidecarMeshAddress(each.name(), each.address(), each.port()))
                .toList();
    }

    private static @Nullable SidecarMeshNode openMesh(
            SidecarClusterSettings cluster,
            SidecarConfigDirectorEntry self,
            InetAddress address,
            Supplier<EnrolledKeys> enrolledKeys) {
        if (!(cluster.security() instanceof SidecarToSidecarEncryption.MutualTls(var keys))) {
            return null;
        }
        var options = new SidecarMeshNode.Options(cluster.name(), self.name(), keys, peers(cluster), enrolledKeys);
        var ticker = Ticker.system();
        try {
            return SidecarMeshNode.open(options, address, new MeshRejectionCounter(cluster.name(), ticker), ticker);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// The Directors whose sidecars are present.
    public Set<String> presentDirectors() {
        return hazelcast.getCluster().getMembers().stream()
                .filter(each -> RosterConstants.ROLE_DIRECTOR.equals(each.getAttribute(RosterConstants.ATTRIBUTE_ROLE)))
                .map(each -> each.getAttribute(RosterConstants.ATTRIBUTE_DIRECTOR))
                .filter(Objects::nonNull)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /// Writes `report` to the roster, with this member's UUID. The stage yields the complete report, or
    /// fails when the roster cannot be written within some seconds.
    public CompletionStage<DirectorReport> publish(DirectorReport.Builder report) {
        try {
            var memberId = hazelcast.getCluster().getLocalMember().getUuid().toString();
            var complete = report.setMember(memberId).build();
            var bytes = encode(complete);
            var write = roster.setAsync(self.name(), bytes)
                    .thenApply(_ -> {
                        publishedEntry = bytes;
                        return complete;
                    })
                    .toCompletableFuture()
                    .orTimeout(WRITE_TIMEOUT_SECONDS, TimeUnit.SECONDS);
            lastWrite = write;
            return write;
        } catch (RuntimeException | GeneralSecurityException e) {
            // The member may have stopped, or the entry may be too large. The next entry is published as
            // usual.
            return CompletableFuture.failedFuture(e);
        }
    }

    private byte[] encode(DirectorReport report) throws GeneralSecurityException {
        if (keyRotation == null) {
            return codec.encode(report);
        }
        var keys = keyRotation.presented();
        var bytes = report.toByteArray();
        return codec.encode(
                bytes,
                RosterProtocol.sign(keys.key(), bytes),
                keys.chain().getFirst().getEncoded());
    }

    /// Removes the roster entry if it is still this sidecar's, and leaves the cluster gracefully; after
    /// `limit` Hazelcast is terminated, with a `limit` of zero at once.
    public void leave(Duration limit) {
        leaving = true;
        try {
            leaveWithin(limit);
        } finally {
            closeMesh();
        }
    }

    private void leaveWithin(Duration limit) {
        if (limit.isZero()) {
            hazelcast.getLifecycleService().terminate();
            return;
        }
        try {
            CompletableFuture.runAsync(
                            this::removeEntryAndShutDown,
                            Thread.ofPlatform().daemon().name("hazelcast-leave")::start)
                    .get(limit.toNanos(), TimeUnit.NANOSECONDS);
            return;
        } catch (TimeoutException _) {
            LOG.log(Level.WARNING, "leaving the cluster took more than {0}: terminating Hazelcast", limit);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException e) {
            LOG.log(Level.WARNING, "cannot leave the cluster gracefully: terminating Hazelcast: {0}", e.getCause());
        }
        hazelcast.getLifecycleService().terminate();
    }

    private void removeEntryAndShutDown() {
        lastWrite.handle((_, _) -> true).join();
        var entry = publishedEntry;
        if (entry != null) {
            roster.remove(self.name(), entry);
        }
        hazelcast.shutdown();
    }

    private void onLifecycleEvent(LifecycleEvent event, HazelcastMemberListener listener) {
        LOG.log(Level.DEBUG, "Hazelcast state: {0}", event.getState());
        switch (event.getState()) {
            case MERGED -> {
                listener.onMerged();
                listener.onDirectorsChanged(presentDirectors());
            }
            case SHUTDOWN -> {
                if (!leaving) {
                    closeMesh();
                    listener.onUnexpectedShutdown();
                }
            }
            default -> {}
        }
    }

    private void closeMesh() {
        timer.shutdownNow();
        if (mesh != null) {
            mesh.close();
        }
    }

    private MembershipListener membershipListener(HazelcastMemberListener listener) {
        return new MembershipListener() {
            @Override
            public void memberAdded(MembershipEvent event) {
                warnOfDuplicateSidecar(event.getMember());
                listener.onDirectorsChanged(presentDirectors());
            }

            @Override
            public void memberRemoved(MembershipEvent event) {
                listener.onDirectorsChanged(presentDirectors());
            }
        };
    }

    private void warnOfDuplicateSidecar(Member other) {
        if (!other.localMember() && self.name().equals(other.getAttribute(RosterConstants.ATTRIBUTE_DIRECTOR))) {
            LOG.log(
                    Level.ERROR,
                    "another sidecar at {0} also reports for {1} (expected: one sidecar beside each Director)",
                    other.getAddress(),
                    self.name());
        }
    }
}
