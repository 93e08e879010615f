package dev.usher.gateway.data.pipeline.syslog;

import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.core.status.BlockedReplay;
import dev.usher.gateway.data.delivery.replay.Replay;
import dev.usher.gateway.data.delivery.replay.Replays;
import dev.usher.gateway.data.delivery.replay.SpoolReader;
import dev.usher.gateway.data.delivery.spool.Spool;
import dev.usher.gateway.data.delivery.spool.SpoolOrigin;
import dev.usher.gateway.data.delivery.spool.SpoolQueue;
import dev.usher.gateway.data.director.DirectorRuntimeState;
import dev.usher.gateway.data.listener.ListenerContext;
import dev.usher.gateway.data.loop.EventLoopState;
import dev.usher.gateway.data.loop.RelayGroup;
import dev.usher.gateway.data.observability.DecisionRecord;
import dev.usher.gateway.data.relay.socket.ReadBatching;
import dev.usher.gateway.data.relay.syslog.SyslogUpstream;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Runs the [Replays] of a listener's spool on one event loop, and passes that loop's events on to them.
/// *Confined to that event loop.*
public final class SpoolReplays implements RelayGroup, Replays.Environment {
    private final ListenerContext listener;
    private final Replays replays;
    private final EventLoopState state;
    private final Function<SpoolReader, Replay> factory;

    private SpoolReplays(
            ListenerContext listener, Spool spool, EventLoopState state, Function<SpoolReader, Replay> factory) {
        this.listener = listener;
        this.replays = new Replays(spool, this);
        this.state = state;
        this.factory = factory;
    }

    /// Starts replaying the listener's spool on the event loop of `state`.
    ///
    /// @return null if the listener has no spool
    public static @Nullable SpoolReplays start(
            ListenerContext listener, EventLoopState state, Function<SpoolReader, Replay> factory) {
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
        replays.runPeriodicTasks();
    }

    @Override
    public void reauthorise() {
        replays.check();
    }

    @Override
    public Replay newReplay(SpoolQueue queue, Executor eventLoop) {
        var router = new SpoolRouter(listener, state, queue.id.target());
        return factory.apply(new SpoolReader(
                Objects.requireNonNull(listener.spool),
                queue,
                eventLoop,
                SyslogUpstream.receiptOf(listener.settings().protocol()),
                router::route));
    }

    @Override
    public @Nullable BlockedReplay explain(SpoolQueue queue, SpoolOrigin origin) {
        return new SpoolRouter(listener, state, queue.id.target()).explain(origin);
    }

    @Override
    public void execute(Runnable task) {
        state.eventLoop.execute(() -> {
            // A replay waits for each chunk from the disk, and should not also wait for the pauses that
            // batch reads.
            ReadBatching.ofThisThread().suspend();
            task.run();
        });
    }

    @Override
    public void onInternalError(Throwable error) {
        listener.meters.rejected(state.process.reportInternalError(error));
    }

    @Override
    public int cut(DirectorRuntimeState director, RejectionCause cause) {
        replays.cut(director, cause);
        return 0;
    }

    @Override
    public void finish() {
        replays.finish();
    }

    @Override
    public int cutAll(RejectionCause cause) {
        replays.close();
        return 0;
    }

    @Override
    public int inFlight() {
        return replays.inFlight();
    }

    @Override
    public Stream<DecisionRecord> liveRecords() {
        return Stream.empty();
    }

    @Override
    public boolean hasEnded() {
        return replays.hasEnded();
    }
}
