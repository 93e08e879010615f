package dev.usher.gateway.core.net;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// What the header of a table of sources says of its columns. *Immutable.*
record SourceColumns(List<Role> roles) {
    private static final int HEADING_LENGTH_MAX = 60;

    /// The words of a heading, without the spaces and signs between them.
    private static final String ADDRESS_WORD =
            "(?:(?:ipv|ip|address|addr|adresse|source|src|cidr|network|net|subnet|range|block|prefix|host|sender"
                    + "|client|allowed|allow|denied|deny|blocked|list|public|wan)(?:e?s)?)";

    enum Role {
        /// It holds blocks, or only their lengths.
        PREFIX(ADDRESS_WORD + "*(cidr|prefix|subnet)"),
        ADDRESS("(?!(denied|blocked)$)" + ADDRESS_WORD + "+"),
        START(ADDRESS_WORD + "*(start|starting|first|from|begin)" + ADDRESS_WORD + "*"),
        END(ADDRESS_WORD + "*(end|ending|last|to|stop)" + ADDRESS_WORD + "*"),
        MASK(ADDRESS_WORD + "*(mask|wildcard|length|len|bits)+"),
        STATE("(is)?(status|state|action|(in)?active|enabled|disabled|denied|blocked)"),
        /// An address in it is no source.
        LABEL(".*(name|site|location|comment|note|description|remark|reason|gateway|dns|version|firmware|date|vlan)s?"),
        UNKNOWN(".*");

        private final Pattern heading;

        Role(String heading) {
            this.heading = Pattern.compile(heading);
        }

        static Role of(String heading) {
            // With a dot in it, it may be a host name.
            if (heading.length() > HEADING_LENGTH_MAX || heading.matches(".*\\w\\.\\w.*")) {
                return UNKNOWN;
            }
            var letters = heading.toLowerCase(Locale.ROOT).replaceAll("\\(.*\\)|\\P{L}", "");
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

    /// The cells of a row that have one of these roles, and are not empty.
    List<String> cells(List<String> row, Role... wanted) {
        var cells = new ArrayList<String>();
        for (int i = 0; i < row.size(); i++) {
            if (!row.get(i).isEmpty()
                    && Arrays.asList(wanted).contains(i < roles.size() ? roles.get(i) : Role.UNKNOWN)) {
                cells.add(row.get(i));
            }
        }
        return cells;
    }

    /// A column `allowed` may hold sources, or say whether the row counts.
    Stream<String> states(List<String> row) {
        return Stream.concat(
                cells(row, Role.STATE).stream(),
                cells(row, Role.ADDRESS).stream().filter(cell -> cell.matches("(?i)yes|no|true|false")));
    }

    /// Leaves out no address, unless its heading says that it is no source.
    List<IpRange> sources(List<String> row) {
        var words = SourceCells.words(row);
        if (roles.size() == 1 && words.stream().allMatch(SourceCells::beginsWithAddress)) {
            return SourceCells.sources(words);
        }
        var found = sourcesByRole(row);
        for (var word : SourceCells.words(cells(row, Role.UNKNOWN))) {
            if (SourceCells.beginsWithAddress(word)
                    && !SourceCells.isMask(word)
                    && !covers(found, SourceCells.parse(word))) {
                throw SourceCells.severalAddresses(found.getFirst());
            }
        }
        return found;
    }

    private static boolean covers(List<IpRange> sources, IpRange other) {
        return sources.stream()
                .anyMatch(source -> source.first().compareTo(other.first()) <= 0
                        && source.last().compareTo(other.last()) >= 0);
    }

    /// The cells decide too, since a column `network` may hold names, `cidr` lengths, and `end` dates.
    private List<IpRange> sourcesByRole(List<String> row) {
        var addresses = cells(row, Role.PREFIX, Role.ADDRESS, Role.START).stream()
                .filter(SourceCells::beginsWithAddress)
                .toList();
        var found = SourceCells.sources(SourceCells.words(addresses.isEmpty() ? cells(row, Role.UNKNOWN) : addresses));
        var source = found.getFirst();
        boolean hasStart = cells(row, Role.START).stream().anyMatch(SourceCells::beginsWithAddress);
        var ends = cells(row, Role.END).stream()
                .filter(end -> hasStart || SourceCells.beginsWithAddress(end))
                .toList();
        var masks = cells(row, Role.MASK);
        cells(row, Role.PREFIX).stream()
                .filter(cell -> SourceCells.isMask(cell) && !SourceCells.beginsWithAddress(cell))
                .forEach(masks::add);
        if (ends.size() > 1 || (found.size() > 1 && !(ends.isEmpty() && masks.isEmpty()))) {
            throw SourceCells.severalAddresses(source);
        }
        if (!ends.isEmpty()) {
            return List.of(range(source, ends.getFirst()));
        }
        if (found.size() > 1 || !source.isOneAddress() || source.text().contains("/")) {
            return found;
        }
        if (!masks.isEmpty()) {
            return List.of(SourceCells.withMask(source.text(), masks.getFirst()));
        }

        return addresses.isEmpty() ? found : withUnknown(source, cells(row, Role.UNKNOWN));
    }

    private static IpRange range(IpRange start, String end) {
        if (!SourceCells.beginsWithAddress(end)) {
            throw new IllegalArgumentException(start.text() + ": no end in its column (expected: an IP address)");
        }
        return SourceCells.parse(start.text() + "-" + end);
    }

    /// Under a heading that is not known, a cell may be the mask or the end.
    private static List<IpRange> withUnknown(IpRange source, List<String> cells) {
        var others = cells.stream().filter(SourceCells::isAddressOrMask).toList();
        if (others.isEmpty()) {
            cells.forEach(cell -> SourceCells.checkNoPrefixLength(source, cell));
            return List.of(source);
        }
        if (others.size() > 1 || !SourceCells.isMask(others.getFirst())) {
            throw SourceCells.severalAddresses(source);
        }
        return List.of(SourceCells.withMask(source.text(), others.getFirst()));
    }
}
