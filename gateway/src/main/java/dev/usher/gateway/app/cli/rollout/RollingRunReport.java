package dev.usher.gateway.app.cli.rollout;

import static dev.usher.gateway.app.client.AdminApiClient.items;
import static dev.usher.gateway.app.client.AdminApiClient.objects;
import static dev.usher.gateway.app.client.ControlCharacterEscaper.escapeLine;

import dev.usher.gateway.app.cli.api.ResourceReader;
import dev.usher.gateway.app.cli.base.TextTable;
import dev.usher.gateway.app.cli.drain.DrainProgress;
import dev.usher.gateway.app.cli.printer.IncidentPrinter;
import dev.usher.gateway.app.cli.rollout.RollingRunStep.Outcome;
import dev.usher.gateway.app.cli.rollout.RollingRunStep.Result;
import dev.usher.gateway.app.client.AdminApiClient;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Records how far `usher rollout run` has come and what failed meanwhile, and formats its result. *Confined to
/// one thread.*
final class RollingRunReport {
    private static final int LISTED_MAX = 20;
    private static final Duration LAST_READ_TIMEOUT = Duration.ofSeconds(10);

    private final ClusterReading start;
    private final long startEpochMillis;
    private final AnswerTally tally;
    private final Map<String, Outcome> outcomes = new HashMap<>();
    private final Set<String> unreportedGateways = new TreeSet<>();
    private @Nullable String stoppedAt;

    /// Creates the report of a run over the Directors of `start`. Those before `first` are marked as skipped.
    ///
    /// @param first the Director to begin with; null for the cluster's first
    RollingRunReport(ClusterReading start, @Nullable String first, long startEpochMillis) {
        this.start = start;
        this.startEpochMillis = startEpochMillis;
        this.tally = new AnswerTally(start);
        start.names().stream()
                .takeWhile(name -> first != null && !name.equals(first))
                .forEach(name -> outcomes.put(name, Outcome.untouched(Result.SKIPPED)));
    }

    /// Returns the name of the next Director to update, or null if the run is complete or has stopped.
    /// Directors that have joined since the start are left out.
    @Nullable
    String next() {
        return start.names().stream()
                .filter(name -> !hasStopped() && !outcomes.containsKey(name))
                .findFirst()
                .orElse(null);
    }

    void add(String director, Outcome outcome) {
        outcomes.put(director, outcome);
        stoppedAt = outcome.problem() == null ? null : director;
    }

    boolean hasStopped() {
        return stoppedAt != null;
    }

    void count(ClusterReading reading) {
        tally.add(reading);
        reading.directors().stream()
                .flatMap(each -> new DrainProgress(each).unreportedGateways().stream())
                .takeWhile(_ -> unreportedGateways.size() < LISTED_MAX)
                .forEach(unreportedGateways::add);
    }

    /// Reads the cluster and its incidents a last time, and returns the result of the run as JSON.
    ///
    /// @param commandsToGoOn a function that returns the commands which continue a stopped run, given the
    ///     Director to go on with and those to undrain first
    JsonObject finish(AdminApiClient client, BiFunction<String, List<String>, List<String>> commandsToGoOn) {
        ClusterReading end = null;
        JsonArray incidents = null;
        try {
            client.setResponseTimeout(LAST_READ_TIMEOUT);
            end = new ClusterReading(start.cluster(), items(client.get(ClusterReading.directorsPath(start.name()))));
            count(end);
            var query = "?cluster=" + start.name() + "&from=" + Instant.ofEpochMilli(startEpochMillis);
            incidents = IncidentPrinter.read(client, query, LISTED_MAX).getJsonArray("items");
        } catch (IOException _) {
            // The result says what is unknown.
        }
        var director = stoppedAt;
        var commands = director == null
                ? List.<String>of()
                : commandsToGoOn.apply(director, outcome(director).leftDrained() ? List.of(director) : List.of());
        return new JsonObject()
                .put("cluster", start.name())
                .put("state", director == null ? "completed" : "stopped")
                .put("stopped_at", director)
                .put("reason", director == null ? null : outcome(director).problem())
                .put("directors", new JsonArray(rows(end)))
                .put("incidents", incidents)
                .put("unreported_gateways", new JsonArray(List.copyOf(unreportedGateways)))
                .put("next_commands", new JsonArray(commands));
    }

