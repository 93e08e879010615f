package dev.usher.gateway.data.relay.syslog;

import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.core.status.DetectedFraming;
import dev.usher.gateway.core.verdict.Trouble;
import dev.usher.gateway.data.count.TrafficCounter;
import dev.usher.gateway.data.delivery.queue.SyslogBacklogs;
import dev.usher.gateway.data.relay.tcp.TcpRelayCallbacks;
import io.netty.buffer.ByteBuf;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// Puts the messages that the framer finds on one connection into its backlogs, as far as they have room, and counts
/// them once for each read. *Confined to one event loop.*
final class SyslogIntake implements SyslogFramer.Sink {
    /// What a connection may add to its queue after the last read that was asked for, even when memory is exhausted.
    private static final int OVERRUN_BYTES_MAX = 128 << 10;

    private static final int MESSAGES_PER_ROOM_CHECK = 256;

    /// The number of periodic runs, two seconds' worth, after which a tap is shown an incomplete message again if
    /// it has grown.
    private static final int RUNS_PER_WAITING_EVENT = 20;

    final SyslogFramer framer;

    private final TcpRelayCallbacks callbacks;
    private final TrafficCounter accounting;
    private final SyslogFrameWriter writer;
    private final SyslogBacklogs backlogs;
    private final BooleanSupplier readWhileFull;
    private SyslogCopy.@Nullable Sink copy;
    private @Nullable SyslogTap tap;
    private boolean lastHadPriority;
    private boolean replacedNul;
    private int shownWaiting;
    private int waitingRuns;
    private long waitingBytesBeforeRead;
    private int uncountedMessages;
    private int uncountedDrops;
    private int uncountedMalformed;
    private int reportedHeldBytes;
    private @Nullable DetectedFraming reportedFraming;

    /// Creates the intake of one connection, with its framer.
    ///
    /// @param readWhileFull tells whether the Device is being read despite a full queue, only so that what is lost
    ///     is counted
    SyslogIntake(
            TcpRelayCallbacks callbacks,
            TrafficCounter accounting,
            SyslogFrameWriter writer,
            SyslogBacklogs backlogs,
            BooleanSupplier readWhileFull) {
        this.callbacks = callbacks;
        this.accounting = accounting;
        this.writer = writer;
        this.backlogs = backlogs;
        this.readWhileFull = readWhileFull;
        this.framer = new SyslogFramer(
                writer.settings.framing(),
                writer.settings.endsWithNul(),
                writer.settings.messageBytesMax(),
                callbacks.allocator(),
                this);
    }

    void copyTo(SyslogCopy.@Nullable Sink sink) {
        copy = sink;
    }

    /// Notes the size of the queue before a read that the gateway has asked for, from which [#OVERRUN_BYTES_MAX]
    /// counts.
    void onReadWanted() {
        waitingBytesBeforeRead = backlogs.waitingBytes();
    }

    /// Chooses the backlogs and taps that get the next messages; no backlog gets any if there is no room. Call it
    /// before the framer runs.
    void chooseReceivers() {
        tap = SyslogTap.of(callbacks, framer, backlogs);
        if (hasRoom()) {
            backlogs.chooseReceivers();
        } else {
            backlogs.clearReceivers();
        }
    }

    /// Has the framer read `data`, through the tap if there is one, and returns the result of [SyslogFramer#read].
    boolean read(ByteBuf data) {
        return tap == null ? framer.read(data) : tap.read(data, this::uncountedMessages);
    }

    /// Shows the incomplete message to a running tap, at most every two seconds. Call it in each periodic run in
    /// which the end of a message is overdue.
    void onOverdue() {
        if (tap == null) {
            waitingRuns = 0;
        } else if (waitingRuns++ % RUNS_PER_WAITING_EVENT == 0) {
            shownWaiting = tap.showWaiting(shownWaiting);
        }
    }

    /// Whether further messages may be queued. Pausing is not always enough to keep the limits: Netty reads a
    /// socket to its end once the peer has closed.
    private boolean hasRoom() {
        boolean overrun = backlogs.waitingBytes() - waitingBytesBeforeRead >= OVERRUN_BYTES_MAX;
        return !(overrun && callbacks.isMemoryExhausted() || readWhileFull.getAsBoolean());
    }

