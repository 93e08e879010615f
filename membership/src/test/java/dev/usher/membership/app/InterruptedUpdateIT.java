package dev.usher.membership.app;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.Eventually;
import dev.usher.foundation.time.FreePorts;
import dev.usher.membership.protocol.proto.SidecarState;
import dev.usher.membership.protocol.proto.Update;
import dev.usher.membership.protocol.proto.UpdateStep;
import dev.usher.membership.protocol.proto.UpdateStep.Phase;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A sidecar process without gateway or peers, whose state on disk says that it is installing.
@Tag("soak")
@Tag("rollouts")
@Order(1)
class InterruptedUpdateIT {

    private static final Duration LIMIT = Duration.ofSeconds(90);

    private final List<Process> sidecars = new ArrayList<>();

    @TempDir
    private Path folder;

    @AfterEach
    void stopSidecars() {
        sidecars.forEach(sidecar -> sidecar.destroyForcibly().onExit().join());
    }

    @ParameterizedTest
    @CsvSource({"true, 0, INSTALLED", "false, 1, ROLLED_BACK"})
    void theNextSidecarWaitsForTheDriverAndEndsTheStep(boolean killed, int exitCode, Phase end) throws IOException {
        try (var director = new ServerSocket(0, 1000, InetAddress.getLoopbackAddress())) {
            var stateFile = writeFiles(director.getLocalPort(), exitCode);
            var first = startSidecar();
            await("runs", "begin");

            if (killed) {
                first.destroyForcibly();
            } else {
                first.destroy();
            }
            first.onExit().join();
            startSidecar();
            await("log", "state is UPDATING");
            await("log", "1 of 3 present");
            Files.delete(folder.resolve("hold"));
            await("log", "state is HEALTHY");

            assertThat(stateFile.read().getUpdateStep().getPhase()).isEqualTo(end);
            assertThat(read("runs"))
                    .isEqualTo("begin\nend 2.5.0\n".repeat(2) + (exitCode == 0 ? "" : "begin\nend 2.4.0\n"));
        }
    }

    private SidecarStateFile writeFiles(int directorPort, int exitCode) throws IOException {
        var port = FreePorts.reserveConsecutive(6);
        Files.writeString(folder.resolve("sidecar.yaml"), """
                version: 1
                director: d1
                data_dir: .
                cluster:
                  name: it
                  directors:
                    - {name: d1, address: 127.0.0.1, port: %d}
                    - {name: d2, address: 127.0.0.1, port: %d}
                    - {name: d3, address: 127.0.0.1, port: %d}
                probe: {check: tcp, port: %d}
                version_of_director: {command: [cat, "{director}.version"]}
                update: {driver: command, command: [sh, install, "{version}"]}
                """.formatted(port, port + 2, port + 4, directorPort));
        Files.writeString(folder.resolve("install"), """
                echo begin >>runs
                while [ -e hold ]; do echo waiting; sleep 0.1; done
                echo $1 >d1.version
                echo end $1 >>runs
                [ $1 = 2.4.0 ] || exit %d
                """.formatted(exitCode));
        Files.createFile(folder.resolve("hold"));
        var update = Update.newBuilder()
                .setVersion("2.5.0")
                .setPreviousVersion("2.4.0")
                .setHealthTimeoutMillis(60_000);
        var stateFile = new SidecarStateFile(Files.createDirectory(folder.resolve("d1")));
        stateFile.write(SidecarState.newBuilder()
                .setUpdateStep(UpdateStep.newBuilder().setUpdate(update).setPhase(Phase.INSTALLING))
                .build());
        return stateFile;
    }

    private Process startSidecar() throws IOException {
        sidecars.add(new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "@" + Path.of("../gateway/bin/jvm.options").toAbsolutePath(),
                        "-Xmx48m",
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        SidecarMain.class.getName(),
                        "sidecar.yaml")
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("log").toFile())
                .start());
        return sidecars.getLast();
    }

    private void await(String file, String text) {
        Eventually.holds(file + " contains " + text, LIMIT, () -> read(file).contains(text));
    }

    private String read(String file) {
        try {
            return Files.readString(folder.resolve(file));
        } catch (IOException _) {
            return "";
        }
    }
}
