package dev.usher.gateway.app;

import dev.usher.gateway.app.process.CompilerPriority;
import dev.usher.gateway.app.process.FullCollections;
import dev.usher.gateway.app.process.SystemInstantSource;
import dev.usher.gateway.app.reload.CertificateReloader;
import dev.usher.gateway.app.reload.DataPlaneListeners;
import dev.usher.gateway.app.reload.ListenerChange;
import dev.usher.gateway.core.config.process.GatewayProcessSettings;
import dev.usher.gateway.core.tap.Taps;
import dev.usher.gateway.data.count.DeviceAccounts;
import dev.usher.gateway.data.director.DirectorDrainer;
import dev.usher.gateway.data.director.DirectorStateRegistry;
import dev.usher.gateway.data.director.FallbackSwitches;
import dev.usher.gateway.data.director.ListenerLoopGuard;
import dev.usher.gateway.data.director.health.DirectorEvents;
import dev.usher.gateway.data.director.health.HealthMonitor;
import dev.usher.gateway.data.loop.EventLoopWatchdog;
import dev.usher.gateway.data.loop.EventLoops;
import dev.usher.gateway.data.observability.AccessLog;
import dev.usher.gateway.data.observability.GatewayMeters;
import dev.usher.gateway.data.observability.RequestTracer;
import dev.usher.gateway.data.policy.HeapUsage;
import dev.usher.gateway.data.server.DataPlane;
import dev.usher.gateway.data.shared.DataPlaneDependencies;
import dev.usher.gateway.data.shared.DataPlaneOptions;
import dev.usher.gateway.data.tls.CertificateLoadException;
import dev.usher.gateway.data.tls.ClientTlsContexts;
import dev.usher.gateway.data.tls.ReloadableClientCertificate;
import dev.usher.gateway.data.tls.TicketSecrets;
import java.security.SecureRandom;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Builds the data plane: the parts that relay and sample traffic, check Directors and drain them. It binds no
/// listener.
final class DataPlaneBuilder {

    private final StartupContext context;
    private final GatewayProcessSettings settings;
    private final DirectorStateRegistry directorStates = new DirectorStateRegistry();
    private final DirectorEvents directorEvents = new DirectorEvents();
    private final CertificateReloader certificates;
    private final HealthMonitor health;

    /// The shared objects with which the ingress verticles are deployed.
    final DataPlaneDependencies dependencies;

    record Components(
            DataPlane dataPlane,
            DataPlaneListeners listeners,
            HealthMonitor health,
            ListenerLoopGuard loopGuard,
            EventLoopWatchdog watchdog,
            GracefulShutdown shutdown,
            GatewayMeters meters,
            Taps taps,
            CertificateReloader certificates,
            DirectorEvents directorEvents) {

        DeviceAccounts deviceAccounts() {
            return meters.deviceAccounts();
        }

        void stop() {
            listeners.close();
            health.close();
        }
    }

    /// Creates the objects that the ingress verticles share, and starts nothing. Health checks begin with the
    /// first snapshot.
    ///
    /// @param tracer the tracer of requests; null without tracing
    DataPlaneBuilder(StartupContext context, AccessLog accessLog, @Nullable RequestTracer tracer)
            throws CertificateLoadException {
        this.context = context;
        this.settings = context.configuration().gateway();
        var ticker = context.ticker();
        var inherited = context.startupSockets().inheritedTls().ticketSecrets();
        this.certificates = new CertificateReloader(new TicketSecrets(new SecureRandom(), inherited));
        var clientCertificate = loadClientCertificate();
        this.health = new HealthMonitor(
                directorStates,
                directorEvents::reportChange,
                ticker,
                context.timers(),
                directorEvents::reportDown,
                clientCertificate);
        health.setListeners(context.configuration().listeners());
        this.dependencies = new DataPlaneDependencies(
                context.snapshots(),
                directorStates,
                health,
                new FallbackSwitches(),
                new Taps(),
                new GatewayMeters(new DeviceAccounts(settings.deviceAccounts(), ticker)),
                context.metrics(),
                accessLog,
                ticker,
                health,
                clientCertificate,
                options(tracer));
    }

    /// Builds the rest of the data plane, starts its periodic tasks, and subscribes it to new snapshots.
    ///
    /// @param loops the event loops of the deployed ingress verticles
    Components build(EventLoops loops) throws CertificateLoadException {
        var ticker = context.ticker();
        var timers = context.timers();
        var snapshots = context.snapshots();
        var meters = dependencies.meters();
        Runnable reportChange = directorEvents::reportChange;
        var watchdog = EventLoopWatchdog.of(loops.shared.netty);
        watchdog.start(timers);
        var dataPlane = new DataPlane(loops);
        directorEvents.onChanged(dataPlane.rebalancer()::onDirectorChanged);
        directorEvents.onDown(dataPlane::onDown);
        dataPlane.startLimits(timers);
        FullCollections.start(timers, dataPlane::takeShortestFillNanos);
        timers.after(CompilerPriority.START_TIME, CompilerPriority::restore);

        var listeners = new DataPlaneListeners(
                context.configuration().listeners(),
                new ListenerChange.Dependencies(dataPlane, certificates, timers, settings.drainTimeout()));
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

        dependencies.taps().start(timers, () -> context.configuration().admin().taps());
        return new Components(
                dataPlane,
                listeners,
                health,
                loopGuard,
                watchdog,
                shutdown,
                meters,
                dependencies.taps(),
                certificates,
                directorEvents);
    }

    /// Loads `gateway.client_certificate` and registers it for reloading. Returns null if none is configured.
    private @Nullable ReloadableClientCertificate loadClientCertificate() throws CertificateLoadException {
        var files = settings.clientCertificate();
        if (files == null) {
            return null;
        }
        var certificate = ReloadableClientCertificate.open(files, SystemInstantSource.INSTANCE);
        certificates.add(List.of("gateway.client_certificate"), certificate);
        return certificate;
    }

    private DataPlaneOptions options(@Nullable RequestTracer tracer) {
        return new DataPlaneOptions(
                settings.loadShedding(),
                new HeapUsage(context.ticker())::exceeds,
                settings.explainHistory(),
                tracer,
                context.spoolOwner(),
                true,
                () -> context.configuration().gateway().drainTimeout());
    }
}
