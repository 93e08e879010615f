package dev.usher.gateway.data.relay.http;

import dev.usher.gateway.core.exchange.RejectionCause;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.Objects;
import java.util.concurrent.TimeUnit;

/// Passes what an HTTP/1.1 client sends to its handler, and keeps what that cannot take yet. *Confined to one event
/// loop.*
final class Http1Input {
    /// Refusals are answered at once, so one read could bring thousands. After so many, other connections get a turn.
    private static final int REQUESTS_PER_TURN = 16;

    private static final long PAUSE_MILLIS = 10;

    private final Http1DownstreamHandler connection;
    private final PendingInput pending = new PendingInput();
    private final UnfinishedInputBudget.Share share;
    private boolean processing;
    private int requestsInTurn;
    private boolean pausing;

    Http1Input(Http1DownstreamHandler connection, UnfinishedInputBudget budget) {
        this.connection = connection;
        this.share = budget.new Share();
    }

    /// The caller still releases `in`.
    void onRead(ByteBuf in) {
        if (pending.isEmpty()) {
            process(in);
            if (in.isReadable() && connection.state().buffersInput()) {
                pending.hold(in, connection.channel());
                checkBudget();
            }
        } else {
            pending.append(in, connection.channel());
            processPending();
        }
    }

    void processPending() {
        var bytes = pending.bytes();
        if (bytes == null || processing) {
            return;
        }
        process(bytes);
        if (!bytes.isReadable() || !connection.state().buffersInput()) {
            pending.release();
        }
        checkBudget();
        // These bytes were read earlier, so channelReadComplete will not flush them.
        connection.flushToDirector();
    }

    private void process(ByteBuf in) {
        if (processing) {
            return;
        }
        processing = true;
        requestsInTurn = 0;
        try {
            boolean more = true;
            while (more && in.isReadable()) {
                more = connection.processSome(in);
            }
        } finally {
            processing = false;
        }
    }

    private void checkBudget() {
        if (!share.tryResize(connection.state() == DownstreamState.HEAD ? pending.capacity() : 0)) {
            connection.rejectIncomplete(RejectionCause.OVERLOADED, UnfinishedInputBudget.EXHAUSTED);
        }
    }

    /// Whether the next request may be read now. If not, the handler is asked to resume after a pause.
    boolean tryStartRequest() {
        if (!pausing && ++requestsInTurn > REQUESTS_PER_TURN) {
            pausing = true;
            connection.channel().eventLoop().schedule(this::endPause, PAUSE_MILLIS, TimeUnit.MILLISECONDS);
        }
        return !pausing;
    }

    private void endPause() {
        pausing = false;
        if (connection.state() == DownstreamState.HEAD) {
            connection.resumeReading();
        }
    }

    boolean isPausing() {
        return pausing;
    }

    /// Whether the handler is being given bytes, further up the stack.
    boolean isProcessing() {
        return processing;
    }

    boolean isEmpty() {
        return pending.isEmpty();
    }

    ByteBuf unprocessed() {
        return Objects.requireNonNullElse(pending.bytes(), Unpooled.EMPTY_BUFFER);
    }

    int pendingBytes() {
        return pending.readableBytes();
    }

    void release() {
        pending.release();
        share.release();
    }
}
