package dev.usher.gateway.data.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.usher.gateway.core.config.listener.CipherSuite;
import dev.usher.gateway.core.exchange.AccessLogEntry;
import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.testkit.ConnectionFaults;
import dev.usher.gateway.testkit.GatewayProcess;
import dev.usher.gateway.testkit.LocalPorts;
import dev.usher.gateway.testkit.RawClient;
import dev.usher.gateway.testkit.StubDirector;
import dev.usher.gateway.testkit.TestCertificates;
import dev.usher.gateway.testkit.TestCertificates.IssuedCertificate;
import dev.usher.gateway.testkit.TestGateway;
import dev.usher.gateway.testkit.TestGatewayOptions;
import io.netty.handler.ssl.OpenSsl;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.List;
import javax.net.ssl.ExtendedSSLSession;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Client certificates, revocation lists, ciphers and OCSP stapling at a listener.
class ListenerCertificatesIT {
    private static final String UPLOAD = "POST / HTTP/1.1\r\nHost: a\r\nContent-Length: 2\r\n\r\nx";

    private final TestCertificates authority = new TestCertificates();
    private final StubDirector director = StubDirector.answering("a");
    private final Path folder;
    private final IssuedCertificate server;
    private final IssuedCertificate agent;
    private final IssuedCertificate other;
    private final Path authorityFile;
    private final Path listFile;

    ListenerCertificatesIT(@TempDir Path folder) {
        this.folder = folder;
        server = authority.issue(folder, "server", "localhost");
        agent = authority.issue(folder, "agent");
        other = authority.issue(folder, "other");
        authorityFile = folder.resolve("ca.crt");
        listFile = folder.resolve("ca.crl");
        TestCertificates.write(authorityFile, authority.caPem());
        TestCertificates.write(listFile, authority.revocationList());
    }

