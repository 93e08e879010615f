package dev.usher.gateway.data.relay.syslog;

import dev.usher.gateway.core.config.listener.SyslogSettings;
import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.data.relay.device.MessageAccounting;
import dev.usher.gateway.data.relay.device.UnreadLedger;
import dev.usher.gateway.data.relay.syslog.MessageQueue.History;
import dev.usher.gateway.data.relay.tcp.UpstreamCallbacks;
import dev.usher.gateway.data.state.DirectorRuntimeState;
import dev.usher.gateway.data.state.EndpointHealth;
import dev.usher.gateway.data.state.MessageCounters.Outcome;
import io.netty.buffer.ByteBufAllocator;
import java.time.Duration;
import java.util.HashSet;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Delivers a sequence of messages in order, to one Director at a time, and keeps each until that has confirmed it.
///
/// ```
///  no connection ── a message waits ──▶ writing ── window full, interval over, drain ──▶ confirming
///        ▲                                 │                                                 │
///        ├──── failed: what was written waits again, for another Director ◀──────────────────┤
///        └──── confirmed: it is forgotten ◀──────────────────────────────────────────────────┘
/// ```
///
/// *Confined to one event loop.*
final class SyslogForwarder implements DirectorConnection.Owner {
    /// The window for messages that are sent again, and while memory is short.
    private static final int SMALL_WINDOW_BYTES = 128 << 10;

    /// How long confirmed messages are sent again if their Director fails.
    private static final long CONFIRMED_NANOS = Duration.ofSeconds(1).toNanos();

    /// After a failure, nothing is written to the next connection for this long: a Director at its connection limit
    /// accepts and closes, which would look as if the messages had broken it.
    private static final long PROBATION_NANOS = Duration.ofMillis(250).toNanos();

    /// Between the last message and the request for a confirmation. A Director that closes the connection because of a
    /// message, or at its connection limit, has done so by then, and does not seem to confirm.
    private static final Duration QUIET_TIME = Duration.ofMillis(10);

    private static final long BACKOFF_NANOS = Duration.ofMillis(100).toNanos();
    private static final int IMMEDIATE_ATTEMPTS = 3;
    private static final int BACKOFF_DOUBLINGS_MAX = 4;
    private static final int TIMEOUT_DOUBLINGS_MAX = 6;

    final MessageQueue queue;
    final @Nullable SyslogSpill spill;

    private final SyslogSettings settings;
    private final UpstreamCallbacks callbacks;
    private final MessageAccounting accounting;
    private final Observer observer;
    private final Set<DirectorRuntimeState> failedDirectors = new HashSet<>();
    private final UnconfirmedCount withoutResend;
    private final ConfirmationSchedule schedule;
    private final MessageTrial trial;

    /// Where messages go while it can be selected.
    private @Nullable EndpointHealth endpoint;

    private @Nullable DirectorConnection connection;
    private @Nullable ConfirmationCheck check;

    /// That of all messages on the connection.
    private History history = History.NEW;

    /// Whether the connection is the empty one before a [MessageTrial].
    private boolean staysEmpty;

    private boolean onProbation;
    private boolean finishing;
    private boolean advancing;
    private boolean advanceAgain;
    private int failuresInARow;
    private int timeoutDoublings;
    private long nextAttemptNanos;
    private long confirmedNanos;

    /// When a message was last written, or none was waiting.
    private long lastDeliveryNanos;

    /// Is told what a forwarder does.
    interface Observer {
        TimeoutClock clock();

        /// Whether other messages wait for its confirmations, which a Director may never give with `resend: off`.
        default boolean blocksOthers() {
            return false;
        }

        /// Null if nothing is to be spooled.
        default @Nullable SyslogSpill newSpill() {
            return null;
        }

        /// Called when messages were written, confirmed or put back.
        default void onQueueChanged() {}

        void onConfirmed();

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
        this.nextAttemptNanos = callbacks.nowNanos();
        this.lastDeliveryNanos = nextAttemptNanos;
        this.withoutResend = new UnconfirmedCount(settings.windowBytes());
        this.trial = new MessageTrial(nextAttemptNanos);
        this.schedule =
                new ConfirmationSchedule(settings.confirmInterval(), callbacks.nextScheduleNumber(), nextAttemptNanos);
    }

    @Nullable
    EndpointHealth endpoint() {
        return endpoint;
    }

    /// Sends further messages to `target`, once the current Director has confirmed its own.
    void moveTo(EndpointHealth target) {
        endpoint = target;
        if (connection == null) {
            queue.forgetConfirmed();
        }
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
        return finishing && isIdle() && check == null;
    }

    /// Whether all its messages are confirmed, though that may still be in doubt.
    boolean isIdle() {
        return connection == null && queue.waitingBytes() == 0;
    }

