package dev.usher.gateway.app;

import dev.usher.foundation.address.HostAndPort;
import dev.usher.foundation.time.Ticker;
import dev.usher.foundation.time.Timers;
import dev.usher.gateway.app.takeover.LostMessages;
import dev.usher.gateway.app.takeover.ReloadResult;
import dev.usher.gateway.control.api.AdminApiDependencies;
import dev.usher.gateway.control.api.GatewayInfo;
import dev.usher.gateway.control.api.ReadinessCondition;
import dev.usher.gateway.control.api.StoreApiDependencies;
import dev.usher.gateway.control.api.events.EventBroadcaster;
import dev.usher.gateway.control.api.events.EventStreamDependencies;
import dev.usher.gateway.control.channel.ControlChannelServer;
import dev.usher.gateway.control.cluster.ClusterStateTracker;
import dev.usher.gateway.control.cluster.DirectorHolds;
import dev.usher.gateway.control.cluster.RebalanceRequestBroadcaster;
import dev.usher.gateway.control.cluster.rules.DeclaredClustersAndListeners;
import dev.usher.gateway.control.publish.SnapshotPublisher;
import dev.usher.gateway.control.rollout.ClusterObserver;
import dev.usher.gateway.control.rollout.RolloutDependencies;
import dev.usher.gateway.control.rollout.RolloutPoller;
import dev.usher.gateway.control.rollout.RolloutRepository;
import dev.usher.gateway.control.token.TokenUseRecorder;
import dev.usher.gateway.core.config.GatewayConfiguration;
import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.core.snapshot.SnapshotHolder;
import dev.usher.gateway.core.status.DirectorEventBus;
import dev.usher.gateway.data.drain.DirectorDrainer;
import dev.usher.gateway.data.health.HealthMonitor;
import dev.usher.gateway.data.limit.HeapUsage;
import dev.usher.gateway.data.observability.AccessLog;
import dev.usher.gateway.data.observability.GatewayMeters;
import dev.usher.gateway.data.pipeline.DataPlane;
import dev.usher.gateway.data.pipeline.DataPlaneDependencies;
import dev.usher.gateway.data.pipeline.DataPlaneOptions;
import dev.usher.gateway.data.pipeline.EventLoopWatchdog;
import dev.usher.gateway.data.state.DeviceAccounts;
import dev.usher.gateway.data.state.DirectorRuntimeState;
import dev.usher.gateway.data.state.DirectorStateRegistry;
import dev.usher.gateway.data.tls.CertificateLoadException;
import dev.usher.gateway.data.tls.ReloadableClientCertificate;
import dev.usher.gateway.data.tracing.RequestTracer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// One running gateway: starts its components in order, and stops them in reverse.
final class Gateway {

    private static final System.Logger LOG = System.getLogger(Gateway.class.getName());

    private static final Duration FIRST_CHECKS_TIMEOUT = Duration.ofSeconds(30);
    private static final Duration LAST_API_REQUESTS_TIMEOUT = Duration.ofSeconds(3);

    /// The configuration in use.
    private volatile GatewayConfiguration configuration;

    private volatile boolean beingReplaced;
    private volatile LostMessages lostAtLastScrape = new LostMessages(Map.of());

    private final GatewayMeters meters;
    private final DataPlane dataPlane;
    private final DataPlaneListeners listeners;
    private final CertificateReloader certificateReloader;
    private final AdminApiAuthenticationSetup operatorAccess;
    private final ConfigurationReconciler reconciler;
    private final ConfigurationReloader reloader;
    private final @Nullable StoreComponents storeComponents;
    private final AdminServerLifecycle adminServer;
    private final ControlChannelLifecycle controlChannel;
    private final EventBroadcaster events;
    private final GracefulShutdown shutdown;

    /// What stops each component that was started, the last one first.
    private final Deque<Runnable> stops = new ArrayDeque<>();

