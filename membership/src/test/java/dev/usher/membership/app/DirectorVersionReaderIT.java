package dev.usher.membership.app;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.Eventually;
import dev.usher.membership.config.DirectorVersionSettings;
import dev.usher.membership.config.ProgramLocator;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DirectorVersionReaderIT {
    private static final ProgramLocator PROGRAMS = ProgramLocator.beside(Path.of("sidecar.yaml"));

    @Test
    void aRelativeProgramIsFoundBesideTheFile(@TempDir Path folder) throws IOException {
        Files.createSymbolicLink(folder.resolve("tell"), Path.of("/bin/sh"));
        var source = new DirectorVersionSettings(null, List.of("./tell", "-c", "echo 2.5.0"));
        var programs = ProgramLocator.beside(folder.resolve("sidecar.yaml"));

        assertThat(new DirectorVersionReader(source, programs, Duration.ofSeconds(20)).read())
                .isEqualTo("2.5.0");
    }

    @Test
    void readsTheFirstLineOfTheOutput() {
        assertThat(readFromShell("printf ' 2.5.0 (abc)\\nmore\\n'")).isEqualTo("2.5.0 (abc)");
    }

    @Test
    void cutsLongOutputTo64Characters() {
        assertThat(readFromShell("head -c 100000 /dev/zero | tr '\\0' 9")).hasSize(64);
    }

    @Test
    void aFailingCommandYieldsAnUnknownVersion() {
        assertThat(readFromShell("echo 2.5.0; exit 3")).isEmpty();
        assertThat(readFromShell(":")).isEmpty();
        assertThat(new DirectorVersionReader(
                                new DirectorVersionSettings(null, List.of("/no/such/program")),
                                PROGRAMS,
                                Duration.ofSeconds(5))
                        .read())
                .isEmpty();
    }

    @Test
    void aHungCommandIsKilledWithItsChildren() {
        var marker = "3601." + ProcessHandle.current().pid();

        var version = new DirectorVersionReader(
                        new DirectorVersionSettings(null, List.of("sh", "-c", "sleep " + marker + " & wait")),
                        PROGRAMS,
                        Duration.ofSeconds(2))
                .read();

        assertThat(version).isEmpty();
        Eventually.holds(
                "its children are gone",
                Duration.ofSeconds(20),
                () -> ProcessHandle.allProcesses()
                        .noneMatch(process ->
                                process.info().commandLine().orElse("").contains(marker)));
    }

    @Test
    void aConfiguredVersionNeedsNoCommand() {
        assertThat(new DirectorVersionReader(
                                new DirectorVersionSettings("2.5.0", List.of()), PROGRAMS, Duration.ofSeconds(1))
                        .read())
                .isEqualTo("2.5.0");
        assertThat(new DirectorVersionReader(
                                new DirectorVersionSettings(null, List.of()), PROGRAMS, Duration.ofSeconds(1))
                        .read())
                .isEmpty();
    }

    private static String readFromShell(String script) {
        return new DirectorVersionReader(
                        new DirectorVersionSettings(null, List.of("sh", "-c", script)), PROGRAMS, Duration.ofSeconds(5))
                .read();
    }
}
