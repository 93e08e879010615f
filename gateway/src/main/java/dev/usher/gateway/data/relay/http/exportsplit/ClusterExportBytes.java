package dev.usher.gateway.data.relay.http.exportsplit;

import dev.usher.gateway.core.model.ClusterName;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/// Counts the memory that the OTLP exports of each cluster hold. A cluster that holds none has no entry.
/// *Thread-safe.*
public final class ClusterExportBytes {
    private final Map<ClusterName, Long> held = new ConcurrentHashMap<>();

    /// Adds `change` to the bytes of `cluster`, and returns the new total.
    long add(ClusterName cluster, long change) {
        var total = held.merge(cluster, change, (before, more) -> before + more == 0 ? null : before + more);
        return total == null ? 0 : total;
    }
}
