package dev.usher.foundation.probe;

import dev.usher.foundation.address.HostLookup;
import dev.usher.foundation.log.LogThrottle;
import dev.usher.foundation.probe.ProbeResult.Cause;
import dev.usher.foundation.time.Ticker;
import dev.usher.foundation.time.Timers;
import dev.usher.foundation.time.Timers.ScheduledTask;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Probes one target at an interval until closed, and keeps its current health.
///
/// The first probe starts at once, later ones every `interval`, counted from start to start. After a
/// failure of a target that is not down, the next probes follow without a pause until the threshold is
/// reached; a target that is down is probed at `interval` again. At most one probe runs at a time, so there
/// are never more busy threads than targets. *Thread-safe: synchronized; probes and listener run outside
/// the lock.*
public final class PeriodicProbe implements RepeatedCheck {

    private static final Logger LOG = System.getLogger(PeriodicProbe.class.getName());

    /// Throttles the warning that checks cannot run. All probes share it, because a limit of this machine concerns
    /// all targets.
    private static final LogThrottle LOCAL_LIMITS = new LogThrottle(Ticker.system());

    /// How often a healthy target of a `tcp` check gets a TLS handshake. The checks in between only connect,
    /// because servers such as syslog-ng log each connection that they see.
    private static final Duration HANDSHAKE_INTERVAL = Duration.ofSeconds(1);

    private final TimedProbe probe;
    private final ProbeIntervalAndThresholds schedule;
    private final Timers timers;
    private final Executor executor;
    private final ProbeListener listener;

    private volatile @Nullable KeptConnection kept;
    private volatile Runnable whileDown = () -> {};

    /// The probe that only connects, for the checks between two TLS handshakes. It is null unless this is a `tcp`
    /// check with TLS.
    private volatile @Nullable TimedProbe withoutHandshake;

    private final AtomicBoolean doubted = new AtomicBoolean();
    private long checksUntilHandshake;
    private HealthEvidence evidence = HealthEvidence.NONE;
    private @Nullable ScheduledTask timer;
    private long lastDurationNanos;
    private boolean lastIgnored;
    private boolean probing;
    private boolean probeAgain;
    private volatile boolean closed;

    PeriodicProbe(
            TimedProbe probe,
            ProbeIntervalAndThresholds schedule,
            Timers timers,
            Executor executor,
            ProbeListener listener) {
        this.probe = probe;
        this.schedule = schedule;
        this.timers = timers;
        this.executor = executor;
        this.listener = listener;
    }

    /// Starts to probe `target` on other threads.
    public static PeriodicProbe start(
            ProbeTarget target,
            ProbeTimeouts timeouts,
            ProbeIntervalAndThresholds schedule,
            Timers timers,
            ProbeListener listener) {
        return start(target, timeouts, schedule, timers, listener, () -> false);
    }

    /// Starts to probe `target` on other threads.
    ///
    /// @param keepsConnection says at each check whether frequent HTTP checks should share one connection for some
    ///     seconds
    public static PeriodicProbe start(
            ProbeTarget target,
            ProbeTimeouts timeouts,
            ProbeIntervalAndThresholds schedule,
            Timers timers,
            ProbeListener listener,
            BooleanSupplier keepsConnection) {
        boolean frequent = schedule.interval().compareTo(KeptConnection.IDLE_MAX) < 0;
        var kept = new KeptConnection(() -> frequent && keepsConnection.getAsBoolean());
        var ticker = Ticker.system();
        var usual = new Probe(target, timeouts.slow(), ticker, kept);
        var probe = new TimedProbe(
                timeout -> (timeout.equals(timeouts.slow()) ? usual : new Probe(target, timeout, ticker, kept)).run(),
                timeouts,
                ticker,
                timers);
        var name = "probe-" + target.host() + ":" + target.port();
        Executor executor = task -> {
            if (keepsConnection.getAsBoolean()) {
                Thread.ofVirtual().name(name).start(task);
            } else {
                ProbeThreads.SHARED.execute(task);
            }
        };
        var periodicProbe = new PeriodicProbe(probe, schedule, timers, executor, listener);
        periodicProbe.kept = kept;
        if (target instanceof ProbeTarget.Tcp tcp && tcp.tls() != null) {
            var plain = new ProbeTarget.Tcp(tcp.host(), tcp.port(), null);
            periodicProbe.withoutHandshake =
                    new TimedProbe(timeout -> new Probe(plain, timeout, ticker).run(), timeouts, ticker, timers);
        }
        return periodicProbe.begin(target);
    }

    /// Starts to probe `target` by `check`, on virtual threads.
    ///
    /// @param check runs one check with the given timeout
    public static PeriodicProbe start(
            Function<Duration, ProbeResult> check,
            ProbeTarget target,
            ProbeTimeouts timeouts,
            ProbeIntervalAndThresholds schedule,
            Timers timers,
            ProbeListener listener) {
        var probe = new TimedProbe(check, timeouts, Ticker.system(), timers);
        return new PeriodicProbe(probe, schedule, timers, Thread::startVirtualThread, listener).begin(target);
    }

    private PeriodicProbe begin(ProbeTarget target) {
        var host = HostLookup.of(target.host());
        whileDown = () -> host.onDown(target.port());
        checkNow();
        return this;
    }

