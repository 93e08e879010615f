package dev.usher.gateway.testkit;

import dev.usher.foundation.time.FreePorts;
import dev.usher.foundation.time.Ticker;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/// Breaks connections, and waits for the effects.
public final class ConnectionFaults {

    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private ConnectionFaults() {}

    /// Closes `socket` with a TCP reset, unless its own thread has closed it first.
    public static void reset(Socket socket) {
        try {
            socket.setSoLinger(true, 0);
            socket.close();
        } catch (IOException e) {
            if (!socket.isClosed()) {
                throw new UncheckedIOException(e);
            }
        }
    }

    /// A port of 127.0.0.1 where connections are refused.
    public static int closedPort() {
        return FreePorts.reserveConsecutive(1);
    }

    /// Waits until `condition` holds; fails with `description` after 10 seconds.
    ///
    /// @return how long it took
    public static Duration await(String description, BooleanSupplier condition) {
        long start = Ticker.system().nanos();
        while (!condition.getAsBoolean()) {
            if (Ticker.system().nanos() - start > TIMEOUT.toNanos()) {
                throw new AssertionError("not within " + TIMEOUT + ": " + description);
            }
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(2));
        }
        return Duration.ofNanos(Ticker.system().nanos() - start);
    }

    /// Waits for a fixed time, where there is no condition to wait for.
    public static void pause(Duration duration) {
        long start = Ticker.system().nanos();
        while (Ticker.system().nanos() - start < duration.toNanos()) {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(2));
        }
    }
}
