package dev.usher.foundation.time;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;

/// The processor time that the calling thread has used. It stands still while the thread waits, and while the process
/// is paused or gets no processor. *Thread-safe.*
public final class ThreadCpuClock {

    private final ThreadMXBean threads = ManagementFactory.getThreadMXBean();

    /// Nanoseconds from an arbitrary origin; elapsed time where the JVM does not measure processor time.
    public long nanos() {
        long used = threads.isCurrentThreadCpuTimeSupported() ? threads.getCurrentThreadCpuTime() : -1;
        return used < 0 ? System.nanoTime() : used;
    }
}
