package dev.usher.gateway.data.relay.syslog;

import dev.usher.gateway.core.config.listener.ListenerSettings;
import dev.usher.gateway.core.config.listener.SyslogSettings;
import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.core.verdict.MissingSeparator;
import dev.usher.gateway.data.count.TrafficCounter;
import dev.usher.gateway.data.delivery.BacklogGauge;
import dev.usher.gateway.data.delivery.Overflow;
import dev.usher.gateway.data.delivery.SpoolOverflow;
import dev.usher.gateway.data.delivery.SpoolTurn;
import dev.usher.gateway.data.delivery.TimeoutClock;
import dev.usher.gateway.data.delivery.queue.BacklogOwner;
import dev.usher.gateway.data.delivery.queue.BatchOrigins;
import dev.usher.gateway.data.delivery.queue.SyslogBacklogs;
import dev.usher.gateway.data.director.DirectorRuntimeState;
import dev.usher.gateway.data.relay.device.SyslogOriginInserter;
import dev.usher.gateway.data.relay.socket.NetworkErrorDetector;
import dev.usher.gateway.data.relay.tcp.TcpPeer;
import dev.usher.gateway.data.relay.tcp.TcpRelay;
import dev.usher.gateway.data.relay.tcp.TcpRelayCallbacks;
import io.netty.buffer.ByteBuf;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Reads the syslog messages of one Device's connection and hands them to a [SyslogBacklog]; with `spread`, in turn
/// to one for each Director.
///
/// Whatever happens to Directors, the Device sees at most that it is not read for a while. The relay ends when the
/// Device's connection has ended and every message is confirmed, or counted as lost. *Confined to one event loop.*
public final class SyslogRelay implements TcpRelay, BacklogOwner {
    /// While memory is short, a message that is incomplete for this long is truncated.
    private static final long INCOMPLETE_NANOS_MAX = Duration.ofSeconds(5).toNanos();

    /// How long the framer may wait for a line end that may never come. A message then arrives within a second, and
    /// a line is not split by a segment that TCP has to send again.
    private static final long LINE_END_NANOS_MAX = Duration.ofMillis(650).toNanos();

    /// A connection that has brought nothing for this long has no backlog in its socket.
    private static final long SILENCE_NANOS = Duration.ofMillis(20).toNanos();

    private final TcpPeer device;
    private final TcpRelayCallbacks callbacks;
    private final SyslogSettings settings;
    private final Duration idleTimeout;
    private final TcpRelayCallbacks.@Nullable SpoolAccess spool;
    private final PacedInput paced;
    private final SyslogFramer framer;
    private final SyslogIntake intake;
    private final SyslogBacklogs backlogs;
    private final SyslogSummary summary = new SyslogSummary();

    /// The clock for this relay's timeouts, by which the times in the following fields are measured.
    private final TimeoutClock clock;

    private Input input = Input.OPEN;
    private HalfClose halfClose = new HalfClose(0);
    private long lastReadNanos;
    private long lastMessageNanos;

    /// When the input was closed or, if that is later, when a Director last closed a connection in order.
    private long lastProgressNanos;

    private boolean deviceEnded;
    private boolean sentAway;
    private Life life = Life.RUNNING;

    private enum Life {
        RUNNING,
        LISTENER_ENDING,
        ENDED
    }

    /// The state of the Device's connection.
    private enum Input {
        OPEN,
        /// The gateway has half-closed the connection, and reads what the Device had still sent.
        CLOSING,
        CLOSED
    }

    /// Creates the relay of the connection `device`.
    ///
    /// @param listener the settings of a TCP listener, which must have [SyslogSettings]
    /// @param origin inserts the Device's address into the messages; null to leave them as they are
    public SyslogRelay(
            TcpPeer device,
            TcpRelayCallbacks callbacks,
            ListenerSettings listener,
            TrafficCounter accounting,
            @Nullable SyslogOriginInserter origin) {
        this.device = device;
        this.callbacks = callbacks;
        this.settings = Objects.requireNonNull(listener.tcp().syslog());
        this.idleTimeout = listener.timeouts().idle();
        this.spool = callbacks.spool();
        this.paced = new PacedInput(callbacks, this::frame, this::onFramed);
        this.clock = callbacks.clock();
        this.lastReadNanos = clock.at(callbacks.nowNanos());
        this.lastMessageNanos = lastReadNanos;
        this.backlogs = new SyslogBacklogs(settings, callbacks, accounting, this::newOverflow, this);
        this.intake = new SyslogIntake(
                callbacks,
                accounting,
                new SyslogFrameWriter(origin, settings),
                backlogs,
                () -> isReadInAnyCase() && isFull(backlogs.waitingBytes()));
        this.framer = intake.framer;
    }

