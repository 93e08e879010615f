package dev.usher.gateway.app;

import dev.usher.foundation.time.Ticker;
import dev.usher.foundation.time.Timers;
import dev.usher.gateway.app.process.StartupSockets;
import dev.usher.gateway.control.cluster.rules.DeclaredClustersAndListeners;
import dev.usher.gateway.core.config.GatewayConfiguration;
import dev.usher.gateway.core.snapshot.SnapshotHolder;
import dev.usher.gateway.data.delivery.spool.SpoolOwner;
import dev.usher.gateway.data.observability.MetricRegistry;
import java.nio.file.Path;
import java.util.function.Supplier;

/// The objects that all parts of a [Gateway] share. *Thread-safe.*
///
/// @param inUse a supplier of the current configuration, which a reload replaces
/// @param metrics the registry in which each part publishes its metrics
record StartupContext(
        Path file,
        SpoolOwner spoolOwner,
        Supplier<GatewayConfiguration> inUse,
        StartupSockets startupSockets,
        SnapshotHolder snapshots,
        Ticker ticker,
        Timers timers,
        MetricRegistry metrics) {

    GatewayConfiguration configuration() {
        return inUse.get();
    }

    DeclaredClustersAndListeners declarations() {
        return DeclaredClustersAndListeners.of(configuration());
    }
}
