package dev.usher.gateway.app.cli.token;

import dev.usher.foundation.address.NameSyntax;
import dev.usher.foundation.configreader.TypedText;
import dev.usher.foundation.text.TextDecoder;
import dev.usher.gateway.app.cli.base.TypedAttributes;
import dev.usher.gateway.core.config.shared.CsvDelimiter;
import dev.usher.gateway.core.net.LineNumbers;
import dev.usher.gateway.core.net.TableNotes;
import dev.usher.gateway.core.net.TableWarnings;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;

/// Reads the file of `usher import tokens`: lines of `NAME DIGEST [ATTRIBUTE=VALUE...]`, or a table as spreadsheets
/// save it. Mistakes never show a line, as it may have a token's value. *Confined to one thread.*
public final class TokenListReader {
    private static final String NAME_COLUMN = "name";
    private static final String DIGEST_COLUMN = "digest";
    private static final String PAIRS_COLUMN = "attributes";
    private static final List<String> PLAIN_COLUMNS = List.of(NAME_COLUMN, DIGEST_COLUMN);
    private static final String EXPECTED = "a name, the 64 hex digits of a SHA-256, and any ATTRIBUTE=VALUE";
    private static final Pattern DIGEST = Pattern.compile("(?i:sha256:)?\\p{XDigit}{64}");
    private static final Pattern WORDS = Pattern.compile("([^\\h,;|\"]+)\\h+(" + DIGEST + ")(?:\\h+#.*|[\\h,;]+(.*))?");

    /// Matches the column names that are refused as token attributes, such as `expires` or `secret`. As
    /// attributes they would restrict nothing, or show a secret to every reader.
    private static final Pattern NO_ATTRIBUTE = Pattern.compile(
            "expir.*|valid_(until|to)|sources?|listeners?|bytes_per_second|tenant_from|tenants|also_in|value|(.*_)?(token(_value)?|secret|password|guid)|(api_?)?key");

    /// Matches the names of columns that hold a token's state, such as `status` or `revoked`. They are refused,
    /// as such a column may mark a row whose token must not work.
    private static final Pattern STATE =
            Pattern.compile("(token_|is_?)?(stat(us|e)|valid|(in)?active|(enabl|disabl|revok|delet|block)ed.*)");

    public record Entry(String name, String digest, Map<String, String> attributes) {}

    public record TokenTable(List<Entry> entries, TableNotes notes) {}

    private final LineNumbers titles = new LineNumbers();
    private final TableWarnings warnings = new TableWarnings();
    private List<String> columns = PLAIN_COLUMNS;
    private List<CsvDelimiter> delimiters = CsvDelimiter.ALL;
    private int lineNumber;

    private TokenListReader() {}

    /// Parses the text of a token file, and returns its tokens with notes for the operator.
    ///
    /// @throws IllegalArgumentException with the line and what was expected
    public static TokenTable read(String text) {
        return new TokenListReader().readAll(text.lines().toList());
    }

    private TokenTable readAll(List<String> lines) {
        var entries = new ArrayList<Entry>();
        int headerLine = readHeader(lines);
        for (lineNumber = 1; lineNumber <= lines.size(); lineNumber++) {
            var line = lines.get(lineNumber - 1);
            if (lineNumber <= headerLine) {
                leaveOutAboveRows(line, headerLine);
                continue;
            }
            if (line.length() > CsvDelimiter.LINE_CHARACTERS_MAX) {
                throw mistake("", "at most " + CsvDelimiter.LINE_CHARACTERS_MAX + " characters");
            }
            if (!CsvDelimiter.isBlankOrComment(line)) {
                entries.add(readDecodedEntry(line));
            } else if (DIGEST.matcher(line).find()
                    || (headerLine > 0 && delimiters.getFirst().fills(line, columns.size()))) {
                warnings.addCommentRow(lineNumber);
            }
        }
        var notes = new ArrayList<String>();
        if (headerLine > 0) {
            notes.add(entries.size() + (entries.size() == 1 ? " token" : " tokens") + " from column "
                    + (columns.indexOf(DIGEST_COLUMN) + 1) + ", named by column " + (columns.indexOf(NAME_COLUMN) + 1));
        }
        if (!titles.isEmpty()) {
            notes.add("titles left out: " + titles);
        }
        return new TokenTable(entries, new TableNotes(notes, warnings.messages()));
    }

    private void leaveOutAboveRows(String line, int headerLine) {
        if (DIGEST.matcher(line).find()) {
            warnings.addCommentRow(lineNumber);
        } else if (lineNumber < headerLine && !CsvDelimiter.isBlankOrComment(line)) {
            titles.add(lineNumber);
        }
    }

