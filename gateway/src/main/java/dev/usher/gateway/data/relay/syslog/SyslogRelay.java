package dev.usher.gateway.data.relay.syslog;

import dev.usher.gateway.core.config.ListenerSettings;
import dev.usher.gateway.core.config.SyslogSettings;
import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.data.relay.device.MessageAccounting;
import dev.usher.gateway.data.relay.device.SyslogOriginInserter;
import dev.usher.gateway.data.relay.socket.NetworkErrorDetector;
import dev.usher.gateway.data.relay.tcp.TcpPeer;
import dev.usher.gateway.data.relay.tcp.TcpRelay;
import dev.usher.gateway.data.relay.tcp.TcpRelayCallbacks;
import dev.usher.gateway.data.relay.tcp.TcpRelayResult;
import dev.usher.gateway.data.state.DirectorRuntimeState;
import dev.usher.gateway.data.state.MessageCounters.Outcome;
import dev.usher.gateway.data.state.WeightedTurns;
import io.netty.buffer.ByteBuf;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Reads the syslog messages of one Device's connection and hands them to a [SyslogForwarder]; with `spread`, in turn
/// to one for each Director.
///
/// Whatever happens to Directors, the Device sees at most that it is not read for a while. The relay ends when the
/// Device's connection has ended and every message is confirmed, or counted as lost. *Confined to one event loop.*
public final class SyslogRelay implements TcpRelay, SyslogForwarder.Observer {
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

    /// Twice the largest cluster: one that takes messages and one that finishes, for each Director.
    private static final int FORWARDERS_MAX = 30;

    private final TcpPeer device;
    private final TcpRelayCallbacks callbacks;
    private final SyslogSettings settings;
    private final Duration idleTimeout;
    private final MessageAccounting accounting;
    private final SyslogFramer framer;
    private final SyslogFrameWriter writer;
    private final List<SyslogForwarder> forwarders = new ArrayList<>();

    /// The forwarders that get the messages of the current read.
    private final List<SyslogForwarder> receiving = new ArrayList<>();

    private final WeightedTurns turns = new WeightedTurns();
    private Input input = Input.OPEN;
    private long askedToCloseNanos;
    private long lastReadNanos;
    private long lastMessageNanos;

    /// When the input was closed, or a Director has confirmed since.
    private long lastProgressNanos;

