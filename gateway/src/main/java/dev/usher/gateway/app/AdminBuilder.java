package dev.usher.gateway.app;

import dev.usher.foundation.address.HostAndPort;
import dev.usher.gateway.app.process.EventLoopFactory;
import dev.usher.gateway.app.process.ProgramFingerprint;
import dev.usher.gateway.app.reload.CertificateReloader;
import dev.usher.gateway.app.reload.ConfigurationReloader;
import dev.usher.gateway.app.reload.ServerCertificate;
import dev.usher.gateway.control.api.AdminApiDependencies;
import dev.usher.gateway.control.api.GatewayInfo;
import dev.usher.gateway.control.api.ReadinessCondition;
import dev.usher.gateway.control.api.StoreApiDependencies;
import dev.usher.gateway.control.api.events.EventBroadcaster;
import dev.usher.gateway.control.api.events.EventStreamDependencies;
import dev.usher.gateway.control.api.server.AdminServer;
import dev.usher.gateway.control.api.server.AdminServerBinding;
import dev.usher.gateway.control.api.server.LocalApiServer;
import dev.usher.gateway.control.incident.IncidentLog;
import dev.usher.gateway.control.monitoring.ControlPlaneMetrics;
import dev.usher.gateway.control.monitoring.IssuerMonitor;
import dev.usher.gateway.control.monitoring.UpkeepFindings;
import dev.usher.gateway.control.reconcile.SharedStoreHeartbeat;
import dev.usher.gateway.control.report.DirectorReach;
import dev.usher.gateway.control.report.GatewayReport;
import dev.usher.gateway.control.report.GatewayReportWriter;
import dev.usher.gateway.control.report.IsolationCheck;
import dev.usher.gateway.control.report.LocalGateway;
import dev.usher.gateway.control.report.SharedDeviceAccounts;
import dev.usher.gateway.control.store.GatewayInstance;
import dev.usher.gateway.control.token.TokenUseRecorder;
import dev.usher.gateway.core.verdict.Finding;
import dev.usher.gateway.data.net.CertificateLoadException;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Builds and starts what operators and monitoring see: management API, event streams, readiness and metrics.
final class AdminBuilder {

    private final StartupContext context;
    private final @Nullable ServerCertificate certificates;
    private final Vertx vertx;
    private final IncidentLog incidents;

    record Components(AdminServer server, EventBroadcaster events, LocalSocketLifecycle localSocket) {}

    /// Loads the certificate of the management API and creates its event loop; binds nothing yet.
    AdminBuilder(StartupContext context, IncidentLog incidents) throws CertificateLoadException {
        this.incidents = incidents;
        this.context = context;
        var admin = context.configuration().admin();
        var addresses = Stream.concat(
                Stream.of(admin.address()),
                Stream.ofNullable(context.configuration().metricsAddress()));
        this.certificates = ServerCertificate.load(admin.tls());
        this.vertx = EventLoopFactory.forManagementApi(context.startupSockets().sockets(), addresses.toList());
        context.onStop(() -> vertx.close().await());
        if (certificates != null) {
            context.onStop(certificates::close);
        }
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

        incidents.observe(data.dataPlane().overview());
        context.onStop(incidents::stop);
        data.meters()
                .taps
                .start(context.timers(), () -> context.configuration().admin().taps());
        var events = startEvents(data, control);
        var info = new GatewayInfo(
                context.configuration().gateway().name(),
                ProgramFingerprint.version(),
                context.ticker().epochMillis(),
                () -> reloader.status().orProblems(data.certificates().problems()),
                data.meters()::certificates);
        var checks = new ArrayList<>(readiness(data));
        var isolation = startIsolationCheck(data, control.heartbeat());
        if (isolation != null) {
            checks.add(new ReadinessCondition(
                    "not_isolated",
                    () -> isolation.problem().isEmpty(),
                    false,
                    () -> "failed: " + isolation.problem()));
        }
        var api = new AdminApiDependencies(
                info,
                control.clusterStates(),
                control.holds(),
                control.directorTotals(),
                context.snapshots(),
                data.health(),
                operatorAccess.authenticationDependencies(),
                control.storeApi(),
                tokenUses(data, control.storeApi())::lastUsedEpochMillis,
                context::declarations,
                control.controlChannel()::channel,
                data.dataPlane().rebalancer()::request,
                startReports(info, data, control.heartbeat(), checks),
                incidents,
                data.deviceAccounts()::read,
                data.dataPlane().explainer(),
                data.meters().taps,
                scrape,
                checks,
                context.ticker(),
                events);
        addGaugesAndFindings(api, data, control, isolation == null ? List::of : isolation::findings);
        shareDeviceAccounts(api);
        var server = startServer(api, data.certificates());
        context.onStop(() -> server.stop().await());
        // Ends the event streams before their connections close.
        context.onStop(events::close);
        var localSocket =
                new LocalSocketLifecycle(new LocalApiServer(vertx, api, localUrl(server.port())), this::describe);
        context.onStop(localSocket::close);
        return new Components(server, events, localSocket);
    }

