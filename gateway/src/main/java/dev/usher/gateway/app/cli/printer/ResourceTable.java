package dev.usher.gateway.app.cli.printer;

import dev.usher.gateway.app.cli.api.ClusterFormat;
import dev.usher.gateway.app.cli.api.ResourceKind;
import dev.usher.gateway.app.cli.base.TextTable;
import dev.usher.gateway.app.client.AdminApiClient;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The table columns of each kind.
public final class ResourceTable {

    private static final int DESCRIPTION_LENGTH_MAX = 1000;

    private ResourceTable() {}

    /// Returns a table with a header and one row for each of `objects`, or an empty text if there are none.
    public static String format(ResourceKind kind, List<JsonObject> objects) {
        var rows = objects.stream().map(object -> row(kind, object)).toList();
        if (rows.isEmpty()) {
            return "";
        }
        // Some columns, such as the tenant, are only in the rows that have a value for them.
        var header = rows.stream()
                .flatMap(row -> row.fieldNames().stream())
                .distinct()
                .toArray(String[]::new);
        return TextTable.format(
                Arrays.<@Nullable Object>asList((Object[]) header),
                new JsonArray(rows),
                row -> TextTable.values(row, header));
    }

    /// Returns the table cells of one object, by their column headings.
    public static JsonObject row(ResourceKind kind, JsonObject object) {
        return switch (kind) {
            case DIRECTOR -> withTrafficAndReason(director(object), object, "FAILED ATTEMPTS 15M");
            case CLUSTER -> withTrafficAndReason(cluster(object), object, "FAILED 15M");
            case DEVICE ->
                withTenant(
                        object.containsKey("account")
                                ? DeviceAccountPrinter.row(object)
                                : cells(object, "name", "type", "address", "cluster", "director"),
                        object);
            case TOKEN -> token(object);
            case ACTIVITY ->
                new JsonObject()
                        .put("WHEN", object.getValue("created_at"))
                        .put("WHO", object.getValue("user"))
                        .put("FROM", object.getValue("user_ip"))
                        .put("WHAT", object.getValue("action"))
                        .mergeIn(cells(object, "object"))
                        .put("ID", object.getValue("id"))
                        .put("DESCRIPTION", startOf(object.getString("description", "")));
            case INCIDENT -> IncidentPrinter.row(object);
            case STATUS -> object;
            case GATEWAY -> GatewayPrinter.gatewayRow(object);
            case LISTENER -> GatewayPrinter.listenerRow(object);
        };
    }

    public static JsonObject condition(JsonObject object) {
        return object.getJsonObject("condition", JsonObject.of());
    }

    private static JsonObject token(JsonObject token) {
        var row = cells(token, "id", "name", "cluster", "source")
                .put("EXPIRES", Objects.toString(token.getValue("expires_at"), "never"))
                .put("REVOKED", token.getValue("revoked_at"))
                .put("LAST USED", token.getValue("last_used_at"))
                .put("CONNECTIONS", token.getValue("connections"))
                .put("LISTENERS", scope(token.getJsonArray("listeners")))
                .put("FROM", scope(token.getJsonArray("sources")));
        withTenant(row, token);
        if (token.getValue("tenants") instanceof JsonArray tenants && !tenants.isEmpty()) {
            row.put("RELAYS FOR", TextTable.joined(tenants));
        }
        if (token.getValue("also_in") instanceof JsonArray clusters && !clusters.isEmpty()) {
            row.put("ALSO IN", TextTable.joined(clusters));
        }
        return row;
    }

    private static JsonObject withTenant(JsonObject row, JsonObject object) {
        return object.getValue("attributes") instanceof JsonObject attributes
                ? row.mergeIn(cells(attributes, "tenant"))
                : row;
    }

