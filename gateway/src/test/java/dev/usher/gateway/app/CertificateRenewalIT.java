package dev.usher.gateway.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.usher.foundation.pem.ValidityPeriod;
import dev.usher.foundation.time.Eventually;
import dev.usher.gateway.app.takeover.CommandSocketClient;
import dev.usher.gateway.app.takeover.ReloadResult;
import dev.usher.gateway.testkit.GatewayProcess;
import dev.usher.gateway.testkit.LocalPorts;
import dev.usher.gateway.testkit.ResumingClient;
import dev.usher.gateway.testkit.TestCertificates;
import dev.usher.gateway.testkit.TestCertificates.IssuedCertificate;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Certificates and TLS sessions through the reloads and takeovers of a gateway's process.
@Tag("soak")
class CertificateRenewalIT {
    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final Instant PAST = TestCertificates.NOT_BEFORE.plusSeconds(1);

    private final TestCertificates root = new TestCertificates();
    private final LocalPorts ports = new LocalPorts();
    private final int first = ports.findFree();
    private final int second = ports.findFree();
    private final int control = ports.findFree();
    private final Path folder;
    private final IssuedCertificate valid;

    CertificateRenewalIT(@TempDir Path folder) {
        this.folder = folder;
        valid = root.issue(folder, "server", "localhost");
        TestCertificates.write(folder.resolve("directors.crt"), root.caPem());
    }

    @Test
    void anExpiredCertificateIsNamedAndReplacesNothing() throws IOException {
        try (var gateway = start()) {
            awaitCommandSocket(gateway);
            root.issue(folder, "server", "EC", PAST, "localhost");

            assertThat(reload().outcome()).isEqualTo(ReloadResult.Outcome.CERTIFICATES_UNUSABLE);
            assertThat(reload().lines()).hasSize(3).allMatch(line -> line.contains("server.crt: valid from"));
            assertThat(gateway.adminApi().get("/metrics").body())
                    .containsPattern("usher_tls_certificate_refused.*server.crt.*" + PAST + ".* 1");
            assertThat(gateway.adminApi().get("/api/v1/status").body()).contains("server.crt", PAST.toString());

            TestCertificates.write(folder.resolve("directors.crt"), TestCertificates.pem(root.crossSign(root, PAST)));
            assertThat(reload().lines())
                    .singleElement()
                    .asString()
                    .contains("cluster/main/service/http/ca", PAST.toString());
            try (var successor = gateway.startSuccessor()) {
                assertThat(successor.process().exitCode(120)).isEqualTo(78);
                assertThat(successor.process().output()).containsPattern("cannot take over: .*server.crt.*http/ca");
            }

            TestCertificates.write(folder.resolve("directors.crt"), root.caPem());
            root.issue(folder, "next", "EC", PAST, "another.example");
            edit(
                    "name: first, tls: {certificates: [{cert_file: server.crt, key_file: server.key",
                    "name: renamed, tls: {certificates: [{cert_file: next.crt, key_file: next.key");
            assertThat(reload().lines()).singleElement().asString().contains("next.crt", PAST.toString());
            assertThat(served()).containsOnly(valid.leaf());
        }
    }

    @Test
    void aReloadWarnsOfLostNamesOnceAndOfRoutesThatLeadNowhere() throws IOException {
        root.issue(folder, "server", "localhost", "127.0.0.1");
        try (var gateway = start()) {
            awaitCommandSocket(gateway);
            root.issue(folder, "server", "localhost");
            edit("target: {cluster: main", "target: {cluster: mian");

            assertThat(reload().warnings().toString())
                    .contains("no longer names [127.0.0.1]", "refuses their traffic: [mian]");
            assertThat(reload().warnings().toString()).contains("[mian]").doesNotContain("no longer names");
        }
    }

    @Test
    void aDryRunComparesOtherFilesWithTheCertificatesInUse() throws IOException {
        try (var gateway = start()) {
            awaitCommandSocket(gateway);
            root.issue(folder, "good", "localhost");
            var wrong = new TestCertificates("Other Root", root, TestCertificates.NOT_AFTER)
                    .issue(folder, "wrong", "another.example");
            TestCertificates.write(wrong.certificate(), TestCertificates.pem(wrong.leaf()));

            assertThat(previewWarnings("good.crt", "good.key")).doesNotContain("good.");
            assertThat(previewWarnings("good.crt", "wrong.key")).contains("wrong.key");
            assertThat(previewWarnings("wrong.crt", "wrong.key"))
                    .containsOnlyOnce("no longer names [localhost]")
                    .contains("from another authority");
            assertThat(served()).containsOnly(valid.leaf());

            edit("server.crt, key_file: server.key}]", "wrong.crt, key_file: wrong.key}]");
            gateway.process().awaitOutput("no longer names [localhost]");
        }
    }

