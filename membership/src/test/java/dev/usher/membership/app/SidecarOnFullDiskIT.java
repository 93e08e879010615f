package dev.usher.membership.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.usher.membership.protocol.proto.SidecarState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Writes the state file to a full and to a read-only file system, which only root can mount.
@Tag("full")
class SidecarOnFullDiskIT {

    private static final SidecarState OLD =
            SidecarState.newBuilder().setEpoch(7).build();
    private static final SidecarState NEW =
            SidecarState.newBuilder().setEpoch(8).setEstate("e".repeat(6_000)).build();

    @TempDir
    private Path folder;

    @BeforeEach
    void mount() throws Exception {
        run("mount", "-t", "tmpfs", "-o", "size=16k,mode=700", "tmpfs", folder.toString());
    }

    @AfterEach
    void unmount() throws Exception {
        run("umount", folder.toString());
    }

    @Test
    void aFullDiskLeavesTheOldState() throws Exception {
        new SidecarStateFile(folder).write(OLD);
        Files.write(folder.resolve("other"), new byte[8 * 1024]);

        assertThatThrownBy(() -> new SidecarStateFile(folder).write(NEW)).isInstanceOf(IOException.class);
        assertThat(new SidecarStateFile(folder).read()).isEqualTo(OLD);

        Files.delete(folder.resolve("other"));
        new SidecarStateFile(folder).write(NEW);
        assertThat(new SidecarStateFile(folder).read()).isEqualTo(NEW);
    }

    @Test
    void aDiskThatCannotBeWrittenLeavesTheOldState() throws Exception {
        new SidecarStateFile(folder).write(OLD);
        run("mount", "-o", "remount,ro", folder.toString());

        assertThatThrownBy(() -> new SidecarStateFile(folder).write(NEW)).isInstanceOf(IOException.class);
        assertThat(new SidecarStateFile(folder).read()).isEqualTo(OLD);
    }

    private static void run(String... command) throws Exception {
        var process = new ProcessBuilder(List.of(command)).inheritIO().start();
        assertThat(process.waitFor(20, TimeUnit.SECONDS)).isTrue();
        assertThat(process.exitValue()).as(String.join(" ", command)).isZero();
    }
}
