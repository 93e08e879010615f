package dev.usher.gateway.data.server;

import static dev.usher.gateway.testkit.ConnectionFaults.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.core.exchange.AccessLogEntry;
import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.core.verdict.Finding;
import dev.usher.gateway.testkit.RawClient;
import dev.usher.gateway.testkit.RawHttp2Connection;
import dev.usher.gateway.testkit.StubDirector;
import dev.usher.gateway.testkit.TestCertificates;
import dev.usher.gateway.testkit.TestGateway;
import dev.usher.gateway.testkit.TestGatewayOptions;
import io.netty.handler.codec.http2.Http2Flags;
import io.netty.handler.codec.http2.Http2FrameTypes;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// What the log and the status say when the gateway closes a connection before its first request.
@Timeout(60)
class GatewayClosesIT {

    private static final String BEHIND_PROXY = "proxy_protocol: {accept_from: [127.0.0.1]}";

    private final TestCertificates authority = new TestCertificates();

    @TempDir
    private Path folder;

    @Test
    void aReloadDuringAHandshakeIsNotBlamedOnTheClient() throws IOException {
        try (var gateway = start("http, " + authority.listenerTls(folder))) {
            try (var client = beginHandshake(gateway)) {
                gateway.listener().close(Duration.ZERO);
                client.readToEnd();
            }

            assertRecordedOnce(gateway, RejectionCause.LISTENER_CHANGED);
            assertThat(measure(gateway)).isEmpty();
        }
    }

    @Test
    void aStopDuringAHandshakeIsNotBlamedOnTheClient() throws IOException {
        try (var gateway = start("http, " + authority.listenerTls(folder))) {
            try (var client = beginHandshake(gateway)) {
                gateway.dataPlane().closeIdleDownstream();
                client.readToEnd();
            }

            assertRecordedOnce(gateway, RejectionCause.SHUTTING_DOWN);
        }
    }

    @Test
    void aStopWaitsForTheHandshakeOfADeviceAndRecordsItsEnd() throws IOException {
        try (var gateway = start("tcp, " + authority.listenerTls(folder));
                var device = beginHandshake(gateway)) {
            assertThat(gateway.dataPlane().connectionsAwaitingFirstRequest().join())
                    .isOne();

            gateway.dataPlane().cutOpeningConnections().join();
            device.readToEnd();

            assertRecordedOnce(gateway, RejectionCause.SHUTTING_DOWN);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"http", "http, " + BEHIND_PROXY, "tcp, " + BEHIND_PROXY})
    void aReloadBeforeTheFirstByteIsRecorded(String listener) throws IOException {
        try (var gateway = start(listener)) {
            try (var client = RawClient.connect(gateway.port())) {
                awaitNewConnections(gateway, 1);
                gateway.listener().close(Duration.ZERO);
                assertThat(client.ended()).isTrue();
            }

            assertRecordedOnce(gateway, RejectionCause.LISTENER_CHANGED);
        }
    }

