package dev.usher.gateway.core.net;

import dev.usher.gateway.core.net.SourceColumns.Role;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Collects the sources of a list, and holds them against the one rule for tables: the sources come from one column,
/// or from one pair of columns, and nothing else in a row may say which addresses are meant.
///
/// A table that breaks the rule is ambiguous, and is refused. So is an allow-list with a column of denials.
/// *Confined to one thread.*
final class SourceTableRule {
    /// Matches a whole number, also with a leading slash, or as a data frame or a spreadsheet saves it (`24.0`).
    private static final Pattern NUMBER = Pattern.compile("/?(\\d{1,18})(?:[.,]0+)?");

    private static final String ONE_COLUMN =
            " (expected: addresses in only one column, or in a pair such as start,end or address,prefix;";

    private final SourceHeader header;
    private final boolean allowList;
    private final SourceTableReport report;
    private final SourceList.Builder sources = new SourceList.Builder();
    private final TableWarnings ambiguities = new TableWarnings();
    private final OppositeMarks marks = new OppositeMarks(ambiguities);
    private @Nullable SourceRow firstRow;

    /// The first row while no second row has followed, unless it has a heading above each source; otherwise
    /// null. Its check for one column is put off, because a list of a single row may have several sources side
    /// by side.
    private @Nullable SourceRow onlyRow;

    private boolean hasPairs;

    SourceTableRule(SourceHeader header, boolean allowList, SourceTableReport report) {
        this.header = header;
        this.allowList = allowList;
        this.report = report;
    }

    void add(SourceRow row) {
        if (onlyRow != null) {
            checkOneColumn(onlyRow, onlyRow);
            onlyRow = null;
        }
        if (firstRow == null) {
            firstRow = row;
            onlyRow = hasHeadingForEachSource(row) ? null : row;
        }
        if (onlyRow == null) {
            checkOneColumn(row, firstRow);
        }
        var otherWords = row.otherWords();
        otherWords.forEach(word -> checkOtherWord(row, word));
        int before = sources.size();
        row.sources().forEach(source -> addSource(row, source));
        if (!header.hasSeveralColumns()) {
            marks.addLabel(otherWords, before, sources.size());
        }
    }

    /// Returns the sources of all rows.
    ///
    /// @throws IllegalArgumentException with the first ambiguity, and the other lines that have it too
    SourceReading finish() {
        var read = sources.build();
        marks.checkExceptions(read);
        ambiguities.requireNone();
        return new SourceReading(read, report.notes(header, hasPairs));
    }

    /// Whether the table has headings above the sources of `row`: a header of several columns, or else one heading
    /// for each source. Spaces may separate those headings, and they may be written as a comment.
    private boolean hasHeadingForEachSource(SourceRow row) {
        int count = row.sources().size();
        return header.hasSeveralColumns()
                || (row.cellCount() == 1 && String.join("", header.headings()).split("\\s+", -1).length == count)
                || report.lastComment().replaceFirst("^[#/;\\s]+", "").strip().split("\\s*[,;|\\t]\\s*", -1).length
                        == count;
    }

    private void addSource(SourceRow row, FoundSource source) {
        int column = row.column(source.word());
        if (allowList && denies(row, column)) {
            reportDenial(row, column, source.range());
            return;
        }
        hasPairs |= source.partner() != null;
        sources.add(source.range(), row.line());
        report.addSource(row, source);
    }

    private boolean denies(SourceRow row, int column) {
        if (header.headings().size() == 1
                && row.cellCount() == 1
                && row.sources().size() > 1) {
            var headings = header.headings().getFirst().split("\\s+", -1);
            if (headings.length == row.sources().size() && column < headings.length) {
                return header.denies(column) || SourceColumns.namesDenials(headings[column]);
            }
        }
        return header.denies(column);
    }

    private void reportDenial(SourceRow row, int column, IpRange range) {
        ambiguities.add(
                "denial " + column,
                row.line(),
                () -> header.describe(column) + " has denied addresses, such as " + range.text()
                        + (allowList ? ", which an allow-list does not admit" : ", beside another column of addresses")
                        + " (expected: the allowed and the denied sources in separate lists, each under a heading that"
                        + " fits it)");
    }

