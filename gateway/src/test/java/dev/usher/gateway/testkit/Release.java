package dev.usher.gateway.testkit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/// The released versions of Usher, oldest first: what each has written, and its program. *Thread-safe.*
public enum Release {
    // The first two both call themselves 0.1.0. The script `last` reads the last one's commit here.
    D903F89("d903f89"),
    C3BDC7BB("c3bdc7bb"),
    V0_2_0("516854f8"),
    V0_3_0("db3f3ff7"),
    V0_4_0("c8ae0664"),
    V0_5_0("f3ffc3e1"),
    V0_6_0("06ebf357"),
    V0_7_0("2cf1a0ed");

    /// The only one whose program may run beside this build. The older ones count only for what they have stored.
    public static final Release LAST = values()[values().length - 1];

    private static final Path RELEASES = Path.of("src", "test", "releases").toAbsolutePath();
    private static final Map<Release, Path> BUILT = new ConcurrentHashMap<>();

    private final String commit;

    Release(String commit) {
        this.commit = commit;
    }

    public String commit() {
        return commit;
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
