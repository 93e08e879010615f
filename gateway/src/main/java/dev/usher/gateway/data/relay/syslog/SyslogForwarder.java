package dev.usher.gateway.data.relay.syslog;

import dev.usher.gateway.core.config.listener.SyslogSettings;
import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.data.relay.device.MessageAccounting;
import dev.usher.gateway.data.relay.syslog.MessageQueue.History;
import dev.usher.gateway.data.relay.tcp.UpstreamCallbacks;
import dev.usher.gateway.data.state.DirectorRuntimeState;
import dev.usher.gateway.data.state.EndpointHealth;
import dev.usher.gateway.data.state.HoldStatus;
import dev.usher.gateway.data.state.InFlightSlot;
import dev.usher.gateway.data.state.MessageCounters.Outcome;
import io.netty.buffer.ByteBufAllocator;
import java.time.Duration;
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
final class SyslogForwarder implements DirectorConnection.Owner {
    /// The window for messages that are sent again, and while memory is short.
    private static final int SMALL_WINDOW_BYTES = 128 << 10;

    /// So many windows may be among the [PendingCloses] before the next messages wait.
    private static final int PENDING_WINDOWS_MAX = 4;

    /// After a failure, nothing is written to the next connection for this long: a Director at its connection limit
    /// accepts and closes, which would look as if the messages had broken it.
    private static final long PROBATION_NANOS = Duration.ofMillis(250).toNanos();

    private static final int TIMEOUT_DOUBLINGS_MAX = 6;

    final MessageQueue queue;
    final @Nullable SyslogSpill spill;

    private final SyslogSettings settings;
    private final UpstreamCallbacks callbacks;
    private final MessageAccounting accounting;
    private final Observer observer;
    private final FailedAttempts failures = new FailedAttempts();
    private final UnconfirmedCount withoutResend;
    private final ConfirmationSchedule schedule;
    private final MessageTrial trial;
    private final PendingCloses closes = new PendingCloses();

    /// Where messages go while it can be selected.
    private @Nullable EndpointHealth endpoint;

    private @Nullable DirectorConnection connection;

    /// That of all messages on the connection.
    private History history = History.NEW;

    private boolean onProbation;
    private boolean finishing;
    private boolean advancing;
    private boolean advanceAgain;
    private int timeoutDoublings;

    /// When a message was last written, or none was waiting.
    private long lastDeliveryNanos;

    /// Is told what a forwarder does.
    interface Observer {
        TimeoutClock clock();

        /// Whether the messages are on disk. They then wait until a Director holds an empty connection, and others wait
        /// for their confirmation, which a Director may never give with `resend: off`.
        default boolean replays() {
            return false;
        }

        /// Null if nothing is to be spooled.
        default @Nullable SyslogSpill newSpill() {
            return null;
        }

        /// Called when messages were written, confirmed or put back.
        default void onQueueChanged() {}

        /// Called when a Director has closed a connection in order.
        default void onClosed() {}

        default void onDirectorChosen(DirectorRuntimeState director) {}

        default void onDirectorFailed(DirectorRuntimeState director, String reason) {}
    }

    SyslogForwarder(
            SyslogSettings settings,
            UpstreamCallbacks callbacks,
            MessageAccounting accounting,
            ByteBufAllocator allocator,
            Observer observer) {
        this.settings = settings;
        this.callbacks = callbacks;
        this.accounting = accounting;
        this.observer = observer;
        this.queue = new MessageQueue(allocator, accounting, callbacks::addBufferedBytes, callbacks::nowNanos);
        this.spill = observer.newSpill();
        this.lastDeliveryNanos = callbacks.nowNanos();
        this.withoutResend = new UnconfirmedCount(settings.windowBytes());
        this.trial = new MessageTrial(queue, callbacks, settings.confirmInterval());
        this.schedule =
                new ConfirmationSchedule(settings.confirmInterval(), callbacks.nextScheduleNumber(), lastDeliveryNanos);
    }

    @Nullable
    EndpointHealth endpoint() {
        return endpoint;
    }

    /// Sends further messages to `target`, once the current Director has confirmed its own.
    void moveTo(EndpointHealth target) {
        endpoint = target;
        observer.onDirectorChosen(target.director());
    }

    /// No more messages will be added: has them confirmed as soon as all are written.
    void finish() {
        finishing = true;
    }

    boolean isFinishing() {
        return finishing;
    }

    boolean isFinished() {
        return finishing && isIdle() && closes.isEmpty();
    }