    /// Also passes each message to `sink` from now on; null stops the copying.
    public void copyTo(SyslogCopy.@Nullable Sink sink) {
        intake.copyTo(sink);
    }

    @Override
    public void start() {
        if (spool != null) {
            spool.place().hold(() -> device.channel().eventLoop().execute(backlogs::advance));
            spool.place().whenFollowed(() -> device.channel().eventLoop().execute(callbacks::wake));
        }
        if (settings.spread()) {
            callbacks.onRouted(null);
        }
        updateBacklogs();
        callbacks.onEstablished();
    }

    @Override
    public void beforeEvent() {
        callbacks.wake();
    }

    @Override
    public void onData(ByteBuf data) {
        paced.add(data);
        onFramed();
    }

    private int frame(ByteBuf data) {
        int bytes = data.readableBytes();
        long nowNanos = callbacks.nowNanos();
        lastReadNanos = clock.at(nowNanos);
        if (!device.isPaused()) {
            intake.onReadWanted();
        }
        try {
            intake.chooseReceivers();
            boolean valid = intake.read(data);
            ReadTurns.onFramed(device.channel(), bytes, intake.uncountedMessages());
            return valid ? intake.uncountedMessages() : PacedInput.MALFORMED;
        } finally {
            data.release();
            countReceived(bytes, nowNanos);
        }
    }

    private void onFramed() {
        if (paced.isMalformed()) {
            summary.setCause(framer.opening().cause(), framer.opening().problem());
            closeInput(false);
        } else if (deviceEnded && paced.isEmpty()) {
            closeInput(true);
        } else {
            backlogs.advance();
        }
    }

    @Override
    public void onDataAfterClose(int bytes) {
        intake.onDiscarded(bytes, 0);
    }

    private void countReceived(int bytes, long nowNanos) {
        if (intake.countReceived(bytes, nowNanos)) {
            lastMessageNanos = lastReadNanos;
        }
    }

    @Override
    public void onInputEnd() {
        deviceEnded = true;
        if (sentAway) {
            summary.setCause(RejectionCause.REBALANCED, "the gateway is isolated");
        }
        onFramed();
    }

    @Override
    public void onBroken(Throwable error) {
        if (!NetworkErrorDetector.causedByPeer(error)) {
            summary.setCause(callbacks.onInternalError(error), null);
        }
        closeInput(false);
    }

    /// Closes the Device's connection, and goes on to deliver the messages that were received.
    ///
    /// @param orderly whether the Device has ended its output; otherwise its connection is reset
    private void closeInput(boolean orderly) {
        if (input == Input.CLOSED) {
            return;
        }
        stopReading(orderly);
        backlogs.finish();
        backlogs.advance();
        paced.place.leave();
    }

    private void stopReading(boolean orderly) {
        input = Input.CLOSED;
        lastProgressNanos = clock.at(callbacks.nowNanos());
        if (orderly) {
            device.close();
        } else {
            device.reset();
        }
        intake.chooseReceivers();
        try {
            paced.end(this::onDataAfterClose, () -> framer.end(orderly || deviceEnded));
        } catch (OutOfMemoryError error) {
            summary.setCause(callbacks.onInternalError(error), null);
        }
        countReceived(0, callbacks.nowNanos());
    }

    /// Half-closes the Device's connection. Most senders notice that, and connect again before their next message.
    public void askDeviceToClose(RejectionCause reason, @Nullable String explanation) {
        if (input == Input.OPEN) {
            summary.setCause(reason, explanation);
            input = Input.CLOSING;
            paced.lift();
            lastReadNanos = clock.at(callbacks.nowNanos());
            halfClose = new HalfClose(lastReadNanos);
            device.endTcpOutput();
            onQueueChanged();
        }
    }

    @Override
    public void onQueueChanged() {
        if (input != Input.CLOSED) {
            device.setReading(!paced.isPausing() && !isFull(backlogs.waitingBytes()) || isReadInAnyCase());
        } else if (backlogs.isFinished()) {
            end();
        } else if (backlogs.isWritten()) {
            callbacks.onDelivered();
        } else if (spool != null && backlogs.waitingBytes() == 0) {
            spool.place().leave();
        }
    }

    private boolean isFull(long waitingBytes) {
        long limit = (input == Input.CLOSING ? 2L : 1L) * settings.queueBytes();
        return waitingBytes >= limit || waitingBytes > 0 && callbacks.isMemoryShort();
    }

    private boolean isReadInAnyCase() {
        return input == Input.CLOSING && halfClose.isUnpaused(clock.at(callbacks.nowNanos()));
    }

