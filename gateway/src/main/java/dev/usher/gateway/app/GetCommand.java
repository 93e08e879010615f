package dev.usher.gateway.app;

import dev.usher.membership.address.NameSyntax;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/// `usher get directors|clusters|devices|activity|status [NAME]`: prints what the management API returns.
@Command(
        name = "get",
        description = "Shows Directors, clusters, Devices, the activity log or the gateway.",
        mixinStandardHelpOptions = true)
final class GetCommand extends OutputCommand {

    private static final int ACTIVITY_DEFAULT = 100;

    enum Kind {
        DIRECTORS,
        CLUSTERS,
        DEVICES,
        ACTIVITY,
        STATUS
    }

    @Parameters(index = "0", paramLabel = "KIND", description = "directors, clusters, devices, activity or status.")
    private Kind kind = Kind.STATUS;

    @Parameters(index = "1", arity = "0..1", paramLabel = "NAME", description = "Only this one.")
    private @Nullable String name;

    @Option(
            names = "--limit",
            paramLabel = "COUNT",
            description = "Maximum number; of the activity log the newest. Default: all, 100 of the activity log.")
    private @Nullable Integer limit;

    @Override
    public Integer call() throws IOException, InterruptedException {
        var path = "/" + kind.name().toLowerCase(Locale.ROOT);
        boolean single = kind == Kind.STATUS || kind == Kind.ACTIVITY;
        if (name != null && (single || !NameSyntax.isValid(name))) {
            throw new ParameterException(
                    spec.commandLine(),
                    name + " (expected: " + (single ? "nothing after " + path.substring(1) : NameSyntax.EXPECTED)
                            + ")");
        }
        if (limit != null && limit < 1) {
            throw new ParameterException(spec.commandLine(), "--limit: " + limit + " (expected: at least 1)");
        }
        var response = kind == Kind.STATUS || name != null
                ? apiClient().get(name == null ? path : path + "/" + name)
                : apiClient()
                        .getList(
                                path,
                                Objects.requireNonNullElse(
                                        limit, kind == Kind.ACTIVITY ? ACTIVITY_DEFAULT : Integer.MAX_VALUE));
        print(response, this::table);
        var age = response.getLong("age_seconds");
        if (age != null) {
            context().terminal().err().println("The store is unreachable: this was its content " + age + " s ago.");
        }
        return 0;
    }

    private String table(JsonObject response) {
        var items = name == null ? response.getJsonArray("items") : new JsonArray().add(response);
        return switch (kind) {
            case STATUS -> TextTable.format(response);
            case DIRECTORS ->
                TextTable.format(
                        List.of("NAME", "CLUSTER", "STATE", "IN FLIGHT", "VERSION", "SIDECAR", "ADDRESS", "REASON"),
                        items,
                        GetCommand::directorRow);
            case CLUSTERS ->
                TextTable.format(
                        List.of("NAME", "TYPE", "STATUS", "UPDATE", "DIRECTORS", "QUORUM"),
                        items,
                        GetCommand::clusterRow);
            case DEVICES ->
                TextTable.format(
                        List.of("NAME", "TYPE", "CLUSTER", "DIRECTOR"),
                        items,
                        device -> TextTable.values(device, "name", "type", "cluster", "director"));
            case ACTIVITY ->
                TextTable.format(
                        List.of("WHEN", "WHO", "FROM", "WHAT", "OBJECT", "DESCRIPTION"),
                        items,
                        entry -> TextTable.values(
                                entry, "created_at", "user", "user_ip", "action", "object", "description"));
        };
    }

    /// A Director without a cluster has no `cluster` and no `health`.
    private static List<@Nullable Object> directorRow(JsonObject director) {
        var health = director.getJsonObject("health");
        var version = Objects.toString(director.getValue("version"), "unknown");
        if (director.getValue("scheduled_version") instanceof String scheduled && !scheduled.equals(version)) {
            director.put("version", version + " -> " + scheduled);
        }
        director.put("reason", health == null ? "" : health.getString("reason", ""));
        return TextTable.values(
                director, "name", "cluster", "state", "in_flight", "version", "connection", "address", "reason");
    }

    private static List<@Nullable Object> clusterRow(JsonObject cluster) {
        var quorum = cluster.getJsonObject("quorum");
        var missing = quorum.getBoolean("forming", false) ? ", forming" : ", lost";
        return List.of(
                cluster.getString("name"),
                cluster.getString("type"),
                cluster.getBoolean("enabled") ? "enabled" : "disabled",
                Objects.toString(cluster.getValue("cluster_update_status"), "idle"),
                cluster.getInteger("directors_up") + " up " + cluster.getInteger("directors_down") + " down",
                quorum.getInteger("have") + " of " + quorum.getInteger("need") + " needed"
                        + (quorum.getBoolean("ok") ? "" : missing));
    }
}
