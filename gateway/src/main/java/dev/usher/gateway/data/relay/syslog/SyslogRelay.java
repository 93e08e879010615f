package dev.usher.gateway.data.relay.syslog;

import dev.usher.gateway.core.config.listener.ListenerSettings;
import dev.usher.gateway.core.config.listener.SyslogSettings;
import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.data.relay.device.MessageAccounting;
import dev.usher.gateway.data.relay.device.SyslogOriginInserter;
import dev.usher.gateway.data.relay.socket.NetworkErrorDetector;
import dev.usher.gateway.data.relay.tcp.TcpPeer;
import dev.usher.gateway.data.relay.tcp.TcpRelay;
import dev.usher.gateway.data.relay.tcp.TcpRelayCallbacks;
import dev.usher.gateway.data.state.DirectorRuntimeState;
import dev.usher.gateway.data.state.MessageCounters.Outcome;
import io.netty.buffer.ByteBuf;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Reads the syslog messages of one Device's connection and hands them to a [SyslogForwarder]; with `spread`, in turn
/// to one for each Director.
///
/// Whatever happens to Directors, the Device sees at most that it is not read for a while. The relay ends when the
/// Device's connection has ended and every message is confirmed, or counted as lost. *Confined to one event loop.*
public final class SyslogRelay implements TcpRelay, SyslogFramer.Sink, SyslogForwarder.Observer {
    /// The connection of a Device that was asked to close ends when that is silent for this long.
    private static final long CLOSE_SILENCE_NANOS = Duration.ofSeconds(2).toNanos();

    /// From then on it is read even if the queue is full, so that what is lost is counted.
    private static final long CLOSE_UNPAUSED_NANOS = Duration.ofSeconds(4).toNanos();

    private static final long CLOSE_NANOS_MAX = Duration.ofSeconds(5).toNanos();

    /// While memory is short, a message that is incomplete for this long is truncated.
    private static final long INCOMPLETE_NANOS_MAX = Duration.ofSeconds(5).toNanos();

    /// What a connection may add to its queue after the last read that was asked for, even when memory is exhausted.
    private static final int OVERRUN_BYTES_MAX = 128 << 10;

    private static final int MESSAGES_PER_ROOM_CHECK = 256;

    /// How long the framer may wait for a line end that may never come. A message then arrives within a second, and a
    /// line is not split by a segment that TCP has to send again.
    private static final long LINE_END_NANOS_MAX = Duration.ofMillis(650).toNanos();

    private final TcpPeer device;
    private final TcpRelayCallbacks callbacks;
    private final SyslogSettings settings;
    private final Duration idleTimeout;
    private final TcpRelayCallbacks.@Nullable SpoolAccess spool;
    private final MessageAccounting accounting;
    private final PacedInput paced;
    private final SyslogFramer framer;
    private final SyslogFrameWriter writer;
    private final ForwarderGroup forwarders;

    /// The times below are by this clock.
    private final TimeoutClock clock;

    private SyslogCopy.@Nullable Sink copy;
    private Input input = Input.OPEN;
    private long askedToCloseNanos;
    private long lastReadNanos;
    private long lastMessageNanos;

    /// When the input was closed, or a Director has confirmed since.
    private long lastProgressNanos;

    private long waitingBytesBeforeRead;
    private int uncountedMessages;
    private int uncountedDrops;
    private int uncountedMalformed;
    private int reportedHeldBytes;
    private int retries;
    private boolean deviceEnded;
    private boolean ended;
    private @Nullable RejectionCause cause;
    private @Nullable String detail;
    private @Nullable DirectorRuntimeState lastDirector;

    /// The state of the Device's connection.
    private enum Input {
        OPEN,
        /// The gateway has half-closed it, and reads what was still on its way.
        CLOSING,
        CLOSED
    }

