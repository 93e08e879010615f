package dev.usher.gateway.data.net;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.testkit.RawClient;
import dev.usher.gateway.testkit.StubDirector;
import dev.usher.gateway.testkit.TestCertificates;
import dev.usher.gateway.testkit.TestGatewayOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Clients with other keys than P-256, among them those that BoringSSL does not ask for by default.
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
}
