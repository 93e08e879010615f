package dev.usher.interop;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/// A Java process that a test started. Its output is appended to a file. [#close] kills it if it still runs.
public final class ChildJvm implements AutoCloseable {

    private final Process process;
    private final Path log;

    /// Runs a program of the tests on the JDK that runs the tests. [PackagedTree] starts Usher itself.
    ///
    /// @param arguments options of the JVM, main class and its arguments
    public ChildJvm(Path log, List<String> arguments) {
        this(log, onThisJdk(arguments), Map.of());
    }

    /// Runs a whole command line, which is a JVM or replaces itself by one.
    ///
    /// @param environment variables in addition to those of this process
    static ChildJvm ofCommand(Path log, List<String> command, Map<String, String> environment) {
        return new ChildJvm(log, command, environment);
    }

    private static List<String> onThisJdk(List<String> arguments) {
        var command = new ArrayList<String>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.add("@" + projectFile("gateway", "bin", "jvm.options"));
        // Without the optimising compiler (C2), starting takes a third less CPU time.
        command.add("-XX:TieredStopAtLevel=1");
        command.addAll(arguments);
        return command;
    }

    private ChildJvm(Path log, List<String> command, Map<String, String> environment) {
        this.log = log;
        // A gateway that is started with flags writes its spool below its working directory.
        var builder =
                new ProcessBuilder(command).directory(log.resolveSibling(".").toFile());
        builder.environment().putAll(environment);
        try {
            this.process = builder.redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()))
                    .start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Failsafe runs tests in the folder of their module, which is in the project's folder.
    public static Path projectFile(String first, String... more) {
        var file = Path.of("").toAbsolutePath().resolveSibling(Path.of(first, more));
        if (!Files.exists(file)) {
            throw new IllegalStateException(file + ": does not exist (expected: the gateway was packaged before)");
        }
        return file;
    }

    long pid() {
        return process.pid();
    }

    public boolean alive() {
        return process.isAlive();
    }

    /// Writes a line to the standard input of the process.
    public void writeLine(String line) {
        try {
            process.outputWriter(UTF_8).append(line).append('\n').flush();
        } catch (IOException e) {
            throw new UncheckedIOException(output(), e);
        }
    }

    /// @param name as in `STOP`
    public void signal(String name) {
        try {
            new ProcessBuilder("sh", "-c", "kill -" + name + " " + process.pid())
                    .start()
                    .onExit()
                    .join();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Sends SIGKILL and waits for the end of the process.
    public void kill() {
        process.destroyForcibly().onExit().join();
    }

    /// Sends SIGTERM and waits for the end of the process, at most `seconds`.
    ///
    /// @return the exit code
    int stop(int seconds) {
        process.destroy();
        return process.onExit().orTimeout(seconds, TimeUnit.SECONDS).join().exitValue();
    }

    /// The whole output file, including that of earlier processes with the same file.
    public String output() {
        try {
            return Files.readString(log);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        if (process.isAlive()) {
            kill();
        }
    }
}
