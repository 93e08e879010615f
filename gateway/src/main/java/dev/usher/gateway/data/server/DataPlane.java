package dev.usher.gateway.data.server;

import dev.usher.foundation.time.Timers;
import dev.usher.gateway.core.config.listener.ListenerSettings;
import dev.usher.gateway.core.config.listener.TcpListenerSettings;
import dev.usher.gateway.core.config.listener.UdpListenerSettings;
import dev.usher.gateway.core.exchange.JwtVerifier;
import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.core.explain.ExchangeExplainer;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.model.ListenerName;
import dev.usher.gateway.core.status.ListenerStatus;
import dev.usher.gateway.core.status.SpoolBacklog;
import dev.usher.gateway.core.status.TokenUsageProvider;
import dev.usher.gateway.core.status.TrafficLedger;
import dev.usher.gateway.core.verdict.Finding;
import dev.usher.gateway.data.access.ConnectionAdmission;
import dev.usher.gateway.data.access.OpenFileBudget;
import dev.usher.gateway.data.count.TrafficSample;
import dev.usher.gateway.data.delivery.spool.BacklogForecast;
import dev.usher.gateway.data.delivery.spool.Spool;
import dev.usher.gateway.data.delivery.spool.Spools;
import dev.usher.gateway.data.director.DirectorOutage;
import dev.usher.gateway.data.director.DirectorRuntimeState;
import dev.usher.gateway.data.explain.DataPlaneExplainer;
import dev.usher.gateway.data.listener.ListenerContext;
import dev.usher.gateway.data.loop.EventLoopState;
import dev.usher.gateway.data.loop.EventLoops;
import dev.usher.gateway.data.loop.ProcessState;
import dev.usher.gateway.data.loop.TokenUsageCollector;
import dev.usher.gateway.data.net.ProcessFiles;
import dev.usher.gateway.data.observability.DecisionHistory;
import dev.usher.gateway.data.observability.DirectorMetrics;
import dev.usher.gateway.data.observability.MetricRegistry;
import dev.usher.gateway.data.pipeline.http.HttpPipeline;
import dev.usher.gateway.data.pipeline.tcp.TcpPipeline;
import dev.usher.gateway.data.policy.OverloadGuard;
import dev.usher.gateway.data.rebalance.StreamRebalancer;
import dev.usher.gateway.data.sampling.OverviewRecorder;
import dev.usher.gateway.data.sampling.TrafficHistoryRecorder;
import dev.usher.gateway.data.sampling.TrafficSampler;
import dev.usher.gateway.data.shared.DataPlaneDependencies;
import dev.usher.gateway.data.shared.NettyResources;
import dev.usher.gateway.data.tls.ReloadableCertificates;
import dev.usher.gateway.data.upstream.ExportSizeWarning;
import java.io.IOException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/// The data plane of one gateway: binds listeners, counts and cuts exchanges.
///
/// It builds the data plane's parts, and none of them refers back to it. *Thread-safe.*
public final class DataPlane {
    private static final Duration ORPHAN_CHECK_INTERVAL = Duration.ofSeconds(10);

    private final DataPlaneDependencies shared;
    private final NettyResources netty;
    private final ProcessState process;
    private final EventLoops loops;
    private final OpenFileBudget openFiles;
    private final ConnectionAdmission admission;
    private final HttpPipeline http;
    private final TcpPipeline tcp;

    /// The records of the last exchanges that ended with a rejection cause. They are kept apart, so that the
    /// many other exchanges do not displace them.
    private final DecisionHistory refusals;

    /// The listeners that listen now, by name.
    private final Map<ListenerName, ListenerContext> listeners = new ConcurrentHashMap<>();

    private final Spools spools;
    private final BacklogForecast forecast;
    private final OverviewRecorder overview;
    private final StreamRebalancer rebalancer;
    private final TrafficHistoryRecorder trafficRecorder;

