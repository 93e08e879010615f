package dev.usher.gateway.core.config.cluster;

import dev.usher.foundation.address.NameSyntax;
import dev.usher.foundation.setting.Key;
import dev.usher.foundation.setting.Keys;
import dev.usher.foundation.setting.Values;
import java.util.Map;
import java.util.regex.Pattern;

/// The key `attributes` of an access token or a Device: named texts that a service can send to Directors.
public final class TokenAttributes {
    private static final int COUNT_MAX = 16;
    public static final String VALUE_EXPECTED = "1 to 256 printable ASCII characters, on one line";
    private static final Pattern VALUE = Pattern.compile("[ -~]{1,256}");

    public static final Key<Map<String, String>> KEY = key(Keys.freeText(
                            "", VALUE_EXPECTED, TokenAttributes::parseValue)
                    .required())
            .doc("Up to " + COUNT_MAX + " named texts, such as `tenant: acme`, which a service's `headers` can send to"
                    + " Directors. They are not secret.");

    private TokenAttributes() {}

    static <V> Key<Map<String, V>> key(Key<V> entry) {
        return Keys.map(
                        "attributes",
                        NameSyntax::parse,
                        "not an attribute name (expected: " + NameSyntax.EXPECTED + ")",
                        entry)
                .orElse(Map.of())
                .check(TokenAttributes::checkCount)
                .removable();
    }

    /// Whether `text` is a valid attribute value without spaces at its ends. A Director would drop such spaces
    /// from a header's value, and so take one tenant for another.
    public static boolean isExactValue(String text) {
        return VALUE.matcher(text).matches() && text.equals(text.strip());
    }

    /// Returns `text` if it is a valid attribute value: 1 to 256 printable ASCII characters.
    ///
    /// @throws IllegalArgumentException if it is not
    public static String parseValue(String text) {
        if (!VALUE.matcher(text).matches()) {
            throw new IllegalArgumentException("not an attribute value (expected: " + VALUE_EXPECTED + ")");
        }
        return text;
    }

    private static void checkCount(Map<String, ?> attributes, Values values) {
        if (attributes.size() > COUNT_MAX) {
            values.mistake("attributes", attributes.size() + " attributes (expected: at most " + COUNT_MAX + ")");
        }
    }
}
