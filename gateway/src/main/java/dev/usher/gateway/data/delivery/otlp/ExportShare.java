package dev.usher.gateway.data.delivery.otlp;

import com.nimbusds.oauth2.sdk.id.State;
import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.data.delivery.queue.MessageBatch;
import dev.usher.gateway.data.delivery.queue.MessageQueue;
import dev.usher.gateway.data.delivery.queue.Transfer;
import dev.usher.gateway.data.director.EndpointHealth;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/// The batches of one backlog in one [LogExport]. A backlog has one share at a time, which keeps its order. *Confined
/// to one event loop,* but for [#wakeLater].
final class ExportShare implements Transfer {
    /// An answer that takes less is no stall.
    private static final long PROMPT_NANOS = Duration.ofSeconds(1).toNanos();

    final MessageQueue queue;
    final ExportCallbacks callbacks;
    final Executor eventLoop;

    /// How many of its batches are neither accepted nor given up.
    int openBatches;

    private final ExportLanes.Key key;
    private final ExportLanes lanes;
    private final Runnable wake;
    private final long begunNanos;
    private @Nullable LogExport export;
    private State state = State.UNDER_WAY;
    private String reason = "";
    private boolean left;

    ExportShare(
            EndpointHealth endpoint, MessageQueue queue, ExportLanes lanes, ExportCallbacks callbacks, Runnable wake) {
        this.queue = queue;
        this.callbacks = callbacks;
        this.eventLoop = callbacks.eventLoop();
        this.wake = wake;
        this.key = new ExportLanes.Key(endpoint, queue.accounting.listener(), queue.accounting.replays());
        this.lanes = lanes;
        this.begunNanos = callbacks.nowNanos();
    }

    @Override
    public EndpointHealth endpoint() {
        return key.endpoint();
    }

    @Override
    public State state() {
        return state;
    }

    /// The request has counted for its Director already.
    @Override
    public Failure failure() {
        return new Failure(RejectionCause.OVERLOADED, reason, Blame.NONE);
    }

    @Override
    public boolean offer(MessageBatch batch, boolean risky) {
        if (export == null) {
            export = lanes.join(key, this, batch);
            return export != null;
        }
        return isOpen() && export.group.add(this, batch) != null;
    }

    @Override
    public void wish(Wish wish) {
        if (wish == Wish.SOON || wish == Wish.AT_ONCE) {
            urge();
        }
    }

    @Override
    public void urge() {
        if (export != null) {
            export.startSoon();
        }
    }

    @Override
    public void check(long nowNanos) {
        if (isOpen()) {
            queue.accounting.onAwaitingAnswer(endpoint().director(), stalledNanos());
        }
    }

    @Override
    public void endIfUnanswered(boolean urgent) {}

    @Override
    public long openNanos() {
        return callbacks.nowNanos() - begunNanos;
    }

    @Override
    public long stalledNanos() {
        long nanos = export == null ? lanes.stalledNanos(key, callbacks.nowNanos()) : export.stalledNanos();
        return nanos < PROMPT_NANOS ? 0 : nanos;
    }

    @Override
    public long unsentNanos() {
        return export == null ? 0 : export.unsentNanos();
    }

    @Override
    public void leave() {
        boolean open = isOpen();
        left = true;
        if (export == null) {
            lanes.stopWaiting(key, this);
        } else if (open) {
            export.onLeft(this);
        }
    }

    /// Whether the export may still touch its batches.
    boolean isOpen() {
        return !left && state == State.UNDER_WAY;
    }

    /// @param failure null if it has no open batch
    void end(@Nullable String failure) {
        state = failure == null ? State.CONFIRMED : State.FAILED;
        reason = Objects.requireNonNullElse(failure, "");
        wakeLater();
    }

    void wakeLater() {
        eventLoop.execute(() -> {
            if (!left) {
                wake.run();
            }
        });
    }
}
