package dev.usher.gateway.control.rollout;

import dev.usher.gateway.control.json.RecordDecoder;
import dev.usher.gateway.control.json.RecordEncoder;
import dev.usher.gateway.control.rollout.plan.RolloutStep;
import dev.usher.gateway.control.rollout.plan.SoakReport;
import dev.usher.gateway.control.store.GatewayInstance;
import dev.usher.gateway.control.store.GatewayReportRows;
import dev.usher.gateway.control.store.InternalStateTransaction;
import dev.usher.gateway.control.store.RunningGateway;
import dev.usher.gateway.core.model.ClusterName;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// The soak reports of the other gateway processes about one cluster, as a transaction has read them. *Immutable.*
record StoredSoakReports(List<SoakReport.Received> others) {
    static final StoredSoakReports NONE = new StoredSoakReports(List.of());

    /// How long a report stays in the store, which is as long as the longest soak.
    private static final Duration KEPT_TIME = Duration.ofDays(1);

    /// For how long after its last report a gateway that took no part in the drain is taken to have the cluster.
    private static final Duration UNCONFIRMED_SILENCE_MAX = Duration.ofMinutes(10);

    /// Stores this gateway's report `own`, and reads those of the others. A running gateway that has stored none
    /// gets an old, empty report.
    ///
    /// @param step the rollout's open step, or null if there is none
    static StoredSoakReports exchange(
            InternalStateTransaction transaction,
            ClusterName cluster,
            GatewayInstance self,
            SoakReport own,
            @Nullable RolloutStep step) {
        var rows = transaction.gatewayReports();
        var part = GatewayReportRows.soakPart(cluster);
        rows.putOverview(self, part, RecordEncoder.encode(own).encode(), KEPT_TIME);
        var active = transaction.activeGateways().stream()
                .map(GatewayInstance::parse)
                .toList();
        // A gateway that is overloaded also misses heartbeats, so it counts for as long as it counts as running.
        var missing = transaction.runningGateways().stream()
                .map(RunningGateway::name)
                .filter(name -> !name.equals(self.name()))
                .collect(Collectors.toCollection(TreeSet::new));
        var others = new ArrayList<SoakReport.Received>();
        for (var row : rows.overviews(part, KEPT_TIME)) {
            var name = row.gateway().name();
            // Without an active process of that name, the first row stands for it, which is the newest.
            boolean live = active.contains(row.gateway())
                    || (missing.contains(name)
                            && active.stream().noneMatch(each -> each.name().equals(name)));
            if (live) {
                missing.remove(name);
            }
            if (!row.gateway().equals(self)) {
                var report = RecordDecoder.decode(row.content(), SoakReport.class);
                others.add(new SoakReport.Received(name, report, live, row.ageMillis()));
            }
        }
        missing.forEach(name -> others.add(new SoakReport.Received(name, SoakReport.NONE, true, KEPT_TIME.toMillis())));
        return new StoredSoakReports(others.stream()
                .map(each -> lacksCluster(each, step) ? each.notLive() : each)
                .toList());
    }

    /// Whether the report's gateway seems not to serve the cluster, because it took no part in the step's drain and
    /// has not reported for long. Gateways on one store can declare different clusters in their files.
    private static boolean lacksCluster(SoakReport.Received received, @Nullable RolloutStep step) {
        var unconfirmed = step == null ? null : step.unconfirmedGateways();
        return unconfirmed != null
                && unconfirmed.contains(received.gateway())
                && received.ageMillis() >= UNCONFIRMED_SILENCE_MAX.toMillis();
    }

    /// Returns the reports with `millis` added to their ages.
    List<SoakReport.Received> after(long millis) {
        return others.stream()
                .map(each -> each.withAge(each.ageMillis() + millis))
                .toList();
    }
}
