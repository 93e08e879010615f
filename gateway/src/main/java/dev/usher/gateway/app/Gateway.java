package dev.usher.gateway.app;

import dev.usher.foundation.address.HostAndPort;
import dev.usher.foundation.pem.CertificateUse;
import dev.usher.foundation.pem.ValidCertificates;
import dev.usher.foundation.time.Ticker;
import dev.usher.foundation.time.Timers;
import dev.usher.gateway.app.process.AlignedTimers;
import dev.usher.gateway.app.process.EventLoopFactory;
import dev.usher.gateway.app.process.StartupSockets;
import dev.usher.gateway.app.process.SystemInstantSource;
import dev.usher.gateway.app.reload.ConfigurationFileWatcher;
import dev.usher.gateway.app.reload.ConfigurationReloader;
import dev.usher.gateway.app.reload.ReloadPreview;
import dev.usher.gateway.app.takeover.LostMessages;
import dev.usher.gateway.app.takeover.ReloadResult;
import dev.usher.gateway.app.takeover.TlsHandover;
import dev.usher.gateway.control.channel.ControlChannelServer;
import dev.usher.gateway.control.incident.IncidentLog;
import dev.usher.gateway.control.reconcile.StoreComponents;
import dev.usher.gateway.control.report.DirectorReporter;
import dev.usher.gateway.control.store.GatewayInstance;
import dev.usher.gateway.core.config.GatewayConfiguration;
import dev.usher.gateway.core.config.cluster.DirectorAuthorities;
import dev.usher.gateway.core.snapshot.SnapshotHolder;
import dev.usher.gateway.data.net.CertificateLoadException;
import dev.usher.gateway.data.observability.GatewayMeters;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.function.BiConsumer;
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

    private final @Nullable StoreComponents storeComponents;
    private final DataPlaneBuilder.Components data;
    private final ControlPlaneBuilder.Components control;
    private final AdminBuilder.Components admin;
    private final AdminApiAuthenticationSetup operatorAccess;
    private final ConfigurationReloader reloader;
    private final IncidentLog incidents;

    /// What stops each component that was started, the last one first.
    private final Deque<Runnable> stops = new ArrayDeque<>();

    /// What a gateway is started with.
    ///
    /// @param fileWatcher watches the file that the configuration was read from
    /// @param onFirstUserCreated gets the first user's e-mail address and password when it is created
    /// @param beforeServing runs at least once before the first connection or datagram is taken
    /// @param temporaryDataDir whether `data_dir` ends with the process
    record StartOptions(
            ConfigurationFileWatcher fileWatcher,
            GatewayConfiguration configuration,
            StartupSockets startupSockets,
            BiConsumer<String, String> onFirstUserCreated,
            Runnable beforeServing,
            boolean temporaryDataDir) {}

    /// Returns once the gateway listens; inherited sockets are read when it is ready, too.
    ///
    /// @throws CertificateLoadException when a certificate cannot be used
    Gateway(StartOptions options, Ticker ticker) throws CertificateLoadException {
        this.configuration = options.configuration();
        var startupSockets = options.startupSockets();
        var scheduler = new ScheduledThreadPoolExecutor(
                1, Thread.ofPlatform().daemon().name("control-plane").factory());
        // Each health check cancels a timer, which would otherwise still wake the thread.
        scheduler.setRemoveOnCancelPolicy(true);
        var timers = new AlignedTimers(Timers.on(scheduler), ticker);
        var context = new StartupContext(
                options.fileWatcher().file(),
                () -> configuration,
                startupSockets,
                new SnapshotHolder(),
                ticker,
                timers,
                stops);

        // What the others use, and what lasts until they have stopped.
        this.storeComponents = StoreComponents.open(configuration, startupSockets.predecessorPid(), ticker);
        if (storeComponents != null) {
            stops.push(storeComponents::close);
        }
        var vertx = EventLoopFactory.forDataPlane(
                configuration.gateway().eventLoops(), configuration.gateway().eventLoopPauses());
        stops.push(() -> vertx.close().await());
        this.incidents = newIncidentLog(options, storeComponents, ticker);
        var adminBuilder = new AdminBuilder(context, incidents);
        var dataBuilder = new DataPlaneBuilder(context);
        var controlBuilder = new ControlPlaneBuilder(context, storeComponents);
        stops.push(scheduler::shutdownNow);

        this.data = dataBuilder.build(EventLoopFactory.dataPlaneLoops(vertx, startupSockets.sockets()));
        // After all certificates, as it may show a first user's password once.
        this.operatorAccess =
                new AdminApiAuthenticationSetup(configuration, storeComponents, ticker, options.onFirstUserCreated());
        stops.push(operatorAccess::close);
        this.control = controlBuilder.build(data, () -> beingReplaced || startupSockets.isPredecessorRunning());

        this.reloader = new ConfigurationReloader(
                options.fileWatcher(), configuration, this::applyConfiguration, data.meters(), ticker);
        this.admin = adminBuilder.build(data, control, operatorAccess, reloader, this::scrape);
        var valid = startupSockets.inheritedTls().certificates();
        CertificateLoadException.throwIfAny(
                "cannot take over: ", valid.refusals(certificateUses(), SystemInstantSource.INSTANCE.instant()));
        listen(context, options.beforeServing());
    }

    private static IncidentLog newIncidentLog(StartOptions options, @Nullable StoreComponents stored, Ticker ticker) {
        var settings = options.configuration().gateway();
        return new IncidentLog(
                GatewayInstance.of(settings.name(), new SecureRandom()),
                stored == null ? null : stored.store(),
                options.temporaryDataDir() ? null : settings.dataDir().resolve(settings.name() + ".incidents"),
                Executors.newSingleThreadExecutor(
                        Thread.ofPlatform().daemon().name("incidents").factory()),
                ticker);
    }

    private void listen(StartupContext context, Runnable beforeServing) {
        var sockets = context.startupSockets().sockets();
        if (!sockets.hasInherited()) {
            beforeServing.run();
        }
        data.listeners().listen();
        stops.push(data.shutdown()::run);
        control.rosterWatchers().start(context.timers());
        data.certificates().start();
        stops.push(data.certificates()::close);
        stops.push(reloader::close);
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
        admin.localSocket().setOpen(operatorAccess.hasLocalAccess());
        // Only now, as a reload could close a socket that is still waiting to be read.
        reloader.start();
        logStart(admin.server().port(), control.controlChannel().channel());
    }

    /// A gateway starts without its store, but does not replace one that runs: its file may name the wrong one,
    /// or the wrong key.
    private void requireStore() {
        if (storeComponents != null && !control.reconciler().hasLoadedStore()) {
            var message = "cannot take over: store: "
                    + storeComponents.store().availability().problem() + " (expected: a store that answers)";
            throw new UncheckedIOException(message, new IOException(message));
        }
        if (configuration.control() != null && control.controlChannel().channel() == null) {
            var message = "cannot take over: no sidecar could connect; the warning above says why";
            throw new UncheckedIOException(message, new IOException(message));
        }
    }

    /// @param channel null if it is not open yet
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

    /// Applies a reloaded configuration; if that throws, the old one again.
    private synchronized void applyConfiguration(GatewayConfiguration next)
            throws IOException, CertificateLoadException {
        control.reconciler().checkClusterNames(next);
        var users = operatorAccess.loadUsers(next.admin());
        var previous = configuration;
        if (beingReplaced && !next.listeners().equals(previous.listeners())) {
            throw new IOException(
                    "listeners: changed while another process takes over (expected: a reload after that)");
        }
        data.listeners().replace(next.listeners(), () -> {
            try {
                control.reconciler().applyConfiguration(next);
                data.loopGuard().setListeners(next.listeners());
                data.health().setListeners(next.listeners());
            } catch (RuntimeException e) {
                control.reconciler().applyConfiguration(previous);
                throw e;
            }
        });
        configuration = next;
        operatorAccess.replaceOperators(next.admin(), users);
        admin.localSocket().setOpen(operatorAccess.hasLocalAccess());
    }

    /// Reloads the configuration soon, and the certificates whose files have changed.
    CompletableFuture<ReloadResult> reload() {
        return reloader.reloadSoon(data.certificates()::check)
                .thenApply(result ->
                        result.withUnusableCertificates(data.certificates().problems()));
    }

    /// @param file the one that this gateway runs with
    ReloadPreview reloadPreview(Path file) {
        return new ReloadPreview(file, configuration, control.lockouts());
    }

    private String scrape() {
        lostAtLastScrape = LostMessages.read(meters());
        return meters().scrape();
    }

    /// The losses that no scrape has shown.
    LostMessages lostSinceLastScrape() {
        return LostMessages.read(meters()).since(lostAtLastScrape);
    }

    Map<String, String> discoveryAnswers() {
        return control.discovery().answers();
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

    DirectorReporter directorReporter() {
        return control.directorTotals().reporter();
    }

    Optional<String> takeoverProblem() {
        return control.discovery().takeoverProblem();
    }

    IncidentLog incidents() {
        return incidents;
    }

    GatewayMeters meters() {
        return data.meters();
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
        return data.shutdown().limit();
    }

    /// Sends clients, sidecars and operators to the process that has the same sockets; [#stop] must follow. Store,
    /// rosters and health checks are followed to the end, so revocations and drains reach what is still in flight.
    void giveWay() {
        reloader.close();
        admin.localSocket().close();
        data.shutdown().giveWay(control.controlChannel()::stop);
        admin.events().close();
        admin.server().finish(LAST_API_REQUESTS_TIMEOUT).await();
    }

    /// Stops as described in [GracefulShutdown], and returns once everything is closed.
    void stop() {
        while (!stops.isEmpty()) {
            stops.pop().run();
        }
    }
}
