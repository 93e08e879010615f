package dev.usher.gateway.app;

import dev.usher.foundation.time.Ticker;
import dev.usher.foundation.time.Timers;
import dev.usher.gateway.app.process.StartupSockets;
import dev.usher.gateway.control.cluster.rules.DeclaredClustersAndListeners;
import dev.usher.gateway.core.config.GatewayConfiguration;
import dev.usher.gateway.core.snapshot.SnapshotHolder;
import java.nio.file.Path;
import java.util.Deque;
import java.util.function.Supplier;

/// What the three builders of a [Gateway] share. Only the thread that starts the gateway adds to `stops`.
///
/// @param inUse gives the configuration, which a reload replaces
/// @param stops what stops each component that was started, the last one first
record StartupContext(
        Path file,
        Supplier<GatewayConfiguration> inUse,
        StartupSockets startupSockets,
        SnapshotHolder snapshots,
        Ticker ticker,
        Timers timers,
        Deque<Runnable> stops) {

    GatewayConfiguration configuration() {
        return inUse.get();
    }

    DeclaredClustersAndListeners declarations() {
        return DeclaredClustersAndListeners.of(configuration());
    }

    /// Has `stop` run before the stops of all that was started earlier.
    void onStop(Runnable stop) {
        stops.push(stop);
    }
}
