package dev.usher.interop;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Starts Usher from the tree that the tar.gz, the Debian package and the image hold, with that tree's launcher and
/// Java runtime. A test that ran the checkout would miss a module or file that only the packages lack.
///
/// The first use runs `docker/package`, which keeps a tree that was made from the same jars. With
/// `-Dtests.caches=false`, a new tree gets no start-up caches, which take most of its time. With
/// `-Dtests.archive=true`, as in the soak suite, the tests run the unpacked tar.gz. *Thread-safe.*
public final class PackagedTree {

    private static @Nullable Path folder;

    private PackagedTree() {}

    /// Returns the tree's `bin/usher`.
    public static Path launcher() {
        return folder().resolve("bin/usher");
    }

    /// Runs `usher` with `arguments` as a user does, and appends its output to `log`.
    public static ChildJvm start(Path log, Map<String, String> environment, String... arguments) {
        var command = new ArrayList<>(List.of(launcher().toString()));
        command.addAll(List.of(arguments));
        return ChildJvm.ofCommand(log, command, environment);
    }

    /// Runs `usher` with further flags for Java, which win over those of the launcher.
    public static ChildJvm startWithFlags(Path log, String javaFlags, String... arguments) {
        // Without the optimising compiler (C2), starting takes a third less CPU time.
        return start(log, Map.of("_JAVA_OPTIONS", "-XX:TieredStopAtLevel=1 " + javaFlags), arguments);
    }

    /// Runs a test's own main class, which starts sidecars, on the tree's runtime and jars.
    public static ChildJvm startSidecarProgram(Path log, String javaFlag, Path classes, Class<?> main) {
        var tree = folder();
        var command = List.of(
                tree.resolve("runtime/bin/java").toString(),
                "@" + tree.resolve("bin/jvm.options"),
                "-XX:TieredStopAtLevel=1",
                "-XX:AOTCache=" + tree.resolve("cache/usher-sidecar.aot"),
                "-Xlog:aot=off",
                "-Xlog:cds=off",
                "-Djava.library.path=" + tree.resolve("native"),
                javaFlag,
                "-cp",
                tree.resolve("app/usher.jar") + ":" + classes,
                main.getName());
        return ChildJvm.ofCommand(log, command, Map.of());
    }

    private static synchronized Path folder() {
        if (folder == null) {
            folder = Boolean.getBoolean("tests.archive") ? unpackArchive() : runPackage("tree");
        }
        return folder;
    }

    /// Makes the tar.gz, unpacks it beside the tree, and returns the one folder that it holds.
    private static Path unpackArchive() {
        var tree = runPackage("tar");
        var parent = tree.resolveSibling("unpacked");
        var script = "rm -rf \"$1\" && mkdir \"$1\" && tar -xzf \"$0\"-linux-*.tar.gz -C \"$1\"";
        run(List.of("sh", "-c", script, tree.toString(), parent.toString()));
        return parent.resolve(tree.getFileName().toString());
    }

    private static Path runPackage(String format) {
        var command = new ArrayList<>(
                List.of(ChildJvm.projectFile("docker", "package").toString(), "--reuse", format));
        if ("false".equals(System.getProperty("tests.caches"))) {
            command.add("--no-cache");
        }
        return Path.of(run(command).lines().toList().getLast());
    }

    private static String run(List<String> command) {
        try {
            var process = new ProcessBuilder(command).redirectErrorStream(true).start();
            var output = new String(process.getInputStream().readAllBytes(), UTF_8);
            assertThat(process.onExit().join().exitValue())
                    .as("%s printed:%n%s", command, output)
                    .isZero();
            return output;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
