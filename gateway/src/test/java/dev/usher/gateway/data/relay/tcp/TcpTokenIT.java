package dev.usher.gateway.data.relay.tcp;

import static dev.usher.gateway.testkit.Sockets.connect;
import static dev.usher.gateway.testkit.Sockets.expect;
import static dev.usher.gateway.testkit.Sockets.expectReset;
import static dev.usher.gateway.testkit.Sockets.readToEnd;
import static dev.usher.gateway.testkit.Sockets.write;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.Ticker;
import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.core.model.RevokedToken;
import dev.usher.gateway.core.model.TokenName;
import dev.usher.gateway.core.snapshot.TokenDigestIndex;
import dev.usher.gateway.testkit.SocketDirector;
import dev.usher.gateway.testkit.TestGateway;
import dev.usher.gateway.testkit.TestGatewayOptions;
import java.io.IOException;
import java.net.SocketException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TcpTokenIT {
    private static final String CONNECT = "CONNECT anything:514 HTTP/1.1\r\nHost: anything\r\n";

    private final SocketDirector director = new SocketDirector("director-1");

    @AfterEach
    void closeDirector() {
        director.close();
    }

    @Test
    void theFirstLineIsCheckedAndNotRelayed() throws IOException {
        try (var gateway = gateway("token: first_line").start()) {
            try (var device = connect(gateway.port())) {
                write(device, "Bearer sesame\r\ndata");
            }

            assertThat(director.readNextConnection()).isEqualTo("data");
            assertThat(gateway.logEntry(0).token()).hasToString("branch");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "Bearer wrong, TOKEN_UNKNOWN",
        "Bearer old, TOKEN_EXPIRED",
        "'Bearer ', TOKEN_MISSING",
        "<13>a message, TOKEN_MISSING"
    })
    void anotherFirstLineIsRefused(String line, RejectionCause cause) throws IOException {
        try (var gateway =
                        gateway("token: first_line").token("former", "old", 1).start();
                var device = connect(gateway.port())) {
            write(device, line + "\n");

            expectReset(device);
            assertThat(gateway.logEntry(0).cause()).isEqualTo(cause);
            assertThat(gateway.directorState("director-1").requests()).isZero();
        }
    }

    @Test
    void anEndlessLineIsRefused() throws IOException {
        try (var gateway = gateway("token: first_line").start();
                var device = connect(gateway.port())) {
            write(device, "Bearer " + "x".repeat(9000));

            assertThat(gateway.logEntry(0).cause()).isEqualTo(RejectionCause.HEADER_TOO_LARGE);
        }
    }

    @Test
    void aLateTokenIsRefused() throws IOException {
        try (var gateway =
                        gateway("token: first_line, timeouts: {header: 200ms}").start();
                var _ = connect(gateway.port())) {
            assertThat(gateway.logEntry(0).cause()).isEqualTo(RejectionCause.HEADER_TIMEOUT);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"token: as_cluster", "token: required, framing: lf"})
    void connectIsAnsweredAndWhatFollowsIsRelayed(String settings) throws IOException {
        try (var gateway = gateway(settings).start();
                var device = connect(gateway.port())) {
            for (char next : (CONNECT + "proxy-authorization: bearer sesame\r\n\r").toCharArray()) {
                write(device, String.valueOf(next));
            }
            write(device, "\nearly\n");

            expect(device, "HTTP/1.1 200 Connection Established\r\n\r\n");
            device.shutdownOutput();
            assertThat(director.readNextConnection()).isEqualTo("early\n");
        }
    }

    @Test
    void aRefusedConnectGetsAStatusAndACode() throws IOException {
        try (var gateway = gateway("token: required").start()) {
            assertThat(responseTo(gateway, ""))
                    .startsWith("HTTP/1.1 407 Proxy Authentication Required\r\nProxy-Authenticate: Bearer\r\n")
                    .contains("token_missing");
            assertThat(responseTo(gateway, "Proxy-Authorization: Bearer a\r\nProxy-Authorization: Bearer sesame\r\n"))
                    .startsWith("HTTP/1.1 400 ");
            director.kill();
            assertThat(responseTo(gateway, "Proxy-Authorization: Bearer sesame\r\n"))
                    .startsWith("HTTP/1.1 503 ")
                    .contains("director_connect_failed", "\r\nRetry-After: ");
        }
    }

    private static String responseTo(TestGateway gateway, String fields) throws IOException {
        try (var device = connect(gateway.port())) {
            write(device, CONNECT + fields + "\r\n");
            return readToEnd(device);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void revokingEndsTheConnectionAndCountsIt(boolean inStore) throws IOException {
        try (var gateway = gateway("token: first_line").start();
                var device = connect(gateway.port())) {
            write(device, "Bearer sesame\nx");
            expect(director.accept(), "x");
            var usage = gateway.dataPlane().tokenUsage();
            var digests = usage.inFlightExchanges().join().keySet();
            var revoked = Map.of(digests.iterator().next(), new RevokedToken(new TokenName("old"), Map.of()));

            gateway.changeAccess(null, TokenDigestIndex.of(List.of(), inStore ? revoked : Map.of()));

            expectReset(device);
            assertThat(gateway.logEntry(0).cause()).isEqualTo(RejectionCause.TOKEN_REVOKED);
            assertThat(usage.takeCutExchanges(digests).join().values()).containsExactly(1);
            assertThat(usage.takeUsedTokens().join()).isEqualTo(digests);
        }
    }

    @Test
    void expiryEndsTheConnection() throws IOException {
        var options = gateway("token: first_line")
                .token("brief", "short", Ticker.system().epochMillis() + 1500);
        try (var gateway = options.start();
                var device = connect(gateway.port())) {
            write(device, "Bearer short\n");

            expectReset(device);
            assertThat(gateway.logEntry(0).cause()).isEqualTo(RejectionCause.TOKEN_EXPIRED);
        }
    }

    @Test
    void plainSyslogCannotUseAClusterThatRequiresTokens() throws IOException {
        try (var gateway = gateway("framing: lf").start()) {
            try (var device = connect(gateway.port())) {
                expectReset(device);
            } catch (SocketException _) {
                // The reset came before connecting had returned.
            }

            assertThat(gateway.logEntry(0).cause()).isEqualTo(RejectionCause.TOKEN_MISSING);
            assertThat(gateway.logEntry(0).detail()).contains("token: not_required");
        }
    }

    private TestGatewayOptions gateway(String settings) {
        return TestGatewayOptions.with()
                .directors(director)
                .listener("protocol: tcp, " + settings)
                .token("branch", "sesame", Long.MAX_VALUE);
    }
}
