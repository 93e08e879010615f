package dev.usher.gateway.control.api;

import dev.usher.foundation.time.Ticker;
import dev.usher.gateway.control.api.events.EventBroadcaster;
import dev.usher.gateway.control.api.events.EventStreamDependencies;
import dev.usher.gateway.control.authentication.AuthenticationDependencies;
import dev.usher.gateway.control.cluster.ClusterStateTracker;
import dev.usher.gateway.control.cluster.DirectorHolds;
import dev.usher.gateway.control.cluster.rules.DeclaredClustersAndListeners;
import dev.usher.gateway.control.incident.IncidentLog;
import dev.usher.gateway.control.report.DirectorReporter;
import dev.usher.gateway.control.report.DirectorTotals;
import dev.usher.gateway.control.report.LocalGateway;
import dev.usher.gateway.control.store.GatewayInstance;
import dev.usher.gateway.control.store.Store;
import dev.usher.gateway.core.explain.ExchangeExplainer;
import dev.usher.gateway.core.explain.ExplainQuery;
import dev.usher.gateway.core.explain.Explanation;
import dev.usher.gateway.core.explain.HypotheticalExchange;
import dev.usher.gateway.core.snapshot.SnapshotHolder;
import dev.usher.gateway.core.status.DataPlaneDirectorStatuses;
import dev.usher.gateway.core.status.ListenerDevices;
import dev.usher.gateway.core.status.TrafficHistory;
import dev.usher.gateway.core.tap.Taps;
import dev.usher.gateway.testkit.FixedOverview;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Creates the dependencies of a management API whose event stream leaves out the activity log.
@SuppressWarnings("NullAway") // A compiled record's constructor has lost the annotations of its type arguments.
public final class TestApiDependencies {

    private TestApiDependencies() {}

    /// What [#of] has made, with these accounts of Devices.
    public static AdminApiDependencies withDevices(AdminApiDependencies base, Supplier<List<ListenerDevices>> devices) {
        return withDevices(base, devices, null);
    }

    /// The same with a store that other gateways share.
    public static AdminApiDependencies withDevices(
            AdminApiDependencies base, Supplier<List<ListenerDevices>> devices, @Nullable Store sharedStore) {
        var local = base.localGateway();
        return new AdminApiDependencies(
                base.gatewayInfo(),
                base.clusterStates(),
                base.holds(),
                base.directorTotals(),
                base.snapshots(),
                base.directorStatusProvider(),
                base.authentication(),
                base.storeDependencies(),
                base.tokenLastUses(),
                base.declarations(),
                () -> null,
                base.rebalance(),
                new LocalGateway(
                        local.instance(),
                        sharedStore,
                        local.report(),
                        local.traffic(),
                        local.overview(),
                        local.ticker()),
                base.incidents(),
                devices,
                base.explainer(),
                base.taps(),
                base.metrics(),
                base.readinessChecks(),
                base.ticker(),
                base.events());
    }

    public static AdminApiDependencies of(
            GatewayInfo gatewayInfo,
            ClusterStateTracker clusterStates,
            SnapshotHolder snapshots,
            DataPlaneDirectorStatuses directorStatusProvider,
            AuthenticationDependencies authentication,
            @Nullable StoreApiDependencies storeDependencies,
            Supplier<DeclaredClustersAndListeners> declarations,
            Supplier<String> metrics,
            List<ReadinessCondition> readinessChecks,
            Ticker ticker) {
        var events = new EventBroadcaster(new EventStreamDependencies(
                clusterStates,
                declarations,
                snapshots,
                directorStatusProvider,
                () -> TrafficHistory.empty(0),
                List::of,
                null,
                ticker));
        var holds =
                new DirectorHolds(clusterStates, storeDependencies == null ? null : storeDependencies.store(), ticker);
        var dataPlane = new DirectorReporter.DataPlaneAccess(() -> {}, snapshots, _ -> {
            throw new AssertionError("a single process makes no reports");
        });
        var reporter = new DirectorReporter(holds, dataPlane, null);
        return new AdminApiDependencies(
                gatewayInfo,
                clusterStates,
                holds,
                new DirectorTotals(GatewayInstance.parse(gatewayInfo.name()), null, holds, reporter, ticker),
                snapshots,
                directorStatusProvider,
                authentication,
                storeDependencies,
                storeDependencies == null ? _ -> null : storeDependencies.tokenUses()::lastUsedEpochMillis,
                declarations,
                () -> null,
                _ -> {},
                new LocalGateway(
                        GatewayInstance.parse(gatewayInfo.name()),
                        null,
                        () -> FixedOverview.emptyReport(gatewayInfo.version()),
                        () -> TrafficHistory.empty(ticker.epochMillis()),
                        new FixedOverview(),
                        ticker),
                new IncidentLog(new GatewayInstance(gatewayInfo.name(), "p"), null, null, Runnable::run, ticker),
                List::of,
                new WithoutListeners(),
                new Taps(),
                metrics,
                readinessChecks,
                ticker,
                events);
    }

    /// A data plane without listeners has nothing to explain.
    private static final class WithoutListeners implements ExchangeExplainer {
        @Override
        public CompletableFuture<Explanation> explain(HypotheticalExchange exchange) {
            return CompletableFuture.failedFuture(new IllegalArgumentException("listener: none listens"));
        }

        @Override
        public CompletableFuture<List<Explanation>> find(ExplainQuery filter, int limit) {
            return CompletableFuture.completedFuture(List.of());
        }
    }
}
