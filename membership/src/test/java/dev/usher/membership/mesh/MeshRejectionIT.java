package dev.usher.membership.mesh;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.Eventually;
import dev.usher.foundation.time.FreePorts;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Peers that the mesh rejects, as a server and as a client.
class MeshRejectionIT extends MeshTestCase {

    private static final int ATTEMPTS_MAX = 10;

    // ---- Rejected when they connect to a sidecar.

    @Test
    void rejectsAPeerWithoutCertificate() throws IOException {
        assertClientRejected(new UntrustedTlsPeer(null, MeshTrafficType.MEMBER), MeshRejectionReason.NO_CERTIFICATE);
    }

    @Test
    void rejectsACertificateOfAnotherCa() throws IOException {
        var other = new TestMeshAuthority().director(cluster, "director-2");
        assertClientRejected(new UntrustedTlsPeer(other, MeshTrafficType.MEMBER), MeshRejectionReason.UNTRUSTED);
    }

    @Test
    void rejectsTheSameSubjectWithAnotherKey() throws IOException {
        var ownKeys = TestMeshAuthority.selfSigned("CN=cluster", "EC");
        var other = TestMeshAuthority.selfSigned("CN=cluster", "EC");
        assertClientRejected(
                new UntrustedTlsPeer(other, MeshTrafficType.MEMBER), MeshRejectionReason.UNTRUSTED, ownKeys);
    }

    @Test
    void rejectsAnExpiredCertificate() throws IOException {
        assertClientRejected(
                new UntrustedTlsPeer(director2Keys(PAST, PAST.plusSeconds(9)), MeshTrafficType.MEMBER),
                MeshRejectionReason.EXPIRED);
    }

    @Test
    void rejectsACertificateThatIsNotValidYet() throws IOException {
        assertClientRejected(
                new UntrustedTlsPeer(director2Keys(FUTURE, END), MeshTrafficType.MEMBER), MeshRejectionReason.EXPIRED);
    }

    @Test
    void rejectsTheSharedKeyInAnExpiredCertificate() throws IOException {
        var pair = TestMeshAuthority.keyPair("EC");
        var ownKeys = TestMeshAuthority.selfSigned("CN=cluster", pair, PAST, END);
        var expired = TestMeshAuthority.selfSigned("CN=cluster", pair, PAST, PAST.plusSeconds(9));
        assertClientRejected(
                new UntrustedTlsPeer(expired, MeshTrafficType.MEMBER), MeshRejectionReason.EXPIRED, ownKeys);
    }

    @Test
    void rejectsCertificatesOfOtherClusters() throws IOException {
        var other = ca.director("elsewhere", "director-2");
        assertClientRejected(new UntrustedTlsPeer(other, MeshTrafficType.MEMBER), MeshRejectionReason.WRONG_NAME);
        assertClientRejected(new UntrustedTlsPeer(other, MeshTrafficType.CLIENT), MeshRejectionReason.WRONG_NAME);
    }

    @Test
    void rejectsDirectorsThatAreNotConfigured() throws IOException {
        var other = ca.director(cluster, "director-9");
        assertClientRejected(new UntrustedTlsPeer(other, MeshTrafficType.MEMBER), MeshRejectionReason.WRONG_NAME);
        assertClientRejected(new UntrustedTlsPeer(other, MeshTrafficType.CLIENT), MeshRejectionReason.WRONG_NAME);
    }

    @Test
    void rejectsGatewaysAsMembers() throws IOException {
        var other = ca.gateway(cluster, "gateway-1");
        assertClientRejected(new UntrustedTlsPeer(other, MeshTrafficType.MEMBER), MeshRejectionReason.WRONG_NAME);
    }

    @Test
    void rejectsCertificatesWithoutMeshIdentity() throws IOException {
        assertClientRejected(
                new UntrustedTlsPeer(ca.issue(PAST, END), MeshTrafficType.CLIENT), MeshRejectionReason.WRONG_NAME);
    }

    @ParameterizedTest
    @ValueSource(strings = {"HZC", "GET / HTTP/1.1\r\n\r\n", "\0\0\0\0"})
    void rejectsPlaintext(String text) throws IOException {
        var one = sidecar("director-1");
        try (var socket = UntrustedTlsPeer.connect(
                UntrustedTlsPeer.LOOPBACK, peers.getFirst().port())) {
            socket.getOutputStream().write(text.getBytes(StandardCharsets.US_ASCII));

            assertThat(isClosedByPeer(socket)).isTrue();
        }
        awaitNoOpenSockets(one);
        assertThat(rejections.total(MeshRejectionReason.PLAINTEXT)).isEqualTo(1);
    }

    @Test
    void rejectsOtherAlpnProtocolsAndNone() throws IOException {
        var good = ca.director(cluster, "director-2");
        assertClientRejected(new UntrustedTlsPeer(good, "TLSv1.3", List.of("h2")), MeshRejectionReason.ALPN);
        assertClientRejected(new UntrustedTlsPeer(good, "TLSv1.3", List.of()), MeshRejectionReason.ALPN);
    }

