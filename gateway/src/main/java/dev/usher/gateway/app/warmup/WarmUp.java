package dev.usher.gateway.app.warmup;

import dev.usher.foundation.time.Ticker;
import dev.usher.gateway.app.process.LoggingSetup;
import dev.usher.gateway.app.process.TemporaryFolder;
import dev.usher.gateway.core.config.GatewayConfiguration;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;

/// Warms the data plane's code before a gateway starts. It runs while the process does nothing else, so it can mute
/// the whole log. Whatever goes wrong in it, the start goes on.
public final class WarmUp {

    private static final System.Logger LOG = System.getLogger(WarmUp.class.getName());
    private static final int SHORT_ROUNDS = 8;
    private static final int LONG_ROUNDS = 100;
    private static final Duration TRAFFIC_TIME = Duration.ofMillis(1700);

    /// Only a machine that is overloaded or a disk that hangs needs more than a moment to open and close everything.
    private static final Duration CLOSE_TIME = Duration.ofSeconds(10);

    private WarmUp() {}

    /// @param onSignal runs if a signal ends the process meanwhile; this method then never returns
    public static void run(GatewayConfiguration configuration, Ticker ticker, Runnable onSignal) {
        var accessLog = configuration.log().accessLog();
        var traffic = new WarmUpTraffic(
                configuration.listeners().stream()
                        .map(WarmUpListener::like)
                        .distinct()
                        .toList(),
                accessLog == null ? null : accessLog.format(),
                SHORT_ROUNDS,
                LONG_ROUNDS,
                TRAFFIC_TIME);
        var task = new FutureTask<>(() -> {
            try (var folder = TemporaryFolder.create("usher-warm-up-")) {
                return traffic.run(folder.path(), ticker);
            }
        });
        long startNanos = ticker.nanos();
        runQuietly(Thread.ofPlatform().daemon().name("warm-up").unstarted(task), onSignal);

        if (task.state() == FutureTask.State.SUCCESS) {
            LOG.log(
                    Level.INFO,
                    "warmed up for {0} in {1} ms",
                    traffic.listeners(),
                    Long.toString(TimeUnit.NANOSECONDS.toMillis(ticker.nanos() - startNanos)));
        } else {
            LOG.log(
                    Level.WARNING,
                    "warm-up not finished, so the first requests may be slower: {0}",
                    task.isDone() ? task.exceptionNow() : "timed out");
        }
    }

    private static void runQuietly(Thread thread, Runnable onSignal) {
        var hook = new Thread(() -> {
            thread.interrupt();
            await(thread);
            onSignal.run();
        });
        var onUncaught = Thread.getDefaultUncaughtExceptionHandler();
        try {
            Runtime.getRuntime().addShutdownHook(hook);
            Thread.setDefaultUncaughtExceptionHandler((_, _) -> {});
            LoggingSetup.setMuted(true);
            thread.start();
            await(thread);
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException _) {
            // The process is ending, and must not begin a takeover.
            new CompletableFuture<Void>().join();
        } finally {
            LoggingSetup.setMuted(false);
            Thread.setDefaultUncaughtExceptionHandler(onUncaught);
        }
    }

    private static void await(Thread thread) {
        try {
            thread.join(TRAFFIC_TIME.plus(CLOSE_TIME).toMillis());
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
