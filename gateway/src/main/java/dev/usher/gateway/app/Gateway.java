package dev.usher.gateway.app;

import dev.usher.foundation.address.HostAndPort;
import dev.usher.foundation.pem.CertificateUse;
import dev.usher.foundation.pem.ValidCertificates;
import dev.usher.foundation.time.Ticker;
import dev.usher.foundation.time.Timers;
import dev.usher.gateway.app.process.AlignedTimers;
import dev.usher.gateway.app.process.EventLoopFactory;
import dev.usher.gateway.app.process.ProgramFingerprint;
import dev.usher.gateway.app.process.StartupSockets;
import dev.usher.gateway.app.process.SystemInstantSource;
import dev.usher.gateway.app.reload.AppliedLockouts;
import dev.usher.gateway.app.reload.CertificateReloader;
import dev.usher.gateway.app.reload.ConfigurationFileWatcher;
import dev.usher.gateway.app.reload.ConfigurationReloader;
import dev.usher.gateway.app.reload.ReloadPreview;
import dev.usher.gateway.app.reload.ReloadWarnings;
import dev.usher.gateway.app.reload.ServerCertificate;
import dev.usher.gateway.app.takeover.LostMessages;
import dev.usher.gateway.app.takeover.ReloadResult;
import dev.usher.gateway.app.takeover.TlsHandover;
import dev.usher.gateway.control.api.server.AdminServer;
import dev.usher.gateway.control.channel.ControlChannelServer;
import dev.usher.gateway.control.cluster.DirectorHolds;
import dev.usher.gateway.control.incident.IncidentLog;
import dev.usher.gateway.control.reconcile.StoreComponents;
import dev.usher.gateway.control.report.DirectorReporter;
import dev.usher.gateway.control.store.GatewayInstance;
import dev.usher.gateway.core.config.GatewayConfiguration;
import dev.usher.gateway.core.config.cluster.DirectorAuthorities;
import dev.usher.gateway.core.snapshot.SnapshotHolder;
import dev.usher.gateway.data.delivery.spool.SpoolOwner;
import dev.usher.gateway.data.loop.IngressVerticle;
import dev.usher.gateway.data.observability.AccessLog;
import dev.usher.gateway.data.observability.GatewayMeters;
import dev.usher.gateway.data.observability.MetricRegistry;
import dev.usher.gateway.data.observability.ProcessMetrics;
import dev.usher.gateway.data.observability.RequestTracer;
import dev.usher.gateway.data.tls.CertificateLoadException;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/// One running gateway. Its constructor deploys the verticles and starts all other parts, each beside its stop. They
/// stop in reverse order, also when the start fails half-way.
/// *Thread-safe: what changes is volatile, and reloads are synchronized.*
final class Gateway {

    private static final System.Logger LOG = System.getLogger(Gateway.class.getName());

    private static final Duration FIRST_CHECKS_TIMEOUT = Duration.ofSeconds(30);
    private static final Duration LAST_API_REQUESTS_TIMEOUT = Duration.ofSeconds(3);

    /// The configuration in use.
    private volatile GatewayConfiguration configuration;

    private volatile boolean beingReplaced;
    private volatile LostMessages lostAtLastScrape = new LostMessages(Map.of());

    private final @Nullable StoreComponents store;
    private final DataPlaneBuilder.Components data;
    private final ControlPlane control;
    private final AdminServer adminServer;
    private final LocalSocketLifecycle localSocket;
    private final AdminApiAuthenticationSetup operatorAccess;
    private final ReloadWarnings reloadWarnings;
    private final AppliedLockouts appliedLockouts;
    private final ConfigurationReloader reloader;
    private final IncidentLog incidents;
    private final MetricRegistry metrics = new MetricRegistry();
    private final StartedParts parts;
    private final Ticker ticker;

    /// The inputs with which a gateway is started.
    ///
    /// @param fileWatcher the watcher of the file that the configuration was read from
    /// @param onFirstUserCreated a callback that gets the first user's e-mail address and password when that
    ///     user is created
    /// @param beforeServing an action that runs at least once before the first connection or datagram is taken
    /// @param temporaryDataDir whether `data_dir` is deleted when the process ends
    /// @param spoolOwner the identity under which the gateway finds and claims its spools
    record StartOptions(
            ConfigurationFileWatcher fileWatcher,
            GatewayConfiguration configuration,
            StartupSockets startupSockets,
            BiConsumer<String, String> onFirstUserCreated,
            Runnable beforeServing,
            boolean temporaryDataDir,
            SpoolOwner spoolOwner) {}