    /// Builds the parts of the data plane and registers their metrics. No listener is bound yet.
    ///
    /// @param loops the event loops of the deployed ingress verticles
    public DataPlane(EventLoops loops) {
        this.loops = loops;
        this.shared = loops.shared.dependencies;
        this.netty = loops.shared.netty;
        this.process = loops.shared.process;
        this.openFiles = new OpenFileBudget(shared, loops.states().size());
        this.admission = new ConnectionAdmission(process, openFiles);
        this.http = new HttpPipeline(admission, loops, shared);
        this.tcp = new TcpPipeline(admission, loops, shared.ticker());
        this.refusals = new DecisionHistory(shared.options().explainHistory());
        this.spools = new Spools(
                shared.options().spoolOwner(), shared.ticker(), new SecureRandom(), spool -> listenerOf(spool) != null);
        this.forecast = new BacklogForecast(spools::statuses, shared.ticker());
        this.overview = new OverviewRecorder(shared, loops, listeners, forecast::backlogs, process);
        this.rebalancer = new StreamRebalancer(loops, process, shared, loops.shared.reconnectTargets);
        this.trafficRecorder = new TrafficHistoryRecorder(shared.snapshots(), shared.directorStates(), shared.ticker());
        publishMetrics(shared.metrics());
    }

    private void publishMetrics(MetricRegistry metrics) {
        metrics.add(shared.meters());
        metrics.add(new DirectorMetrics(shared.snapshots(), shared.directorStates(), shared.directorStatuses()));
        metrics.add(shared.fallbackSwitches());
        metrics.add(spools);
        metrics.add(rebalancer);
        metrics.add(process.tenants);
        metrics.add(process.fairShares);
        metrics.bind(process);
        metrics.bind(shared.accessLog());
        var tracer = shared.options().tracer();
        if (tracer != null) {
            metrics.bind(tracer);
        }
    }

    /// Returns the shortest time, in nanoseconds, in which any UDP socket got half a receive buffer of
    /// datagrams since the last call, but at most the time for which a buffer holds an assumed burst. Returns
    /// `Long.MAX_VALUE` if no UDP listener has ever got a datagram.
    public long takeShortestFillNanos() {
        long shortest = Long.MAX_VALUE;
        for (var listener : listeners.values()) {
            var udp = listener.meters.datagrams;
            if (udp != null) {
                shortest = Math.min(shortest, udp.receiveBufferFill.takeShortestNanos());
            }
        }
        return shortest;
    }

    /// Starts the periodic tasks that watch for overload, sample the spools' backlogs, look for orphaned
    /// spools, and clean up rate limits and fair shares. They may take a while, so `timers` must not be those
    /// of an event loop.
    public void startLimits(Timers timers) {
        timers.every(BacklogForecast.SAMPLE_INTERVAL, forecast::sample);
        timers.every(ORPHAN_CHECK_INTERVAL, () -> {
            if (spools.mayHaveOrphans()) {
                spools.findOrphans();
            }
        });
        timers.every(OverloadGuard.CHECK_INTERVAL, () -> {
            process.overload.check();
            process.fairShares.removeEnded();
            ProcessFiles.refreshLimit();
            long nowNanos = shared.ticker().nanos();
            listeners.values().forEach(listener -> listener.rates().removeUnused(nowNanos));
        });
    }

    /// Returns the findings that name the tenants which are held back.
    public List<Finding> fairShareFindings() {
        return process.fairShares.findings();
    }

    /// Logs a warning if the limits of the listeners that were started do not fit into the limit of open files.
    ///
    /// @param written those listeners as the operator wrote them, before their session limits were lowered
    public void warnIfOpenFilesAreTooFew(List<ListenerSettings> written) {
        openFiles.warnIfExceededBy(listeners.values(), written);
    }

    /// Returns the warnings that [#warnIfOpenFilesAreTooFew] would log if the listeners were `next`.
    public List<String> openFileWarnings(List<ListenerSettings> next, List<ListenerSettings> written) {
        return openFiles.warningsOf(next, written);
    }

    public ExportSizeWarning newExportSizeWarning() {
        return new ExportSizeWarning(process.memory);
    }

    /// Sets whether the starting gateway still waits for its first DNS look-ups of Directors. Meanwhile, a
    /// cluster without Directors does not turn to its fallback.
    public void setDiscovering(boolean waits) {
        process.setDiscovering(waits);
    }

