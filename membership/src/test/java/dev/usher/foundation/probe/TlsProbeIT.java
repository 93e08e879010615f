package dev.usher.foundation.probe;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.probe.ProbeResult.Cause;
import dev.usher.foundation.time.Ticker;
import dev.usher.foundation.time.Timers;
import dev.usher.membership.mesh.MeshCredentials;
import dev.usher.membership.mesh.TestMeshAuthority;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.ClientAuth;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.net.NetSocket;
import io.vertx.core.net.PemKeyCertOptions;
import io.vertx.core.net.PemTrustOptions;
import java.io.IOException;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// Probes servers with TLS, over HTTP/1.1 and gRPC.
@Timeout(60)
class TlsProbeIT {

    private static final TestMeshAuthority AUTHORITY = new TestMeshAuthority();
    private static final Instant PAST = Instant.parse("2020-01-01T00:00:00Z");
    private static final Instant FUTURE = Instant.parse("2100-01-01T00:00:00Z");

    private static final MeshCredentials VALID = AUTHORITY.server(PAST, FUTURE, "director-1");

    /// For checks that end before their timeout.
    private static final Duration LONG_TIMEOUT = Duration.ofSeconds(20);

    private static final Duration SHORT_TIMEOUT = Duration.ofMillis(300);

    private final Vertx vertx = Vertx.vertx();

    @AfterEach
    void close() throws Exception {
        await(vertx.close());
    }

    @Test
    void answersOverTlsAreHealthy() throws Exception {
        var tls = new VerifiedTls(AUTHORITY.certificate(), "director-1");
        var port = listen(VALID, HttpVersion.HTTP_1_1, HttpVersion.HTTP_2);

        assertThat(http(port, tls)).returns("status 200", ProbeResult::description);
        assertThat(grpc(port, tls)).returns("SERVING", ProbeResult::description);
    }

    @Test
    void withoutVerificationAnyCertificateIsAccepted() throws Exception {
        var port = listen(AUTHORITY.server(PAST, PAST.plusSeconds(1)), HttpVersion.HTTP_1_1, HttpVersion.HTTP_2);

        assertThat(http(port, UnverifiedTls.INSTANCE).cause()).isEqualTo(Cause.ANSWERED);
        assertThat(grpc(port, UnverifiedTls.INSTANCE).cause()).isEqualTo(Cause.ANSWERED);
    }

    @Test
    void aHealthyTargetGetsOneHandshakeASecondAndADoubtedOneGetsAll() throws Exception {
        var target = new ProbeTarget.Tcp("127.0.0.1", listen(VALID, HttpVersion.HTTP_1_1), UnverifiedTls.INSTANCE);
        var results = new LinkedBlockingQueue<String>();
        var nextChecks = new LinkedBlockingQueue<Runnable>();
        var timers = new Timers() {
            @Override
            public ScheduledTask after(Duration delay, Runnable task) {
                nextChecks.add(task);
                return () -> {};
            }

            @Override
            public ScheduledTask every(Duration period, Runnable task) {
                return () -> {};
            }
        };
        var listener = new ProbeListener() {
            @Override
            public void onResult(ProbeResult result) {
                results.add(result.description());
            }

            @Override
            public void onHealthChanged(ProbedHealth health, ProbeResult result) {}
        };
        var schedule = new ProbeIntervalAndThresholds(Duration.ofMillis(500), 1, 2);

        try (var probe = PeriodicProbe.start(
                target, new ProbeTimeouts(LONG_TIMEOUT, LONG_TIMEOUT), schedule, timers, listener)) {
            nextChecks.take().run();
            nextChecks.take().run();
            nextChecks.take();
            probe.checkNow();
            nextChecks.take();
        }

        var handshake = "TLS handshake completed";
        assertThat(results).containsExactly(handshake, "connected", handshake, handshake);
    }

