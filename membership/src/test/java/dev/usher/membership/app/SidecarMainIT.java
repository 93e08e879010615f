package dev.usher.membership.app;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.FreePorts;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SidecarMainIT {

    private final ByteArrayOutputStream output = new ByteArrayOutputStream();

    /// A sidecar also takes the next one.
    private final int freePort = FreePorts.reserveConsecutive(2);

    @TempDir
    private Path folder;

    @Test
    void aFaultyFileEndsWith78AndPrintsEveryMistake() throws IOException {
        var code = run("version: 2\ncluster: {name: it}\nprobe: {port: 0}\nupdate: {driver: command}\n", "director-1");

        assertThat(code).isEqualTo(78);
        assertThat(output.toString(StandardCharsets.UTF_8))
                .contains("version: 2 (expected: 1)", "cluster.directors", "probe.port: 0", "update.command: missing");
    }

    @Test
    void anUnknownDirectorEndsWith78() throws IOException {
        var code = run(configuration(freePort), "director-9");

        assertThat(code).isEqualTo(78);
        assertThat(output.toString(StandardCharsets.UTF_8))
                .contains("director: director-9 (expected: one of director-1");
    }

    @Test
    void aTakenPortEndsWith1() throws IOException {
        try (var socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            assertThat(run(configuration(socket.getLocalPort()), "director-1")).isEqualTo(1);
        }
    }

    @Test
    void aDataFolderInUseEndsWith1AndIsNamed() throws IOException {
        var data = folder.resolve("data");
        try (var lockedFolder = SidecarDataFolder.open(data, "director-1")) {
            assertThat(run(configuration(freePort), "director-1")).isEqualTo(1);
            assertThat(output.toString(StandardCharsets.UTF_8))
                    .contains("data_dir: " + lockedFolder.path() + ": a sidecar uses it already");
        }
    }

    @Test
    void aFileAsDataFolderEndsWith1() throws IOException {
        Files.writeString(folder.resolve("data"), "");

        assertThat(run(configuration(freePort), "director-1")).isEqualTo(1);
        assertThat(output.toString(StandardCharsets.UTF_8)).contains("data_dir: ", "a file (expected: a folder)");
    }

    private int run(String yaml, String director) throws IOException {
        var file = Files.writeString(folder.resolve("sidecar.yaml"), yaml);
        return SidecarMain.run(file, director, new PrintStream(output, true, StandardCharsets.UTF_8));
    }

    private static String configuration(int port) {
        return """
                version: 1
                data_dir: data
                cluster:
                  name: it
                  directors:
                    - {name: director-1, address: 127.0.0.1, port: %d}
                    - {name: director-2, address: 127.0.0.2, port: %d}
                    - {name: director-3, address: 127.0.0.3, port: %d}
                probe: {port: 9}
                """.formatted(port, port, port);
    }
}
