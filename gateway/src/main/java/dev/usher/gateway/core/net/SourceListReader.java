package dev.usher.gateway.core.net;

import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.PushbackInputStream;
import java.io.Reader;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Reads a list of sources from a file, a command or a paste: a source on each line, comments, and tables as
/// spreadsheets save them. It leaves out no row but titles and headers, and refuses what can mean two things.
/// *Confined to one thread.*
public final class SourceListReader {
    private static final Pattern STATE = Pattern.compile(
            "(?i)allow(ed)?|permit|accept|block(ed)?|deny|denied|drop|reject|(in)?active|(en|dis)abled");

    private final SourceRows rows;
    private final int sourcesMax;
    private final SourceList.Builder sources = new SourceList.Builder();
    private @Nullable SourceColumns columns;
    private List<String> header = List.of();
    private List<String> firstState = List.of();
    private int sourceRows;

    /// Of the first row without an address, which is a title only if a header follows.
    private @Nullable IllegalArgumentException unlessTitle;

    /// Of a row of two addresses, which may be the ends of a range unless it is the whole text.
    private @Nullable IllegalArgumentException unlessAlone;

    private SourceListReader(Reader in, int sourcesMax) {
        this.rows = new SourceRows(in);
        this.sourcesMax = sourcesMax;
    }

    /// The sources in their order and their clean form, with any duplicates.
    ///
    /// @throws IllegalArgumentException with the line of the first mistake, and what was expected
    public static SourceList read(Reader in, int sourcesMax) throws IOException {
        return new SourceListReader(in, sourcesMax).readAll();
    }

    public static SourceList read(String text, int sourcesMax) {
        try {
            return read(new StringReader(text), sourcesMax);
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
    }

    /// UTF-16 by its byte order mark, or else UTF-8. The code pages of Windows differ from that only in labels.
    public static Reader decode(InputStream bytes) throws IOException {
        var in = new PushbackInputStream(bytes, 2);
        var start = in.readNBytes(2);
        in.unread(start);
        boolean wide = Set.of("\377\376", "\376\377").contains(new String(start, StandardCharsets.ISO_8859_1));
        return new InputStreamReader(in, wide ? StandardCharsets.UTF_16 : StandardCharsets.UTF_8);
    }

    private SourceList readAll() throws IOException {
        while (readNext()) {
            if (sourceRows > 0 && unlessTitle != null) {
                throw unlessTitle;
            }
            if (unlessAlone != null && (sourceRows > 1 || !header.isEmpty())) {
                throw unlessAlone;
            }
        }
        if (unlessTitle != null) {
            throw unlessTitle;
        }
        return sources.build();
    }

    private boolean readNext() throws IOException {
        try {
            var row = rows.next();
            if (row != null && !isIgnored(row)) {
                readRow(row);
            }
            return row != null;
        } catch (IllegalArgumentException mistake) {
            throw atLine(mistake);
        }
    }

    private boolean isIgnored(List<String> row) {
        var first = row.getFirst();
        if (first.isEmpty() && rows.hasUndeclaredSemicolon()) {
            if (row.stream().anyMatch(SourceCells::beginsWithAddress)) {
                throw new IllegalArgumentException(
                        "; can begin a comment or end an empty cell (expected: # before a comment, or a header)");
            }
            return sourceRows > 0 || row.size() < 3 || !SourceColumns.of(row).namesSources();
        }
        return first.startsWith("#")
                || first.startsWith("```")
                || (first.equals("sep=") && row.size() == 2 && row.getLast().isEmpty())
                || row.equals(header)
                || row.stream().allMatch(String::isEmpty);
    }

    private void readRow(List<String> row) {
        if (sourceRows == 0 && row.stream().noneMatch(SourceCells::hasAddress)) {
            readTitleOrHeader(row);
            return;
        }
        var words = columns == null ? SourceCells.words(row) : row;
        var found = columns == null ? SourceCells.sources(words) : columns.sources(row);
        checkState(Stream.concat(
                        SourceCells.words(row).stream().filter(STATE.asMatchPredicate()),
                        columns == null ? Stream.empty() : columns.states(row))
                .toList());
        if (sourceRows++ == 0 && header.size() > 1 && header.size() == row.size() && columns == null) {
            // The headings are unknown, perhaps in another language, but they fit the table.
            unlessTitle = null;
        }
        if (unlessAlone == null && mayBeRange(found)) {
            unlessAlone = atLine(SourceCells.severalAddresses(found.getFirst()));
        }
        if (sources.size() + found.size() > sourcesMax) {
            throw new IllegalArgumentException(
                    "more than " + sourcesMax + " sources (expected: at most " + sourcesMax + ")");
        }
        found.forEach(source -> sources.add(source, rows.line()));
    }

    private void readTitleOrHeader(List<String> row) {
        var named = SourceColumns.of(row);
        // A title such as "Allowed networks" looks like the header of one column.
        boolean hasHeader = columns != null && SourceCells.words(header).size() > 1;
        if (hasHeader) {
            throw SourceCells.noSource();
        }
        if (named.namesSources()) {
            columns = named;
            header = row;
            unlessTitle = null;
            rows.keepDelimiter();
        } else if (unlessTitle == null) {
            unlessTitle = atLine(SourceCells.noSource());
            header = row.stream().allMatch(cell -> cell.matches("[^.:\\d]+")) ? row : List.of();
        } else {
            header = List.of();
        }
    }

    /// A table may mark rows that must not count.
    private void checkState(List<String> cells) {
        var state = cells.stream().map(cell -> cell.toLowerCase(Locale.ROOT)).toList();
        if (sourceRows == 0) {
            firstState = state;
        } else if (!state.equals(firstState)) {
            throw new IllegalArgumentException(
                    "another state or action than in the first row (expected: only the rows that belong on this list)");
        }
    }

    private static boolean mayBeRange(List<IpRange> found) {
        return found.size() == 2
                && found.stream().allMatch(IpRange::isOneAddress)
                && found.getFirst().v4() == found.getLast().v4();
    }

    private IllegalArgumentException atLine(IllegalArgumentException mistake) {
        var problem = String.valueOf(mistake.getMessage()).replaceAll("\\p{Cc}", "?");
        return new IllegalArgumentException("line " + rows.line() + ": " + problem, mistake);
    }
}
