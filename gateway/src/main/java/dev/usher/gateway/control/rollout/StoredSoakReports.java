package dev.usher.gateway.control.rollout;

import dev.usher.gateway.control.api.json.RecordDecoder;
import dev.usher.gateway.control.api.json.RecordEncoder;
import dev.usher.gateway.control.rollout.plan.SoakReport;
import dev.usher.gateway.control.store.GatewayInstance;
import dev.usher.gateway.control.store.GatewayReportRows;
import dev.usher.gateway.control.store.InternalStateTransaction;
import dev.usher.gateway.core.model.ClusterName;
import java.time.Duration;
import java.util.List;

/// The other processes' reports about one cluster, as a transaction has read them. *Immutable.*
record StoredSoakReports(List<SoakReport.Received> others) {
    static final StoredSoakReports NONE = new StoredSoakReports(List.of());

    /// As long as the longest soak.
    private static final Duration KEPT_TIME = Duration.ofDays(1);

    /// Stores `own`, and reads the others.
    static StoredSoakReports exchange(
            InternalStateTransaction transaction, ClusterName cluster, GatewayInstance self, SoakReport own) {
        var rows = transaction.gatewayReports();
        var part = GatewayReportRows.soakPart(cluster);
        rows.putOverview(self, part, RecordEncoder.encode(own).encode(), KEPT_TIME);
        var live = transaction.activeGateways();
        return new StoredSoakReports(rows.overviews(part, KEPT_TIME).stream()
                .filter(row -> !row.gateway().equals(self))
                .map(row -> new SoakReport.Received(
                        RecordDecoder.decode(row.content(), SoakReport.class),
                        live.contains(row.gateway().toString()),
                        row.ageMillis()))
                .toList());
    }

    /// The same reports when they are `millis` older.
    List<SoakReport.Received> after(long millis) {
        return others.stream()
                .map(each -> each.withAge(each.ageMillis() + millis))
                .toList();
    }
}
