package dev.usher.gateway.core.config.shared;

import dev.usher.foundation.configreader.TypedText;
import dev.usher.gateway.core.net.SourceRows;
import java.util.List;
import java.util.regex.Pattern;

/// The delimiters that the imports of tokens and Devices try on a line of a table. [SourceRows] splits the line.
public enum CsvDelimiter {
    COMMA(","),
    SEMICOLON(";"),
    TAB("\t"),
    BAR("|"),
    SPACE(" ");

    /// All delimiters, in the order in which they are tried.
    public static final List<CsvDelimiter> ALL = List.of(values());

    public static final int LINE_CHARACTERS_MAX = 16_384;

    private static final Pattern BLANK_OR_COMMENT = Pattern.compile("[\\h,;|\"]*|\"?#.*|sep=.?|```\\w*");

    private final String delimiter;

    CsvDelimiter(String delimiter) {
        this.delimiter = delimiter;
    }

    public static boolean isBlankOrComment(String line) {
        return BLANK_OR_COMMENT.matcher(TypedText.strip(line)).matches();
    }

    /// Whether a line has cells for all these columns, or for all but the last one, which is often left off
    /// when it is empty. At least two cells must have text. Spaces separate the words of any comment, so they
    /// fill no columns.
    public boolean fills(String line, int columns) {
        var cells = cells(line);
        return this != SPACE
                && cells.size() >= Math.max(2, columns - 1)
                && cells.stream().filter(cell -> !cell.isEmpty()).count() > 1;
    }

    /// Splits a line into its cells, without their quotes and outer blanks, and without an empty last cell. Returns an
    /// empty list for an empty line, or if a quote is not closed or text follows the closing quote.
    public List<String> cells(String line) {
        var cells =
                SourceRows.split(line, delimiter).stream().map(TypedText::strip).toList();
        return cells.size() > 1 && cells.getLast().isEmpty() ? cells.subList(0, cells.size() - 1) : cells;
    }
}
