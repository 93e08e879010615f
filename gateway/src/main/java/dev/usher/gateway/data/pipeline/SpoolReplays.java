package dev.usher.gateway.data.pipeline;

import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.data.decision.DecisionRecord;
import dev.usher.gateway.data.listener.ListenerContext;
import dev.usher.gateway.data.loop.EventLoopState;
import dev.usher.gateway.data.loop.RelayGroup;
import dev.usher.gateway.data.relay.device.QueueReplay;
import dev.usher.gateway.data.relay.device.SpoolReader;
import dev.usher.gateway.data.spool.Spool;
import dev.usher.gateway.data.spool.SpoolQueue;
import dev.usher.gateway.data.state.DirectorRuntimeState;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Replays those queues of a listener's spool that no other event loop does. When the listener or the gateway ends, it
/// finishes what it has read, and leaves the rest to their successor. *Confined to one event loop.*
final class SpoolReplays implements RelayGroup {
    private final ListenerContext listener;
    private final Spool spool;
    private final EventLoopState state;
    private final Function<SpoolReader, QueueReplay> factory;
    private final Map<SpoolQueue, Running> running = new HashMap<>();
    private boolean finishing;

    private record Running(SpoolReader reader, QueueReplay replay) {}

    private SpoolReplays(
            ListenerContext listener, Spool spool, EventLoopState state, Function<SpoolReader, QueueReplay> factory) {
        this.listener = listener;
        this.spool = spool;
        this.state = state;
        this.factory = factory;
    }

    /// @return null if the listener has no spool
    static @Nullable SpoolReplays start(
            ListenerContext listener, EventLoopState state, Function<SpoolReader, QueueReplay> factory) {
        if (listener.spool == null) {
            return null;
        }
        var replays = new SpoolReplays(listener, listener.spool, state, factory);
        state.register(replays);
        return replays;
    }

    @Override
    public void runPeriodicTasks(long nowNanos) {
        if (listener.isPastDeadline(nowNanos)) {
            cutAll(RejectionCause.LISTENER_CHANGED);
        } else if (listener.isClosed()) {
            finish();
        }
        for (var queue : spool.queues()) {
            if (!finishing && queue.undeliveredMessages() > 0 && queue.replayPermit.tryAcquire()) {
                Executor eventLoop = task -> state.eventLoop.execute(() -> guard(queue, task));
                var reader = new SpoolReader(queue, eventLoop, new SpoolRouter(listener, state, queue.name)::route);
                running.put(queue, new Running(reader, factory.apply(reader)));
            }
        }
        reauthorise();
    }

    @Override
    public void reauthorise() {
        Map.copyOf(running)
                .forEach((queue, each) -> guard(queue, () -> {
                    boolean idle = each.replay.isIdle() && each.reader.isIdle();
                    if (finishing ? idle || each.reader.isBlocked() : idle && queue.undeliveredMessages() == 0) {
                        end(queue);
                    } else {
                        each.replay.check();
                    }
                }));
    }

    /// After an error the next periodic run begins at the last confirmed batch.
    private void guard(SpoolQueue queue, Runnable task) {
        try {
            task.run();
        } catch (RuntimeException | OutOfMemoryError error) {
            listener.meters.rejected(state.condition.reportInternalError(error));
            end(queue);
        }
    }

    private void end(SpoolQueue queue) {
        var ended = running.remove(queue);
        if (ended != null) {
            ended.reader.stop();
            ended.replay.close();
            queue.replayPermit.release();
        }
    }

    @Override
    public int cut(DirectorRuntimeState director, RejectionCause cause) {
        running.values().forEach(each -> each.replay.cut(director, cause));
        return 0;
    }

    @Override
    public void finish() {
        finishing = true;
        running.values().forEach(each -> each.reader.stop());
    }

    @Override
    public int cutAll(RejectionCause cause) {
        finishing = true;
        List.copyOf(running.keySet()).forEach(this::end);
        return 0;
    }

    @Override
    public int inFlight() {
        return finishing ? running.size() : 0;
    }

    @Override
    public Stream<DecisionRecord> liveRecords() {
        return Stream.empty();
    }

    @Override
    public boolean hasEnded() {
        return finishing && running.isEmpty();
    }
}
