package dev.usher.gateway.app.process;

import static java.lang.foreign.ValueLayout.JAVA_INT;

import java.io.IOException;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.invoke.MethodHandle;
import java.nio.file.Files;
import java.nio.file.Path;

/// Lets traffic go before Java's compilers, on Linux. A new process compiles most just when all Agents connect at once,
/// and on one core the compilers would take two thirds of the time. *Stateless.*
@SuppressWarnings("restricted")
public final class CompilerPriority {

    private static final System.Logger LOG = System.getLogger(CompilerPriority.class.getName());
    private static final int PRIO_PROCESS = 0;

    /// Leaves a compiler a quarter of a busy core, so that it still finishes within seconds.
    private static final int NICENESS = 5;

    private CompilerPriority() {}

    /// Later compiler threads inherit it from these. Where the system refuses, nothing changes.
    public static void lower() {
        try (var threads = Files.newDirectoryStream(Path.of("/proc/self/task"))) {
            var getPriority = function("getpriority", FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_INT));
            var setPriority = function("setpriority", FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_INT, JAVA_INT));
            int own = (int) getPriority.invokeExact(PRIO_PROCESS, 0);
            for (var thread : threads) {
                if (isCompiler(thread)) {
                    int id = Integer.parseInt(thread.getFileName().toString());
                    var _ = (int) setPriority.invokeExact(PRIO_PROCESS, id, own + NICENESS);
                }
            }
        } catch (Throwable unsupported) {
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

    private static MethodHandle function(String name, FunctionDescriptor signature) {
        var linker = Linker.nativeLinker();
        return linker.downcallHandle(linker.defaultLookup().findOrThrow(name), signature);
    }
}
