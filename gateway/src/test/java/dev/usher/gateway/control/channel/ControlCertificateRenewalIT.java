package dev.usher.gateway.control.channel;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.app.Usher;
import dev.usher.gateway.testkit.GatewayProcess;
import dev.usher.gateway.testkit.JavaProcess;
import dev.usher.gateway.testkit.LocalPorts;
import dev.usher.gateway.testkit.TestCertificates;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A gateway's process with the files of an ACME client, which lack the root, and the processes of its sidecars.
@Tag("soak")
class ControlCertificateRenewalIT {
    private static final String CONNECTED = "connected to gateway ";

    private final LocalPorts ports = new LocalPorts();
    private final int controlPort = ports.findFree();
    private final TestCertificates root = new TestCertificates();

    @TempDir
    private Path folder = Path.of("");

    @Test
    void aSidecarSurvivesARenewalUnderAnotherIntermediateAndAnOlderSetupCanBeMended() throws Exception {
        var first = issueUnder("E5");
        try (var before = gateway("before")) {
            before.awaitReady();
            var currentFolder = setUp(before, "current");
            var olderFolder = setUp(before, "older");
            var pinned = Files.writeString(olderFolder.resolve("gateway-ca.crt"), first.caPem());
            try (var current = sidecar(currentFolder);
                    var older = sidecar(olderFolder)) {
                current.awaitOutput(CONNECTED + "before");
                older.awaitOutput(CONNECTED + "before");

                issueUnder("E6");
                before.process().awaitOutput("control: certificates reloaded");
                before.process().awaitOutput("issued by CN=E6, before by CN=E5");
                before.process().terminate();
                before.process().exitCode(60);

                try (var _ = gateway("after")) {
                    current.awaitOutput(CONNECTED + "after");
                    older.awaitOutput("is from no authority in ca_file " + pinned);

                    Files.writeString(pinned, root.caPem(), StandardOpenOption.APPEND);
                    older.awaitOutput(CONNECTED + "after");
                }
            }
        }
    }

    private TestCertificates issueUnder(String name) {
        var intermediate = new TestCertificates(name, root, TestCertificates.NOT_AFTER);
        intermediate.issue(folder, "control", "127.0.0.1");
        return intermediate;
    }

    private GatewayProcess gateway(String name) throws IOException {
        var bundle = Files.writeString(folder.resolve("system.crt"), root.caPem());
        var yaml = """
                control:
                  address: 127.0.0.1:%d
                  advertise: 127.0.0.1
                  tls: {cert_file: control.crt, key_file: control.key}
                store: {}
                listeners: [{name: in, address: "127.0.0.1:0", target: {cluster: eu-west, service: http}}]
                """.formatted(controlPort);
        return GatewayProcess.startNamed(
                name, folder, ports, "{ready_delay: 0s}", yaml, Map.of("SSL_CERT_FILE", bundle.toString()));
    }

    /// Runs the setup commands of a new Director without starting its sidecar, and returns their folder.
    private Path setUp(GatewayProcess gateway, String name) throws Exception {
        var director = JsonObject.of("name", name, "type", "managed", "address", "127.0.0.1")
                .put("port", ports.findConsecutive(2))
                .put("services", JsonObject.of("http", ports.findFree()));
        var created = gateway.adminApi().post("/api/v1/directors", director.encode());
        var script = "usher() { :; }\n" + created.json().getJsonObject("setup").getString("commands");
        assertThat(new ProcessBuilder("sh", "-c", script)
                        .directory(folder.toFile())
                        .start()
                        .waitFor())
                .isZero();
        return folder.resolve("sidecars", name);
    }

    private static JavaProcess sidecar(Path home) {
        return JavaProcess.start(
                home.resolve("output.log"),
                List.of("-Xmx96m"),
                Usher.class,
                "sidecar",
                home.resolve("sidecar.yaml").toString());
    }
}
