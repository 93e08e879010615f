package dev.usher.gateway.core.net;

import java.io.IOException;
import java.io.Reader;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Reads a list of sources from a file, a command or a paste: a source on each line, comments, and tables as
/// spreadsheets save them.
///
/// This class finds the sources of each row, and refuses a row that has none or that it cannot read. [SourceTableRule]
/// then refuses an ambiguous table, and [SourceTableReport] names what was left out. *Confined to one thread.*
public final class SourceListReader {
    private static final Pattern STATE = Pattern.compile(
            "(?i)allow(ed)?|permit|accept|block(ed)?|deny|denied|drop|reject|(in)?active|(en|dis)abled");

    private final SourceRows rows;
    private final int sourcesMax;
    private final boolean allowList;
    private final SourceTableReport report = new SourceTableReport();

    /// The roles of the table's columns; null unless a header with known headings was read.
    private @Nullable SourceColumns columns;

    private SourceHeader header = SourceHeader.NONE;

    /// Collects the sources and checks the table for ambiguity; null until the first row with a source.
    private @Nullable SourceTableRule rule;

    private List<String> firstState = List.of();
    private int sourceRows;
    private int sourceCount;

    /// The error for the first row without an address. It is thrown later unless that row turns out to be a title
    /// above a header, or a header that fits the table.
    private @Nullable IllegalArgumentException unlessTitle;

    /// The error for a row of two addresses, which may be the ends of a range. It is thrown later unless that row
    /// is the whole list.
    private @Nullable IllegalArgumentException unlessAlone;

    private SourceListReader(Reader in, int sourcesMax, boolean allowList) {
        this.rows = new SourceRows(in);
        this.sourcesMax = sourcesMax;
        this.allowList = allowList;
    }

    /// Reads a list of at most `sourcesMax` source addresses and ranges from `in`.
    ///
    /// @param allowList whether the list says whom to admit; if so, a column of denials is a mistake
    /// @throws IllegalArgumentException with the line of the first mistake, and what was expected
    public static SourceReading read(Reader in, int sourcesMax, boolean allowList) throws IOException {
        return new SourceListReader(in, sourcesMax, allowList).readAll();
    }

    public static SourceReading read(String text, int sourcesMax, boolean allowList) {
        try {
            return read(new StringReader(text), sourcesMax, allowList);
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
    }

    private SourceReading readAll() throws IOException {
        while (readNext()) {
            if (sourceRows > 0 && unlessTitle != null) {
                throw unlessTitle;
            }
            if (unlessAlone != null && (sourceRows > 1 || !header.headings().isEmpty())) {
                throw unlessAlone;
            }
        }
        if (unlessTitle != null) {
            throw unlessTitle;
        }
        return rule == null ? report.withoutSources() : rule.finish();
    }

    private boolean readNext() throws IOException {
        try {
            var row = rows.next();
            if (row == null) {
                return false;
            }
            if (isIgnored(row)) {
                leaveOut(row);
            } else {
                readRow(row);
                row.forEach(cell -> report.addTrailingComment(rows.line(), SourceCells.commentIn(cell)));
                report.addTrailingComment(rows.line(), rows.comment());
            }
            return true;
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
                || row.equals(header.headings())
                || row.stream().allMatch(String::isEmpty);
    }

    private void leaveOut(List<String> row) {
        if (row.equals(header.headings())) {
            report.addTitle(rows.line());
            report.addTrailingComment(rows.line(), rows.comment());
        } else if (!rows.comment().isEmpty() || !row.stream().allMatch(String::isEmpty)) {
            var delimiters = rows.delimiters();
            var text = new StringBuilder(row.getFirst());
            for (int i = 1; i < row.size(); i++) {
                text.append(delimiters.charAt(i - 1)).append(row.get(i));
            }
            report.addCommentRow(rows.line(), text + " " + rows.comment(), header);
        }
    }

    private void readRow(List<String> row) {
        if (sourceRows == 0 && row.stream().noneMatch(SourceCells::hasAddress)) {
            readTitleOrHeader(row);
            return;
        }
        var cells = SourceWord.cellsOf(row);
        var words = SourceCells.words(cells);
        var found = columns == null ? SourceCells.sources(words) : columns.sources(cells);
        checkState(Stream.concat(
                        words.stream().map(SourceWord::text).filter(STATE.asMatchPredicate()),
                        columns == null ? Stream.empty() : columns.states(cells))
                .toList());
        if (sourceRows++ == 0 && columns == null && fitsHeader(row)) {
            // The headings are unknown, perhaps in another language, but they fit the table.
            unlessTitle = null;
        }
        if (unlessAlone == null && mayBeRange(found)) {
            unlessAlone = atLine(SourceCells.severalAddresses(found.getFirst().range()));
        }
        sourceCount += found.size();
        if (sourceCount > sourcesMax) {
            throw new IllegalArgumentException(
                    "more than " + sourcesMax + " sources (expected: at most " + sourcesMax + ")");
        }
        if (rule == null) {
            rule = new SourceTableRule(header, allowList, report);
        }
        rule.add(new SourceRow(rows.line(), words, found, rows.delimiters(), header));
    }

    private boolean fitsHeader(List<String> row) {
        int width = header.headings().size();
        return width > 1 && (width == row.size() || width == header.countCells(rows.delimiters()));
    }

    private void readTitleOrHeader(List<String> row) {
        var candidate = new SourceHeader(row, rows.delimiters());
        // A title such as "Allowed networks" looks like the header of one column.
        boolean hasHeader =
                columns != null && SourceWord.cellsOf(header.headings()).size() > 1;
        if (hasHeader) {
            throw SourceCells.noSource();
        }
        report.addTitleOrHeader(rows.line());
        if (candidate.columns().namesSources()) {
            columns = candidate.columns();
            header = candidate;
            unlessTitle = null;
            rows.keepDelimiter();
        } else if (unlessTitle == null) {
            unlessTitle = atLine(SourceCells.noSource());
            header = row.stream().allMatch(cell -> cell.matches("[^.:\\d]+")) ? candidate : SourceHeader.NONE;
        } else {
            header = SourceHeader.NONE;
        }
    }

    /// Throws if a row's state cells, such as `allow` or `disabled`, differ from those of the first row with a
    /// source. A table may use such cells to mark rows that must not count.
    private void checkState(List<String> cells) {
        var state = cells.stream().map(cell -> cell.toLowerCase(Locale.ROOT)).toList();
        if (sourceRows == 0) {
            firstState = state;
        } else if (!state.equals(firstState)) {
            throw new IllegalArgumentException(
                    "another state or action than in the first row (expected: only the rows that belong on this list)");
        }
    }

    private static boolean mayBeRange(List<FoundSource> found) {
        return found.size() == 2
                && found.stream().allMatch(source -> source.range().isOneAddress())
                && found.getFirst().range().v4() == found.getLast().range().v4();
    }

    private IllegalArgumentException atLine(IllegalArgumentException mistake) {
        var problem = String.valueOf(mistake.getMessage()).replaceAll("\\p{Cc}", "?");
        return new IllegalArgumentException("line " + rows.line() + ": " + problem, mistake);
    }
}
