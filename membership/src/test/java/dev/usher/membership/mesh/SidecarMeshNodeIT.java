package dev.usher.membership.mesh;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.usher.foundation.time.Eventually;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.text.MessageFormat;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.logging.Logger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/// Forwarding through the mesh, and how tunnels and nodes close.
@Isolated("asserts that closed ports are free at once, which the start of a process delays")
class SidecarMeshNodeIT extends MeshTestCase {

    @Test
    void sidecarsReachTheMemberPortAndGatewaysTheClientPort() throws IOException {
        sidecar("director-1");
        var other = sidecar("director-2");
        var gateway = gateway();

        assertThat(sendHello(other.loopbackAddressOf("director-1"), MEMBER_PORT))
                .isEqualTo("mhello");
        assertThat(sendHello(gateway.loopbackAddressOf("director-1"), CLIENT_PORT))
                .isEqualTo("chello");
        assertThat(sendHello(gateway.loopbackAddressOf("director-2"), CLIENT_PORT))
                .isEqualTo("chello");
    }

    @Test
    void meshHostNamesResolveToLoopbackAddresses() throws IOException {
        var one = sidecar("director-1");
        assertThat(InetAddress.getByName(MeshHostResolver.hostName(cluster, "director-1")))
                .isEqualTo(one.hazelcastAddress());
        assertThat(InetAddress.getByName(MeshHostResolver.hostName(cluster, "director-2")))
                .isEqualTo(one.loopbackAddressOf("director-2"));
        assertThat(one.hazelcastAddress().isLoopbackAddress()).isTrue();

        assertThatThrownBy(() -> InetAddress.getByName(MeshHostResolver.hostName(cluster, "director-3")))
                .hasMessageContaining("mesh.usher.invalid");
        assertThat(InetAddress.getByName("localhost").isLoopbackAddress()).isTrue();
    }

    @Test
    void sidecarsWithSharedEcOrRsaKeysConnect() throws IOException {
        for (var algorithm : List.of("EC", "RSA")) {
            var keys = TestMeshAuthority.selfSigned("CN=cluster", algorithm);
            try (var one = sidecar("director-1", keys);
                    var _ = new EchoServer(one.hazelcastAddress(), MEMBER_PORT, "m");
                    var two = sidecar("director-2", keys)) {
                assertThat(sendHello(two.loopbackAddressOf("director-1"), MEMBER_PORT))
                        .isEqualTo("mhello");
            }
        }
        assertThat(rejectionCount()).isZero();
    }

