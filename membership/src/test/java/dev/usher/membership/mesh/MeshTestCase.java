package dev.usher.membership.mesh;

import dev.usher.foundation.time.Eventually;
import dev.usher.foundation.time.FreePorts;
import dev.usher.foundation.time.Ticker;
import dev.usher.membership.protocol.EnrolledKeys;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

/// Base class of mesh tests: opens sidecars and gateways of one cluster on loopback sockets, and closes
/// them after each test. *Confined to one thread.*
abstract class MeshTestCase {

    static final Ticker TICKER = Ticker.system();
    static final int MEMBER_PORT = MeshTrafficType.MEMBER.port();
    static final int CLIENT_PORT = MeshTrafficType.CLIENT.port();
    static final Duration LIMIT = Duration.ofSeconds(20);
    static final AtomicInteger CLUSTERS = new AtomicInteger();
    static final Instant PAST = Instant.parse("2020-01-01T00:00:00Z");
    static final Instant FUTURE = Instant.parse("2099-01-01T00:00:00Z");
    static final Instant END = Instant.parse("2100-01-01T00:00:00Z");

    final String cluster = "It_" + CLUSTERS.incrementAndGet();
    final TestMeshAuthority ca = new TestMeshAuthority();
    final List<AutoCloseable> closeables = new ArrayList<>();
    final MeshRejectionCounter rejections = new MeshRejectionCounter(cluster, TICKER);
    List<SidecarMeshAddress> peers = List.of();
    volatile EnrolledKeys enrolledKeys = EnrolledKeys.UNKNOWN;

    @BeforeEach
    void choosePorts() {
        peers = List.of(
                new SidecarMeshAddress("director-1", "127.0.0.1", freePort()),
                new SidecarMeshAddress("director-2", "127.0.0.1", freePort()));
    }

    @AfterEach
    void close() throws Exception {
        for (var each : closeables.reversed()) {
            each.close();
        }
    }

    final List<EchoServer> hazelcasts = new ArrayList<>();

    SidecarMeshNode sidecar(String director) throws IOException {
        var mesh = sidecar(director, ca.director(cluster, director));
        closeables.add(mesh);
        for (var letter : List.of("m", "c")) {
            var port = letter.equals("m") ? MEMBER_PORT : CLIENT_PORT;
            var hazelcast = new EchoServer(mesh.hazelcastAddress(), port, letter);
            hazelcasts.add(hazelcast);
            closeables.add(hazelcast);
        }
        return mesh;
    }

    SidecarMeshNode sidecar(String director, MeshCredentials keys) throws IOException {
        return SidecarMeshNode.open(
                new SidecarMeshNode.Options(cluster, director, keys, peers, () -> enrolledKeys),
                UntrustedTlsPeer.LOOPBACK,
                rejections,
                TICKER);
    }

    SidecarMeshNode gateway() throws IOException {
        return gateway(ca.gateway(cluster, "gateway-1"), ca.certificate());
    }

    SidecarMeshNode gateway(MeshCredentials own, X509Certificate trusted) throws IOException {
        var keys = new MeshCredentials(own.chain(), own.key(), trusted, List.of());
        var mesh = SidecarMeshNode.open(
                new SidecarMeshNode.Options(cluster, "gateway-1", keys, peers, () -> enrolledKeys),
                null,
                rejections,
                TICKER);
        closeables.add(mesh);
        return mesh;
    }

    long rejectionCount() {
        long all = 0;
        for (var reason : MeshRejectionReason.values()) {
            all += rejections.total(reason);
        }
        return all;
    }

    static String sendHello(InetAddress address, int port) throws IOException {
        try (var socket = UntrustedTlsPeer.connect(address, port)) {
            socket.getOutputStream().write("hello".getBytes(StandardCharsets.US_ASCII));
            return new String(socket.getInputStream().readNBytes(6), StandardCharsets.US_ASCII);
        }
    }

    /// Whether the peer closed the connection, gracefully or not.
    static boolean isClosedByPeer(Socket socket) {
        try {
            return socket.getInputStream().read() < 0;
        } catch (SocketTimeoutException _) {
            return false;
        } catch (IOException _) {
            return true;
        }
    }

    static void awaitNoOpenSockets(SidecarMeshNode... meshes) {
        for (var mesh : meshes) {
            Eventually.holds("no socket is open", LIMIT, () -> mesh.openSocketCount() == 0);
        }
    }

    static int freePort() {
        return FreePorts.reserveConsecutive(1);
    }
}
