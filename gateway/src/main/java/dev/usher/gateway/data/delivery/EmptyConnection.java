package dev.usher.gateway.data.delivery;

import dev.usher.gateway.core.exchange.RejectionCause;
import java.util.function.Consumer;
import java.util.function.Function;

/// A connection to a syslog Director that carries no message, and shows whether a collector is there. It is no exchange
/// that a drain waits for. *Confined to one event loop.*
final class EmptyConnection implements StreamSocket.Listener {
    final long openedNanos;

    private final StreamSocket peer;
    private final Consumer<EmptyConnection> onEnded;
    private final boolean endsAtOnce;
    private State state = State.CONNECTING;
    private boolean accepted;
    private int openTicks;
    private long toleratedBytes = DirectorConnection.GREETING_BYTES_MAX;

    private enum State {
        CONNECTING,
        OPEN,
        /// The Director has closed or reset it, or has not accepted it.
        ENDED,
        CLOSED
    }

    /// @param endsAtOnce whether the gateway ends its output as soon as the connection is open
    /// @param onEnded called once, unless [#close] came first
    EmptyConnection(
            long nowNanos,
            boolean endsAtOnce,
            Consumer<EmptyConnection> onEnded,
            Function<StreamSocket.Listener, StreamSocket> sockets) {
        this.peer = sockets.apply(this);
        this.openedNanos = nowNanos;
        this.endsAtOnce = endsAtOnce;
        this.onEnded = onEnded;
    }

    void open() {
        peer.open();
    }

    @Override
    public void onConnected() {
        state = State.OPEN;
        accepted = true;
        if (endsAtOnce) {
            endOutput();
        }
    }

    @Override
    public void onConnectFailed(RejectionCause cause, String reason) {
        end();
    }

    void endOutput() {
        peer.endOutput(() -> {});
    }

    /// Counts a periodic run, and returns whether the connection was open at the run before it too.
    boolean staysOpen() {
        return state == State.OPEN && ++openTicks > 1;
    }

    boolean wasAccepted() {
        return accepted;
    }

    /// After the Director's end, sends a probe for [#isHalfOpen], and returns whether that was possible.
    boolean probe() {
        return peer.canProbe() && peer.probe();
    }

    /// Whether the Director has only ended its output, as the probe has brought no reset.
    boolean isHalfOpen() {
        return peer.delivery() == StreamSocket.Delivery.PENDING;
    }

    void close() {
        state = State.CLOSED;
        peer.close();
    }

    @Override
    public void onData(int bytes) {
        toleratedBytes -= bytes;
        if (toleratedBytes < 0 && state == State.OPEN) {
            peer.reset();
            end();
        }
    }

    @Override
    public void onInputEnd() {
        if (state == State.OPEN) {
            end();
        }
    }

    @Override
    public void onBroken(RejectionCause cause, String reason) {
        if (state == State.OPEN) {
            end();
        }
    }

    private void end() {
        state = State.ENDED;
        onEnded.accept(this);
    }
}
