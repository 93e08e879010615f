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
import java.net.http.HttpRequest;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import javax.net.ssl.SSLServerSocket;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Connections and handshakes of the command line, against a TLS server that notes where each request arrives.
class RequestSenderIT {

    private final Semaphore closedConnections = new Semaphore(0);

    private final TestCertificates authority = new TestCertificates();
    private final FakeTicker ticker = new FakeTicker();
    private final List<String> requests = new CopyOnWriteArrayList<>();

    private String url = "";

    @TempDir
    private Path folder = Path.of("");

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
    void readsShareAConnectionUntilAPauseOrUntilTheServerEndsIt() throws IOException {
        try (var server = serve("localhost", "TLSv1.3", "x25519");
                var client = client("localhost", server, authority)) {
            send(client, "GET", "/a");
            send(client, "GET", "/b");
            ticker.advance(RequestSender.IDLE_MAX);
            send(client, "GET", "/last");
            send(client, "GET", "/c");
        }

        assertThat(requests).containsExactly("GET /a on 1", "GET /b on 1", "GET /last on 2", "GET /c on 3");
    }

    /// The JDK's client repeats the read: once on JDK 25, and until its limit of five attempts on JDK 27.
    @Test
    void anUnansweredReadIsRepeatedAndAChangeNever() throws IOException {
        try (var server = serve("localhost", "TLSv1.3", "x25519");
                var client = client("localhost", server, authority)) {
            for (var method : List.of("GET", "POST")) {
                send(client, "GET", "/a");
                assertThatIOException()
                        .isThrownBy(() -> send(client, method, "/cut"))
                        .matches(e -> e.toString().contains("may or may not") == method.equals("POST"));
            }
        }

        var expected = Runtime.version().feature() == 25
                ? "GET /a on 1, GET /cut on 1, GET /cut on 2, GET /a on 3, POST /cut on 4"
                : "GET /a on 1, GET /cut on 1(, GET /cut on [2-5]){1,4}, GET /a on \\d, POST /cut on \\d";
        assertThat(String.join(", ", requests)).matches(expected);
    }

    @Test
    void anUnansweredDryRunIsNoPossibleChange() throws IOException {
        try (var server = serve("localhost", "TLSv1.3", "x25519");
                var client = client("localhost", server, authority)) {
            assertThatIOException()
                    .isThrownBy(() -> send(client, "PATCH", "/cut?dry_run=true"))
                    .withMessage("the connection ended without a response");
            send(client, "GET", "/a");
            assertThatIOException().isThrownBy(() -> send(client, "PATCH", "/cut?dry_run=true"));
        }

        assertThat(requests).endsWith("GET /a on 2", "PATCH /cut?dry_run=true on 2", "PATCH /cut?dry_run=true on 3");
    }

    @ParameterizedTest
    @CsvSource({"LocalHost, TLSv1.3, x25519", "localhost, TLSv1.3, secp256r1", "localhost, TLSv1.2, secp256r1"})
    void otherServersNeedOnlyOneHandshake(String name, String protocol, String group) throws IOException {
        try (var server = serve(name, protocol, group);
                var client = client("localhost", server, authority)) {
            send(client, "POST", "/last");
            send(client, "POST", "/a");
        }

        assertThat(requests).containsExactly("POST /last on 1", "POST /a on 2");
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
    void theDeadlineEndsAResponseWhoseBodyNeverEnds() throws IOException {
        try (var server = serve("localhost", "TLSv1.3", "x25519");
                var client = client("localhost", server, authority)) {
            assertThatIOException()
                    .isThrownBy(() -> send(client, "GET", "/slow"))
                    .withMessage("no complete response within 1s");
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

    private RequestSender client(String host, SSLServerSocket server, TestCertificates trusted) {
        url = "https://" + host + ":" + server.getLocalPort();
        return new RequestSender(trusted.clientContext(), ticker);
    }

    private void send(RequestSender client, String method, String path) throws IOException {
        var request = HttpRequest.newBuilder(URI.create(url + path))
                .method(method, HttpRequest.BodyPublishers.noBody())
                .build();
        var timeout = path.equals("/slow") ? Duration.ofSeconds(1) : AdminApiClient.TIMEOUT_DEFAULT;
        try {
            assertThat(client.send(request, timeout).body()).isEqualTo("ok");
        } catch (IOException e) {
            throw new IOException(RequestFailure.describe(request, e), e.getCause());
        }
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
                    socket.getOutputStream().write("HTTP/1.1 200 OK\r\nContent-Length: 2\r\n\r\no".getBytes(UTF_8));
                    continue;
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
