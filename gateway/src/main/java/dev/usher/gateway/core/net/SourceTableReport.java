package dev.usher.gateway.core.net;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Collectors;

/// Records which columns of a list gave its sources, and which columns and rows were left out. Its notes are bounded,
/// however long the list is. A list with one source on each line and nothing else gets none. *Confined to one thread.*
final class SourceTableReport {
    static final int COLUMNS_SHOWN_MAX = 40;

    /// The column, or the pair of columns, from which sources were read.
    ///
    /// @param partner the column of the ends or masks; -1 for a source that stands in one column
    private record Origin(int column, int partner) {}

    private final Map<Origin, Integer> counts = new LinkedHashMap<>();
    private final BitSet sourceColumns = new BitSet();
    private final BitSet leftOutColumns = new BitSet();
    private final LineNumbers titles = new LineNumbers();
    private final LineNumbers comments = new LineNumbers();
    private final TableWarnings warnings = new TableWarnings();
    private int countOfOtherOrigins;

    /// The number of the last line without an address, which is the header unless another such line follows; 0 for
    /// none.
    private int headerLine;

    private String lastComment = "";

    void addTitleOrHeader(int line) {
        if (headerLine > 0) {
            titles.add(headerLine);
        }
        headerLine = line;
    }

    void addTitle(int line) {
        titles.add(line);
    }

    /// Records a whole row that was taken for a comment.
    void addCommentRow(int line, String text, SourceHeader header) {
        lastComment = text;
        boolean fills = header.hasSeveralColumns()
                && header.countCells(text) >= header.headings().size();
        boolean hasAddress = AddressInText.find(text) != null;
        if (fills && hasAddress) {
            warnings.addCommentRow(line);
        } else if (fills || hasAddress) {
            comments.add(line);
        }
    }

    void addTrailingComment(int line, String text) {
        if (!text.isEmpty() && AddressInText.find(text) != null) {
            comments.add(line);
        }
    }

    /// The last row that was taken for a comment; empty if there was none.
    String lastComment() {
        return lastComment;
    }

    void addSource(SourceRow row, FoundSource source) {
        int column = row.column(source.word());
        int partner = source.partner() == null ? column : row.column(source.partner());
        var origin = new Origin(column, partner == column ? -1 : partner);
        sourceColumns.set(column);
        sourceColumns.set(partner);
        if (counts.size() < COLUMNS_SHOWN_MAX || counts.containsKey(origin)) {
            counts.merge(origin, 1, Integer::sum);
        } else {
            countOfOtherOrigins++;
        }
        var wide = WideSources.warning(source.range(), source.word().text());
        if (wide != null) {
            warnings.add(wide, row.line(), () -> wide);
        }
    }

    void addLeftOutColumn(int column) {
        leftOutColumns.set(column);
    }

    /// Returns the empty result for a text in which no row has a source.
    ///
    /// @throws IllegalArgumentException if rows that were taken for comments have addresses and fill the table's
    ///     columns, as they may be all that the list was meant to have
    SourceReading withoutSources() {
        warnings.requireNone();
        return new SourceReading(new SourceList.Builder().build(), notes(SourceHeader.NONE, false));
    }

    /// Returns the notes on which columns gave the sources and what was left out, with the warnings.
    ///
    /// @param isTable whether the list has columns, even if it has no header and none of them is left out
    TableNotes notes(SourceHeader header, boolean isTable) {
        var notes = new ArrayList<String>();
        if (!counts.isEmpty() && (isTable || !header.headings().isEmpty() || !leftOutColumns.isEmpty())) {
            notes.add(origins(header));
        }
        if (!leftOutColumns.isEmpty()) {
            notes.add("left out: " + leftOutColumns(header));
        }
        if (!titles.isEmpty()) {
            notes.add("titles and repeated headers left out: " + titles);
        }
        if (!comments.isEmpty()) {
            notes.add("comments with addresses or cells left out: " + comments);
        }
        return new TableNotes(notes, warnings.messages());
    }

    private String origins(SourceHeader header) {
        var parts = new ArrayList<String>();
        counts.forEach((origin, count) -> parts.add(count
                + (count == 1 ? " source from " : " sources from ")
                + header.describe(origin.column)
                + (origin.partner < 0 ? "" : " with " + header.describe(origin.partner))));
        if (countOfOtherOrigins > 0) {
            parts.add(countOfOtherOrigins + " from further columns");
        }
        return String.join(", ", parts);
    }

    private String leftOutColumns(SourceHeader header) {
        int unlisted = leftOutColumns.cardinality() - COLUMNS_SHOWN_MAX;
        return leftOutColumns.stream()
                        .limit(COLUMNS_SHOWN_MAX)
                        .mapToObj(column ->
                                (sourceColumns.get(column) ? "the other text in " : "") + header.describe(column))
                        .collect(Collectors.joining(", "))
                + (unlisted > 0 ? " and " + unlisted + " more" : "");
    }
}
