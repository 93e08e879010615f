package dev.usher.gateway.core.net;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The role of each column in a table of source addresses, as far as its heading is known.
///
/// The words of the headings are few, and mostly English. [SourceTableRule] makes tables safe in any language.
/// *Immutable.*
record SourceColumns(List<Role> roles) {
    private static final int HEADING_LENGTH_MAX = 60;

    /// A regular expression for one word of a heading over addresses, such as `ip` or `source`. Headings are
    /// matched without the spaces and signs between their words.
    private static final String ADDRESS_WORD =
            "(?:(?:ipv|ip|address|addr|adresse|source|src|cidr|network|net|subnet|range|block|prefix|host|sender"
                    + "|client|allowed|allow|denied|deny|blocked|list|public|wan)(?:e?s)?)";

    enum Role {
        /// The column holds CIDR blocks, or only their prefix lengths.
        PREFIX(ADDRESS_WORD + "*(cidr|prefix|subnet)"),
        ADDRESS("(?!(denied|blocked)$)" + ADDRESS_WORD + "+"),
        START(ADDRESS_WORD + "*(start|starting|first|from|begin)" + ADDRESS_WORD + "*"),
        END(ADDRESS_WORD + "*(end|ending|last|to|stop)" + ADDRESS_WORD + "*"),
        MASK(ADDRESS_WORD + "*(mask|wildcard|length|len|bits)+"),
        STATE("(is)?(status|state|action|(in)?active|enabled|disabled|denied|blocked)"),
        /// The column holds descriptions, such as names or notes. An address in it is no source, and a
        /// number in it is no prefix length.
        LABEL(".*(name|site|location|comment|note|description|remark|reason|gateway|dns|version|firmware|date|vlan)s?"),
        UNKNOWN(".*");

        private final Pattern heading;

        Role(String heading) {
            this.heading = Pattern.compile(heading);
        }

        static Role of(String heading) {
            // A heading with a dot between two words may be a host name.
            if (heading.length() > HEADING_LENGTH_MAX || heading.matches(".*\\w\\.\\w.*")) {
                return UNKNOWN;
            }
            var letters = letters(heading);
            return Stream.of(values())
                    .filter(role -> role.heading.matcher(letters).matches())
                    .findFirst()
                    .orElse(UNKNOWN);
        }
    }

    static SourceColumns of(List<String> headings) {
        return new SourceColumns(headings.stream().map(Role::of).toList());
    }

    boolean namesSources() {
        return roles.contains(Role.PREFIX) || roles.contains(Role.ADDRESS) || roles.contains(Role.START);
    }

    /// Whether a heading consists of known words, and says that its addresses are denied.
    static boolean namesDenials(String heading) {
        var role = Role.of(heading);
        return role != Role.LABEL
                && role != Role.UNKNOWN
                && letters(heading).matches("(?!.*allow).*(deny|denied|blocked).*");
    }

    private static String letters(String heading) {
        return heading.toLowerCase(Locale.ROOT).replaceAll("\\(.*\\)|\\P{L}", "");
    }

    Role role(int column) {
        return column < roles.size() ? roles.get(column) : Role.UNKNOWN;
    }

    /// The cells of a row that have one of these roles.
    private List<SourceWord> cells(List<SourceWord> row, Role... wanted) {
        var among = Arrays.asList(wanted);
        return row.stream().filter(cell -> among.contains(role(cell.cell()))).toList();
    }

    /// Returns the cells of a row that give its state, such as `enabled`. They include a yes or no in a column of
    /// addresses, because a column `allowed` may hold sources, or say whether the row counts.
    Stream<String> states(List<SourceWord> row) {
        return Stream.concat(
                        cells(row, Role.STATE).stream(),
                        cells(row, Role.ADDRESS).stream()
                                .filter(cell -> cell.text().matches("(?i)yes|no|true|false")))
                .map(SourceWord::text);
    }

