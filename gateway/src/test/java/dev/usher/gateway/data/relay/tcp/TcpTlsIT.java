package dev.usher.gateway.data.relay.tcp;

import static dev.usher.gateway.testkit.Sockets.connect;
import static dev.usher.gateway.testkit.Sockets.expect;
import static dev.usher.gateway.testkit.Sockets.read;
import static dev.usher.gateway.testkit.Sockets.readToEnd;
import static dev.usher.gateway.testkit.Sockets.withTls;
import static dev.usher.gateway.testkit.Sockets.write;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.usher.gateway.core.config.cluster.ServiceSettings;
import dev.usher.gateway.core.exchange.AccessLogEntry;
import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.core.snapshot.DirectorTls;
import dev.usher.gateway.data.count.Count;
import dev.usher.gateway.data.relay.device.ProxyHeaderWriter;
import dev.usher.gateway.testkit.ConnectionFaults;
import dev.usher.gateway.testkit.SocketDirector;
import dev.usher.gateway.testkit.TestCertificates;
import dev.usher.gateway.testkit.TestGatewayOptions;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TcpTlsIT {
    private static final String NAME = "logs.example.com";
    private static final String ROUTES =
            "routes: [{match: {host: '*.example.com'}, target: {cluster: eu-west, service: http}}]";

    private final TestCertificates authority = new TestCertificates();

    @TempDir
    Path folder = Path.of("");

    private final SocketDirector director = new SocketDirector("director-1");

    @AfterEach
    void closeDirector() {
        director.close();
    }

    @Test
    void terminatedTlsIsRoutedByServerNameAndOffersNoHttp() throws IOException {
        try (var gateway = gateway(tls("") + ", " + ROUTES).start()) {
            try (var device = withTls(connect(gateway.port()), authority.clientContext(), NAME)) {
                var parameters = device.getSSLParameters();
                parameters.setApplicationProtocols(new String[] {"h2"});
                device.setSSLParameters(parameters);
                write(device, "hello");
                try (var connection = director.accept()) {
                    expect(connection, "hello");
                    write(connection, "answer");
                    connection.shutdownOutput();
                    assertThat(readToEnd(device)).isEqualTo("answer");
                    assertThat(device.getApplicationProtocol()).isEmpty();

                    write(device, "after the Director's end");
                    device.shutdownOutput();
                    assertThat(readToEnd(connection)).isEqualTo("after the Director's end");
                }
            }
            assertThat(gateway.logEntry(0).protocol()).isEqualTo("TCP TLS");

            try (var device = withTls(connect(gateway.port()), authority.clientContext(), "other.example.org")) {
                assertThatThrownBy(() -> read(device, 1)).isInstanceOf(IOException.class);
            }
            assertThat(gateway.logEntry(1).cause()).isEqualTo(RejectionCause.NO_ROUTE);
            assertThat(gateway.logEntry(1).detail()).isEqualTo("server name: other.example.org");
        }
    }

    /// A sender that never reads would close with the tickets unread. That resets its connection, and discards the
    /// messages that its kernel has not sent yet.
    @Test
    void aSyslogSenderGetsNoSessionTickets() throws IOException {
        try (var gateway = gateway(tls("") + ", framing: lf").start();
                var plain = connect(gateway.port())) {
            write(withTls(plain, authority.clientContext(), NAME), "a\n");
            try (var connection = director.accept()) {
                expect(connection, "a\n");

                assertThat(plain.getInputStream().available()).isZero();
                plain.shutdownOutput();
                readToEnd(connection);
            }
        }
    }

    @Test
    void passedThroughTlsEndsAtTheDirector() throws Exception {
        var issued = authority.issue(folder, "director", NAME);
        try (var secure = new SocketDirector(
                        "director-1", authority.serverContext(issued).getServerSocketFactory());
                var gateway = TestGatewayOptions.with()
                        .directors(secure)
                        .listener("protocol: tcp, tls_passthrough: true, " + ROUTES)
                        .start()) {
            var received = new FutureTask<>(secure::readNextConnection);
            Thread.startVirtualThread(received);
            try (var device = withTls(connect(gateway.port()), authority.clientContext(), NAME)) {
                write(device, "end to end");
                device.shutdownOutput();

                assertThat(device.getSession().getPeerCertificates()[0]).isEqualTo(issued.leaf());
                assertThat(received.get()).isEqualTo("end to end");
            }
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void plainTextAndSilenceOnATlsPortAreLoggedOnce(boolean passthrough) throws IOException {
        var settings = passthrough ? "tls_passthrough: true" : tls("");

        assertThat(onlyRefusal(settings, "<13>plain syslog\n")).isEqualTo("the client does not speak TLS");
        assertThat(onlyRefusal(settings + ", timeouts: {handshake: 200ms}", "")).contains("timed out");
    }

    @Test
    void aServerNameWithANulMatchesNoRoute() throws IOException {
        var engine = authority.clientContext().createSSLEngine("evil.comx.example.com", 443);
        engine.setUseClientMode(true);
        var hello = ByteBuffer.allocate(engine.getSession().getPacketBufferSize());
        engine.wrap(ByteBuffer.allocate(0), hello);
        try (var gateway = gateway("tls_passthrough: true, " + ROUTES).start();
                var device = connect(gateway.port())) {
            write(
                    device,
                    new String(hello.array(), 0, hello.position(), ISO_8859_1).replace("evil.comx", "evil.com\0"));

            assertThat(gateway.logEntry(0).detail()).isEqualTo("the server name is no host name");
        }
    }

    private @Nullable String onlyRefusal(String settings, String sent) throws IOException {
        try (var gateway = gateway(settings).start();
                var device = connect(gateway.port())) {
            write(device, sent);
            assertThat(gateway.logEntry(0).cause()).isEqualTo(RejectionCause.TLS_HANDSHAKE_FAILED);
            gateway.awaitReauthorised();
            assertThat(gateway.logEntries()).hasSize(1);
            return gateway.logEntry(0).detail();
        }
    }

    @Test
    void aClientCertificateStandsInForTheTokenAndReachesTheDirector() throws IOException {
        var context = authority.serverContext(authority.issue(folder, "firewall-7"));
        var options = gateway(tls(clientCa()) + ", token: client_certificate, proxy_protocol: {send: v2}")
                .token("unused", "sesame", Long.MAX_VALUE);
        try (var gateway = options.start()) {
            try (var device = withTls(connect(gateway.port()), context, NAME)) {
                write(device, "data");
                device.shutdownOutput();

                assertThat(director.readNextConnection())
                        .contains("\2\0\20" + NAME, "\7\0\0\0\0\41\0\7TLSv1.3", "\42\0\12firewall-7")
                        .endsWith("data");
            }
            assertThat(gateway.logEntry(0).connection())
                    .isEqualTo(new AccessLogEntry.DeviceConnection(null, 0, "CN=firewall-7"));
        }
    }

    @Test
    void clientsWithoutACertificateOfTheAuthorityAreRefused() throws IOException {
        var foreign = new TestCertificates().issue(folder, "stranger");
        try (var gateway = gateway(tls(clientCa())).start()) {
            for (var context : List.of(authority.clientContext(), authority.serverContext(foreign))) {
                try (var device = withTls(connect(gateway.port()), context, NAME)) {
                    assertThatThrownBy(() -> read(device, 1)).isInstanceOf(IOException.class);
                }
            }

            gateway.logEntry(1);
            assertThat(gateway.logEntries()).allMatch(line -> line.cause() == RejectionCause.TLS_HANDSHAKE_FAILED);
            assertThat(gateway.directorState("director-1").requests()).isZero();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aDirectorThatEndsItsOutputFirstHasNotConfirmed(boolean endsTls) throws IOException {
        var context = authority.serverContext(authority.issue(folder, "director", NAME));
        var verified = new DirectorTls(new ServiceSettings.Tls("", NAME), authority.trustManager());
        var options = gateway("framing: lf, timeouts: {connect: 30s}").service(ServiceSettings.Protocol.AUTO, verified);
        try (var gateway = options.start();
                var device = connect(gateway.port())) {
            write(device, "a\n");
            var plain = director.accept();
            var secure = context.getSocketFactory().createSocket(plain, null, false);
            expect(secure, "a\n");

            (endsTls ? secure : plain).shutdownOutput();

            try (var next = context.getSocketFactory().createSocket(director.accept(), null, true)) {
                expect(next, "a\n");
                gateway.dataPlane().cutAll().join();
            }

            assertThat(gateway.logEntry(0).retries()).isEqualTo(1);
        }
    }

    @Test
    void aProxyThatEndsTheNextHandshakeHasLostItsDirectorAndNotConfirmed() throws IOException {
        var sockets = authority
                .serverContext(authority.issue(folder, "director", NAME))
                .getSocketFactory();
        var verified = new DirectorTls(new ServiceSettings.Tls("", NAME), authority.trustManager());
        var options = gateway("framing: lf, spool: off, timeouts: {connect: 30s}")
                .service(ServiceSettings.Protocol.AUTO, verified);
        var down = new CompletableFuture<Void>();
        Thread.startVirtualThread(() -> serveUntilAMessageComes(sockets, down));
        try (var gateway = options.withHoldChecks().start();
                var device = connect(gateway.port())) {
            write(device, "a\n");

            ConnectionFaults.await(
                    "the Director is out of rotation",
                    () -> down.isDone() && !gateway.directorState("director-1").isUpWithoutEjection());
            ConnectionFaults.await(
                    "the connection has failed",
                    () -> gateway.directorState("director-1").failures() > 0);
            gateway.dataPlane().cutAll().join();
            assertThat(gateway.messages(Count.POSSIBLY_LOST))
                    .as("kept until it was given up")
                    .isOne();
            assertThat(gateway.logEntry(0).retries()).isPositive();
        }
    }

    /// From then on it ends its output on all connections, outside TLS.
    private void serveUntilAMessageComes(SSLSocketFactory sockets, CompletableFuture<Void> down) {
        try {
            while (true) {
                var plain = director.accept();
                down.thenRun(() -> attempt(plain::shutdownOutput));
                Thread.startVirtualThread(() -> attempt(() -> {
                    if (sockets.createSocket(plain, null, false)
                                    .getInputStream()
                                    .read()
                            < 0) {
                        plain.close();
                    } else {
                        down.complete(null);
                    }
                }));
            }
        } catch (IOException _) {
            // The test is over.
        }
    }

    private interface SocketStep {
        void run() throws IOException;
    }

    private static void attempt(SocketStep step) {
        try {
            step.run();
        } catch (IOException _) {
            // The gateway has ended that connection.
        }
    }

    @Test
    void syslogIsConfirmedByADirectorWithTls() throws IOException {
        var sockets = authority
                .serverContext(authority.issue(folder, "director", NAME))
                .getServerSocketFactory();
        var verified = new DirectorTls(new ServiceSettings.Tls("", NAME), authority.trustManager());
        try (var secure = new SocketDirector("director-1", sockets);
                var gateway = TestGatewayOptions.with()
                        .directors(secure)
                        .service(ServiceSettings.Protocol.AUTO, verified)
                        .listener("protocol: tcp, framing: auto, " + tls(""))
                        .start()) {
            try (var device = withTls(connect(gateway.port()), authority.clientContext(), NAME)) {
                write(device, "5 <13>a5 <13>b");
            }

            assertThat(secure.readNextConnection()).isEqualTo("5 <13>a5 <13>b");
            assertThat(gateway.logEntry(0).retries()).isZero();
            assertThat(gateway.logEntry(0).protocol()).isEqualTo("syslog TLS");
        }
    }

    @Test
    void theProxyHeaderPrecedesTlsOnBothSides() throws IOException {
        var verified = new DirectorTls(new ServiceSettings.Tls("", NAME), authority.trustManager());
        var options = gateway(tls("") + ", proxy_protocol: {accept_from: [127.0.0.1], send: v2}")
                .service(ServiceSettings.Protocol.AUTO, verified);
        try (var gateway = options.start();
                var plain = connect(gateway.port())) {
            write(plain, "PROXY TCP4 192.0.2.1 192.0.2.2 1 2\r\n");
            withTls(plain, authority.clientContext(), NAME).startHandshake();

            try (var connection = director.accept()) {
                var fixed = read(connection, 16);
                assertThat(fixed).startsWith(ProxyHeaderWriter.SIGNATURE);
                assertThat(read(connection, fixed.charAt(15))).startsWith("\300\0\2\1\300\0\2\2\0\1\0\2");
                assertThat(read(connection, 2))
                        .as("the beginning of a ClientHello")
                        .isEqualTo("\26\3");
            }
            assertThat(gateway.logEntry(0).cause()).isEqualTo(RejectionCause.DIRECTOR_TLS_FAILED);
        }
    }

    private String clientCa() {
        TestCertificates.write(folder.resolve("clients.crt"), authority.caPem());
        return ", client_ca_file: " + folder.resolve("clients.crt");
    }

    private String tls(String more) {
        var issued = authority.issue(folder, "gateway", NAME);
        return "tls: {certificates: [{cert_file: %s, key_file: %s}]%s}"
                .formatted(issued.certificate(), issued.key(), more);
    }

    private TestGatewayOptions gateway(String settings) {
        return TestGatewayOptions.with().directors(director).listener("protocol: tcp, " + settings);
    }
}