    /// Sets the verifier that checks senders' JWTs. It must be called before a snapshot has a JWT issuer.
    public void verifyJwtsWith(JwtVerifier verifier) {
        process.setJwtVerifier(verifier);
    }

    public boolean isSheddingLoad() {
        return process.overloadReason() != null;
    }

    /// Binds a listener, which accepts nothing before [BoundListener#start]. Blocks, so do not call it on an
    /// event loop.
    ///
    /// @param certificates the listener's certificates; null for a listener without TLS
    /// @param predecessor the listener with the same address whose socket is taken over; null to bind a new
    ///     socket
    /// @throws IOException when the address cannot be bound, or the spool belongs to another gateway
    public BoundListener bind(
            ListenerSettings settings,
            @Nullable ReloadableCertificates certificates,
            @Nullable BoundListener predecessor)
            throws IOException {
        var meters = shared.meters().listener(settings.name());
        var spool = spools.open(settings);
        if (spool != null) {
            spool.reportTo(meters.messages());
        }
        var listener = new ListenerContext(settings, certificates, shared, refusals, listeners, spool);
        if (settings.protocol() instanceof TcpListenerSettings) {
            tcp.prepare(listener);

        } else if (listener.isHttp() && certificates == null) {
            loops.openSplicers();
        }
        return new BoundListener(listener, loops, () -> bindSocket(listener), predecessor);
    }

    private ListenerSocket bindSocket(ListenerContext listener) throws IOException {
        return listener.settings().protocol() instanceof UdpListenerSettings
                ? UdpListenerSocket.bind(listener, new UdpListenerSocket.Resources(netty, loops.states(), openFiles))
                : TcpListenerSocket.bind(listener, netty, loops, http, tcp);
    }

    /// The listeners that listen now, sorted by name.
    public List<ListenerStatus> listenerStatuses() {
        var snapshot = shared.snapshots().current();
        return listeners.values().stream()
                .sorted(Comparator.comparing(listener -> listener.name.value()))
                .map(listener -> ListenerStatusReader.read(listener, snapshot))
                .toList();
    }

    /// Returns the listener that uses `spool` now, or null if none does.
    private @Nullable ListenerContext listenerOf(Spool spool) {
        var listener = listeners.get(spool.folder.listener());
        return listener != null && spool.equals(listener.spool) ? listener : null;
    }

    public List<SpoolBacklog> spoolBacklogs() {
        return forecast.backlogs();
    }

    public Spools spools() {
        return spools;
    }

    public ExchangeExplainer explainer() {
        return new DataPlaneExplainer(listeners, loops, admission, refusals, shared.snapshots());
    }

    /// What is missing for `source_address: transparent`; null if it works here. Blocks.
    public @Nullable String transparentSourceProblem() {
        return TransparentSocketCheck.problem(netty);
    }

    /// Cuts the exchanges in flight with `director`.
    ///
    /// @return how many were cut
    public CompletableFuture<Integer> cut(DirectorRuntimeState director, RejectionCause cause) {
        return loops.collect(state -> state.cut(director, cause), Integer::sum);
    }

    /// Handles a Director that health checks find down. If it is silent or unreachable, its exchanges are cut,
    /// except for WebSockets and TCP connections without framing, which are drained.
    /// If it only fails its checks, it may still answer Agents' requests, so only syslog and datagrams are
    /// taken away at once, and its streams are drained.
    public void onDown(DirectorRuntimeState director, DirectorOutage outage) {
        if (outage == DirectorOutage.FAILED_CHECKS) {
            loops.states().forEach(state -> state.tasks.execute(() -> state.onFailedChecks(director)));
        } else {
            var _ = cut(director, outage.cause);
        }
    }

    /// What happened to the exchanges of `cluster` since the previous call, or since it was added. Waits for no
    /// event loop.
    public TrafficLedger takeTrafficLedger(ClusterName cluster) {
        return loops.states().stream()
                .map(state -> state.clusters.takeTrafficLedger(cluster))
                .reduce(TrafficLedger.EMPTY, TrafficLedger::plus);
    }

