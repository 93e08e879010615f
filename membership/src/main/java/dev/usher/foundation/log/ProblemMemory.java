package dev.usher.foundation.log;

/// Remembers the last problem of a task that is repeated, so that each problem is logged once and not at
/// every attempt. *Thread-safe: synchronized.*
public final class ProblemMemory {

    private String last = "";

    /// Whether `problem` differs from the last one.
    public synchronized boolean isNew(String problem) {
        boolean different = !problem.equals(last);
        last = problem;
        return different;
    }

    /// Call after a success: the next problem is new, whatever it is.
    ///
    /// @return whether there was a problem before
    public synchronized boolean forget() {
        boolean solved = !last.isEmpty();
        last = "";
        return solved;
    }
}
