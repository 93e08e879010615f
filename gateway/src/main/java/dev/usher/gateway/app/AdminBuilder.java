package dev.usher.gateway.app;

import dev.usher.gateway.app.process.ProgramFingerprint;
import dev.usher.gateway.app.reload.ConfigurationReloader;
import dev.usher.gateway.control.api.AdminApiDependencies;
import dev.usher.gateway.control.api.GatewayInfo;
import dev.usher.gateway.control.api.ReadinessCondition;
import dev.usher.gateway.control.api.StoreApiDependencies;
import dev.usher.gateway.control.api.events.EventBroadcaster;
import dev.usher.gateway.control.api.events.EventStreamDependencies;
import dev.usher.gateway.control.monitoring.ControlPlaneMetrics;
import dev.usher.gateway.control.token.TokenUseRecorder;
import dev.usher.gateway.data.tls.CertificateLoadException;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Builds and starts what operators and monitoring see: management API, event streams, readiness and metrics.
final class AdminBuilder {

    private final StartupContext context;
    private final AdminServerLifecycle server;

    record Components(AdminServerLifecycle server, EventBroadcaster events) {}

    /// Loads the certificate of the management API.
    AdminBuilder(StartupContext context) throws CertificateLoadException {
        this.context = context;
        this.server = new AdminServerLifecycle(
                context.configuration(), context.startupSockets().sockets());
        context.onStop(server::close);
    }

    /// Returns once the server listens.
    ///
    /// @param scrape renders the metrics
    Components build(
            DataPlaneBuilder.Components data,
            ControlPlaneBuilder.Components control,
            AdminApiAuthenticationSetup operatorAccess,
            ConfigurationReloader reloader,
            Supplier<String> scrape) {
        server.registerCertificates(data.certificates());
        var events = startEvents(data, control);
        var api = new AdminApiDependencies(
                new GatewayInfo(
                        context.configuration().gateway().name(),
                        ProgramFingerprint.version(),
                        context.ticker().epochMillis(),
                        () -> reloader.status().orProblems(data.certificates().problems()),
                        data.meters()::certificates),
                control.clusterStates(),
                control.holds(),
                context.snapshots(),
                data.health(),
                operatorAccess.authenticationDependencies(),
                control.storeApi(),
                context::declarations,
                control.controlChannel()::channel,
                data.dataPlane().rebalancer()::request,
                data.dataPlane().trafficRecorder()::history,
                data.deviceAccounts()::read,
                data.dataPlane().explainer(),
                scrape,
                readiness(data),
                context.ticker(),
                events);
        var gauges =
                new ControlPlaneMetrics(api, control.controlChannel()::authority, tokenUses(data, control.storeApi()));
        data.meters().controlPlaneGauges(gauges::write);
        server.open(api);
        context.onStop(server::stop);
        // Ends the event streams before their connections close.
        context.onStop(events::close);
        return new Components(server, events);
    }

    private EventBroadcaster startEvents(DataPlaneBuilder.Components data, ControlPlaneBuilder.Components control) {
        var stored = control.storeApi();
        var events = new EventBroadcaster(new EventStreamDependencies(
                control.clusterStates(),
                context::declarations,
                context.snapshots(),
                data.health(),
                data.dataPlane().trafficRecorder()::history,
                stored == null ? null : new EventStreamDependencies.StoreAccess(stored.store(), stored.copyCache()),
                context.ticker()));
        events.start(context.timers());
        data.onDirectorChange().set(events::scheduleCheck);
        return events;
    }

    private List<ReadinessCondition> readiness(DataPlaneBuilder.Components data) {
        var shutdown = data.shutdown();
        return List.of(
                new ReadinessCondition(
                        "snapshot_published",
                        () -> context.snapshots().current().version() > 0),
                new ReadinessCondition(
                        "listeners_bound", () -> data.listeners().isListening() || shutdown.isReplaced()),
                new ReadinessCondition("event_loops_running", data.watchdog()::allRunning, true),
                new ReadinessCondition("directors_checked", data.health()::allDirectorsChecked),
                new ReadinessCondition("not_shutting_down", () -> !shutdown.hasBegun()));
    }

    /// Without a store the uses are collected too, for the metrics.
    private TokenUseRecorder tokenUses(DataPlaneBuilder.Components data, @Nullable StoreApiDependencies stored) {
        if (stored != null) {
            return stored.tokenUses();
        }
        var inMemory = new TokenUseRecorder(null, null, data.dataPlane().tokenUsage(), context.ticker());
        inMemory.start(context.timers());
        return inMemory;
    }
}
