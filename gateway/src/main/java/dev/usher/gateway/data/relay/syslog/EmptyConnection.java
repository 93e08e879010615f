package dev.usher.gateway.data.relay.syslog;

import dev.usher.gateway.data.relay.socket.ConnectFailure;
import dev.usher.gateway.data.relay.tcp.TcpPeer;
import io.netty.buffer.ByteBuf;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// A connection to a syslog Director that carries no message, and shows whether a collector is there. It is no exchange
/// that a drain waits for. *Confined to one event loop.*
final class EmptyConnection implements TcpPeer.Listener {
    final long openedNanos;

    private final TcpPeer peer = new TcpPeer(this);
    private final Consumer<EmptyConnection> onEnded;
    private final boolean endsAtOnce;
    private State state = State.CONNECTING;
    private @Nullable ConnectFailure failure;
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
    EmptyConnection(long nowNanos, boolean endsAtOnce, Consumer<EmptyConnection> onEnded) {
        this.openedNanos = nowNanos;
        this.endsAtOnce = endsAtOnce;
        this.onEnded = onEnded;
    }

    void open(BiConsumer<TcpPeer, Consumer<@Nullable ConnectFailure>> connect) {
        connect.accept(peer, result -> {
            if (state == State.CLOSED) {
                peer.close();
            } else if (result != null) {
                failure = result;
                end();
            } else {
                state = State.OPEN;
                // A PROXY header waits for this.
                peer.flush();
                if (endsAtOnce) {
                    peer.endOutput(() -> {});
                }
            }
        });
    }

    /// Counts a periodic run, and returns whether the connection was open at the run before it too.
    boolean staysOpen() {
        return state == State.OPEN && ++openTicks > 1;
    }

    /// Why it could not be opened; null if it was.
    @Nullable
    ConnectFailure failure() {
        return failure;
    }

    /// After the Director's end, sends a probe for [#isHalfOpen], and returns whether that was possible.
    boolean probe() {
        return peer.canProbe() && peer.probe();
    }

    /// Whether the Director has only ended its output, as the probe has brought no reset.
    boolean isHalfOpen() {
        return peer.delivery() == TcpPeer.Delivery.PENDING;
    }

    void close() {
        state = State.CLOSED;
        peer.close();
    }

    @Override
    public void onData(ByteBuf data) {
        toleratedBytes -= data.readableBytes();
        data.release();
        if (toleratedBytes < 0 && state == State.OPEN) {
            peer.reset();
            end();
        }
    }

    @Override
    public void onInputEnd() {
        if (state == State.CONNECTING) {
            // The TLS handshake would wait for its timeout.
            peer.channel().close();
        } else if (state == State.OPEN) {
            end();
        }
    }

    @Override
    public void onBroken(Throwable error) {
        if (state == State.OPEN) {
            end();
        }
    }

    private void end() {
        state = State.ENDED;
        onEnded.accept(this);
    }
}
