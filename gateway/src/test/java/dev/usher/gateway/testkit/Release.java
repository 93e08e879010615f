package dev.usher.gateway.testkit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/// The released versions of Usher, oldest first: what each has written, and its program. *Thread-safe.*
public enum Release {
    D903F89,
    C3BDC7BB;

    public static final Release LAST = C3BDC7BB;

    private static final Path RELEASES = Path.of("src", "test", "releases").toAbsolutePath();
    private static final Map<Release, Path> BUILT = new ConcurrentHashMap<>();

    public String commit() {
        return name().toLowerCase(Locale.ROOT);
    }

    /// The committed folder with the files that this release wrote.
    public Path fixtures() {
        return RELEASES.resolve(commit());
    }

    /// Runs `usher` of this release, which is built from its commit at the first use on a machine.
    ///
    /// @param log is appended to
    public JavaProcess start(Path log, List<String> flags, String... arguments) {
        return JavaProcess.startCommand(log, command(flags, arguments));
    }

    /// The command line that [#start] runs.
    public List<String> command(List<String> flags, String... arguments) {
        var gateway = folder().resolve("gateway");
        var command = new ArrayList<String>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.add("@" + gateway.resolve("bin/jvm.options"));
        command.add("-XX:TieredStopAtLevel=1");
        command.addAll(flags);
        command.addAll(List.of("-jar", gateway.resolve("target/usher.jar").toString()));
        command.addAll(List.of(arguments));
        return command;
    }

    /// The checkout of this release, built.
    public Path folder() {
        return BUILT.computeIfAbsent(this, Release::build);
    }

    private Path build() {
        var builder = new ProcessBuilder(RELEASES.resolve("build").toString(), commit()).redirectErrorStream(true);
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        try {
            var process = builder.start();
            var output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            if (process.onExit().join().exitValue() != 0) {
                throw new IllegalStateException("the build of release " + commit() + " failed:\n" + output);
            }
            return Path.of(output.strip().lines().toList().getLast());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
