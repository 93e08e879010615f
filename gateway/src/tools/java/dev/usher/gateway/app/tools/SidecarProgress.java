package dev.usher.gateway.app.tools;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;

/// Waits until this process has logged a message once for each sidecar of a training. *Thread-safe.*
final class SidecarProgress extends Handler {

    /// In a field, since java.util.logging keeps only weak references to loggers.
    private static final Logger USHER_LOGGER = Logger.getLogger("dev.usher");

    private static final int SIDECARS = 3;
    private static final int SECONDS_MAX = 120;

    private final String pattern;
    private final CountDownLatch missing = new CountDownLatch(SIDECARS);

    private SidecarProgress(String pattern) {
        this.pattern = pattern;
    }

    static SidecarProgress watch(String pattern) {
        var progress = new SidecarProgress(pattern);
        USHER_LOGGER.addHandler(progress);
        return progress;
    }

    /// @return false if the time has run out
    boolean await() throws InterruptedException {
        return missing.await(SECONDS_MAX, TimeUnit.SECONDS);
    }

    @Override
    public void publish(LogRecord entry) {
        if (new SimpleFormatter().formatMessage(entry).matches(pattern)) {
            missing.countDown();
        }
    }

    @Override
    public void flush() {}

    @Override
    public void close() {}
}