    private Overflow newOverflow() {
        if (spool == null) {
            return Overflow.WAIT;
        }
        var source = spool.origin().source();
        return new SpoolOverflow(
                spool.spool(), source, new SpoolTurn.OfConnection(source, spool.place()), settings.queueTimeout());
    }

    @Override
    public IpAddress source() {
        return callbacks.source();
    }

    @Override
    public BatchOrigins origins() {
        return spool == null ? BatchOrigins.UNKNOWN : BatchOrigins.ofConnection(spool.origin());
    }

    @Override
    public boolean isClosing() {
        return life == Life.LISTENER_ENDING;
    }

    @Override
    public boolean isPaused() {
        return device.isPaused();
    }

    @Override
    public boolean isInputIdle() {
        return isClosing() && HalfClose.isSilence(clock.at(callbacks.nowNanos()) - lastMessageNanos);
    }

    @Override
    public void onClosed() {
        lastProgressNanos = clock.at(callbacks.nowNanos());
    }

    @Override
    public void onDirectorChosen(DirectorRuntimeState director) {
        if (!settings.spread()) {
            summary.lastDirector = director;
            callbacks.onRouted(director);
        }
    }

    @Override
    public void onDirectorFailed(DirectorRuntimeState director, String reason) {
        summary.onDirectorFailed(director, reason);
    }

    @Override
    public void runPeriodicTasks(long nowNanos) {
        if (spool != null && input != Input.CLOSED && !backlogs.isSpoolFull()) {
            spool.place()
                    .onStillOpen(
                            !device.isPaused() || paced.isPausing() && !deviceEnded,
                            !paced.isPausing() && clock.at(nowNanos) - lastReadNanos >= SILENCE_NANOS);
        }
        long blockedNanos = advanceParts(nowNanos);
        if (life != Life.ENDED) {
            checkTimeouts(
                    clock.at(nowNanos), blockedNanos >= settings.queueTimeout().toNanos());
        }
    }

    @Override
    public long restNanos(long nowNanos) {
        long silentNanos = clock.at(nowNanos) - lastReadNanos;
        boolean quiet = silentNanos >= QUIET_NANOS && input == Input.OPEN && !paced.isPausing();
        boolean awaited = spool != null && spool.place().isAwaited();
        return quiet && !awaited && !framer.isWithinMessage() && backlogs.isEmpty()
                ? idleTimeout.toNanos() - silentNanos
                : 0;
    }

    @Override
    public void onWoken(long nowNanos) {
        advanceParts(nowNanos);
    }

    /// Does the periodic work of the backlogs and of the rate limit, and returns the longest time for which a
    /// backlog has been blocked.
    private long advanceParts(long nowNanos) {
        updateBacklogs();
        paced.runPeriodicTasks(nowNanos, device.isPaused(), deviceEnded);
        return backlogs.runPeriodicTasks(nowNanos);
    }

    /// Applies the timeouts of the connection's current state, which may pass on an incomplete message, close the
    /// connection or abort the relay.
    ///
    /// @param undeliverable whether no Director has taken a message within the queue's timeout
    private void checkTimeouts(long nowNanos, boolean undeliverable) {
        if (input != Input.CLOSED && device.isPaused()) {
            lastReadNanos = nowNanos;
            lastMessageNanos = nowNanos;
        }
        long silentNanos = nowNanos - lastReadNanos;
        if (input != Input.CLOSED && framer.isWithinMessage() && nowNanos - lastMessageNanos >= LINE_END_NANOS_MAX) {
            flushFramer(silentNanos, nowNanos - lastMessageNanos);
        }
        switch (input) {
            case OPEN -> {
                if (undeliverable && hasQueueTimeout() && device.isPaused() && !paced.isPausing()) {
                    askDeviceToClose(
                            callbacks.directors().noDirectorCause(), "the queue was full for messages.queue_timeout");
                } else if (silentNanos >= idleTimeout.toNanos()) {
                    askDeviceToClose(RejectionCause.IDLE_TIMEOUT, null);
                }
            }
            case CLOSING -> checkHalfClose(nowNanos, silentNanos);
            case CLOSED -> {
                var limit = settings.queueTimeout().plus(sentAway && spool == null ? idleTimeout : Duration.ZERO);
                boolean overdue = nowNanos - lastProgressNanos >= limit.toNanos();
                // Once memory is nearly used up, the senders of other clusters would be refused.
                boolean givesWay = undeliverable && callbacks.isMemoryExhausted();
                if ((givesWay || overdue && mayEndOverdue()) && !backlogs.isIdle()) {
                    abort(undeliverable ? callbacks.directors().noDirectorCause() : RejectionCause.DIRECTOR_TIMEOUT);
                }
            }
        }
    }

