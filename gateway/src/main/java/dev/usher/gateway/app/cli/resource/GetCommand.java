package dev.usher.gateway.app.cli.resource;

import static dev.usher.gateway.app.client.ControlCharacterEscaper.escapeText;

import dev.usher.gateway.app.cli.api.ApiCommand;
import dev.usher.gateway.app.cli.api.GatewayReader;
import dev.usher.gateway.app.cli.api.KnownNames;
import dev.usher.gateway.app.cli.api.ResourceKind;
import dev.usher.gateway.app.cli.api.ResourceReader;
import dev.usher.gateway.app.cli.base.JsonToYaml;
import dev.usher.gateway.app.cli.base.TextTable;
import dev.usher.gateway.app.cli.printer.DeviceAccountPrinter;
import dev.usher.gateway.app.cli.printer.GatewayPrinter;
import dev.usher.gateway.app.cli.printer.IncidentPrinter;
import dev.usher.gateway.app.cli.printer.ResourceTable;
import dev.usher.gateway.app.cli.printer.SettingsDifference;
import dev.usher.gateway.app.cli.printer.TrafficColumns;
import dev.usher.gateway.app.cli.status.WaitCommand;
import dev.usher.gateway.app.client.AdminApiClient;
import dev.usher.gateway.control.api.resource.diagnostics.ActivityExportFormat;
import dev.usher.gateway.core.config.process.LogSettings.Format;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `usher get KIND [NAME...]`: prints what the management API returns, once or whenever it changes.
@Command(
        name = "get",
        description = "Shows Directors, clusters, Devices, tokens, the activity log, incidents, gateways or listeners.")
public final class GetCommand extends ApiCommand {

