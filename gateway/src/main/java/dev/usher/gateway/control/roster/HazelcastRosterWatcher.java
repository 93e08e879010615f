package dev.usher.gateway.control.roster;

import dev.usher.foundation.log.ProblemMemory;
import dev.usher.foundation.time.OnDemandTask;
import dev.usher.foundation.time.Ticker;
import dev.usher.foundation.time.Timers;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.status.LastReadClusterRoster;
import dev.usher.membership.mesh.MeshCredentials;
import dev.usher.membership.mesh.MeshRejectionCounter;
import dev.usher.membership.mesh.MeshRejectionReason;
import dev.usher.membership.mesh.RosterEntryVerifier;
import dev.usher.membership.mesh.SidecarMeshNode;
import dev.usher.membership.mesh.SidecarToSidecarEncryption;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Reads the roster of one cluster from [#start] until it is closed, on a virtual thread of its own.
///
/// It has a mesh and a Hazelcast client only while [SidecarPortCheck] sees sidecars.
///
/// It then reads every second, and at once after each event of Hazelcast. Events alone do not suffice, as a
/// client misses some right after it connected. While the cluster cannot be reached the last entries stay,
/// marked as not connected. They also stay when the cluster's Directors change. *Thread-safe:* all state is
/// confined to its thread, except for the volatile fields and the counts.
public final class HazelcastRosterWatcher implements AutoCloseable {

    private static final System.Logger LOG = System.getLogger(HazelcastRosterWatcher.class.getName());
    private static final Duration READ_INTERVAL = Duration.ofSeconds(1);
    private static final Duration READ_TIMEOUT = Duration.ofSeconds(1);

    /// How long entries signed with the former keys are accepted after a change of keys.
    private static final Duration FORMER_KEYS_TRUSTED = Duration.ofMinutes(10);

    /// The most clusters whose rosters one process reads, because each Hazelcast client has up to 20 platform
    /// threads that it cannot share with others.
    private static final int CLUSTERS_MAX = 100;

    /// One permit for each cluster whose roster may be read. All watchers share them, as threads are a resource of
    /// the process.
    private static final Semaphore PROCESS_PERMITS = new Semaphore(CLUSTERS_MAX);

    private final Semaphore permits;
    private final SidecarPortCheck ports;
    private final ClusterName cluster;
    private final Ticker ticker;
    private final Consumer<LastReadClusterRoster> listener;
    private final ScheduledExecutorService executor;
    private final MeshRejectionCounter meshRejections;
    private final RosterEntryTracker entries;
    private final ProblemMemory meshProblems = new ProblemMemory();
    private final AtomicBoolean readRequested = new AtomicBoolean();

    private final AtomicLong refusals = new AtomicLong();

    private final OnDemandTask nextRead;
    private volatile boolean closed;
    private volatile boolean connected;
    private volatile RosterWatchTarget target;
    private volatile Timers.@Nullable ScheduledTask search;

    private @Nullable SidecarMeshNode mesh;
    private @Nullable RosterConnection connection;
    private @Nullable LastReadClusterRoster lastRoster;
    private boolean hasPermit;
    private boolean refused;
    private int lastLoggedMembers = -1;
    private int lastPresentDirectors;
    private long lastReadNanos;

    /// Creates a watcher, which reads nothing until [#start] is called.
    ///
    /// @param listener called on the watcher's thread after each reading that differs from the last, even if only
    ///     in its time
    public HazelcastRosterWatcher(RosterWatchTarget target, Ticker ticker, Consumer<LastReadClusterRoster> listener) {
        this(target, ticker, listener, PROCESS_PERMITS);
    }

    /// Creates a watcher that holds one of `permits` while its cluster has sidecars.
    HazelcastRosterWatcher(
            RosterWatchTarget target, Ticker ticker, Consumer<LastReadClusterRoster> listener, Semaphore permits) {
        this.permits = permits;
        this.ports = new SidecarPortCheck(ticker, this::requestRead);
        this.target = target;
        this.cluster = target.cluster();
        this.ticker = ticker;
        this.listener = listener;
        this.meshRejections = new MeshRejectionCounter(cluster.value(), ticker);
        this.entries = new RosterEntryTracker(cluster, verifier(target, ticker));
        this.lastReadNanos = ticker.nanos();
        this.executor = Executors.newSingleThreadScheduledExecutor(
                Thread.ofVirtual().name("roster-" + cluster).factory());
        this.nextRead = new OnDemandTask(Timers.on(executor), READ_INTERVAL, () -> {
            readSafely();
            return false;
        });
    }

    /// Starts reading, and returns at once.
    ///
    /// @param timers the timers of the health checks, so that the search for sidecars shares their wake-ups
    public void start(Timers timers) {
        ports.startRound(target);
        search = timers.every(READ_INTERVAL, () -> {
            if (!connected) {
                ports.startRound(target);
                if (ports.seenRecently()) {
                    nextRead.request();
                }
            }
        });
        requestRead();
    }

    /// Replaces Directors, addresses and keys of the same cluster. New keys are used at once; entries
    /// signed with the former ones are accepted for ten more minutes.
    public void updateTarget(RosterWatchTarget next) {
        executor.execute(() -> {
            var before = target;
            target = next;
            lastRoster = null;
            entries.retain(next.directors());
            if (before.security() instanceof SidecarToSidecarEncryption.MutualTls(var formerKeys)
                    && next.security() instanceof SidecarToSidecarEncryption.MutualTls(var keys)) {
                updateMesh(keys, formerKeys);
            } else if (!before.security().equals(next.security())) {
                entries.setVerifier(verifier(next, ticker));
                closeConnections();
            }
        });
        requestRead();
    }

    private void updateMesh(MeshCredentials keys, MeshCredentials formerKeys) {
        if (!keys.equals(formerKeys)) {
            updateKeys(keys, List.of(keys, formerKeys));
            Timers.on(executor).after(FORMER_KEYS_TRUSTED, () -> {
                if (target.security().equals(new SidecarToSidecarEncryption.MutualTls(keys))) {
                    updateKeys(keys, List.of(keys));
                }
            });
        }
        try {
            if (mesh != null) {
                mesh.updateDirectors(target.meshPeers(), null);
            }
        } catch (IOException e) {
            logMeshProblem(e);
            closeConnections();
        }
    }

    private void updateKeys(MeshCredentials own, List<MeshCredentials> trusted) {
        entries.setVerifier(new RosterEntryVerifier(cluster.value(), trusted, ticker));
        if (mesh != null) {
            mesh.updateKeys(own, trusted);
        }
    }

    /// Returns the verifier for the signatures of roster entries, or null for a cluster without TLS, whose entries
    /// are not signed.
    private static @Nullable RosterEntryVerifier verifier(RosterWatchTarget target, Ticker ticker) {
        return target.security() instanceof SidecarToSidecarEncryption.MutualTls(var keys)
                ? new RosterEntryVerifier(target.cluster().value(), List.of(keys), ticker)
                : null;
    }

    /// Stops watching and returns at once. The connections are closed soon after.
    @Override
    public void close() {
        // An event that is being handled may still request a reading, which would create another client.
        closed = true;
        var running = search;
        if (running != null) {
            running.cancel();
        }
        executor.execute(this::closeConnections);
        executor.shutdown();
    }

    /// Closes client and mesh; the next reading opens new ones.
    private void closeConnections() {
        if (connection != null) {
            connection.close();
            connection = null;
        }
        if (mesh != null) {
            mesh.close();
            mesh = null;
        }
        if (hasPermit) {
            hasPermit = false;
            permits.release();
        }
    }

    /// Returns how many mesh peers and roster entries were rejected, by reason, with only the reasons that
    /// occurred. The count for [MeshRejectionReason#LIMIT] includes the readings that were left out because too
    /// many clusters have sidecars.
    public Map<String, Long> rejectionCounts() {
        var counts = new TreeMap<String, Long>();
        for (var reason : MeshRejectionReason.values()) {
            counts.put(reason.label(), meshRejections.total(reason));
        }
        for (var reason : RosterRejectionReason.values()) {
            counts.put(reason.label(), entries.rejections.total(reason));
        }
        counts.merge(MeshRejectionReason.LIMIT.label(), refusals.get(), Long::sum);
        counts.values().removeIf(count -> count == 0);
        return counts;
    }

    /// Reads the roster soon, unless that was requested already.
    private void requestRead() {
        if (readRequested.compareAndSet(false, true)) {
            try {
                executor.execute(() -> {
                    readRequested.set(false);
                    readSafely();
                });
            } catch (RejectedExecutionException _) {
                LOG.log(Level.DEBUG, "roster of {0}: not read, as the watcher is closed", cluster);
            }
        }
    }

    /// Reads the roster, and schedules the next reading while the cluster has sidecars. It logs exceptions, as one
    /// would silently end the periodic readings.
    private void readSafely() {
        if (closed) {
            return;
        }
        try {
            readRoster();
        } catch (RuntimeException e) {
            LOG.log(Level.ERROR, "roster of " + cluster + ": internal error while reading", e);
        }
        if (hasPermit) {
            nextRead.request();
        }
    }

    private void readRoster() {
        var members = Map.<String, String>of();
        boolean available = false;
        entries.applyKeys(target.keys());
        try {
            var current = connectionIfNeeded();
            if (current != null && current.isConnected()) {
                // Members are known even while the entry of one that just died cannot be read.
                members = current.presentMembers();
                available = true;
                lastReadNanos = ticker.nanos();
                readEntries(current, members);
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } catch (IOException e) {
            logMeshProblem(e);
        } catch (RuntimeException | TimeoutException e) {
            LOG.log(Level.DEBUG, "roster of " + cluster + ": not read", e);
        }
        connected = available;
        if (available) {
            lastPresentDirectors = entries.countPresent(members);
        }
        logPresence(available ? lastPresentDirectors : 0);
        var roster = new LastReadClusterRoster(
                cluster,
                available,
                available ? lastPresentDirectors : 0,
                lastPresentDirectors,
                entries.latest(members),
                lastReadNanos);
        if (!roster.equals(lastRoster)) {
            listener.accept(roster);
            lastRoster = roster;
        }
    }

    /// Logs a problem with the mesh, unless it is the same as at the last reading.
    private void logMeshProblem(IOException problem) {
        if (meshProblems.isNew(String.valueOf(problem.getMessage()))) {
            LOG.log(Level.WARNING, "roster of {0}: cannot connect to the mesh: {1}", cluster, problem.getMessage());
        }
    }

    /// Returns the connection, and opens it if needed. Returns null while the cluster has no sidecars, or
    /// while too many other clusters have some.
    private @Nullable RosterConnection connectionIfNeeded() throws IOException, InterruptedException {
        if (connection != null && connection.isConnected()) {
            ports.markSeen();
        }
        if (!ports.seenRecently()) {
            closeConnections();
            return null;
        }
        hasPermit = hasPermit || permits.tryAcquire();
        if (!hasPermit && !refused) {
            LOG.log(
                    Level.ERROR,
                    "roster of {0}: not read: too many clusters with sidecars (expected: at most {1} for each gateway);"
                            + " the gateway uses only its own health checks",
                    cluster,
                    CLUSTERS_MAX);
        }
        refused = !hasPermit;
        if (refused) {
            refusals.incrementAndGet();
            return null;
        }
        return openConnection();
    }

    private RosterConnection openConnection() throws IOException, InterruptedException {
        if (mesh == null && target.security() instanceof SidecarToSidecarEncryption.MutualTls(var keys)) {
            mesh = SidecarMeshNode.open(
                    new SidecarMeshNode.Options(
                            cluster.value(),
                            "gateway",
                            keys,
                            target.meshPeers(),
                            () -> target.keys().ofMesh()),
                    null,
                    meshRejections,
                    ticker);
            meshProblems.forget();
        }
        var current = connection == null ? new RosterConnection(target, mesh, ticker, this::requestRead) : connection;
        connection = current;
        current.reconcile(target);
        return current;
    }

    private void readEntries(RosterConnection from, Map<String, String> members)
            throws InterruptedException, TimeoutException {
        var readings = from.readEntries();
        long deadline = ticker.nanos() + READ_TIMEOUT.toNanos();
        for (var reading : readings.entrySet()) {
            try {
                var value = reading.getValue().get(Math.max(deadline - ticker.nanos(), 0), TimeUnit.NANOSECONDS);
                entries.update(reading.getKey(), value, members, ticker.nanos());
            } catch (ExecutionException e) {
                // The entry stays as it was, and ages.
                LOG.log(Level.DEBUG, "roster of " + cluster + ": entry of " + reading.getKey() + " not read", e);
            }
        }
    }

    private void logPresence(int members) {
        if (members == lastLoggedMembers) {
            return;
        }
        if (members > 0) {
            LOG.log(
                    Level.INFO,
                    "roster of {0}: {1} of {2} sidecars present",
                    cluster,
                    members,
                    target.directors().size());
        } else {
            LOG.log(
                    lastLoggedMembers < 0 ? Level.INFO : Level.WARNING,
                    "roster of {0}: not available{1}; the gateway uses only its own health checks",
                    cluster,
                    lastLoggedMembers < 0 ? " yet" : " any more");
        }
        lastLoggedMembers = members;
    }
}
