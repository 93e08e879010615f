package dev.usher.gateway.control.api.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.control.api.events.EventBroadcaster;
import dev.usher.gateway.control.api.resource.session.LoginRequestBody;
import dev.usher.gateway.control.authentication.TestOperators;
import dev.usher.gateway.core.config.shared.CertificateFileSettings;
import dev.usher.gateway.testkit.Http2Windows;
import dev.usher.gateway.testkit.RawHttp2Connection;
import dev.usher.gateway.testkit.TestCertificates;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2FrameTypes;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// HTTP/2 on the admin address, by a client that writes frames itself.
class AdminHttp2IT {

    private static final String TOKEN = "authorization: Bearer all";
    private static final String JSON = "content-type: application/json";
    private static final int CANCEL = (int) Http2Error.CANCEL.code();

    private final TestCertificates authority = new TestCertificates();
    private final SSLContext tls = authority.clientContext();
    private final Path folder;
    private final TestAdminServer server;
    private final RawHttp2Connection client;

    AdminHttp2IT(@TempDir Path folder) throws Exception {
        this.folder = folder;
        var issued = authority.issue(folder, "admin", "127.0.0.1");
        server = new TestAdminServer(null, new CertificateFileSettings(issued.certificate(), issued.key()));
        client = RawHttp2Connection.connect(handshake("h2"));
    }

    @AfterEach
    void stop() throws Exception {
        server.close();
        client.close();
    }

    @Test
    void bothProtocolsAreOfferedWithAReloadedCertificate() throws Exception {
        var renewed = authority.issue(folder, "admin", "127.0.0.1");

        server.adminServer().reloadCertificate();

        assertThat(authority.servedCertificate(server.port())).isEqualTo(renewed.leaf());
        handshake("http/1.1").close();
        handshake("h2").close();
        assertThat(status(1, "/livez")).isEqualTo("200");
    }

    @Test
    void originMustBeTheAuthority() throws Exception {
        assertThat(login(1, "https://other.example").status()).isEqualTo("403");
        assertThat(login(3, "https://usher.example:8480").status()).isEqualTo("201");
    }

    @Test
    void findsTheSessionAmongSeveralCookieFields() throws Exception {
        var setCookie = login(1, "https://usher.example:8480").headers().getOrDefault("set-cookie", "");
        var cookie = "cookie: " + setCookie.substring(0, setCookie.indexOf(';'));

        assertThat(status(3, "/api/v1/sessions/current", "cookie: a=1", cookie, "cookie: b=2"))
                .isEqualTo("200");
    }

    @Test
    void headHasNoBody() throws Exception {
        int stream = 1;
        for (var path : List.of("/", "/livez", "/metrics", "/api/v1/directors", "/nothing")) {
            assertThat(client.request(stream, "HEAD", path, true, TOKEN)
                            .response(stream)
                            .body())
                    .as(path)
                    .isEmpty();
            stream += 2;
        }
    }

    @Test
    void rejectedRequestsLeaveTheConnectionOpen() throws Exception {
        client.request(1, "POST", "/api/v1/sessions", false, JSON)
                .data(1, " ".repeat(LoginRequestBody.BODY_BYTES_MAX + 1), true);
        assertThat(client.response(1).status()).isEqualTo("413");

        client.headers(3, true, ":method: CONNECT", ":authority: a:1");
        assertThat(client.response(3).status()).isEqualTo("400");

        assertThat(status(5, "/livez")).isEqualTo("200");
        assertThat(status(7, "/livez", "x: " + "a".repeat(AdminServer.HEADER_BYTES_MAX)))
                .isEqualTo("431");
    }

    @Test
    void aCancelledEventStreamFreesItsPlaceAndLeavesTheConnectionOpen() throws Exception {
        for (int count = 0; count <= EventBroadcaster.STREAMS_MAX; count++) {
            int stream = 2 * count + 1;
            openEventStream(stream);
            client.reset(stream, CANCEL);
        }
    }

    @Test
    void stopDoesNotWaitForEventStreams() throws Exception {
        openEventStream(1);

        assertThat(server.adminServer().undeploy().toCompletionStage()).succeedsWithin(Duration.ofSeconds(20));
    }

