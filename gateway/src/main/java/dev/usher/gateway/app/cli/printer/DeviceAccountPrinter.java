package dev.usher.gateway.app.cli.printer;

import dev.usher.gateway.app.cli.api.ResourceReader;
import dev.usher.gateway.app.client.AdminApiClient;
import dev.usher.gateway.core.verdict.FigureFormat;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;

/// Reads and formats what Devices have sent to the gateways.
public final class DeviceAccountPrinter {

    public static final String PATH = "/device-accounts";

    private static final List<String> UNITS = List.of("KiB", "MiB", "GiB", "TiB", "PiB");

    private DeviceAccountPrinter() {}

    /// Reads the traffic accounts of the registered `devices`, and returns one item for each listener that each
    /// Device sends to.
    public static List<JsonObject> of(AdminApiClient client, List<JsonObject> devices) throws IOException {
        var rows = new ArrayList<JsonObject>();
        for (var name : ResourceReader.names(devices)) {
            rows.addAll(AdminApiClient.items(client.getList(PATH + "?device=" + name, Integer.MAX_VALUE)));
        }
        return rows;
    }

    /// Returns the table cells of one Device by their headings. Cluster and Director are those that the Device
    /// sends to or, if it has no traffic account, those that it is assigned to.
    static JsonObject row(JsonObject item) {
        var account = item.getValue("account") instanceof JsonObject found ? found : JsonObject.of();
        var target = account.isEmpty() ? item : account;
        boolean dealtOut = account.getValue("cluster") != null && account.getValue("director") == null;
        var row = new JsonObject()
                .put("NAME", item.getValue("name"))
                .put("TYPE", item.getValue("type"))
                .put("ADDRESS", item.getValue("address"))
                .put("STATE", item.getValue("state"))
                .put("LISTENER", account.getValue("listener"))
                .put("CLUSTER", target.getValue("cluster"))
                .put("DIRECTOR", dealtOut ? "(all)" : target.getValue("director"))
                .put("MESSAGES", account.getValue("messages"))
                .put("BYTES", account.getValue("bytes") instanceof Number bytes ? size(bytes.longValue()) : null)
                .put(
                        "LAST SEEN",
                        account.getValue("last_seen_at") instanceof String time
                                ? time.replaceFirst("\\.\\d+", "")
                                : null)
                .put(
                        "MESSAGES/S",
                        account.getValue("messages_per_second") instanceof Number rate
                                ? FigureFormat.number(rate.doubleValue())
                                : null)
                .put(
                        "BYTES/S",
                        account.getValue("bytes_per_second") instanceof Number rate ? size(rate.longValue()) : null)
                .put(
                        "FRAMING",
                        account.getBoolean("awaits_separator", false) ? "no_separator" : account.getValue("framing"));
        return account.containsKey("gateway") ? row.put("GATEWAY", account.getValue("gateway")) : row;
    }

    /// Returns the notes that are printed with the list of Devices, such as which gateway's traffic it shows.
    public static List<String> notes(JsonObject page) {
        var notes = new ArrayList<String>();
        if (namesGateways(page)) {
            notes.add("Traffic is that of the gateway in each row, since its start.");
        } else if (AdminApiClient.items(page).stream().anyMatch(item -> item.getValue("account") != null)) {
            notes.add("Traffic is that of gateway " + page.getValue("gateway") + " since its start.");
        }
        AdminApiClient.items(page).stream()
                .filter(item -> item.getValue("account") instanceof JsonObject account
                        && account.getBoolean("awaits_separator", false))
                .map(item -> item.getString("address"))
                .findFirst()
                .ifPresent(address -> notes.add("Bytes of " + address + " wait for a separator; usher tap --source "
                        + address + " shows them."));
        if (page.getLong("not_tracked", 0L) + page.getLong("replaced", 0L) > 0) {
            notes.add(
                    "Some senders may be missing: a listener has had more senders than gateway.device_accounts allows.");
        }
        return notes;
    }

    /// Returns a note for each of the most refused `senders` whose address is in `rows`, as a Device's state
    /// does not show refusals.
    public static List<String> refusals(List<JsonObject> rows, JsonObject senders) {
        return AdminApiClient.items(senders).stream()
                .filter(sender -> sender.getDouble("refused") > 0)
                .filter(sender ->
                        rows.stream().anyMatch(row -> sender.getString("name").equals(row.getString("address"))))
                .map(sender -> "%s is %s at %s: %s."
                        .formatted(
                                sender.getString("name"),
                                sender.getDouble("refused") < sender.getDouble("count") ? "partly refused" : "refused",
                                sender.getString("listener"),
                                Objects.toString(sender.getString("cause"), "cause unknown")))
                .toList();
    }

    /// Whether other gateways than the one that answers have accounts too.
    private static boolean namesGateways(JsonObject page) {
        return AdminApiClient.items(page).stream()
                .anyMatch(item ->
                        item.getValue("account") instanceof JsonObject account && account.containsKey("gateway"));
    }

    public static String size(long bytes) {
        if (bytes < 1024) {
            return bytes + "B";
        }
        int power = Math.min(UNITS.size(), (63 - Long.numberOfLeadingZeros(bytes)) / 10);
        return String.format(Locale.ROOT, "%.1f%s", bytes / Math.pow(1024, power), UNITS.get(power - 1));
    }

    /// Returns the sender that `item` names under `key`, followed by the name of its Device if it is
    /// registered.
    public static String sender(JsonObject item, String key) {
        return item.getString(key) + (item.getValue("device") instanceof String device ? " " + device : "");
    }
}