    /// How long messages have been waiting without any being written.
    long blockedNanos(long nowNanos) {
        return queue.waitingBytes() == 0 || connection != null && connection.hasWritten()
                ? 0
                : nowNanos - lastDeliveryNanos;
    }

    void runPeriodicTasks(long nowNanos) {
        if (check != null && check.hasPassed(nowNanos)) {
            endCheck();
        }
        expireConfirmed(nowNanos);
        if (queue.waitingBytes() == 0) {
            lastDeliveryNanos = nowNanos;
        }
        var current = connection;
        if (current != null && current.waitsForDirector() && current.idleNanos(nowNanos) >= timeoutNanos()) {
            // Each attempt leaves a copy in a Director's socket, so they become rarer while all Directors are slow.
            timeoutDoublings = Math.min(timeoutDoublings + 1, TIMEOUT_DOUBLINGS_MAX);
            current.abort(true);
            callbacks.onDirectorStalled(current.endpoint());
            failOver(current.endpoint(), "it did not read its messages within messages.confirm_timeout");
        } else if (current != null && spill != null && spill.isConfirmationOverdue(queue, nowNanos)) {
            current.abort(false);
            queue.forgetConfirmed();
            failOver(current.endpoint(), "it was too slow, so its messages were spooled");
        } else if (current != null && !settings.resend() && observer.blocksOthers() && current.staysOpen(nowNanos)) {
            current.close();
            onConfirmed();
        } else {
            advance();
        }
    }

    private void expireConfirmed(long nowNanos) {
        if (nowNanos - confirmedNanos >= CONFIRMED_NANOS) {
            queue.forgetConfirmed();
        }
    }

    private long timeoutNanos() {
        return settings.confirmTimeout().toNanos() << timeoutDoublings;
    }

    /// Leaves `director` at once; returns whether there was a connection to it.
    boolean cut(DirectorRuntimeState director, RejectionCause cause) {
        if (check != null && check.director().equals(director) && cause.directorFailed()) {
            onFalseConfirmation();
        } else if (check != null && check.director().equals(director)) {
            endCheck();
        }
        var current = connection;
        if (current == null || !director.equals(current.endpoint().director())) {
            advance();
            return false;
        }
        if (current.endedFirst() && cause == RejectionCause.DIRECTOR_RESET) {
            // A Director that stops in order refuses health checks while it reads on. The probe shows whether it does.
            return false;
        }
        current.abort(cause.directorFailed());
        failOver(
                current.endpoint(),
                cause.directorFailed() ? "its health checks failed" : "it did not confirm before the end of its drain");
        return true;
    }