    @Test
    void refusesStreamsBeyondTheLimit() throws Exception {
        for (int count = 0; count <= AdminServer.STREAMS_MAX; count++) {
            client.request(2 * count + 1, "POST", "/api/v1/sessions", false, JSON);
        }

        var refusal = client.awaitFrame(Http2FrameTypes.RST_STREAM);

        assertThat(refusal.streamId()).isEqualTo(2 * AdminServer.STREAMS_MAX + 1);
        assertThat(refusal.errorCode()).isEqualTo(Http2Error.REFUSED_STREAM.code());
    }

    @Test
    void aClientMaySendLittleThatIsNotReadYet() throws Exception {
        assertThat(Http2Windows.grantedTo(client)).isEqualTo(Http2Windows.OF_THE_PROTOCOL);
    }

    @Test
    void rapidResetsEndTheConnection() throws Exception {
        for (int count = 0; count <= AdminServer.RESETS_MAX; count++) {
            int stream = 2 * count + 1;
            client.request(stream, "POST", "/api/v1/sessions", false, JSON).reset(stream, CANCEL);
        }

        assertThat(client.awaitFrame(Http2FrameTypes.GO_AWAY).errorCode())
                .isEqualTo(Http2Error.ENHANCE_YOUR_CALM.code());
    }

    @Test
    void limitsTheMetricsPagesThatAClientDoesNotRead() throws Exception {
        byte[] initialWindowOfOneByte = {0, 4, 0, 0, 0, 1};
        client.frame(Http2FrameTypes.SETTINGS, 0, 0, initialWindowOfOneByte);
        for (int count = 0; count < AdminRouter.UNSENT_METRICS_MAX; count++) {
            assertThat(status(2 * count + 1, "/metrics")).isEqualTo("200");
        }

        assertThat(status(101, "/metrics")).isEqualTo("429");

        client.reset(1, CANCEL);
        assertThat(status(103, "/metrics")).isEqualTo("200");
    }

    @Tag("full")
    @Test
    @Tag("soak")
    void connectionsThatSendNoPrefaceCountTowardsTheLimit() throws Exception {
        openEventStream(1);
        var silent = new ArrayList<SSLSocket>();
        try {
            while (silent.size() < AdminConnectionLimiter.MAX) {
                silent.add(handshake("h2"));
            }

            // Times out unless the server closed the connection.
            silent.getFirst().getInputStream().transferTo(OutputStream.nullOutputStream());
            assertThat(status(3, "/livez")).isEqualTo("200");
        } finally {
            for (var socket : silent) {
                socket.setSoTimeout(1);
                socket.close();
            }
        }
    }

    private SSLSocket handshake(String protocol) throws IOException {
        var socket = (SSLSocket) tls.getSocketFactory().createSocket(InetAddress.getLoopbackAddress(), server.port());
        var parameters = socket.getSSLParameters();
        parameters.setApplicationProtocols(new String[] {protocol});
        socket.setSSLParameters(parameters);
        socket.setTcpNoDelay(true);
        socket.setSoTimeout(20_000);
        socket.startHandshake();
        assertThat(socket.getApplicationProtocol()).isEqualTo(protocol);
        return socket;
    }

    private RawHttp2Connection.Response login(int stream, String origin) throws IOException {
        var body = JsonObject.of("email", TestOperators.ADA, "password", TestOperators.PASSWORD);
        client.headers(
                stream,
                false,
                ":method: POST",
                ":scheme: https",
                ":authority: usher.example:8480",
                ":path: /api/v1/sessions",
                "origin: " + origin,
                JSON);
        return client.data(stream, body.encode(), true).response(stream);
    }

    private void openEventStream(int stream) throws IOException {
        assertThat(status(stream, "/api/v1/events", TOKEN)).isEqualTo("200");
    }

    private String status(int stream, String path, String... fields) throws IOException {
        client.request(stream, "GET", path, true, fields);
        return client.decode(client.awaitFrame(Http2FrameTypes.HEADERS)).getOrDefault(":status", "");
    }
}