    /// Returns the sources of a row, found by the roles of its columns. [SourceTableRule] judges the cells that
    /// this method leaves out.
    List<FoundSource> sources(List<SourceWord> row) {
        if (roles.size() == 1) {
            var words = SourceCells.words(row);
            if (words.stream().allMatch(SourceColumns::isAddress)) {
                return SourceCells.sources(words);
            }
        }
        var found = sourcesByRole(row);
        for (var word : SourceCells.words(cells(row, Role.UNKNOWN))) {
            if (isAddress(word) && !SourceCells.isMask(word.text()) && !covers(found, SourceCells.parse(word.text()))) {
                throw SourceCells.severalAddresses(found.getFirst().range());
            }
        }
        return found;
    }

    private static boolean isAddress(SourceWord word) {
        return SourceCells.beginsWithAddress(word.text());
    }

    private static boolean covers(List<FoundSource> sources, IpRange other) {
        return sources.stream()
                .map(FoundSource::range)
                .anyMatch(source -> source.first().compareTo(other.first()) <= 0
                        && source.last().compareTo(other.last()) >= 0);
    }

    /// Returns the sources in a row's columns of addresses, combined with an end or a mask from another column. The
    /// content of the cells decides too, since a column `network` may hold names, `cidr` lengths, and `end` dates.
    private List<FoundSource> sourcesByRole(List<SourceWord> row) {
        var addresses = cells(row, Role.PREFIX, Role.ADDRESS, Role.START).stream()
                .filter(SourceColumns::isAddress)
                .toList();
        var found = SourceCells.sources(SourceCells.words(addresses.isEmpty() ? cells(row, Role.UNKNOWN) : addresses));
        var source = found.getFirst();
        boolean hasStart = cells(row, Role.START).stream().anyMatch(SourceColumns::isAddress);
        var ends = cells(row, Role.END).stream()
                .filter(end -> hasStart || isAddress(end))
                .toList();
        var masks = new ArrayList<>(cells(row, Role.MASK));
        cells(row, Role.PREFIX).stream()
                .filter(cell -> SourceCells.isMask(cell.text()) && !isAddress(cell))
                .forEach(masks::add);
        if (ends.size() > 1 || (found.size() > 1 && !(ends.isEmpty() && masks.isEmpty()))) {
            throw SourceCells.severalAddresses(source.range());
        }
        if (!ends.isEmpty()) {
            return List.of(range(source, ends.getFirst()));
        }
        if (found.size() > 1 || !source.isBareAddress()) {
            return found;
        }
        if (!masks.isEmpty()) {
            return List.of(SourceCells.withMask(source, masks.getFirst()));
        }

        return addresses.isEmpty() ? found : withUnknown(source, cells(row, Role.UNKNOWN));
    }

    private static FoundSource range(FoundSource start, SourceWord end) {
        var text = start.range().text();
        if (!isAddress(end)) {
            throw new IllegalArgumentException(text + ": no end in its column (expected: an IP address)");
        }
        return new FoundSource(SourceCells.parse(text + "-" + end.text()), start.word(), end);
    }

    /// Returns `source`, combined with a mask if one of `cells` is a mask. These cells stand under unknown
    /// headings, so the method throws if one could be a further address, the end of a range or a prefix length.
    private static List<FoundSource> withUnknown(FoundSource source, List<SourceWord> cells) {
        var others = cells.stream()
                .filter(cell -> SourceCells.isAddressOrMask(cell.text()))
                .toList();
        if (others.isEmpty()) {
            cells.forEach(cell -> SourceCells.checkNoPrefixLength(source.range(), cell.text()));
            return List.of(source);
        }
        if (others.size() > 1 || !SourceCells.isMask(others.getFirst().text())) {
            throw SourceCells.severalAddresses(source.range());
        }
        return List.of(SourceCells.withMask(source, others.getFirst()));
    }
}
