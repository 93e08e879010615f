package dev.usher.gateway.app.process;

import java.io.IOException;
import java.util.List;

/// Ends the lower priority at which the launcher starts a successor. Java's start keeps three threads busy before any
/// code of the gateway runs, which would leave a predecessor a quarter of a processor. *Thread-safe: no state.*
public final class SuccessorPriority {
    private static final int ATTEMPTS_MAX = 20;

    private SuccessorPriority() {}

    /// A thread that starts meanwhile inherits the priority, so this looks until it finds none.
    ///
    /// @throws IOException if a thread stays low; the process must then not serve
    public static void restore() throws IOException {
        var usual = Integer.getInteger("usher.nice");
        if (usual == null) {
            return;
        }
        for (int attempt = 0; !lowerThan(usual).isEmpty(); attempt++) {
            if (attempt == ATTEMPTS_MAX) {
                throw new IOException("threads " + lowerThan(usual)
                        + ": low priority (expected: renice restores it; set USHER_WARM_UP=false to start without)");
            }
            IdlePriority.run("renice \"$0\" -p \"$@\"", usual.toString(), lowerThan(usual));
        }
        CompilerPriority.lower();
    }

    private static List<String> lowerThan(int nice) {
        return ProcessThread.all().stream()
                .filter(thread -> thread.nice() > nice && !thread.isOptimisingCompiler())
                .map(ProcessThread::id)
                .toList();
    }
}
