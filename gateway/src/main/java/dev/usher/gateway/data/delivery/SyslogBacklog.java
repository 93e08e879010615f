package dev.usher.gateway.data.delivery;

import dev.usher.gateway.core.config.listener.SyslogSettings;
import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.data.delivery.MessageQueue.History;
import dev.usher.gateway.data.spool.SpoolQueue;
import dev.usher.gateway.data.state.DirectorRuntimeState;
import dev.usher.gateway.data.state.EndpointHealth;
import dev.usher.gateway.data.state.HoldStatus;
import dev.usher.gateway.data.state.InFlightSlot;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Delivers a sequence of messages in order, to one Director at a time, and keeps each until that has confirmed it.
///
/// ```
///  no connection ── a message waits ──▶ writing ── window full, interval over, drain ──▶ confirming
///        ▲                                 │                                                 │
///        ├──── failed: what was written waits again, for another Director ◀──────────────────┤
///        └──── closed: it is pending until the verdict, and then forgotten or sent again ◀───┘
/// ```
///
/// *Confined to one event loop.*
final class SyslogBacklog implements Backlog, DirectorConnection.Owner {

    /// So many windows may be among the [PendingCloses] before the next messages wait.
    private static final int PENDING_WINDOWS_MAX = 4;

    private static final int NEARLY_REPLAYED = 1 << 16;

    final MessageQueue queue;
    final Overflow overflow;

    private final SyslogSettings settings;
    private final UpstreamCallbacks callbacks;
    private final MessageAccounting accounting;
    private final BacklogOwner owner;
    private final Receipt receipt;
    private final FailedAttempts failures;
    private final ResendWindow window;
    private final MessageTrial trial;
    private final DirectorPatience patience;
    private final PendingCloses closes = new PendingCloses();

    /// Where messages go while it can be selected.
    private @Nullable EndpointHealth endpoint;

    private @Nullable DirectorConnection connection;

    private Intake intake = Intake.OPEN;
    private Stepping stepping = Stepping.IDLE;

    /// When a message was last written, or none was waiting.
    private long lastDeliveryNanos;

    private enum Intake {
        OPEN,
        /// No more messages will be added, so they are confirmed as soon as all are written.
        ENDED
    }

    /// Connecting and writing may report their results before they return.
    private enum Stepping {
        IDLE,
        RUNNING,
        RUN_AGAIN
    }

    SyslogBacklog(
            SyslogSettings settings,
            UpstreamCallbacks callbacks,
            MessageAccounting accounting,
            Overflow overflow,
            BacklogOwner owner) {
        this.settings = settings;
        this.callbacks = callbacks;
        this.accounting = accounting;
        this.owner = owner;
        this.overflow = overflow;
        this.receipt = new Receipt.ByClose(settings.confirmTimeout());
        this.queue = new MessageQueue(callbacks, accounting, owner.origins());
        this.lastDeliveryNanos = callbacks.nowNanos();
        this.failures = new FailedAttempts(settings.confirmTimeout());
        this.trial = new MessageTrial(queue, callbacks, settings.confirmInterval());
        this.patience = new DirectorPatience(this, overflow, owner);
        this.window = new ResendWindow(settings, callbacks, queue);
    }

    @Nullable
    EndpointHealth endpoint() {
        return endpoint;
    }

    /// Sends further messages to `target`, once the current Director has confirmed its own.
    void moveTo(EndpointHealth target) {
        endpoint = target;
        owner.onDirectorChosen(target.director());
    }

    void finish() {
        intake = Intake.ENDED;
    }

    boolean isFinishing() {
        return intake == Intake.ENDED;
    }

    boolean isFinished() {
        return isFinishing() && isIdle() && closes.isEmpty();
    }

    /// Whether the connections of all its messages are closed, though verdicts may be pending.
    boolean isIdle() {
        return connection == null && queue.waitingBytes() == 0;
    }

    /// Whether it is idle but for suspect messages, which wait until a Director has taken others.
    boolean letsOthersPass() {
        return connection == null && queue.hasOnlyLastAttempts();
    }

