package dev.usher.gateway.control.api.events;

import dev.usher.foundation.time.Ticker;
import dev.usher.gateway.control.cluster.ClusterStateTracker;
import dev.usher.gateway.control.cluster.rules.DeclaredClustersAndListeners;
import dev.usher.gateway.control.store.Store;
import dev.usher.gateway.control.store.StoreCopyCache;
import dev.usher.gateway.core.snapshot.SnapshotHolder;
import dev.usher.gateway.core.status.DataPlaneDirectorStatuses;
import dev.usher.gateway.core.status.TrafficHistory;
import dev.usher.gateway.core.verdict.Finding;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// What the [EventBroadcaster] reads to detect changes.
///
/// @param storeAccess null without a store
public record EventStreamDependencies(
        ClusterStateTracker clusterStates,
        Supplier<DeclaredClustersAndListeners> declarations,
        SnapshotHolder snapshots,
        DataPlaneDirectorStatuses directorStatusProvider,
        Supplier<TrafficHistory> traffic,
        Supplier<List<Finding>> findings,
        @Nullable StoreAccess storeAccess,
        Ticker ticker) {

    /// The store, and the copy of its rows in memory.
    public record StoreAccess(Store store, StoreCopyCache copyCache) {}
}