    /// Finds the table's header, takes the columns and the delimiter from it, and returns its line number, or 0
    /// if there is no header. Titles may stand above the header, but no token.
    private int readHeader(List<String> lines) {
        for (lineNumber = 1; lineNumber <= lines.size(); lineNumber++) {
            var line = lines.get(lineNumber - 1);
            if (CsvDelimiter.isBlankOrComment(line)) {
                continue;
            }
            if (line.length() > CsvDelimiter.LINE_CHARACTERS_MAX
                    || DIGEST.matcher(line).find()) {
                return 0;
            }
            for (var delimiter : CsvDelimiter.ALL) {
                var names = delimiter.cells(line).stream()
                        .map(TokenListReader::columnName)
                        .toList();
                if (names.containsAll(PLAIN_COLUMNS)) {
                    columns = names;
                    delimiters = List.of(delimiter);
                    names.forEach(this::checkColumn);
                    return lineNumber;
                }
            }
        }
        return 0;
    }

    /// Returns the normalised name of the column with this heading, which also maps synonyms such as `hash` to
    /// `digest`. `Tenant` and `TENANT` give `tenant`, while `orgId` keeps its case.
    private static String columnName(String heading) {
        return switch (TypedText.keyword(heading).replaceFirst("^token_", "")) {
            case "name" -> NAME_COLUMN;
            case "digest", "sha256", "sha_256", "hash" -> DIGEST_COLUMN;
            case "attributes", "attribute", "" -> PAIRS_COLUMN;
            default ->
                (heading.matches(".*[a-z][A-Z].*") ? heading : heading.toLowerCase(Locale.ROOT)).replace(' ', '_');
        };
    }

    private void checkColumn(String name) {
        if (STATE.matcher(TypedText.keyword(name)).matches()) {
            throw mistake(": column " + name, "no such column, and only the rows of tokens that should work");
        }
        if (NO_ATTRIBUTE.matcher(TypedText.keyword(name)).matches()) {
            throw mistake(
                    ": column " + name,
                    "only name, digest and attributes; give expiry, sources and other settings by flags, and leave secrets out");
        }
        if (!NameSyntax.isValid(name) || (!name.equals(PAIRS_COLUMN) && Collections.frequency(columns, name) > 1)) {
            throw mistake(": column " + name, "each heading once, of " + NameSyntax.EXPECTED);
        }
    }

    private Entry readDecodedEntry(String line) {
        // Only a comment at the end of a line may have such a character, as all else belongs to the token.
        if (TextDecoder.hasUndecoded(line.split("\\h#", 2)[0])) {
            throw new IllegalArgumentException("--file: line " + lineNumber + " has " + TextDecoder.NOT_ASCII);
        }
        return readEntry(line);
    }

    private Entry readEntry(String line) {
        var words = WORDS.matcher(TypedText.strip(line));
        // Only a spreadsheet begins a cell with a quote.
        if (delimiters.equals(CsvDelimiter.ALL) && words.matches() && !line.contains("\t\"")) {
            var attributes = new LinkedHashMap<String, String>();
            if (words.group(3) != null) {
                addPairs(TypedAttributes.LINE, words.group(3), attributes);
            }
            return new Entry(words.group(1), words.group(2), attributes);
        }
        int name = columns.indexOf(NAME_COLUMN);
        int digest = columns.indexOf(DIGEST_COLUMN);
        for (var delimiter : delimiters) {
            var cells = delimiter.cells(line);
            if (cells.size() > Math.max(name, digest)
                    && !cells.get(name).isEmpty()
                    && DIGEST.matcher(cells.get(digest)).matches()) {
                return new Entry(cells.get(name), cells.get(digest), attributesOf(cells));
            }
        }
        throw mistake("", EXPECTED + "; or a table with the headings name and digest, and each row on one line");
    }

    private Map<String, String> attributesOf(List<String> cells) {
        var attributes = new LinkedHashMap<String, String>();
        for (int i = 0; i < cells.size(); i++) {
            var column = i < columns.size() ? columns.get(i) : PAIRS_COLUMN;
            var cell = cells.get(i);
            if (column.equals(PAIRS_COLUMN) || cell.startsWith(column + "=")) {
                addPairs(TypedAttributes.CELL, cell, attributes);
            } else if (!PLAIN_COLUMNS.contains(column) && !cell.isEmpty() && attributes.put(column, cell) != null) {
                throw mistake(": attribute " + column, "each name once");
            }
        }
        return attributes;
    }

    private void addPairs(TypedAttributes form, String text, Map<String, String> attributes) {
        if (!text.isEmpty() && !form.read(text, attributes)) {
            throw mistake(
                    ": attributes",
                    "NAME=VALUE, each name once and a value with spaces in quotes; or a header such as name,digest,tenant");
        }
        for (var key : List.of("tenant_from", "also_in")) {
            if (attributes.containsKey(key)) {
                throw mistake(": attribute " + key, "no such attribute; give that setting by flags");
            }
        }
    }

    private IllegalArgumentException mistake(String place, String expected) {
        return new IllegalArgumentException("--file: line " + lineNumber + place + " (expected: " + expected + ")");
    }
}
