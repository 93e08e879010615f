package dev.usher.gateway.data.pipeline;

import dev.usher.foundation.log.LogThrottle;
import dev.usher.foundation.time.Timers;
import dev.usher.gateway.core.config.listener.ListenerSettings;
import dev.usher.gateway.core.config.listener.TcpListenerSettings;
import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.core.explain.ExchangeExplainer;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.model.ListenerName;
import dev.usher.gateway.core.status.TokenUsageProvider;
import dev.usher.gateway.core.status.TrafficLedger;
import dev.usher.gateway.data.explain.DecisionHistory;
import dev.usher.gateway.data.ingress.ProcessFiles;
import dev.usher.gateway.data.limit.OverloadGuard;
import dev.usher.gateway.data.relay.tcp.UrgentByte;
import dev.usher.gateway.data.state.DirectorRuntimeState;
import dev.usher.gateway.data.tls.ReloadableCertificates;
import io.netty.channel.EventLoop;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.security.SecureRandom;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;

/// The data plane of one gateway: binds listeners, counts and cuts exchanges.
///
/// Holds the states of all event loops, and the shutdown flag, memory monitor and error log that they
/// share. *Thread-safe:* the map never changes, and each state is used on its own event loop only.
public final class DataPlane {

    private static final Logger LOG = System.getLogger(DataPlane.class.getName());

    private final DataPlaneDependencies shared;
    private final NettyResources netty;
    private final BufferMemoryMonitor memory;
    private final LogThrottle internalErrors;
    private final IdentityHashMap<EventLoop, EventLoopState> states = new IdentityHashMap<>();
    final ReconnectTargets reconnectTargets = new ReconnectTargets();
    final OverloadGuard overload;
    final OpenFileBudget openFiles;

    /// The last exchanges that ended with a cause; kept apart, so that the many others do not displace them.
    final DecisionHistory refusals;

    /// Those that listen now.
    final Map<ListenerName, ListenerContext> listeners = new ConcurrentHashMap<>();

    private final StreamRebalancer rebalancer;
    private final TrafficHistoryRecorder trafficRecorder;
    private volatile boolean shuttingDown;

    public DataPlane(DataPlaneDependencies shared, NettyResources netty) {
        this.shared = shared;
        this.netty = netty;
        this.memory = new BufferMemoryMonitor(netty.bufferBytes(), shared.ticker());
        var options = shared.options();
        this.overload = new OverloadGuard(options.loadShedding(), options.heapExceedsPercent(), new SecureRandom());
        this.refusals = new DecisionHistory(options.explainHistory());
        this.internalErrors = new LogThrottle(shared.ticker());
        this.rebalancer = new StreamRebalancer(this, shared, reconnectTargets);
        this.trafficRecorder = new TrafficHistoryRecorder(
                shared.snapshots(),
                shared.directorStates(),
                shared.ticker(),
                () -> collect(EventLoopState::sampleTraffic, TrafficSample::merge));
        var eventLoops = StreamSupport.stream(netty.eventLoops().spliterator(), false)
                .map(EventLoop.class::cast)
                .toList();
        this.openFiles = new OpenFileBudget(shared, eventLoops.size());
        for (var eventLoop : eventLoops) {
            states.put(eventLoop, new EventLoopState(shared, netty, this, eventLoop, eventLoops.size()));
        }
    }

    /// Starts what watches for overload and cleans up the rate limits. Both may take a while, so `timers` must not be
    /// those of an event loop.
    public void startLimits(Timers timers) {
        timers.every(OverloadGuard.CHECK_INTERVAL, () -> {
            overload.check();
            ProcessFiles.refreshLimit();
            long nowNanos = shared.ticker().nanos();
            listeners.values().forEach(listener -> listener.setup().rates().removeUnused(nowNanos));
        });
    }

    /// Logs a warning if the limits of the listeners that were started do not fit into the limit of open files.
    public void warnIfOpenFilesAreTooFew() {
        openFiles.warnIfExceededBy(listeners.values());
    }

    public boolean isSheddingLoad() {
        return overload.isShedding() || memory.scarce();
    }

    /// Binds a listener, which accepts nothing before [BoundListener#start]. Blocks; not for an event loop.
    ///
    /// @param certificates null for a listener without TLS
    /// @param predecessor has the same address, and passes its socket on; null to bind one
    /// @throws IOException when the address cannot be bound
    public BoundListener bind(
            ListenerSettings settings,
            @Nullable ReloadableCertificates certificates,
            @Nullable BoundListener predecessor)
            throws IOException {
        var listener = new ListenerContext(settings, certificates, this, shared);
        if (settings.protocol() instanceof TcpListenerSettings tcp) {
            // Makes the listener's metrics exist before its first connection.
            listener.meters.messages();
            if (tcp.syslog() != null) {
                UrgentByte.prepare();
            } else if (certificates == null) {
                for (var state : states.values()) {
                    state.openSplicer();
                }
            }
        }
        return new BoundListener(listener, netty, predecessor);
    }

