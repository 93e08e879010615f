package dev.usher.membership.mesh;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.Eventually;
import dev.usher.membership.protocol.EnrolledKeys;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

/// Changes of Directors and keys while the mesh runs.
class MeshChangeIT extends MeshTestCase {

    @Test
    void aMovedSidecarStaysReachableDuringTheChange() throws IOException {
        var one = sidecar("director-1");
        var two = sidecar("director-2");
        int oldPort = peers.getFirst().port();
        var moved = List.of(new SidecarMeshAddress("director-1", "127.0.0.1", freePort()), peers.getLast());
        try (var socket = connectToHazelcast(two.loopbackAddressOf("director-1"))) {
            two.updateDirectors(moved, UntrustedTlsPeer.LOOPBACK);
            assertThat(sendHello(two.loopbackAddressOf("director-1"), MEMBER_PORT))
                    .isEqualTo("mhello");

            one.updateDirectors(moved, UntrustedTlsPeer.LOOPBACK);
            assertThat(sendHello(two.loopbackAddressOf("director-1"), MEMBER_PORT))
                    .isEqualTo("mhello");
            UntrustedTlsPeer.connect(UntrustedTlsPeer.LOOPBACK, oldPort).close();
            UntrustedTlsPeer.connect(UntrustedTlsPeer.LOOPBACK, moved.getFirst().port())
                    .close();

            socket.getOutputStream().write('x');
            assertThat(socket.getInputStream().read())
                    .as("open connections stay open")
                    .isEqualTo('x');
        }
        assertThat(rejections.total(MeshRejectionReason.WRONG_NAME)).isZero();
    }

    @Test
    void addedDirectorsCanConnectAndRemovedOnesCannot() throws IOException {
        var one = sidecar("director-1");
        var two = sidecar("director-2");
        var before = peers;
        peers = List.of(before.getFirst(), new SidecarMeshAddress("director-3", "127.0.0.1", freePort()));
        var three = sidecar("director-3");

        one.updateDirectors(peers, UntrustedTlsPeer.LOOPBACK);

        assertThat(sendHello(one.loopbackAddressOf("director-3"), MEMBER_PORT)).isEqualTo("mhello");
        assertThat(sendHello(three.loopbackAddressOf("director-1"), MEMBER_PORT))
                .isEqualTo("mhello");
        try (var socket = UntrustedTlsPeer.connect(two.loopbackAddressOf("director-1"), MEMBER_PORT)) {
            assertThat(isClosedByPeer(socket)).isTrue();
        }
        assertThat(rejections.total(MeshRejectionReason.WRONG_NAME)).isPositive();
    }

    @Test
    void aReplacedKeyLosesItsConnectionsAndGetsNoNewOne() throws IOException {
        sidecar("director-1");
        var old = sidecar("director-2");
        var gateway = gateway();
        try (var fromOld = UntrustedTlsPeer.connect(old.loopbackAddressOf("director-1"), MEMBER_PORT);
                var toOld = UntrustedTlsPeer.connect(gateway.loopbackAddressOf("director-2"), CLIENT_PORT)) {
            for (var socket : List.of(fromOld, toOld)) {
                socket.getOutputStream().write('x');
                assertThat(socket.getInputStream().readNBytes(2)).hasSize(2);
            }

            enrolledKeys = new EnrolledKeys(Map.of("director-2", "sha256:00"));

            Eventually.holds("both are closed", LIMIT, () -> isClosedByPeer(fromOld) && isClosedByPeer(toOld));
        }
        try (var again = UntrustedTlsPeer.connect(old.loopbackAddressOf("director-1"), MEMBER_PORT)) {
            assertThat(isClosedByPeer(again)).isTrue();
        }
        Eventually.holds("it is counted", LIMIT, () -> rejections.total(MeshRejectionReason.REPLACED) > 0);
        assertThat(sendHello(gateway.loopbackAddressOf("director-1"), CLIENT_PORT))
                .isEqualTo("chello");
    }

    @Test
    void aGatewayReachesASidecarAtItsNewAddress() throws IOException {
        var gateway = gateway();
        peers = List.of(new SidecarMeshAddress("director-1", "127.0.0.1", freePort()), peers.getLast());
        sidecar("director-1");

        gateway.updateDirectors(peers, null);

        assertThat(sendHello(gateway.loopbackAddressOf("director-1"), CLIENT_PORT))
                .isEqualTo("chello");
    }

    @Test
    void oldAndNewKeysAcceptEachOtherByAlsoTrusted() throws IOException {
        var oldKeys = TestMeshAuthority.selfSigned("CN=cluster", "EC");
        var next = TestMeshAuthority.selfSigned("CN=cluster", "RSA");
        assertMutuallyAccepted(withAlsoTrusted(oldKeys, next.chain()), withAlsoTrusted(next, oldKeys.chain()));

        var other = new TestMeshAuthority();
        assertMutuallyAccepted(
                withAlsoTrusted(ca.director(cluster, "director-1"), List.of(other.certificate())),
                withAlsoTrusted(other.director(cluster, "director-2"), List.of(ca.certificate())));
    }

    private void assertMutuallyAccepted(MeshCredentials first, MeshCredentials second) throws IOException {
        choosePorts();
        try (var one = sidecar("director-1", first);
                var _ = new EchoServer(one.hazelcastAddress(), MEMBER_PORT, "m");
                var two = sidecar("director-2", second);
                var _ = new EchoServer(two.hazelcastAddress(), MEMBER_PORT, "m")) {
            connectToHazelcast(two.loopbackAddressOf("director-1")).close();
            connectToHazelcast(one.loopbackAddressOf("director-2")).close();
        }
        assertThat(rejections.total(MeshRejectionReason.UNTRUSTED)).isZero();
    }

    @Test
    void aRunningSidecarChangesItsKeys() throws IOException {
        var next = new TestMeshAuthority();
        var keys = next.director(cluster, "director-1");
        var one = sidecar("director-1");
        var two = sidecar("director-2");
        try (var socket = connectToHazelcast(two.loopbackAddressOf("director-1"))) {
            one.updateKeys(keys, List.of(keys));
            try (var rejected = UntrustedTlsPeer.connect(two.loopbackAddressOf("director-1"), MEMBER_PORT)) {
                assertThat(isClosedByPeer(rejected)).isTrue();
            }

            var otherKeys = next.director(cluster, "director-2");
            two.updateKeys(otherKeys, List.of(otherKeys));
            connectToHazelcast(two.loopbackAddressOf("director-1")).close();

            socket.getOutputStream().write('x');
            assertThat(socket.getInputStream().read())
                    .as("open connections stay open")
                    .isEqualTo('x');
        }
    }

    /// Retries: on a busy machine the first handshake of a process may take too long.
    private static Socket connectToHazelcast(InetAddress address) {
        var opened = new AtomicReference<Socket>();
        Eventually.holds("a connection through the mesh", LIMIT, () -> {
            try {
                var socket = UntrustedTlsPeer.connect(address, MEMBER_PORT);
                if (socket.getInputStream().read() == 'm') {
                    opened.set(socket);
                    return true;
                }
                socket.close();
            } catch (IOException _) {
                // Closed during the handshake; tried again.
            }
            return false;
        });
        return opened.get();
    }

    private static MeshCredentials withAlsoTrusted(MeshCredentials keys, List<X509Certificate> others) {
        return new MeshCredentials(keys.chain(), keys.key(), keys.caCertificate(), others);
    }
}
