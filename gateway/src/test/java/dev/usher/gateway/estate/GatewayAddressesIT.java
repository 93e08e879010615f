package dev.usher.gateway.estate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.Eventually;
import dev.usher.gateway.testkit.GatewayProcess;
import dev.usher.gateway.testkit.LocalPorts;
import dev.usher.gateway.testkit.StubDirector;
import dev.usher.gateway.testkit.TestCertificates;
import dev.usher.gateway.testkit.TestPostgresql;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests that the sidecar configuration of a self-managed cluster lists all gateways with addresses that
/// sidecars can connect to.
@Tag("soak")
class GatewayAddressesIT {

    private static final Duration LIMIT = Duration.ofSeconds(60);

    private final LocalPorts ports = new LocalPorts();
    private final List<StubDirector> directors =
            List.of(StubDirector.answering("d-1"), StubDirector.answering("d-2"), StubDirector.answering("d-3"));

    @TempDir
    private Path folder = Path.of("");

    @AfterEach
    void closeDirectors() {
        directors.forEach(StubDirector::close);
    }

    @Test
    void theDownloadedConfigurationListsAllGateways() throws Exception {
        try (var server = TestPostgresql.start()) {
            var database = server.createDatabase();
            var url = TestPostgresql.url(database);
            try (var editor = new StoreEditor(database, yaml(1))) {
                editor.createCluster("local", directors);
            }
            int port = ports.findFree();
            try (var first = gateway("edge-1", url, port, "").awaitReady();
                    var second = gateway("edge-2", url, ports.findFree(), "advertise: edge-2.example.com:443")
                            .awaitReady()) {
                for (var gateway : List.of(first, second)) {
                    Eventually.holds("both gateways are listed", LIMIT, () -> {
                        var file = download(gateway);
                        return file.contains(":" + port + "\"") && file.contains("\"edge-2.example.com:443\"");
                    });
                    assertThat(download(gateway)).doesNotContain("0.0.0.0");
                }
            }
        }
    }

    private static String download(GatewayProcess gateway) {
        return gateway.adminApi().get("/api/v1/clusters/local/config").body();
    }

    private GatewayProcess gateway(String name, String url, int port, String advertiseSetting) throws IOException {
        var gatewayFolder = Files.createDirectories(folder.resolve(name));
        new TestCertificates().issue(gatewayFolder, "control", "127.0.0.1");
        var storeAndControl = """
                store: {url: "%s", secret_key: "%s"}
                control:
                  address: 0.0.0.0:%d
                  tls: {cert_file: control.crt, key_file: control.key}
                  %s
                """.formatted(url, StoreEditor.SECRET_KEY, port, advertiseSetting);
        return GatewayProcess.startNamed(
                name, gatewayFolder, ports, "{ready_delay: 0s}", storeAndControl + yaml(ports.findFree()));
    }

    private static String yaml(int port) {
        return """
                listeners:
                  - {name: agents, address: "127.0.0.1:%d", target: {cluster: local, service: http}}
                """.formatted(port);
    }
}
