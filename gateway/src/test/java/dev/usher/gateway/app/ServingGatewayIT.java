package dev.usher.gateway.app;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.address.HostAndPort;
import dev.usher.foundation.time.Eventually;
import dev.usher.gateway.testkit.GatewayProcess;
import dev.usher.gateway.testkit.LocalPorts;
import dev.usher.gateway.testkit.StubPeerGateway;
import dev.usher.gateway.testkit.TestCertificates;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import javax.net.ServerSocketFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("quick")
class ServingGatewayIT {

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aPeerServesForAsLongAsItIsReady(boolean tls, @TempDir Path folder) throws IOException {
        var certificates = new TestCertificates();
        var context = certificates.serverContext(certificates.issue(folder, "peer", "another-name"));
        try (var peer =
                new StubPeerGateway(tls ? context.getServerSocketFactory() : ServerSocketFactory.getDefault())) {
            var serving = at(peer.port());
            Eventually.holds("the peer counts", Duration.ofMinutes(1), serving::exists);
            assertThat(serving.exists()).isTrue();

            peer.answerWith("HTTP/1.1 503 Service Unavailable\r\n\r\nnot ready\n");

            assertThat(serving.exists()).isFalse();
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "HTTP/1.1 503 Service Unavailable\r\n\r\nno healthy upstream",
                "HTTP/1.1 200 OK\r\n\r\n<h1>Back soon</h1>\n",
                "HTTP/1.1 302 Found\r\nLocation: /login\r\n\r\n",
                "SSH-2.0-OpenSSH\r\n"
            })
    void theAnswerOfAnotherProgramDoesNotCount(String answer) throws IOException {
        try (var peer = new StubPeerGateway(ServerSocketFactory.getDefault())) {
            peer.answerWith(answer);

            assertThat(at(peer.port()).exists()).isFalse();
        }
    }

    @Test
    void anAddressThatOnlyAcceptsDoesNotCount() throws IOException {
        try (var silent = new ServerSocket(0, 10, InetAddress.getLoopbackAddress())) {
            assertThat(at(silent.getLocalPort()).exists()).isFalse();
        }
    }

    @Test
    @Tag("soak")
    @Tag("upgrades")
    void theAnswerOfARealGatewayCounts(@TempDir Path folder) {
        var ports = new LocalPorts();
        var yaml = """
        listeners: [{name: agents, address: "127.0.0.1:0", target: {cluster: logs}}]
        clusters: [{name: logs, directors: ["127.0.0.1:%d"]}]
        """.formatted(ports.findFree());

        try (var gateway =
                GatewayProcess.start(folder, ports, "{ready_delay: 0s}", yaml).awaitReady()) {
            var serving = at(URI.create(gateway.adminApi().url()).getPort());

            assertThat(serving.exists()).isTrue();
        }
    }

    private static ServingGateway at(int port) {
        return new ServingGateway(null, new WarmUpPeer(new HostAndPort("127.0.0.1", port)));
    }
}
