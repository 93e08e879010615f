package dev.usher.foundation.log;

import dev.usher.foundation.time.Ticker;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/// Knows how long a log's thread has been in its present write, so that the end of the process can wait for a log that
/// is being read, and not for one that is stuck. *Thread-safe: one volatile field, which only the log's thread sets.*
public final class WriteProgress {

    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

    private final Ticker ticker;

    /// Zero between writes.
    private volatile long writingSinceNanos;

    /// How long the end of a process waits for its last lines.
    ///
    /// @param oneWrite counted from the start of that write, so a log that has long been stuck costs no time
    public record Patience(Duration oneWrite, Duration total) {

        private static final Duration ENDLESS = Duration.ofDays(365);

        /// A supervisor or a successor waits for this process.
        public static final Patience STOP = new Patience(Duration.ofSeconds(2), Duration.ofSeconds(5));

        /// The error is all that the operator gets.
        static final Patience FAILED_START = new Patience(Duration.ofSeconds(10), ENDLESS);

        /// The output is the command's result.
        static final Patience COMMAND = new Patience(ENDLESS, ENDLESS);
    }

    public WriteProgress(Ticker ticker) {
        this.ticker = ticker;
    }

    public void writeBegins() {
        writingSinceNanos = ticker.nanos() | 1;
    }

    public void writeEnded() {
        writingSinceNanos = 0;
    }

    /// Blocks until `written` is true, or `patience` has ended.
    public void await(BooleanSupplier written, Patience patience) {
        long start = ticker.nanos();
        while (!written.getAsBoolean()) {
            long now = ticker.nanos();
            long since = writingSinceNanos;
            if (now - start >= patience.total.toNanos() || (since != 0 && now - since >= patience.oneWrite.toNanos())) {
                return;
            }
            LockSupport.parkNanos(POLL_NANOS);
        }
    }
}