    private Outcome outcome(String director) {
        return outcomes.getOrDefault(director, Outcome.untouched(Result.NOT_STARTED));
    }

    private List<JsonObject> rows(@Nullable ClusterReading end) {
        var present = end == null ? List.<String>of() : ResourceReader.names(end.directors());
        return Stream.concat(start.names().stream(), present.stream())
                .distinct()
                .map(name -> new JsonObject()
                        .put("name", name)
                        .put("step", outcome(name).result().name().toLowerCase(Locale.ROOT))
                        .put("state", end == null ? "unknown" : state(end.director(name)))
                        .put("requests", tally.requests(name))
                        .put("failures", tally.failures(name))
                        .put("cut", outcome(name).cut()))
                .toList();
    }

    private static String state(@Nullable JsonObject director) {
        return director == null ? "removed" : director.getString("state");
    }

    /// Formats the result of [#finish] as a table and sentences for people.
    String format(JsonObject result) {
        var table = table(result.getJsonArray("directors"));
        var lines = new ArrayList<>(whatFailed(result));
        var commands = result.getJsonArray("next_commands");
        if (commands.isEmpty()) {
            var rows = objects(result, "directors");
            long done = rows.stream()
                    .filter(row -> "done".equals(row.getString("step")))
                    .count();
            lines.add("Completed: " + done + " of " + rows.size() + " Directors of " + result.getString("cluster")
                    + " are done.");
        } else {
            lines.add("Stopped at " + result.getString("stopped_at") + ": " + result.getString("reason"));
            lines.add("To go on, after any repair:");
            commands.forEach(command -> lines.add("  " + command));
        }
        return table + "\n"
                + lines.stream().map(line -> escapeLine(line) + "\n").collect(Collectors.joining());
    }

    /// Formats a row for each Director. The column of messages comes last, so that scripts find the others in place.
    private String table(JsonArray directors) {
        var header = new ArrayList<@Nullable Object>(List.of("DIRECTOR", "STEP", "STATE", "REQUESTS", "FAILED", "CUT"));
        if (tally.hasMessages()) {
            header.add("MESSAGES");
        }
        return TextTable.format(header, directors, row -> {
            var name = row.getString("name");
            return Arrays.<@Nullable Object>asList(
                            name,
                            row.getValue("step"),
                            row.getValue("state"),
                            tally.requestsOfSenders(name),
                            row.getValue("failures"),
                            row.getValue("cut"),
                            tally.messages(name))
                    .subList(0, header.size());
        });
    }

    private String totals(JsonObject result) {
        long failures = sum(result, "failures");
        long cut = sum(result, "cut");
        if (!tally.hasMessages()) {
            return "Meanwhile %d of %d requests to Directors failed, and %d were cut at a drain's deadline."
                    .formatted(failures, sum(result, "requests"), cut);
        }
        var traffic = AnswerTally.describeTraffic(
                start.names().stream().mapToLong(tally::messages).sum(),
                start.names().stream().mapToLong(tally::requestsOfSenders).sum());
        return "Meanwhile the Directors got " + traffic + ". Of the attempts to send to them, " + failures
                + " failed, and " + cut + " were cut at a drain's deadline.";
    }

    private List<String> whatFailed(JsonObject result) {
        var lines = new ArrayList<>(List.of(totals(result)));
        for (var incident : objects(result, "incidents")) {
            lines.add("Incident at gateway %s since %s: %s; %s"
                    .formatted(
                            incident.getValue("gateway"),
                            incident.getValue("started_at"),
                            incident.getValue("effect"),
                            incident.getValue("cause")));
        }
        if (result.getValue("incidents") == null) {
            lines.add("The gateway did not answer at the end, so more may have failed.");
        }
        var unreported = result.getJsonArray("unreported_gateways");
        if (!unreported.isEmpty()) {
            lines.add("Not counted are the gateways that could not report: " + TextTable.joined(unreported) + ".");
        }
        return lines;
    }

    private static long sum(JsonObject result, String key) {
        return objects(result, "directors").stream()
                .mapToLong(row -> row.getLong(key))
                .sum();
    }
}
