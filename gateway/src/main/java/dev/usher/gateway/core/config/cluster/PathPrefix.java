package dev.usher.gateway.core.config.cluster;

import dev.usher.foundation.address.NameSyntax;
import dev.usher.gateway.core.config.listener.IngestProtocol;
import dev.usher.gateway.core.net.ParentSegments;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// What a service puts before the path of each request. *Immutable.*
///
/// @param before the text before the attribute, or the whole prefix without one. It begins with a slash, and
///     ends with one only if an attribute follows.
/// @param attribute the name of the token's attribute that is one segment; null for none
/// @param after what follows the attribute; empty, or it begins with a slash
/// @param looksWhole whether the prefix ends in an endpoint of an [IngestProtocol], which senders usually add
///     themselves
public record PathPrefix(String before, @Nullable String attribute, String after, boolean looksWhole) {
    public static final String EXPECTED =
            "a path such as /otlp, of which one segment may be a token's attribute, as in /insert/{tenant}";

    private static final int LENGTH_MAX = 1024;

    /// The characters of a segment (RFC 3986, 3.3), without the `*` of patterns.
    private static final Pattern SEGMENT = Pattern.compile("([A-Za-z0-9._~!$&'()+,;=:@-]|%\\p{XDigit}{2})++");

    /// Parses a path prefix such as `/insert/{tenant}`. A leading and a closing slash make no difference.
    ///
    /// @return null for `/`, which adds nothing
    /// @throws IllegalArgumentException if `text` is not as [#EXPECTED]
    public static @Nullable PathPrefix parse(String text) {
        if (text.length() > LENGTH_MAX || text.contains("://") || ParentSegments.mayOccurIn("/" + text)) {
            throw new IllegalArgumentException("not a prefix");
        }
        var before = new StringBuilder();
        var after = new StringBuilder();
        String attribute = null;
        for (var segment : text.split("/", -1)) {
            if (attribute == null && segment.startsWith("{") && segment.endsWith("}")) {
                attribute = NameSyntax.parse(segment.substring(1, segment.length() - 1));
                before.append('/');
            } else if (SEGMENT.matcher(segment).matches() && !segment.equals(".")) {
                (attribute == null ? before : after).append('/').append(segment);
            } else if (!segment.isEmpty()) {
                throw new IllegalArgumentException("not a segment");
            }
        }
        boolean whole = IngestProtocol.endsInEndpoint((attribute == null ? before : after).toString());
        return before.isEmpty() ? null : new PathPrefix(before.toString(), attribute, after.toString(), whole);
    }

    /// Returns the path segment that stands between [#before] and [#after] for a token with these attributes.
    /// Allocates nothing.
    ///
    /// @return null if the attribute is missing or not one plain segment; empty if none is needed
    public @Nullable String segment(Map<String, String> attributes) {
        if (attribute == null) {
            return "";
        }
        var value = attributes.get(attribute);
        return value != null && isPlainSegment(value) ? value : null;
    }

    /// Whether `value` is safe as one path segment: it has only ASCII letters, digits and `._~:@-`, and not
    /// only dots. The colon is allowed because VictoriaMetrics names a tenant as `ACCOUNT:PROJECT`.
    static boolean isPlainSegment(String value) {
        boolean onlyDots = true;
        for (int i = 0; i < value.length(); i++) {
            char next = value.charAt(i);
            if (!(next < 0x80 && Character.isLetterOrDigit(next)) && "._~:@-".indexOf(next) < 0) {
                return false;
            }
            onlyDots &= next == '.';
        }
        return !onlyDots;
    }

    /// Returns the warning for a prefix that looks like a whole path, to which the sender's path would still be
    /// added. Exporters drop data on the 404 that a doubled path gets.
    String wholePathWarning() {
        return this + " looks like a whole path, but the sender's path is added to it unless that is /";
    }

    /// Returns the prefix as the configuration file spells it.
    @Override
    public String toString() {
        return attribute == null ? before : before + "{" + attribute + "}" + after;
    }
}
