package dev.usher.gateway.control.report;

import dev.usher.gateway.control.json.RecordDecoder;
import dev.usher.gateway.control.report.OverviewParts.VerdictPart;
import dev.usher.gateway.control.store.GatewayInstance;
import dev.usher.gateway.control.store.GatewayReportRows;
import dev.usher.gateway.control.store.GatewayReportRows.OverviewRow;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The other processes' reports about Directors, as a transaction has read them. *Immutable.*
///
/// @param unreported the gateways that may have traffic, but have stored no report yet or send no heartbeats
record StoredDirectorReports(List<Received> reports, List<String> unreported, long readNanos) {
    static final String PART = "directors";

    record Received(GatewayInstance gateway, long ageMillis, DirectorReport report) {}

    static StoredDirectorReports read(GatewayReportRows rows, GatewayInstance self, long nowNanos) {
        var stored = part(rows, PART);
        var verdicts = part(rows, OverviewParts.VERDICT);
        var reports = new ArrayList<Received>();
        var unreported = new ArrayList<String>();
        for (var heartbeat : GatewayDirectory.otherHeartbeats(rows, self)) {
            var gateway = heartbeat.gateway();
            var verdict = verdicts.get(gateway);
            if (verdict != null
                    && RecordDecoder.decode(verdict.content(), VerdictPart.class)
                            .stopped()) {
                continue;
            }
            var row = stored.get(gateway);
            if (row == null || !GatewayDirectory.isRunning(heartbeat)) {
                unreported.add(gateway.name());
            } else {
                var report = RecordDecoder.decode(row.content(), DirectorReport.class);
                reports.add(new Received(gateway, row.ageMillis(), report));
            }
        }
        reports.removeIf(each -> each.report.replaced());
        reports.sort(Comparator.comparing(each -> each.gateway.toString()));
        return new StoredDirectorReports(List.copyOf(reports), List.copyOf(unreported), nowNanos);
    }

    private static Map<GatewayInstance, OverviewRow> part(GatewayReportRows rows, String name) {
        return rows.overviews(name, GatewayDirectory.LISTED_TIME.multipliedBy(2)).stream()
                .collect(Collectors.toMap(OverviewRow::gateway, row -> row));
    }

    /// Returns a copy without reports, in which all their gateways count as unreported. It is used once the
    /// reports are too old to count.
    StoredDirectorReports expired() {
        var names = Stream.concat(unreported.stream(), reports.stream().map(each -> each.gateway.name()));
        return new StoredDirectorReports(List.of(), names.toList(), readNanos);
    }
}
