package dev.usher.gateway.core.config.listener;

import static dev.usher.foundation.setting.Keys.freeText;
import static dev.usher.foundation.setting.Keys.map;
import static dev.usher.foundation.setting.Keys.text;
import static dev.usher.foundation.setting.Keys.value;

import dev.usher.foundation.configreader.TypedText;
import dev.usher.foundation.configreader.UnclearValueException;
import dev.usher.foundation.setting.Key;
import dev.usher.foundation.setting.Section;
import dev.usher.foundation.setting.Values;
import dev.usher.gateway.core.config.shared.SettingSyntax;
import dev.usher.gateway.core.net.UrlPathNormaliser;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Which requests a route applies to: those for which all conditions hold.
///
/// @param host the host it matches; null for any
/// @param pathPrefix normalised start of the path, as in `/v1/`; null for any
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

        private String written() {
            return matchesSubdomains ? "*" + name : name;
        }
    }

    /// A header field with exactly this value.
    ///
    /// @param name lower case
    public record HeaderValue(String name, String value) {}

    public static final Section<RouteMatch> KEYS = Section.of(
            RouteMatch.class,
            value("host", "a host name, or *. and one", HostPattern::parse, HostPattern::written)
                    .doc("A host name, or `*.` and a host name for all names below it. On a TCP listener it is the"
                            + " TLS server name, which needs `tls` or `tls_passthrough`. UDP listeners do not allow"
                            + " it."),
            freeText("path_prefix", SettingSyntax.PATH_EXPECTED, RouteMatch::parsePrefix)
                    .check(RouteMatch::warnOfPattern)
                    .doc("Start of the path. //v1/, /./v1/ and /%761/ also match /v1/; the Director gets the path as"
                            + " it was sent. If a route has a path_prefix, paths with a segment .. are rejected, as"
                            + " servers interpret them differently. Only HTTP listeners allow this key."),
            map(
                            "header",
                            name -> name,
                            "",
                            new Key<>("", text(VALUE_EXPECTED, HeaderValue::value), RouteMatch::readHeader))
                    .map(byName -> List.copyOf(byName.values()), RouteMatch::byName)
                    .in("headers")
                    .doc("Headers that the request must have, each with exactly this value. Only HTTP listeners"
                            + " allow this key."));

    public RouteMatch {
        headers = List.copyOf(headers);
    }

    private static void warnOfPattern(String pathPrefix, Values values) {
        if (pathPrefix.matches(".*([{|\\[].*|\\.\\+\\)?|\\$)")) {
            values.warning("path_prefix", "looks like a pattern, but is matched as plain text");
        }
    }

    private static @Nullable HeaderValue readHeader(Values values, String name) {
        var value = freeText(name, VALUE_EXPECTED, RouteMatch::parseValue)
                .required()
                .read(values.source());
        if (name.equalsIgnoreCase("host")) {
            values.mistake(name, "not a header to match here (expected: match.host for the host)");
        } else if (!name.matches("[A-Za-z0-9!#$%&'*+.^_`|~-]+")) {
            values.mistake(name, "not a header name (expected: letters, digits and -)");
        } else if (value != null) {
            return new HeaderValue(name.toLowerCase(Locale.ROOT), value);
        }
        return null;
    }

    private static Map<String, HeaderValue> byName(List<HeaderValue> headers) {
        return headers.stream().collect(Collectors.toMap(HeaderValue::name, header -> header, (first, _) -> first));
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
