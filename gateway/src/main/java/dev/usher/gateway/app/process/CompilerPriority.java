package dev.usher.gateway.app.process;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// Lets traffic go before Java's compilers, on Linux. A new process compiles most just when all Agents connect at once,
/// and on one core the compilers would take two thirds of the time. *Stateless.*
public final class CompilerPriority {

    private static final System.Logger LOG = System.getLogger(CompilerPriority.class.getName());

    /// Leaves a compiler a quarter of a busy core, so that it still finishes within seconds.
    private static final int NICENESS = 5;

    /// In a `stat` file, counted from the end of the name.
    private static final int NICENESS_FIELD = 17;

    private CompilerPriority() {}

    /// Later compiler threads inherit it from these. Where the system refuses, nothing changes: `renice` makes the
    /// system call, since a filter of systemd may kill the process that tries.
    public static void lower() {
        try (var threads = Files.newDirectoryStream(Path.of("/proc/self/task"))) {
            var stat = Files.readString(Path.of("/proc/self/stat"));
            int own = Integer.parseInt(stat.substring(stat.lastIndexOf(')')).split(" ", -1)[NICENESS_FIELD]);
            var command = new ArrayList<>(List.of("renice", Integer.toString(own + NICENESS), "-p"));
            for (var thread : threads) {
                if (isCompiler(thread)) {
                    command.add(thread.getFileName().toString());
                }
            }
            new ProcessBuilder(command)
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .start();
        } catch (IOException | RuntimeException unsupported) {
            LOG.log(System.Logger.Level.DEBUG, "the compilers keep their priority", unsupported);
        }
    }

    private static boolean isCompiler(Path thread) {
        try {
            return Files.readString(thread.resolve("comm")).contains(" CompilerThre");
        } catch (IOException _) {
            // The thread has ended.
            return false;
        }
    }
}
