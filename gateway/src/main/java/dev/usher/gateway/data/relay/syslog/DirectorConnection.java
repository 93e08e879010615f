package dev.usher.gateway.data.relay.syslog;

import dev.usher.foundation.time.Timers;
import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.data.relay.socket.NamedHostConnections;
import dev.usher.gateway.data.relay.socket.NetworkErrorDetector;
import dev.usher.gateway.data.relay.tcp.TcpPeer;
import dev.usher.gateway.data.relay.tcp.UpstreamCallbacks;
import dev.usher.gateway.data.state.EndpointHealth;
import dev.usher.gateway.data.state.InFlightSlot;
import io.netty.buffer.ByteBuf;
import io.netty.channel.epoll.EpollChannelOption;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/// One connection of a [SyslogForwarder] to a Director, and the confirmation that ends it.
///
/// Syslog has no acknowledgements, and that of TCP comes from the Director's kernel. But a server closes a connection
/// when it has read its end. So if the Director closes in order after the gateway has half-closed, it has read
/// everything, unless it had another reason just then ([ConfirmationCheck]).
///
/// A Director that ends its output first has either closed its socket, or asks its senders to leave and reads on, as
/// Vector does. Only the first answers further data with a reset, so a probe tells them apart. If it dies with unread
/// messages, its kernel sends a reset only while the gateway has not ended its own output, so that waits until the
/// [ConfirmationCheck] has passed. *Confined to one event loop.*
final class DirectorConnection implements TcpPeer.Listener {
    /// The kernel takes little more than it can send, so that a slow Director's progress can be seen.
    private static final long UNSENT_BYTES_MAX = 256 << 10;

    /// The pauses between two looks at the socket double up to this. A Director that ends its output only in order to
    /// close has done so by then, so that is when the probe is sent.
    private static final long DELIVERY_CHECK_MILLIS_MAX = 128;

    private static final long STAYS_OPEN_NANOS = Duration.ofSeconds(2).toNanos();

    private final InFlightSlot slot;
    private final UpstreamCallbacks callbacks;
    private final Owner owner;
    private final TimeoutClock clock;
    private final TcpPeer peer = new TcpPeer(this);
    private State state = State.CONNECTING;
    private boolean hasWritten;
    private boolean endedFirst;
    private boolean askedToConfirm;
    private boolean outputEnded;
    private @Nullable ConfirmationCheck check;
    private long toleratedBytes = 64 << 10;
    private long firstWriteNanos;
    private long lastProgressNanos;

    private enum State {
        CONNECTING,
        OPEN,
        /// Nothing more is written; it is about to be half-closed.
        QUIET,
        /// The Director has ended its output first, and may still reset the connection.
        PROBING,
        /// The probe is sent, and the gateway's output stays open while the check runs.
        CHECKING,
        CONFIRMING,
        CLOSED
    }

    /// Receives the events of a connection. After [#onConfirmed] or [#onFailed] it is closed.
    interface Owner {
        /// It was opened, or can take more.
        void onReady();

        void onConfirmed();

        /// Whether a failure of the connection counts against the Director.
        default boolean countsFailures() {
            return true;
        }

        /// It could not be opened, or the Director closed or reset it.
        void onFailed(RejectionCause cause, String reason);
    }

