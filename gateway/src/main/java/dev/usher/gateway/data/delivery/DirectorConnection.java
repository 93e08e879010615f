package dev.usher.gateway.data.delivery;

import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.data.state.DirectorHealth;
import dev.usher.gateway.data.state.EndpointHealth;
import dev.usher.gateway.data.state.HoldStatus;
import dev.usher.gateway.data.state.InFlightSlot;
import io.netty.buffer.ByteBuf;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/// One connection of a [SyslogBacklog] to a Director, and the confirmation that ends it.
///
/// Syslog has no acknowledgements, and that of TCP comes from the Director's kernel. But a server closes a connection
/// when it has read its end. So if the Director closes in order after the gateway has half-closed, it has read
/// everything, unless it had another reason just then ([HoldStatus]).
///
/// A connection that a proxy gives up, or that its collector rejects, is closed as well. So the gateway
/// half-closes only a connection that has outlived a younger, empty one, the *question*.
///
/// A Director that ends its output first has either closed its socket, or asks its senders to leave and reads on, as
/// Vector does. Only the first answers further data with a reset, so a probe tells them apart. If it dies with unread
/// messages, its kernel sends a reset only while the gateway has not ended its own output, so that waits for the
/// verdict of the [HoldStatus]. *Confined to one event loop.*
final class DirectorConnection implements StreamSocket.Listener {
    /// Syslog has no responses, but a greeting and an echo are tolerated.
    static final long GREETING_BYTES_MAX = 64 << 10;

    /// The pauses between two looks at the socket double up to this. A Director that ends its output only in order to
    /// close has done so by then, so that is when the probe is sent.
    private static final long DELIVERY_CHECK_MILLIS_MAX = 128;

    /// Between the last message and the request for a confirmation. A Director that closes the connection because of a
    /// message, or at its connection limit, has mostly done so by then, and does not seem to confirm.
    private static final Duration QUIET_TIME = Duration.ofMillis(10);

    /// The same at a Director that is crowded, and how long a connection must have been with a collector to be asked to
    /// leave.
    private static final Duration SETTLING_TIME = Duration.ofMillis(250);

    /// A server that closes with unread data sends a reset, which has come by then.
    private static final Duration RESET_TIME = Duration.ofMillis(50);

    /// A proxy without its collector leaves more than this unread, and so resets the connection.
    private static final long SMALL_BYTES = 256 << 10;

    private static final long STAYS_OPEN_NANOS = Duration.ofSeconds(2).toNanos();

    private final InFlightSlot slot;
    private final UpstreamCallbacks callbacks;
    private final Owner owner;
    private final TimeoutClock clock;
    private final StreamSocket peer;
    private State state = State.CONNECTING;
    private boolean hasWritten;
    private boolean questioned;

    /// Since when it is known to have outlived a question; null if it is not.
    private @Nullable Long reachedNanos;

    private boolean endedFirst;
    private boolean leftOpen;
    private boolean outputEnded;
    private @Nullable EmptyConnection question;
    private boolean hasFullWindow;
    private boolean hasty;
    private long openedNanos;
    private long connectedNanos;
    private long askedNanos;
    private long closedNanos;
    private long toleratedBytes = GREETING_BYTES_MAX;
    private long writtenBytes;
    private long firstWriteNanos;
    private long lastProgressNanos;

    private enum State {
        CONNECTING,
        OPEN,
        /// Nothing more is written, and it is not yet known to have reached a collector.
        QUESTIONED,
        /// Nothing more is written; it is about to be half-closed.
        QUIET,
        /// The Director has ended its output first, and may still reset the connection.
        PROBING,
        /// The probe is sent, and the gateway's output stays open until the verdict.
        CHECKING,
        CONFIRMING,
        CLOSED
    }

    /// Receives the events of a connection. After [#onClosed] or [#onFailed] it is closed.
    interface Owner {
        /// It was opened, or can take more.
        void onReady();

        /// The Director has closed it in order. The owner has to release `slot`.
        void onClosed(InFlightSlot slot, HoldStatus.Close close);

        /// It could not be opened, or the Director closed or reset it.
        void onFailed(RejectionCause cause, String reason);
    }

    DirectorConnection(EndpointHealth endpoint, UpstreamCallbacks callbacks, TimeoutClock clock, Owner owner) {
        this.clock = clock;
        this.slot = InFlightSlot.acquireIdle(endpoint);
        this.callbacks = callbacks;
        this.owner = owner;
        this.peer = callbacks.newSocket(endpoint, this);
    }

