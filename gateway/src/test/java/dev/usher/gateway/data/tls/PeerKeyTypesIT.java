package dev.usher.gateway.data.tls;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.core.config.cluster.ServiceSettings;
import dev.usher.gateway.core.snapshot.DirectorTls;
import dev.usher.gateway.testkit.GatewayProcess;
import dev.usher.gateway.testkit.LocalPorts;
import dev.usher.gateway.testkit.RawClient;
import dev.usher.gateway.testkit.StubDirector;
import dev.usher.gateway.testkit.TestCertificates;
import dev.usher.gateway.testkit.TestGatewayOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Peers with other keys than P-256, among them those that BoringSSL does not ask for by default.
@Tag("soak")
class PeerKeyTypesIT {
    private final TestCertificates authority = new TestCertificates();

    @TempDir
    private Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"Ed25519", "P-521", "P-384", "RSA"})
    void aClientIsAdmitted(String algorithm) throws IOException {
        var agent = authority.issue(folder, "agent", algorithm, TestCertificates.NOT_AFTER);
        var file = Files.writeString(folder.resolve("ca.crt"), authority.caPem());
        var tls = authority.listenerTls(folder).replace("tls: {", "tls: {client_ca_file: " + file + ", ");
        try (var director = StubDirector.answering("a");
                var gateway = TestGatewayOptions.with(director).listener(tls).start()) {
            for (var version : List.of("TLSv1.3", "TLSv1.2")) {
                try (var client = RawClient.connectTls(gateway.port(), authority.serverContext(agent), version)) {
                    assertThat(client.get("/").status()).as(version).isEqualTo(200);
                }
            }
        }
    }

    @Test
    void aDirectorMayHaveAKeyOfEd25519() throws IOException {
        var files = authority.issue(folder, "director", "Ed25519", TestCertificates.NOT_AFTER, "127.0.0.1");
        var tls = new DirectorTls(new ServiceSettings.Tls(authority.caPem(), ""), authority.trustManager());
        try (var director = StubDirector.withTls("a", authority.serverContext(files), connection -> {
                    while (connection.request() != null) {
                        connection.ok("a");
                    }
                });
                var gateway = TestGatewayOptions.with(director)
                        .connectTimeout(Duration.ofSeconds(15))
                        .service(ServiceSettings.Protocol.AUTO, tls)
                        .start();
                var client = RawClient.connect(gateway.port())) {
            assertThat(client.get("/").status()).isEqualTo(200);
        }
    }

    /// Otherwise an event loop would read it, while the others wait.
    @Test
    void theLibraryIsReadBeforeTheFirstConnectionToADirector() throws IOException {
        var ports = new LocalPorts();
        var log = folder.resolve("classes.log");
        Files.writeString(folder.resolve("ca.crt"), authority.caPem());
        var yaml = """
                listeners: [{name: in, address: "127.0.0.1:0", target: {cluster: main, service: http}}]
                clusters:
                  - name: main
                    directors: ["127.0.0.1:%d"]
                    services: {http: {tls: {enabled: true, ca: "${file:ca.crt}"}}}
                """.formatted(ports.findFree());
        var environment = Map.of("JDK_JAVA_OPTIONS", "-XX:AOTMode=off -Xlog:class+load:file=" + log);

        try (var gateway = GatewayProcess.startNamed("it", folder, ports, "{ready_delay: 0s}", yaml, environment)) {
            gateway.awaitReady();

            assertThat(Files.readAllLines(log))
                    .filteredOn(line -> line.contains(BoringSslSymbols.class.getName()))
                    .isNotEmpty();
        }
    }
}
