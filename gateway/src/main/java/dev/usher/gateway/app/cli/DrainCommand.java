package dev.usher.gateway.app.cli;

import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `usher drain DIRECTOR`: stops new requests to a Director, so that it can be taken down without loss.
@Command(
        name = "drain",
        description =
                "Stops new requests to a Director; those in flight finish. Without a store this does not survive a restart of the gateway.",
        mixinStandardHelpOptions = true)
final class DrainCommand extends ApiCommand {

    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("HH:mm:ss");
    private static final Duration POLL_INTERVAL = Duration.ofMillis(250);

    /// How long after its deadline a drain may still have requests in flight.
    private static final Duration GRACE = Duration.ofSeconds(10);

    @Parameters(paramLabel = "DIRECTOR", converter = NameConverter.class, description = "Its name.")
    private String director = "";

    @Option(
            names = "--timeout",
            paramLabel = "TIME",
            converter = DurationConverter.class,
            description = "Requests still in flight after this time are cut. Default: 60s.")
    private Duration timeout = Duration.ofSeconds(60);

    @Option(names = "--force", description = "Even when fewer than a majority of the cluster's Directors remain.")
    private boolean force;

    @Option(names = "--wait", description = "Returns when no request is in flight any more.")
    private boolean wait;

    @Override
    public Integer call() throws IOException, InterruptedException {
        var client = apiClient();
        var path = "/directors/" + director;
        var body = new JsonObject().put("timeout", timeout.toMillis() + "ms").put("force", force);
        var response = client.post(path + "/drain", body);
        if (!wait || isDrained(response)) {
            return print(response, this::sentence);
        }
        // A table shows every response; JSON and YAML only the last one.
        if (format == Format.TABLE) {
            print(response, this::sentence);
        }
        var ticker = context().ticker();
        long start = ticker.nanos();
        while (ticker.nanos() - start < timeout.plus(GRACE).toNanos()) {
            context().sleeper().sleep(POLL_INTERVAL);
            response = client.get(path);
            if (isDrained(response)) {
                return print(response, this::sentence);
            }
            if (!"draining".equals(response.getString("state"))) {
                throw new IOException(
                        director + " is " + response.getString("state") + ": somebody else ended the drain.");
            }
        }
        throw new IOException(director + " still has requests in flight, after its deadline.");
    }

    private String sentence(JsonObject response) {
        var state = director + " is drained: nothing in flight at this gateway.";
        if (!isDrained(response)) {
            int inFlight = response.getInteger("in_flight");
            state = director + " is " + response.getString("state") + ": " + inFlight
                    + (inFlight == 1 ? " request" : " requests") + " in flight, cut at "
                    + TIME.format(Instant.parse(response.getString("deadline"))
                            .atZone(context().zone())) + ".";
        }
        // When the Director's own sidecar refuses the drain, other gateways may not know of it.
        var sidecar = response.getValue("sidecar") instanceof String refusal && refusal.startsWith("refused")
                ? " Its sidecar " + refusal + "."
                : "";
        return state + noteOf(response) + sidecar + "\n";
    }

    private static boolean isDrained(JsonObject response) {
        return "drained".equals(response.getString("state"));
    }

    private static String noteOf(JsonObject response) {
        return (" " + response.getString("note", "")).stripTrailing();
    }

    /// `usher undrain DIRECTOR`: ends a drain.
    @Command(
            name = "undrain",
            description = "Lets a drained Director be chosen again.",
            mixinStandardHelpOptions = true)
    static final class Undrain extends ApiCommand {

        @Parameters(paramLabel = "DIRECTOR", converter = NameConverter.class, description = "Its name.")
        private String director = "";

        @Override
        public Integer call() throws IOException, InterruptedException {
            return print(apiClient().post("/directors/" + director + "/undrain", new JsonObject()), this::sentence);
        }

        private String sentence(JsonObject response) {
            var state = response.getString("state");
            var outcome = switch (state) {
                case "healthy" -> "takes requests again";
                // The Director's own sidecar may drain it as well.
                case "draining", "drained" -> "is still drained by its own sidecar";
                case "withdrawn" ->
                    "is no longer drained, but takes no requests until its own sidecar says that it can";
                default -> "is no longer drained, but takes no requests";
            };
            return director + " " + outcome + "; it is " + state + "." + noteOf(response) + "\n";
        }
    }
}
