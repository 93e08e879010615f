package dev.usher.gateway.estate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.app.Usher;
import dev.usher.gateway.testkit.JavaProcess;
import dev.usher.gateway.testkit.LocalPorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A start that fails ends the process with one line. A damaged class file causes an `Error` where it is first used.
@Tag("soak")
class FailedStartIT {
    @TempDir
    private Path folder;

    @Test
    void anErrorOnTheSidecarsEventLoop() throws IOException {
        assertSidecarEnds("dev/usher/membership/app/HazelcastClusterJoiner$JoinTarget");
    }

    @Test
    void anErrorWhileTheSidecarJoins() throws IOException {
        assertSidecarEnds("com/hazelcast/core/Hazelcast");
    }

    @Test
    void anErrorOnTheGatewaysMainThread() throws IOException {
        try (var gateway = new ReplaceableGateway(folder)) {
            gateway.edit("store: {}", "");
            gateway.edit("control: {", "# {");
            var name = "dev/usher/gateway/app/AdminApiAuthenticationSetup";
            assertEnds(gateway.start(damage(name), "gateway"), name);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "dev/usher/gateway/data/relay/datagram/DatagramReader",
                "io/netty/bootstrap/ServerBootstrap$ServerBootstrapAcceptor"
            })
    void anErrorWhileTheGatewayBinds(String name) throws IOException {
        try (var gateway = new ReplaceableGateway(folder)) {
            assertEnds(gateway.start(damage(name), "gateway"), name);
        }
    }

    private void assertSidecarEnds(String damagedClass) throws IOException {
        var file = Files.writeString(folder.resolve("sidecar.yaml"), """
                version: 1
                data_dir: data
                cluster:
                  name: it
                  directors:
                    - {name: a, address: 127.0.0.1, port: %1$d}
                    - {name: b, address: 127.0.0.2, port: %1$d}
                    - {name: c, address: 127.0.0.3, port: %1$d}
                probe: {port: %2$d}
                """.formatted(
                        new LocalPorts().findConsecutive(2), new LocalPorts().findFree()));
        try (var sidecar = JavaProcess.startWithPrefix(
                damage(damagedClass),
                folder.resolve("log"),
                JavaProcess.SMALL_JVM_FLAGS,
                Usher.class,
                "sidecar",
                file.toString(),
                "--director",
                "a")) {
            assertEnds(sidecar, damagedClass);
        }
    }

    private List<String> damage(String className) throws IOException {
        var file = folder.resolve(className + ".class");
        Files.createDirectories(file.resolveSibling(""));
        Files.writeString(file, "a damaged class");
        return List.of("env", "_JAVA_OPTIONS=-XX:AOTMode=off -Xbootclasspath/a:" + folder);
    }

    private static void assertEnds(JavaProcess process, String damagedClass) {
        assertThat(process.exitCode(40)).as(process::output).isEqualTo(1);
        assertThat(process.output())
                .contains("usher cannot run: ", damagedClass)
                .doesNotContain("\tat ");
    }
}
