package dev.usher.gateway.app;

import dev.usher.foundation.address.HostAndPort;
import dev.usher.gateway.app.reload.ServerCertificate;
import dev.usher.gateway.control.api.AdminApiDependencies;
import dev.usher.gateway.control.api.StoreApiDependencies;
import dev.usher.gateway.control.api.events.EventBroadcaster;
import dev.usher.gateway.control.api.events.EventStreamDependencies;
import dev.usher.gateway.control.api.server.AdminServer;
import dev.usher.gateway.control.api.server.AdminServerBinding;
import dev.usher.gateway.control.api.server.LocalApiServer;
import dev.usher.gateway.control.incident.IncidentLog;
import dev.usher.gateway.control.monitoring.ClusterMetrics;
import dev.usher.gateway.control.monitoring.IssuerMonitor;
import dev.usher.gateway.control.monitoring.TokenMetrics;
import dev.usher.gateway.control.monitoring.UpkeepFindings;
import dev.usher.gateway.control.token.TokenUseRecorder;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Connects the management API to the data plane and the control plane, and deploys its verticles.
final class AdminBuilder {

    private final StartupContext context;
    private final DataPlaneBuilder.Components data;
    private final ControlPlane control;
    private final @Nullable StoreApiDependencies stored;
    private final GatewayReporting reporting;

    AdminBuilder(
            StartupContext context,
            DataPlaneBuilder.Components data,
            ControlPlane control,
            @Nullable StoreServices services,
            GatewayReporting reporting) {
        this.context = context;
        this.data = data;
        this.control = control;
        this.stored = services == null ? null : services.api();
        this.reporting = reporting;
    }

    /// Returns everything that the management API depends on. It also starts the API's event stream, and
    /// registers metrics and findings.
    ///
    /// @param scrape a function that renders the metrics
    @SuppressWarnings("NullAway") // A compiled record's constructor has lost the annotations of its type arguments.
    AdminApiDependencies buildApi(
            AdminApiAuthenticationSetup operatorAccess, IncidentLog incidents, Supplier<String> scrape) {
        var events = startEvents();
        var tokenUses = tokenUses();
        addMetricsAndFindings(events, tokenUses);
        return new AdminApiDependencies(
                reporting.info,
                control.clusterStates,
                control.holds,
                control.directorTotals,
                context.snapshots(),
                data.health(),
                operatorAccess.authenticationDependencies(),
                stored,
                tokenUses::lastUsedEpochMillis,
                context::declarations,
                control.channel::channel,
                data.dataPlane().rebalancer()::request,
                reporting.local,
                incidents,
                data.deviceAccounts()::read,
                data.dataPlane().explainer(),
                data.taps(),
                scrape,
                reporting.readiness,
                context.ticker(),
                events);
    }

    /// Deploys the server of the management API and the metrics, and returns once it listens.
    ///
    /// @param certificate the server's certificate; null without TLS
    AdminServer deployServer(Vertx vertx, @Nullable ServerCertificate certificate, AdminApiDependencies api) {
        var address = context.configuration().admin().address();
        var metrics = context.configuration().metrics();
        var adminBinding = new AdminServerBinding(address.host(), address.port(), certificate);
        var server = AdminServer.deploy(vertx, adminBinding, metrics, api).await();
        if (certificate != null) {
            data.certificates().add("admin", certificate, server::reloadCertificate);
        }
        return server;
    }

    /// Returns the object that opens and closes the management API's local Unix socket. The socket is not open
    /// yet.
    LocalSocketLifecycle localSocket(Vertx vertx, AdminApiDependencies api, int adminPort) {
        var url = localUrl(adminPort);
        return new LocalSocketLifecycle(vertx, socket -> new LocalApiServer(socket, api, url, this::describe));
    }

    private void addMetricsAndFindings(EventBroadcaster events, TokenUseRecorder tokenUses) {
        var metrics = context.metrics();
        var issuers = new IssuerMonitor(control.jwtChecker);
        metrics.add(issuers);
        metrics.add(new ClusterMetrics(
                control.clusterStates, events::lastConditions, data.health(), control.channel::authority));
        metrics.add(new TokenMetrics(
                context.snapshots(),
                context::declarations,
                tokenUses::lastUsedEpochMillis,
                stored == null ? null : stored.store(),
                context.ticker()));
        var upkeep = new UpkeepFindings(
                reporting.info,
                control.clusterStates,
                context.snapshots(),
                tokenUses::lastUsedEpochMillis,
                context.ticker(),
                control.channel::authority);
        data.dataPlane()
                .overview()
                .include(() -> Stream.of(reporting.findings(), issuers.findings(), upkeep.current())
                        .flatMap(List::stream)
                        .toList());
    }

    /// Returns the URL at which a browser on this machine reaches the admin address. Without TLS the URL avoids
    /// `localhost`, which browsers try at `::1` first, where another user could listen.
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

    private EventBroadcaster startEvents() {
        var events = new EventBroadcaster(new EventStreamDependencies(
                control.clusterStates,
                context::declarations,
                context.snapshots(),
                data.health(),
                data.dataPlane().trafficRecorder()::history,
                data.dataPlane().overview()::findings,
                stored == null ? null : new EventStreamDependencies.StoreAccess(stored.store(), stored.copyCache()),
                context.ticker()));
        events.start(context.timers());
        data.directorEvents().onChanged(events::scheduleCheck);
        return events;
    }

    /// Returns the recorder of when tokens were used: the store's recorder or, without a store, a newly started
    /// one that records in memory.
    private TokenUseRecorder tokenUses() {
        if (stored != null) {
            return stored.tokenUses();
        }
        var inMemory = new TokenUseRecorder(null, null, data.dataPlane().tokenUsage(), context.ticker());
        inMemory.start(context.timers());
        return inMemory;
    }
}