    private static void addGaugesAndFindings(
            AdminApiDependencies api,
            DataPlaneBuilder.Components data,
            ControlPlaneBuilder.Components control,
            Supplier<List<Finding>> isolation) {
        var gauges = new ControlPlaneMetrics(api, control.controlChannel()::authority);
        var issuers = new IssuerMonitor(control.jwtChecker());
        data.meters().controlPlaneGauges(out -> {
            gauges.write(out);
            issuers.write(out);
        });
        var upkeep = new UpkeepFindings(api, control.controlChannel()::authority);
        data.dataPlane()
                .overview()
                .include(() -> Stream.of(isolation.get(), issuers.findings(), upkeep.current())
                        .flatMap(List::stream)
                        .toList());
    }

    private void shareDeviceAccounts(AdminApiDependencies api) {
        var local = api.localGateway();
        var store = local.sharedStore();
        var stored = api.storeDependencies();
        if (store != null && stored != null) {
            var shared = new SharedDeviceAccounts(store, local.instance(), local.ticker());
            context.onStop(shared.start(context.timers(), api.devices(), stored.copyCache())::cancel);
        }
    }

    /// Null unless other gateways can use the store.
    private @Nullable IsolationCheck startIsolationCheck(
            DataPlaneBuilder.Components data, @Nullable SharedStoreHeartbeat heartbeat) {
        if (heartbeat == null || !heartbeat.sharedStore()) {
            return null;
        }
        var others = readiness(data);
        var isolation = new IsolationCheck(heartbeat.store(), heartbeat.self(), context.ticker());
        var task = isolation.start(
                context.timers(),
                () -> DirectorReach.of(context.snapshots().current(), data.health()::statusOf),
                () -> others.stream().allMatch(check -> check.condition().getAsBoolean()));
        context.onStop(task::cancel);
        var delay = context.configuration().gateway().notReadyPeriod();
        var updates = context.timers()
                .every(
                        IsolationCheck.INTERVAL,
                        () -> data.dataPlane()
                                .updateIsolation(!isolation.problem().isEmpty(), delay));
        context.onStop(updates::cancel);
        return isolation;
    }

    /// The admin address for a browser on this machine. Without TLS it is not `localhost`, which browsers try at `::1`
    /// first, where another user could listen.
    private String localUrl(int port) {
        var admin = context.configuration().admin();
        var host = admin.address().host();
        if (host.matches("(?i)[0.:]*|localhost")) {
            host = admin.tls() == null ? "127.0.0.1" : "localhost";
        }
        return (admin.tls() == null ? "http://" : "https://") + HostAndPort.format(host, port);
    }

    private String describe() {
        var configuration = context.configuration();
        return configuration.gateway().name() + ", process "
                + ProcessHandle.current().pid()
                + configuration.listeners().stream()
                        .limit(3)
                        .map(listener -> ", " + listener.name() + " on " + listener.address())
                        .collect(Collectors.joining());
    }

    private LocalGateway startReports(
            GatewayInfo info,
            DataPlaneBuilder.Components data,
            @Nullable SharedStoreHeartbeat heartbeat,
            List<ReadinessCondition> checks) {
        var overview = data.dataPlane().overview();
        Supplier<GatewayReport> report = () -> new GatewayReport(
                info.version(),
                info.startedEpochMillis(),
                checks.stream()
                        .filter(check -> !check.condition().getAsBoolean())
                        .map(ReadinessCondition::name)
                        .toList(),
                info.configuration().get().reloadProblem(),
                data.dataPlane().listenerStatuses(),
                data.dataPlane().spoolBacklogs(),
                GatewayReport.Verdict.of(overview.findings()));
        var store = heartbeat != null && heartbeat.sharedStore() ? heartbeat.store() : null;
        var instance = heartbeat == null ? GatewayInstance.parse(info.name()) : heartbeat.self();
        var local = new LocalGateway(
                instance, store, report, data.dataPlane().trafficRecorder()::history, overview, context.ticker());
        if (store != null) {
            var writer = new GatewayReportWriter(local, store);
            writer.start(context.timers());
            context.onStop(() -> {
                // Drops without a cause show one step late.
                overview.measureNow();
                overview.measureNow();
                writer.stop();
            });
        }
        return local;
    }

    private AdminServer startServer(AdminApiDependencies api, CertificateReloader reloader) {
        var address = context.configuration().admin().address();
        var metrics = context.configuration().metricsAddress();
        var server = new CompletableFuture<AdminServer>();
        if (certificates != null) {
            // The reloader starts later.
            reloader.add("admin", certificates, () -> server.resultNow().reloadCertificate());
        }
        var adminBinding = new AdminServerBinding(address.host(), address.port(), certificates);
        var metricsBinding = metrics == null ? null : AdminServerBinding.plainHttp(metrics.host(), metrics.port());
        server.complete(
                AdminServer.start(vertx, adminBinding, metricsBinding, api).await());
        return server.resultNow();
    }

    private EventBroadcaster startEvents(DataPlaneBuilder.Components data, ControlPlaneBuilder.Components control) {
        var stored = control.storeApi();
        var events = new EventBroadcaster(new EventStreamDependencies(
                control.clusterStates(),
                context::declarations,
                context.snapshots(),
                data.health(),
                data.dataPlane().trafficRecorder()::history,
                data.dataPlane().overview()::findings,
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

    /// Without a store the uses are collected too, in memory.
    private TokenUseRecorder tokenUses(DataPlaneBuilder.Components data, @Nullable StoreApiDependencies stored) {
        if (stored != null) {
            return stored.tokenUses();
        }
        var inMemory = new TokenUseRecorder(null, null, data.dataPlane().tokenUsage(), context.ticker());
        inMemory.start(context.timers());
        return inMemory;
    }
}
