package dev.usher.gateway.data.relay.tcp;

import static dev.usher.gateway.testkit.Sockets.connect;
import static dev.usher.gateway.testkit.Sockets.connectFrom;
import static dev.usher.gateway.testkit.Sockets.expect;
import static dev.usher.gateway.testkit.Sockets.expectReset;
import static dev.usher.gateway.testkit.Sockets.write;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.core.exchange.AccessLogEntry;
import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.core.snapshot.ListenerPolicy;
import dev.usher.gateway.data.relay.device.ProxyHeaderWriter;
import dev.usher.gateway.testkit.SampleExchanges;
import dev.usher.gateway.testkit.SocketDirector;
import dev.usher.gateway.testkit.Sockets;
import dev.usher.gateway.testkit.TestGateway;
import dev.usher.gateway.testkit.TestGatewayOptions;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProxyProtocolIT {
    private static final String FROM_OFFICE = "PROXY TCP4 192.0.2.1 198.51.100.1 4000 514\r\n";

    private final SocketDirector director = new SocketDirector("director-1");

    @AfterEach
    void closeDirector() {
        director.close();
    }

    @Test
    void theForwardedAddressIsJudgedLoggedAndPassedOn() throws IOException {
        try (var gateway = gateway(", send: v2}").clusterAllowList("192.0.2.1").start()) {
            try (var proxy = connect(gateway.port())) {
                write(proxy, FROM_OFFICE + "data");
            }
            assertThat(director.readNextConnection())
                    .isEqualTo(ProxyHeaderWriter.SIGNATURE + "\41\21\0\14\300\0\2\1\306\63\144\1\17\240\2\2data");
            assertThat(gateway.logEntry(0).source()).hasToString("192.0.2.1");
            assertThat(gateway.logEntry(0).peer()).hasToString("127.0.0.1");

            assertThat(refusal(gateway, "127.0.0.1", FROM_OFFICE.replace(".2.1", ".2.2"))
                            .cause())
                    .isEqualTo(RejectionCause.ACL_DENIED);
            assertThat(refusal(gateway, "127.0.0.1", "PROXY UNKNOWN\r\ndata").cause())
                    .as("the proxy itself is not on the allow-list")
                    .isEqualTo(RejectionCause.ACL_DENIED);
        }
    }

    @Test
    void aHeaderMayComeWithTheFirstDataButMustNotStall() throws IOException {
        try (var gateway = gateway("}, timeouts: {header: 200ms}").start()) {
            try (var quiet = connect(gateway.port())) {
                assertThat(refusal(gateway, "127.0.0.1", "PROXY TCP4").cause())
                        .isEqualTo(RejectionCause.HEADER_TIMEOUT);

                write(quiet, FROM_OFFICE + "late");
            }

            assertThat(director.readNextConnection()).isEqualTo("late");
        }
    }

    @Test
    void aProxyThatStaysSilentHasTheIdleTimeout() throws IOException {
        try (var gateway = gateway("}, timeouts: {idle: 100ms}").start();
                var _ = connect(gateway.port())) {
            assertThat(gateway.logEntry(0).cause()).isEqualTo(RejectionCause.IDLE_TIMEOUT);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "framing: none, 192.0.2.1",
        "framing: lf, 192.0.2.1",
        "framing: lf, 127.0.0.1",
        "token: first_line, 127.0.0.1"
    })
    void theProxysOwnChecksAreNotLogged(String setting, String allowed) throws IOException {
        try (var gateway = gateway("}, " + setting).clusterAllowList(allowed).start()) {
            for (var header : List.of(
                    "",
                    ProxyHeaderWriter.SIGNATURE + "\40\0\0\0",
                    "PROXY UNKNOWN\r\n",
                    "PROXY TCP4 127.0.0.1 127.0.0.1 1 2\r\n")) {
                try (var check = connect(gateway.port())) {
                    write(check, header);
                    check.shutdownOutput();
                    assertThat(Sockets.readToEnd(check)).isEmpty();
                }
            }

            assertThat(gateway.logEntries()).isEmpty();
        }
    }

    @Test
    void anAllowedProxyHearsADirectorThatSpeaksFirst() throws IOException {
        try (var gateway = gateway("}, timeouts: {header: 5m}").start();
                var proxy = connect(gateway.port())) {
            write(proxy, "PROXY UNKNOWN\r\n");
            try (var connection = director.accept()) {
                write(connection, "hello");

                expect(proxy, "hello");
            }
        }
    }

    @Test
    void missingMalformedOversizedAndTruncatedHeadersAreRefused() throws IOException {
        try (var gateway = gateway("}").start()) {
            assertThat(refusal(gateway, "127.0.0.1", "<13>no header\n").detail())
                    .startsWith("PROXY header: missing");
            assertThat(refusal(gateway, "127.0.0.1", "PROXY TCP4 a b c d\r\n").detail())
                    .startsWith("PROXY header: malformed");
            assertThat(refusal(gateway, "127.0.0.1", ProxyHeaderWriter.SIGNATURE + "\41\21\377\377")
                            .cause())
                    .isEqualTo(RejectionCause.HEADER_TOO_LARGE);
            try (var truncated = connect(gateway.port())) {
                write(truncated, "PROXY TCP4");
            }
            assertThat(gateway.logEntry(3).detail()).isEqualTo("PROXY header: the connection ended within it");
            assertThat(gateway.directorState("director-1").requests()).isZero();
        }
    }

    @Test
    void othersConnectDirectlyAndCannotSendAHeader() throws IOException {
        try (var gateway = gateway("}, framing: lf").start()) {
            var spoofed = refusal(gateway, "127.0.0.2", FROM_OFFICE + "<13>forged\n");
            assertThat(spoofed.cause()).isEqualTo(RejectionCause.ACL_DENIED);
            assertThat(spoofed.source()).hasToString("127.0.0.2");
            assertThat(spoofed.detail()).contains("not in proxy_protocol.accept_from");

            try (var device = connectFrom("127.0.0.2", gateway.port())) {
                write(device, "PROX");
            }
            assertThat(director.readNextConnection()).isEqualTo("PROX\n");
        }
    }

    @Test
    void theLimitForEachSourceAppliesToForwardedAddresses() throws IOException {
        try (var gateway = gateway("}, limits: {connections_per_source: 1}").start();
                var one = connect(gateway.port());
                var other = connect(gateway.port())) {
            write(one, FROM_OFFICE + "1");
            expect(director.accept(), "1");
            write(other, FROM_OFFICE.replace(".2.1", ".2.2") + "2");
            expect(director.accept(), "2");

            assertThat(refusal(gateway, "127.0.0.1", FROM_OFFICE).cause()).isEqualTo(RejectionCause.SOURCE_LIMIT);
            director.kill();
        }
    }

    @Test
    void aProxyThatIsNoLongerTrustedLosesItsConnections() throws IOException {
        try (var gateway = gateway("}").start();
                var proxy = connect(gateway.port())) {
            write(proxy, FROM_OFFICE + "1");
            expect(director.accept(), "1");

            gateway.changeListener(before -> new ListenerPolicy(
                    before.name(), before.routes(), null, SampleExchanges.sources(), before.tokenRequirement()));

            expectReset(proxy);
            assertThat(gateway.logEntry(0).cause()).isEqualTo(RejectionCause.ACL_DENIED);
        }
    }

    /// Sends `text`, and returns the line of the access log for the reset that must follow.
    private static AccessLogEntry refusal(TestGateway gateway, String source, String text) throws IOException {
        int index = gateway.logEntries().size();
        try (var socket = connectFrom(source, gateway.port())) {
            write(socket, text);
            expectReset(socket);
        }
        return gateway.logEntry(index);
    }

    /// @param settings what follows `accept_from`, with the closing brace of `proxy_protocol`
    private TestGatewayOptions gateway(String settings) {
        return TestGatewayOptions.with()
                .directors(director)
                .listener("protocol: tcp, proxy_protocol: {accept_from: [127.0.0.1]" + settings);
    }
}