    /// Probes now instead of at the next interval, as live traffic has shown a failure. If a probe is
    /// running, another one follows, since the running one may have been answered before the failure.
    @Override
    public void checkNow() {
        doubted.set(true);
        if (kept != null) {
            kept.distrust();
        }
        startProbes();
    }

    private void startProbes() {
        synchronized (this) {
            if (closed || probing) {
                probeAgain = true;
                return;
            }
            probing = true;
            if (timer != null) {
                timer.cancel();
                timer = null;
            }
        }
        executor.execute(this::runProbes);
    }

    /// Stops probing. A running probe ends within its timeout; its result is ignored.
    @Override
    public synchronized void close() {
        closed = true;
        if (kept != null) {
            kept.close();
        }
        if (timer != null) {
            timer.cancel();
            timer = null;
        }
    }

    private void runProbes() {
        @Nullable ProbeResult result;
        do {
            synchronized (this) {
                probeAgain = false;
            }
            result = runProbe();
            if (closed) {
                return;
            }
            if (result != null) {
                applyResult(result);
            }
        } while (!scheduleNext(result));
    }

    /// Runs one check and returns its result. Returns null if the check says nothing about the target: it threw an
    /// exception, or this machine could not open a connection or run in time. While the health is still unknown,
    /// such a local limit counts as a failure, because the health might otherwise never become known.
    private @Nullable ProbeResult runProbe() {
        try {
            reportIfDown();
            // Reset the flag, because only traffic that is answered during this check counts.
            listener.takeTrafficAnswered();
            var result = nextProbe().run(nextTimeout(), healthKnown());
            if (!result.ok() || !probe.isInTime(result)) {
                doubted.set(true);
            }
            lastDurationNanos = result.durationNanos();
            lastIgnored = result.cause() == Cause.LOCAL_LIMIT && healthKnown();
            if (!lastIgnored) {
                return result;
            }
            LOCAL_LIMITS.log(suppressed -> LOG.log(
                    Level.WARNING,
                    "Health checks cannot run, so their last results stay valid: {0}{1}",
                    result.description(),
                    suppressed));
            return null;
        } catch (RuntimeException | Error bug) {
            // An exception after the close is expected, because the timers may have ended.
            LOG.log(closed ? Level.DEBUG : Level.ERROR, "Health check threw an exception; checks continue.", bug);
            return null;
        }
    }

    private TimedProbe nextProbe() {
        var plain = withoutHandshake;
        if (plain == null) {
            return probe;
        }
        if (!doubted.getAndSet(false) && evidence.health() == ProbedHealth.UP && --checksUntilHandshake > 0) {
            return plain;
        }
        checksUntilHandshake = HANDSHAKE_INTERVAL.dividedBy(schedule.interval());
        return probe;
    }

    /// Returns the timeout for the next check. A silent or down target gets the silence timeout. A slow target,
    /// or one whose last check was ignored, gets the usual timeout plus twice the time of its last check, up to
    /// the silence timeout, so that it is soon found silent if it stops. Any other target gets the usual
    /// timeout.
    private Duration nextTimeout() {
        var timeouts = probe.timeouts();
        if (evidence.needsLongCheck()) {
            return timeouts.silence();
        }
        if (evidence.health() == ProbedHealth.SLOW || lastIgnored) {
            return Duration.ofNanos(
                    Math.min(timeouts.silence().toNanos(), timeouts.slow().toNanos() + 2 * lastDurationNanos));
        }
        return timeouts.slow();
    }

    private boolean healthKnown() {
        return evidence.health() != ProbedHealth.UNKNOWN || listener.healthKnown();
    }

    private void applyResult(ProbeResult result) {
        var before = evidence.health();
        evidence = evidenceAfter(result);
        reportIfDown();
        try {
            listener.onResult(result);
            if (evidence.health() != before) {
                listener.onHealthChanged(evidence.health(), result);
            } else if (before == ProbedHealth.DOWN
                    && (result.cause() == Cause.UNREACHABLE || result.cause() == Cause.TIMEOUT && evidence.silent())) {
                listener.onUnansweredWhileDown(result);
            }
        } catch (RuntimeException | Error e) {
            LOG.log(Level.ERROR, "Listener of health checks threw an exception; checks continue.", e);
        }
    }

    private void reportIfDown() {
        if (evidence.health() == ProbedHealth.DOWN) {
            whileDown.run();
        }
    }

    private HealthEvidence evidenceAfter(ProbeResult result) {
        if (result.cause() == Cause.TIMEOUT) {
            return listener.takeTrafficAnswered()
                    ? evidence.withAnswer(false, schedule)
                    : evidence.withTimeout(schedule);
        }
        return result.ok() ? evidence.withAnswer(probe.isInTime(result), schedule) : evidence.withFailure(schedule);
    }

    /// Starts the timer for the next probe. Returns false, without a timer, if the next probe must follow at once.
    private synchronized boolean scheduleNext(@Nullable ProbeResult result) {
        if (closed) {
            return true;
        }
        if (result != null && (probeAgain || evidence.needsImmediateCheck())) {
            return false;
        }
        probing = false;
        var delayNanos = Math.max(0, schedule.interval().toNanos() - (result == null ? 0 : result.durationNanos()));
        timer = timers.after(Duration.ofNanos(delayNanos), this::startProbes);
        return true;
    }
}