    @Test
    void aCheckWithoutARequestCompletesTheHandshake() throws Exception {
        var tls = new VerifiedTls(AUTHORITY.certificate(), "director-1");
        var onlyHttp1 = listen(VALID, HttpVersion.HTTP_1_1);
        var onlyHttp2 = listen(VALID, HttpVersion.HTTP_2);
        var expired = listen(AUTHORITY.server(PAST, PAST.plusSeconds(1), "director-1"), HttpVersion.HTTP_2);
        var withoutTls = listen(new HttpServerOptions());

        assertThat(tcp(onlyHttp1, tls)).returns("TLS handshake completed", ProbeResult::description);
        assertThat(tcp(onlyHttp2, tls)).returns("TLS handshake completed", ProbeResult::description);
        assertFailed(tcp(expired, tls), "TLS: certificate expired on " + Date.from(PAST.plusSeconds(1)));
        assertFailed(tcp(withoutTls, tls), "TLS: the answer is not TLS");
    }

    /// With TLS 1.3 the client completes the handshake before the server looks for a certificate.
    @Test
    void aServerThatRejectsTheClientFailsWithoutARequest() throws Exception {
        var port = listen(tlsOptions(VALID)
                .setClientAuth(ClientAuth.REQUIRED)
                .setTrustOptions(new PemTrustOptions()
                        .addCertValue(Buffer.buffer(TestMeshAuthority.pem(AUTHORITY.certificate())))));

        assertFailed(tcp(port, UnverifiedTls.INSTANCE), "TLS: server sent the alert certificate_required");
    }

    @Test
    void aCertificateOfAnUnknownIssuerFails() throws Exception {
        var tls = new VerifiedTls(AUTHORITY.certificate(), "director-1");
        var sameIssuerName = new TestMeshAuthority().server(PAST, FUTURE, "director-1");
        var selfSigned = TestMeshAuthority.selfSigned("CN=director-1", "EC");

        for (var keys : List.of(sameIssuerName, selfSigned)) {
            assertFailed(http(listen(keys, HttpVersion.HTTP_1_1), tls), "TLS: certificate not signed by a trusted CA");
        }
    }

    @Test
    void aCertificateOutsideItsValidityFails() throws Exception {
        var tls = new VerifiedTls(AUTHORITY.certificate(), "director-1");
        var expired = AUTHORITY.server(PAST, PAST.plusSeconds(1), "director-1");
        var future = AUTHORITY.server(FUTURE, FUTURE.plusSeconds(1), "director-1");

        assertFailed(
                grpc(listen(expired, HttpVersion.HTTP_2), tls),
                "TLS: certificate expired on " + Date.from(PAST.plusSeconds(1)));
        assertFailed(
                grpc(listen(future, HttpVersion.HTTP_2), tls),
                "TLS: certificate not valid before " + Date.from(FUTURE));
    }

    @Test
    void aServerWithoutTheProtocolFails() throws Exception {
        var onlyHttp1 = listen(VALID, HttpVersion.HTTP_1_1);
        var onlyHttp2 = listen(VALID, HttpVersion.HTTP_2);
        var withoutAlpn = listen(tlsOptions(VALID).setUseAlpn(false));

        assertFailed(grpc(onlyHttp1, UnverifiedTls.INSTANCE), "TLS: server does not agree to h2 by ALPN");
        assertFailed(grpc(withoutAlpn, UnverifiedTls.INSTANCE), "TLS: server does not agree to h2 by ALPN");
        assertFailed(http(onlyHttp2, UnverifiedTls.INSTANCE), "TLS: server does not agree to http/1.1 by ALPN");
    }

    @Test
    void aServerWithoutTlsFails() throws Exception {
        var port = listen(new HttpServerOptions());

        assertFailed(http(port, UnverifiedTls.INSTANCE), "TLS: the answer is not TLS");
        assertFailed(grpc(port, UnverifiedTls.INSTANCE), "TLS: the answer is not TLS");
    }

    @Test
    void closingDuringTheHandshakeFails() throws Exception {
        var port = listen(socket -> socket.handler(_ -> socket.close()));

        assertFailed(http(port, UnverifiedTls.INSTANCE), "TLS: connection closed during the handshake");
    }

    @Test
    void aHandshakeWithoutAnAnswerTimesOut() throws Exception {
        var port = listen(socket -> socket.handler(_ -> {}));

        assertThat(run(new ProbeTarget.Http("127.0.0.1", port, "/", UnverifiedTls.INSTANCE), SHORT_TIMEOUT))
                .returns(Cause.TIMEOUT, ProbeResult::cause);
        assertThat(run(new ProbeTarget.Grpc("127.0.0.1", port, UnverifiedTls.INSTANCE), SHORT_TIMEOUT))
                .returns(Cause.TIMEOUT, ProbeResult::cause);
    }

