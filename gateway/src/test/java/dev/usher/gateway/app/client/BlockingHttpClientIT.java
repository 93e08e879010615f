package dev.usher.gateway.app.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.usher.foundation.time.FakeTicker;
import dev.usher.gateway.testkit.TestCertificates;
import dev.usher.gateway.testkit.TestCertificates.IssuedCertificate;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.Security;
import java.security.Signature;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import javax.net.ssl.SSLServerSocket;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Connections and handshakes of the command line, against a TLS server that notes where each request arrives.
/// As in a command, the [P256VerificationProvider] applies to the whole process.
@Isolated
class BlockingHttpClientIT {

    private final P256VerificationProvider provider = new P256VerificationProvider();
    private final Semaphore closedConnections = new Semaphore(0);

    private final TestCertificates authority = new TestCertificates();
    private final FakeTicker ticker = new FakeTicker();
    private final List<String> requests = new CopyOnWriteArrayList<>();

    @TempDir
    private Path folder = Path.of("");

    @BeforeEach
    void installProvider() {
        Security.insertProviderAt(provider, 1);
    }

    @AfterEach
    void removeProvider() {
        Security.removeProvider(provider.getName());
    }

    @ParameterizedTest
    @CsvSource({"secp256r1, UsherP256", "secp384r1, SunEC"})
    void javaVerifiesTheCurvesThatTheProviderRefuses(String curve, String expected) throws GeneralSecurityException {
        var verifier = Signature.getInstance("SHA256withECDSA");
        verifier.initVerify(P256VerificationProviderTest.keys(curve).getPublic());

        assertThat(verifier.getProvider().getName()).isEqualTo(expected);
    }

    @Test
    void aChangeIsNotSentOnAConnectionThatTheServerHasClosed() throws IOException {
        try (var server = serve("localhost", "TLSv1.3", "x25519");
                var client = client("localhost", server, authority)) {
            send(client, "GET", "/reload");
            closedConnections.acquireUninterruptibly();
            send(client, "POST", "/a");
        }

        assertThat(requests).containsExactly("GET /reload on 1", "POST /a on 2");
    }

    @Test
    void requestsShareAConnectionUntilAPauseOrUntilTheServerEndsIt() throws IOException {
        try (var server = serve("localhost", "TLSv1.3", "x25519");
                var client = client("localhost", server, authority)) {
            send(client, "GET", "/a");
            send(client, "POST", "/b");
            ticker.advance(BlockingHttpClient.IDLE_MAX);
            send(client, "POST", "/last");
            send(client, "POST", "/c");
        }

        assertThat(requests).containsExactly("GET /a on 1", "POST /b on 1", "POST /last on 2", "POST /c on 3");
    }

    @Test
    void anUnansweredReadIsRepeatedOnceAndAChangeNever() throws IOException {
        try (var server = serve("localhost", "TLSv1.3", "x25519");
                var client = client("localhost", server, authority)) {
            for (var method : List.of("GET", "POST")) {
                send(client, "GET", "/a");
                assertThatIOException()
                        .isThrownBy(() -> send(client, method, "/cut"))
                        .matches(e -> e.toString().contains("may or may not") == method.equals("POST"));
            }
        }

        assertThat(requests)
                .containsExactly("GET /a on 1", "GET /cut on 1", "GET /cut on 2", "GET /a on 3", "POST /cut on 3");
    }

    @Test
    void anUnansweredDryRunIsNoPossibleChange() throws IOException {
        try (var server = serve("localhost", "TLSv1.3", "x25519");
                var client = client("localhost", server, authority)) {
            assertThatIOException()
                    .isThrownBy(() -> send(client, "PATCH", "/cut?dry_run=true"))
                    .withMessage("the connection ended without a response");
        }
    }

    @ParameterizedTest
    @CsvSource({"LocalHost, TLSv1.3, x25519", "localhost, TLSv1.3, secp256r1", "localhost, TLSv1.2, secp256r1"})
    void otherServersGetTheDefaultHandshakeFromThenOn(String name, String protocol, String group) throws IOException {
        try (var server = serve(name, protocol, group);
                var client = client("localhost", server, authority)) {
            send(client, "POST", "/last");
            send(client, "POST", "/a");
        }

        assertThat(requests).containsExactly("POST /last on 2", "POST /a on 3");
    }

    @ParameterizedTest
    @CsvSource({
        "localhost, localhost.example.com, true",
        "localhost, 127.0.0.1, true",
        "127.0.0.1, 127.0.0.10, true",
        "127.0.0.1, localhost, true",
        "localhost, localhost, false"
    })
    void nothingIsSentToAServerWithAnotherNameOrAuthority(String host, String name, boolean trusted)
            throws IOException {
        try (var server = serve(name, "TLSv1.3", "x25519");
                var client = client(host, server, trusted ? authority : new TestCertificates())) {
            assertThatIOException()
                    .isThrownBy(() -> send(client, "GET", "/a"))
                    .withCauseInstanceOf(CertificateException.class);
        }

        assertThat(requests).isEmpty();
    }