    /// Whether the connections of all its messages are closed, though verdicts may be pending.
    boolean isIdle() {
        return connection == null && queue.waitingBytes() == 0;
    }

    /// Whether it is idle but for suspect messages, which wait until a Director has taken others.
    boolean letsOthersPass() {
        return connection == null && queue.hasOnlyLastAttempts();
    }

    long pendingBytes() {
        return closes.bytes();
    }

    /// The earlier of `nanos` and the arrival of each message that it may still have to send.
    long earliestArrival(long nanos) {
        long earliest = queue.earliestArrival(nanos);
        for (var entry : closes.all()) {
            earliest = entry.batches().earliestArrival(earliest);
        }
        return earliest;
    }

    /// How long messages have been waiting without any being written.
    long blockedNanos(long nowNanos) {
        return queue.waitingBytes() == 0 || connection != null && connection.hasWritten()
                ? 0
                : nowNanos - lastDeliveryNanos;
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
        if (current != null && current.waitsForDirector() && current.idleNanos(nowNanos) >= timeoutNanos()) {
            // Each attempt leaves a copy in a Director's socket, so they become rarer while all Directors are slow.
            timeoutDoublings = Math.min(timeoutDoublings + 1, TIMEOUT_DOUBLINGS_MAX);
            current.abort(true);
            callbacks.onDirectorStalled(current.endpoint());
            failOver(current.endpoint(), "it did not read its messages within messages.confirm_timeout");
        } else if (current != null && spill != null && spill.isConfirmationOverdue(queue, nowNanos)) {
            current.abort(false);
            failOver(current.endpoint(), "it was too slow, so its messages were spooled");
        } else if (current != null && !settings.resend() && observer.replays() && current.staysOpen(nowNanos)) {
            current.closeInPlaceOfDirector(nowNanos);
        } else {
            advance();
        }
    }

    private long timeoutNanos() {
        return settings.confirmTimeout().toNanos() << timeoutDoublings;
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
        resend(pending);
        advance();
        return connected;
    }

    /// Spools, or gives up and counts, all that is not confirmed.
    void abort() {
        recallAll();
        long lost = spill == null ? queue.discard() : spill.rescue(queue);
        callbacks.onMessagesLost(lost, "no Director had confirmed them when their connection was given up");
    }

    /// Forgets, without counting them, the messages that are not confirmed, as the spool still has them.
    void abandon() {
        recallAll();
        queue.forgetUndelivered();
    }

    private void recallAll() {
        if (connection != null) {
            connection.abort(false);
            connection = null;
        }
        reportUnconfirmedWithoutResend(withoutResend.take());
        queue.resend(queue.takeUnconfirmed());
        resend(closes.take(_ -> true));
        finishing = true;
    }

    /// Does whatever can be done now: connects, writes, or asks for a confirmation.
    void advance() {
        // Connecting and writing may report their results before they return.
        advanceAgain = true;
        if (advancing) {
            return;
        }
        advancing = true;
        try {
            while (advanceAgain) {
                advanceAgain = false;
                step(callbacks.nowNanos());
            }
        } finally {
            advancing = false;
        }
        observer.onQueueChanged();
    }

    private void step(long nowNanos) {
        if (endpoint != null && !callbacks.directors().isSelectable(endpoint)) {
            endpoint = null;
        }
        var current = connection;
        if (current == null) {
            connect(nowNanos);
        } else if (current.isOpen()) {
            boolean leaving = !current.endpoint().equals(endpoint)
                    || current.hasOutdatedAddress()
                    || spill != null && spill.overflows(queue, nowNanos);
            if (!leaving) {
                write(current, nowNanos);
            }
            boolean due = leaving || isConfirmationDue(current, nowNanos);
            // A busy Device does not wait for the answer. With `resend: off` the Director may never give one.
            if (current.isOpen() && settings.resend() && (due || queue.unconfirmedBytes() >= windowBytes() / 2)) {
                current.question(nowNanos);
            }
            if (current.isOpen() && due) {
                boolean busy = history == History.NEW && queue.unconfirmedBytes() >= windowBytes();
                current.requestConfirmation(busy, nowNanos);
            }
        }
    }

