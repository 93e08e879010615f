package dev.usher.gateway.core.net;

import dev.usher.foundation.text.TextDecoder;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Finds the sources in a row whose columns have no known meaning. Mistakes show only what looks like an address, since
/// the file may be the wrong one and hold secrets.
final class SourceCells {
    /// A regular expression for the start of something that looks like an IP address. It also matches mistyped
    /// addresses, so that they are reported, but no date, time or MAC address.
    private static final String ADDRESS_START =
            "(?:\\d{1,3}\\.\\d{1,3}(?:\\.\\d{1,3}(?!\\d)|/\\d)|\\d\\w{0,8}(?:\\.\\w{1,9}){2}\\.\\d"
                    + "|(?:\\d{1,3}\\.){1,2}\\*|\\[?(?:[\\p{XDigit}:]{0,40}::|(?:\\p{XDigit}{1,5}:){6}|\\p{XDigit}{4}:\\p{XDigit}{1,4}:))";

    /// A no-break space or a dash of Windows-1252 is decoded as U+FFFD. This pattern and [#UNCLEAR_END] keep that
    /// character with the address, so that [#parse] reports it.
    private static final Pattern ADDRESS = Pattern.compile("\uFFFD?" + ADDRESS_START);

    private static final Pattern RANGE_SIGN = Pattern.compile(" ?(?:\\p{Pd}|\\.\\.| to ) ?(?=" + ADDRESS_START + ")");
    private static final Pattern UNCLEAR_END =
            Pattern.compile("[^ ]+ (?:\\p{Pd}|to|/) ?\\d+ .*|[^ ]+ \uFFFD ?\\d+\\b.*");
    private static final Pattern SPACES = Pattern.compile("[\\s,;]+");
    private static final Pattern MASK = Pattern.compile("(255|0)(\\.\\d{1,3}){3}|/\\d{1,3}");
    private static final Pattern ONLY_SOURCE = Pattern.compile("[\\p{XDigit}\\p{Pd}\\h.:/*\\[\\]to]*");
    private static final Pattern NUMBER = Pattern.compile("\\d{1,3}");

    private SourceCells() {}

    static boolean beginsWithAddress(CharSequence cell) {
        return ADDRESS.matcher(cell).lookingAt();
    }

    static boolean hasAddress(String cell) {
        return ADDRESS.matcher(cell).find();
    }

    /// Returns the words of a row. A cell that begins with an address and holds more than one source's text is
    /// split at spaces, commas and semicolons. Any other cell is one word.
    static List<SourceWord> words(List<SourceWord> cells) {
        var words = new ArrayList<SourceWord>();
        for (var cell : cells) {
            var whole = cell.text();
            if (SPACES.matcher(whole).find() && beginsWithAddress(whole) && parseOrNull(whole) == null) {
                var text =
                        SPACES.matcher(whole.split("#", 2)[0]).replaceAll(" ").strip();
                var parts = UNCLEAR_END.matcher(text).matches()
                        ? List.of(text)
                        : List.of(RANGE_SIGN.matcher(text).replaceAll("-").split(" "));
                for (int i = 0; i < parts.size(); i++) {
                    words.add(new SourceWord(cell.cell(), i, parts.get(i)));
                }
            } else {
                words.add(cell);
            }
        }
        return words;
    }

    /// The comment that follows an address within a quoted cell, which [#words] drops; empty if there is none.
    static String commentIn(String cell) {
        int sign = cell.indexOf('#');
        return sign >= 0 && beginsWithAddress(cell) ? cell.substring(sign) : "";
    }

    /// Returns the sources among the words of a row. The row must have one source with any labels, or several
    /// sources without a label; otherwise the method throws an IllegalArgumentException.
    static List<FoundSource> sources(List<SourceWord> words) {
        var addresses =
                words.stream().filter(word -> isAddressOrMask(word.text())).toList();
        if (addresses.isEmpty()) {
            throw noSource();
        }
        var first = source(addresses.getFirst());
        if (addresses.size() == 1) {
            int next = words.indexOf(first.word()) + 1;
            checkNoPrefixLength(
                    first.range(), next < words.size() ? words.get(next).text() : "");
            return List.of(first);
        }
        boolean masked = addresses.stream().skip(1).map(SourceWord::text).anyMatch(MASK.asMatchPredicate());
        if (masked && addresses.size() == 2 && first.range().isOneAddress()) {
            return List.of(withMask(first, addresses.getLast()));
        }
        if (masked || addresses.size() < words.size()) {
            throw severalAddresses(first.range());
        }
        return addresses.stream().map(SourceCells::source).toList();
    }

    private static FoundSource source(SourceWord word) {
        return new FoundSource(parse(word.text()), word, null);
    }

    /// Combines an address and a mask from two words into one block.
    ///
    /// @param mask a netmask, or a prefix length with or without its slash
    static FoundSource withMask(FoundSource address, SourceWord mask) {
        var text = mask.text();
        if (!isMask(text) && !beginsWithAddress(text)) {
            throw new IllegalArgumentException(
                    address.range().text() + ": no mask in its column (expected: one such as 255.255.255.0 or 24)");
        }
        return new FoundSource(
                parse(address.range().text() + (text.startsWith("/") ? "" : "/") + text), address.word(), mask);
    }

    static boolean isAddressOrMask(String word) {
        return beginsWithAddress(word) || MASK.matcher(word).matches();
    }

    static boolean isMask(String cell) {
        return MASK.matcher(cell).matches() || NUMBER.matcher(cell).matches();
    }

    static IllegalArgumentException noSource() {
        return new IllegalArgumentException(
                "no source (expected: an IP address, a range start-end or a CIDR block at the start of a cell, or"
                        + " # before a comment or a title; host names are not looked up, and a spreadsheet must be saved as CSV)");
    }

    static IllegalArgumentException severalAddresses(IpRange first) {
        return new IllegalArgumentException(
                first.text() + " and a further address (expected: one source on each line, so delete the other columns"
                        + " that hold addresses; for a range or a block in two columns, head them start,end or address,mask)");
    }

    static void checkNoPrefixLength(IpRange source, String next) {
        var block = NUMBER.matcher(next).matches() ? parseOrNull(source.text() + "/" + next) : null;
        if (block != null && !block.isOneAddress()) {
            throw new IllegalArgumentException(
                    source.text() + " and " + next + " can mean one address or a block (expected: " + block.text()
                            + ", or a header such as address,prefix or address,site)");
        }
    }

    static IpRange parse(String text) {
        if (!ONLY_SOURCE.matcher(text).matches()) {
            throw new IllegalArgumentException(
                    TextDecoder.hasUndecoded(text)
                            ? "the source has " + TextDecoder.UNDECODED
                            : "other text is joined to the address (expected: a space or a delimiter between them)");
        }
        return TypedIpRange.parse(text);
    }

    static @Nullable IpRange parseOrNull(String text) {
        try {
            return parse(text);
        } catch (IllegalArgumentException _) {
            return null;
        }
    }
}