    void open() {
        callbacks.checkHold(endpoint());
        openedNanos = callbacks.nowNanos();
        peer.open();
    }

    @Override
    public void onConnected() {
        state = State.OPEN;
        connectedNanos = callbacks.nowNanos();
        lastProgressNanos = clock.at(connectedNanos);
        owner.onReady();
    }

    @Override
    public void onConnectFailed(RejectionCause cause, String reason) {
        fail(cause, reason);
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
        return peer.hasOutdatedAddress();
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

    /// Whether the gateway has closed it in place of the Director.
    boolean wasLeftOpen() {
        return leftOpen;
    }

    /// To be called with each periodic run.
    void checkHold(long nowNanos) {
        callbacks.checkHold(endpoint());
        if (isOpen() && hasWritten) {
            endpoint().hold().onBusy(openedNanos, nowNanos);
            if (reachedNanos == null && !mayRetry() && endpoint().hold().hasAnsweredSince(connectedNanos)) {
                reachedNanos = nowNanos;
            }
        }
        endOutputIfReached();
    }

    /// Whether all was handed to the kernel a while ago, and the Director has not closed the connection.
    boolean staysOpen(long nowNanos) {
        return outputEnded && !endedFirst && idleNanos(nowNanos) >= STAYS_OPEN_NANOS;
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
        return state == State.QUESTIONED
                || state == State.CONFIRMING
                || state == State.PROBING
                || isOpen() && !peer.isWritable();
    }

    void write(ByteBuf messages, long nowNanos) {
        firstWriteNanos = hasWritten ? firstWriteNanos : nowNanos;
        hasWritten = true;
        lastProgressNanos = clock.at(nowNanos);
        toleratedBytes += 2L * messages.readableBytes();
        writtenBytes += messages.readableBytes();
        peer.write(messages);
    }

    /// Sends the question, unless this connection has outlived one already.
    void question(long nowNanos) {
        if (!questioned && !endpoint().hold().hasAnsweredSince(connectedNanos)) {
            question = new EmptyConnection(
                    nowNanos, true, this::onAnswered, listener -> callbacks.newSocket(endpoint(), listener));
            question.open();
        }
        questioned = true;
    }

    /// If the question cannot be opened, no proxy is there that accepts for a collector.
    private void onAnswered(EmptyConnection answered) {
        closeQuestion();
        if (answered.wasAccepted()) {
            endpoint().hold().onAnswered(answered.openedNanos);
        }
        endOutputIfReached();
    }

    private void closeQuestion() {
        if (question != null) {
            question.close();
            question = null;
        }
    }

    /// Half-closes it after the answer to any question, so that the Director confirms what was written.
    ///
    /// @param fullWindow whether it has had more than a proxy takes without its collector
    void requestConfirmation(boolean fullWindow, long nowNanos) {
        state = State.QUESTIONED;
        hasFullWindow = fullWindow;
        lastProgressNanos = clock.at(nowNanos);
        endOutputIfReached();
    }

    private boolean mayRetry() {
        return endpoint().hold().mayRetry(openedNanos, callbacks.nowNanos());
    }

    /// Whether the close would come when the Director resumes, and so look like that of a proxy which gives up.
    private boolean isYoungAndPaused() {
        return endpoint().director().checkedHealth() == DirectorHealth.SILENT
                && callbacks.nowNanos() - openedNanos < HoldStatus.RETRIES_NANOS;
    }

    private void endOutputIfReached() {
        if (question != null && endpoint().hold().isTrusted()) {
            // The Director takes it only after this connection.
            closeQuestion();
        }
        if (state != State.QUESTIONED || question != null || !hasFullWindow && (mayRetry() || isYoungAndPaused())) {
            return;
        }
        state = State.QUIET;
        boolean crowded = endpoint().hold().isCrowded(callbacks.nowNanos());
        hasty = !hasFullWindow && !crowded;
        var quietTime = crowded ? SETTLING_TIME : QUIET_TIME;
        after(hasFullWindow ? Duration.ZERO : quietTime, () -> {
            if (state == State.QUIET) {
                askedNanos = callbacks.nowNanos();
                endOutput();
            }
        });
    }

    private void endOutput() {
        state = State.CONFIRMING;
        peer.endOutput(() -> outputEnded = true);
    }

    private void after(Duration delay, Runnable task) {
        var _ = callbacks.timers().after(delay, task);
    }

    /// Ends a connection that the Director keeps open, as if the Director had closed it.
    void closeInPlaceOfDirector(long nowNanos) {
        askedNanos = nowNanos;
        closedNanos = nowNanos;
        leftOpen = true;
        finish();
    }

    private void finish() {
        state = State.CLOSED;
        closeQuestion();
        peer.close();
        owner.onClosed(slot, close());
    }

    private HoldStatus.Close close() {
        return new HoldStatus.Close(openedNanos, askedNanos, closedNanos, hasty, writtenBytes < SMALL_BYTES);
    }

    /// Resets it, without a call to the owner.
    void abort(boolean directorFailed) {
        state = State.CLOSED;
        closeQuestion();
        peer.reset();
        slot.release(directorFailed);
    }

    @Override
    public void onData(int bytes) {
        toleratedBytes -= bytes;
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
        closedNanos = callbacks.nowNanos();
        if (state == State.CONFIRMING && peer.isFinished()) {
            checkDelivery(1);
        } else if (hasWritten && state != State.CLOSED) {
            onEndedFirst();
        } else {
            onClosedByDirector("it closed the connection");
        }
    }

    /// A proxy can pass a rejection on as a half-close. So only a connection that has been with a collector for a while
    /// can have been asked to leave.
    private void onEndedFirst() {
        var hold = endpoint().hold();
        boolean reached = reachedNanos != null && closedNanos - reachedNanos >= SETTLING_TIME.toNanos();
        if (!reached && !hold.isTrusted()) {
            state = State.PROBING;
            after(RESET_TIME, this::onRejected);
            return;
        }
        if (!peer.canProbe()) {
            onClosedByDirector("it closed the connection");
            return;
        }
        endedFirst = true;
        askedNanos = closedNanos;
        hasty = false;
        // If the gateway's own end waits behind messages, those are the probe.
        state = state == State.CONFIRMING ? state : State.PROBING;
        lastProgressNanos = clock.at(closedNanos);
        checkDelivery(1);
    }

    private void onRejected() {
        if (state == State.PROBING && peer.delivery() != StreamSocket.Delivery.REJECTED) {
            endpoint().hold().onEndedUnasked(closedNanos);
        }
        onClosedByDirector("it closed the connection");
    }

    /// The Director's FIN may have crossed the last messages, or only our own FIN. No event tells which, so the
    /// socket is asked again, until it knows or the owner gives up.
    private void checkDelivery(long retryMillis) {
        var delivery = peer.delivery();
        var verdict = endedFirst ? endpoint().hold().judge(close()) : HoldStatus.Verdict.CONFIRMED;
        if (delivery == StreamSocket.Delivery.REJECTED || verdict == HoldStatus.Verdict.REFUTED) {
            onClosedByDirector(
                    endedFirst ? "it closed the connection" : "it closed the connection before it had read everything");
        } else if (delivery == StreamSocket.Delivery.ACKNOWLEDGED && verdict == HoldStatus.Verdict.CONFIRMED) {
            finish();
        } else {
            boolean sent = endedFirst && retryMillis == DELIVERY_CHECK_MILLIS_MAX && examineHalfClose(verdict);
            checkDeliveryAfter(sent ? 1 : retryMillis);
        }
    }

    /// Takes the next step after the Director has ended its output first, and returns whether that sent anything.
    private boolean examineHalfClose(HoldStatus.Verdict verdict) {
        if (state == State.PROBING && peer.probe()) {
            state = State.CHECKING;
            return true;
        }
        if (state == State.CHECKING && verdict == HoldStatus.Verdict.CONFIRMED) {
            lastProgressNanos = clock.at(callbacks.nowNanos());
            endOutput();
            return true;
        }
        return false;
    }

    private void checkDeliveryAfter(long millis) {
        after(Duration.ofMillis(millis), () -> {
            if (state != State.CLOSED) {
                checkDelivery(Math.min(2 * millis, DELIVERY_CHECK_MILLIS_MAX));
            }
        });
    }

    @Override
    public void onBroken(RejectionCause cause, String reason) {
        if (cause == RejectionCause.DIRECTOR_RESET) {
            onClosedByDirector(reason);
        } else {
            fail(cause, reason);
        }
    }

    private void onClosedByDirector(String reason) {
        if (state != State.CLOSED) {
            if (!hasWritten) {
                callbacks.onDirectorFailure(slot.endpoint(), "closed a connection before it got a message");
            }
            fail(RejectionCause.DIRECTOR_RESET, reason);
        }
    }

    private void fail(RejectionCause cause, String reason) {
        abort(cause.directorFailed());
        endpoint().hold().onConnectionFailed();
        owner.onFailed(cause, reason);
    }
}
