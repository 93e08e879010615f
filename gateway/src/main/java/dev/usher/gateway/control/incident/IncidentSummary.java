package dev.usher.gateway.control.incident;

import dev.usher.gateway.core.verdict.FigureFormat;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/// Says the worst of some incidents in one line, for `usher status` and the Overview.
///
/// @param withSenders whether the reader may see addresses
public record IncidentSummary(long nowEpochMillis, boolean withSenders) {
    private static final int KINDS_MAX = 2;

    /// Names the largest incident of each of the two worst kinds, and the last unclean end. Empty without incidents.
    public String of(List<Incident> incidents) {
        var largest = Stream.of(Incident.Kind.values())
                .flatMap(kind -> incidents.stream()
                        .filter(each -> each.kind() == kind)
                        .max(Comparator.comparingLong(Incident::amount).thenComparingLong(Incident::endedEpochMillis))
                        .stream())
                .limit(KINDS_MAX);
        var lastEnd = incidents.stream()
                .filter(each -> each.kind() == Incident.Kind.UNCLEAN_END)
                .min(Incident.LATEST_FIRST);
        var named = Stream.concat(largest, lastEnd.stream())
                .distinct()
                .map(this::describe)
                .toList();
        int others = incidents.size() - named.size();
        return String.join("; ", named) + (others > 0 ? "; and " + others + " more" : "");
    }

    private String describe(Incident incident) {
        var ago = FigureFormat.time(Math.max(0, nowEpochMillis - incident.endedEpochMillis()) / 1000) + " ago";
        if (incident.kind() == Incident.Kind.UNCLEAN_END) {
            return "unclean end of %s %s, which %s".formatted(incident.gateway(), ago, incident.effect());
        }
        return "%s%s until %s (%s)"
                .formatted(
                        incident.effect(),
                        whose(incident),
                        incident.isOngoing(nowEpochMillis) ? "now" : ago,
                        incident.cause());
    }

    private String whose(Incident incident) {
        if (!withSenders || incident.senders().isEmpty()) {
            return "";
        }
        var first = incident.senders().getFirst();
        return first.amount() >= incident.amount()
                ? ", all from " + first.address() + ","
                : ", " + FigureFormat.number((double) first.amount()) + " from " + first.address() + ",";
    }
}