    @Override
    public void onMessage(ByteBuf in, int start, int length, boolean truncated) {
        if (copy != null) {
            copy.offer(in, start, length, framer.countsOctets());
        }
        // The room is checked within a read too, because the inserted origin makes a tiny message many
        // times as long.
        if (++uncountedMessages % MESSAGES_PER_ROOM_CHECK == 0 && !hasRoom()) {
            backlogs.clearReceivers();
        }
        if (tap != null) {
            shownWaiting = 0;
            tap.onMessage(in, start, length, truncated);
        }
        int receivers = backlogs.receivers();
        // The message stays counted as dropped if no buffer can be allocated for it.
        uncountedDrops++;
        if (receivers == 0) {
            return;
        }
        int followingBytes = in.writerIndex() - start - length;
        var message = new SyslogFrameWriter.Message(in, start, length);
        lastHadPriority = message.shape().hasPriority();
        int cutBytes = writer.write(
                message,
                framer.countsOctets(),
                backlogs.nextQueue(message.shape()),
                receivers == 1 ? followingBytes : followingBytes / receivers);
        uncountedDrops--;
        if (truncated || cutBytes > 0) {
            onDiscarded(cutBytes, 0);
            accounting.onTruncated(callbacks.source(), cutBytes > 0 || length >= writer.settings.messageBytesMax());
            callbacks.onMessageTruncated();
        }
    }

    @Override
    public void onDiscarded(long bytes, int messages) {
        accounting.onDiscarded(bytes);
        uncountedMessages += messages;
        uncountedMalformed += messages;
        callbacks.onMessagesLost(messages, "a length was malformed, or its message did not follow");
    }

    /// Notes for a later warning that Directors do not get the NUL which has ended a message. That is always
    /// noted with `director_framing: as_received`, and never with `nul`. With the other framings it is noted
    /// only for a message without a priority, since a syslog message is then meant to lose its NUL.
    @Override
    public void onEndedByNul() {
        replacedNul |= switch (writer.settings.directorFraming()) {
            case AS_RECEIVED -> true;
            case LF, OCTET_COUNTED -> !lastHadPriority;
            case NUL -> false;
        };
    }

    /// Counts the Device's next message as possibly lost, because the Device has kept its half-closed connection
    /// open until the reset.
    ///
    /// @param ignored whether the Device has written on after the half-close
    void onLeftOpen(boolean ignored) {
        accounting.onLeftOpen(callbacks.source(), ignored);
        callbacks.onMessagesLost(ignored ? 1 : 0, "the Device ignored the half-close of its connection");
    }

    int uncountedMessages() {
        return uncountedMessages;
    }

    /// Reports the bytes, messages and drops of the framer's last run to the metrics and taps. Call it after each
    /// run. Returns whether an incomplete message, if the framer holds one, began in that run.
    boolean countReceived(int bytes, long nowNanos) {
        boolean began = uncountedMessages > 0 || reportedHeldBytes == 0;

        if (bytes > 0 || uncountedMessages > 0) {
            callbacks.onReceived(bytes, uncountedMessages, nowNanos);
        }
        if (tap != null) {
            tap.onRunEnded(uncountedMessages - uncountedDrops - uncountedMalformed);
        }
        if (replacedNul) {
            replacedNul = false;
            callbacks.onNulReplaced();
        }
        var framing = framer.detected();
        if (framing != null && framing != reportedFraming) {
            reportedFraming = framing;
            callbacks.account().setFraming(framing);
        }
        accounting.onDropped(Trouble.GIVEN_UP, uncountedDrops, callbacks.source());
        accounting.onDropped(RejectionCause.BAD_REQUEST.code(), uncountedMalformed, callbacks.source());
        callbacks.onMessagesLost(uncountedDrops, "there was no room for them");
        uncountedMessages = 0;
        uncountedDrops = 0;
        uncountedMalformed = 0;
        callbacks.addBufferedBytes(framer.heldBytes() - reportedHeldBytes);
        reportedHeldBytes = framer.heldBytes();
        return began;
    }
}