    /// Starts a gateway, and returns once it listens. It reads from sockets that it has inherited only when it
    /// is ready, and this call waits for that too.
    ///
    /// @throws CertificateLoadException when a certificate cannot be used
    static Gateway start(StartOptions options, Ticker ticker) throws CertificateLoadException {
        var parts = new StartedParts();
        try {
            return new Gateway(options, ticker, parts);
        } catch (Exception failure) { // Vert.x throws a failed bind without declaring it.
            parts.abort(failure);
            throw failure;
        }
    }

    private Gateway(StartOptions options, Ticker ticker, StartedParts parts) throws CertificateLoadException {
        this.configuration = options.configuration();
        this.parts = parts;
        this.ticker = ticker;
        var sockets = options.startupSockets().sockets();

        // 1. The store, Vert.x, certificates, logs and threads, which the other parts use.
        store = parts.addOptional(openStore(options, ticker), StoreComponents::close, StoreComponents::abort);
        var ingressVertx = parts.add(newIngressVertx(), Gateway::close);
        var adminVertx = parts.add(EventLoopFactory.forManagementApi(sockets, configuration), Gateway::close);
        var adminTls = parts.addOptional(loadAdminCertificate(), ServerCertificate::close);
        var accessLog = parts.add(AccessLog.open(configuration.log().accessLog()), AccessLog::close);
        var controlTls = parts.addOptional(loadControlCertificate(), ServerCertificate::close);
        var incidentThread = parts.add(newThread("incidents"), ExecutorService::shutdown);
        var context = newContext(options, ticker, parts.add(newThread("control-plane"), ExecutorService::shutdownNow));
        var tracer = parts.addOptional(newTracer(), RequestTracer::close);

        // 2. The data plane, with an IngressVerticle on each event loop.
        var dataBuilder = new DataPlaneBuilder(context, accessLog, tracer);
        var netty = EventLoopFactory.dataPlaneLoops(ingressVertx, sockets);
        var ingress = IngressVerticle.deploy(ingressVertx, dataBuilder.dependencies, netty);
        data = parts.add(dataBuilder.build(ingress.await()), DataPlaneBuilder.Components::stop);

        // 3. The operators' logins. They come after all certificates, as a first user's password is
        // shown only once.
        operatorAccess = new AdminApiAuthenticationSetup(configuration, store, ticker, options.onFirstUserCreated());
        parts.add(operatorAccess, AdminApiAuthenticationSetup::close);

        // 4. The control plane, with the verticle ControlChannelServer.
        control = parts.add(new ControlPlane(context, store, controlTls, data), ControlPlane::stop);
        control.start(() -> beingReplaced || context.startupSockets().isPredecessorRunning());
        parts.add(control.channel, ControlChannelLifecycle::stop);
        control.deployChannel();
        var services = parts.addOptional(StoreServices.start(context, store, data, control), StoreServices::stop);

        // 5. What operators and probes see, with the verticles AdminServer and LocalApiServer.
        reloadWarnings = ReloadWarnings.of(
                next -> control.reconciler.warningsOf(next, Instant.ofEpochMilli(ticker.epochMillis())),
                data.dataPlane(),
                data.certificates());
        appliedLockouts = newAppliedLockouts(options, context);
        reloader = newReloader(options, ticker);
        incidents = parts.add(newIncidentLog(options, incidentThread, ticker), IncidentLog::stop, _ -> {});
        var reporting = new GatewayReporting(context, store, data, control, reloader, appliedLockouts);
        parts.add(reporting, GatewayReporting::stop, GatewayReporting::cancel);
        var admin = new AdminBuilder(context, data, control, services, reporting);
        var api = admin.buildApi(operatorAccess, incidents, this::scrape);
        adminServer = parts.add(admin.deployServer(adminVertx, adminTls, api), Gateway::undeploy);
        localSocket = parts.add(admin.localSocket(adminVertx, api, adminServer.port()), LocalSocketLifecycle::close);

        // 6. Listeners and reloads. A stop begins here, so it drains the traffic while all the above still runs.
        parts.add(data.shutdown(), GracefulShutdown::run, GracefulShutdown::abort);
        parts.add(data.certificates(), CertificateReloader::close);
        parts.add(reloader, ConfigurationReloader::close);
        listen(context, options.beforeServing());
    }

    /// Stops as described in [GracefulShutdown], and returns once everything is closed.
    void stop() {
        parts.stop();
    }

    /// Closes `vertx` and waits for that, which also undeploys the verticles that are left.
    private static void close(Vertx vertx) {
        vertx.close().await();
    }

    private static void undeploy(AdminServer server) {
        server.undeploy().await();
    }

    private @Nullable StoreComponents openStore(StartOptions options, Ticker ticker) {
        return StoreComponents.open(configuration, options.startupSockets().predecessorPid(), ticker);
    }

