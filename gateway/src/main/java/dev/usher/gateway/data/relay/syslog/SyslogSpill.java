package dev.usher.gateway.data.relay.syslog;

import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.data.relay.device.DirectorSelector;
import dev.usher.gateway.data.relay.tcp.TcpRelayCallbacks;
import dev.usher.gateway.data.spool.SpoolBatch;
import dev.usher.gateway.data.spool.SpoolBatch.Kind;
import dev.usher.gateway.data.spool.SpoolQueue;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// Decides when the messages of a [SyslogForwarder] go to the spool, and moves them there.
///
/// Once a source has messages in the spool, its later ones follow them. When the replay has nearly caught up, they wait
/// in memory for a moment instead, or a Device that never pauses would never leave the spool. *Confined to one event
/// loop.*
final class SyslogSpill {
    /// How long messages wait in memory: for the replay, for the first health checks, or for a Director that is slow.
    private static final long WAIT_NANOS = Duration.ofSeconds(1).toNanos();

    /// How long a slow Director has to confirm what it got, before that is spooled too.
    private static final long CONFIRM_NANOS = Duration.ofSeconds(2).toNanos();

    private static final int NEARLY_REPLAYED_MESSAGES = 1 << 16;

    private final TcpRelayCallbacks.SpoolAccess access;
    private final DirectorSelector directors;
    private final BooleanSupplier memoryFull;
    private final IpAddress source;

    /// Where it waits for its turn; null if it does not.
    private @Nullable SpoolQueue awaited;

    private boolean closing;
    private boolean overflowing;
    private long overflowNanos;

    /// @param memoryFull whether the Device's connection holds as much as it may
    SyslogSpill(TcpRelayCallbacks.SpoolAccess access, DirectorSelector directors, BooleanSupplier memoryFull) {
        this.access = access;
        this.directors = directors;
        this.memoryFull = memoryFull;
        this.source = access.origin().source();
    }

    /// Notes that the gateway or the listener ends.
    void onClosing() {
        closing = true;
    }

    boolean hasRoom() {
        return queue().hasRoom(closing);
    }

    /// Whether the Director is so far behind that the connection to it has to end, so that the rest can be spooled.
    boolean overflows(MessageQueue messages, long nowNanos) {
        if (!overflowing
                && messages.waitingBytes() > 0
                && nowNanos - messages.firstArrivalNanos() >= WAIT_NANOS
                && messages.nextHistory() == MessageQueue.History.NEW
                && memoryFull.getAsBoolean()
                && queue().hasRoom(closing)) {
            overflowing = true;
            overflowNanos = nowNanos;
        }
        return overflowing;
    }

    boolean isConfirmationOverdue(MessageQueue messages, long nowNanos) {
        return overflows(messages, nowNanos) && nowNanos - overflowNanos >= CONFIRM_NANOS;
    }

    /// Spools the waiting messages of a forwarder without a connection, if they must not go to a Director.
    ///
    /// @param failing whether connections to Directors keep failing
    /// @param last whether the Device's connection has ended, so that its next one could overtake what waits
    /// @return false if they may go to a Director
    boolean divert(MessageQueue messages, boolean failing, boolean last, long nowNanos) {
        var queue = queue();
        long ahead = queue.messagesAhead(source);
        boolean hasDirector = !directors.selectable().isEmpty();
        boolean young = nowNanos - messages.firstArrivalNanos() < WAIT_NANOS;
        boolean stuck = (overflowing || failing && !young) && queue.hasRoom(closing);
        boolean hasTurn = queue.hasTurn(source, this);
        overflowing = false;
        if (ahead == 0 && hasDirector && !stuck && hasTurn) {
            endTurn();
            return false;
        }
        boolean endsSoon = hasDirector ? ahead <= NEARLY_REPLAYED_MESSAGES : ahead == 0 && directors.expectsDirector();
        if (access.place().waits() || endsSoon && young && !last && !closing) {
            return true;
        }
        while (hasTurn && messages.waitingBytes() > 0 && queue.hasRoom(closing)) {
            append(messages, queue);
        }
        if (messages.waitingBytes() == 0) {
            endTurn();
        } else if (!queue.equals(awaited)) {
            endTurn();
            awaited = queue;
            queue.awaitTurn(source, this);
        }
        return true;
    }

    /// Spools all that waits, even beyond the spool's size, as it would be lost otherwise.
    ///
    /// @return how many messages are lost, as the disk fails
    long rescue(MessageQueue messages) {
        endTurn();
        while (messages.waitingBytes() > 0 && queue().isWritable()) {
            append(messages, queue());
        }
        long lost = messages.discard();
        queue().countDropped(lost);
        return lost;
    }

    private void append(MessageQueue messages, SpoolQueue queue) {
        var spilled = messages.spill();
        var ticker = access.ticker();
        long arrivalMillis =
                ticker.epochMillis() - TimeUnit.NANOSECONDS.toMillis(ticker.nanos() - spilled.arrivalNanos());
        var kind = spilled.countsOctets() ? Kind.OCTET_COUNTED : Kind.LINES;
        var payload = spilled.bytes().nioBuffer().slice();
        var batch =
                new SpoolBatch(access.origin(), kind, arrivalMillis, spilled.sentBefore(), spilled.messages(), payload);
        queue.append(batch, List.of(), spilled.bytes()::release);
    }

    private void endTurn() {
        if (awaited != null) {
            awaited.endTurn(source, this);
            awaited = null;
        }
    }

    private SpoolQueue queue() {
        return access.queues().of(directors);
    }
}