    private static JsonObject director(JsonObject director) {
        var version = director.getString("version");
        if (director.getValue("scheduled_version") instanceof String scheduled && !scheduled.equals(version)) {
            version = Objects.toString(version, "unknown") + " -> " + scheduled;
        }
        return cells(director, "name", "cluster")
                .put("STATE", condition(director).getString("state", director.getString("state")))
                .put("WEIGHT", weight(director))
                .put("IN FLIGHT", director.getValue("in_flight"))
                .put("VERSION", version)
                .put("SIDECAR", hasNoSidecar(director) ? null : director.getValue("connection"))
                .put("ADDRESS", director.getValue("address"));
    }

    /// Whether the Director has no sidecar, because it belongs to a pool. Only the members of a pool have a
    /// weight but no coordination port.
    private static boolean hasNoSidecar(JsonObject director) {
        return director.getValue("weight") != null && director.containsKey("port") && director.getValue("port") == null;
    }

    /// Returns the cell with a Director's current weight, followed by the configured weight if that differs, as
    /// in `30 of 100`. A configured weight of 0 that differs from the current one gives `0, in use`.
    private static @Nullable Object weight(JsonObject director) {
        var inForce = rotation(director).getValue("weight");
        var configured = director.getValue("weight");
        if (inForce == null || inForce.equals(configured)) {
            return configured;
        }
        return Integer.valueOf(0).equals(configured) ? "0, in use" : inForce + " of " + configured;
    }

    private static JsonObject rotation(JsonObject object) {
        return object.getValue("rotation") instanceof JsonObject rotation ? rotation : JsonObject.of();
    }

    private static JsonObject cluster(JsonObject cluster) {
        var format = ClusterFormat.of(cluster);
        return cells(cluster, "name", "type")
                .put("STATE", condition(cluster).getString("state"))
                .put("UPDATE", format.updateCell(cluster))
                .put("DIRECTORS", directorCounts(cluster))
                .put("QUORUM", format.quorumCell(cluster));
    }

    /// Returns how many of the cluster's Directors are in each state, written as in the console: `2 up 1
    /// drained`.
    private static String directorCounts(JsonObject cluster) {
        var states = AdminApiClient.objects(cluster, "directors").stream()
                .map(ResourceTable::countedState)
                .toList();
        return Stream.of("up", "draining", "drained", "updating", "starting", "disabled", "down")
                .filter(states::contains)
                .map(state -> Collections.frequency(states, state) + " " + state)
                .collect(Collectors.joining(" "));
    }

    private static String countedState(JsonObject director) {
        var state =
                "updating".equals(condition(director).getString("state")) ? "updating" : director.getString("state");
        return switch (state) {
            case "healthy" -> "up";
            case "unknown" -> "starting";
            case "draining", "drained", "updating", "disabled" -> state;
            case null, default -> "down";
        };
    }

    private static JsonObject withTrafficAndReason(JsonObject row, JsonObject object, String failures) {
        if (object.getValue("traffic") instanceof JsonObject traffic) {
            row.put("REQ/S", traffic.getValue("requests_per_second")).put(failures, traffic.getValue("failures"));
        }
        var rotation = rotation(object);
        var reason = Objects.toString(condition(object).getValue("reason"), "");
        var until = rotation.getValue("until") == null ? "" : " (until " + rotation.getValue("until") + ")";
        return row.put("REASON", (reason.isEmpty() ? rotation.getString("detail", "") : reason) + until);
    }

    private static JsonObject cells(JsonObject object, String... keys) {
        var row = new JsonObject();
        Stream.of(keys)
                .filter(object::containsKey)
                .forEach(key -> row.put(key.toUpperCase(Locale.ROOT), object.getValue(key)));
        return row;
    }

    /// Returns the cell for a token's allowed listeners or sources: the items joined by commas, or `all` for an
    /// empty list, which means no restriction.
    private static String scope(JsonArray allowed) {
        return allowed.isEmpty() ? "all" : TextTable.joined(allowed);
    }

    private static String startOf(String description) {
        return description.length() <= DESCRIPTION_LENGTH_MAX
                ? description
                : description.substring(0, DESCRIPTION_LENGTH_MAX) + "… (-o yaml shows all)";
    }
}
