package dev.usher.gateway.data.loop;

import dev.usher.foundation.log.LogThrottle;
import dev.usher.foundation.time.ThreadCpuClock;
import dev.usher.foundation.time.Ticker;
import dev.usher.gateway.core.exchange.JwtVerifier;
import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.data.count.TenantUsage;
import dev.usher.gateway.data.delivery.otlp.SyslogExportLanes;
import dev.usher.gateway.data.delivery.queue.ArrivalStamps;
import dev.usher.gateway.data.policy.OverloadGuard;
import dev.usher.gateway.data.policy.TokenByteLimiter;
import dev.usher.gateway.data.relay.http.exportsplit.ClusterExportBytes;
import dev.usher.gateway.data.relay.http.exportsplit.RefusedExports;
import dev.usher.gateway.data.shared.BufferMemoryMonitor;
import dev.usher.gateway.data.shared.DataPlaneOptions;
import dev.usher.gateway.data.upstream.FairShares;
import dev.usher.gateway.data.upstream.HostHint;
import dev.usher.gateway.data.upstream.ReconnectPace;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/// What all event loops must know of the process: whether memory is short, whether it is overloaded, and whether it
/// shuts down. It also has the counts and paces that they share. *Thread-safe.*
public final class ProcessState implements MeterBinder {

    private static final Logger LOG = System.getLogger(ProcessState.class.getName());

    private static final int TURNS = 1024;

    public final BufferMemoryMonitor memory;
    final ClusterExportBytes exportBytes = new ClusterExportBytes();
    final RefusedExports refusedExports = new RefusedExports();
    public final OverloadGuard overload;
    public final TokenByteLimiter tokenBytes;
    public final TenantUsage tenants;
    public final FairShares fairShares;
    public final IsolationSchedule isolation = new IsolationSchedule();
    public final HostHint hostHint = new HostHint();
    public final ArrivalStamps arrivalStamps = new ArrivalStamps(new SecureRandom());
    public final SyslogExportLanes exportLanes = new SyslogExportLanes();

    final ReconnectPace reconnects;
    final LogThrottle protocolFailures;
    final AtomicLong schedules = new AtomicLong();

    private final LogThrottle internalErrors;
    private final Ticker ticker;
    private volatile @Nullable Long stopDeadlineNanos;
    private volatile @Nullable JwtVerifier jwtVerifier;
    private volatile boolean discovering;
    private volatile boolean shuttingDown;
    private volatile long keptUntilNanos;
    private volatile long keptNanos;

    public ProcessState(DataPlaneOptions options, long bufferBytes, Ticker ticker) {
        this.memory = new BufferMemoryMonitor(bufferBytes, ticker);
        this.overload = new OverloadGuard(
                options.loadShedding(), options.heapExceedsPercent(), new SecureRandom(), new ThreadCpuClock()::nanos);
        this.tokenBytes = new TokenByteLimiter(ticker.nanos());
        this.tenants = new TenantUsage(ticker::nanos);
        this.fairShares = new FairShares(ticker);
        this.ticker = ticker;
        this.reconnects = new ReconnectPace(ticker);
        this.protocolFailures = new LogThrottle(ticker);
        this.internalErrors = new LogThrottle(ticker);
    }

    /// Returns, as text for operators, why the gateway is shedding load, or null if it is not.
    public @Nullable String overloadReason() {
        return memory.scarce()
                ? "the memory for buffers is nearly used up"
                : overload.isShedding() ? overload.reason() : null;
    }

    /// Whether the starting gateway still waits for the first DNS answers that name the Directors of its pools.
    public boolean isDiscovering() {
        return discovering;
    }

    public void setDiscovering(boolean waits) {
        discovering = waits;
    }

    public void setJwtVerifier(JwtVerifier verifier) {
        jwtVerifier = verifier;
    }

    public JwtVerifier jwtVerifier() {
        return Objects.requireNonNull(jwtVerifier, "no verifier of JWTs");
    }

    /// Marks the process as shutting down, so that connections are closed after their responses.
    ///
    /// @param spread the time over which this begins for one connection after the other; zero for all at once
    public void beginShutdown(Duration spread) {
        keptNanos = spread.toNanos();
        keptUntilNanos = ticker.nanos() + keptNanos;
        shuttingDown = true;
    }

    /// Whether the shutdown closes connections one after the other instead of all at once, which it does only
    /// when a successor process takes over.
    public boolean spreadsShutdown() {
        return keptNanos > 0;
    }

    /// Whether `connection` must be closed after its response, because the gateway is shutting down and this
    /// connection's turn has come.
    public boolean closes(Object connection) {
        return shuttingDown
                && keptUntilNanos - ticker.nanos() <= keptNanos * (System.identityHashCode(connection) % TURNS) / TURNS;
    }

    public boolean shuttingDown() {
        return shuttingDown;
    }

    /// Logs an error of the gateway itself, at most one a second.
    ///
    /// @return the cause with which the exchange or connection ends
    public RejectionCause reportInternalError(Throwable error) {
        if (error instanceof OutOfMemoryError) {
            memory.onAllocationFailure();
            internalErrors.log(suppressed -> LOG.log(
                    Level.ERROR,
                    "out of buffer memory; new requests are rejected for about a second: {0}{1}",
                    error.getMessage(),
                    suppressed));
            return RejectionCause.OVERLOADED;
        }
        internalErrors.log(suppressed -> LOG.log(Level.ERROR, "internal error on a connection" + suppressed, error));
        return RejectionCause.INTERNAL_ERROR;
    }

    /// Sets the deadline at which the stopping gateway is going to cut what is still in flight.
    ///
    /// @param nanos the deadline by the monotonic clock
    public void setStopDeadline(long nanos) {
        stopDeadlineNanos = nanos;
    }

    public boolean isPastStopDeadline(long nanos) {
        var deadline = stopDeadlineNanos;
        return deadline != null && nanos - deadline >= 0;
    }

    @Override
    public void bindTo(MeterRegistry registry) {
        Gauge.builder("usher_shedding_load", () -> overloadReason() == null ? 0 : 1)
                .description("1 while the gateway is overloaded and refuses part of its traffic, else 0.")
                .register(registry);
    }
}