    private static final int ACTIVITY_DEFAULT = 100;
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);
    private static final int FAILED_POLLS_MAX = 300;
    private static final int EXPORT_PAGES_MAX = 200_000;

    @Parameters(
            index = "0",
            paramLabel = "KIND",
            converter = ResourceKind.Converter.class,
            description = "directors, clusters, pools, devices, tokens, activity, incidents, listeners or gateways;"
                    + " singular or plural. gateway alone (also: status) is the status of the gateway that answers.")
    private ResourceKind kind = ResourceKind.STATUS;

    @Parameters(
            index = "1..*",
            split = ",",
            converter = KnownNames.Converter.class,
            paramLabel = "NAME",
            description =
                    "Shows only the objects with these names. A named gateway or listener is shown with its routes, certificates and refusals.")
    private List<String> names = new ArrayList<>();

    @Option(
            names = "--limit",
            paramLabel = "COUNT",
            description =
                    "How many rows to show at most. Default: all, but only the newest 100 entries of the activity log.")
    private @Nullable Integer limit;

    @Option(
            names = {"-w", "--watch"},
            description = "Keeps running and prints each row that changes, until Ctrl-C.")
    private boolean watch;

    @Option(
            names = "--export",
            paramLabel = "FORMAT",
            description = "Prints the whole activity log, or the entries that match the filters, as jsonl or csv.")
    private @Nullable ActivityExportFormat export;

    @Mixin
    private ListFilterOptions filters = new ListFilterOptions();

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (kind == ResourceKind.STATUS && !names.isEmpty()) {
            kind = ResourceKind.GATEWAY;
        }
        if (!names.isEmpty() && !kind.hasNames()) {
            throw wrongUsage(names.getFirst() + " (expected: nothing after " + kind + ")");
        }
        if (limit != null && limit < 1) {
            throw wrongUsage("--limit: " + limit + " (expected: at least 1)");
        }
        var query = checked(() -> filters.query(kind, context()));
        if (!names.isEmpty() && !query.isEmpty()) {
            throw wrongUsage("names and filters (expected: only one of them)");
        }
        if (watch && kind == ResourceKind.STATUS) {
            throw wrongUsage("--watch: with status (expected: another kind)");
        }
        if (export != null) {
            return export(export);
        }
        boolean pools = ResourceKind.onlyPools(spec);
        if (pools && spec.commandLine().getParseResult().hasMatchedOption("--type")) {
            throw wrongUsage("--type: with pools (expected: only with clusters or directors)");
        }
        var reader = new ResourceReader(apiClient(), filters.cluster(), pools);
        if (kind == ResourceKind.STATUS) {
            return print(
                    reader.client().get("/status"), status -> TextTable.format(SettingsDifference.flatten(status)));
        }
        names = namesOf(kind, names);
        if (watch) {
            return watch(reader, queryToWatch());
        }
        var page = read(reader, query);
        if (!query.isEmpty() && AdminApiClient.items(page).isEmpty()) {
            page = read(reader, correctedQuery());
        }
        return printOnce(reader, page, !query.isEmpty());
    }

    private String correctedQuery() throws IOException {
        filters.correct(kind, knownNames());
        return filters.query(kind, context());
    }

    /// Returns the query for `--watch`, with the names in the filters corrected. An unknown name causes only a
    /// warning, as the object may be created later.
    private String queryToWatch() throws IOException {
        try {
            return correctedQuery();
        } catch (KnownNames.UnknownNameException unknown) {
            note("warning: " + unknown.getMessage());
            return filters.query(kind, context());
        }
    }

    /// Prints the filtered activity log in an export format, and returns the exit code. It prints page by page,
    /// as the log may be larger than the memory.
    private int export(ActivityExportFormat file) throws IOException {
        if (kind != ResourceKind.ACTIVITY || watch || format != Format.TABLE) {
            throw wrongUsage("--export (expected: only with activity, and without --watch or --output)");
        }
        var client = apiClient();
        var query = correctedQuery();
        out().print(file.header());
        client.forEachPage(
                "/activity" + query, Objects.requireNonNullElse(limit, Integer.MAX_VALUE), EXPORT_PAGES_MAX, page -> {
                    AdminApiClient.items(page)
                            .forEach(entry -> out().print(escapeText(file.line(entry)) + file.lineEnd()));
                    if (out().checkError()) {
                        throw new IOException("standard output: closed or full; the export is incomplete");
                    }
                });
        return 0;
    }

    private JsonObject read(ResourceReader reader, String query) throws IOException {
        int count =
                Objects.requireNonNullElse(limit, kind == ResourceKind.ACTIVITY ? ACTIVITY_DEFAULT : Integer.MAX_VALUE);
        if (kind.isReported()) {
            return GatewayReader.read(reader.client(), kind, names, count);
        }
        if (kind == ResourceKind.INCIDENT) {
            return IncidentPrinter.read(reader.client(), query, count);
        }
        if (kind == ResourceKind.DEVICE && names.isEmpty()) {
            return reader.client().getList(DeviceAccountPrinter.PATH + query, count);
        }
        return names.isEmpty() ? reader.list(kind, query, count) : JsonObject.of("items", reader.named(kind, names));
    }

    private int printOnce(ResourceReader reader, JsonObject page, boolean filtered) throws IOException {
        var items = AdminApiClient.items(page);
        if (kind.isReported()) {
            GatewayPrinter.notes(page).forEach(this::note);
            return print(
                    page,
                    _ -> ResourceTable.format(kind, items)
                            + (names.isEmpty() ? "" : GatewayPrinter.details(kind, items)));
        }
        if (format == Format.TABLE) {
            new TrafficColumns(reader.client(), kind).addSums(items).forEach(this::note);
            TrafficColumns.notesOnMessages(items).forEach(this::note);
            (kind == ResourceKind.INCIDENT ? IncidentPrinter.notes(page) : DeviceAccountPrinter.notes(page))
                    .forEach(this::note);
            if (kind == ResourceKind.DEVICE) {
                DeviceAccountPrinter.refusals(items, reader.client().get("/senders?sort=refused"))
                        .forEach(this::note);
            }
            if (items.isEmpty()) {
                note("No " + (reader.onlyPools() ? "pools" : kind.plural())
                        + (filtered ? " match the filters." : " found."));
            }
        }
        var age = (names.isEmpty() ? page : items.getFirst()).getLong("age_seconds");
        if (age != null) {
            note("The store is unreachable: this was its content " + age + " s ago.");
        }
        boolean namedDevices = kind == ResourceKind.DEVICE && !names.isEmpty() && format == Format.TABLE;
        var rows = namedDevices ? DeviceAccountPrinter.of(reader.client(), items) : items;
        return print(names.size() == 1 ? items.getFirst() : page, _ -> ResourceTable.format(kind, rows));
    }

    private int watch(ResourceReader reader, String query) throws IOException, InterruptedException {
        var first = read(reader, query);
        if (format == Format.TABLE) {
            new TrafficColumns(reader.client(), kind).notesWithoutTraffic().forEach(this::note);
        }
        var shown = printChanges(Map.of(), first);
        int failures = 0;
        while (!out().checkError()) {
            context().sleeper().sleep(POLL_INTERVAL);
            try {
                shown = printChanges(shown, read(reader, query));
                failures = 0;
            } catch (IOException problem) {
                if (!WaitCommand.isOutage(problem) || ++failures > FAILED_POLLS_MAX) {
                    throw problem;
                }
                if (failures == 1) {
                    note(problem.getMessage() + "; trying again");
                }
            }
        }
        return 0;
    }

    /// Prints the items whose rows are not in `before`. Returns all rows by id or name.
    private Map<String, JsonObject> printChanges(Map<String, JsonObject> before, JsonObject page) {

        var items = kind == ResourceKind.ACTIVITY ? AdminApiClient.items(page).reversed() : AdminApiClient.items(page);
        var lines = ResourceTable.format(kind, items).lines().toList();
        if (before.isEmpty() && !items.isEmpty() && format == Format.TABLE) {
            out().println(lines.getFirst());
        }
        var rows = new LinkedHashMap<String, JsonObject>();
        for (int i = 0; i < items.size(); i++) {
            var item = items.get(i);
            var key = item.getString("id", item.getString("name"));
            var row = ResourceTable.row(kind, item).put("revision", item.getValue("revision"));
            rows.put(key, row);
            if (!row.equals(before.get(key))) {
                out().println(escapeText(
                        switch (format) {
                            case TABLE -> lines.get(i + 1);
                            case JSON -> item.encode();
                            case YAML -> "---\n" + JsonToYaml.convert(item).stripTrailing();
                        }));
            }
        }
        before.keySet().stream()
                .filter(key -> kind != ResourceKind.ACTIVITY && !rows.containsKey(key))
                // The id of a Device gets a listener with its first data.
                .filter(key -> rows.keySet().stream().noneMatch(id -> id.startsWith(key + "/")))
                .forEach(key -> note(kind + " " + key + " is no longer listed"));
        return rows;
    }
}
