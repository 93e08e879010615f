package dev.usher.gateway.control.api;

import dev.usher.foundation.time.Ticker;
import dev.usher.gateway.control.api.events.EventBroadcaster;
import dev.usher.gateway.control.authentication.AuthenticationDependencies;
import dev.usher.gateway.control.channel.ControlChannelServer;
import dev.usher.gateway.control.cluster.ClusterStateTracker;
import dev.usher.gateway.control.cluster.DirectorHolds;
import dev.usher.gateway.control.cluster.rules.DeclaredClustersAndListeners;
import dev.usher.gateway.control.incident.IncidentLog;
import dev.usher.gateway.control.report.DirectorTotals;
import dev.usher.gateway.control.report.LocalGateway;
import dev.usher.gateway.core.explain.ExchangeExplainer;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.model.TokenDigest;
import dev.usher.gateway.core.snapshot.SnapshotHolder;
import dev.usher.gateway.core.status.DataPlaneDirectorStatuses;
import dev.usher.gateway.core.status.ListenerDevices;
import dev.usher.gateway.core.status.TrafficHistory;
import dev.usher.gateway.core.tap.Taps;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Everything that the management API reads or changes.
///
/// @param storeDependencies null for a gateway without a store
/// @param tokenLastUses when each token was last used at this gateway, in milliseconds since the epoch
/// @param declarations what the configuration file declares now
/// @param controlChannel gives the server that sidecars connect to; null without one, or before it is open
/// @param rebalance starts the rebalancing of a cluster at this gateway
/// @param devices reads the accounts of Devices; called on a worker thread
/// @param metrics renders the metrics in Prometheus' text format; called on a worker thread
/// @param readinessChecks all of them must pass before the gateway is ready
/// @param events sends changes to the subscribers of the event stream
public record AdminApiDependencies(
        GatewayInfo gatewayInfo,
        ClusterStateTracker clusterStates,
        DirectorHolds holds,
        DirectorTotals directorTotals,
        SnapshotHolder snapshots,
        DataPlaneDirectorStatuses directorStatusProvider,
        AuthenticationDependencies authentication,
        @Nullable StoreApiDependencies storeDependencies,
        Function<TokenDigest, @Nullable Long> tokenLastUses,
        Supplier<DeclaredClustersAndListeners> declarations,
        Supplier<@Nullable ControlChannelServer> controlChannel,
        Consumer<ClusterName> rebalance,
        LocalGateway localGateway,
        IncidentLog incidents,
        Supplier<List<ListenerDevices>> devices,
        ExchangeExplainer explainer,
        Taps taps,
        Supplier<String> metrics,
        List<ReadinessCondition> readinessChecks,
        Ticker ticker,
        EventBroadcaster events) {

    public AdminApiDependencies {
        readinessChecks = List.copyOf(readinessChecks);
    }

    public Supplier<TrafficHistory> traffic() {
        return localGateway.traffic();
    }
}
