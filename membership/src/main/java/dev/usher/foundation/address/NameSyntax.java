package dev.usher.foundation.address;

import java.util.regex.Pattern;

/// Checks names of clusters, Directors, services, listeners and tokens. They appear in URLs, metric labels
/// and file names, so few characters are allowed.
public final class NameSyntax {

    public static final String CHARACTERS = "letters, digits, '-', '_' or '.', the first one a letter or digit";

    /// Describes a valid name, for error messages.
    public static final String EXPECTED = "1 to 64 " + CHARACTERS;

    /// Matches a valid name, for patterns with names in them.
    public static final String REGEX = "[A-Za-z0-9][A-Za-z0-9._-]{0,63}";

    private static final Pattern VALID = Pattern.compile(REGEX);

    private NameSyntax() {}

    public static boolean isValid(String name) {
        return VALID.matcher(name).matches();
    }

    /// Returns `name`; throws IllegalArgumentException when it is not valid.
    public static String parse(String name) {
        check("name", name);
        return name;
    }

    public static void check(String kind, String name) {
        if (!isValid(name)) {
            throw new IllegalArgumentException(kind + ": " + name + " (expected: " + EXPECTED + ")");
        }
    }
}
