package dev.usher.gateway.control.reconcile;

import dev.usher.gateway.control.publish.SnapshotBuilder;
import dev.usher.gateway.control.store.ProposedRows;
import dev.usher.gateway.control.store.StoreCopy;
import dev.usher.gateway.core.config.GatewayConfiguration;
import dev.usher.gateway.core.lockout.ProposedChange;
import java.util.HashMap;
import java.util.Map;

/// Builds snapshots as the [ConfigurationReconciler] does, from what that has last applied, and publishes none.
/// *Confined to one thread.*
public final class SnapshotDraft {
    private final GatewayConfiguration configuration;
    private final StoreCopy copy;
    private final ClusterMerger merger;
    private final SnapshotBuilder builder;
    private final DeviceAssignments devices = new DeviceAssignments();

    SnapshotDraft(GatewayConfiguration configuration, StoreCopy copy, ClusterMerger merger, SnapshotBuilder builder) {
        this.configuration = configuration;
        this.copy = copy;
        this.merger = merger;
        this.builder = builder;
    }

    public ProposedChange with(ProposedRows rows) {
        return new ProposedChange(build(configuration, copy), build(configuration, rows.applyTo(copy)));
    }

    public ProposedChange with(GatewayConfiguration next) {
        return new ProposedChange(build(configuration, copy), build(next, copy));
    }

    /// The names of the registered Devices, by their addresses.
    public Map<String, String> deviceNames() {
        var names = new HashMap<String, String>();
        for (var device : copy.devices()) {
            if (device.address() != null) {
                names.put(device.address(), device.name());
            }
        }
        return names;
    }

    private ProposedChange.Side build(GatewayConfiguration file, StoreCopy rows) {
        var snapshot = builder.build(
                file.listeners(), merger.merge(file.clusters(), rows).clusters(), true);
        return new ProposedChange.Side(file.listeners(), devices.addTo(snapshot, file.listeners(), rows));
    }
}
