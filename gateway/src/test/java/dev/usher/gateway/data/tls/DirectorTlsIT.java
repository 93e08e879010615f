package dev.usher.gateway.data.tls;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.core.config.cluster.ServiceSettings;
import dev.usher.gateway.core.config.cluster.ServiceSettings.Protocol;
import dev.usher.gateway.core.config.shared.CertificateFileSettings;
import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.core.snapshot.DirectorTls;
import dev.usher.gateway.testkit.RawClient;
import dev.usher.gateway.testkit.TestCertificates;
import dev.usher.gateway.testkit.TestCertificates.IssuedCertificate;
import dev.usher.gateway.testkit.TestGatewayOptions;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.ClientAuth;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.net.PemKeyCertOptions;
import io.vertx.core.net.PemTrustOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.stream.IntStream;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// TLS to Directors, which are Vert.x servers.
@Timeout(20)
class DirectorTlsIT {

    private static final String REQUEST = "GET / HTTP/1.1\r\nHost: a\r\nConnection: close\r\n\r\n";

    @TempDir
    Path folder;

    private final TestCertificates certificates = new TestCertificates();
    private final Vertx vertx = Vertx.vertx();

    @AfterEach
    void close() {
        vertx.close().await();
    }

    /// Starts a Director that answers with the version of HTTP that it was asked with.
    private HttpServer start(String certificateName, HttpVersion... versions) {
        return start(certificates.issue(folder, "director", certificateName), versions);
    }

    private HttpServer start(IssuedCertificate files, HttpVersion... versions) {
        var options = new HttpServerOptions()
                .setSsl(true)
                .setUseAlpn(true)
                .setAlpnVersions(List.of(versions))
                .setKeyCertOptions(new PemKeyCertOptions()
                        .setCertPath(files.certificate().toString())
                        .setKeyPath(files.key().toString()));
        return vertx.createHttpServer(options)
                .requestHandler(request ->
                        request.response().end(request.version() + " " + request.isSSL() + " " + request.authority()))
                .listen(0, "127.0.0.1")
                .await();
    }

    /// Starts a Director that answers with the name in the client's certificate.
    private HttpServer startMutual() {
        var files = certificates.issue(folder, "director", "127.0.0.1");
        var options = new HttpServerOptions()
                .setSsl(true)
                .setClientAuth(ClientAuth.REQUIRED)
                .setTrustOptions(new PemTrustOptions().addCertValue(Buffer.buffer(certificates.caPem())))
                .setKeyCertOptions(new PemKeyCertOptions()
                        .setCertPath(files.certificate().toString())
                        .setKeyPath(files.key().toString()));
        return vertx.createHttpServer(options)
                .requestHandler(request ->
                        request.response().end(clientName(request.connection().sslSession())))
                .listen(0, "127.0.0.1")
                .await();
    }

    private static String clientName(SSLSession session) {
        try {
            return session.getPeerPrincipal().getName();
        } catch (SSLPeerUnverifiedException e) {
            throw new AssertionError(e);
        }
    }

    private TestGatewayOptions gatewayOf(HttpServer director, Protocol protocol, String serverName) {
        var settings = new ServiceSettings.Tls(certificates.caPem(), serverName);
        return TestGatewayOptions.with()
                .connectTimeout(Duration.ofSeconds(15))
                .director("one", director.actualPort())
                .service(protocol, new DirectorTls(settings, certificates.trustManager()));
    }

    private static String responseOf(TestGatewayOptions options) throws IOException {
        try (var gateway = options.start();
                var client = RawClient.connect(gateway.port())) {
            return client.send(REQUEST).readToEnd();
        }
    }

    @Test
    void http1() throws IOException {
        var director = start("127.0.0.1", HttpVersion.HTTP_2, HttpVersion.HTTP_1_1);

        assertThat(responseOf(gatewayOf(director, Protocol.AUTO, ""))).contains("HTTP_1_1 true a");
    }

    @Test
    void http2() throws IOException {
        var director = start("127.0.0.1", HttpVersion.HTTP_2, HttpVersion.HTTP_1_1);

        assertThat(responseOf(gatewayOf(director, Protocol.H2, ""))).contains("HTTP_2 true a");
    }

