package dev.usher.gateway.control.cluster;

import dev.usher.foundation.address.NameSyntax;
import dev.usher.foundation.text.TextDecoder;
import dev.usher.gateway.control.store.DeviceRow;
import dev.usher.gateway.core.config.shared.CsvDelimiter;
import dev.usher.gateway.core.net.AddressInText;
import dev.usher.gateway.core.net.LineNumbers;
import dev.usher.gateway.core.net.TableNotes;
import dev.usher.gateway.core.net.TableWarnings;
import dev.usher.gateway.core.snapshot.Token;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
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
/// its columns are name, type, address and cluster. The headings `tenant` and `attribute.NAME` give attributes.
/// *Confined to one thread.*
public final class DeviceListReader {

    private static final List<String> PLAIN_COLUMNS = List.of("name", "type", "address", "cluster");
    private static final String EXPECTED = "name, type, address and cluster, or a header that names the columns";
    private static final String IGNORED = "";

    /// The beginning of a column's key if the rest is the name of an attribute.
    private static final String ATTRIBUTE = "attribute ";

    private static final Pattern ATTRIBUTE_HEADING = Pattern.compile("(?i)attributes?[.:]\\h*(\\H+)");
    private static final Pattern NOT_IN_HEADING = Pattern.compile("[^\\p{L}\\p{N}]");

    /// One Device of the table, with the number of its line.
    ///
    /// @param device the Device's values as JSON, without the keys of empty cells
    public record DeviceLine(int line, JsonObject device) {}

    /// The result of reading a table of Devices.
    ///
    /// @param mistakes the mistakes by line number; those lines are not among `devices`
    public record DeviceTable(
            List<DeviceLine> devices, Set<String> ignoredColumns, Map<Integer, String> mistakes, TableNotes notes) {

        /// Splits the Devices into batches, each small enough for one import request.
        public List<List<DeviceLine>> batches() {
            return devices.stream()
                    .gather(Gatherers.windowFixed(DeviceImport.DEVICES_MAX))
                    .toList();
        }
    }

    private final List<DeviceLine> devices = new ArrayList<>();
    private final Set<String> ignoredColumns = new LinkedHashSet<>();
    private final Map<Integer, String> mistakes = new TreeMap<>();
    private final LineNumbers titles = new LineNumbers();
    private final TableWarnings warnings = new TableWarnings();
    private final Map<String, Integer> linesByUniqueValue = new HashMap<>();
    private List<String> columns = PLAIN_COLUMNS;
    private List<String> headings = List.of();

    /// The first heading for each key of a Device.
    private final Map<String, String> usedHeadings = new LinkedHashMap<>();

    /// The delimiter of the table's cells, as found in its header; null until a header is read.
    private @Nullable CsvDelimiter delimiter;

    private DeviceListReader() {}

    public static DeviceTable read(String text) {
        var reader = new DeviceListReader();
        var lines = text.lines().toList();
        int titleCount = countTitles(lines);
        for (int i = 0; i < lines.size(); i++) {
            try {
                if (i < titleCount) {
                    reader.leaveOut(i + 1, lines.get(i));
                } else {
                    reader.readLine(i + 1, lines.get(i));
                }
            } catch (IllegalArgumentException mistake) {
                reader.mistakes.put(i + 1, String.valueOf(mistake.getMessage()));
            }
        }
        return new DeviceTable(reader.devices, reader.ignoredColumns, reader.mistakes, reader.notes());
    }

    private TableNotes notes() {
        var notes = new ArrayList<String>();
        if (!usedHeadings.isEmpty()) {
            notes.add(devices.size() + (devices.size() == 1 ? " Device" : " Devices") + " from the columns "
                    + String.join(", ", usedHeadings.values()));
        }
        if (!titles.isEmpty()) {
            notes.add("titles left out: " + titles);
        }
        return new TableNotes(notes, warnings.messages());
    }

    /// Skips a line that is not a row. It notes the line's number if it is a title, and warns if it is a
    /// comment that looks like a row.
    private void leaveOut(int number, String line) {
        if (!CsvDelimiter.isBlankOrComment(line)) {
            titles.add(number);
        } else if (AddressInText.find(line) != null || fillsColumns(line)) {
            warnings.addCommentRow(number);
        }
    }

