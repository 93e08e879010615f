package dev.usher.gateway.estate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.testkit.JavaProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Starts a command as cron does, from a checkout whose path is not ASCII, and passes it a file in that folder.
@Tag("soak")
class LauncherLocaleIT {

    /// The shell makes and removes the folder, since this test may have no locale either.
    private static final String SCRIPT = """
            copy=$1/$(printf 'B\\303\\274ro 2')
            trap 'rm -rf "$copy"' EXIT
            mkdir -p "$copy/gateway/target"
            cp -R bin "$copy/gateway"
            cp target/usher.jar "$copy/gateway/target"
            ln -s "$PWD/target/lib" "$copy/gateway/target"
            touch "$copy/gateway/target/commands-$3.aot"
            cp ../config/minimal.yaml "$copy"
            env -i PATH=/usr/bin:/bin JAVA_HOME="$2" $4 "$copy/gateway/bin/usher" validate "$copy/minimal.yaml"
            """;

    @ParameterizedTest
    @ValueSource(strings = {"", "LANG=C", "LC_ALL=C", "LANG=C.UTF-8 LC_TIME=xx_XX.UTF-8"})
    void aCommandRunsWithoutAUsableLocale(String variables, @TempDir Path folder) throws IOException {
        var command = List.of(
                "sh",
                "-ec",
                SCRIPT,
                "sh",
                folder.toString(),
                System.getProperty("java.home"),
                Runtime.version().toString(),
                variables);

        try (var process = JavaProcess.startCommand(folder.resolve("log"), command)) {
            assertThat(process.exitCode(60)).as(process::output).isZero();
        }
    }
}