    /// What a gateway is started with.
    ///
    /// @param fileWatcher watches the file that the configuration was read from
    /// @param onFirstUserCreated gets the first user's e-mail address and password when it is created
    record StartOptions(
            ConfigurationFileWatcher fileWatcher,
            GatewayConfiguration configuration,
            StartupSockets startupSockets,
            BiConsumer<String, String> onFirstUserCreated) {}

    /// Returns once the gateway listens; inherited sockets are read when it is ready, too.
    ///
    /// @throws CertificateLoadException when a certificate cannot be used
    Gateway(StartOptions options, Ticker ticker) throws CertificateLoadException {
        this.configuration = options.configuration();
        var startupSockets = options.startupSockets();
        var sockets = startupSockets.sockets();
        var snapshots = new SnapshotHolder();
        var directorStates = new DirectorStateRegistry();
        var directorEvents = new DirectorEventBus();
        var clusterStates = new ClusterStateTracker(configuration.clusters(), ticker);
        var publisher = new SnapshotPublisher(clusterStates, snapshots);
        var deviceAccounts = new DeviceAccounts(configuration.gateway().deviceAccounts(), ticker);
        this.meters = new GatewayMeters(VersionCommand.currentVersion(), snapshots, directorStates, deviceAccounts);
        this.certificateReloader = new CertificateReloader(meters);

        // What the others use, and what lasts until they have stopped.
        this.storeComponents = StoreComponents.open(configuration, startupSockets.predecessorPid(), ticker);
        if (storeComponents != null) {
            stops.push(storeComponents::close);
        }
        var holds = new DirectorHolds(clusterStates, storeComponents == null ? null : storeComponents.store(), ticker);
        var vertx = stoppedBy(
                EventLoopFactory.forDataPlane(configuration.gateway().eventLoops()),
                loops -> loops.close().await());
        this.adminServer = stoppedBy(AdminServerLifecycle.of(configuration, sockets), AdminServerLifecycle::close);
        var accessLog = stoppedBy(AccessLog.open(configuration.log().accessLog()), AccessLog::close);
        this.controlChannel = stoppedBy(
                ControlChannelLifecycle.of(configuration, storeComponents, holds, startupSockets, ticker),
                ControlChannelLifecycle::close);
        var scheduler = stoppedBy(
                Executors.newSingleThreadScheduledExecutor(
                        Thread.ofPlatform().daemon().name("control-plane").factory()),
                ScheduledExecutorService::shutdownNow);
        var timers = Timers.on(scheduler);

        // The data plane, which listens last.
        var clientCertificate = loadClientCertificate();
        var healthMonitor = stoppedBy(
                new HealthMonitor(
                        directorStates, directorEvents, ticker, timers, this::cutExchanges, clientCertificate),
                HealthMonitor::close);
        var eventLoops = EventLoopFactory.dataPlaneLoops(vertx, sockets);
        var watchdog = EventLoopWatchdog.of(eventLoops);
        watchdog.start(timers);
        this.dataPlane = new DataPlane(
                new DataPlaneDependencies(
                        snapshots,
                        directorStates,
                        meters,
                        accessLog,
                        ticker,
                        healthMonitor,
                        clientCertificate,
                        dataPlaneOptions(ticker)),
                eventLoops);
        dataPlane.startLimits(timers);
        var drainTimeout = configuration.gateway().drainTimeout();
        this.listeners = stoppedBy(
                new DataPlaneListeners(
                        configuration.listeners(),
                        new ListenerChange.Dependencies(dataPlane, certificateReloader, timers, drainTimeout)),
                DataPlaneListeners::close);
        this.shutdown = new GracefulShutdown(configuration.gateway(), dataPlane, listeners, sockets, timers, meters);
        var drainer = new DirectorDrainer(
                directorStates, dataPlane::cut, directorEvents, ticker, dataPlane::closeIdleUpstream);
        snapshots.onPublished(healthMonitor::apply);
        snapshots.onPublished(drainer::apply);
        drainer.start(timers);

        // After all certificates, as it may show a first user's password once.
        this.operatorAccess = stoppedBy(
                AdminApiAuthenticationSetup.of(configuration, storeComponents, ticker, options.onFirstUserCreated()),
                AdminApiAuthenticationSetup::close);

        // Configuration, store and rosters, which decide what the data plane does.
        var rosterWatchers = stoppedBy(
                new RosterWatcherRegistry(controlChannel::transportSecurity, ticker, clusterStates::updateRoster),
                RosterWatcherRegistry::close);
        var heartbeat = storeComponents == null
                ? null
                : SharedStoreHeartbeat.of(storeComponents, configuration, dataPlane.tokenUsage(), ticker, timers);
        this.reconciler = stoppedBy(
                new ConfigurationReconciler(
                        configuration,
                        storeComponents,
                        new ConfigurationReconciler.Targets(
                                clusterStates,
                                holds,
                                publisher,
                                rosterWatchers,
                                controlChannel::updateClusters,
                                copy -> {
                                    if (heartbeat != null) {
                                        heartbeat.revocationReporter().onPublished(copy);
                                    }
                                    operatorAccess.onStoreAvailable(configuration.admin());
                                })),
                ConfigurationReconciler::close);
        reconciler.start(timers);
        if (heartbeat != null) {
            heartbeat.start(timers, shutdown::isReplaced, () -> beingReplaced || startupSockets.isPredecessorRunning());
        }
        holds.start(timers);
        publisher.start(timers);
        dataPlane.rebalancer().start(timers);
        dataPlane.trafficRecorder().start(timers);
        if (storeComponents != null) {
            new RebalanceRequestBroadcaster(storeComponents.store(), ticker, dataPlane.rebalancer()::request)
                    .start(timers);
        }
        controlChannel.open(clusterStates, snapshots, healthMonitor, timers, reconciler::reconcileSoon);
        stops.push(controlChannel::stop);
        StoreApiDependencies storeApi = null;
        if (storeComponents != null && heartbeat != null) {
            var rollouts = rolloutDependencies(heartbeat, clusterStates, healthMonitor, controlChannel, ticker);
            stops.push(new RolloutPoller(rollouts, timers).start()::cancel);
            storeApi = storeComponents.apiDependencies(
                    this::declarations, clusterStates, heartbeat, rollouts.repository(), ticker);
        }

        // What operators and monitoring see.
        meters.accessLogDropped(accessLog::dropped);
        meters.directorStatuses(healthMonitor::directorStatuses);
        meters.sheddingLoad(dataPlane::isSheddingLoad);
        ClusterStateGauges.register(meters, clusterStates);
        meters.rosterRejections(rosterWatchers::rejectionCounts);
        controlChannel.registerCertificates(certificateReloader);
        adminServer.registerCertificates(certificateReloader);
        this.events = new EventBroadcaster(new EventStreamDependencies(
                clusterStates,
                this::declarations,
                snapshots,
                healthMonitor,
                dataPlane.trafficRecorder()::history,
                storeComponents == null
                        ? null
                        : new EventStreamDependencies.StoreAccess(storeComponents.store(), storeComponents.copyCache()),
                ticker));
        events.start(timers);
        directorEvents.subscribe(_ -> events.scheduleCheck());
        this.reloader = new ConfigurationReloader(
                options.fileWatcher(), configuration, this::applyConfiguration, meters, ticker);
        var api = new AdminApiDependencies(
                new GatewayInfo(
                        configuration.gateway().name(),
                        VersionCommand.currentVersion(),
                        ticker.epochMillis(),
                        () -> reloader.status().orProblems(certificateReloader.problems()),
                        meters::certificates),
                clusterStates,
                holds,
                snapshots,
                healthMonitor,
                operatorAccess.authenticationDependencies(),
                storeApi,
                this::declarations,
                controlChannel::channel,
                dataPlane.rebalancer()::request,
                dataPlane.trafficRecorder()::history,
                deviceAccounts::read,
                dataPlane.explainer(),
                this::scrape,
                List.of(
                        new ReadinessCondition(
                                "snapshot_published", () -> snapshots.current().version() > 0),
                        new ReadinessCondition(
                                "listeners_bound", () -> listeners.isListening() || shutdown.isReplaced()),
                        new ReadinessCondition("event_loops_running", watchdog::allRunning, true),
                        new ReadinessCondition("directors_checked", healthMonitor::allDirectorsChecked),
                        new ReadinessCondition("not_shutting_down", () -> !shutdown.hasBegun())),
                ticker,
                events);
        meters.controlPlaneGauges(
                new ControlPlaneMetrics(api, controlChannel::authority, tokenUses(heartbeat, ticker, timers))::write);
        adminServer.open(api);
        stops.push(adminServer::stop);
        // Ends the event streams before their connections close.
        stops.push(events::close);

        listeners.listen();
        stops.push(shutdown::run);
        rosterWatchers.start();
        certificateReloader.start();
        stops.push(certificateReloader::close);
        stops.push(reloader::close);
        if (startupSockets.predecessor() != null) {
            requireStore();
        }
        if (sockets.hasInherited()) {
            // Before the first health checks, every request would get no_healthy_director.
            new BlockingWait(timers)
                    .await(
                            () -> CompletableFuture.completedFuture(
                                    snapshots.current().version() > 0 && healthMonitor.allDirectorsChecked()),
                            FIRST_CHECKS_TIMEOUT);
        }
        sockets.startAccepting();
        // Only now, as a reload could close a socket that is still waiting to be read.
        reloader.start();
        logStart(adminServer.port(), controlChannel.channel());
    }

