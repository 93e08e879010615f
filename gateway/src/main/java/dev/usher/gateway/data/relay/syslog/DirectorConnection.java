package dev.usher.gateway.data.relay.syslog;

import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.data.relay.socket.NamedHostConnections;
import dev.usher.gateway.data.relay.socket.NetworkErrorDetector;
import dev.usher.gateway.data.relay.tcp.TcpPeer;
import dev.usher.gateway.data.relay.tcp.TcpRelayCallbacks;
import dev.usher.gateway.data.state.EndpointHealth;
import dev.usher.gateway.data.state.InFlightSlot;
import dev.usher.membership.time.Timers;
import io.netty.buffer.ByteBuf;
import io.netty.channel.epoll.EpollChannelOption;
import java.time.Duration;

/// One connection of a [SyslogForwarder] to a Director, and the confirmation that ends it.
///
/// Syslog has no acknowledgements, and that of TCP comes from the Director's kernel. But a server closes a connection
/// when it has read its end. So if the Director closes in order after the gateway has half-closed, it has read
/// everything, unless it had another reason just then ([ConfirmationCheck]). *Confined to one event loop.*
final class DirectorConnection implements TcpPeer.Listener {
    /// The kernel takes little more than it can send, so that a slow Director's progress can be seen.
    private static final long UNSENT_BYTES_MAX = 256 << 10;

    private static final long DELIVERY_CHECK_MILLIS_MAX = 512;

    private final InFlightSlot slot;
    private final TcpRelayCallbacks callbacks;
    private final Owner owner;
    private final TcpPeer peer = new TcpPeer(this);
    private State state = State.CONNECTING;
    private boolean hasWritten;
    private long toleratedBytes = 64 << 10;
    private long firstWriteNanos;
    private long lastProgressNanos;

    private enum State {
        CONNECTING,
        OPEN,
        /// Nothing more is written; it is about to be half-closed.
        QUIET,
        CONFIRMING,
        CLOSED
    }

    /// Receives the events of a connection. After [#onConfirmed] or [#onFailed] it is closed.
    interface Owner {
        /// It was opened, or can take more.
        void onReady();

        void onConfirmed();

        /// It could not be opened, or the Director closed or reset it.
        void onFailed(RejectionCause cause, String reason);
    }

    DirectorConnection(EndpointHealth endpoint, TcpRelayCallbacks callbacks, Owner owner) {
        this.slot = InFlightSlot.acquireIdle(endpoint);
        this.callbacks = callbacks;
        this.owner = owner;
    }

    void open() {
        callbacks.connect(slot.endpoint(), peer, failure -> {
            if (state == State.CLOSED) {
                peer.reset();
            } else if (failure != null) {
                fail(failure.cause(), failure.reason());
            } else {
                state = State.OPEN;
                lastProgressNanos = callbacks.nowNanos();
                peer.channel().config().setOption(EpollChannelOption.TCP_NOTSENT_LOWAT, UNSENT_BYTES_MAX);
                owner.onReady();
            }
        });
    }

    EndpointHealth endpoint() {
        return slot.endpoint();
    }

    /// Whether it is connected and not yet half-closed.
    boolean isOpen() {
        return state == State.OPEN;
    }

    /// Whether the Director's host name leads to another address now. Only for an open connection.
    boolean hasOutdatedAddress() {
        return NamedHostConnections.isOutdated(peer.channel());
    }

    boolean isWritable() {
        return isOpen() && peer.isWritable();
    }

    boolean hasWritten() {
        return hasWritten;
    }

    /// The time since the first write; 0 before it.
    long ageNanos(long nowNanos) {
        return hasWritten ? nowNanos - firstWriteNanos : 0;
    }

    /// The time since it was opened, took data or was half-closed.
    long idleNanos(long nowNanos) {
        return nowNanos - lastProgressNanos;
    }

    /// Whether the Director has to read or confirm before anything else can happen.
    boolean waitsForDirector() {
        return state == State.CONFIRMING || isOpen() && !peer.isWritable();
    }

    void write(ByteBuf messages, long nowNanos) {
        firstWriteNanos = hasWritten ? firstWriteNanos : nowNanos;
        hasWritten = true;
        lastProgressNanos = nowNanos;
        toleratedBytes += 2L * messages.readableBytes();
        peer.write(messages);
        peer.flush();
    }

    /// Half-closes it after `delay`, so that the Director confirms what was written.
    void requestConfirmation(Duration delay, long nowNanos) {
        state = State.QUIET;
        lastProgressNanos = nowNanos;
        after(delay, () -> {
            if (state == State.QUIET) {
                state = State.CONFIRMING;
                peer.endOutput(() -> {});
            }
        });
    }

    private void after(Duration delay, Runnable task) {
        var _ = Timers.on(peer.channel().eventLoop()).after(delay, task);
    }

    /// Closes it in order, without a call to the owner.
    void close() {
        state = State.CLOSED;
        peer.close();
        slot.release(false);
    }

    /// Resets it, without a call to the owner.
    void abort(boolean directorFailed) {
        state = State.CLOSED;
        peer.reset();
        slot.release(directorFailed);
    }

    /// Syslog has no responses. An echo is tolerated, but not a flood.
    @Override
    public void onData(ByteBuf data) {
        toleratedBytes -= data.readableBytes();
        data.release();
        if (toleratedBytes < 0) {
            fail(RejectionCause.DIRECTOR_CONNECT_FAILED, "it sent much data, which a syslog server does not");
        }
    }

    @Override
    public void onWritable() {
        lastProgressNanos = callbacks.nowNanos();
        if (isOpen()) {
            owner.onReady();
        }
    }

    @Override
    public void onInputEnd() {
        if (state == State.CONFIRMING && peer.isFinished()) {
            checkDelivery(1);
        } else {
            onClosedByDirector("it closed the connection");
        }
    }

    /// The Director's FIN may have crossed the last messages, or only our own FIN. No event tells which, so the
    /// socket is asked again. A Director that has only half-closed acknowledges without reading, so the answer must
    /// come within a round trip.
    private void checkDelivery(long retryMillis) {
        switch (peer.delivery()) {
            case ACKNOWLEDGED -> {
                close();
                slot.endpoint().recordSuccess();
                owner.onConfirmed();
            }
            case REJECTED -> onClosedByDirector("it closed the connection before it had read everything");
            case PENDING -> {
                if (retryMillis > DELIVERY_CHECK_MILLIS_MAX) {
                    onClosedByDirector("it closed the connection before it had got everything");
                    return;
                }
                after(Duration.ofMillis(retryMillis), () -> {
                    if (state == State.CONFIRMING) {
                        checkDelivery(2 * retryMillis);
                    }
                });
            }
        }
    }

    @Override
    public void onBroken(Throwable error) {
        if (NetworkErrorDetector.causedByPeer(error)) {
            onClosedByDirector(String.valueOf(error.getMessage()));
        } else if (state != State.CLOSED) {
            fail(callbacks.onInternalError(error), "an error of the gateway");
        }
    }

    /// While it is connecting, the result of that reports the failure.
    private void onClosedByDirector(String reason) {
        if (state != State.CONNECTING && state != State.CLOSED) {
            if (!hasWritten) {
                callbacks.onDirectorFailure(slot.endpoint(), "closed a connection before it got a message");
            }
            fail(RejectionCause.DIRECTOR_RESET, reason);
        }
    }

    private void fail(RejectionCause cause, String reason) {
        abort(cause.directorFailed());
        owner.onFailed(cause, reason);
    }
}
