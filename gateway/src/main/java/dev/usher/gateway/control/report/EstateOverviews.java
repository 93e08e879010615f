package dev.usher.gateway.control.report;

import dev.usher.gateway.control.json.RecordDecoder;
import dev.usher.gateway.control.report.OverviewParts.VerdictPart;
import dev.usher.gateway.control.store.GatewayInstance;
import dev.usher.gateway.control.store.GatewayReportRows;
import dev.usher.gateway.control.store.GatewayReportRows.OverviewRow;
import dev.usher.gateway.core.verdict.HistorySpan;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// The overviews that this gateway and the others on its store have reported at one moment, and the gateways
/// that have no current one.
///
/// @param verdicts the findings and totals of the running processes that report, and of those that stopped in
///     about the last minute
/// @param stale the reason, by gateway name, why a gateway has no current figures
/// @param others the other processes' rows of the further overview part that was asked for, such as the senders
public record EstateOverviews(
        LocalGateway local,
        Map<GatewayInstance, VerdictPart> verdicts,
        Map<String, String> stale,
        List<OverviewRow> others,
        boolean storeUnavailable) {
    private static final long AGE_MILLIS_MAX =
            GatewayReportWriter.REFRESH_INTERVAL.plusSeconds(15).toMillis();

    /// Tells which gateways' figures a response includes, which gateways have no current figures, and whether
    /// the store was unavailable.
    public record Coverage(List<String> gateways, List<String> staleGateways, boolean storeUnavailable) {}

    public static EstateOverviews alone(LocalGateway local, boolean storeUnavailable) {
        return new EstateOverviews(
                local,
                new LinkedHashMap<>(Map.of(local.instance(), OverviewParts.verdict(local.overview(), false))),
                new TreeMap<>(),
                new ArrayList<>(),
                storeUnavailable);
    }

    /// Reads the overviews of all gateways, with their traffic history over `span`. The future fails if the
    /// shared store is unavailable, as that of [#withSenders] does.
    ///
    /// @param span the period of the history; null for no history
    public static CompletableFuture<EstateOverviews> withHistory(LocalGateway local, @Nullable HistorySpan span) {
        return read(
                local,
                rows -> span == null
                        ? List.of()
                        : rows.overviews(span.code, Duration.ofMillis(span.stepMillis * span.steps)));
    }

    public static CompletableFuture<EstateOverviews> withSenders(LocalGateway local) {
        return read(local, rows -> rows.overviews(OverviewParts.SENDERS, Duration.ofMillis(AGE_MILLIS_MAX)));
    }

    public static CompletableFuture<EstateOverviews> withMap(LocalGateway local) {
        return read(local, rows -> rows.overviews(MapPart.NAME, Duration.ofMillis(AGE_MILLIS_MAX)));
    }

    private static CompletableFuture<EstateOverviews> read(
            LocalGateway local, Function<GatewayReportRows, List<OverviewRow>> part) {
        var store = local.sharedStore();
        if (store == null) {
            return CompletableFuture.completedFuture(alone(local, false));
        }
        return store.read(transaction -> {
            var estate = alone(local, false);
            estate.addOthers(transaction.gatewayReports());
            part.apply(transaction.gatewayReports()).stream()
                    .filter(row -> !row.gateway().equals(local.instance()))
                    .forEach(estate.others::add);
            return estate;
        });
    }

    private void addOthers(GatewayReportRows rows) {
        var expected = new HashMap<GatewayInstance, Boolean>();
        for (var heartbeat : new GatewayDirectory(local).otherHeartbeats(rows)) {
            expected.put(heartbeat.gateway(), GatewayDirectory.isRunning(heartbeat));
        }
        for (var row : rows.overviews(OverviewParts.VERDICT, GatewayDirectory.LISTED_TIME.multipliedBy(2))) {
            var verdict = RecordDecoder.decode(row.content(), VerdictPart.class);
            boolean stopped = verdict.stopped();
            boolean current =
                    row.ageMillis() < AGE_MILLIS_MAX && (stopped || expected.getOrDefault(row.gateway(), false));
            if (current) {
                verdicts.put(row.gateway(), verdict);
            }
            if (current || stopped) {
                expected.remove(row.gateway());
            }
        }
        // A gateway is not stale if one of its processes reports. It has two during a takeover.
        var reporting = coverage().gateways();
        expected.keySet().removeIf(gateway -> reporting.contains(gateway.name()));
        expected.forEach((gateway, running) ->
                stale.put(gateway.name(), running ? "is starting" : "has died, or cannot reach the store"));
    }

    boolean isRunning(GatewayInstance gateway) {
        var verdict = verdicts.get(gateway);
        return verdict != null && !verdict.stopped();
    }

    public Coverage coverage() {
        return new Coverage(
                verdicts.keySet().stream()
                        .filter(this::isRunning)
                        .map(GatewayInstance::name)
                        .distinct()
                        .sorted()
                        .toList(),
                List.copyOf(stale.keySet()),
                storeUnavailable);
    }
}