    private void connect(long nowNanos) {
        // If the Director has died, its pending closes are refuted in a moment, and their messages must go first.
        if (queue.waitingBytes() == 0
                || !closes.isEmpty() && failures.isLastWithin(PROBATION_NANOS, nowNanos)
                || spill != null && spill.divert(queue, failures.areRepeated(), finishing, nowNanos)
                || closes.bytes() >= PENDING_WINDOWS_MAX * fullWindowBytes()
                || failures.delayNext(nowNanos)) {
            return;
        }
        var target = chooseTarget();
        if (target != null && maySend(target, nowNanos)) {
            var opening = new DirectorConnection(target, callbacks, observer.clock(), this);
            connection = opening;
            history = queue.nextHistory();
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
        return target.hold().holds() || queue.nextHistory() != History.SUSPECT && !observer.replays();
    }

    /// Messages that are sent again have connections of their own, so that one which breaks Directors takes few
    /// others with it.
    private void write(DirectorConnection current, long nowNanos) {
        if (onProbation && current.idleNanos(nowNanos) < PROBATION_NANOS) {
            return;
        }
        onProbation = false;
        while (current.isWritable() && hasNext() && queue.unconfirmedBytes() < windowBytes()) {
            current.endpoint().director().countMessages(queue.nextNewMessages());
            var messages = queue.takeNext(history == History.SUSPECT && trial.hasTakenOthers(current.endpoint()));
            if (!settings.resend()) {
                withoutResend.add(queue.forget(queue.takeUnconfirmed()), messages.readableBytes());
            }
            lastDeliveryNanos = nowNanos;
            current.write(messages, nowNanos);
        }
    }

    private boolean hasNext() {
        return queue.waitingBytes() > 0 && queue.nextHistory() == history;
    }

    private long windowBytes() {
        return history == History.NEW ? fullWindowBytes() : Math.min(SMALL_WINDOW_BYTES, settings.windowBytes());
    }

    private long fullWindowBytes() {
        return callbacks.isMemoryShort()
                ? Math.min(SMALL_WINDOW_BYTES, settings.windowBytes())
                : settings.windowBytes();
    }

    private boolean isConfirmationDue(DirectorConnection current, long nowNanos) {
        if ((finishing || history != History.NEW || queue.nextHistory() != History.NEW) && !hasNext()) {
            return true;
        }
        return settings.resend()
                && (queue.unconfirmedBytes() >= windowBytes() || schedule.isDue(current.ageNanos(nowNanos), nowNanos));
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
        if (timeoutDoublings > 0 && closed.idleNanos(lastDeliveryNanos) < timeoutNanos() / 4) {
            timeoutDoublings--;
        }
        onProbation = false;
        if (closed.endedFirst()) {
            // It cannot say when it has read the rest. The messages are not sent again, but counted if it goes away.
            long messages = withoutResend.take() + queue.forget(queue.takeUnconfirmed());
            callbacks
                    .unreadMessages()
                    .addUntilReading(closed.endpoint(), accounting, messages, settings.confirmTimeout());
            failures.clear();
            slot.release(false);
        } else if (closed.hasWritten()) {
            closes.add(new PendingCloses.Entry(slot, close, queue.takeUnconfirmed(), withoutResend.take()));
        } else {
            slot.release(false);
        }
        settleCloses();
        observer.onClosed();
        advance();
    }

    private void settleCloses() {
        if (closes.isEmpty()) {
            return;
        }
        for (var confirmed : closes.takeConfirmed(fullWindowBytes())) {
            failures.clear();
            queue.forget(confirmed.batches());
            confirmed.endpoint().recordSuccess();
            confirmed.endpoint().hold().onTaken(confirmed.close().closedNanos());
            confirmed.slot().release(false);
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
        resend(later);
        for (var entry : refuted) {
            entry.slot().release(true);
            // Messages that crash a collector behind a proxy end the empty connection too.
            if (!entry.endpoint().hold().holds()) {
                recordBrokenConnection(entry.endpoint(), entry.batches());
            }
        }
        resend(refuted);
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
        onProbation = true;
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
        reportUnconfirmedWithoutResend(withoutResend.take());
        queue.resend(queue.takeUnconfirmed());
        observer.onDirectorFailed(lost.director(), reason);
    }

    /// @param entries the oldest first
    private void resend(List<PendingCloses.Entry> entries) {
        for (var entry : entries.reversed()) {
            entry.slot().release(false);
            reportUnconfirmedWithoutResend(entry.notKept());
            queue.resend(entry.batches());
        }
    }

    private void reportUnconfirmedWithoutResend(long messages) {
        accounting.count(Outcome.POSSIBLY_LOST, messages);
        callbacks.onMessagesLost(messages, "their Director has not confirmed them, and resend is off");
    }
}
