package dev.usher.gateway.control.cluster;

import dev.usher.foundation.address.NameSyntax;
import dev.usher.gateway.control.store.DeviceRow;
import dev.usher.gateway.core.config.shared.CsvDelimiter;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Gatherers;
import org.jspecify.annotations.Nullable;

/// Reads a table of Devices, as people and spreadsheets save it, into the items of a [DeviceImport]. Without a header
/// its columns are name, type, address and cluster. *Confined to one thread.*
public final class DeviceListReader {

    private static final List<String> PLAIN_COLUMNS = List.of("name", "type", "address", "cluster");
    private static final String EXPECTED = "name, type, address and cluster, or a header that names the columns";
    private static final String IGNORED = "";
    private static final Pattern NOT_IN_HEADING = Pattern.compile("[^\\p{L}\\p{N}]");

    /// @param device without the keys of empty cells
    public record DeviceLine(int line, JsonObject device) {}

    /// @param mistakes by their lines, which are not among `devices`
    public record DeviceTable(List<DeviceLine> devices, Set<String> ignoredColumns, Map<Integer, String> mistakes) {

        /// The rows of each request of the import.
        public List<List<DeviceLine>> batches() {
            return devices.stream()
                    .gather(Gatherers.windowFixed(DeviceImport.DEVICES_MAX))
                    .toList();
        }
    }

    private final DeviceTable table = new DeviceTable(new ArrayList<>(), new LinkedHashSet<>(), new TreeMap<>());
    private final Map<String, Integer> linesByUniqueValue = new HashMap<>();
    private List<String> columns = PLAIN_COLUMNS;

    /// Null until a header is read.
    private @Nullable CsvDelimiter delimiter;

    private DeviceListReader() {}

    public static DeviceTable read(String text) {
        var reader = new DeviceListReader();
        var lines = text.lines().toList();
        for (int i = countTitles(lines); i < lines.size(); i++) {
            try {
                reader.readLine(i + 1, lines.get(i));
            } catch (IllegalArgumentException mistake) {
                reader.table.mistakes.put(i + 1, String.valueOf(mistake.getMessage()));
            }
        }
        return reader.table;
    }

    /// The lines above the header, unless one of them has the address of a Device.
    private static int countTitles(List<String> lines) {
        for (int i = 0; i < lines.size(); i++) {
            var line = lines.get(i);
            if (headerDelimiter(line) != null) {
                return i;
            }
            if (!CsvDelimiter.isBlankOrComment(line)
                    && plainCells(line).stream().anyMatch(cell -> DeviceRow.addressOrNull(cell) != null)) {
                break;
            }
        }
        return 0;
    }

    private void readLine(int number, String line) {
        if (line.length() > CsvDelimiter.LINE_CHARACTERS_MAX) {
            throw new IllegalArgumentException(
                    "too long (expected: at most " + CsvDelimiter.LINE_CHARACTERS_MAX + " characters)");
        }
        // The first header may be written as a comment. Files that were joined have further ones.
        boolean comment = CsvDelimiter.isBlankOrComment(line);
        var header = comment && delimiter != null ? null : headerDelimiter(line);
        if (header != null) {
            delimiter = header;
            readHeader(header.cells(line));
        } else if (!comment) {
            var device = deviceOf(delimiter == null ? plainCells(line) : delimiter.cells(line));
            checkUnique(number, "name", device.getString("name"));
            checkUnique(number, "address", DeviceRow.addressOrNull(device.getString("address", "")));
            table.devices.add(new DeviceLine(number, device));
        }
    }

    /// Null unless the line is a header. A sentence with two headings among its words is none.
    private static @Nullable CsvDelimiter headerDelimiter(String line) {
        for (var each : CsvDelimiter.ALL) {
            var keys = each.cells(line).stream().map(DeviceListReader::keyOf).toList();
            if (keys.contains("name")
                    && !List.of("name", IGNORED).containsAll(keys)
                    && (each != CsvDelimiter.SPACE || !keys.contains(IGNORED))) {
                return each;
            }
        }
        return null;
    }

    private static String keyOf(String heading) {
        var word = NOT_IN_HEADING.matcher(heading.toLowerCase(Locale.ROOT)).replaceAll("");
        return switch (word) {
            case "name", "devicename", "hostname" -> "name";
            case "type", "devicetype" -> "type";
            case "address", "ip", "ipaddress", "sourceip", "sourceaddress" -> "address";
            case "cluster", "clustername" -> "cluster";
            case "director" -> "director";
            default -> IGNORED;
        };
    }

    private void readHeader(List<String> headings) {
        columns = headings.stream().map(DeviceListReader::keyOf).toList();
        for (var heading : headings) {
            var key = keyOf(heading);
            if (key.equals(IGNORED)) {
                table.ignoredColumns.add(heading);
            } else if (Collections.frequency(columns, key) > 1) {
                throw new IllegalArgumentException(
                        "column " + heading + " (expected: only one column with the " + key + ")");
            }
        }
        table.ignoredColumns.remove("");
    }

    /// The cells by the first delimiter that gives a valid name and further cells; empty if none does.
    private static List<String> plainCells(String line) {
        return CsvDelimiter.ALL.stream()
                .map(each -> each.cells(line))
                .filter(cells -> cells.size() > 2 && NameSyntax.isValid(cells.getFirst()))
                .findFirst()
                .orElse(List.of());
    }

    private JsonObject deviceOf(List<String> cells) {
        if (cells.isEmpty()) {
            throw new IllegalArgumentException(
                    delimiter == null
                            ? "not a Device (expected: " + EXPECTED + ")"
                            : "a quote stays open (expected: each row on one line)");
        }
        var device = new JsonObject();
        for (int i = 0; i < cells.size(); i++) {
            var cell = cells.get(i);
            if (cell.isEmpty()) {
                continue;
            }
            if (i >= columns.size()) {
                throw new IllegalArgumentException("cell " + (i + 1) + ": " + cell
                        + " (expected: a heading for each column, and quotes around a cell with the delimiter)");
            }
            device.put(columns.get(i), cell);
        }
        device.remove(IGNORED);
        return device;
    }

    /// An import checks one request at a time, and a long table takes several.
    private void checkUnique(int line, String key, @Nullable String value) {
        var earlier = value == null ? null : linesByUniqueValue.putIfAbsent(key + " " + value, line);
        if (earlier != null) {
            throw new IllegalArgumentException(
                    key + ": " + value + " (expected: a unique " + key + "; line " + earlier + " has it)");
        }
    }
}
