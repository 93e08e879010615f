package dev.usher.gateway.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.Eventually;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;

/// Runs a program such as HAProxy as a child process. Its output goes to a new file in its working directory.
/// [#close] kills the process if it still runs.
public final class ExternalProgram implements AutoCloseable {
    private static final Duration LIMIT = Duration.ofMinutes(2);

    private final Path folder;
    private final Path log;
    private final Process process;

    private ExternalProgram(Path folder, List<String> command) throws IOException {
        this.folder = folder;
        this.log = Files.createTempFile(folder, Path.of(command.getFirst()).getFileName() + "-", ".log");
        this.process = new ProcessBuilder(command)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
    }

    public static ExternalProgram start(Path folder, List<String> command) {
        try {
            return new ExternalProgram(folder, command);
        } catch (IOException e) {
            throw new UncheckedIOException(command.getFirst() + ": absent (expected: installed by .ci/run)", e);
        }
    }

    /// Runs a command that must succeed, and returns its output.
    public static String run(Path folder, String... command) {
        try (var program = start(folder, List.of(command))) {
            assertThat(program.exitCode()).as(program::output).isZero();
            return program.output();
        }
    }

    /// Waits until a TCP port is open, without connecting to it.
    public void awaitListening(int port) {
        Eventually.holds("port " + port + " is open", LIMIT, () -> {
            assertRunning();
            return !run(folder, "ss", "-Hltn", "sport = :" + port).isBlank();
        });
    }

    public void assertRunning() {
        assertThat(process.isAlive())
                .as(() -> log.getFileName() + " is running; its output: " + output())
                .isTrue();
    }

    /// Sends a signal such as `STOP`.
    public void signal(String name) {
        run(folder, "kill", "-" + name, Long.toString(process.pid()));
    }

    /// Waits for the end of the process.
    public int exitCode() {
        return process.onExit()
                .orTimeout(LIMIT.toSeconds(), TimeUnit.SECONDS)
                .join()
                .exitValue();
    }

    public String output() {
        try {
            return Files.readString(log, StandardCharsets.ISO_8859_1);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