    /// A gateway starts without its store, but does not replace one that runs: its file may name the wrong one,
    /// or the wrong key.
    private void requireStore() {
        if (storeComponents != null && !reconciler.hasLoadedStore()) {
            var message = "cannot take over: store: "
                    + storeComponents.store().availability().problem() + " (expected: a store that answers)";
            throw new UncheckedIOException(message, new IOException(message));
        }
        if (configuration.control() != null && controlChannel.channel() == null) {
            var message = "cannot take over: no sidecar could connect; the warning above says why";
            throw new UncheckedIOException(message, new IOException(message));
        }
    }

    /// @param channel null if it is not open yet
    private void logStart(int adminPort, @Nullable ControlChannelServer channel) {
        var admin = configuration.admin();
        var control = configuration.control();
        var controlAddress = "none";
        if (control != null) {
            controlAddress = channel == null
                    ? control.address() + " once the store answers"
                    : HostAndPort.format(control.address().host(), channel.port());
        }
        LOG.log(
                System.Logger.Level.INFO,
                "gateway {0} started; listeners: {1}; admin and console: {2}; control: {3}",
                configuration.gateway().name(),
                listeners,
                (admin.tls() == null ? "http://" : "https://")
                        + HostAndPort.format(admin.address().host(), adminPort),
                controlAddress);
    }