    /// Whether it has a connection, or waits for the verdict on one.
    boolean hasSent() {
        return connection != null || !closes.isEmpty();
    }

    /// Whether its Director keeps up, so that it could finish in a moment.
    boolean isCalm() {
        return !hasWaiting()
                && (connection == null || connection.isWritable() && directors().isSelectable(connection.endpoint()));
    }

    long pendingBytes() {
        return closes.bytes();
    }

    /// The earlier of `nanos` and the arrival of each message that it may still have to send.
    long earliestArrival(long nanos) {
        return closes.earliestArrival(queue.earliestArrival(nanos));
    }

    @Override
    public long blockedNanos() {
        return !hasWaiting() || connection != null && connection.hasWritten()
                ? 0
                : callbacks.nowNanos() - lastDeliveryNanos;
    }

    void runPeriodicTasks(long nowNanos) {
        closes.all().forEach(entry -> callbacks.checkHold(entry.endpoint()));
        settleCloses();
        if (queue.waitingBytes() == 0) {
            lastDeliveryNanos = nowNanos;
        }
        var current = connection;
        if (current != null) {
            current.checkHold(nowNanos);
        }
        if (current != null && current.waitsForDirector() && current.idleNanos(nowNanos) >= failures.timeoutNanos()) {
            failures.onTimeout();
            current.abort(true);
            callbacks.onDirectorStalled(current.endpoint());
            failOver(current.endpoint(), "it did not read its messages within messages.confirm_timeout");
        } else if (current != null && settings.resend() && patience.hangs(current, nowNanos)) {
            current.abort(true);
            current.endpoint().hold().onHung();
            failOver(current.endpoint(), "it hung");
        } else {
            advance();
        }
        if (hasWaiting()) {
            overflow.expire(this);
        }
    }

    /// With `resend: off`, ends a connection that its Director keeps open after the last message.
    void closeIfLeftOpen(long nowNanos) {
        if (connection != null && !settings.resend() && connection.staysOpen(nowNanos)) {
            connection.closeInPlaceOfDirector(nowNanos);
        }
    }

    /// Leaves `director` at once; returns whether there was a connection to it.
    boolean cut(DirectorRuntimeState director, RejectionCause cause) {
        var current = connection;
        boolean connected =
                current != null && director.equals(current.endpoint().director());
        var pending = closes.take(entry -> entry.endpoint().director().equals(director));
        if (current != null && connected) {
            current.abort(cause.directorFailed());
            putBack(
                    current.endpoint(),
                    cause.directorFailed()
                            ? "its health checks failed"
                            : "it did not confirm before the end of its drain");
        }
        PendingCloses.resend(pending, queue);
        advance();
        return connected;
    }

    /// Leaves all that is not confirmed to the overflow.
    void abort() {
        if (connection != null) {
            connection.abort(false);
            connection = null;
        }
        queue.resend(queue.takeUnconfirmed());
        PendingCloses.resend(closes.take(_ -> true), queue);
        finish();
        overflow.rescue(this);
        overflow.release(this);
    }

    /// Does whatever can be done now: connects, writes, or asks for a confirmation.
    void advance() {
        if (stepping != Stepping.IDLE) {
            stepping = Stepping.RUN_AGAIN;
            return;
        }
        try {
            do {
                stepping = Stepping.RUNNING;
                step(callbacks.nowNanos());
            } while (stepping == Stepping.RUN_AGAIN);
        } finally {
            stepping = Stepping.IDLE;
        }
        owner.onQueueChanged();
    }

