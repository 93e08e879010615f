package dev.usher.membership.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/// The guide's test starts and restarts real sidecars.
class DetachedSidecarStarterIT {
    @Test
    void aStaleProcessIdStopsNobodyAndAFailedStartNamesTheLog(@TempDir Path folder) throws Exception {
        Files.createFile(folder.resolve("ca.crt"));
        var file = Files.writeString(
                folder.resolve("sidecar.yaml"),
                "{version: 1, data_dir: ., gateways: [{address: '127.0.0.1:1', ca_file: ca.crt}]}");
        var other = new ProcessBuilder("sh", "-c", "read line; exit 0", "sidecar", "other.yaml").start();
        try (var _ = other.getOutputStream()) {
            Files.writeString(Files.createDirectory(folder.resolve("d-1")).resolve("lock"), other.pid() + "\n");

            assertThatThrownBy(() -> DetachedSidecarStarter.start("echo", file, "d-1"))
                    .hasMessageEndingWith("did not start; its log is " + folder.resolve("d-1.log"));
        }

        assertThat(other.waitFor()).isZero();
        assertThat(folder.resolve("d-1.log")).hasContent("sidecar " + file + " --director d-1");
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void theSidecarLeadsItsOwnProcessGroup(@TempDir Path folder) throws Exception {
        Files.createFile(folder.resolve("ca.crt"));
        var file = Files.writeString(
                folder.resolve("sidecar.yaml"),
                "{version: 1, data_dir: ., gateways: [{address: '127.0.0.1:1', ca_file: ca.crt}]}");
        Files.writeString(folder.resolve("sidecar"), "cut -d' ' -f1,5 /proc/$$/stat");

        assertThatThrownBy(() -> DetachedSidecarStarter.start("sh", file, "d-1"))
                .hasMessageContaining("did not start");

        assertThat(folder.resolve("d-1.log")).content().matches("(\\d+) \\1\n");
    }
}
