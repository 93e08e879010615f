package dev.usher.gateway.app;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.usher.foundation.time.Eventually;
import dev.usher.gateway.app.client.AdminApiClient;
import dev.usher.gateway.app.takeover.CommandSocket;
import dev.usher.gateway.app.takeover.CommandSocketClient;
import dev.usher.gateway.app.takeover.ReloadResult;
import dev.usher.gateway.core.config.GatewayConfiguration;
import dev.usher.gateway.testkit.JavaProcess;
import dev.usher.gateway.testkit.LocalPorts;
import dev.usher.gateway.testkit.TestCertificates;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("soak")
class AdminBuilderIT {

    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final int BAD_CONFIGURATION = 78;

    @TempDir
    Path folder = Path.of("");

    private final TestCertificates authority = new TestCertificates();
    private final LocalPorts ports = new LocalPorts();
    private final int port = ports.findFree();

    @Test
    void aNewCertificateIsServedWithoutARestart() throws IOException {
        var first = authority.issue(folder, "admin", "127.0.0.1");
        try (var gateway = gateway()) {
            Eventually.holds("the first certificate is served", LIMIT, () -> isServed(first));

            var other = authority.issue(folder, "other", "127.0.0.1");
            Files.copy(other.key(), first.key(), StandardCopyOption.REPLACE_EXISTING);
            Eventually.holds(
                    "the mistake is logged",
                    LIMIT,
                    () -> gateway.output()
                            .contains("admin: certificates not reloaded, the old ones stay in use: " + first.key()));
            assertThat(authority.servedCertificate(port)).isEqualTo(first.leaf());
            var settings = GatewayConfiguration.load(folder.resolve("gateway.yaml"))
                    .value()
                    .gateway();
            var reload = new CommandSocketClient(CommandSocket.pathOf(settings)).reload();
            assertThat(reload.outcome()).isEqualTo(ReloadResult.Outcome.CERTIFICATES_UNUSABLE);
            assertThat(reload.lines())
                    .singleElement()
                    .asString()
                    .contains(first.key().toString());

            var expiry = Instant.parse("2090-01-01T00:00:00Z");
            var second = authority.issue(folder, "admin", "EC", expiry, "127.0.0.1");
            Eventually.holds("the new certificate is served", LIMIT, () -> isServed(second));
            Eventually.holds(
                    "the reload is logged", LIMIT, () -> gateway.output().contains("admin: certificates reloaded"));
        }
    }

    @Test
    void noProblemOfAReloadHidesAnother() throws IOException {
        var admin = authority.issue(folder, "admin", "127.0.0.1");
        try (var _ = gateway()) {
            Eventually.holds("the gateway answers", LIMIT, () -> isServed(admin));
            var file = folder.resolve("gateway.yaml");
            var list = Files.writeString(folder.resolve("deny.csv"), "10.0.0.1\n");
            Files.writeString(file, "    access: {deny_file: deny.csv}\n", StandardOpenOption.APPEND);
            var socket =
                    CommandSocket.pathOf(GatewayConfiguration.load(file).value().gateway());
            Eventually.holds("commands are accepted", LIMIT, () -> Files.exists(socket));
            var commands = new CommandSocketClient(socket);
            assertThat(commands.reload().outcome()).isEqualTo(ReloadResult.Outcome.APPLIED);

            Files.writeString(admin.certificate(), "broken");
            Files.writeString(list, "Network,Gateway\n10.1.0.0/24,10.1.0.1\n");
            assertThat(commands.reload().toString()).contains("deny.csv: line 2", "certificates not reloaded");

            Files.writeString(file, "colour: red\n", StandardOpenOption.APPEND);
            assertThat(commands.reload().toString())
                    .contains("unknown key", "deny.csv: line 2", "certificates not reloaded");
        }
    }

    @Test
    void commandsTrustTheAuthoritiesInUsherCa() throws Exception {
        var admin = authority.issue(folder, "admin", "127.0.0.1");
        var ca = folder.resolve("ca.pem");
        TestCertificates.write(ca, authority.caPem());
        var url = URI.create("https://127.0.0.1:" + port);
        var credential = AdminApiClient.bearer("USHER_API_TOKEN", "of-nobody");
        try (var _ = gateway()) {
            Eventually.holds("the gateway answers", LIMIT, () -> isServed(admin));

            assertThatThrownBy(() -> new AdminApiClient(url, credential, null).get("/clusters"))
                    .hasMessageContaining("its certificate is not trusted (set USHER_CA to");
            var trust = AdminApiClient.trustOnly("USHER_CA", ca.toString());
            assertThatThrownBy(() -> new AdminApiClient(url, credential, trust).get("/clusters"))
                    .hasMessageContaining("[401 ");
        }

        assertThatThrownBy(
                        () -> AdminApiClient.trustOnly("USHER_CA", admin.key().toString()))
                .hasMessage("USHER_CA: " + admin.key()
                        + " (expected: a PEM file with certificates of authorities that are valid now)");
    }

