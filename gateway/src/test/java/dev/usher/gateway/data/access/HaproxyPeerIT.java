package dev.usher.gateway.data.access;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.core.model.TokenValue;
import dev.usher.gateway.testkit.ConnectionFaults;
import dev.usher.gateway.testkit.ExternalProgram;
import dev.usher.gateway.testkit.LocalPorts;
import dev.usher.gateway.testkit.RawClient;
import dev.usher.gateway.testkit.ReceivedResponse;
import dev.usher.gateway.testkit.StubDirector;
import dev.usher.gateway.testkit.TestCertificates;
import dev.usher.gateway.testkit.TestGateway;
import dev.usher.gateway.testkit.TestGatewayOptions;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests the PROXY protocol and health checks with HAProxy before and behind the gateway.
@Tag("full")
class HaproxyPeerIT {
    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();
    private static final InetAddress DEVICE = InetAddress.ofLiteral("127.0.0.77");
    private static final String SERVER_NAME = "logs.example.com";
    private static final String REQUEST = "GET / HTTP/1.0\r\n\r\n";
    private static final int TIMEOUT_MILLIS = 60_000;
    private static final int AUTHORITY = 0x02;
    private static final int SSL = 0x20;
    private static final int SSL_VERSION = 0x21;
    private static final int TOKEN_NAME = 0xE0;

    private final TestCertificates authority = new TestCertificates();
    private final String token = TokenValue.generate(new SecureRandom()).reveal();
    private final int frontPort = new LocalPorts().findFree();
    private final int reportingPort = new LocalPorts().findFree();
    private Path folder;
    private TestCertificates.IssuedCertificate certificate;

