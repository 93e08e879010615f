package dev.usher.gateway.data.relay.syslog;

import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.data.relay.tcp.TcpRelayCallbacks;
import dev.usher.gateway.data.state.DirectorRuntimeState;
import dev.usher.gateway.data.state.EndpointHealth;
import java.time.Duration;

/// Checks a confirmation that came late.
///
/// Some servers, syslog-ng and those in Java among them, end their output before they close. When one has stalled and
/// is then stopped, that looks like a confirmation although it has not read the messages. So an empty connection to it
/// is held open for a moment: a Director that is being stopped refuses or closes it. *Confined to one event loop.*
final class ConfirmationCheck implements DirectorConnection.Owner {
    /// A Director that keeps up confirms within a round trip.
    static final long LATE_NANOS = Duration.ofMillis(200).toNanos();

    private static final long DURATION_NANOS = Duration.ofSeconds(2).toNanos();

    private final DirectorConnection connection;
    private final long startNanos;
    private final Runnable onFailed;

    /// @param onFailed called if the confirmation was false; the check has ended then
    ConfirmationCheck(EndpointHealth endpoint, TcpRelayCallbacks callbacks, TimeoutClock clock, Runnable onFailed) {
        this.connection = new DirectorConnection(endpoint, callbacks, clock, this);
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
        return nowNanos - startNanos >= DURATION_NANOS;
    }

    void stop() {
        connection.close();
    }

    @Override
    public void onReady() {}

    @Override
    public void onConfirmed() {}

    @Override
    public void onFailed(RejectionCause cause, String reason) {
        // Neither silence nor the gateway's own lack of files shows that the Director is being stopped.
        if (cause.directorFailed() && cause != RejectionCause.DIRECTOR_TIMEOUT) {
            onFailed.run();
        }
    }
}