    private void step(long nowNanos) {
        if (endpoint != null && !callbacks.directors().isSelectable(endpoint)) {
            endpoint = null;
        }
        var current = connection;
        if (current == null) {
            connect(nowNanos);
        } else if (patience.isTooSlow(queue, nowNanos)) {
            current.abort(false);
            failOver(current.endpoint(), "it was too slow, so its messages were spooled");
        } else if (current.isOpen()) {
            boolean leaving =
                    !current.endpoint().equals(endpoint) || current.hasOutdatedAddress() || patience.overflowWaits();
            if (!leaving) {
                write(current, nowNanos);
            }
            boolean due = leaving || window.isConfirmationDue(isFinishing(), current.ageNanos(nowNanos), nowNanos);
            // A busy Device does not wait for the answer. With `resend: off` the Director may never give one.
            if (current.isOpen() && settings.resend() && (due || window.isHalfFull())) {
                current.question(nowNanos);
            }
            if (current.isOpen() && due) {
                current.requestConfirmation(window.history() == History.NEW && window.isFull(), nowNanos);
            }
        }
    }

    private void connect(long nowNanos) {
        // If the Director has died, its pending closes are refuted in a moment, and their messages must go first.
        if (!hasWaiting()
                || owner.followsAnother()
                || !closes.isEmpty() && failures.isRecent(nowNanos) && !isCritical()) {
            return;
        }
        boolean stuck =
                (patience.overflowWaits() || failures.areRepeated() || isCritical()) && overflow.takesOver(this);
        patience.onConnectionEnded();
        if (stuck || overflow.isBehind(this) || !receipt.hasDirector(directors())) {
            overflow.onHeldUp(this);
        }
        if (stuck
                || !hasWaiting()
                || overflow.isBehind(this)
                || closes.bytes() >= PENDING_WINDOWS_MAX * window.fullBytes()
                || failures.delayNext(nowNanos)) {
            return;
        }
        var target = chooseTarget();
        if (target != null && maySend(target, nowNanos)) {
            var opening = new DirectorConnection(target, callbacks, owner.clock(), this);
            connection = opening;
            overflow.onConnecting();
            window.open();
            opening.open();
        }
    }

    private @Nullable EndpointHealth chooseTarget() {
        var target = endpoint == null ? callbacks.directors().pick(failures.directors) : endpoint;
        target = target == null ? null : trial.target(target);
        if (target != null && !target.equals(endpoint)) {
            moveTo(target);
        }
        return target;
    }

    private boolean maySend(EndpointHealth target, long nowNanos) {
        if (trial.awaitsOthers(target) && !(closes.isEmpty() && trial.makeWay(nowNanos))) {
            return false;
        }
        callbacks.checkHold(target);
        return overflow.mayUse(this, target) && (queue.nextHistory() != History.SUSPECT || receipt.isGivenBy(target));
    }

    private void write(DirectorConnection current, long nowNanos) {
        if (!failures.mayWrite(current.idleNanos(nowNanos))) {
            return;
        }
        while (current.isWritable() && !owner.followsAnother() && window.takesNext()) {
            current.endpoint().director().countMessages(queue.nextNewMessages());
            var messages =
                    queue.takeNext(window.history() == History.SUSPECT && trial.hasTakenOthers(current.endpoint()));
            if (!settings.resend()) {
                queue.releaseWritten(messages.readableBytes(), settings.windowBytes());
            }
            lastDeliveryNanos = nowNanos;
            current.write(messages, nowNanos);
        }
    }

    @Override
    public void onReady() {
        advance();
    }

    @Override
    public void onClosed(InFlightSlot slot, HoldStatus.Close close) {
        var closed = Objects.requireNonNull(connection);
        connection = null;
        lastDeliveryNanos = callbacks.nowNanos();
        failures.onClosed(closed.idleNanos(lastDeliveryNanos));
        if (closed.endedFirst() || closed.wasLeftOpen()) {
            // It cannot say when it has read the rest. The messages are not sent again, but counted if it goes away.
            long messages = queue.forget(queue.takeUnconfirmed());
            callbacks.unreadMessages().addUntilReading(closed.endpoint(), accounting, messages, receipt);
            if (closed.wasLeftOpen()) {
                callbacks.unreadMessages().onReading(closed.endpoint(), accounting);
            }
            failures.clear();
            slot.release(false);
        } else if (closed.hasWritten()) {
            closes.add(new PendingCloses.Entry(slot, close, queue.takeUnconfirmed()));
        } else {
            slot.release(false);
        }
        settleCloses();
        owner.onClosed();
        advance();
    }

