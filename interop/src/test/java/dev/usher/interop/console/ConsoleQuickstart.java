package dev.usher.interop.console;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.Eventually;
import dev.usher.foundation.time.QuickstartOffsets;
import dev.usher.interop.PackagedTree;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/// Runs `usher quickstart` from the [PackagedTree], on free ports.
final class ConsoleQuickstart implements AutoCloseable {

    private static final Duration START_TIMEOUT = Duration.ofMinutes(5);

    private final ScratchFolder folder = new ScratchFolder();
    private final Process supervisor;

    /// Waits until the quickstart is ready.
    ConsoleQuickstart() throws IOException {
        supervisor = launch(QuickstartOffsets.reserve());
        assertThat(supervisor.isAlive()).withFailMessage(this::output).isTrue();
    }

    ConsoleApi api() {
        return new ConsoleApi(variable("USHER_ADMIN_URL"), variable("USHER_API_TOKEN"));
    }

    /// The current value of a variable in `quickstart.env`, as it is written there.
    String variable(String name) {
        return read("data/quickstart.env")
                .lines()
                .filter(line -> line.startsWith(name + "="))
                .toList()
                .getLast()
                .substring(name.length() + 1);
    }

    /// What the quickstart printed, without its tokens.
    String output() {
        return read("output").replaceAll("usher_\\w{49}", "TOKEN");
    }

    @Override
    public void close() throws IOException {
        supervisor.destroy();
        supervisor.onExit().orTimeout(2, TimeUnit.MINUTES).join();
        folder.close();
    }

    private Process launch(int offset) throws IOException {
        var launcher = PackagedTree.launcher().toString();
        var process = new ProcessBuilder(
                        launcher, "quickstart", "--port-offset=" + offset, "--data-dir=" + folder.resolve("data"))
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("output").toFile())
                .start();
        try {
            Eventually.holds(
                    "the quickstart is ready",
                    START_TIMEOUT,
                    () -> !process.isAlive() || output().contains("press Ctrl-C"));
        } catch (AssertionError timeout) {
            process.destroy();
            throw new AssertionError(output(), timeout);
        }
        return process;
    }

    private String read(String name) {
        try {
            return Files.readString(folder.resolve(name));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
