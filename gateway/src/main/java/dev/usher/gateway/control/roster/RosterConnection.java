package dev.usher.gateway.control.roster;

import dev.usher.foundation.time.Ticker;
import dev.usher.gateway.core.model.DirectorName;
import dev.usher.membership.discovery.SeparationCounter;
import dev.usher.membership.discovery.SidecarFinder;
import dev.usher.membership.mesh.SidecarMeshNode;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/// Keeps a Hazelcast client connected to the sidecars of one cluster, or to their largest part if they are split.
///
/// A client stays with the members that it has, so it is replaced when searches keep finding more of them.
/// *Confined to the watcher's thread; a search runs on another, and sets two thread-safe fields.*
final class RosterConnection implements AutoCloseable {

    private static final System.Logger LOG = System.getLogger(HazelcastRosterWatcher.class.getName());
    private static final Duration SEARCH_INTERVAL = Duration.ofSeconds(5);

    /// How many searches in a row must find a larger part of a split cluster before the client is replaced. They
    /// take at least 10 s, in which most splits end by a merge.
    private static final int SEARCHES_BEFORE_REPLACEMENT = 3;

    /// Whether this run only trains the JVM's start-up cache, and so opens no client. That keeps Hazelcast out of
    /// the cache, where it would take the memory of gateways without sidecars too.
    private static final boolean TRAINING = Boolean.getBoolean("usher.training");

    private final @Nullable SidecarMeshNode mesh;
    private final Ticker ticker;
    private final Runnable onEvent;
    private final AtomicBoolean searching = new AtomicBoolean();
    private final SeparationCounter separation = new SeparationCounter(SEARCHES_BEFORE_REPLACEMENT);

    /// The Directors of the largest Hazelcast cluster that a search has found, until [#reconcile] has seen it.
    private final AtomicReference<Set<String>> largestPart = new AtomicReference<>(Set.of());

    private @Nullable RosterClient client;
    private RosterWatchTarget target;
    private SidecarFinder finder;
    private long nextSearchNanos;

    /// Creates an instance without a client; [#reconcile] opens it.
    ///
    /// @param mesh the mesh node through which the sidecars are reached, or null in a cluster without TLS
    /// @param onEvent called on any thread when there may be something new to read
    RosterConnection(RosterWatchTarget target, @Nullable SidecarMeshNode mesh, Ticker ticker, Runnable onEvent) {
        this.target = target;
        this.mesh = mesh;
        this.ticker = ticker;
        this.onEvent = onEvent;
        this.finder = new SidecarFinder(target.cluster().value(), target.sidecars(), mesh, ticker);
        this.nextSearchNanos = ticker.nanos();
    }

    /// Opens a client, or replaces one that cannot reach the sidecars of `next`. Called before each reading.
    void reconcile(RosterWatchTarget next) throws InterruptedException {
        if (TRAINING) {
            return;
        }
        if (!next.sidecars().equals(target.sidecars())) {
            finder = new SidecarFinder(next.cluster().value(), next.sidecars(), mesh, ticker);
        }
        target = next;
        replaceClientOfSmallerPart();
        if (client == null || !client.canReach(target)) {
            openClient(Set.of());
        }
        searchIfDue();
    }

    private void replaceClientOfSmallerPart() throws InterruptedException {
        var part = largestPart.getAndSet(Set.of());
        if (part.isEmpty()) {
            return;
        }
        if (client == null || part.size() <= client.presentMembers(target).size()) {
            separation.reset();
        } else if (separation.count()) {
            var directors = new TreeSet<>(part);
            LOG.log(
                    Level.INFO,
                    "roster of {0}: connecting to the larger part of the cluster: {1}",
                    target.cluster(),
                    directors);
            openClient(directors);
        }
    }

    /// Opens a client in place of the present one, if there is any.
    ///
    /// @param preferred the Directors whose sidecars the client tries first
    private void openClient(Set<String> preferred) throws InterruptedException {
        close();
        client = new RosterClient(target, preferred, onEvent);
    }

    /// Starts a search in the background, if one is due. It asks the absent sidecars which members they have.
    private void searchIfDue() {
        if (ticker.nanos() - nextSearchNanos < 0) {
            return;
        }
        nextSearchNanos = ticker.nanos() + SEARCH_INTERVAL.toNanos();
        var asked = new HashSet<>(finder.directors());
        asked.removeAll(presentMembers().values());
        var currentFinder = finder;
        if (asked.isEmpty()) {
            separation.reset();
        } else if (searching.compareAndSet(false, true)) {
            Thread.ofVirtual().name("roster-search").start(() -> search(currentFinder, asked));
        }
    }

    private void search(SidecarFinder currentFinder, Set<String> asked) {
        try {
            var parts = currentFinder.findParts(asked::contains);
            if (!parts.isEmpty()) {
                largestPart.set(Collections.max(parts, Comparator.comparingInt(Set::size)));
                onEvent.run();
            }
        } finally {
            searching.set(false);
        }
    }

    boolean isConnected() {
        return client != null && client.isConnected();
    }

    /// The Director of each present member, by the member's id.
    Map<String, String> presentMembers() {
        return client == null ? Map.of() : client.presentMembers(target);
    }

    /// Starts to read each Director's value. The result is empty while the client is not connected.
    Map<DirectorName, CompletableFuture<byte[]>> readEntries() {
        var readings = new HashMap<DirectorName, CompletableFuture<byte[]>>();
        if (client != null && client.isConnected()) {
            for (var director : target.directors()) {
                readings.put(director, client.read(director));
            }
        }
        return readings;
    }

    @Override
    public void close() {
        if (client != null) {
            client.close();
            client = null;
        }
    }
}