    private RolloutDependencies rolloutDependencies(
            SharedStoreHeartbeat heartbeat,
            ClusterStateTracker clusterStates,
            HealthMonitor healthMonitor,
            ControlChannelLifecycle controlChannel,
            Ticker ticker) {
        var observer = new ClusterObserver(heartbeat.self().name(), clusterStates, healthMonitor, ticker);
        var repository = new RolloutRepository(heartbeat.store(), clusterStates, this::declarations, observer, ticker);
        return new RolloutDependencies(
                heartbeat.self(),
                heartbeat.store(),
                repository,
                observer,
                clusterStates,
                controlChannel::channel,
                dataPlane::takeTrafficLedger,
                ticker);
    }

    /// Without a store the uses are collected too, for the metrics.
    private TokenUseRecorder tokenUses(@Nullable SharedStoreHeartbeat heartbeat, Ticker ticker, Timers timers) {
        if (heartbeat != null) {
            return heartbeat.useRecorder();
        }
        var inMemory = new TokenUseRecorder(null, null, dataPlane.tokenUsage(), ticker);
        inMemory.start(timers);
        return inMemory;
    }

    private DataPlaneOptions dataPlaneOptions(Ticker ticker) {
        var process = configuration.gateway();
        var tracing = configuration.tracing();
        RequestTracer tracer = null;
        if (tracing != null) {
            tracer = stoppedBy(
                    new RequestTracer(tracing, process.name(), VersionCommand.currentVersion()), RequestTracer::close);
            meters.spanCounts(tracer::spanCounts);
        }
        return new DataPlaneOptions(
                process.loadShedding(), new HeapUsage(ticker)::exceeds, process.explainHistory(), tracer);
    }