    DirectorConnection(EndpointHealth endpoint, UpstreamCallbacks callbacks, TimeoutClock clock, Owner owner) {
        this.clock = clock;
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
                lastProgressNanos = clock.at(callbacks.nowNanos());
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

    /// Whether the Director has ended its output before the gateway did.
    boolean endedFirst() {
        return endedFirst;
    }

    /// Whether the Director has refused another connection after it ended its output first.
    boolean isDirectorStopping() {
        return check != null && check.wasRefused();
    }

    /// Whether all was handed to the kernel a while ago, and the Director has not closed the connection.
    boolean staysOpen(long nowNanos) {
        return outputEnded && !endedFirst && idleNanos(nowNanos) >= STAYS_OPEN_NANOS;
    }

    boolean wasAskedToConfirm() {
        return askedToConfirm;
    }

    /// The time since the first write; 0 before it.
    long ageNanos(long nowNanos) {
        return hasWritten ? nowNanos - firstWriteNanos : 0;
    }

    /// The time since it was opened, took data or was half-closed, by the [TimeoutClock].
    long idleNanos(long nowNanos) {
        return clock.at(nowNanos) - lastProgressNanos;
    }

    /// Whether the Director has to read or confirm before anything else can happen.
    boolean waitsForDirector() {
        return state == State.CONFIRMING || state == State.PROBING || isOpen() && !peer.isWritable();
    }

    void write(ByteBuf messages, long nowNanos) {
        firstWriteNanos = hasWritten ? firstWriteNanos : nowNanos;
        hasWritten = true;
        lastProgressNanos = clock.at(nowNanos);
        toleratedBytes += 2L * messages.readableBytes();
        peer.write(messages);
        peer.flush();
    }

    /// Half-closes it after `delay`, so that the Director confirms what was written.
    void requestConfirmation(Duration delay, long nowNanos) {
        state = State.QUIET;
        lastProgressNanos = clock.at(nowNanos);
        after(delay, () -> {
            if (state == State.QUIET) {
                endOutput();
            }
        });
    }

    private void endOutput() {
        state = State.CONFIRMING;
        askedToConfirm = true;
        peer.endOutput(() -> outputEnded = true);
    }

    private void after(Duration delay, Runnable task) {
        var _ = Timers.on(peer.channel().eventLoop()).after(delay, task);
    }

    /// Closes it in order, without a call to the owner.
    void close() {
        state = State.CLOSED;
        stopCheck();
        peer.close();
        slot.release(false);
    }

    /// Resets it, without a call to the owner.
    void abort(boolean directorFailed) {
        state = State.CLOSED;
        stopCheck();
        peer.reset();
        slot.release(directorFailed);
    }

    private void stopCheck() {
        if (check != null) {
            check.stop();
        }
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
        lastProgressNanos = clock.at(callbacks.nowNanos());
        if (isOpen()) {
            owner.onReady();
        }
    }

    @Override
    public void onInputEnd() {
        if (state == State.CONNECTING) {
            // The TLS handshake would wait for its timeout.
            peer.channel().close();
        } else if (state == State.CONFIRMING && peer.isFinished()) {
            checkDelivery(1);
        } else if (hasWritten && state != State.CLOSED && peer.canProbe()) {
            endedFirst = true;
            // If the gateway's own end waits behind messages, those are the probe.
            state = state == State.CONFIRMING ? state : State.PROBING;
            lastProgressNanos = clock.at(callbacks.nowNanos());
            checkDelivery(1);
        } else {
            onClosedByDirector("it closed the connection");
        }
    }

    /// The Director's FIN may have crossed the last messages, or only our own FIN. No event tells which, so the
    /// socket is asked again, until it knows or the owner gives up.
    private void checkDelivery(long retryMillis) {
        var delivery = peer.delivery();
        if (delivery == TcpPeer.Delivery.REJECTED) {
            onClosedByDirector(
                    endedFirst ? "it closed the connection" : "it closed the connection before it had read everything");
        } else if (delivery == TcpPeer.Delivery.ACKNOWLEDGED && (!endedFirst || hasPassedCheck())) {
            close();
            if (!endedFirst) {
                slot.endpoint().recordSuccess();
            }
            owner.onConfirmed();
        } else {
            boolean sent = endedFirst && retryMillis == DELIVERY_CHECK_MILLIS_MAX && examineHalfClose();
            checkDeliveryAfter(sent ? 1 : retryMillis);
        }
    }

    /// Takes the next step after the Director has ended its output first, and returns whether that sent anything.
    private boolean examineHalfClose() {
        if (check == null) {
            check = new ConfirmationCheck(
                    this, callbacks, clock, () -> onClosedByDirector("it ended this connection and the next"));
            check.start();
        }
        if (state == State.PROBING && peer.probe()) {
            state = State.CHECKING;
            return true;
        }
        if (hasPassedCheck()) {
            stopCheck();
            if (state == State.CHECKING) {
                lastProgressNanos = clock.at(callbacks.nowNanos());
                endOutput();
                return true;
            }
        }
        return false;
    }

    private boolean hasPassedCheck() {
        return check != null && check.hasPassed(callbacks.nowNanos());
    }

    private void checkDeliveryAfter(long millis) {
        after(Duration.ofMillis(millis), () -> {
            if (state != State.CLOSED) {
                checkDelivery(Math.min(2 * millis, DELIVERY_CHECK_MILLIS_MAX));
            }
        });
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
        abort(cause.directorFailed() && owner.countsFailures());
        owner.onFailed(cause, reason);
    }
}
