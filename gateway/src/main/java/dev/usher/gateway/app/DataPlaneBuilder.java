package dev.usher.gateway.app;

import dev.usher.gateway.app.process.CompilerPriority;
import dev.usher.gateway.app.process.FullCollections;
import dev.usher.gateway.app.process.ProgramFingerprint;
import dev.usher.gateway.app.process.SystemInstantSource;
import dev.usher.gateway.app.reload.CertificateReloader;
import dev.usher.gateway.app.reload.DataPlaneListeners;
import dev.usher.gateway.app.reload.ListenerChange;
import dev.usher.gateway.core.config.process.GatewayProcessSettings;
import dev.usher.gateway.data.count.DeviceAccounts;
import dev.usher.gateway.data.delivery.spool.SpoolOwner;
import dev.usher.gateway.data.director.DirectorDrainer;
import dev.usher.gateway.data.director.DirectorOutage;
import dev.usher.gateway.data.director.DirectorRuntimeState;
import dev.usher.gateway.data.director.DirectorStateRegistry;
import dev.usher.gateway.data.director.ListenerLoopGuard;
import dev.usher.gateway.data.director.health.HealthMonitor;
import dev.usher.gateway.data.loop.DataPlaneDependencies;
import dev.usher.gateway.data.loop.DataPlaneOptions;
import dev.usher.gateway.data.loop.EventLoopWatchdog;
import dev.usher.gateway.data.loop.NettyResources;
import dev.usher.gateway.data.net.CertificateLoadException;
import dev.usher.gateway.data.net.ClientTlsContexts;
import dev.usher.gateway.data.net.ReloadableClientCertificate;
import dev.usher.gateway.data.net.TicketSecrets;
import dev.usher.gateway.data.observability.AccessLog;
import dev.usher.gateway.data.observability.GatewayMeters;
import dev.usher.gateway.data.observability.RequestTracer;
import dev.usher.gateway.data.policy.HeapUsage;
import dev.usher.gateway.data.server.DataPlane;
import java.security.SecureRandom;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/// Builds what relays traffic, checks Directors and drains them. It binds no listener.
final class DataPlaneBuilder {

    private final StartupContext context;
    private final GatewayProcessSettings settings;
    private final DirectorStateRegistry directorStates = new DirectorStateRegistry();
    private final DeviceAccounts deviceAccounts;
    private final GatewayMeters meters;
    private final CertificateReloader certificates;
    private final AccessLog accessLog;

    /// @param onDirectorChange holds what runs when the health of a Director has changed or its drain has ended
    record Components(
            DataPlane dataPlane,
            DataPlaneListeners listeners,
            HealthMonitor health,
            ListenerLoopGuard loopGuard,
            EventLoopWatchdog watchdog,
            GracefulShutdown shutdown,
            GatewayMeters meters,
            DeviceAccounts deviceAccounts,
            CertificateReloader certificates,
            AtomicReference<Runnable> onDirectorChange) {}

    /// Opens the access log.
    DataPlaneBuilder(StartupContext context) {
        this.context = context;
        this.settings = context.configuration().gateway();
        this.deviceAccounts = new DeviceAccounts(settings.deviceAccounts(), context.ticker());
        this.meters =
                new GatewayMeters(ProgramFingerprint.version(), context.snapshots(), directorStates, deviceAccounts);
        var inherited = context.startupSockets().inheritedTls().ticketSecrets();
        this.certificates = new CertificateReloader(meters, new TicketSecrets(new SecureRandom(), inherited));
        this.accessLog = AccessLog.open(context.configuration().log().accessLog());
        context.onStop(accessLog::close);
    }

    Components build(NettyResources eventLoops) throws CertificateLoadException {
        var ticker = context.ticker();
        var timers = context.timers();
        var snapshots = context.snapshots();
        var clientCertificate = loadClientCertificate();
        var onDirectorChange = new AtomicReference<Runnable>(() -> {});

        // The monitor and the data plane call each other. No check runs before the first snapshot.
        var builtDataPlane = new CompletableFuture<DataPlane>();
        Runnable reportChange = () -> {
            builtDataPlane.resultNow().rebalancer().onDirectorChanged();
            onDirectorChange.get().run();
        };
        BiConsumer<DirectorRuntimeState, DirectorOutage> onDown =
                (director, outage) -> builtDataPlane.resultNow().onDown(director, outage);
        var health = new HealthMonitor(directorStates, reportChange, ticker, timers, onDown, clientCertificate);
        context.onStop(health::close);
        var watchdog = EventLoopWatchdog.of(eventLoops);
        watchdog.start(timers);
        var dataPlane = new DataPlane(
                new DataPlaneDependencies(
                        snapshots, directorStates, meters, accessLog, ticker, health, clientCertificate, options()),
                eventLoops);
        builtDataPlane.complete(dataPlane);
        dataPlane.startLimits(timers);
        FullCollections.start(timers, dataPlane::takeShortestFillNanos);
        timers.after(CompilerPriority.START_TIME, CompilerPriority::restore);

        var listeners = new DataPlaneListeners(
                context.configuration().listeners(),
                new ListenerChange.Dependencies(dataPlane, certificates, timers, settings.drainTimeout()));
        context.onStop(listeners::close);
        var shutdown = new GracefulShutdown(context, dataPlane, listeners, meters);
        var drainer =
                new DirectorDrainer(directorStates, dataPlane::cut, reportChange, ticker, dataPlane::closeIdleUpstream);
        var loopGuard = new ListenerLoopGuard(context.configuration().listeners(), directorStates, reportChange);
        loopGuard.start(timers);
        snapshots.beforePublished(next -> {
            ClientTlsContexts.prepare(next);
            health.carryHealthOver(next);
        });
        snapshots.onPublished(loopGuard::apply);
        snapshots.onPublished(health::apply);
        snapshots.onPublished(drainer::apply);
        snapshots.onPublished(dataPlane.newExportSizeWarning()::apply);
        drainer.start(timers);

        meters.accessLogDropped(accessLog::dropped);
        meters.directorStatuses(health::directorStatuses);
        meters.sheddingLoad(dataPlane::isSheddingLoad);
        return new Components(
                dataPlane,
                listeners,
                health,
                loopGuard,
                watchdog,
                shutdown,
                meters,
                deviceAccounts,
                certificates,
                onDirectorChange);
    }

    /// Null if none is configured.
    private @Nullable ReloadableClientCertificate loadClientCertificate() throws CertificateLoadException {
        var files = settings.clientCertificate();
        if (files == null) {
            return null;
        }
        var certificate = ReloadableClientCertificate.open(files, SystemInstantSource.INSTANCE);
        certificates.add(List.of("gateway.client_certificate"), certificate);
        return certificate;
    }

    private DataPlaneOptions options() {
        var tracing = context.configuration().tracing();
        RequestTracer tracer = null;
        if (tracing != null) {
            tracer = new RequestTracer(tracing, settings.name(), ProgramFingerprint.version());
            context.onStop(tracer::close);
            meters.spanCounts(tracer::spanCounts);
        }
        return new DataPlaneOptions(
                settings.loadShedding(),
                new HeapUsage(context.ticker())::exceeds,
                settings.explainHistory(),
                tracer,
                new SpoolOwner(settings.name(), settings.dataDir(), context.file()),
                true,
                () -> context.configuration().gateway().drainTimeout());
    }
}
