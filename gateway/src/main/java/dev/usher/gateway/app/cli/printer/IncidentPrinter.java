package dev.usher.gateway.app.cli.printer;

import dev.usher.gateway.app.client.AdminApiClient;
import dev.usher.gateway.core.verdict.FigureFormat;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Reads incidents, and formats them for `usher get incidents` and `usher status`.
public final class IncidentPrinter {
    private static final String PATH = "/incidents";
    private static final Duration EARLIER = Duration.ofDays(1);
    private static final int NAMED_MAX = 3;

    private IncidentPrinter() {}

    public static JsonObject read(AdminApiClient client, String query, int limit) throws IOException {
        return client.getList(PATH + query, limit);
    }

    /// Adds a page with the summary of the last day's incidents, and at most three of them, to `overview` as
    /// `earlier`, and returns `overview`.
    public static JsonObject withEarlier(JsonObject overview, AdminApiClient client, long nowMillis)
            throws IOException {
        var page = client.get(PATH + "?limit=" + NAMED_MAX + "&from="
                + Instant.ofEpochMilli(nowMillis).minus(EARLIER));
        return overview.put("earlier", page);
    }

    public static String earlierLine(JsonObject page, long nowMillis) {
        long knownMillis = Math.max(0, nowMillis - page.getInstant("since").toEpochMilli());
        boolean wholeDay = knownMillis >= EARLIER.toMillis();
        var summary = page.getString("summary");
        var line = "Earlier: "
                + (summary.isEmpty()
                        ? "no incidents "
                                + (wholeDay
                                        ? "in the last day"
                                        : "since " + time(page, "since") + ", when the record begins")
                        : summary + "; see usher get incidents");
        if (page.getBoolean("store_unavailable")) {
            return line + " (incomplete, as the store is unavailable)";
        }
        if (isInMemory(page)) {
            return line + " (kept in memory only" + (summary.isEmpty() ? "" : ", since " + time(page, "since")) + ")";
        }
        return line;
    }

    /// Returns notes that tell the operator which incidents may be missing from this page, and why.
    public static List<String> notes(JsonObject page) {
        var notes = new ArrayList<String>();
        if (isInMemory(page)) {
            notes.add("This gateway keeps incidents in memory only, and knows of them since " + time(page, "since")
                    + ".");
        } else if (AdminApiClient.items(page).isEmpty()) {
            notes.add("Incidents are known since " + time(page, "since") + ".");
        }
        if (page.getBoolean("store_unavailable")) {
            notes.add("The store is unavailable: incidents of other gateways and of earlier processes may be missing.");
        }
        int unnamed = page.getInteger("may_concern_sender", 0);
        if (unnamed > 0) {
            notes.add("Further incidents that may concern this sender, as their lists of senders are incomplete: "
                    + unnamed + ". Leave out the sender to see them.");
        }
        if (page.getBoolean("limit_reached")) {
            notes.add("The number of incidents is at its limit: of the older ones, only the largest are kept.");
        }
        return notes;
    }

    static JsonObject row(JsonObject incident) {
        return new JsonObject()
                .put("STARTED", time(incident, "started_at"))
                .put("ENDED", incident.getBoolean("ongoing") ? "ongoing" : time(incident, "ended_at"))
                .put("GATEWAY", incident.getValue("gateway"))
                .put("LISTENER", incident.getValue("listener"))
                .put("KIND", incident.getValue("kind"))
                .put("EFFECT", incident.getValue("effect"))
                .put("CAUSE", incident.getValue("cause"))
                .put("SENDERS", senders(incident))
                .put("DIRECTOR", director(incident));
    }

    /// Returns the text for an incident's column `DIRECTOR`: the Director's name, with a quote of its answer if
    /// there is one. An incident has one quote, and does not record which sender got it.
    private static @Nullable String director(JsonObject incident) {
        var senders = AdminApiClient.objects(incident, "senders");
        boolean several = senders.size() > 1
                || senders.stream().anyMatch(each -> each.getLong("amount") < incident.getLong("amount"));
        return incident.getValue("quote") == null
                ? incident.getString("director")
                : "%s said%s: \"%s\""
                        .formatted(
                                Objects.toString(incident.getValue("director"), "A Director"),
                                several ? " to one of the senders" : "",
                                incident.getValue("quote"));
    }

    private static @Nullable String senders(JsonObject incident) {
        var senders = AdminApiClient.objects(incident, "senders");
        long rest = incident.getLong("amount")
                - senders.stream()
                        .limit(NAMED_MAX)
                        .mapToLong(each -> each.getLong("amount"))
                        .sum();
        var others = rest > 0 ? ", other or unknown senders (" + FigureFormat.number((double) rest) + ")" : "";
        return senders.isEmpty()
                ? null
                : senders.stream()
                        .limit(NAMED_MAX)
                        .map(each -> DeviceAccountPrinter.sender(each, "address") + " ("
                                + FigureFormat.number(each.getDouble("amount")) + ")")
                        .collect(Collectors.joining(", ", "", others));
    }

    private static boolean isInMemory(JsonObject page) {
        return page.getString("kept_in").equals("memory");
    }

    private static String time(JsonObject object, String key) {
        return object.getInstant(key).truncatedTo(ChronoUnit.SECONDS).toString();
    }
}