    @Test
    void aWrongHttp2PrefaceIsNotLogged() throws IOException {
        var admin = authority.issue(folder, "admin", "127.0.0.1");
        try (var gateway = gateway()) {
            Eventually.holds("the gateway answers", LIMIT, () -> isServed(admin));
            try (var socket =
                    (SSLSocket) authority.clientContext().getSocketFactory().createSocket("127.0.0.1", port)) {
                var parameters = socket.getSSLParameters();
                parameters.setApplicationProtocols(new String[] {"h2"});
                socket.setSSLParameters(parameters);
                socket.setSoTimeout((int) LIMIT.toMillis());
                socket.getOutputStream().write(new byte[24]);
                socket.getInputStream().transferTo(OutputStream.nullOutputStream());
            }

            assertThat(isServed(admin)).isTrue();
            assertThat(gateway.output()).doesNotContain("preface");
        }
    }

    /// Their responses together are several times the memory of this gateway.
    @Test
    void clientsThatPipelineWithoutReadingLeaveMemoryForOthers() throws IOException {
        var admin = authority.issue(folder, "admin", "127.0.0.1");
        var request = "GET /assets/main.js HTTP/1.1\r\nHost: a\r\n";
        var factory = authority.clientContext().getSocketFactory();
        var stalled = new ArrayList<Socket>();
        try (var _ = gateway()) {
            Eventually.holds("the gateway answers", LIMIT, () -> isServed(admin));
            for (int count = 0; count < 12; count++) {
                stalled.add(factory.createSocket("127.0.0.1", port));
                stalled.getLast().setSoTimeout((int) LIMIT.toMillis());
                stalled.getLast()
                        .getOutputStream()
                        .write((request + "\r\n").repeat(120).getBytes(UTF_8));

                try (var other = factory.createSocket("127.0.0.1", port)) {
                    other.setSoTimeout((int) LIMIT.toMillis());
                    other.getOutputStream().write((request + "Connection: close\r\n\r\n").getBytes(UTF_8));
                    assertThat(other.getInputStream().readAllBytes()).hasSizeGreaterThan(100_000);
                }
            }
        } finally {
            for (var socket : stalled) {
                socket.close();
            }
        }
    }

    @Test
    void aKeyOfAnotherCertificateEndsTheStart() throws IOException {
        var admin = authority.issue(folder, "admin", "127.0.0.1");
        var other = authority.issue(folder, "other", "127.0.0.1");
        Files.copy(other.key(), admin.key(), StandardCopyOption.REPLACE_EXISTING);

        try (var gateway = gateway()) {
            assertThat(gateway.exitCode(60)).isEqualTo(BAD_CONFIGURATION);

            assertThat(gateway.output())
                    .contains(admin.key() + ": not the key of the certificate (expected: the key of "
                            + admin.certificate() + ")");
        }
    }

    private JavaProcess gateway() {
        var file = folder.resolve("gateway.yaml");
        int closed = ports.findConsecutive(3);
        TestCertificates.write(file, """
                version: 1
                gateway: {name: it}
                admin:
                  address: 127.0.0.1:%d
                  tls: {cert_file: admin.crt, key_file: admin.key}
                listeners:
                  - {name: in, address: "127.0.0.1:%d", target: {cluster: eu-west, service: http}}
                clusters:
                  - name: eu-west
                    directors:
                      - {name: d-1, address: 127.0.0.1, port: %3$d, services: {http: %4$d}}
                      - {name: d-2, address: 127.0.0.2, port: %3$d, services: {http: %4$d}}
                      - {name: d-3, address: 127.0.0.3, port: %3$d, services: {http: %4$d}}
                """.formatted(port, ports.findFree(), closed, closed + 2));
        return JavaProcess.start(
                folder.resolve("gateway.log"), JavaProcess.SMALL_JVM_FLAGS, Usher.class, "gateway", file.toString());
    }

    private boolean isServed(TestCertificates.IssuedCertificate certificate) {
        try {
            return authority.servedCertificate(port).equals(certificate.leaf());
        } catch (UncheckedIOException _) {
            return false;
        }
    }
}