    private boolean hasQueueTimeout() {
        return spool == null && settings.hasQueueTimeout();
    }

    /// Whether the relay of a closed connection ends, now that its messages have waited long. It does if the spool
    /// takes them. Otherwise that loses them, so they go on waiting, unless the operator has limited the wait or
    /// their cluster has been deleted.
    private boolean mayEndOverdue() {
        return spool == null
                ? settings.hasQueueTimeout() || callbacks.directors().isClusterGone()
                : !backlogs.isSpoolFull();
    }

    /// Resets the half-closed connection when the Device has fallen silent or its time is over. A message that
    /// began in time may take until the listener's deadline, if there is one.
    private void checkHalfClose(long nowNanos, long silentNanos) {
        boolean inTime = !halfClose.isOver(isClosing() ? lastMessageNanos : nowNanos);
        boolean awaited = inTime && framer.awaitsRest() && !callbacks.isCutWithin(HalfClose.DELIVERY_TIME);
        if (!awaited && (halfClose.isOver(nowNanos) || HalfClose.isSilence(silentNanos))) {
            countIfLeftOpen();
            closeInput(false);
        }
    }

    /// Counts and explains the possible loss if the Device has not answered a half-close. Call it before the reset.
    private void countIfLeftOpen() {
        if (input == Input.CLOSING && !deviceEnded) {
            boolean ignored = halfClose.wasIgnored(lastMessageNanos);
            intake.onLeftOpen(ignored);
            summary.onLeftOpen(ignored);
        }
    }

    private void flushFramer(long silentNanos, long incompleteNanos) {
        intake.onReadWanted();
        intake.chooseReceivers();
        framer.flush(silentNanos >= LINE_END_NANOS_MAX);
        intake.onOverdue();
        if (incompleteNanos >= INCOMPLETE_NANOS_MAX && callbacks.isMemoryShort()) {
            framer.truncateHeld();
        }
        countReceived(0, callbacks.nowNanos());
        backlogs.advance();
    }

    @Override
    public void onDirectorsChanged() {
        updateBacklogs();
        backlogs.advance();
    }

    private void updateBacklogs() {
        if (input != Input.CLOSED) {
            backlogs.update();
        }
    }

    @Override
    public boolean cut(DirectorRuntimeState director, RejectionCause reason) {
        return backlogs.cut(director, reason);
    }

    @Override
    public void refuse(RejectionCause reason) {
        if (input != Input.CLOSED) {
            summary.setCause(reason, null);
            closeInput(false);
        }
    }

    @Override
    public void finish(RejectionCause reason) {
        life = life == Life.RUNNING ? Life.LISTENER_ENDING : life;
        askDeviceToClose(reason, null);
    }

    /// Half-closes the Device's connection, so that the Device connects again. Its messages wait as long as on an
    /// open connection. A Device that ignores the half-close stays connected, since a reset would lose what is
    /// unread.
    @Override
    public void sendAway() {
        callbacks.wake();
        sentAway |= input == Input.OPEN;
        device.endTcpOutput();
    }

    @Override
    public void beforeJwtLapses() {
        askDeviceToClose(RejectionCause.JWT_LAPSED, null);
    }

    @Override
    public void abort(RejectionCause reason) {
        if (input != Input.CLOSED) {
            countIfLeftOpen();
            stopReading(false);
        }
        summary.onAborted(reason, spool != null);
        end();
    }

    @Override
    public @Nullable DirectorRuntimeState director() {
        var endpoint = backlogs.endpoint();
        return endpoint == null ? null : endpoint.director();
    }

    @Override
    public boolean canMove() {
        return input == Input.OPEN && director() != null;
    }

    @Override
    public void moveTo(DirectorRuntimeState target) {
        for (var endpoint : callbacks.directors().selectable()) {
            if (canMove() && endpoint.director().equals(target)) {
                backlogs.moveTo(endpoint);
            }
        }
    }

    private void end() {
        if (life != Life.ENDED) {
            life = Life.ENDED;
            backlogs.abort();
            paced.place.leave();
            summary.report(callbacks);
        }
    }

    /// Whether bytes have waited so long for the end of their message that the Device probably sends none.
    public boolean lacksSeparator() {
        return input == Input.OPEN
                && framer.isWithinMessage()
                && clock.at(callbacks.nowNanos()) - lastMessageNanos >= MissingSeparator.PATIENCE.toNanos();
    }

    public void measure(BacklogGauge gauge) {
        backlogs.measure(gauge);
    }
}
