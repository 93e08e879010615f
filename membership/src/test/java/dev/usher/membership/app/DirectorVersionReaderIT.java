package dev.usher.membership.app;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.Eventually;
import dev.usher.membership.config.DirectorVersionSettings;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class DirectorVersionReaderIT {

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
                                new DirectorVersionSettings(null, List.of("/no/such/program")), Duration.ofSeconds(5))
                        .read())
                .isEmpty();
    }

    @Test
    void aHungCommandIsKilledWithItsChildren() {
        var marker = "3601." + ProcessHandle.current().pid();

        var version = new DirectorVersionReader(
                        new DirectorVersionSettings(null, List.of("sh", "-c", "sleep " + marker + " & wait")),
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
        assertThat(new DirectorVersionReader(new DirectorVersionSettings("2.5.0", List.of()), Duration.ofSeconds(1))
                        .read())
                .isEqualTo("2.5.0");
        assertThat(new DirectorVersionReader(new DirectorVersionSettings(null, List.of()), Duration.ofSeconds(1))
                        .read())
                .isEmpty();
    }

    private static String readFromShell(String script) {
        return new DirectorVersionReader(
                        new DirectorVersionSettings(null, List.of("sh", "-c", script)), Duration.ofSeconds(5))
                .read();
    }
}
