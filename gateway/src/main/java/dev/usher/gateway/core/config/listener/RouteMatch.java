package dev.usher.gateway.core.config.listener;

import dev.usher.foundation.configreader.ConfigSection;
import dev.usher.foundation.configreader.TypedText;
import dev.usher.foundation.configreader.UnclearValueException;
import dev.usher.gateway.core.config.shared.SettingSyntax;
import dev.usher.gateway.core.net.UrlPathNormaliser;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// Which requests a route applies to: those for which all conditions hold.
///
/// @param host the host it matches; null for any
/// @param pathPrefix normalised start of the path, as in `/v1/`; null for any
/// @param headers fields that the request must have
public record RouteMatch(
        @Nullable HostPattern host, @Nullable String pathPrefix, List<HeaderValue> headers) {

    /// Matches every request.
    public static final RouteMatch ALL = new RouteMatch(null, null, List.of());

    private static final String VALUE_EXPECTED = "the header's value, in visible ASCII characters";

    /// Matches one host name, or all names below a domain.
    ///
    /// @param name lower case; for a wildcard what follows the `*`, with its dot
    /// @param matchesSubdomains whether longer names that end with `name` match
    public record HostPattern(String name, boolean matchesSubdomains) {

        /// Parses `telemetry.example.com` or `*.example.com`.
        ///
        /// @throws IllegalArgumentException when it is neither
        public static HostPattern parse(String text) {
            boolean wildcard = text.startsWith("*.");
            TypedText.parseHost(wildcard ? text.substring(2) : text);
            return new HostPattern(text.substring(wildcard ? 1 : 0).toLowerCase(Locale.ROOT), wildcard);
        }
    }

    /// A header field with exactly this value.
    ///
    /// @param name lower case
    public record HeaderValue(String name, String value) {}

    public RouteMatch {
        headers = List.copyOf(headers);
    }

    static RouteMatch read(ConfigSection section) {
        var host = section.optional("host", "a host name, or *. and one", HostPattern::parse);
        var pathPrefix = section.freeText("path_prefix", SettingSyntax.PATH_EXPECTED, RouteMatch::parsePrefix);
        if (pathPrefix != null && pathPrefix.matches(".*([{|\\[].*|\\.\\+\\)?|\\$)")) {
            section.addWarning("path_prefix", "looks like a pattern, but is matched as plain text");
        }
        var headers = section.optionalSection("header", RouteMatch::readHeaders);
        section.rejectUnknownKeys();
        return new RouteMatch(host, pathPrefix, headers == null ? List.of() : headers);
    }

    private static List<HeaderValue> readHeaders(ConfigSection section) {
        var headers = new ArrayList<HeaderValue>();
        for (var name : section.keys()) {
            var value = section.required(
                            name, VALUE_EXPECTED, section.freeText(name, VALUE_EXPECTED, RouteMatch::parseValue))
                    .orNull();
            if (name.equalsIgnoreCase("host")) {
                section.addMistake(name, "not a header to match here (expected: match.host for the host)");
            } else if (!name.matches("[A-Za-z0-9!#$%&'*+.^_`|~-]+")) {
                section.addMistake(name, "not a header name (expected: letters, digits and -)");
            } else if (value != null) {
                headers.add(new HeaderValue(name.toLowerCase(Locale.ROOT), value));
            }
        }
        section.rejectUnknownKeys();
        return headers;
    }

    private static String parseValue(String text) {
        if (text.isBlank() || !text.equals(text.strip()) || !text.chars().allMatch(c -> c >= ' ' && c < 0x7f)) {
            throw new IllegalArgumentException("not a header value");
        }
        return text;
    }

    /// A wildcard at the end says what a prefix means anyway. Any other wildcard would match no request.
    private static String parsePrefix(String text) {
        var prefix = SettingSyntax.parsePath(text).replaceFirst("(?<![.*])\\*{1,2}$", "");
        if (prefix.contains("*")) {
            throw new UnclearValueException("a prefix is plain text, with no pattern but a * at its end");
        }
        return UrlPathNormaliser.normalisePrefix(prefix);
    }
}
