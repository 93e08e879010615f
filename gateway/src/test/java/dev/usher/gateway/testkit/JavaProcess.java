package dev.usher.gateway.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.AotCacheFlags;
import dev.usher.foundation.time.Eventually;
import dev.usher.membership.app.SidecarMain;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/// Runs a main class in a child JVM, with the test's class path and the JVM flags of every Usher process.
/// Its output is appended to a file.
///
/// [#close] kills the process if it still runs.
public final class JavaProcess implements AutoCloseable {

    /// JVM flags for small processes that start often.
    public static final List<String> SMALL_JVM_FLAGS = List.of("-Xmx48m", "-Xss256k");

    private static final Duration OUTPUT_LIMIT = Duration.ofMinutes(2);

    private final Process process;
    private final Path log;

    private JavaProcess(Process process, Path log) {
        this.process = process;
        this.log = log;
    }

    /// Starts `main` with `arguments`; `log` is appended to.
    public static JavaProcess start(Path log, List<String> flags, Class<?> main, String... arguments) {
        return start(log, flags, Map.of(), main, arguments);
    }

    /// The same with additional environment variables.
    public static JavaProcess start(
            Path log, List<String> flags, Map<String, String> environment, Class<?> main, String... arguments) {
        return start(log, environment, command(flags, main, arguments));
    }

    /// The same with a command prefix, as in `ip netns exec NAME`, which must replace itself by the JVM
    /// (exec), not start it as a child.
    public static JavaProcess startWithPrefix(
            List<String> prefix, Path log, List<String> flags, Class<?> main, String... arguments) {
        var command = new ArrayList<>(prefix);
        command.addAll(command(flags, main, arguments));
        return start(log, Map.of(), command);
    }

    /// Starts a JVM by its whole command line.
    public static JavaProcess startCommand(Path log, List<String> command) {
        return start(log, Map.of(), command);
    }

    /// The command line that [#start] runs.
    public static List<String> command(List<String> flags, Class<?> main, String... arguments) {
        var command = new ArrayList<String>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.add("@" + Path.of("bin", "jvm.options").toAbsolutePath());
        // Without the optimising compiler (C2), starting takes a third less CPU time.
        command.add("-XX:TieredStopAtLevel=1");
        // Commands find the local sockets of gateways there.
        command.add("-Djava.io.tmpdir=" + System.getProperty("java.io.tmpdir"));
        var classPath = System.getProperty("java.class.path");
        var jar = Path.of("target", "usher.jar").toAbsolutePath().toString();
        if (classPath.contains(jar)) {
            command.addAll(AotCacheFlags.ifTrained(
                    main == SidecarMain.class || List.of(arguments).contains("sidecar")));
            classPath = jar + File.pathSeparator + classPath;
        }
        command.addAll(List.of("-cp", classPath));
        command.addAll(flags);
        command.add(main.getName());
        command.addAll(List.of(arguments));
        return command;
    }

    private static JavaProcess start(Path log, Map<String, String> environment, List<String> command) {
        var builder = new ProcessBuilder(withDefaultHangup(command))
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()));
        builder.environment().put("USHER_WARM_UP", "false");
        builder.environment().putAll(environment);
        try {
            return new JavaProcess(builder.start(), log);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Under `nohup`, a child would inherit that SIGHUP is ignored, and a gateway would not reload on it.
    private static List<String> withDefaultHangup(List<String> command) {
        try {
            boolean ignored = Files.readAllLines(Path.of("/proc/self/status")).stream()
                    .anyMatch(line -> line.matches("SigIgn:.*[13579bdf]"));
            return ignored
                    ? Stream.concat(Stream.of("env", "--default-signal=HUP"), command.stream())
                            .toList()
                    : command;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public long pid() {
        return process.pid();
    }

    public boolean alive() {
        return process.isAlive();
    }

    /// Sends a signal that has no method in Java, such as `STOP`, and returns once it was sent.
    public void signal(String name) {
        try {
            var command = new ProcessBuilder("kill", "-" + name, Long.toString(process.pid())).start();
            if (command.waitFor() != 0) {
                throw new IllegalStateException("kill -" + name + " ended with " + command.exitValue());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    /// Kills the process with SIGKILL and waits for its end.
    public void kill() {
        process.destroyForcibly().onExit().join();
    }

    /// Sends SIGTERM.
    public void terminate() {
        process.destroy();
    }

    /// Waits for the end of the process, at most `seconds`, and returns its exit code.
    public int exitCode(int seconds) {
        return process.onExit().orTimeout(seconds, TimeUnit.SECONDS).join().exitValue();
    }

    /// The whole output file, including that of earlier processes with the same file.
    public String output() {
        try {
            return Files.readString(log, StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Waits until [#output] contains `text`, and returns it. A service queues its output, so a line can appear
    /// later than the change that it reports.
    public String awaitOutput(String text) {
        Eventually.holds(text, OUTPUT_LIMIT, () -> !alive() || output().contains(text));
        var output = output();
        assertThat(output).contains(text);
        return output;
    }

    @Override
    public void close() {
        if (process.isAlive()) {
            kill();
        }
    }
}
