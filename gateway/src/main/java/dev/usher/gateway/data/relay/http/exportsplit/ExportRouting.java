package dev.usher.gateway.data.relay.http.exportsplit;

import dev.usher.gateway.core.config.cluster.BalancingSettings;
import dev.usher.gateway.data.relay.exportsplit.OtlpSignal;

/// What binds the data of an export to certain Directors.
enum ExportRouting {
    BY_TRACE,
    BY_RESOURCE,
    /// Any Director may get any part, so the export is split only by tenant.
    NONE;

    static ExportRouting of(BalancingSettings balancing, OtlpSignal signal) {
        if (balancing.splitsResources()) {
            return BY_RESOURCE;
        }
        return balancing.splitsTraces() && signal == OtlpSignal.TRACES ? BY_TRACE : NONE;
    }
}
