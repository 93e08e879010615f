package dev.usher.gateway.app.cli.printer;

import dev.usher.gateway.app.cli.api.ResourceKind;
import dev.usher.gateway.app.cli.api.ResourceReader;
import dev.usher.gateway.app.cli.base.TextTable;
import dev.usher.gateway.app.client.AdminApiClient;
import dev.usher.gateway.core.verdict.FigureFormat;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Reads the traffic of clusters or Directors, and words the remarks that say whose figures a table shows. The rates
/// and failures in a table are those of all gateways, whereas its other columns come from the gateway that answers.
public record TrafficColumns(AdminApiClient client, ResourceKind kind) {

    private static final int NAMES_MAX = 100;

    /// Gives each of the clusters or Directors in `objects` the key `traffic` with the sums of all gateways,
    /// and returns the remarks for the table. Objects of other kinds stay unchanged.
    public List<String> addSums(List<JsonObject> objects) throws IOException {
        var page = add(objects, true);
        if (page == null) {
            return List.of();
        }
        var notes = new ArrayList<String>();
        var gateway = page.getString("gateway");
        var missing = page.getJsonArray("missing_gateways", new JsonArray());
        if (page.getBoolean("store_unavailable", false)) {
            notes.add("The store is unavailable: all figures are those of gateway " + gateway + " alone.");
        } else if (hasOtherGateways(page)) {
            notes.add("Rates and failures are sums over the gateways " + TextTable.joined(page.getJsonArray("gateways"))
                    + ". States and IN FLIGHT are as gateway " + gateway + " sees them.");
        }
        if (!missing.isEmpty()) {
            notes.add("No current figures from " + TextTable.joined(missing) + ".");
        }
        return notes;
    }

    /// Gives each of the clusters or Directors in `objects` the key `traffic` with the figures of the gateway
    /// that answers, for output as JSON or YAML. Objects of other kinds stay unchanged.
    public void addOwn(List<JsonObject> objects) throws IOException {
        add(objects, false);
    }

    /// Returns the remarks for a table without traffic, which name the gateway if there may be others.
    public List<String> notesWithoutTraffic() throws IOException {
        var page = kind.hasTraffic() ? read(List.of(), true) : null;
        return page != null && hasOtherGateways(page)
                ? List.of("The rows are as gateway " + page.getString("gateway") + " sees them.")
                : List.of();
    }

    /// Returns a remark with the rates of those objects that get messages, as their rate of requests suggests that they
    /// are idle. A further column would move the last one, which scripts may read.
    public static List<String> notesOnMessages(List<JsonObject> objects) {
        var rates = objects.stream()
                .filter(object -> messageRate(object) != null)
                .map(object -> object.getString("name") + " " + messageRate(object))
                .toList();
        return rates.isEmpty()
                ? List.of()
                : List.of("Messages a second, which REQ/S does not count: " + FindingPrinter.names(rates));
    }

    /// Returns the syslog messages and datagrams a second, or null if the object gets none.
    public static @Nullable String messageRate(JsonObject object) {
        return object.getValue("traffic") instanceof JsonObject traffic
                        && traffic.getValue("messages_per_second") instanceof Number rate
                        && rate.doubleValue() > 0
                ? FigureFormat.number(rate.doubleValue())
                : null;
    }

    private static boolean hasOtherGateways(JsonObject page) {
        return page.getJsonArray("gateways", new JsonArray()).size() > 1
                || !page.getJsonArray("missing_gateways", new JsonArray()).isEmpty()
                || page.getBoolean("store_unavailable", false);
    }

    /// Reads the traffic of `objects` in batches, and puts it into each object under the key `traffic`. Returns
    /// the last response, or null if there was none.
    private @Nullable JsonObject add(List<JsonObject> objects, boolean allGateways) throws IOException {
        JsonObject page = null;
        for (int from = 0; kind.hasTraffic() && from < objects.size(); from += NAMES_MAX) {
            var batch = objects.subList(from, Math.min(objects.size(), from + NAMES_MAX));
            var names = ResourceReader.names(batch);
            batch.forEach(object -> object.put("traffic", JsonObject.of()));
            page = read(names, allGateways);
            AdminApiClient.objects(page, "items")
                    .forEach(item ->
                            batch.get(names.indexOf(item.getString("name"))).put("traffic", item));
        }
        return page;
    }

    /// Reads the traffic figures of the clusters or Directors with these `names`.
    private JsonObject read(List<String> names, boolean allGateways) throws IOException {
        return client.get(
                "/" + kind + "-traffic?names=" + String.join(",", names) + (allGateways ? "&gateways=all" : ""));
    }
}