    /// The server announces a record of 16 KiB, and sends it in more time than this test has.
    @Test
    void sendingSingleBytesDoesNotExtendTheHandshake() throws Exception {
        var port = listen(socket -> {
            socket.write(Buffer.buffer(new byte[] {22, 3, 3, 64, 0}));
            vertx.setPeriodic(10, _ -> socket.write(Buffer.buffer(new byte[1])));
        });

        assertThat(run(new ProbeTarget.Http("127.0.0.1", port, "/", UnverifiedTls.INSTANCE), SHORT_TIMEOUT))
                .returns(Cause.TIMEOUT, ProbeResult::cause);
    }

    private static void assertFailed(ProbeResult result, String description) {
        assertThat(result).returns(Cause.TLS_FAILED, ProbeResult::cause).returns(description, ProbeResult::description);
    }

    private int listen(MeshCredentials keys, HttpVersion... versions) throws Exception {
        return listen(tlsOptions(keys).setUseAlpn(true).setAlpnVersions(List.of(versions)));
    }

    private static HttpServerOptions tlsOptions(MeshCredentials keys) {
        var certificate = new PemKeyCertOptions()
                .addCertValue(Buffer.buffer(TestMeshAuthority.pem(keys.chain().getFirst())))
                .addKeyValue(Buffer.buffer(TestMeshAuthority.pem(keys.key())));
        return new HttpServerOptions().setSsl(true).setKeyCertOptions(certificate);
    }

    private int listen(HttpServerOptions options) throws Exception {
        return await(vertx.createHttpServer(options)
                        .requestHandler(TlsProbeIT::answer)
                        .listen(0, "127.0.0.1"))
                .actualPort();
    }

    private int listen(Handler<NetSocket> handler) throws Exception {
        return await(vertx.createNetServer().connectHandler(handler).listen(0, "127.0.0.1"))
                .actualPort();
    }

    private static <T> T await(Future<T> future) throws Exception {
        return future.toCompletionStage().toCompletableFuture().get(20, TimeUnit.SECONDS);
    }

    private static ProbeResult http(int port, ProbeTls tls) {
        return run(new ProbeTarget.Http("127.0.0.1", port, "/health", tls), LONG_TIMEOUT);
    }

    private static ProbeResult tcp(int port, ProbeTls tls) {
        return run(new ProbeTarget.Tcp("127.0.0.1", port, tls), LONG_TIMEOUT);
    }

    private static ProbeResult grpc(int port, ProbeTls tls) {
        return run(new ProbeTarget.Grpc("127.0.0.1", port, tls), LONG_TIMEOUT);
    }

    private static ProbeResult run(ProbeTarget target, Duration timeout) {
        return new Probe(target, timeout, Ticker.system()).run();
    }

    private static void answer(HttpServerRequest request) {
        var response = request.response();
        if (request.version() == HttpVersion.HTTP_2) {
            response.putTrailer("grpc-status", "0");
            response.end(Buffer.buffer(new byte[] {0, 0, 0, 0, 2, 8, 1}));
        } else {
            response.end();
        }
    }

    /// Trusts certificates for `serverName` that `issuer` signed.
    private record VerifiedTls(X509Certificate issuer, String serverName) implements ProbeTls {

        @Override
        public SSLSocket start(Socket connected, ProbeTarget target, List<String> protocols) throws IOException {
            var socket =
                    (SSLSocket) context().getSocketFactory().createSocket(connected, serverName, target.port(), true);
            var parameters = socket.getSSLParameters();
            parameters.setApplicationProtocols(protocols.toArray(String[]::new));
            parameters.setEndpointIdentificationAlgorithm("HTTPS");
            socket.setSSLParameters(parameters);
            return socket;
        }

        private SSLContext context() {
            try {
                var trusted = KeyStore.getInstance(KeyStore.getDefaultType());
                trusted.load(null, null);
                trusted.setCertificateEntry("issuer", issuer);
                var managers = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
                managers.init(trusted);
                var context = SSLContext.getInstance("TLS");
                context.init(null, managers.getTrustManagers(), null);
                return context;
            } catch (GeneralSecurityException | IOException e) {
                throw new AssertionError(e);
            }
        }
    }
}