    @Test
    void aDirectorMayHaveAKeyOfP521() throws IOException {
        var files = certificates.issue(folder, "director", "P-521", TestCertificates.NOT_AFTER, "127.0.0.1");

        assertThat(responseOf(gatewayOf(start(files, HttpVersion.HTTP_1_1), Protocol.AUTO, "")))
                .contains("HTTP_1_1 true a");
    }

    @Test
    void theServerNameReplacesTheAddress() throws IOException {
        var director = start("collectors.internal", HttpVersion.HTTP_1_1);

        assertThat(responseOf(gatewayOf(director, Protocol.AUTO, "collectors.internal")))
                .contains("HTTP_1_1 true a");
    }

    @Test
    void theGatewayPresentsItsOwnCertificate() throws Exception {
        var director = startMutual();
        var files = certificates.issue(folder, "gateway-1", "gateway-1");
        var settings = new CertificateFileSettings(files.certificate(), files.key());
        var options = gatewayOf(director, Protocol.AUTO, "")
                .clientCertificate(ReloadableClientCertificate.open(settings, InstantSource.system()));

        assertThat(responseOf(options)).contains("CN=gateway-1");
    }

    @Test
    void aCertificateForAnotherNameIsRejected() throws IOException {
        var director = start("127.0.0.2", HttpVersion.HTTP_2, HttpVersion.HTTP_1_1);

        expectTlsFailure(
                gatewayOf(director, Protocol.AUTO, ""),
                "no name \"127.0.0.1\" in the certificate, which has 127.0.0.2");
        expectTlsFailure(
                gatewayOf(director, Protocol.H2, "other.internal"),
                "no name \"other.internal\" in the certificate, which has 127.0.0.2");
    }

    @Test
    void onlySomeNamesOfACertificateAreListed() throws IOException {
        var names = IntStream.rangeClosed(1, 7).mapToObj(i -> i + ".internal").toArray(String[]::new);
        var files = certificates.issue(folder, "director", names);

        expectTlsFailure(
                gatewayOf(start(files, HttpVersion.HTTP_1_1), Protocol.AUTO, ""),
                "which has 1.internal, 2.internal, 3.internal, 4.internal, 5.internal and 2 more");
        expectTlsFailure(
                gatewayOf(
                        start(certificates.issue(folder, "unnamed"), HttpVersion.HTTP_1_1),
                        Protocol.AUTO,
                        "unnamed.internal"),
                "which has only the subject CN=unnamed");
    }

    @Test
    void aCertificateOfAnotherAuthorityIsRejected() throws IOException {
        var director = start("127.0.0.1", HttpVersion.HTTP_1_1);
        var tls = new DirectorTls(new ServiceSettings.Tls("", ""), new TestCertificates().trustManager());

        expectTlsFailure(
                gatewayOf(director, Protocol.AUTO, "").service(Protocol.AUTO, tls), "not signed by a trusted CA");
    }

    @Test
    void aDirectorWithoutHttp2IsReported() throws IOException {
        var director = start("127.0.0.1", HttpVersion.HTTP_1_1);

        expectFailure(
                gatewayOf(director, Protocol.H2, ""), RejectionCause.DIRECTOR_WITHOUT_HTTP2, "does not agree to h2");
    }

    private static void expectTlsFailure(TestGatewayOptions options, String detail) throws IOException {
        expectFailure(options, RejectionCause.DIRECTOR_TLS_FAILED, detail);
    }

    private static void expectFailure(TestGatewayOptions options, RejectionCause cause, String detail)
            throws IOException {
        try (var gateway = options.start();
                var client = RawClient.connect(gateway.port())) {
            assertThat(client.send(REQUEST).readToEnd())
                    .startsWith("HTTP/1.1 " + (cause == RejectionCause.DIRECTOR_WITHOUT_HTTP2 ? 502 : 503))
                    .contains(cause.code());
            var entry = gateway.logEntry(0);
            assertThat(entry.cause()).isEqualTo(cause);
            assertThat(entry.detail()).startsWith("TLS: ").contains(detail);
        }
    }
}
