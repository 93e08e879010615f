package dev.usher.gateway.app.cli.resource;

import static dev.usher.gateway.app.client.ControlCharacterEscaper.escapeLine;

import dev.usher.gateway.app.cli.api.NamedObjectsCommand;
import dev.usher.gateway.app.cli.api.ResourceKind;
import dev.usher.gateway.app.cli.api.ResourceReader;
import dev.usher.gateway.app.cli.api.ResourceSettings;
import dev.usher.gateway.app.cli.base.TextTable;
import dev.usher.gateway.app.cli.printer.DeviceAccountPrinter;
import dev.usher.gateway.app.cli.printer.ResourceTable;
import dev.usher.gateway.app.cli.printer.SettingsDifference;
import dev.usher.gateway.app.cli.printer.TrafficColumns;
import dev.usher.gateway.app.client.AdminApiClient;
import dev.usher.gateway.app.client.AdminApiException;
import dev.usher.gateway.core.config.process.LogSettings.Format;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;

/// `usher describe KIND [NAME...]`: prints an object's state and settings, and what belongs to it.
@Command(name = "describe", description = "Shows an object's condition, traffic, settings and recent activity.")
public final class DescribeCommand extends NamedObjectsCommand {

    private static final int ROWS_MAX = 10;

    @Override
    public Integer call() throws IOException {
        var reader = reader();
        var objects = names.isEmpty() ? reader.all(kind) : reader.named(kind, names);
        var traffic = new TrafficColumns(reader.client(), kind);
        if (format == Format.TABLE) {
            traffic.addSums(objects).forEach(this::note);
        } else {
            traffic.addOwn(objects);
        }
        var texts = new ArrayList<String>();
        for (var object : format == Format.TABLE ? objects : List.<JsonObject>of()) {
            texts.add(describe(reader, object));
        }
        if (kind == ResourceKind.CLUSTER) {
            noteUnrouted(reader.client(), ResourceReader.names(objects));
        }
        return print(
                names.size() == 1 ? objects.getFirst() : JsonObject.of("items", objects),
                _ -> String.join("\n\n", texts));
    }

    private String describe(ResourceReader reader, JsonObject object) throws IOException {
        var name = object.getString("name");
        var summary = ResourceTable.row(kind, object)
                .put("MESSAGES/S", TrafficColumns.messageRate(object))
                .put("SINCE", ResourceTable.condition(object).getValue("since"))
                .put(
                        "CERTIFICATE EXPIRES",
                        object.getJsonObject("tls", JsonObject.of()).getValue("not_after"))
                .put("SOURCE", object.getValue("source"))
                .put("REVISION", object.getValue("revision"))
                .put("CONFIGURATION REVISION", object.getValue("config_revision"))
                .put("CREATED", object.getValue("created_at"));
        summary.getMap().values().removeIf(value -> value == null || value.equals(""));
        var text = new StringBuilder(TextTable.format(summary));
        if (kind == ResourceKind.CLUSTER) {
            var directors = AdminApiClient.objects(object, "directors");
            text.append(section("Directors", ResourceTable.format(ResourceKind.DIRECTOR, directors)));
            text.append(poolSections(object));
            text.append(related("Tokens", ResourceKind.TOKEN, reader, kind.path(object) + "/tokens"));
        }
        if (kind.hasTraffic()) {
            var settings = SettingsDifference.flatten(ResourceSettings.of(kind, object));
            settings.fieldNames().removeIf(key -> key.equals("name") || key.endsWith("].name"));
            text.append(related("Devices", ResourceKind.DEVICE, reader, "/devices?" + kind + "=" + name));
            text.append(section("Settings", TextTable.format(settings)));
        }
        if (kind == ResourceKind.DEVICE) {
            text.append(related("Traffic", kind, reader, DeviceAccountPrinter.PATH + "?device=" + name));
        }
        if (kind == ResourceKind.TOKEN) {
            text.append(tokenSections(object));
        } else {
            var type = kind.name().charAt(0) + kind.toString().substring(1);
            text.append(related(
                    "Activity", ResourceKind.ACTIVITY, reader, "/activity?object_type=" + type + "&object=" + name));
        }
        return text.toString();
    }

    private static String tokenSections(JsonObject token) {
        var traffic = ResourceSettings.pick(token, "requests", "bytes", "bytes_per_second");
        var text = traffic.isEmpty() ? "" : section("Traffic", TextTable.format(traffic));
        if (token.getValue("attributes") instanceof JsonObject attributes && !attributes.isEmpty()) {
            text += section("Attributes", TextTable.format(attributes));
        }
        if (token.getValue("tenant_from") instanceof String attribute) {
            text += section("Tenants from " + escapeLine(attribute), line(token.getJsonArray("tenants")));
        }
        if (token.getValue("also_in") instanceof JsonArray clusters && !clusters.isEmpty()) {
            text += section("Also in", line(clusters));
        }
        if (token.containsKey("senders")) {
            var senders = new JsonObject();
            AdminApiClient.objects(token, "senders")
                    .forEach(each -> senders.put(each.getString("address"), each.getValue("last_seen_at")));
            text += section(
                    "Still used by", senders.isEmpty() ? "nobody since its rotation\n" : TextTable.format(senders));
        }
        return text;
    }

    private static String line(JsonArray items) {
        return escapeLine(TextTable.joined(items)) + "\n";
    }

    private static String poolSections(JsonObject cluster) {
        var text = "";
        if (cluster.getValue("discovery") instanceof JsonObject discovery) {
            var values = JsonObject.of(
                            "STATE",
                            discovery.getValue("state"),
                            "PROBLEM",
                            discovery.getValue("problem"),
                            "NAME",
                            discovery.getValue("name"),
                            "LAST ANSWER",
                            discovery.getValue("answered_at"))
                    .put(
                            "ADDRESSES",
                            discovery.getJsonArray("addresses").stream()
                                    .map(String::valueOf)
                                    .collect(Collectors.joining(", ")))
                    .put("IGNORED", discovery.getValue("ignored"));
            values.getMap().values().removeIf(value -> value == null || value.equals(0));
            text = section("Discovery at this gateway", TextTable.format(values));
        }
        var leaving = new JsonObject();
        AdminApiClient.objects(cluster, "leaving")
                .forEach(each -> leaving.put(each.getString("name"), each.getValue("in_flight") + " in flight"));
        return leaving.isEmpty() ? text : text + section("Leaving", TextTable.format(leaving));
    }

    /// Returns a titled section with a table of the first objects that the API lists at `path`. If the API
    /// refuses, as it does when the user may not read them, the section shows the refusal, so that the rest is
    /// still printed. Returns no section for objects that exist only in a store, if the gateway has none.
    private static String related(String title, ResourceKind listed, ResourceReader reader, String path)
            throws IOException {
        try {
            var page = reader.client().getList(path, ROWS_MAX);
            return section(
                    title,
                    ResourceTable.format(listed, AdminApiClient.items(page))
                            + (page.getValue("next_cursor") == null ? "" : "More: usher get " + listed.plural()));
        } catch (AdminApiException refusal) {
            return refusal.code().equals("no_store") ? "" : section(title, refusal.getMessage());
        }
    }

    private static String section(String title, String text) {
        return "\n" + title + (text.isEmpty() ? ": none\n" : ":\n" + text.indent(2));
    }
}
