package dev.usher.membership.discovery;

import dev.usher.foundation.address.HostLookup;
import dev.usher.foundation.address.HostSockets;
import dev.usher.foundation.time.Ticker;
import dev.usher.membership.mesh.SidecarMeshAddress;
import dev.usher.membership.mesh.SidecarMeshNode;
import dev.usher.membership.protocol.RosterConstants;
import dev.usher.membership.protocol.RosterProtocol;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionService;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Asks sidecars of one cluster for the members that they see. *Immutable.*
public final class SidecarFinder {

    private static final Logger LOG = System.getLogger(SidecarFinder.class.getName());
    private static final Duration SEARCH_MAX = Duration.ofSeconds(3);

    /// How long a search waits for further answers after the first one, so that a sidecar that hangs does not delay
    /// a join.
    private static final Duration LATER_ANSWERS_MAX = Duration.ofMillis(500);

    private static final Duration CONNECT_TIMEOUT = Duration.ofMillis(1_500);

    /// How many sidecars are asked at the same time. With TLS each question costs both sides a handshake. If all
    /// sidecars of a large cluster ask all others at once, few handshakes end in time, and heartbeats wait behind
    /// them.
    private static final int OPEN_QUESTIONS_MAX = 4;

    private final String cluster;
    private final Map<String, Peer> peers;
    private final @Nullable SidecarMeshNode mesh;
    private final Ticker ticker;

    private record Peer(SidecarMeshAddress address, HostLookup lookup) {}

    /// Creates a finder for the given sidecars.
    ///
    /// @param mesh the mesh node through which they are reached, or null in a cluster without TLS
    public SidecarFinder(
            String cluster, List<SidecarMeshAddress> sidecars, @Nullable SidecarMeshNode mesh, Ticker ticker) {
        this.cluster = cluster;
        this.peers = sidecars.stream()
                .collect(Collectors.toUnmodifiableMap(
                        SidecarMeshAddress::name, each -> new Peer(each, HostLookup.of(each.address()))));
        this.mesh = mesh;
        this.ticker = ticker;
    }

    /// The names of the cluster's Directors.
    public Set<String> directors() {
        return peers.keySet();
    }

    /// Asks sidecars for their Hazelcast members, and returns the configured Directors among them, including those
    /// of the asked sidecars. It blocks for at most 3 s.
    ///
    /// @param isAsked says by a Director's name whether its sidecar is asked
    public Set<String> find(Predicate<String> isAsked) {
        return findParts(isAsked).stream().flatMap(Set::stream).collect(Collectors.toSet());
    }

    /// Searches like [#find], but returns one set of Directors for each Hazelcast cluster. A split cluster has
    /// several.
    public Set<Set<String>> findParts(Predicate<String> isAsked) {
        var asked = peers.values().stream()
                .filter(peer -> isAsked.test(peer.address.name()))
                .collect(Collectors.toCollection(ArrayList::new));
        // Ask in random order, so that sidecars that hang do not hide the same others from each search.
        Collections.shuffle(asked);
        var threads = Executors.newVirtualThreadPerTaskExecutor();
        try {
            return askInTurn(asked, new ExecutorCompletionService<>(threads));
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return Set.of();
        } catch (ExecutionException e) {
            throw new IllegalStateException(e.getCause());
        } finally {
            // The interrupt closes the socket on which a virtual thread waits.
            threads.shutdownNow();
        }
    }

    /// Asks the `waiting` sidecars, a few at a time, and returns their distinct member lists. A sidecar that an
    /// earlier answer has listed is not asked.
    private Set<Set<String>> askInTurn(List<Peer> waiting, CompletionService<List<String>> answers)
            throws InterruptedException, ExecutionException {
        var found = new HashSet<Set<String>>();
        long deadline = ticker.nanos() + SEARCH_MAX.toNanos();
        int open = 0;
        while (open > 0 || !waiting.isEmpty()) {
            for (; open < OPEN_QUESTIONS_MAX && !waiting.isEmpty(); open++) {
                var peer = waiting.removeLast();
                answers.submit(() -> ask(peer));
            }
            var answer = answers.poll(deadline - ticker.nanos(), TimeUnit.NANOSECONDS);
            if (answer == null) {
                break;
            }
            open--;
            answer.get().forEach(director -> waiting.remove(peers.get(director)));
            if (!answer.get().isEmpty() && found.add(Set.copyOf(answer.get()))) {
                long now = ticker.nanos();
                deadline = now + Math.min(deadline - now, LATER_ANSWERS_MAX.toNanos());
            }
        }
        return found;
    }

    private List<String> ask(Peer peer) {
        try {
            return members(peer).stream()
                    .map(attributes -> attributes.getOrDefault(RosterConstants.ATTRIBUTE_DIRECTOR, ""))
                    .filter(peers::containsKey)
                    .toList();
        } catch (IOException e) {
            LOG.log(Level.DEBUG, "cluster {0}: no answer from {1}: {2}", cluster, peer.address.name(), e.getMessage());
        }
        return List.of();
    }

    private List<Map<String, String>> members(Peer peer) throws IOException {
        var hazelcastClusterName = RosterProtocol.hazelcastClusterName(cluster);
        if (mesh != null) {
            return mesh.callAsClient(
                    peer.address.name(), socket -> HazelcastMemberListCall.send(socket, hazelcastClusterName));
        }
        int port = RosterConstants.clientPort(peer.address.port());
        try (var socket = HostSockets.connect(peer.lookup, port, CONNECT_TIMEOUT, Socket::new)) {
            return HazelcastMemberListCall.send(socket, hazelcastClusterName);
        }
    }
}
