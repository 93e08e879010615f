package dev.usher.gateway.data.relay.syslog;

import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.data.relay.tcp.UpstreamCallbacks;
import dev.usher.gateway.data.state.DirectorRuntimeState;
import java.time.Duration;

/// Checks a confirmation that came late, or a Director that ended its output first.
///
/// Some servers, syslog-ng and those in Java among them, end their output before they close. When one has stalled and
/// is then stopped, that looks like a confirmation although it has not read the messages. So an empty connection to it
/// is held open for a moment: a Director that is being stopped refuses or closes it.
///
/// A Director that ended its output first may refuse, as it stops in order. But a proxy whose Director has died also
/// ends its output first, and it shows by accepting the connection and ending it. *Confined to one event loop.*
final class ConfirmationCheck implements DirectorConnection.Owner {
    /// A Director that keeps up confirms within a round trip.
    static final long LATE_NANOS = Duration.ofMillis(200).toNanos();

    private static final long DURATION_NANOS = Duration.ofSeconds(2).toNanos();

    /// Below one second, the shortest time for which Vector can be told to keep a connection.
    private static final long AFTER_HALF_CLOSE_NANOS = Duration.ofMillis(800).toNanos();

    private final DirectorConnection connection;
    private final boolean afterHalfClose;
    private final long startNanos;
    private final Runnable onFailed;
    private boolean refused;

    /// @param onFailed called if the confirmation was false; the check has ended then
    ConfirmationCheck(
            DirectorConnection confirmed, UpstreamCallbacks callbacks, TimeoutClock clock, Runnable onFailed) {
        this.afterHalfClose = confirmed.endedFirst();
        this.connection = new DirectorConnection(confirmed.endpoint(), callbacks, clock, this);
        this.startNanos = callbacks.nowNanos();
        this.onFailed = onFailed;
    }

    void start() {
        connection.open();
    }

    DirectorRuntimeState director() {
        return connection.endpoint().director();
    }

    boolean hasPassed(long nowNanos) {
        return nowNanos - startNanos >= (afterHalfClose ? AFTER_HALF_CLOSE_NANOS : DURATION_NANOS);
    }

    /// Whether the Director no longer accepts connections.
    boolean wasRefused() {
        return refused;
    }

    void stop() {
        connection.close();
    }

    @Override
    public void onReady() {}

    @Override
    public void onConfirmed() {}

    @Override
    public boolean countsFailures() {
        return !afterHalfClose;
    }

    @Override
    public void onFailed(RejectionCause cause, String reason) {
        refused = cause == RejectionCause.DIRECTOR_CONNECT_FAILED;
        // Neither silence nor the gateway's own lack of files shows that the Director is being stopped.
        if (afterHalfClose
                ? cause == RejectionCause.DIRECTOR_RESET || cause == RejectionCause.DIRECTOR_TLS_FAILED
                : cause.directorFailed() && cause != RejectionCause.DIRECTOR_TIMEOUT) {
            onFailed.run();
        }
    }
}
