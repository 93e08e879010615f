package dev.usher.gateway.architecture.bad.gateway.data.policy;

import java.time.Clock;
import java.time.Instant;
import java.util.Date;
import java.util.function.LongSupplier;

/// Reads the machine's clocks in all forbidden ways, creates a fixed date, which is allowed, and sleeps.
@SuppressWarnings("JavaUtilDate")
final class ClockReader {

    private final LongSupplier nanos = System::nanoTime;
    private final Clock clock = Clock.systemUTC();

    long read() {
        return nanos.getAsLong() + clock.millis() + Instant.now().toEpochMilli() + new Date().getTime();
    }

    void pause() throws InterruptedException {
        Thread.sleep(1);
    }

    Date fixed() {
        return new Date(0);
    }
}