    private long waitingBytesBeforeRead;
    private int uncountedMessages;
    private int uncountedDrops;
    private int reportedHeldBytes;
    private int retries;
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
        this.framer = new SyslogFramer(
                settings.framing(), settings.messageBytesMax(), device.channel().alloc(), this::onMessage);
        this.writer = new SyslogFrameWriter(origin, settings);
    }

    @Override
    public void start() {
        lastReadNanos = callbacks.nowNanos();
        lastMessageNanos = lastReadNanos;
        if (settings.spread()) {
            callbacks.onRouted(null);
        }
        updateForwarders();
        callbacks.onEstablished();
    }

    @Override
    public void onData(ByteBuf data) {
        int bytes = data.readableBytes();
        lastReadNanos = callbacks.nowNanos();
        if (!device.isPaused()) {
            waitingBytesBeforeRead = waitingBytes();
        }
        boolean valid;
        try {
            chooseReceivers();
            valid = framer.read(data);
        } finally {
            data.release();
            countReceived(bytes);
        }
        if (valid) {
            advanceAll();
        } else {
            setCause(
                    RejectionCause.BAD_REQUEST,
                    "a message does not begin with its length (expected: digits and a space)");
            closeInput(false);
        }
    }

    /// Pausing is not always enough to keep the limits: Netty reads a socket to its end once the peer has closed.
    private boolean hasRoom() {
        long waitingBytes = waitingBytes();
        boolean overrun = waitingBytes - waitingBytesBeforeRead >= OVERRUN_BYTES_MAX;
        return !(overrun && callbacks.isMemoryExhausted() || isReadInAnyCase() && isFull(waitingBytes));
    }

    /// Those that are behind are left out, so that a slow Director does not hold up the others; all if there is no
    /// room.
    private void chooseReceivers() {
        receiving.clear();
        if (!hasRoom()) {
            return;
        }
        long share = settings.queueBytes() / (2L * forwarders.size());
        for (var forwarder : forwarders) {
            if (!forwarder.isFinishing() && forwarder.queue.waitingBytes() < share) {
                receiving.add(forwarder);
            }
        }
        if (receiving.isEmpty()) {
            forwarders.stream().filter(forwarder -> !forwarder.isFinishing()).forEach(receiving::add);
        }
        turns.setReceivers(receiving, forwarder -> callbacks.directors().share(forwarder.endpoint()));
    }

    private void onMessage(ByteBuf in, int start, int length, boolean truncated) {
        // With its origin a tiny message is many times as long, so one read can add much.
        if (++uncountedMessages % MESSAGES_PER_ROOM_CHECK == 0 && !hasRoom()) {
            receiving.clear();
        }
        if (receiving.isEmpty()) {
            uncountedDrops++;
            return;
        }
        int followingBytes = in.writerIndex() - start - length;
        boolean shortened = writer.write(
                new SyslogFrameWriter.Message(in, start, length),
                framer.countsOctets(),
                receiving.get(turns.next()).queue,
                receiving.size() == 1 ? followingBytes : followingBytes / receiving.size());
        if (truncated || shortened) {
            accounting.count(Outcome.TRUNCATED, 1);
            callbacks.onMessageTruncated();
        }
    }

    private void countReceived(int bytes) {
        if (uncountedMessages > 0 || reportedHeldBytes == 0) {
            lastMessageNanos = lastReadNanos;
        }
        accounting.count(Outcome.RECEIVED, uncountedMessages);
        if (bytes > 0 || uncountedMessages > 0) {
            callbacks.onReceived(bytes, uncountedMessages, lastReadNanos);
        }
        accounting.count(Outcome.DROPPED, uncountedDrops);
        callbacks.onMessagesLost(uncountedDrops, "there was no room for them");
        uncountedMessages = 0;
        uncountedDrops = 0;
        callbacks.addBufferedBytes(framer.heldBytes() - reportedHeldBytes);
        reportedHeldBytes = framer.heldBytes();
    }

    private void advanceAll() {
        for (int i = 0; i < forwarders.size() && !ended; i++) {
            forwarders.get(i).advance();
        }
    }

    @Override
    public void onInputEnd() {
        closeInput(true);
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
        forwarders.forEach(SyslogForwarder::finish);
        advanceAll();
    }

    private void stopReading(boolean orderly) {
        input = Input.CLOSED;
        lastProgressNanos = callbacks.nowNanos();
        if (orderly) {
            device.close();
        } else {
            device.reset();
        }
        chooseReceivers();
        try {
            framer.end(orderly);
        } catch (OutOfMemoryError error) {
            setCause(callbacks.onInternalError(error), null);
        }
        countReceived(0);
    }

    /// Half-closes the Device's connection. Most senders notice that, and connect again before their next message.
    private void askDeviceToClose(RejectionCause reason, @Nullable String explanation) {
        if (input == Input.OPEN) {
            setCause(reason, explanation);
            input = Input.CLOSING;
            askedToCloseNanos = callbacks.nowNanos();
            lastReadNanos = askedToCloseNanos;
            device.endOutput(() -> {});
            onQueueChanged();
        }
    }

    @Override
    public void onQueueChanged() {
        if (input != Input.CLOSED) {
            device.setReading(!isFull(waitingBytes()) || isReadInAnyCase());
        } else if (forwarders.stream().allMatch(SyslogForwarder::isFinished)) {
            end();
        }
    }

    private long waitingBytes() {
        long bytes = 0;
        for (var forwarder : forwarders) {
            bytes += forwarder.queue.waitingBytes();
        }
        return bytes;
    }

    private boolean isFull(long waitingBytes) {
        long limit = (input == Input.CLOSING ? 2L : 1L) * settings.queueBytes();
        return waitingBytes >= limit || waitingBytes > 0 && callbacks.isMemoryShort();
    }

    private boolean isReadInAnyCase() {
        return input == Input.CLOSING && callbacks.nowNanos() - askedToCloseNanos >= CLOSE_UNPAUSED_NANOS;
    }

    @Override
    public void onConfirmed() {
        lastProgressNanos = callbacks.nowNanos();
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
        updateForwarders();
        long blockedNanos = 0;
        for (int i = 0; i < forwarders.size() && !ended; i++) {
            forwarders.get(i).runPeriodicTasks(nowNanos);
            blockedNanos = Math.max(blockedNanos, forwarders.get(i).blockedNanos(nowNanos));
        }
        if (!ended) {
            checkTimeouts(nowNanos, blockedNanos >= settings.queueTimeout().toNanos());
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
        switch (input) {
            case OPEN -> {
                if (undeliverable && device.isPaused()) {
                    askDeviceToClose(
                            callbacks.directors().noDirectorCause(), "the queue was full for messages.queue_timeout");
                } else if (silentNanos >= idleTimeout.toNanos()) {
                    askDeviceToClose(RejectionCause.IDLE_TIMEOUT, null);
                } else if (reportedHeldBytes > 0
                        && nowNanos - lastMessageNanos >= INCOMPLETE_NANOS_MAX
                        && callbacks.isMemoryShort()) {
                    chooseReceivers();
                    framer.truncateHeld();
                    countReceived(0);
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
                if (nowNanos - lastProgressNanos >= settings.queueTimeout().toNanos()) {
                    abort(undeliverable ? callbacks.directors().noDirectorCause() : RejectionCause.DIRECTOR_TIMEOUT);
                }
            }
        }
    }

    @Override
    public void onDirectorsChanged() {
        updateForwarders();
        advanceAll();
    }

    /// Sees to it that there is one forwarder that takes messages; with `spread` one for each Director in rotation.
    private void updateForwarders() {
        if (input == Input.CLOSED) {
            return;
        }
        if (settings.spread()) {
            updateSpread();
        }
        if (forwarders.isEmpty()) {
            addForwarder();
        }
    }

    private void updateSpread() {
        forwarders.stream().filter(SyslogForwarder::isFinished).forEach(SyslogForwarder::abort);
        forwarders.removeIf(SyslogForwarder::isFinished);
        var missing = new ArrayList<>(callbacks.directors().selectable());
        // Forwarders that cannot deliver are not replaced again and again.
        if (missing.isEmpty() || forwarders.size() >= FORWARDERS_MAX) {
            return;
        }
        for (var forwarder : forwarders) {
            if (!forwarder.isFinishing() && !missing.remove(forwarder.endpoint())) {
                forwarder.finish();
            }
        }
        missing.forEach(endpoint -> addForwarder().moveTo(endpoint));
    }

    private SyslogForwarder addForwarder() {
        var forwarder = new SyslogForwarder(
                settings, callbacks, accounting, device.channel().alloc(), this);
        forwarders.add(forwarder);
        return forwarder;
    }

    @Override
    public boolean cut(DirectorRuntimeState director, RejectionCause reason) {
        boolean connected = false;
        for (int i = 0; i < forwarders.size() && !ended; i++) {
            connected |= forwarders.get(i).cut(director, reason);
        }
        return connected;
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
        askDeviceToClose(reason, null);
    }

    @Override
    public void abort(RejectionCause reason) {
        if (input != Input.CLOSED) {
            stopReading(false);
        }
        cause = reason;
        detail = "messages that no Director had confirmed were given up";
        end();
    }

    @Override
    public @Nullable DirectorRuntimeState director() {
        var endpoint = settings.spread() ? null : forwarders.getFirst().endpoint();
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
                forwarders.getFirst().moveTo(endpoint);
                advanceAll();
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
            forwarders.forEach(SyslogForwarder::abort);
            callbacks.onEnded(new TcpRelayResult(cause, detail, lastDirector, retries));
        }
    }
}