    private Vertx newIngressVertx() {
        var settings = configuration.gateway();
        return EventLoopFactory.forDataPlane(settings.eventLoops(), settings.eventLoopPauses());
    }

    private @Nullable ServerCertificate loadAdminCertificate() throws CertificateLoadException {
        return ServerCertificate.load(configuration.admin().tls());
    }

    private @Nullable ServerCertificate loadControlCertificate() throws CertificateLoadException {
        var settings = configuration.control();
        return settings == null ? null : ServerCertificate.load(settings.tls());
    }

    private static ScheduledExecutorService newThread(String name) {
        var scheduler = new ScheduledThreadPoolExecutor(
                1, Thread.ofPlatform().daemon().name(name).factory());
        // Each health check cancels a timer, which would otherwise still wake the thread.
        scheduler.setRemoveOnCancelPolicy(true);
        return scheduler;
    }

    private StartupContext newContext(StartOptions options, Ticker ticker, ScheduledExecutorService scheduler) {
        metrics.bind(new ProcessMetrics(ProgramFingerprint.version()));
        return new StartupContext(
                options.fileWatcher().file(),
                options.spoolOwner(),
                () -> configuration,
                options.startupSockets(),
                new SnapshotHolder(),
                ticker,
                new AlignedTimers(Timers.on(scheduler), ticker),
                metrics);
    }

    private @Nullable RequestTracer newTracer() {
        var tracing = configuration.tracing();
        return tracing == null
                ? null
                : new RequestTracer(tracing, configuration.gateway().name(), ProgramFingerprint.version());
    }

    private AppliedLockouts newAppliedLockouts(StartOptions options, StartupContext context) {
        return new AppliedLockouts(
                options.fileWatcher().file(),
                context.snapshots(),
                data.deviceAccounts(),
                () -> control.reconciler.draft().deviceNames(),
                ticker);
    }

    private ConfigurationReloader newReloader(StartOptions options, Ticker ticker) {
        var created = new ConfigurationReloader(
                options.fileWatcher(),
                configuration,
                next -> appliedLockouts.apply(configuration, next, this::applyConfiguration),
                reloadWarnings,
                ticker);
        metrics.bind(created);
        return created;
    }

    private IncidentLog newIncidentLog(StartOptions options, Executor thread, Ticker ticker) {
        var settings = configuration.gateway();
        var log = new IncidentLog(
                GatewayInstance.of(settings.name(), new SecureRandom()),
                store == null ? null : store.store(),
                options.temporaryDataDir() ? null : settings.dataDir().resolve(settings.name() + ".incidents"),
                thread,
                ticker);
        log.observe(data.dataPlane().overview());
        metrics.bind(log);
        return log;
    }

    private void listen(StartupContext context, Runnable beforeServing) throws CertificateLoadException {
        var valid = context.startupSockets().inheritedTls().certificates();
        CertificateLoadException.throwIfAny(
                "cannot take over: ", valid.refusals(certificateUses(), SystemInstantSource.INSTANCE.instant()));
        var sockets = context.startupSockets().sockets();
        if (!sockets.hasInherited()) {
            beforeServing.run();
        }
        data.listeners().listen();
        control.rosterWatchers.start(context.timers());
        data.certificates().start();
        if (context.startupSockets().predecessor() != null) {
            requireStore();
        }
        if (sockets.hasInherited()) {
            // Before the first health checks, every request would get no_healthy_director.
            new BlockingWait(context.timers())
                    .await(
                            () -> CompletableFuture.completedFuture(
                                    context.snapshots().current().version() > 0
                                            && data.health().allDirectorsChecked()),
                            FIRST_CHECKS_TIMEOUT);
        }
        beforeServing.run();
        sockets.startAccepting();
        localSocket.setOpen(operatorAccess.hasLocalAccess());
        // Reloads start only now, as one could close a socket that is still waiting to be read.
        reloader.start(appliedLockouts::checkIfDue);
        logStart(adminServer.port(), control.channel.channel());
    }

    /// Throws if the configured store has not been read, or the configured control channel is not open. A
    /// gateway may start without its store, but must not then replace a running one: its file may name the
    /// wrong store, or the wrong key.
    private void requireStore() {
        if (store != null && !control.reconciler.hasLoadedStore()) {
            var message = "cannot take over: store: "
                    + store.store().availability().problem() + " (expected: a store that answers)";
            throw new UncheckedIOException(message, new IOException(message));
        }
        if (configuration.control() != null && control.channel.channel() == null) {
            var message = "cannot take over: no sidecar could connect; the warning above says why";
            throw new UncheckedIOException(message, new IOException(message));
        }
    }