    /// @param listener has the [SyslogSettings]
    /// @param origin null to leave the messages as they are
    public SyslogRelay(
            TcpPeer device,
            TcpRelayCallbacks callbacks,
            ListenerSettings listener,
            MessageAccounting accounting,
            @Nullable SyslogOriginInserter origin) {
        this.device = device;
        this.callbacks = callbacks;
        this.settings = Objects.requireNonNull(listener.tcp().syslog());
        this.idleTimeout = listener.timeouts().idle();
        this.accounting = accounting;
        this.spool = callbacks.spool();
        this.paced = new PacedInput(callbacks, this::frame, this::onFramed);
        this.framer = new SyslogFramer(
                settings.framing(), settings.messageBytesMax(), device.channel().alloc(), this);
        this.writer = new SyslogFrameWriter(origin, settings);
        this.clock = new TimeoutClock(callbacks.nowNanos());
        this.forwarders = new ForwarderGroup(
                settings,
                callbacks.directors(),
                () -> new SyslogForwarder(
                        settings, callbacks, accounting, device.channel().alloc(), this));
    }

    /// @param sink also gets the messages from now on; null for none
    public void copyTo(SyslogCopy.@Nullable Sink sink) {
        copy = sink;
    }

    @Override
    public void start() {
        if (spool != null) {
            spool.place().hold(() -> device.channel().eventLoop().execute(forwarders::advance));
        }
        if (settings.spread()) {
            callbacks.onRouted(null);
        }
        updateForwarders();
        callbacks.onEstablished();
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
            waitingBytesBeforeRead = forwarders.waitingBytes();
        }
        try {
            chooseReceivers();
            boolean valid = framer.read(data);
            ReadTurns.onFramed(device.channel(), bytes, uncountedMessages);
            return valid ? uncountedMessages : PacedInput.MALFORMED;
        } finally {
            data.release();
            countReceived(bytes, nowNanos);
        }
    }

    private void onFramed() {
        if (paced.isMalformed()) {
            setCause(
                    RejectionCause.BAD_REQUEST,
                    "a message does not begin with its length (expected: digits and a space)");
            closeInput(false);
        } else if (deviceEnded && paced.isEmpty()) {
            closeInput(true);
        } else {
            forwarders.advance();
        }
    }

    /// Pausing is not always enough to keep the limits: Netty reads a socket to its end once the peer has closed.
    private boolean hasRoom() {
        long waitingBytes = forwarders.waitingBytes();
        boolean overrun = waitingBytes - waitingBytesBeforeRead >= OVERRUN_BYTES_MAX;
        return !(overrun && callbacks.isMemoryExhausted() || isReadInAnyCase() && isFull(waitingBytes));
    }

    private void chooseReceivers() {
        if (hasRoom()) {
            forwarders.chooseReceivers();
        } else {
            forwarders.clearReceivers();
        }
    }

    @Override
    public void onMessage(ByteBuf in, int start, int length, boolean truncated) {
        if (copy != null) {
            copy.offer(in, start, length, framer.countsOctets());
        }
        // With its origin a tiny message is many times as long, so one read can add much.
        if (++uncountedMessages % MESSAGES_PER_ROOM_CHECK == 0 && !hasRoom()) {
            forwarders.clearReceivers();
        }
        int receivers = forwarders.receivers();
        // It stays counted as dropped also if no buffer can be allocated.
        uncountedDrops++;
        if (receivers == 0) {
            return;
        }
        int followingBytes = in.writerIndex() - start - length;
        int cutBytes = writer.write(
                new SyslogFrameWriter.Message(in, start, length),
                framer.countsOctets(),
                forwarders.nextQueue(),
                receivers == 1 ? followingBytes : followingBytes / receivers);
        uncountedDrops--;
        if (truncated || cutBytes > 0) {
            onDiscarded(cutBytes, 0);
            accounting.count(Outcome.TRUNCATED, 1);
            callbacks.onMessageTruncated();
        }
    }

    @Override
    public void onDiscarded(long bytes, int messages) {
        accounting.listener().discardedBytes.add(bytes);
        uncountedMessages += messages;
        uncountedMalformed += messages;
        callbacks.onMessagesLost(messages, "a length was malformed, or its message did not follow");
    }

    @Override
    public void onDataAfterClose(int bytes) {
        onDiscarded(bytes, 0);
    }

    private void countReceived(int bytes, long nowNanos) {
        if (uncountedMessages > 0 || reportedHeldBytes == 0) {
            lastMessageNanos = lastReadNanos;
        }
        accounting.count(Outcome.RECEIVED, uncountedMessages);
        if (bytes > 0 || uncountedMessages > 0) {
            callbacks.onReceived(bytes, uncountedMessages, nowNanos);
        }
        accounting.count(Outcome.DROPPED, uncountedDrops + uncountedMalformed);
        callbacks.onMessagesLost(uncountedDrops, "there was no room for them");
        uncountedMessages = 0;
        uncountedDrops = 0;
        uncountedMalformed = 0;
        callbacks.addBufferedBytes(framer.heldBytes() - reportedHeldBytes);
        reportedHeldBytes = framer.heldBytes();
    }

    @Override
    public void onInputEnd() {
        deviceEnded = true;
        onFramed();
    }

    @Override
    public void onBroken(Throwable error) {
        if (!NetworkErrorDetector.causedByPeer(error)) {
            setCause(callbacks.onInternalError(error), null);
        }
        closeInput(false);
    }

    /// Takes no more messages, and delivers those that it has.
    ///
    /// @param orderly whether the Device has ended its output; otherwise its connection is reset
    private void closeInput(boolean orderly) {
        if (input == Input.CLOSED) {
            return;
        }
        stopReading(orderly);
        forwarders.all.forEach(SyslogForwarder::finish);
        forwarders.advance();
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
        chooseReceivers();
        try {
            paced.end(this::onDataAfterClose, () -> framer.end(orderly || deviceEnded));
        } catch (OutOfMemoryError error) {
            setCause(callbacks.onInternalError(error), null);
        }
        countReceived(0, callbacks.nowNanos());
    }

    /// Half-closes the Device's connection. Most senders notice that, and connect again before their next message.
    private void askDeviceToClose(RejectionCause reason, @Nullable String explanation) {
        if (input == Input.OPEN) {
            setCause(reason, explanation);
            input = Input.CLOSING;
            paced.lift();
            askedToCloseNanos = clock.at(callbacks.nowNanos());
            lastReadNanos = askedToCloseNanos;
            device.endTcpOutput();
            onQueueChanged();
        }
    }

    @Override
    public void onQueueChanged() {
        if (input != Input.CLOSED) {
            device.setReading(!paced.isPausing() && !isFull(forwarders.waitingBytes()) || isReadInAnyCase());
        } else if (forwarders.all.stream().allMatch(SyslogForwarder::isFinished)) {
            end();
        } else if (forwarders.isIdle()) {
            callbacks.onDelivered();
        }
    }

    private boolean isFull(long waitingBytes) {
        long limit = (input == Input.CLOSING ? 2L : 1L) * settings.queueBytes();
        return waitingBytes >= limit || waitingBytes > 0 && callbacks.isMemoryShort();
    }

    private boolean isReadInAnyCase() {
        return input == Input.CLOSING && clock.at(callbacks.nowNanos()) - askedToCloseNanos >= CLOSE_UNPAUSED_NANOS;
    }

    @Override
    public TimeoutClock clock() {
        return clock;
    }

    @Override
    public @Nullable SyslogSpill newSpill() {
        return spool == null
                ? null
                : new SyslogSpill(spool, callbacks.directors(), () -> isFull(forwarders.waitingBytes()));
    }

    @Override
    public void onClosed() {
        lastProgressNanos = clock.at(callbacks.nowNanos());
    }

    @Override
    public void onDirectorChosen(DirectorRuntimeState director) {
        if (!settings.spread()) {
            lastDirector = director;
            callbacks.onRouted(director);
        }
    }

    @Override
    public void onDirectorFailed(DirectorRuntimeState director, String reason) {
        retries++;
        if (cause == null) {
            detail = "last failure, of " + director.name() + ": " + reason;
        }
    }

    @Override
    public void runPeriodicTasks(long nowNanos) {
        clock.tick(nowNanos);
        if (spool != null && input != Input.CLOSED && !forwarders.isSpoolFull()) {
            spool.place().onStillOpen(!device.isPaused() || paced.isPausing() && !deviceEnded);
        }
        updateForwarders();
        paced.runPeriodicTasks(nowNanos, device.isPaused(), deviceEnded);
        long blockedNanos = forwarders.runPeriodicTasks(nowNanos);
        if (!ended) {
            checkTimeouts(
                    clock.at(nowNanos), blockedNanos >= settings.queueTimeout().toNanos());
        }
    }

    /// @param undeliverable whether no Director has taken a message within the queue's timeout
    private void checkTimeouts(long nowNanos, boolean undeliverable) {
        if (input != Input.CLOSED && device.isPaused()) {
            lastReadNanos = nowNanos;
            lastMessageNanos = nowNanos;
        }
        long silentNanos = nowNanos - lastReadNanos;
        long closingNanos = nowNanos - askedToCloseNanos;
        if (input != Input.CLOSED && framer.isWithinMessage() && nowNanos - lastMessageNanos >= LINE_END_NANOS_MAX) {
            flushFramer(silentNanos, nowNanos - lastMessageNanos);
        }
        switch (input) {
            case OPEN -> {
                if (undeliverable && device.isPaused() && !paced.isPausing() && spool == null) {
                    askDeviceToClose(
                            callbacks.directors().noDirectorCause(), "the queue was full for messages.queue_timeout");
                } else if (silentNanos >= idleTimeout.toNanos()) {
                    askDeviceToClose(RejectionCause.IDLE_TIMEOUT, null);
                }
            }
            case CLOSING -> {
                if (closingNanos >= CLOSE_NANOS_MAX) {
                    detail = "the Device was still sending when its connection was reset; what was not read is lost";
                }
                if (silentNanos >= CLOSE_SILENCE_NANOS || closingNanos >= CLOSE_NANOS_MAX) {
                    closeInput(false);
                }
            }
            case CLOSED -> {
                boolean overdue =
                        nowNanos - lastProgressNanos >= settings.queueTimeout().toNanos();
                if (overdue && !forwarders.isSpoolFull() && !forwarders.isIdle()) {
                    abort(undeliverable ? callbacks.directors().noDirectorCause() : RejectionCause.DIRECTOR_TIMEOUT);
                }
            }
        }
    }

    private void flushFramer(long silentNanos, long incompleteNanos) {
        waitingBytesBeforeRead = forwarders.waitingBytes();
        chooseReceivers();
        framer.flush(silentNanos >= LINE_END_NANOS_MAX);
        if (incompleteNanos >= INCOMPLETE_NANOS_MAX && callbacks.isMemoryShort()) {
            framer.truncateHeld();
        }
        countReceived(0, callbacks.nowNanos());
        forwarders.advance();
    }

    @Override
    public void onDirectorsChanged() {
        updateForwarders();
        forwarders.advance();
    }

    private void updateForwarders() {
        if (input != Input.CLOSED) {
            forwarders.update();
        }
    }

    @Override
    public boolean cut(DirectorRuntimeState director, RejectionCause reason) {
        return forwarders.cut(director, reason);
    }

    @Override
    public void refuse(RejectionCause reason) {
        if (input != Input.CLOSED) {
            setCause(reason, null);
            closeInput(false);
        }
    }

    @Override
    public void finish(RejectionCause reason) {
        forwarders.onClosing();
        askDeviceToClose(reason, null);
    }

    @Override
    public void abort(RejectionCause reason) {
        if (input != Input.CLOSED) {
            stopReading(false);
        }
        cause = reason;
        detail = "messages that no Director had confirmed were " + (spool == null ? "given up" : "left to the spool");
        end();
    }

    @Override
    public @Nullable DirectorRuntimeState director() {
        var endpoint = settings.spread() ? null : forwarders.all.getFirst().endpoint();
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
                forwarders.all.getFirst().moveTo(endpoint);
                forwarders.advance();
            }
        }
    }

    private void setCause(RejectionCause newCause, @Nullable String newDetail) {
        if (cause == null) {
            cause = newCause;
            detail = newDetail;
        }
    }

    private void end() {
        if (!ended) {
            ended = true;
            forwarders.abort();
            paced.place.leave();
            callbacks.onEnded(cause, detail, lastDirector, retries);
        }
    }
}
