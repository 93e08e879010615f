package dev.usher.gateway.app.cli.manifest;

import static dev.usher.gateway.app.client.ControlCharacterEscaper.escapeLine;

import dev.usher.foundation.configreader.ConfigReader;
import dev.usher.foundation.configreader.YamlDocument;
import dev.usher.gateway.app.cli.api.ApiCommand;
import dev.usher.gateway.app.cli.api.ResourceKind;
import dev.usher.gateway.app.cli.printer.LockoutPrinter;
import dev.usher.gateway.app.cli.resource.CreateCommand;
import dev.usher.gateway.app.cli.status.WaitCommand;
import dev.usher.gateway.app.client.AdminApiClient;
import dev.usher.gateway.app.client.AdminApiException;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// `usher apply|diff -f FILE`: compares manifests with the gateway's objects, and changes the objects to match.
public abstract class ManifestCommand extends ApiCommand {

    @Option(
            names = {"-f", "--file"},
            required = true,
            paramLabel = "FILE",
            description = "YAML as usher export prints it, or - for standard input; may be repeated.")
    private List<Path> files = new ArrayList<>();

    @Option(
            names = "--read-secrets",
            description =
                    "Reads secrets from the local files and environment variables that the YAML's headers and proxies refer to.")
    private boolean readSecrets;

    private final Set<String> noted = new HashSet<>();

    final List<PlannedChange> plan(AdminApiClient client) throws IOException {
        var documents = new ArrayList<YamlDocument>();
        for (var file : files) {
            boolean input = file.toString().equals("-");
            try (var in = ConfigReader.decode(input ? context().terminal().in() : Files.newInputStream(file))) {
                documents.add(new YamlDocument(
                        input ? "stdin" : file.toString(),
                        ManifestEntry.readText(in),
                        file.resolveSibling("."),
                        context().environment(),
                        readSecrets));
            } catch (IOException _) {
                throw wrongUsage("--file: " + file + " (expected: a readable YAML file in UTF-8)");
            }
        }
        return new ManifestPlanner(
                        client, ManifestEntry.of(documents), context().ticker(), this::noteOnce)
                .plan(Map.of());
    }

    final void noteOnce(String text) {
        if (noted.add(text)) {
            note(text);
        }
    }

    static String difference(List<PlannedChange> changes) {
        return changes.stream().map(PlannedChange::describe).collect(Collectors.joining());
    }

    static JsonObject json(PlannedChange change) {
        var json = new JsonObject()
                .put("kind", change.entry().kind().toString())
                .put("name", change.entry().name())
                .put("result", change.result())
                .put("difference", new JsonArray(change.difference()));
        return change.withEffects(json);
    }

    @Command(
            name = "diff",
            description = "Shows what apply would change.",
            footer = "%nExit code: 0 without a difference, 1 with one, higher after an error.",
            exitCodeOnExecutionException = 3)
    public static final class Diff extends ManifestCommand {
        @Override
        public Integer call() throws IOException {
            var changes = plan(apiClient());
            var text = difference(changes);
            print(
                    JsonObject.of(
                            "items", changes.stream().map(ManifestCommand::json).toList()),
                    _ -> text);
            // Below the senders that one object would refuse, "no sender" for another would mislead.
            if (format == Format.TABLE
                    && changes.stream().map(PlannedChange::dryRun).noneMatch(LockoutPrinter::needsAttention)) {
                changes.stream()
                        .flatMap(
                                change -> LockoutPrinter.format(change.dryRun()).lines())
                        .forEach(this::noteOnce);
            }
            if (changes.stream().anyMatch(change -> change.dryRun().getValue(LockoutPrinter.FIELD) != null)
                    && changes.stream()
                                    .filter(change -> !change.difference().isEmpty())
                                    .count()
                            > 1) {
                note("Each object was judged alone, so it is unknown whom their combination would refuse.");
            }
            return text.isEmpty() ? 0 : 1;
        }
    }

    @Command(
            name = "apply",
            description = "Creates and changes the objects of a file, after checking all of it. Deletes nothing.")
    public static final class Apply extends ManifestCommand {

        @Option(
                names = "--wait",
                paramLabel = "TIME",
                description = "How long a new cluster waits for its Directors to connect. Default: 0s.")
        private Duration wait = Duration.ZERO;

        @Override
        public Integer call() throws IOException, InterruptedException {
            var client = apiClient();
            // An urgent revocation must not wait.
            client.skipLockoutPreviews();
            var changes = plan(client);
            if (format == Format.TABLE) {
                print(JsonObject.of(), _ -> difference(changes));
            }
            for (var change : changes) {
                try {
                    awaitDirectors(change);
                    // Printed at once: keys and tokens are shown only now, and the next change may fail.
                    var object = change.execute(client);
                    // A dry run gives no warnings if it misses what an earlier change creates.
                    ManifestPlanner.warn(change.entry(), object, this::noteOnce);
                    out().print(format == Format.YAML ? "---\n" : "");
                    print(json(change).put("object", object), _ -> sentence(change, object));
                } catch (IOException problem) {
                    boolean stale = problem instanceof AdminApiException refusal && refusal.status() == 412;
                    throw new IOException(
                            change.entry() + ": "
                                    + (stale ? "somebody else changed it meanwhile" : problem.getMessage())
                                    + "\nStopped there; apply the file again to go on.",
                            problem);
                }
            }
            return 0;
        }

        private void awaitDirectors(PlannedChange change) throws IOException, InterruptedException {
            if (change.awaited().isEmpty()) {
                return;
            }
            var missing =
                    WaitCommand.await(this, ResourceKind.DIRECTOR, change.awaited(), WaitCommand.Goal.CONNECTED, wait);
            if (!missing.isEmpty()) {
                throw new IOException(String.join(", ", missing.keySet())
                        + " not connected (expected: their sidecars running; --wait 10m waits for them)");
            }
        }

        private String sentence(PlannedChange change, JsonObject object) {
            var value = object.getString("value", "");
            return change.entry() + " " + change.result()
                    + (!value.isEmpty() ? "; its value, shown this once: " + escapeLine(value) : "")
                    + "\n" + (object.containsKey("enrolment_key") ? CreateCommand.setupCommands(this, object) : "");
        }
    }
}
