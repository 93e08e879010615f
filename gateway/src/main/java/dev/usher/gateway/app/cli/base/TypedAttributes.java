package dev.usher.gateway.app.cli.base;

import dev.usher.foundation.address.NameSyntax;
import dev.usher.foundation.configreader.TypedText;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Pattern;

/// Parses `NAME=VALUE` pairs, with one constant for each place where they can stand. Quotes around a value are
/// no part of it. Spaces, commas and semicolons separate only before the next `NAME=`, so `zones=a,b` is one
/// pair; so is `dn=cn=a,ou=b`, whose value begins with a pair itself. The console has the same rule in
/// `typed-tokens.js`.
public enum TypedAttributes {
    /// The syntax of attribute pairs in a flag's value, which keeps a comma at its end and a quote that is not
    /// closed.
    FLAG(".*", ".*?", ""),
    /// The syntax of attribute pairs in a cell of a table, where values may have spaces.
    CELL(".*", "[^\\h\"].*?", "[,;]?"),
    /// The syntax of attribute pairs in the rest of a line, which may end with a comment.
    LINE("\\H*?(?=[,;]?(?:\\h|$))", "[^\\h\"]\\H*?", "[\\h,;]*(?:\\h#.*)?");

    private static final String QUOTED = "\"[^\"]*\"|'[^']*'|[“„‘][^“”’]*[“”’]";
    private static final String NEXT_PAIR = NameSyntax.REGEX + "\\h*=";

    private final Pattern pair;

    /// Builds the pattern for one `NAME=VALUE` pair from three regular expressions.
    ///
    /// @param nestedRest matches the rest of a value that begins with a pair
    /// @param plain matches any other value without quotes
    /// @param trailer matches what may follow the last value
    TypedAttributes(String nestedRest, String plain, String trailer) {
        var name = "(?<name>[^=\\h]+)\\h*=(?:\\h++(?!" + NEXT_PAIR + "))?";
        var nested = NEXT_PAIR + "[^=,;\\h]" + nestedRest;
        var value = "(?:(?<quoted>" + QUOTED + ")|(?<plain>" + nested + "|" + plain + "))";
        pair = Pattern.compile(name + value + "(?:[\\h,;]+(?=" + NEXT_PAIR + ")|" + trailer + "$)");
    }

    /// Returns the attributes in the values of the flag `--attribute`.
    ///
    /// @param wrongUsage creates the exception for a value that cannot be read
    public static Map<String, String> ofFlags(List<String> texts, Function<String, RuntimeException> wrongUsage) {
        var byName = new LinkedHashMap<String, String>();
        for (var text : texts) {
            if (!FLAG.read(text, byName)) {
                throw wrongUsage.apply("--attribute: " + text + " (expected: NAME=VALUE, each name once)");
            }
        }
        return byName;
    }

    /// Adds the `NAME=VALUE` pairs of `text` to `attributes`. Returns false if the text has anything else, or a
    /// name that `attributes` has already.
    public boolean read(String text, Map<String, String> attributes) {
        var next = pair.matcher(TypedText.strip(text));
        while (next.lookingAt()) {
            var quoted = next.group("quoted");
            var value = quoted == null ? next.group("plain") : quoted.substring(1, quoted.length() - 1);
            if (attributes.putIfAbsent(next.group("name"), value) != null) {
                return false;
            }
            if (next.end() == next.regionEnd()) {
                return true;
            }
            next.region(next.end(), next.regionEnd());
        }
        return false;
    }
}