    public ExchangeExplainer explainer() {
        return new DataPlaneExplainer(this, shared);
    }

    /// What is missing for `source_address: transparent`; null if it works here. Blocks.
    public @Nullable String transparentSourceProblem() {
        return TransparentSocketCheck.problem(netty);
    }

    /// Cuts the exchanges in flight with `director`.
    ///
    /// @return how many were cut
    public CompletableFuture<Integer> cut(DirectorRuntimeState director, RejectionCause cause) {
        return collect(state -> state.cut(director, cause), Integer::sum);
    }

    /// What happened to the exchanges of `cluster` since the previous call, or since it was added. Waits for no event
    /// loop.
    public TrafficLedger takeTrafficLedger(ClusterName cluster) {
        return states.values().stream()
                .map(state -> state.takeTrafficLedger(cluster))
                .reduce(TrafficLedger.EMPTY, TrafficLedger::plus);
    }

    public TrafficHistoryRecorder trafficRecorder() {
        return trafficRecorder;
    }

    public StreamRebalancer rebalancer() {
        return rebalancer;
    }

    public TokenUsageProvider tokenUsage() {
        return new TokenUsageCollector(this);
    }

    /// Closes the connections to `director` that no exchange uses, and its WebSockets, which would not end by
    /// themselves.
    public void closeIdleUpstream(DirectorRuntimeState director) {
        states.values().forEach(state -> state.eventLoop.execute(() -> state.closeIdle(director)));
    }

    /// From now on every connection is closed after its current response. New connections are accepted
    /// until the listeners are closed.
    public void beginShutdown() {
        shuttingDown = true;
    }

    /// Closes downstream connections that have no request in flight, WebSockets, and those of syslog.
    public void closeIdleDownstream() {
        states.values().forEach(state -> state.eventLoop.execute(state::closeDownstream));
    }

    /// Number of exchanges in flight.
    public CompletableFuture<Integer> inFlight() {
        return collect(EventLoopState::inFlight, Integer::sum);
    }

    /// Number of open downstream connections.
    public CompletableFuture<Integer> downstreamConnections() {
        return collect(state -> state.httpState.connections(), Integer::sum);
    }

    /// Number of HTTP connections that have not sent a request yet.
    public CompletableFuture<Integer> connectionsAwaitingFirstRequest() {
        return collect(state -> state.httpState.connectionsAwaitingFirstRequest(), Integer::sum);
    }

    /// Cuts all exchanges in flight.
    ///
    /// @return how many were cut
    public CompletableFuture<Integer> cutAll() {
        return collect(state -> state.cutAll(RejectionCause.SHUTTING_DOWN), Integer::sum);
    }

    /// Reads the state of each event loop after it has applied the current snapshot, and so has cut all
    /// exchanges that are no longer allowed.
    <T> CompletableFuture<T> collect(Function<EventLoopState, T> read, BinaryOperator<T> combiner) {
        return states.values().stream()
                .map(state -> collect(state, read))
                .reduce((one, other) -> one.thenCombine(other, combiner))
                .orElseThrow();
    }

    static <T> CompletableFuture<T> collect(EventLoopState state, Function<EventLoopState, T> read) {
        try {
            // The second task is queued behind the reauthorisation that a new snapshot schedules.
            return CompletableFuture.runAsync(state::currentSnapshot, state.eventLoop)
                    .thenApplyAsync(_ -> read.apply(state), state.eventLoop);
        } catch (RejectedExecutionException closed) {
            return CompletableFuture.failedFuture(closed);
        }
    }

    List<EventLoopState> states() {
        return List.copyOf(states.values());
    }

    EventLoopState stateOf(EventLoop eventLoop) {
        var state = states.get(eventLoop);
        if (state == null) {
            throw new IllegalStateException("event loop: " + eventLoop + " (expected: one of the data plane)");
        }
        return state;
    }

    BufferMemoryMonitor memory() {
        return memory;
    }

    boolean shuttingDown() {
        return shuttingDown;
    }

    /// Logs an error of the gateway itself, at most one a second.
    ///
    /// @return the cause with which the exchange or connection ends
    RejectionCause reportInternalError(Throwable error) {
        if (error instanceof OutOfMemoryError) {
            memory.onAllocationFailure();
            internalErrors.log(suppressed -> LOG.log(
                    Level.ERROR,
                    "out of buffer memory; new requests are rejected for about a second: {0}{1}",
                    error.getMessage(),
                    suppressed));
            return RejectionCause.OVERLOADED;
        }
        internalErrors.log(suppressed -> LOG.log(Level.ERROR, "internal error on a connection" + suppressed, error));
        return RejectionCause.INTERNAL_ERROR;
    }
}
