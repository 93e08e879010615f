package dev.usher.gateway.app;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.Eventually;
import dev.usher.gateway.testkit.GatewayProcess;
import dev.usher.gateway.testkit.LocalPorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Two gateway processes with the same `spool.dir` and listener name.
@Tag("full")
class ForeignSpoolIT {

    @TempDir
    Path folder;

    @Test
    void aReloadAndAStartAreRefusedInWordsThatNameTheOwner() throws IOException {
        var ports = new LocalPorts();
        var first = Files.createDirectory(folder.resolve("first"));
        var second = Files.createDirectory(folder.resolve("second"));
        var refusal = "listener logs: spool.dir: %s belongs to gateway owner of %s"
                .formatted(folder.resolve("shared/logs.tcp"), first.resolve("gateway.yaml"));
        try (var owner = GatewayProcess.startNamed("owner", first, ports, "{ready_delay: 0s}", yaml(ports, "shared"));
                var other = GatewayProcess.start(second, ports, "{ready_delay: 0s}", yaml(ports, "own"))) {
            owner.awaitReady();
            other.awaitReady();
            var file = second.resolve("gateway.yaml");

            Files.writeString(file, Files.readString(file).replace("../own", "../shared"));

            Eventually.holds(
                    "the reload is refused",
                    EdgeGateway.LIMIT,
                    () -> other.process().output().contains(refusal));
            assertThat(other.adminApi().ready()).isTrue();
        }
        try (var other = GatewayProcess.start(second, ports, "{ready_delay: 0s}", yaml(ports, "shared"))) {
            assertThat(other.process().exitCode(60)).isOne();
            assertThat(other.process().output()).contains(refusal);
        }
    }

    private static String yaml(LocalPorts ports, String dir) {
        return """
                listeners:
                  - {name: logs, protocol: tcp, address: '127.0.0.1:%d', framing: lf, spool: {dir: ../%s}, target: {cluster: main, service: logs}}
                clusters:
                  - {name: main, type: pool, directors: ['127.0.0.1:%d']}
                """.formatted(ports.findFree(), dir, ports.findFree());
    }
}