    private boolean fillsColumns(String line) {
        return delimiter == null
                ? CsvDelimiter.ALL.stream().anyMatch(each -> each.fills(line, columns.size()))
                : delimiter.fills(line, columns.size());
    }

    /// Returns the number of title lines above the header. Returns 0 if there is no header, or if a line above
    /// it has the address of a Device.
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
        } else if (comment) {
            leaveOut(number, line);
        } else {
            var device = deviceOf(number, delimiter == null ? plainCells(line) : delimiter.cells(line));
            checkUnique(number, "name", device.getString("name"));
            checkUnique(number, "address", DeviceRow.addressOrNull(device.getString("address", "")));
            devices.add(new DeviceLine(number, device));
        }
    }

    /// Returns the delimiter with which the line is a header; null if it is no header. A sentence that merely
    /// has two headings among its words is no header.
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
        var attribute = ATTRIBUTE_HEADING.matcher(heading);
        if (attribute.matches()) {
            return ATTRIBUTE + attribute.group(1);
        }
        var word = NOT_IN_HEADING.matcher(heading.toLowerCase(Locale.ROOT)).replaceAll("");
        return switch (word) {
            case "name", "devicename", "hostname" -> "name";
            case "type", "devicetype" -> "type";
            case "address", "ip", "ipaddress", "sourceip", "sourceaddress" -> "address";
            case "cluster", "clustername" -> "cluster";
            case "director" -> "director";
            case Token.TENANT -> ATTRIBUTE + Token.TENANT;
            default -> IGNORED;
        };
    }

    private void readHeader(List<String> cells) {
        headings = cells;
        columns = headings.stream().map(DeviceListReader::keyOf).toList();
        for (var heading : headings) {
            var key = keyOf(heading);
            if (key.equals(IGNORED)) {
                ignoredColumns.add(heading);
            } else if (Collections.frequency(columns, key) > 1) {
                throw new IllegalArgumentException(
                        "column " + heading + " (expected: only one column with the " + key + ")");
            } else {
                usedHeadings.putIfAbsent(key, heading);
            }
        }
        ignoredColumns.remove("");
    }

    /// Splits a line of a table without a header by the first delimiter that gives a valid name and at least
    /// two further cells. Returns an empty list if none does.
    private static List<String> plainCells(String line) {
        return CsvDelimiter.ALL.stream()
                .map(each -> each.cells(line))
                .filter(cells -> cells.size() > 2 && NameSyntax.isValid(cells.getFirst()))
                .findFirst()
                .orElse(List.of());
    }

    private JsonObject deviceOf(int line, List<String> cells) {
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
            if (columns.get(i).equals(IGNORED)) {
                leaveOutCell(line, i, cell);
            } else if (TextDecoder.hasUndecoded(cell)) {
                // Only the type of a Device is free text.
                var problem = columns.get(i).equals("type") ? TextDecoder.UNDECODED : TextDecoder.NOT_ASCII;
                throw new IllegalArgumentException(columns.get(i) + ": " + cell + " has " + problem);
            } else if (columns.get(i).startsWith(ATTRIBUTE)) {
                var attributes = device.getJsonObject(DeviceImport.ATTRIBUTES, new JsonObject());
                device.put(
                        DeviceImport.ATTRIBUTES, attributes.put(columns.get(i).substring(ATTRIBUTE.length()), cell));
            } else {
                device.put(columns.get(i), cell);
            }
        }
        return device;
    }

    private void leaveOutCell(int line, int column, String cell) {
        var name = "column " + (column + 1);
        if (headings.get(column).isEmpty()) {
            ignoredColumns.add(name);
        }
        var address = AddressInText.find(cell);
        if (address != null) {
            warnings.add(
                    name,
                    line,
                    () -> name + " is left out, but has the address " + address
                            + " (expected: the address of each Device in the column with the heading address)");
        }
    }

    /// Throws IllegalArgumentException if an earlier line had the same `value` for `key`, and otherwise
    /// remembers the value. The import cannot check this, as it sees one request at a time and a long table
    /// takes several.
    private void checkUnique(int line, String key, @Nullable String value) {
        var earlier = value == null ? null : linesByUniqueValue.putIfAbsent(key + " " + value, line);
        if (earlier != null) {
            throw new IllegalArgumentException(
                    key + ": " + value + " (expected: a unique " + key + "; line " + earlier + " has it)");
        }
    }
}
