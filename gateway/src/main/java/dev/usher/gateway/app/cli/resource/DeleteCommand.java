package dev.usher.gateway.app.cli.resource;

import dev.usher.gateway.app.cli.api.ClusterFormat;
import dev.usher.gateway.app.cli.api.NamedObjectsCommand;
import dev.usher.gateway.app.cli.api.ResourceKind;
import dev.usher.gateway.app.cli.api.ResourceReader;
import dev.usher.gateway.app.cli.base.TextTable;
import dev.usher.gateway.app.cli.printer.LockoutPrinter;
import dev.usher.gateway.app.cli.token.AccessTokenCommands;
import dev.usher.gateway.app.cli.token.TokenPredecessors;
import dev.usher.gateway.app.client.AdminApiClient;
import dev.usher.gateway.app.client.ControlCharacterEscaper;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// `usher delete KIND NAME...`: checks that all can be deleted, asks, and deletes them as they were when it asked.
@Command(name = "delete", description = "Deletes Directors, clusters or Devices, or revokes tokens.")
public final class DeleteCommand extends NamedObjectsCommand {

    @Option(
            names = {"-y", "--yes"},
            description = "Does not ask for confirmation.")
    private boolean confirmed;

    @Override
    public Integer call() throws IOException {
        if (names.isEmpty()) {
            throw wrongUsage("NAME: missing (expected: at least one)");
        }
        var reader = reader();
        var objects = reader.named(kind, names);
        // No rule forbids a revocation, and it may be too urgent to wait for the preview of a dry run.
        if (kind != ResourceKind.TOKEN) {
            for (var object : objects) {
                var dryRun = reader.client()
                        .send("DELETE", kind.path(object) + "?dry_run=true", null, object.getLong("revision"));
                AdminApiClient.objects(dryRun, "warnings")
                        .forEach(warning -> note("warning: " + warning.getString("detail")));
                if (LockoutPrinter.needsAttention(dryRun)) {
                    LockoutPrinter.format(dryRun).lines().forEach(this::note);
                }
            }
        }
        if (!confirmed && !context().terminal().confirms(question(objects))) {
            throw new IOException("Nothing was deleted (expected: the answer y, or --yes).");
        }
        for (var object : objects) {
            // A token is addressed by its id, which is never used again.
            if (kind != ResourceKind.TOKEN) {
                ResourceReader.requireNotRecreated(reader.client(), kind, object);
            }
            var response = reader.client().send("DELETE", kind.path(object), null, object.getLong("revision"));
            var label = kind.label(object);
            out().print(format == Format.YAML ? "---\n" : "");
            print(
                    response.put("deleted", label),
                    _ -> kind == ResourceKind.TOKEN
                            ? AccessTokenCommands.Revoke.sentence(labelWithClusters(object), response)
                            : label + " deleted\n");
        }
        if (kind == ResourceKind.TOKEN) {
            objects.stream()
                    .collect(Collectors.groupingBy(
                            token -> token.getString("cluster"),
                            Collectors.mapping(token -> token.getString("id"), Collectors.toList())))
                    .forEach((owner, ids) -> TokenPredecessors.noteValid(this, owner, ids));
        }
        return 0;
    }

    /// Returns the label of `object`, with the further clusters of a token, as a revocation holds in all of them.
    private String labelWithClusters(JsonObject object) {
        return object.getValue("also_in") instanceof JsonArray clusters && !clusters.isEmpty()
                ? kind.label(object) + " (also in " + ControlCharacterEscaper.escapeLine(TextTable.joined(clusters))
                        + ")"
                : kind.label(object);
    }

    private static String lastUse(List<JsonObject> tokens) {
        return tokens.stream()
                .flatMap(token -> Stream.ofNullable(token.getString("last_used_at")))
                .max(Comparator.naturalOrder())
                .map(time -> "Last use: " + ControlCharacterEscaper.escapeLine(time)
                        + " (the last minute or two may be missing). ")
                .orElse("");
    }

    private String question(List<JsonObject> objects) throws IOException {
        var consequence = switch (kind) {
            case CLUSTER ->
                "Its traffic and its tokens end; "
                        + ClusterFormat.ofAll(objects).afterDeletion() + ". ";
            case TOKEN -> "Agents that use it are disconnected. " + lastUse(objects);
            case DIRECTOR, DEVICE, ACTIVITY, STATUS, GATEWAY, LISTENER, INCIDENT -> "";
        };
        return "Delete " + objects.stream().map(this::labelWithClusters).collect(Collectors.joining(", ")) + " at "
                + apiClient().url() + ("? " + consequence).stripTrailing();
    }
}