    @Test
    void rejectsTls12() throws IOException {
        var good = ca.director(cluster, "director-2");
        assertClientRejected(
                new UntrustedTlsPeer(good, "TLSv1.2", List.of(MeshTrafficType.MEMBER.alpn())), MeshRejectionReason.TLS);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "\u0016", "\u0016\u0003\u0001\0"})
    void rejectsHandshakesNotFinishedInTime(String beginning) throws IOException {
        var one = sidecar("director-1");
        try (var socket = UntrustedTlsPeer.connect(
                UntrustedTlsPeer.LOOPBACK, peers.getFirst().port())) {
            socket.getOutputStream().write(beginning.getBytes(StandardCharsets.ISO_8859_1));

            assertThat(isClosedByPeer(socket)).isTrue();
        }
        awaitNoOpenSockets(one);
        assertThat(rejections.total(MeshRejectionReason.TIMEOUT)).isEqualTo(1);
    }

    @Test
    void aPortScanIsNotCountedAsRejected() throws IOException {
        var one = sidecar("director-1");

        UntrustedTlsPeer.connect(UntrustedTlsPeer.LOOPBACK, peers.getFirst().port())
                .close();

        awaitNoOpenSockets(one);
        assertThat(rejectionCount()).isZero();
    }

    /// New silent connections replace the displaced ones at once, so the handshake limit stays reached.
    @Test
    void silentConnectionsDoNotKeepSidecarsOut() throws Exception {
        sidecar("director-1");
        var port = peers.getFirst().port();
        var sidecar2 = new UntrustedTlsPeer(ca.director(cluster, "director-2"), MeshTrafficType.MEMBER);
        var silent = new ArrayDeque<Socket>();
        try {
            for (int number = 0; number < MeshTlsListener.HANDSHAKES_MAX; number++) {
                silent.add(UntrustedTlsPeer.connect(UntrustedTlsPeer.LOOPBACK, port));
            }
            for (int round = 0; round < 20; round++) {
                silent.add(UntrustedTlsPeer.connect(UntrustedTlsPeer.LOOPBACK, port));
                silent.add(UntrustedTlsPeer.connect(UntrustedTlsPeer.LOOPBACK, port));

                assertThat(sidecar2.sendHello(UntrustedTlsPeer.LOOPBACK, port)).isEqualTo("mhell");
            }
            Eventually.holds("the oldest is displaced", LIMIT, () -> rejections.total(MeshRejectionReason.LIMIT) > 0);
            assertThat(isClosedByPeer(silent.element())).isTrue();
        } finally {
            silent.forEach(MeshTunnel::close);
        }
    }

    // ---- Rejected when a sidecar connects to them.

    @Test
    void rejectsAServerWithACertificateOfAnotherCa() throws IOException {
        var other = new TestMeshAuthority().director(cluster, "director-1");
        assertServerRejected(new UntrustedTlsPeer(other, MeshTrafficType.MEMBER), MeshRejectionReason.UNTRUSTED);
    }

    @Test
    void rejectsAServerWithAnExpiredCertificate() throws IOException {
        var expired = ca.issue(PAST, PAST.plusSeconds(9), uri("director-1"));
        assertServerRejected(new UntrustedTlsPeer(expired, MeshTrafficType.MEMBER), MeshRejectionReason.EXPIRED);
    }

    @Test
    void rejectsAServerOfAnotherDirector() throws IOException {
        var other = ca.director(cluster, "director-2");
        assertServerRejected(new UntrustedTlsPeer(other, MeshTrafficType.MEMBER), MeshRejectionReason.WRONG_NAME);
    }

    @Test
    void rejectsAServerThatIsAGateway() throws IOException {
        var other = ca.gateway(cluster, "director-1");
        assertServerRejected(new UntrustedTlsPeer(other, MeshTrafficType.MEMBER), MeshRejectionReason.WRONG_NAME);
    }

    @Test
    void rejectsAServerWithoutAlpnProtocol() throws IOException {
        var good = ca.director(cluster, "director-1");
        assertServerRejected(new UntrustedTlsPeer(good, "TLSv1.3", List.of()), MeshRejectionReason.ALPN);
    }

    @Test
    void rejectsAServerWithTls12() throws IOException {
        var good = ca.director(cluster, "director-1");
        assertServerRejected(
                new UntrustedTlsPeer(good, "TLSv1.2", List.of(MeshTrafficType.MEMBER.alpn())),
                MeshRejectionReason.REFUSED_US);
    }

    @Test
    void rejectsAServerThatAnswersInPlaintext() throws IOException {
        assertServerRejected("HTTP/1.1 400 Bad Request\r\n\r\n", MeshRejectionReason.PLAINTEXT);
    }

    @Test
    void rejectsAServerThatNeverAnswers() throws IOException {
        assertServerRejected("", MeshRejectionReason.TIMEOUT);
    }

    @Test
    void countsRejectionsByThePeer() throws IOException {
        sidecar("director-1");
        var gateway = gateway(new TestMeshAuthority().gateway(cluster, "gateway-1"), ca.certificate());

        // When the peer's TCP reset overtakes its TLS alert, the reason is lost: try again until it arrives.
        Eventually.holds("the rejection by the peer is counted", LIMIT, () -> {
            assertThat(isConnected(gateway)).isFalse();
            return rejections.total(MeshRejectionReason.REFUSED_US) > 0;
        });
        Eventually.holds("the peer counts it", LIMIT, () -> rejections.total(MeshRejectionReason.UNTRUSTED) > 0);
    }

    private static boolean isConnected(SidecarMeshNode from) {
        try (var socket = UntrustedTlsPeer.connect(from.loopbackAddressOf("director-1"), CLIENT_PORT)) {
            return !isClosedByPeer(socket);
        } catch (IOException _) {
            return false;
        }
    }

    private void assertClientRejected(UntrustedTlsPeer peer, MeshRejectionReason reason) throws IOException {
        assertClientRejected(peer, reason, ca.director(cluster, "director-1"));
    }

    private void assertClientRejected(UntrustedTlsPeer peer, MeshRejectionReason reason, MeshCredentials ownKeys)
            throws IOException {
        FreePorts.awaitTcpClosed(peers.getFirst().port());
        try (var mesh = sidecar("director-1", ownKeys);
                var members = new EchoServer(mesh.hazelcastAddress(), MEMBER_PORT, "m");
                var clients = new EchoServer(mesh.hazelcastAddress(), CLIENT_PORT, "c")) {
            assertRejectedOnce(
                    reason,
                    () -> peer.sendHello(
                                    UntrustedTlsPeer.LOOPBACK, peers.getFirst().port())
                            .isEmpty());
            awaitNoOpenSockets(mesh);
            assertThat(members.openConnections() + clients.openConnections()).isZero();
        }
    }

    private void assertServerRejected(UntrustedTlsPeer peer, MeshRejectionReason reason) throws IOException {
        FreePorts.awaitTcpClosed(peers.getFirst().port());
        try (var listener = new ServerSocket(peers.getFirst().port(), 1, UntrustedTlsPeer.LOOPBACK)) {
            var outcome = peer.listen(listener);
            assertEgressRejects(reason);
            assertThat(outcome.join()).isNotNull();
        }
    }

    private void assertServerRejected(String answer, MeshRejectionReason reason) throws IOException {
        FreePorts.awaitTcpClosed(peers.getFirst().port());
        try (var listener = new ServerSocket(peers.getFirst().port(), 1, UntrustedTlsPeer.LOOPBACK)) {
            Thread.ofVirtual().start(() -> {
                while (!listener.isClosed()) {
                    try (var socket = listener.accept()) {
                        socket.getOutputStream().write(answer.getBytes(StandardCharsets.US_ASCII));
                        socket.getInputStream().transferTo(OutputStream.nullOutputStream());
                    } catch (IOException _) {
                        // Expected: the mesh closes the connection.
                    }
                }
            });
            assertEgressRejects(reason);
        }
    }

    private void assertEgressRejects(MeshRejectionReason reason) throws IOException {
        var mesh = sidecar("director-2", ca.director(cluster, "director-2"));
        closeables.add(mesh);
        assertRejectedOnce(reason, () -> {
            try (var socket = UntrustedTlsPeer.connect(mesh.loopbackAddressOf("director-1"), MEMBER_PORT)) {
                return isClosedByPeer(socket);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
        awaitNoOpenSockets(mesh);
    }

    /// Each attempt is closed and counted once. On a busy machine a handshake may time out; then the
    /// attempt is repeated.
    private void assertRejectedOnce(MeshRejectionReason reason, BooleanSupplier attempt) {
        for (int i = 0; i < ATTEMPTS_MAX; i++) {
            var allBefore = rejectionCount();
            var before = rejections.total(reason);
            var timeoutsBefore = rejections.total(MeshRejectionReason.TIMEOUT);

            assertThat(attempt.getAsBoolean()).isTrue();

            Eventually.holds("the rejection is counted", LIMIT, () -> rejectionCount() == allBefore + 1);
            if (rejections.total(reason) == before + 1) {
                return;
            }
            assertThat(rejections.total(MeshRejectionReason.TIMEOUT)).isEqualTo(timeoutsBefore + 1);
        }
        throw new AssertionError("no handshake in time, " + ATTEMPTS_MAX + " times");
    }

    private MeshCredentials director2Keys(Instant notBefore, Instant notAfter) {
        return ca.issue(notBefore, notAfter, uri("director-2"));
    }

    private String uri(String director) {
        return new MeshIdentity(cluster, MeshIdentity.Role.DIRECTOR, director).uri();
    }
}