    @Test
    void aTimeoutOfTheConnectionDuringItsHandshakeCountsOnce() throws IOException {
        try (var gateway = start("http, " + authority.listenerTls(folder));
                var client = beginHandshake(gateway)) {
            gateway.passSilence(gateway.listener().settings().timeouts().untilEndOfHandshake());
            client.readToEnd();

            assertRecordedOnce(gateway, RejectionCause.IDLE_TIMEOUT);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"http", "tcp"})
    void slowHandshakesAreNotBlamedOnCertificates(String protocol) throws IOException {
        try (var gateway = start(protocol + ", timeouts: {handshake: 50ms}, " + authority.listenerTls(folder))) {
            for (int i = 0; i < 3; i++) {
                var hello = authority.clientHello();
                try (var client = RawClient.connect(gateway.port())) {
                    client.socket().getOutputStream().write(hello, 0, i * hello.length / 2);
                    client.readToEnd();
                }
                gateway.logEntry(i);
                measure(gateway);
            }

            assertThat(gateway.logEntries()).hasSize(3);
            assertThat(measure(gateway)).singleElement().satisfies(finding -> {
                assertThat(finding.subject().code()).isEqualTo("tls_handshake_failed");
                assertThat(finding.words().toString())
                        .contains("timeouts.handshake")
                        .doesNotContain("certificate");
            });
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void sendersThatTimeOutBeforeTheirFirstRequestAreAFinding(boolean servedBefore) throws IOException {
        try (var gateway = start("http")) {
            post(gateway, servedBefore ? 1 : 0);

            timeOutInTurn(gateway, "127.0.0.1", "127.0.0.1", "127.0.0.1");

            assertThat(measure(gateway)).singleElement().satisfies(finding -> {
                assertThat(finding.needsAttention()).isTrue();
                assertThat(finding.subject().code()).isEqualTo("idle_timeout");
                assertThat(finding.words().toString()).contains("timeouts.header");
            });
        }
    }

    @Test
    void aPortScanIsNoFinding() throws IOException {
        try (var gateway = start("http")) {
            timeOutInTurn(gateway, "127.0.0.2", "127.0.0.2", "127.0.0.3", "127.0.0.4", "127.0.0.5");

            assertThat(measure(gateway)).isEmpty();
        }
    }

    @Test
    void aScanOfATlsPortIsNoFinding() throws IOException {
        try (var gateway = start("http, timeouts: {handshake: 50ms}, " + authority.listenerTls(folder))) {
            for (int i = 0; i < 5; i++) {
                try (var scanner = RawClient.connectFrom("127.0.0." + (2 + i % 3), gateway.port())) {
                    assertThat(scanner.ended()).isTrue();
                }
                assertThat(measure(gateway)).isEmpty();
            }
        }
    }

    @Test
    void spareConnectionsBesideUsedOnesAreNoFinding() throws IOException {
        try (var gateway = start("http")) {
            post(gateway, 2);
            try (var agent = RawHttp2Connection.connect(gateway.port())) {
                assertThat(agent.request(1, "GET", "/", true).response(1).status())
                        .isEqualTo("200");
            }

            timeOutInTurn(gateway, "127.0.0.1", "127.0.0.1", "127.0.0.1");

            assertThat(measure(gateway)).isEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anUnusedHttp2ConnectionCountsUnlessItHasAcknowledgedTheSettings(boolean acknowledges) throws IOException {
        try (var gateway = start("http")) {
            post(gateway, 1);

            for (int i = 0; i < 3; i++) {
                try (var channel = RawHttp2Connection.connect(gateway.port())) {
                    if (acknowledges) {
                        channel.frame(Http2FrameTypes.SETTINGS, Http2Flags.ACK, 0, new byte[0]);
                    }
                    channel.frame(Http2FrameTypes.PING, 0, 0, new byte[8]).awaitFrame(Http2FrameTypes.PING);
                    gateway.passSilence(Duration.ofMinutes(1));
                    assertThat(channel.endsWithError(0)).isTrue();
                }
            }

            assertThat(measure(gateway)).hasSize(acknowledges ? 0 : 1);
        }
    }

    private static TestGateway start(String listener) {
        var gateway = TestGatewayOptions.with(StubDirector.answering("a"))
                .listener("protocol: " + listener)
                .start();
        gateway.reportDirectors();
        return gateway;
    }

    private RawClient beginHandshake(TestGateway gateway) throws IOException {
        var client = RawClient.connect(gateway.port());
        client.socket().getOutputStream().write(authority.clientHello());
        assertThat(client.read(1)).as("a handshake record").isEqualTo("\026");
        return client;
    }

    private static void post(TestGateway gateway, int connections) throws IOException {
        for (int i = 0; i < connections; i++) {
            try (var agent = RawClient.connect(gateway.port())) {
                assertThat(agent.post("/", "data").status()).isEqualTo(200);
            }
        }
    }

    /// Each of the silent connections ends in a step of its own.
    private static void timeOutInTurn(TestGateway gateway, String... sources) throws IOException {
        for (var source : sources) {
            try (var client = RawClient.connectFrom(source, gateway.port())) {
                awaitNewConnections(gateway, 1);
                gateway.passSilence(Duration.ofSeconds(10));
                assertThat(client.ended()).isTrue();
            }
            measure(gateway);
        }
    }

    private static void awaitNewConnections(TestGateway gateway, int count) {
        await(
                count + " new connections",
                () -> gateway.dataPlane().connectionsAwaitingFirstRequest().join() == count);
    }

    private static void assertRecordedOnce(TestGateway gateway, RejectionCause cause) {
        awaitNewConnections(gateway, 0);
        await(
                "the connection is gone",
                () -> gateway.dataPlane().downstreamConnections().join() == 0);
        assertThat(gateway.logEntries()).extracting(AccessLogEntry::cause).containsExactly(cause);
        assertThat(gateway.metrics().lines().filter(line -> line.matches("usher_refused_total.*} [1-9].*")))
                .singleElement()
                .asString()
                .matches(".*\"" + cause.code() + "\".*} 1(\\.0)?");
    }

    /// Ends a step, and returns the findings about refusals.
    private static List<Finding> measure(TestGateway gateway) {
        var overview = gateway.dataPlane().overview();
        overview.measureNow();
        return overview.findings().stream()
                .filter(each -> each.state() == Finding.State.REFUSING)
                .toList();
    }
}