    @Test
    void eightMegabytesArriveUnchanged() throws Exception {
        sidecar("director-1");
        var address = sidecar("director-2").loopbackAddressOf("director-1");
        var sent = new byte[8 << 20];
        new Random(7).nextBytes(sent);

        try (var socket = UntrustedTlsPeer.connect(address, MEMBER_PORT)) {
            var writer = Thread.ofVirtual().start(() -> {
                try {
                    socket.getOutputStream().write(sent);
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            });
            assertThat(socket.getInputStream().read()).isEqualTo('m');
            assertThat(socket.getInputStream().readNBytes(sent.length)).isEqualTo(sent);
            writer.join();
        }
    }

    @Test
    void bothSocketsCloseWhenHazelcastDies() throws IOException {
        var one = sidecar("director-1");
        var two = sidecar("director-2");
        var hazelcast = hazelcasts.getFirst();
        try (var socket = UntrustedTlsPeer.connect(two.loopbackAddressOf("director-1"), MEMBER_PORT)) {
            assertThat(socket.getInputStream().read()).isEqualTo('m');

            hazelcast.closeConnections();

            assertThat(isClosedByPeer(socket)).isTrue();
        }
        awaitNoOpenSockets(one, two);
    }

    @Test
    void bothSocketsCloseWhenTheClientDisconnects() throws IOException {
        var one = sidecar("director-1");
        var two = sidecar("director-2");
        var socket = UntrustedTlsPeer.connect(two.loopbackAddressOf("director-1"), MEMBER_PORT);
        assertThat(socket.getInputStream().read()).isEqualTo('m');
        assertThat(hazelcasts.getFirst().openConnections()).isEqualTo(1);

        socket.close();

        awaitNoOpenSockets(one, two);
        Eventually.holds(
                "Hazelcast's side is closed", LIMIT, () -> hazelcasts.getFirst().openConnections() == 0);
    }

    @Test
    void aHalfCloseClosesTheWholeTunnel() throws IOException {
        var one = sidecar("director-1");
        var two = sidecar("director-2");
        try (var socket = UntrustedTlsPeer.connect(two.loopbackAddressOf("director-1"), MEMBER_PORT)) {
            assertThat(socket.getInputStream().read()).isEqualTo('m');

            socket.shutdownOutput();

            assertThat(isClosedByPeer(socket)).isTrue();
            awaitNoOpenSockets(one, two);
        }
    }

    @Test
    void aConnectionToAnUnreachablePeerIsClosedAtOnce() throws IOException {
        var two = sidecar("director-2");

        try (var socket = UntrustedTlsPeer.connect(two.loopbackAddressOf("director-1"), MEMBER_PORT)) {
            assertThat(isClosedByPeer(socket)).isTrue();
        }
        assertThat(rejectionCount()).isZero();
    }

    @Test
    void closingAMeshNodeClosesItsSocketsAndListeners() throws Exception {
        var one = sidecar("director-1");
        var two = sidecar("director-2");
        var socket = UntrustedTlsPeer.connect(two.loopbackAddressOf("director-1"), MEMBER_PORT);
        assertThat(socket.getInputStream().read()).isEqualTo('m');
        var address = two.loopbackAddressOf("director-1");

        two.close();

        assertThat(isClosedByPeer(socket)).isTrue();
        awaitNoOpenSockets(one);
        assertThatThrownBy(() -> new Socket(address, MEMBER_PORT)).isInstanceOf(IOException.class);
    }

    @Test
    void thePortIsFreeAsSoonAsTheMeshNodeIsClosed() throws IOException {
        for (int round = 0; round < 20; round++) {
            try (var mesh = sidecar("director-1", ca.director(cluster, "director-1"))) {
                UntrustedTlsPeer.connect(
                                UntrustedTlsPeer.LOOPBACK, peers.getFirst().port())
                        .close();
                assertThat(mesh.hazelcastAddress().isLoopbackAddress()).isTrue();
            }
        }
    }

    @Test
    void openingASidecarFailsWhenItsPortIsTaken() throws IOException {
        try (var _ = new ServerSocket(peers.getFirst().port(), 1, UntrustedTlsPeer.LOOPBACK)) {
            assertThatThrownBy(() -> sidecar("director-1")).isInstanceOf(BindException.class);
        }
    }

    @Test
    void twoGatewaysInOneProcessUseSeparateAddresses() throws IOException {
        var first = gateway();
        var second = gateway();

        assertThat(second.loopbackAddressOf("director-1")).isNotEqualTo(first.loopbackAddressOf("director-1"));
    }

    @Test
    void theWarningSaysWhetherTheCertificateHasExpiredOrWillExpire() throws IOException {
        var logger = Logger.getLogger(SidecarMeshNode.class.getName());
        var warnings = new ArrayList<String>();
        logger.setFilter(record -> warnings.add(MessageFormat.format(record.getMessage(), record.getParameters())));
        try {
            for (var end : List.of(PAST.plusSeconds(9), Instant.now().plusSeconds(99))) {
                sidecar("director-1", ca.issue(PAST, end, "usher://x/director/director-1"))
                        .close();
            }
            // With a third of six days left, there is nothing to warn of.
            var start = Instant.now().minus(Duration.ofDays(4));
            sidecar("director-1", ca.issue(start, start.plus(Duration.ofDays(6)), "usher://x/director/director-1"))
                    .close();
        } finally {
            logger.setFilter(null);
        }

        assertThat(warnings).hasSize(2);
        assertThat(warnings.getFirst())
                .matches("mesh of \\S+: this node's certificate expired at \\S+; peers reject it");
        assertThat(warnings.getLast())
                .matches("mesh of \\S+: this node's certificate expires at \\S+; peers will reject it .*");
    }
}
