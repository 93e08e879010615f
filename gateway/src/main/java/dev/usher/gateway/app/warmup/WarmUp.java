package dev.usher.gateway.app.warmup;

import dev.usher.foundation.time.Ticker;
import dev.usher.gateway.app.process.EventLoopFactory;
import dev.usher.gateway.app.process.IdlePriority;
import dev.usher.gateway.app.process.LoggingSetup;
import dev.usher.gateway.app.process.ProcessThread;
import dev.usher.gateway.app.process.TemporaryFolder;
import dev.usher.gateway.control.api.server.AdminWarmUp;
import dev.usher.gateway.core.config.GatewayConfiguration;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// Runs synthetic traffic before a gateway starts, so that Java compiles the data plane's code, for as long as another
/// gateway serves the real traffic. It runs while the process does nothing else, so it can mute the whole log. Whatever
/// goes wrong in it, the start goes on.
public final class WarmUp {

    private static final System.Logger LOG = System.getLogger(WarmUp.class.getName());
    private static final Duration CHECK_INTERVAL = Duration.ofMillis(500);

    /// How many rounds of traffic one temporary data plane gets before it is closed and a new one is built. Java
    /// throws compiled code away when it first takes a new branch, so code that had seen only steady traffic would
    /// not outlast the end of the warm-up and the real start.
    private static final int ROUNDS_OF_A_PASS = 40;

    /// How long to wait for the warm-up's thread to close everything. Only an overloaded machine or a disk that
    /// hangs needs more than a moment.
    private static final Duration CLOSE_TIME = Duration.ofSeconds(10);

    private final BooleanSupplier otherServes;
    private final Ticker ticker;
    private final Duration limit;
    private final UntilCompiled untilCompiled =
            new UntilCompiled(WarmUp::isCompiling, pause -> LockSupport.parkNanos(pause.toNanos()));
    private final WarmUpTraffic traffic;
    private final FutureTask<?> task;
    private final Thread thread;

    /// Why the warm-up ends before the compilers are done; null while nothing has ended it early.
    private volatile @Nullable String earlyEnd;

    private WarmUp(GatewayConfiguration configuration, BooleanSupplier otherServes, Ticker ticker) {
        this.otherServes = otherServes;
        this.ticker = ticker;
        this.limit = configuration.gateway().warmUpLimit();
        var accessLog = configuration.log().accessLog();
        this.traffic = new WarmUpTraffic(
                configuration.listeners().stream()
                        .map(WarmUpListener::like)
                        .distinct()
                        .toList(),
                accessLog == null ? null : accessLog.format(),
                rounds -> goOn() && rounds < ROUNDS_OF_A_PASS,
                /* deliveryTime= */ Duration.ZERO);
        this.task = new FutureTask<>(() -> {
            answerOneProbe();
            runPasses();
            return null;
        });
        this.thread = Thread.ofPlatform().daemon().name("warm-up").unstarted(task);
    }

    /// Runs the warm-up, and returns when the code is compiled, `gateway.warm_up_limit` has passed, or no other
    /// gateway serves any more.
    ///
    /// @param onSignal the action that runs if a signal ends the process meanwhile; this method then never returns
    /// @throws IOException if the process has not got its priority back
    public static void run(
            GatewayConfiguration configuration, BooleanSupplier otherServes, Ticker ticker, Runnable onSignal)
            throws IOException {
        new WarmUp(configuration, otherServes, ticker).run(onSignal);
    }

    private static void answerOneProbe() throws IOException {
        var vertx = EventLoopFactory.forDataPlane(1, false);
        try {
            AdminWarmUp.run(vertx);
        } finally {
            vertx.close().await();
        }
    }

    private void runPasses() throws Exception {
        while (earlyEnd == null && !untilCompiled.isDone()) {
            try (var folder = TemporaryFolder.create("usher-warm-up-")) {
                traffic.run(folder.path(), ticker);
            }
        }
    }

    private boolean goOn() {
        untilCompiled.endRound();
        return earlyEnd == null && !untilCompiled.isDone();
    }

    private static boolean isCompiling() {
        return ProcessThread.all().stream().anyMatch(each -> each.isCompiler() && each.runnable());
    }

    private void run(Runnable onSignal) throws IOException {
        LOG.log(Level.INFO, "warming up for at most {0} s, while another gateway serves", limit.toSeconds());
        long startNanos = ticker.nanos();
        boolean yielded = runQuietly(startNanos + limit.toNanos(), onSignal);

        if (task.state() == FutureTask.State.SUCCESS) {
            LOG.log(
                    Level.INFO,
                    "warmed up for {0} in {1} ms, at {2} priority{3}",
                    traffic.listeners(),
                    Long.toString(TimeUnit.NANOSECONDS.toMillis(ticker.nanos() - startNanos)),
                    yielded ? "idle" : "normal",
                    earlyEnd == null ? "" : "; ended early, as " + earlyEnd);
        } else {
            LOG.log(
                    Level.WARNING,
                    "warm-up not finished, so the first requests may be slower: {0}",
                    task.isDone() ? task.exceptionNow() : "timed out");
        }
    }

    /// Runs the warm-up's thread with the log muted, at idle priority where that is possible, and waits for its
    /// end.
    ///
    /// @return whether the warm-up ran at idle priority
    private boolean runQuietly(long deadlineNanos, Runnable onSignal) throws IOException {
        var hook = new Thread(() -> {
            thread.interrupt();
            await(CLOSE_TIME);
            onSignal.run();
        });
        var onUncaught = Thread.getDefaultUncaughtExceptionHandler();
        boolean yielded = false;
        try {
            Runtime.getRuntime().addShutdownHook(hook);
            Thread.setDefaultUncaughtExceptionHandler((_, _) -> {});
            LoggingSetup.setMuted(true);
            thread.start();
            try (var priority = IdlePriority.begin()) {
                yielded = priority.isLowered();
                watch(deadlineNanos);
            }
            await(CLOSE_TIME);
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException _) {
            // The process is ending, and must not begin a takeover.
            new CompletableFuture<Void>().join();
        } finally {
            LoggingSetup.setMuted(false);
            Thread.setDefaultUncaughtExceptionHandler(onUncaught);
        }
        return yielded;
    }

    /// Waits until the warm-up's traffic has ended. If the deadline passes or no other gateway serves any more, it
    /// tells the traffic to end, and returns.
    private void watch(long deadlineNanos) {
        while (earlyEnd == null && !await(CHECK_INTERVAL)) {
            if (ticker.nanos() - deadlineNanos >= 0) {
                earlyEnd = "gateway.warm_up_limit has passed";
            } else if (!otherServes.getAsBoolean()) {
                earlyEnd = "no other gateway serves";
            }
        }
    }

    /// Waits up to `duration` for the warm-up's thread to end, and returns false if the thread still runs.
    private boolean await(Duration duration) {
        try {
            return !thread.isAlive() || thread.join(duration);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return true;
        }
    }
}