    /// Null if none is configured.
    private @Nullable ReloadableClientCertificate loadClientCertificate() throws CertificateLoadException {
        var files = configuration.gateway().clientCertificate();
        if (files == null) {
            return null;
        }
        var certificate = ReloadableClientCertificate.open(files, SystemInstantSource.INSTANCE);
        certificateReloader.add("gateway.client_certificate", certificate, () -> {});
        return certificate;
    }

    private <T> T stoppedBy(T component, Consumer<T> stop) {
        stops.push(() -> stop.accept(component));
        return component;
    }

    private DeclaredClustersAndListeners declarations() {
        return DeclaredClustersAndListeners.of(configuration);
    }

    /// Applies a reloaded configuration; if that throws, the old one again.
    private synchronized void applyConfiguration(GatewayConfiguration next) throws IOException {
        reconciler.checkClusterNames(next);
        var users = operatorAccess.loadUsers(next.admin());
        var previous = configuration;
        if (beingReplaced && !next.listeners().equals(previous.listeners())) {
            throw new IOException(
                    "listeners: changed while another process takes over (expected: a reload after that)");
        }
        listeners.replace(next.listeners(), () -> {
            try {
                reconciler.applyConfiguration(next);
            } catch (RuntimeException e) {
                reconciler.applyConfiguration(previous);
                throw e;
            }
        });
        configuration = next;
        operatorAccess.replaceOperators(next.admin(), users);
    }

    /// Cuts all exchanges with `director`.
    private void cutExchanges(DirectorRuntimeState director, RejectionCause cause) {
        dataPlane.cut(director, cause);
    }

    /// Reloads the configuration soon, and the certificates whose files have changed.
    CompletableFuture<ReloadResult> reload() {
        return reloader.reloadSoon(certificateReloader::check)
                .thenApply(result -> result.withUnusableCertificates(certificateReloader.problems()));
    }

    private String scrape() {
        lostAtLastScrape = LostMessages.read(meters);
        return meters.scrape();
    }

    /// The losses that no scrape has shown.
    LostMessages lostSinceLastScrape() {
        return LostMessages.read(meters).since(lostAtLastScrape);
    }

    GatewayMeters meters() {
        return meters;
    }

    /// While another process is taking over, and after it has, that one writes the store copy. Waits for a
    /// reload that is running, which may be opening or closing sockets.
    synchronized void setBeingReplaced(boolean value) {
        beingReplaced = value;
        if (storeComponents != null) {
            storeComponents.copyWriter().setPaused(value);
        }
    }

    /// How long [#stop] may wait for clients.
    Duration stopLimit() {
        return shutdown.limit();
    }

    /// Sends clients, sidecars and operators to the process that has the same sockets; [#stop] must follow. Store,
    /// rosters and health checks are followed to the end, so revocations and drains reach what is still in flight.
    void giveWay() {
        reloader.close();
        shutdown.giveWay(controlChannel::stop);
        events.close();
        adminServer.finish(LAST_API_REQUESTS_TIMEOUT);
    }

    /// Stops as described in [GracefulShutdown], and returns once everything is closed.
    void stop() {
        while (!stops.isEmpty()) {
            stops.pop().run();
        }
    }
}