    /// Spools, or gives up and counts, all that is not confirmed.
    void abort() {
        if (connection != null) {
            connection.abort(false);
            connection = null;
        }
        reportUnconfirmedWithoutResend();
        long lost = spill == null ? queue.discard() : spill.rescue(queue);
        endCheck();
        callbacks.onMessagesLost(lost, "no Director had confirmed them when their connection was given up");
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
            leave(endpoint);
        }
        var current = connection;
        if (current == null) {
            connect(nowNanos);
        } else if (current.isOpen()) {
            boolean leaving = !current.endpoint().equals(endpoint)
                    || current.hasOutdatedAddress()
                    || spill != null && spill.overflows(queue, nowNanos);
            if (!leaving && !staysEmpty) {
                write(current, nowNanos);
            }
            if (current.isOpen() && (leaving || staysEmpty || isConfirmationDue(current, nowNanos))) {
                boolean busy = history == History.NEW && queue.unconfirmedBytes() >= windowBytes();
                current.requestConfirmation(busy ? Duration.ZERO : QUIET_TIME, nowNanos);
            }
        }
    }

    private void leave(EndpointHealth left) {
        endpoint = null;
        expireConfirmed(callbacks.nowNanos());
        if (connection == null && UnreadLedger.isDead(left)) {
            queue.resendWritten();
        } else if (connection == null) {
            queue.forgetConfirmed();
        }
    }

    private void connect(long nowNanos) {
        if (queue.waitingBytes() == 0
                || spill != null && spill.divert(queue, failuresInARow >= IMMEDIATE_ATTEMPTS, finishing, nowNanos)
                || nowNanos - nextAttemptNanos < 0) {
            return;
        }
        if (queue.nextHistory() == History.SUSPECT && trial.pauses(nowNanos)) {
            return;
        }
        var target = endpoint == null ? callbacks.directors().pick(failedDirectors) : endpoint;
        if (target == null) {
            return;
        }
        if (endpoint == null) {
            moveTo(target);
        }
        var opening = new DirectorConnection(target, callbacks, observer.clock(), this);
        connection = opening;
        history = queue.nextHistory();
        staysEmpty = !trial.takeAnswer(target) && history == History.SUSPECT;
        opening.open();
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
            var messages = queue.takeNext();
            if (!settings.resend()) {
                withoutResend.add(queue.forgetUnconfirmed(), messages.readableBytes());
            }
            lastDeliveryNanos = nowNanos;
            current.write(messages, nowNanos);
        }
    }

    private boolean hasNext() {
        return queue.waitingBytes() > 0 && queue.nextHistory() == history;
    }

    private long windowBytes() {
        return history != History.NEW || callbacks.isMemoryShort()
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
    public void onConfirmed() {
        var confirming = Objects.requireNonNull(connection);
        if (staysEmpty) {
            startTrial(confirming.endpoint());
            return;
        }
        connection = null;
        confirmedNanos = callbacks.nowNanos();
        lastDeliveryNanos = confirmedNanos;
        if (timeoutDoublings > 0 && confirming.idleNanos(confirmedNanos) < timeoutNanos() / 4) {
            timeoutDoublings--;
        }
        failuresInARow = 0;
        failedDirectors.clear();
        long notKept = withoutResend.take();
        onProbation = false;
        if (confirming.endedFirst()) {
            recordReceipt(confirming, notKept + queue.forgetUnconfirmed());
        } else {
            callbacks.unreadMessages().onReading(confirming.endpoint(), accounting);
            recordConfirmation(confirming, confirming.idleNanos(confirmedNanos) >= ConfirmationCheck.LATE_NANOS);
        }
        observer.onConfirmed();
        if (confirming.endedFirst() || !confirming.endpoint().equals(endpoint)) {
            queue.forgetConfirmed();
        }
        advance();
    }

    private void startTrial(EndpointHealth running) {
        connection = null;
        onProbation = true;
        trial.onAnswered(running);
        advance();
    }

    /// A Director that ended its output first cannot say when it has read the rest, so its death looks like an orderly
    /// stop. The messages are not sent again, but counted if it goes away.
    private void recordReceipt(DirectorConnection received, long messages) {
        if (received.isDirectorStopping()) {
            accounting.count(Outcome.POSSIBLY_LOST, messages);
            callbacks.onMessagesLost(messages, "their Director is stopping, and cannot confirm them; drain it first");
        } else {
            callbacks
                    .unreadMessages()
                    .addUntilReading(received.endpoint(), accounting, messages, settings.confirmTimeout());
        }
    }

    private void recordConfirmation(DirectorConnection confirming, boolean doubtful) {
        if (check != null
                && (doubtful || check.director().equals(confirming.endpoint().director()))) {
            endCheck();
        }
        if (!doubtful) {
            queue.confirm();
        } else if (queue.doubt()) {
            check = new ConfirmationCheck(confirming, callbacks, observer.clock(), this::onFalseConfirmation);
            check.start();
        }
    }

    private void endCheck() {
        if (check != null) {
            check.stop();
            check = null;
            queue.forgetDoubted();
        }
    }

    private void onFalseConfirmation() {
        queue.resendDoubted();
        endCheck();
        advance();
    }

    @Override
    public void onFailed(RejectionCause cause, String reason) {
        var failed = Objects.requireNonNull(connection);
        if (staysEmpty && failed.wasAskedToConfirm() && cause == RejectionCause.DIRECTOR_RESET) {
            // Some servers always close with a reset. One that has died refuses the next connection.
            startTrial(failed.endpoint());
            return;
        }
        if (cause == RejectionCause.DIRECTOR_RESET) {
            callbacks.unreadMessages().onFailed(failed.endpoint());
            callbacks.onMessagesLost(
                    queue.recordBrokenConnection(),
                    "one Director after the other closed its connection when it got them; check that they "
                            + "expect this framing, size and source_address");
        }
        if (cause == RejectionCause.DIRECTOR_TIMEOUT || !cause.directorFailed()) {
            // Nothing says that the Director has died with what it has just confirmed.
            queue.forgetConfirmed();
        }
        onProbation = cause == RejectionCause.DIRECTOR_RESET || onProbation;
        failOver(failed.endpoint(), reason);
    }

    private void failOver(EndpointHealth lost, String reason) {
        long nowNanos = callbacks.nowNanos();
        if (Objects.requireNonNull(connection).hasWritten()) {
            lastDeliveryNanos = nowNanos;
        }
        connection = null;
        endpoint = lost.equals(endpoint) ? null : endpoint;
        failedDirectors.add(lost.director());
        failuresInARow++;
        int doublings = Math.min(failuresInARow - IMMEDIATE_ATTEMPTS, BACKOFF_DOUBLINGS_MAX);
        nextAttemptNanos = doublings < 0 ? nowNanos : nowNanos + (BACKOFF_NANOS << doublings);
        reportUnconfirmedWithoutResend();
        queue.resendWritten();
        observer.onDirectorFailed(lost.director(), reason);
        advance();
    }

    private void reportUnconfirmedWithoutResend() {
        long messages = withoutResend.take();
        accounting.count(Outcome.POSSIBLY_LOST, messages);
        callbacks.onMessagesLost(messages, "their Director has not confirmed them, and resend is off");
    }
}