    private void checkOneColumn(SourceRow row, SourceRow first) {
        // Lines of different forms are no table, so each of them may have its source in another place.
        var model = header.hasSeveralColumns() || row.cellCount() == first.cellCount() ? first : row;
        int expected = model.column(model.sources().getFirst().word());
        for (var source : row.sources()) {
            int column = row.column(source.word());
            boolean isReported = allowList && (denies(row, column) || denies(model, expected));
            if (column != expected && !isReported) {
                addFurtherAddress(row, column, source.range().text());
            }
        }
    }

    private void addFurtherAddress(SourceRow row, int column, String address) {
        ambiguities.add(
                "address " + column,
                row.line(),
                () -> header.describe(column) + " has a further address, " + address + ONE_COLUMN
                        + (header.hasSeveralColumns()
                                ? " delete the others, or move them into the same column)"
                                : " write one source on each line, and # before a comment)"));
    }

    private void checkOtherWord(SourceRow row, SourceWord word) {
        int column = row.column(word);
        var source = row.sources().getFirst();
        var denial = header.role(column) == Role.STATE && header.denies(column)
                ? SourceCells.parseOrNull(word.text())
                : null;
        if (denial != null) {
            reportDenial(row, column, denial);
            return;
        }
        report.addLeftOutColumn(column);
        if (repeatsSize(source.range(), word.text())) {
            return;
        }
        var address = AddressInText.find(word.text());
        if (address != null) {
            addFurtherAddress(row, column, address);
        } else if (isUnreadPrefix(row, source, word)) {
            ambiguities.add(
                    "prefix " + column,
                    row.line(),
                    () -> header.describe(column) + " does not give the size of "
                            + source.range().text()
                            + " (expected: a whole number such as 24, a netmask or an empty cell; or delete the column)");
        } else if (mayBeSize(row, source, word)) {
            ambiguities.add(
                    "size " + column,
                    row.line(),
                    () -> source.range().text() + " and " + word.text() + " in " + header.describe(column)
                            + " can mean one address, or a block of that length or count (expected: a CIDR block or a"
                            + " range, or a header such as address,prefix or address,note)");
        } else if (!header.hasHeading(column)) {
            marks.addCell(row.line(), column, word.text());
        }
    }

    /// Whether `word` only repeats the netmask or the prefix length of the block `source`.
    private static boolean repeatsSize(IpRange source, String word) {
        var number = NUMBER.matcher(word);
        if (!source.text().contains("/") || !(number.matches() || SourceCells.isMask(word))) {
            return false;
        }
        var block = SourceCells.parseOrNull(source.first() + "/" + (number.matches() ? number.group(1) : word));
        return block != null && block.bounds().equals(source.bounds());
    }

    /// Whether `word` stands in a column of prefixes or masks, but was not used as the size of the source. Beside a
    /// source that has its size already, only a number counts, as a column such as `subnet` may hold names.
    private boolean isUnreadPrefix(SourceRow row, FoundSource source, SourceWord word) {
        int column = row.column(word);
        return List.of(Role.PREFIX, Role.MASK).contains(header.role(column))
                && column != row.column(source.word())
                && (source.isBareAddress() || NUMBER.matcher(word.text()).matches());
    }

    /// Whether the word is a number that may be the prefix length or the count of addresses of a lone address.
    private boolean mayBeSize(SourceRow row, FoundSource source, SourceWord word) {
        int column = row.column(word);
        var number = NUMBER.matcher(word.text());
        if (!source.isBareAddress()
                || header.role(column) == Role.LABEL
                || !number.matches()
                || Long.parseLong(number.group(1)) <= 1) {
            return false;
        }
        var address = source.range().first();
        int sourceColumn = row.column(source.word());
        boolean beginsBlock =
                header.role(sourceColumn) == Role.START || (address.v4() ? address.low() & 0xff : address.low()) == 0;
        if (beginsBlock || column != sourceColumn + 1) {
            return beginsBlock;
        }
        var block = number.group(1).length() > 3 ? null : SourceCells.parseOrNull(address + "/" + number.group(1));
        return !header.hasHeading(column) || (block != null && !block.isOneAddress());
    }
}