    @BeforeEach
    void issueCertificate(@TempDir Path temporary) throws IOException {
        folder = temporary;
        certificate = authority.issue(folder, "server", SERVER_NAME);
        Files.writeString(
                folder.resolve("server.pem"),
                Files.readString(certificate.certificate()) + Files.readString(certificate.key()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"send-proxy", "send-proxy-v2", "send-proxy-v2 proxy-v2-options crc32c"})
    void theSourcePassesFromHaproxyThroughTheGatewayToHaproxy(String option) throws IOException {
        try (var gateway = TestGatewayOptions.with()
                        .director("haproxy", reportingPort)
                        .listener("protocol: tcp, proxy_protocol: {accept_from: [127.0.0.1], send: v2}")
                        .start();
                var _ = startHaproxy("", gateway.port(), option);
                var device = connect(frontPort)) {
            write(device, REQUEST);

            assertThat(report(device))
                    .isEqualTo("from 127.0.0.77:%d to 127.0.0.1:%d name=".formatted(device.getLocalPort(), frontPort));
        }
    }

    @ParameterizedTest
    @CsvSource({
        "http, send-proxy-v2, false",
        "http, send-proxy, true",
        "tcp, send-proxy, false",
        "tcp, send-proxy-v2, true"
    })
    void haproxysChecksAreNoRefusals(String protocol, String option, boolean tls) throws IOException {
        var tlsSettings = ", tls: {certificates: [{cert_file: %s, key_file: %s}]}"
                .formatted(certificate.certificate(), certificate.key());
        try (var gateway = TestGatewayOptions.with(StubDirector.answering("one"))
                        .listener("protocol: " + protocol + ", proxy_protocol: {accept_from: [127.0.0.1]}"
                                + (tls ? tlsSettings : ""))
                        .connectionAllowList("127.0.0.77")
                        .clusterAllowList("127.0.0.77")
                        .start();
                var haproxy =
                        startHaproxy("", gateway.port(), option + " check inter 1m\n  option log-health-checks")) {
            ConnectionFaults.await("HAProxy has checked", () -> haproxy.output().contains("succeeded"));
            try (var client = RawClient.connect(tls ? connectByTls(frontPort) : connect(frontPort))) {
                assertThat(client.get("/").status()).isEqualTo(200);
            }

            assertThat(gateway.logEntry(0).source()).hasToString("127.0.0.77");
        }
    }

    @Test
    void aRateLimitDoesNotMakeHaproxyTakeTheGatewayForDown() throws IOException {
        var options = "check inter 20ms fall 1\n  mode http\n  option log-health-checks";
        try (var gateway = TestGatewayOptions.with(StubDirector.answering("one"))
                        .listener("limits: {requests_per_second_per_source: 1}")
                        .start();
                var haproxy = startHaproxy("", gateway.port(), options);
                var client = RawClient.connect(frontPort)) {
            ConnectionFaults.await("HAProxy has checked", () -> haproxy.output().contains("succeeded"));
            var replies = new ArrayList<ReceivedResponse>();
            for (int i = 0; i < 100; i++) {
                replies.add(client.post("/", "data"));
            }

            assertThat(replies)
                    .filteredOn(reply -> reply.status() != 200)
                    .hasSizeGreaterThan(10)
                    .allMatch(reply -> reply.status() == 503 && "rate_limited".equals(reply.code()));
            assertThat(haproxy.output()).doesNotContain("DOWN");
        }
    }

    @Test
    void haproxyReadsSourceAndServerNameAmongTheOtherFields() throws IOException {
        try (var gateway = startTlsGateway(reportingPort);
                var _ = startHaproxy("", gateway.port(), "");
                var device = connectByTls(gateway.port())) {
            write(device, "Bearer " + token + "\n" + REQUEST);

            assertThat(report(device))
                    .isEqualTo("from 127.0.0.77:%d to 127.0.0.1:%d name=%s"
                            .formatted(device.getLocalPort(), gateway.port(), SERVER_NAME));
        }
    }

    /// HAProxy before 2.9 reports neither the TLS field nor custom ones, so its own header is the reference.
    @Test
    void theFieldsAreThoseThatHaproxyWritesAndTheTokensName() throws IOException {
        try (var director = new ServerSocket(0, 8, LOOPBACK);
                var gateway = startTlsGateway(director.getLocalPort());
                var _ = startHaproxy(
                        "ssl crt server.pem",
                        director.getLocalPort(),
                        "send-proxy-v2-ssl proxy-v2-options authority")) {
            var expected = fieldsThrough(frontPort, director);

            var actual = fieldsThrough(gateway.port(), director);

            assertThat(actual.get(AUTHORITY)).isEqualTo(expected.get(AUTHORITY)).isEqualTo(SERVER_NAME);
            assertThat(tlsFlagsAndVersion(actual))
                    .isEqualTo(tlsFlagsAndVersion(expected))
                    .isEqualTo("1 TLSv1.3");
            assertThat(actual.get(TOKEN_NAME)).isEqualTo("branch-office");
        }
    }

    private TestGateway startTlsGateway(int directorPort) {
        return TestGatewayOptions.with()
                .director("director", directorPort)
                .token("branch-office", token, Long.MAX_VALUE)
                .listener(
                        "protocol: tcp, token: first_line, proxy_protocol: {send: v2}, tls: {certificates: [{cert_file: %s, key_file: %s}]}"
                                .formatted(certificate.certificate(), certificate.key()))
                .start();
    }

    /// `front` relays to `target`; `reporting` answers with what the PROXY header of the connection said.
    private ExternalProgram startHaproxy(String bindOptions, int target, String serverOptions) throws IOException {
        Files.writeString(folder.resolve("haproxy.cfg"), """
                global
                  maxconn 16
                defaults
                  timeout connect 1m
                  timeout client 1m
                  timeout server 1m
                listen front
                  bind 127.0.0.1:%d %s
                  server target 127.0.0.1:%d %s
                frontend reporting
                  mode http
                  bind 127.0.0.1:%d accept-proxy
                  http-request return content-type text/plain lf-string "from %%ci:%%cp to %%fi:%%fp name=%%[fc_pp_authority]\\n"
                """.formatted(
                        frontPort, bindOptions, target, serverOptions, reportingPort));
        var haproxy = ExternalProgram.start(folder, List.of("haproxy", "-db", "-f", "haproxy.cfg"));
        haproxy.awaitListening(frontPort);
        haproxy.awaitListening(reportingPort);
        return haproxy;
    }

    private static Socket connect(int port) throws IOException {
        var socket = new Socket(LOOPBACK, port, DEVICE, 0);
        socket.setSoTimeout(TIMEOUT_MILLIS);
        return socket;
    }

    private Socket connectByTls(int port) throws IOException {
        var socket = (SSLSocket)
                authority.clientContext().getSocketFactory().createSocket(connect(port), SERVER_NAME, port, true);
        var parameters = socket.getSSLParameters();
        parameters.setServerNames(List.of(new SNIHostName(SERVER_NAME)));
        socket.setSSLParameters(parameters);
        return socket;
    }

    private static void write(Socket socket, String text) throws IOException {
        socket.getOutputStream().write(text.getBytes(ISO_8859_1));
    }

    private static String report(Socket device) throws IOException {
        return new BufferedReader(new InputStreamReader(device.getInputStream(), ISO_8859_1))
                .lines()
                .filter(line -> line.startsWith("from "))
                .findFirst()
                .orElse("no report");
    }

    private Map<Integer, String> fieldsThrough(int port, ServerSocket director) throws IOException {
        director.setSoTimeout(TIMEOUT_MILLIS);
        try (var device = connectByTls(port)) {
            write(device, "Bearer " + token + "\n" + REQUEST);
            try (var accepted = director.accept()) {
                accepted.setSoTimeout(TIMEOUT_MILLIS);
                int length = ByteBuffer.wrap(accepted.getInputStream().readNBytes(16))
                        .getChar(14);
                var rest = new String(accepted.getInputStream().readNBytes(length), ISO_8859_1);
                return fields(rest.substring(12));
            }
        }
    }

    /// The flags are followed by four bytes about the client's certificate, and by fields of their own.
    private static String tlsFlagsAndVersion(Map<Integer, String> fields) {
        var tls = Objects.requireNonNull(fields.get(SSL), "the TLS field");
        return (int) tls.charAt(0) + " " + fields(tls.substring(5)).get(SSL_VERSION);
    }

    private static Map<Integer, String> fields(String bytes) {
        var fields = new HashMap<Integer, String>();
        for (int start = 0, end; start < bytes.length(); start = end) {
            end = start + 3 + (bytes.charAt(start + 1) << 8 | bytes.charAt(start + 2));
            fields.put((int) bytes.charAt(start), bytes.substring(start + 3, end));
        }
        return fields;
    }
}
