package dev.usher.gateway.app.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import dev.usher.gateway.testkit.TestCertificates;
import dev.usher.membership.time.FakeTicker;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.net.ssl.SSLServerSocket;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Connections and handshakes of the command line, against a TLS server that notes where each request arrives.
class BlockingHttpClientIT {

    private final TestCertificates authority = new TestCertificates();
    private final FakeTicker ticker = new FakeTicker();
    private final List<String> requests = new CopyOnWriteArrayList<>();

    @TempDir
    private Path folder = Path.of("");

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
                assertThatIOException().isThrownBy(() -> send(client, method, "/cut"));
            }
        }

        assertThat(requests)
                .containsExactly("GET /a on 1", "GET /cut on 1", "GET /cut on 2", "GET /a on 3", "POST /cut on 3");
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

    private BlockingHttpClient client(String host, SSLServerSocket server, TestCertificates trusted) {
        var url = URI.create("https://" + host + ":" + server.getLocalPort());
        return new BlockingHttpClient(new SocketConnector(url, trusted.clientContext()), ticker);
    }

    private static void send(BlockingHttpClient client, String method, String path) throws IOException {
        assertThat(client.send(method, URI.create(path), Map.of(), "").body()).isEqualTo("ok");
    }

    private SSLServerSocket serve(String name, String protocol, String group) throws IOException {
        var server = (SSLServerSocket) authority
                .serverContext(authority.issue(folder, "server", name))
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
                var close = line.contains("/last") ? "Connection: close\r\n" : "";
                socket.getOutputStream()
                        .write(("HTTP/1.1 200 OK\r\n" + close + "Content-Length: 2\r\n\r\nok").getBytes(UTF_8));
            }
        }
    }
}
