package dev.usher.gateway.core.net;

import dev.usher.foundation.memory.HeapRoom;
import dev.usher.foundation.text.TextDecoder;
import java.io.IOException;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Splits the text of a list into rows and cells, as RFC 4180 quotes them, and sets comments aside. It holds one row
/// at a time. The tables of tokens and Devices are split by [#split]. *Confined to one thread.*
public final class SourceRows {
    private static final int CHARACTERS_MAX = 64 << 20;
    private static final int ROW_CHARACTERS_MAX = 1 << 20;

    /// The free heap that a long row needs for each cell read so far. It covers the objects that are made from the
    /// cell, and as many cells again.
    private static final long HEAP_BYTES_PER_CELL = 384;

    private static final int END = -1;
    private static final String ANY_DELIMITER = "\t;,|";

    private final Reader in;
    private final char[] buffer;

    /// Whether cells are free text, in which no sign begins a comment or is a spreadsheet's mark.
    private final boolean freeText;

    private int position;
    private int limit;
    private int characters;
    private int rowStart;
    private int nextLine = 1;
    private int line;
    private String delimiters;
    private int firstDelimiter;
    private final StringBuilder rowDelimiters = new StringBuilder();
    private final StringBuilder comment = new StringBuilder();

    SourceRows(Reader in) {
        this(in, 8192, ANY_DELIMITER, false);
    }

    private SourceRows(Reader in, int bufferLength, String delimiters, boolean freeText) {
        this.in = in;
        this.buffer = new char[bufferLength];
        this.delimiters = delimiters;
        this.freeText = freeText;
    }

    /// Splits one line into cells of free text. Returns an empty list for an empty line, or if a quote is not closed
    /// or text follows the closing quote.
    public static List<String> split(String line, String delimiter) {
        try {
            var cells = new SourceRows(Reader.of(line), line.length() + 1, delimiter, true).next();
            return cells == null ? List.of() : cells;
        } catch (IllegalArgumentException _) {
            return List.of();
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
    }

    /// The cells of the next row, without the spaces around them; null after the last row.
    @Nullable
    List<String> next() throws IOException {
        if (peek() == END) {
            return null;
        }
        line = nextLine;
        rowStart = characters;
        rowDelimiters.setLength(0);
        comment.setLength(0);
        var cells = new ArrayList<>(List.of(cell(true)));
        firstDelimiter = take();
        for (int after = firstDelimiter; !endsLine(after); after = take()) {
            rowDelimiters.append((char) after);
            cells.add(cell(hasAnyDelimiter()));
            if (!freeText && Integer.bitCount(cells.size()) == 1) {
                HeapRoom.require(cells.size() * HEAP_BYTES_PER_CELL);
            }
        }
        return cells;
    }

    /// The line on which the last row began.
    int line() {
        return line;
    }

    /// The character after each cell of the last row but its last cell.
    String delimiters() {
        return rowDelimiters.toString();
    }

    /// The comment that ended the last row, with its sign; empty if there was none.
    String comment() {
        return comment.toString();
    }

    /// Makes the first delimiter of the last row the only one that separates cells from now on. It does nothing if
    /// that row had one cell.
    void keepDelimiter() {
        if (!endsLine(firstDelimiter)) {
            delimiters = Character.toString(firstDelimiter);
        }
    }

    /// Whether the first cell of the last row ended at a semicolon, while no header has fixed the delimiter.
    boolean hasUndeclaredSemicolon() {
        return firstDelimiter == ';' && hasAnyDelimiter();
    }

    private boolean hasAnyDelimiter() {
        return delimiters.equals(ANY_DELIMITER);
    }

    /// Reads one cell up to the next delimiter or line end, and sets a comment aside. A `#` or `//` begins a
    /// comment after an address, and at the start of the cell if `mayBeComment` is true. After other words, as in
    /// `Store #12`, the sign is text.
    private String cell(boolean mayBeComment) throws IOException {
        var cell = new StringBuilder();
        boolean quoted = false;
        // Where spaces are the delimiter, this makes a run of them count as one.
        while (peek() == ' ' || peek() == '\uFEFF') {
            take();
        }
        while (!endsLine(peek()) && delimiters.indexOf(peek()) < 0) {
            int c = take();
            if (c == '"' && cell.isEmpty()) {
                readQuoted(cell);
                quoted = true;
            } else if (freeText && quoted && c != ' ') {
                throw new IllegalArgumentException("text follows a closing quote (expected: a delimiter)");
            } else if (freeText) {
                append(cell, c);
            } else if ((c == '#' || (c == '/' && peek() == '/'))
                    && (cell.isEmpty() ? mayBeComment : SourceCells.beginsWithAddress(cell))) {
                comment.append((char) c);
                while (!endsLine(peek())) {
                    comment.append((char) take());
                }
            } else if (!cell.isEmpty() || " \t'=".indexOf(c) < 0) {
                // Spreadsheets mark a text by a leading ' or =.
                append(cell, c);
            }
        }
        var text = cell.toString().strip();
        return !freeText && text.endsWith("'") ? text.substring(0, text.length() - 1) : text;
    }

    private void readQuoted(StringBuilder cell) throws IOException {
        int c = take();
        for (; c != END && (c != '"' || peek() == '"'); c = take()) {
            append(cell, c == '"' ? take() : c);
        }
        // A stray quote would hide the rows up to the next one.
        int lineEnd = cell.indexOf("\n");
        if (c == END || (lineEnd >= 0 && SourceCells.hasAddress(cell.substring(lineEnd)))) {
            throw new IllegalArgumentException("a quote stays open (expected: its end on the same line)");
        }
    }

    /// Appends `c` to the cell unless it is an invisible format character, such as a byte order mark. Free text
    /// keeps those, as some scripts need them.
    private void append(StringBuilder cell, int c) {
        if (freeText || Character.getType(c) != Character.FORMAT) {
            cell.append((char) c);
        }
    }

    private static boolean endsLine(int c) {
        return c == '\n' || c == '\r' || c == END;
    }

    /// Consumes and returns the next character, or [#END]. Any line break becomes one line feed, and any kind of
    /// space a plain space. It throws if the character is no text, or if the row or the text gets too long.
    private int take() throws IOException {
        int c = peek();
        if (c == END) {
            return END;
        }
        TextDecoder.checkCharacter(c);
        position++;
        if (++characters > CHARACTERS_MAX || characters - rowStart > ROW_CHARACTERS_MAX) {
            throw new IllegalArgumentException("too long (expected: at most " + ROW_CHARACTERS_MAX
                    + " characters in a row, and " + CHARACTERS_MAX + " in all)");
        }
        if (!endsLine(c)) {
            return Character.isSpaceChar(c) ? ' ' : c;
        }
        if (c == '\r' && peek() == '\n') {
            position++;
        }
        nextLine++;
        return '\n';
    }

    private int peek() throws IOException {
        while (position == limit) {
            position = 0;
            limit = in.read(buffer);
        }
        return limit == END ? END : buffer[position];
    }
}
