package dev.usher.gateway.app.cli.drain;

import static dev.usher.gateway.app.client.ControlCharacterEscaper.escapeLine;

import dev.usher.gateway.app.cli.api.ApiCommand;
import dev.usher.gateway.app.cli.api.KnownNames;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `usher drain DIRECTOR`: stops new requests to a Director, so that it can be taken down without loss.
@Command(
        name = "drain",
        description = "Stops new requests to a Director; those in flight finish."
                + " Without a store this does not survive a restart of the gateway.")
public final class DrainCommand extends ApiCommand {

    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("HH:mm:ss");

    @Mixin
    private DirectorArgument argument = new DirectorArgument();

    @Option(
            names = "--timeout",
            paramLabel = "TIME",
            description = "Requests and connections still open after this time are cut. Default: 60s.")
    private Duration timeout = Duration.ofSeconds(60);

    @Option(
            names = "--force",
            description = "Drains even the last Director of a pool, or one without which a cluster with sidecars"
                    + " has no majority.")
    private boolean force;

    @Option(
            names = "--wait",
            description = "Returns when nothing is in flight at any gateway of the store."
                    + " A gateway that cannot report is named, and not waited for.")
    private boolean wait;

    @Override
    public Integer call() throws IOException, InterruptedException {
        var director = argument.resolve(this);
        var client = apiClient();
        var path = "/directors/" + director;
        var body = new JsonObject().put("timeout", timeout.toMillis() + "ms").put("force", force);
        long start = context().ticker().nanos();
        var response = client.post(path + "/drain", body);
        if (!wait) {
            return print(response, this::sentence);
        }
        // A table shows the first response too; JSON and YAML only the last one.
        if (format == Format.TABLE && !new DrainProgress(response).isDrained()) {
            print(response, this::sentence);
        }
        var last = new DrainWait(this, director).await(response, timeout, start);
        int code = print(last.response(), this::sentence);
        if (!last.advice().isEmpty()) {
            note(last.advice());
        }
        return code;
    }

    private String sentence(JsonObject response) {
        var director = argument.name;
        var progress = new DrainProgress(response);
        var state = director + " is drained: nothing in flight at "
                + (progress.advice().isEmpty() ? "any" : "this") + " gateway.";
        if (!progress.isDrained()) {
            state = director + " is " + (progress.isInForce() ? "draining" : response.getString("state")) + ": "
                    + awaited(progress)
                    + " cut at "
                    + TIME.format(Instant.parse(response.getString("deadline"))
                            .atZone(context().zone())) + ".";
        }
        // When the Director's own sidecar refuses the drain, other gateways may not know of it.
        var sidecar = response.getValue("sidecar") instanceof String refusal && refusal.startsWith("refused")
                ? " Its sidecar " + refusal + "."
                : "";
        return escapeLine(state + noteOf(response) + sidecar) + "\n";
    }

    /// Returns the part of the drain's status sentence that says what it waits for: the gateways that have not
    /// confirmed it, or else the number of open exchanges. The total is no count of exchanges until every
    /// gateway has applied the drain.
    private static String awaited(DrainProgress progress) {
        var behind = progress.gatewaysWhere(gateway -> !gateway.getBoolean("applied"));
        if (!behind.isEmpty()) {
            return "not yet confirmed by " + behind + ". What stays open is";
        }
        int inFlight = progress.inFlight();
        return inFlight + (inFlight == 1 ? " request or connection" : " requests or connections") + " open,";
    }

    private static String noteOf(JsonObject response) {
        return escapeLine(" " + response.getString("note", "")).stripTrailing();
    }

    /// The argument that names a Director, either as `NAME` or, as in other commands, as `director NAME`.
    static final class DirectorArgument {

        @Parameters(
                index = "0..1",
                arity = "1..2",
                hideParamSyntax = true,
                paramLabel = "DIRECTOR",
                converter = KnownNames.Converter.class,
                description = KnownNames.DIRECTOR_FORMS + " The word director may come first.")
        private List<String> words = new ArrayList<>();

        private String name = "";

        String resolve(ApiCommand command) throws IOException {
            if (words.size() > 1 && !words.getFirst().equalsIgnoreCase("director")) {
                throw command.wrongUsage(String.join(" ", words) + " (expected: NAME, or director NAME)");
            }
            name = command.knownNames().director(words.getLast());
            return name;
        }
    }

    /// `usher undrain DIRECTOR`: ends a drain.
    @Command(name = "undrain", description = "Ends a drain, so that the Director gets new traffic again.")
    public static final class Undrain extends ApiCommand {

        @Mixin
        private DirectorArgument argument = new DirectorArgument();

        @Override
        public Integer call() throws IOException, InterruptedException {
            var director = argument.resolve(this);
            return print(apiClient().post("/directors/" + director + "/undrain", new JsonObject()), this::sentence);
        }

        private String sentence(JsonObject response) {
            var director = argument.name;
            var state = response.getString("state");
            // The response usually comes before the sidecar's next report.
            if (state.equals("withdrawn")) {
                return director + " is no longer drained; it takes requests as soon as its sidecar reports it healthy."
                        + noteOf(response) + "\n";
            }
            // A Director that has just been restarted has not passed enough health checks yet.
            if (state.equals("unhealthy")) {
                return director + " is no longer drained; it is still unhealthy, and takes requests as soon as it"
                        + " passes its health checks." + noteOf(response) + "\n";
            }
            var outcome = switch (state) {
                case "healthy" -> "takes requests again";
                // The Director's own sidecar may drain it as well.
                case "draining", "drained" -> "is still drained by its own sidecar";
                default -> "is no longer drained, but takes no requests";
            };
            return director + " " + outcome + "; it is " + escapeLine(state) + "." + noteOf(response) + "\n";
        }
    }
}
