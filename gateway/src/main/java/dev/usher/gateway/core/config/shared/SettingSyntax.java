package dev.usher.gateway.core.config.shared;

import dev.usher.gateway.core.model.TokenDigest;
import java.util.Locale;

/// The text forms of values that several sections have.
public final class SettingSyntax {
    public static final String DIGEST_EXPECTED =
            "sha256: and 64 lower-case hex digits, as `usher token new` prints them";
    public static final String PATH_EXPECTED = "a path that starts with /, without ?, # or spaces";
    private static final int PATH_MAX = 1024;

    private SettingSyntax() {}

    public static TokenDigest parseDigest(String text) {
        return TokenDigest.parse(text.toLowerCase(Locale.ROOT));
    }

    public static String parsePath(String text) {
        var printable =
                text.length() <= PATH_MAX && text.chars().allMatch(character -> character > ' ' && character < 0x7f);
        if (!text.startsWith("/") || !printable || text.contains("?") || text.contains("#")) {
            throw new IllegalArgumentException("not a path");
        }
        return text;
    }

    public static String lowerCaseName(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }
}