    @Test
    void theDeadlineEndsAResponseThatKeepsArriving() throws IOException {
        try (var server = serve("localhost", "TLSv1.3", "x25519");
                var client = client("localhost", server, authority)) {
            assertThatIOException()
                    .isThrownBy(() -> send(client, "GET", "/slow"))
                    .withMessage("no complete response within 30s");
            send(client, "GET", "/a");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "https, other, 2099, true, its certificate is not valid for this address",
        "https, localhost, 2021, true, its certificate has expired",
        "https, localhost, 2099, false, --ca-file",
        "https, localhost, 2099, true, ended without a response",
        "http, localhost, 2099, true, needs https://"
    })
    void adviceFitsTheFailure(String scheme, String name, int expiry, boolean trusted, String message)
            throws IOException {
        var end = Instant.parse(expiry + "-01-01T00:00:00Z");
        var issued = authority.issue(folder, "server", "EC", end, name);
        var caFile = folder.resolve("ca.pem");
        TestCertificates.write(caFile, (trusted ? authority : new TestCertificates()).caPem());
        var tls = AdminApiClient.trustOnly("--ca-file", caFile.toString());
        try (var server = serve(issued, "TLSv1.3", "x25519");
                var client = new AdminApiClient(
                        URI.create(scheme + "://localhost:" + server.getLocalPort()), Map.of(), tls)) {
            assertThatIOException()
                    .isThrownBy(() -> client.get("/cut"))
                    .withMessageContaining(message)
                    .matches(e -> e.toString().contains("needs https") == scheme.equals("http"));
        }
    }

    @Test
    void anExpiredCertificateIsNoAuthority() {
        var expired = authority.issue(folder, "server", "EC", Instant.parse("2021-01-01T00:00:00Z"), "localhost");
        var caFile = folder.resolve("ca.pem");
        TestCertificates.write(caFile, TestCertificates.pem(expired.leaf()));

        assertThatIllegalArgumentException()
                .isThrownBy(() -> AdminApiClient.trustOnly("--ca-file", caFile.toString()))
                .withMessageContaining("valid now");
    }

    private BlockingHttpClient client(String host, SSLServerSocket server, TestCertificates trusted) {
        var url = URI.create("https://" + host + ":" + server.getLocalPort());
        return new BlockingHttpClient(new TcpOrTlsConnector(url, trusted.clientContext()), ticker);
    }

    private static void send(BlockingHttpClient client, String method, String path) throws IOException {
        assertThat(client.send(method, URI.create(path), Map.of(), "").body()).isEqualTo("ok");
    }

    private SSLServerSocket serve(String name, String protocol, String group) throws IOException {
        return serve(authority.issue(folder, "server", name), protocol, group);
    }

    private SSLServerSocket serve(IssuedCertificate issued, String protocol, String group) throws IOException {
        var server = (SSLServerSocket) authority
                .serverContext(issued)
                .getServerSocketFactory()
                .createServerSocket(0, 10, InetAddress.getLoopbackAddress());
        var parameters = server.getSSLParameters();
        parameters.setProtocols(new String[] {protocol});
        parameters.setNamedGroups(new String[] {group});
        server.setSSLParameters(parameters);
        Thread.ofPlatform().daemon().start(() -> {
            for (int connection = 1; !server.isClosed(); connection++) {
                try (var socket = server.accept()) {
                    respond(socket, connection);
                } catch (IOException _) {
                    // A handshake has failed, or the test has ended.
                }
                closedConnections.release();
            }
        });
        return server;
    }

    private void respond(Socket socket, int connection) throws IOException {
        var in = new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8));
        for (var line = in.readLine(); line != null; line = in.readLine()) {
            if (line.endsWith("HTTP/1.1")) {
                requests.add(line.replace("HTTP/1.1", "on " + connection));
                if (line.contains("/cut")) {
                    return;
                }
                if (line.contains("/slow")) {
                    for (byte next : "HTTP/1.1 200 OK\r\nContent-Length: 2\r\n\r\nok".getBytes(UTF_8)) {
                        ticker.advance(Duration.ofSeconds(5));
                        socket.getOutputStream().write(next);
                    }
                    return;
                }
                var close = line.contains("/last") ? "Connection: close\r\n" : "";
                socket.getOutputStream()
                        .write(("HTTP/1.1 200 OK\r\n" + close + "Content-Length: 2\r\n\r\nok").getBytes(UTF_8));
                if (line.contains("/reload")) {
                    return;
                }
            }
        }
    }
}