    private String previewWarnings(String certificate, String key) throws IOException {
        var text = Files.readString(folder.resolve("gateway.yaml"))
                .replace("server.crt, key_file: server.key}]", certificate + ", key_file: " + key + "}]");
        return new CommandSocketClient(folder.resolve("data/it.sock"))
                .preview(Files.writeString(folder.resolve("next.yaml"), text))
                .getJsonArray("warnings")
                .encode();
    }

    @Test
    @Tag("soak")
    void anEarlyCertificateIsTakenOnceItIsValid() throws IOException {
        try (var gateway = start()) {
            awaitCommandSocket(gateway);
            var soon = new ValidityPeriod(Instant.now().plusSeconds(15), TestCertificates.NOT_AFTER);
            var inPlace = root.issue(folder, "server", "EC", soon, "localhost").leaf();
            var elsewhere = root.issue(folder, "next", "EC", soon, "localhost").leaf();
            edit(
                    "first, tls: {certificates: [{cert_file: server.crt, key_file: server.key",
                    "first, tls: {certificates: [{cert_file: next.crt, key_file: next.key");

            assertThat(reload().outcome()).isEqualTo(ReloadResult.Outcome.REFUSED);
            assertThat(served()).containsOnly(valid.leaf());

            Eventually.holds("all are taken", LIMIT, () -> served().equals(List.of(elsewhere, inPlace, inPlace)));
            Eventually.holds(
                    "no problem is left",
                    LIMIT,
                    () -> Objects.equals(gateway.adminApi().metric("usher_config_last_reload_successful"), 1.0));
            assertThat(gateway.adminApi().get("/metrics").body())
                    .doesNotContainPattern("usher_tls_certificate_refused\\{.* 1");
        }
    }

    @Test
    void aSessionOutlivesATakeoverButOnlyAtItsListenerAndWithItsDemands() throws IOException {
        var clients = Stream.of("TLSv1.2", "TLSv1.3")
                .map(version -> new ResumingClient(root.clientContext(), version))
                .toList();
        try (var gateway = start()) {
            awaitCommandSocket(gateway);
            assertResumed(clients, first, false);

            try (var _ = gateway.takeOver()) {
                assertThat(gateway.process().exitCode(120)).isZero();
                assertResumed(clients, first, true);

                root.issue(folder, "next", "localhost");
                edit("[{cert_file: server.crt, key_file: server.key", "[{cert_file: next.crt, key_file: next.key");
                Eventually.holds(
                        "it is applied",
                        LIMIT,
                        () -> !root.servedCertificate(second).equals(valid.leaf()));
                assertResumed(clients, first, true);
                assertResumed(clients, second, false);

                edit("second, tls: {", "second, tls: {ciphers: [ECDHE-ECDSA-AES256-GCM-SHA384], ");
                assertThat(reload().outcome()).isEqualTo(ReloadResult.Outcome.APPLIED);
                assertResumed(clients, second, false);

                edit("second, tls: {", "second, tls: {client_ca_file: directors.crt, ");
                assertThat(reload().outcome()).isEqualTo(ReloadResult.Outcome.APPLIED);
                for (var client : clients) {
                    assertThatThrownBy(() -> client.resumes(second)).isInstanceOf(IOException.class);
                }
            }
        }
    }

    private static void assertResumed(List<ResumingClient> clients, int port, boolean expected) throws IOException {
        for (var client : clients) {
            assertThat(client.resumes(port)).as(client.version()).isEqualTo(expected);
        }
    }

    private void awaitCommandSocket(GatewayProcess gateway) {
        gateway.awaitReady();
        Eventually.holds("it takes commands", LIMIT, () -> Files.exists(folder.resolve("data/it.sock")));
    }

    private List<Certificate> served() {
        return Stream.of(first, second, control).map(root::servedCertificate).toList();
    }

    private void edit(String from, String to) throws IOException {
        var file = folder.resolve("gateway.yaml");
        Files.writeString(file, Files.readString(file).replace(from, to));
    }

    private ReloadResult reload() throws IOException {
        return new CommandSocketClient(folder.resolve("data/it.sock")).reload();
    }

    private GatewayProcess start() {
        return GatewayProcess.start(folder, ports, "{ready_delay: 0s}", """
                store: {}
                control: {address: "127.0.0.1:%4$d", tls: %1$s}
                listeners:
                  - {name: first, tls: {certificates: [%1$s]}, address: "127.0.0.1:%2$d", target: {cluster: main, service: http}}
                  - {name: second, tls: {certificates: [%1$s]}, address: "127.0.0.1:%3$d", target: {cluster: main, service: http}}
                clusters:
                  - name: main
                    directors: ["127.0.0.1:%5$d"]
                    access: {restriction: {enabled: true, sources: [127.0.0.1]}}
                    services: {http: {tls: {enabled: true, ca: "${file:directors.crt}"}}}
                """.formatted(
                        "{cert_file: server.crt, key_file: server.key}", first, second, control, ports.findFree()));
    }
}