    private void settleCloses() {
        if (closes.isEmpty()) {
            return;
        }
        for (var confirmed : closes.takeConfirmed(Math.min(window.fullBytes(), owner.connectionBytesMax()))) {
            failures.clear();
            confirmed.confirm(queue);
            callbacks.unreadMessages().onReading(confirmed.endpoint(), accounting);
        }
        var refuted = closes.take(entry -> entry.verdict() == HoldStatus.Verdict.REFUTED);
        if (!refuted.isEmpty()) {
            onRefuted(refuted);
        }
    }

    private void onRefuted(List<PendingCloses.Entry> refuted) {
        var failed = refuted.getLast().endpoint();
        var reason = "it closed the connection as a proxy without its collector does";
        var later = List.<PendingCloses.Entry>of();
        if (connection == null || connection.endpoint().equals(failed)) {
            // What was written since would overtake the refuted messages.
            later = closes.take(entry -> entry.endpoint().equals(failed));
            if (connection != null) {
                connection.abort(false);
            }
            putBack(failed, reason);
        }
        PendingCloses.resend(later, queue);
        for (var entry : refuted) {
            entry.slot().release(true);
            // Messages that crash a collector behind a proxy end the empty connection too.
            if (!entry.endpoint().hold().holds()) {
                recordBrokenConnection(entry.endpoint(), entry.batches());
            }
        }
        PendingCloses.resend(refuted, queue);
    }

    @Override
    public void onFailed(RejectionCause cause, String reason) {
        var failed = Objects.requireNonNull(connection).endpoint();
        if (cause == RejectionCause.DIRECTOR_RESET) {
            var written = queue.takeUnconfirmed();
            recordBrokenConnection(failed, written);
            queue.resend(written);
        }
        failOver(failed, reason);
    }

    private void recordBrokenConnection(EndpointHealth failed, MessageQueue.Batches written) {
        failures.onBroken();
        if (failures.areRepeated()) {
            callbacks.onConnectionsRejected(failed);
        }
        callbacks.unreadMessages().onFailed(failed);
        trial.onBrokenConnection(failed, written);
    }

    private void failOver(EndpointHealth lost, String reason) {
        putBack(lost, reason);
        advance();
    }

    /// Leaves `lost`, and lets what was written to the connection wait for another Director.
    private void putBack(EndpointHealth lost, String reason) {
        long nowNanos = callbacks.nowNanos();
        if (connection != null && connection.hasWritten()) {
            lastDeliveryNanos = nowNanos;
        }
        connection = null;
        endpoint = lost.equals(endpoint) ? null : endpoint;
        failures.add(lost.director(), nowNanos);
        queue.resend(queue.takeUnconfirmed());
        owner.onDirectorFailed(lost.director(), reason);
    }

    @Override
    public DirectorSelector directors() {
        return callbacks.directors();
    }

    @Override
    public Receipt receipt() {
        return receipt;
    }

    @Override
    public boolean hasWaiting() {
        return queue.waitingBytes() > 0;
    }

    @Override
    public long ageNanos() {
        return callbacks.nowNanos() - queue.firstArrivalNanos();
    }

    @Override
    public boolean isCritical() {
        return owner.pressure() == BacklogOwner.Pressure.CRITICAL;
    }

    /// After the end of a Device's connection, its next one could overtake what waits.
    @Override
    public boolean canWait(long messagesAhead) {
        return !isFinishing() && messagesAhead <= NEARLY_REPLAYED;
    }

    @Override
    public boolean isClosing() {
        return owner.isClosing();
    }

    @Override
    public void spoolFirst(SpoolQueue spool) {
        queue.spoolFirst(spool);
    }

    @Override
    public long giveUp() {
        lastDeliveryNanos = callbacks.nowNanos();
        long lost = queue.discard();
        callbacks.onMessagesLost(lost, "no Director had confirmed them when their connection was given up");
        return lost;
    }

    @Override
    public void forget() {
        queue.forgetUndelivered();
    }
}
