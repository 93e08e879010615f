package dev.usher.gateway.app.cli.imports;

import dev.usher.gateway.app.cli.api.ApiCommand;
import dev.usher.gateway.app.cli.api.ChangeWarnings;
import dev.usher.gateway.app.cli.api.KnownNames;
import dev.usher.gateway.app.cli.printer.LockoutPrinter;
import dev.usher.gateway.app.client.AdminApiException;
import dev.usher.gateway.control.cluster.DeviceListReader;
import dev.usher.gateway.control.cluster.DeviceListReader.DeviceLine;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// `usher import devices -f FILE`: checks all rows of a table by dry runs, and then creates or updates their Devices.
@Command(
        name = "devices",
        description = "Creates or updates the Devices of a table, after checking all rows. It is safe to run again.")
final class ImportDevicesCommand extends ApiCommand {

    private static final String PATH = "/import-devices";
    private static final int MISTAKES_SHOWN_MAX = 50;
    private static final Pattern ITEM = Pattern.compile("/devices/(\\d{1,9})");

    @Option(
            names = {"-f", "--file"},
            required = true,
            paramLabel = "FILE",
            description =
                    "CSV with the columns name, type, address and cluster, and any tenant or attribute.NAME; - for"
                            + " standard input. An empty cell changes nothing.")
    private Path file = Path.of("-");

    @Option(
            names = "--dry-run",
            description = "Only checks the rows, and shows which senders the change would lock out.")
    private boolean dryRun;

    @Override
    public Integer call() throws IOException {
        var table = DeviceListReader.read(ImportCommand.text(this, file));
        ImportCommand.printNotes(this, table.notes());
        if (!table.ignoredColumns().isEmpty()) {
            note("Ignored columns: " + KnownNames.list(List.copyOf(table.ignoredColumns())));
        }
        var batches = table.batches();
        var mistakes = new TreeMap<>(table.mistakes());
        var warned = new HashSet<String>();
        for (var batch : batches) {
            check(batch, mistakes, warned);
        }
        mistakes.entrySet().stream()
                .limit(MISTAKES_SHOWN_MAX)
                .forEach(each -> note("line " + each.getKey() + ": " + each.getValue()));
        if (!mistakes.isEmpty()) {
            throw wrongUsage(
                    "--file: mistakes in " + mistakes.size() + " of its lines (expected: none; nothing was imported)");
        }
        if (batches.isEmpty()) {
            throw wrongUsage("--file: " + file + " (expected: at least one Device)");
        }
        if (dryRun) {
            int count = table.devices().size();
            return print(JsonObject.of("checked", count), _ -> count + " checked, and nothing changed\n");
        }
        return print(
                store(batches),
                total -> total.stream()
                        .map(count -> count.getValue() + " " + count.getKey())
                        .collect(Collectors.joining(", ", "", "\n")));
    }

    private void check(List<DeviceLine> batch, Map<Integer, String> mistakes, Set<String> warned) throws IOException {
        try {
            var answer = apiClient().post(PATH + "?dry_run=true", request(batch));
            ChangeWarnings.lines(answer).stream().filter(warned::add).forEach(this::note);
            if (dryRun || LockoutPrinter.needsAttention(answer)) {
                LockoutPrinter.format(answer).lines().forEach(err()::println);
                if (!dryRun) {
                    note("That does not stop the import. usher revert takes back the change of a Device.");
                }
            }
        } catch (AdminApiException refusal) {
            for (var reason : refusal.reasons()) {
                var item = ITEM.matcher(reason.pointer());
                if (!item.lookingAt()) {
                    throw refusal;
                }
                int line = batch.get(Integer.parseInt(item.group(1))).line();
                mistakes.merge(line, reason.problem(), (one, other) -> one + "; " + other);
            }
        }
    }

    private JsonObject store(List<List<DeviceLine>> batches) throws IOException {
        var total = JsonObject.of("imported", 0, "updated", 0, "unchanged", 0);
        for (var batch : batches) {
            try {
                var counts = apiClient().post(PATH, request(batch));
                total.getMap().replaceAll((key, sum) -> (Integer) sum + counts.getInteger(key));
            } catch (IOException problem) {
                throw new IOException(
                        problem.getMessage() + "\nStopped at line "
                                + batch.getFirst().line() + "; import the file again to go on.",
                        problem);
            }
        }
        return total;
    }

    private static JsonObject request(List<DeviceLine> batch) {
        return JsonObject.of("devices", batch.stream().map(DeviceLine::device).toList());
    }
}