    @AfterEach
    void closeDirector() {
        director.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"TLSv1.2", "TLSv1.3"})
    void aCertificateTakesTheTokensPlaceAlsoInAResumedSession(String version) throws IOException {
        var context = authority.serverContext(agent);
        try (var gateway =
                mutual("http").token("unused", "secret", Long.MAX_VALUE).start()) {
            for (int i = 0; i < 2; i++) {
                try (var client = RawClient.connectTls(gateway.port(), context, version)) {
                    var response = client.send("GET / HTTP/1.1\r\nHost: a\r\nX-Usher-Client-Subject: CN=root\r\n\r\n")
                            .reply();

                    assertThat(response.status()).isEqualTo(200);
                    assertThat(director.received().get(i).field("x-usher-client-subject"))
                            .isEqualTo("CN=agent");
                    assertThat(gateway.logEntry(i).connection())
                            .isEqualTo(new AccessLogEntry.DeviceConnection(null, 0, "CN=agent"));
                }
            }
        }
    }

    @Test
    void aClientWithoutACertificateOfTheAuthorityReachesNoDirector() {
        var stranger = new TestCertificates().issue(folder, "stranger");
        try (var gateway = mutual("http").start()) {
            assertRefused(gateway, authority.clientContext());
            assertRefused(gateway, authority.serverContext(stranger));

            assertThat(gateway.logEntry(1).cause()).isEqualTo(RejectionCause.TLS_HANDSHAKE_FAILED);
            assertThat(director.received()).isEmpty();
        }
    }

    @Test
    void aRevocationEndsWhatTheCertificateHasOpenAndNothingElse() throws Exception {
        var context = authority.serverContext(agent);
        try (var gateway = mutual("http").start();
                var idle = RawClient.connectTls(gateway.port(), context);
                var uploading = RawClient.connectTls(gateway.port(), context);
                var innocent = RawClient.connectTls(gateway.port(), authority.serverContext(other))) {
            assertThat(idle.get("/").status()).isEqualTo(200);
            uploading.send(UPLOAD);
            innocent.send(UPLOAD);
            ConnectionFaults.await(
                    "both uploads have begun", () -> director.received().size() == 3);

            TestCertificates.write(listFile, authority.revocationList(agent));
            gateway.reloadCertificates();

            assertThat(uploading.reply().code()).isEqualTo("client_certificate_invalid");
            var refused = idle.get("/");
            assertThat(refused.status()).isEqualTo(503);
            assertThat(refused.field("connection")).isEqualTo("close");
            assertRefused(gateway, context);
            assertThat(List.of(gateway.logEntry(1), gateway.logEntry(2), gateway.logEntry(3)))
                    .extracting(AccessLogEntry::detail)
                    .containsOnly(ClientHandshakeFailure.REVOKED, ClientHandshakeFailure.REVOKED + ": CN=agent");
            assertThat(innocent.send("y").reply().status()).isEqualTo(200);
        }
    }

    /// The new authority has the same name, so only its key tells them apart.
    @ParameterizedTest
    @ValueSource(strings = {"http", "tcp"})
    void anOpenConnectionEndsWhenItsAuthorityIsReplacedButNotWhenOneIsAdded(String protocol) throws Exception {
        var next = new TestCertificates();
        try (var gateway = mutual(protocol).start();
                var client = RawClient.connectTls(gateway.port(), authority.serverContext(agent))) {
            TestCertificates.write(authorityFile, authority.caPem() + next.caPem());
            gateway.reloadCertificates();
            assertThat(client.get("/").status()).isEqualTo(200);
            client.send(UPLOAD);

            ConnectionFaults.await("it rests", () -> protocol.equals("http") || gateway.restingConnections() == 1);
            TestCertificates.write(authorityFile, next.caPem());
            TestCertificates.write(listFile, next.revocationList());
            gateway.reloadCertificates();

            ConnectionFaults.await(
                    "it is cut",
                    () -> gateway.logEntries().stream()
                            .anyMatch(entry -> entry.cause() == RejectionCause.CLIENT_CERTIFICATE_INVALID));
        }
    }

    @Test
    void aRevocationDoesNotWaitForARenewal() throws IOException {
        try (var gateway = mutual("http").start()) {
            TestCertificates.write(server.key(), "not written yet");
            TestCertificates.write(listFile, authority.revocationList(agent));

            assertThatThrownBy(gateway::reloadCertificates).hasMessageContaining("server.key");

            assertRefused(gateway, authority.serverContext(agent));
            try (var client = RawClient.connectTls(gateway.port(), authority.serverContext(other))) {
                assertThat(client.get("/").status()).isEqualTo(200);
            }
        }
    }

    @Test
    void anExpiredAuthorityReplacesNoValidOneAndHoldsUpNoRevocation() throws IOException {
        try (var gateway = mutual("http").start()) {
            var expired = authority.crossSign(authority, TestCertificates.NOT_BEFORE.plusSeconds(1));
            TestCertificates.write(authorityFile, TestCertificates.pem(expired));
            TestCertificates.write(listFile, authority.revocationList(agent));

            assertThatThrownBy(gateway::reloadCertificates).hasMessageContainingAll("ca.crt", "2020-01-01T00:00:01Z");

            assertRefused(gateway, authority.serverContext(agent));
            try (var client = RawClient.connectTls(gateway.port(), authority.serverContext(other))) {
                assertThat(client.get("/").status()).isEqualTo(200);
            }
        }
    }

    @Test
    void aRefusalNamesTheCertificateAndWhatIsWrongWithIt() throws IOException {
        var expired = authority.issue(folder, "expired", "EC", TestCertificates.NOT_BEFORE.plusSeconds(1));
        var stranger = new TestCertificates().issue(folder, "stranger");
        try (var gateway = mutual("http").start()) {
            assertRefused(gateway, authority.serverContext(expired));
            assertRefused(gateway, authority.serverContext(stranger));

            ConnectionFaults.await("both are logged", () -> gateway.logEntries().size() == 2);
            assertThat(gateway.logEntries())
                    .extracting(AccessLogEntry::detail)
                    .containsExactlyInAnyOrder(
                            "the client certificate has expired: CN=expired",
                            "the client certificate is not from an authority in client_ca_file: CN=stranger");
        }
    }

    @Test
    void anExpiredAuthorityInTheFileAdmitsNobody() throws IOException {
        var expired = new TestCertificates("expired", authority, TestCertificates.NOT_BEFORE.plusSeconds(1));
        TestCertificates.write(authorityFile, authority.caPem() + expired.caPem());
        var leaf = expired.issue(folder, "leaf");
        try (var gateway = mutual("http").start();
                var client = RawClient.connectTls(gateway.port(), authority.serverContext(leaf))) {
            assertThat(client.get("/").code()).isEqualTo("client_certificate_invalid");
        }
    }

    @Test
    void aRevokedAuthorityTakesAllBelowItAlong() throws Exception {
        var upper = new TestCertificates("upper", authority, TestCertificates.NOT_AFTER);
        var lower = new TestCertificates("lower", upper, TestCertificates.NOT_AFTER);
        X509Certificate[] chain = {lower.issue(folder, "leaf").leaf()};
        TestCertificates.write(authorityFile, authority.caPem() + upper.caPem() + lower.caPem());
        ClientCertificateVerifier.load(authorityFile, listFile).checkClientTrusted(chain, "EC");

        TestCertificates.write(
                listFile, authority.revocationList(new IssuedCertificate(folder, folder, upper.certificate())));

        var verifier = ClientCertificateVerifier.load(authorityFile, listFile);
        assertThatThrownBy(() -> verifier.checkClientTrusted(chain, "EC"))
                .hasMessageContaining(ClientHandshakeFailure.REVOKED);
    }

    @Test
    void aConnectionDoesNotOutlastItsCertificate() throws Exception {
        var verifier = ClientCertificateVerifier.load(authorityFile, null);
        var presented = new PresentedCertificate(verifier);
        try (var gateway = listener("http", "", "").start();
                var client = RawClient.connectTls(gateway.port(), authority.clientContext())) {
            // To the client's side, the server's certificate is the peer's.
            presented.onHandshake(((SSLSocket) client.socket()).getSession());
        }
        long end = TestCertificates.NOT_AFTER.toEpochMilli();

        assertThat(presented.check(verifier, true, end)).isNull();
        assertThat(presented.check(verifier, true, end + 1)).isEqualTo("the client certificate has expired");
        assertThat(new PresentedCertificate(null).check(null, true, 0)).isNotNull();
    }

    @ParameterizedTest
    @CsvSource({"0, 20, 0, 10", "200, 10, 100, 10", "200, 10, 100, 20", "200, 20, 0, 10"})
    void anOlderListDoesNotReplaceANewerOne(int number, int seconds, int olderNumber, int olderSeconds)
            throws Exception {
        TestCertificates.write(listFile, authority.revocationList(number, seconds, agent));
        try (var gateway = mutual("http").start()) {
            TestCertificates.write(listFile, authority.revocationList(olderNumber, olderSeconds));
            for (int i = 0; i < 2; i++) {
                assertThatThrownBy(gateway::reloadCertificates).hasMessageContainingAll("ca.crl", "older", "restart");
                assertRefused(gateway, authority.serverContext(agent));
            }

            TestCertificates.write(listFile, authority.revocationList(number + 1, seconds + 1));
            gateway.reloadCertificates();
            try (var client = RawClient.connectTls(gateway.port(), authority.serverContext(agent))) {
                assertThat(client.get("/").status()).isEqualTo(200);
            }
        }
    }

    @Test
    @Tag("soak")
    void aChangeOfTheListenersTlsSettingsBringsNoOlderListEither() throws Exception {
        TestCertificates.write(listFile, authority.revocationList(2, 0, agent));
        var ports = new LocalPorts();
        int port = ports.findFree();
        var text = """
                clusters: [{name: main, directors: ['127.0.0.1:%d']}]
                listeners: [{name: agents, address: '127.0.0.1:%d', target: {cluster: main},
                  tls: {certificates: [{cert_file: %s, key_file: %s}], client_ca_file: ca.crt, crl_file: ca.crl}}]
                """.formatted(director.port(), port, server.certificate(), server.key());
        try (var gateway = GatewayProcess.start(folder, ports, "{ready_delay: 0s}", text)) {
            gateway.awaitReady();
            TestCertificates.write(folder.resolve("older.crl"), authority.revocationList(1, 0));
            var file = folder.resolve("gateway.yaml");
            TestCertificates.write(file, Files.readString(file).replace("ca.crl", "older.crl"));

            assertThat(gateway.runCommand("reload", file.toString())).isNotZero();
            assertRefused(port, authority.serverContext(agent));
            try (var client = RawClient.connectTls(port, authority.serverContext(other))) {
                assertThat(client.get("/").status()).isEqualTo(200);
            }
        }
    }

    @Test
    void eachAuthorityKeepsItsNewestListWhileAnotherGetsANewOne() throws Exception {
        var second = new TestCertificates("second", authority, TestCertificates.NOT_AFTER);
        var ofSecond = second.issue(folder, "of-second");
        TestCertificates.write(authorityFile, authority.caPem() + second.caPem());
        TestCertificates.write(listFile, authority.revocationList(9, 0, agent) + second.revocationList(1, 0));
        try (var gateway = mutual("http").start()) {
            TestCertificates.write(listFile, second.revocationList(2, 0, ofSecond));

            assertThatThrownBy(gateway::reloadCertificates).hasMessageContaining("missing");
            assertRefused(gateway, authority.serverContext(agent));
            assertRefused(gateway, authority.serverContext(ofSecond));
        }
    }

    @Test
    void aListThatNoConfiguredAuthorityHasSignedChangesNothing() throws IOException {
        try (var gateway = mutual("http").start();
                var client = RawClient.connectTls(gateway.port(), authority.serverContext(agent))) {
            TestCertificates.write(listFile, new TestCertificates().revocationList(agent));

            assertThatThrownBy(gateway::reloadCertificates)
                    .hasMessageContaining("(expected: one that a certificate in client_ca_file has signed)");
            assertThat(client.get("/").status()).isEqualTo(200);
        }
    }

    @Test
    void onlyTheConfiguredCiphersAreOfferedAndTheFirstIsPreferred() throws IOException {
        var ciphers = ", ciphers: [ECDHE-ECDSA-AES128-SHA, TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384]";
        try (var gateway = listener("http", "", ciphers).start();
                var client = RawClient.connectTls(gateway.port(), authority.clientContext(), "TLSv1.2");
                var modern = RawClient.connectTls(gateway.port(), authority.clientContext(), "TLSv1.3");
                var unlisted = (SSLSocket)
                        authority.clientContext().getSocketFactory().createSocket("127.0.0.1", gateway.port())) {
            unlisted.setEnabledCipherSuites(new String[] {"TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256"});

            assertThat(((SSLSocket) client.socket()).getSession().getCipherSuite())
                    .isEqualTo("TLS_ECDHE_ECDSA_WITH_AES_128_CBC_SHA");
            assertThat(modern.get("/").status()).isEqualTo(200);
            assertThatThrownBy(unlisted::startHandshake).isInstanceOf(SSLException.class);
        }
    }

    @ParameterizedTest
    @EnumSource(CipherSuite.class)
    void boringSslHasEverySuiteThatCanBeConfigured(CipherSuite suite) {
        assertThat(OpenSsl.isCipherSuiteAvailable(suite.name())).isTrue();
        assertThat(OpenSsl.availableOpenSslCipherSuites()).contains(suite.openSslName());
    }

    @Test
    void anOcspResponseIsStapledOnlyWhileItIsCurrentAndAboutTheCertificate() throws Exception {
        var file =
                Files.write(folder.resolve("server.ocsp"), authority.ocspResponse(server, TestCertificates.NOT_AFTER));
        try (var gateway = listener("http", ", ocsp_file: " + file, "").start()) {
            assertThat(stapled(gateway)).hasSize(1).first().isEqualTo(Files.readAllBytes(file));

            Files.write(file, authority.ocspResponse(server, TestCertificates.NOT_BEFORE));
            gateway.reloadCertificates();
            assertThat(stapled(gateway)).isEmpty();

            Files.write(file, authority.ocspResponse(other, TestCertificates.NOT_AFTER));
            gateway.reloadCertificates();
            assertThat(stapled(gateway)).isEmpty();

            Files.write(file, new byte[0]);
            gateway.reloadCertificates();
            assertThat(stapled(gateway)).isEmpty();
        }
    }

    private List<byte[]> stapled(TestGateway gateway) throws IOException {
        try (var client = RawClient.connectTls(gateway.port(), authority.clientContext())) {
            return ((ExtendedSSLSession) ((SSLSocket) client.socket()).getSession()).getStatusResponses();
        }
    }

    private static void assertRefused(TestGateway gateway, SSLContext context) {
        assertRefused(gateway.port(), context);
    }

    private static void assertRefused(int port, SSLContext context) {
        assertThatThrownBy(() -> {
                    try (var client = RawClient.connectTls(port, context)) {
                        client.get("/");
                    }
                })
                .isInstanceOf(IOException.class);
    }

    private TestGatewayOptions mutual(String protocol) {
        return listener(
                protocol + ", token: client_certificate",
                "",
                ", client_ca_file: " + authorityFile + ", crl_file: " + listFile);
    }

    private TestGatewayOptions listener(String protocol, String certificateKeys, String tlsKeys) {
        return TestGatewayOptions.with(director)
                .listener("protocol: %s, tls: {certificates: [{cert_file: %s, key_file: %s%s}]%s}"
                        .formatted(protocol, server.certificate(), server.key(), certificateKeys, tlsKeys));
    }
}