    /// Logs that the gateway has started, with its listeners and its admin and control addresses.
    ///
    /// @param channel the control channel's server; null if it is not open yet
    private void logStart(int adminPort, @Nullable ControlChannelServer channel) {
        var adminSettings = configuration.admin();
        var controlSettings = configuration.control();
        var controlAddress = "none";
        if (controlSettings != null) {
            controlAddress = channel == null
                    ? controlSettings.address() + " once the store answers"
                    : HostAndPort.format(controlSettings.address().host(), channel.port());
        }
        LOG.log(
                System.Logger.Level.INFO,
                "gateway {0} started; listeners: {1}; admin and console: {2}; control: {3}",
                configuration.gateway().name(),
                data.listeners(),
                (adminSettings.tls() == null ? "http://" : "https://")
                        + HostAndPort.format(adminSettings.address().host(), adminPort),
                controlAddress);
    }

    /// Applies a reloaded configuration. If that throws, the previous configuration is applied again.
    private synchronized void applyConfiguration(GatewayConfiguration next)
            throws IOException, CertificateLoadException {
        control.reconciler.checkClusterNames(next);
        var users = operatorAccess.loadUsers(next.admin());
        var previous = configuration;
        if (beingReplaced && !next.listeners().equals(previous.listeners())) {
            throw new IOException(
                    "listeners: changed while another process takes over (expected: a reload after that)");
        }
        data.listeners().replace(next.listeners(), () -> {
            try {
                data.health().setListeners(next.listeners());
                control.reconciler.applyConfiguration(next);
                data.loopGuard().setListeners(next.listeners());
            } catch (RuntimeException e) {
                data.health().setListeners(previous.listeners());
                control.reconciler.applyConfiguration(previous);
                throw e;
            }
        });
        configuration = next;
        operatorAccess.replaceOperators(next.admin(), users);
        localSocket.setOpen(operatorAccess.hasLocalAccess());
    }

    /// Reloads the configuration soon, and the certificates whose files have changed.
    CompletableFuture<ReloadResult> reload() {
        return reloader.reloadSoon(data.certificates()::check)
                .thenApply(result -> result.withUnusableCertificates(
                                data.certificates().problems())
                        .withWarnings(data.certificates().takeRenewalWarnings())
                        .withWarnings(appliedLockouts.warnings()));
    }

    /// Returns an object that shows what a reload with an edited file would change, without applying it.
    ///
    /// @param file the configuration file that this gateway runs with
    ReloadPreview reloadPreview(Path file) {
        return new ReloadPreview(
                file, configuration, control.lockouts, reloadWarnings, Instant.ofEpochMilli(ticker.epochMillis()));
    }

    private String scrape() {
        lostAtLastScrape = LostMessages.read(meters());
        return metrics.scrape();
    }

    /// Returns the counts of the messages lost since the metrics were last scraped.
    LostMessages lostSinceLastScrape() {
        return LostMessages.read(meters()).since(lostAtLastScrape);
    }

    Map<String, String> discoveryAnswers() {
        return control.discovery.answers();
    }

    TlsHandover tlsHandover() {
        var now = SystemInstantSource.INSTANCE.instant();
        return new TlsHandover(
                ValidCertificates.among(certificateUses(), now),
                data.certificates().ticketSecrets().current(now));
    }

    private List<CertificateUse> certificateUses() {
        var uses = new ArrayList<>(data.certificates().uses());
        uses.addAll(DirectorAuthorities.of(configuration.clusters()));
        return uses;
    }

    DirectorHolds holds() {
        return control.holds;
    }

    DirectorReporter directorReporter() {
        return control.directorTotals.reporter();
    }

    Optional<String> takeoverProblem() {
        return control.discovery.takeoverProblem();
    }

    IncidentLog incidents() {
        return incidents;
    }

    GatewayMeters meters() {
        return data.meters();
    }

    /// Records whether another process is taking over or has done so. If so, this process stops writing the
    /// store copy, which the other one writes. The call waits for a running reload, which may be opening or
    /// closing sockets.
    synchronized void setBeingReplaced(boolean value) {
        beingReplaced = value;
        if (store != null) {
            store.copyWriter().setPaused(value);
        }
    }

    /// How long [#stop] may wait for clients.
    Duration stopLimit() {
        return data.shutdown().limit();
    }

    /// Hands clients, sidecars and operators over to the other process that has the same sockets; [#stop] must
    /// follow. Store, rosters and health checks are still followed until then, so revocations and drains reach
    /// what is still in flight.
    void giveWay() {
        reloader.close();
        localSocket.close();
        data.shutdown().giveWay(control.channel::stop);
        adminServer.finish(LAST_API_REQUESTS_TIMEOUT).await();
    }
}