    /// Starts the periodic sampling of the event loops, which feeds the overview and the traffic history.
    ///
    /// @param timers the timers that run the sampling; they must not be those of an event loop
    public void startSampler(Timers timers) {
        new TrafficSampler(this::collect, overview::endStepAndLog, trafficRecorder, shared.ticker(), timers).start();
    }

    private CompletableFuture<TrafficSample> collect(boolean tallies, boolean sample) {
        return loops.collect(
                state -> {
                    if (tallies) {
                        state.handOverTallies();
                    }
                    return sample ? state.clusters.sampleTraffic() : new TrafficSample();
                },
                TrafficSample::merge);
    }

    CompletableFuture<TrafficSample> sampleTraffic() {
        return collect(false, true);
    }

    public EventLoops eventLoops() {
        return loops;
    }

    public TrafficHistoryRecorder trafficRecorder() {
        return trafficRecorder;
    }

    public OverviewRecorder overview() {
        return overview;
    }

    public StreamRebalancer rebalancer() {
        return rebalancer;
    }

    public TokenUsageProvider tokenUsage() {
        return new TokenUsageCollector(loops);
    }

    /// Closes the connections to `director` that no exchange uses, and its WebSockets, which would not end by
    /// themselves.
    public void closeIdleUpstream(DirectorRuntimeState director) {
        loops.execute(state -> state.closeIdle(director));
    }

    /// Begins the shutdown, in which connections are closed after their responses: the first ones from now on,
    /// and all once `spread` has passed. New connections are accepted until the listeners are closed.
    public void beginShutdown(Duration spread) {
        process.beginShutdown(spread);
    }

    /// Updates whether the gateway is isolated. Once it has been isolated for `delay`, it asks its senders to
    /// reconnect, so that they reach another gateway, and keeps listening. Call it every second.
    public void updateIsolation(boolean isolated, Duration delay) {
        if (process.isolation.update(isolated, delay, shared.ticker().nanos())) {
            loops.execute(EventLoopState::sendSendersAway);
        }
    }

    /// Tells the relays that [#cutAll] follows after `time`.
    public void announceCut(Duration time) {
        process.setStopDeadline(shared.ticker().nanos() + time.toNanos());
    }

    /// Closes the connections of senders as soon as nothing is lost by that: HTTP connections that are not
    /// busy, WebSockets, and syslog connections.
    public void closeIdleDownstream() {
        loops.execute(EventLoopState::closeDownstream);
    }

    /// Returns the number of things in flight that a shutdown waits for: exchanges, HTTP connections that await a
    /// last request, TCP connections, UDP sessions, replays of spools, and queues of copies that are not empty.
    public CompletableFuture<Integer> inFlight() {
        return loops.collect(EventLoopState::inFlight, Integer::sum);
    }

    /// Returns the number of open HTTP connections of clients.
    public CompletableFuture<Integer> downstreamConnections() {
        return loops.collect(state -> state.http.clients.connections(), Integer::sum);
    }

    /// Number of HTTP connections that have not sent a request yet, and of TCP connections that are not authorised
    /// yet.
    public CompletableFuture<Integer> connectionsAwaitingFirstRequest() {
        return loops.collect(EventLoopState::connectionsAwaitingFirstRequest, Integer::sum);
    }

    /// Returns the number of connections that await their first request or their authorisation, but only on the
    /// event loops where a connection waits in the queue of TLS handshakes or has just left it.
    public CompletableFuture<Integer> connectionsDelayedByHandshakes() {
        return loops.collect(
                state -> state.handshakes.hasRecent(_ -> true) ? state.connectionsAwaitingFirstRequest() : 0,
                Integer::sum);
    }

    /// Cuts the connections that are still being opened, such as those that wait for a TLS handshake, and
    /// returns their number.
    public CompletableFuture<Integer> cutOpeningConnections() {
        return loops.collect(
                state -> state.handshakes.cut(_ -> true, RejectionCause.SHUTTING_DOWN)
                        + state.opening.cutAll(RejectionCause.SHUTTING_DOWN),
                Integer::sum);
    }

    /// Cuts all exchanges in flight.
    ///
    /// @return how many were cut
    public CompletableFuture<Integer> cutAll() {
        return loops.collect(state -> state.cutAll(RejectionCause.SHUTTING_DOWN), Integer::sum);
    }
}
