package dev.usher.gateway.core.config.listener;

import static dev.usher.foundation.setting.Keys.freeText;
import static dev.usher.foundation.setting.Keys.map;
import static dev.usher.foundation.setting.Keys.text;
import static dev.usher.foundation.setting.Keys.value;

import dev.usher.foundation.address.NameSyntax;
import dev.usher.foundation.configreader.ScalarParser;
import dev.usher.foundation.configreader.TypedText;
import dev.usher.foundation.configreader.UnclearValueException;
import dev.usher.foundation.setting.Key;
import dev.usher.foundation.setting.Section;
import dev.usher.foundation.setting.Shape;
import dev.usher.foundation.setting.Values;
import dev.usher.gateway.core.config.shared.IpRangeListReader;
import dev.usher.gateway.core.config.shared.SettingSyntax;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.net.IpAllowList;
import dev.usher.gateway.core.net.IpRange;
import dev.usher.gateway.core.net.TypedIpRange;
import dev.usher.gateway.core.net.UrlPathNormaliser;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Which requests a route applies to: those for which all conditions hold.
///
/// @param host the host it matches; null for any
/// @param pathPrefix normalised start of the path, as in `/v1/`; null for any
/// @param ingest the request is of one of these protocols, whose paths may follow `pathPrefix`; empty for any
///     request
/// @param methods the HTTP methods it matches, in upper case; empty for any
/// @param source the source addresses it matches; null for any
/// @param deviceCluster the cluster to which the Device with the source address must be assigned; null for any
///     source
public record RouteMatch(
        @Nullable HostPattern host,
        @Nullable String pathPrefix,
        List<IngestProtocol> ingest,
        List<HeaderValue> headers,
        List<String> methods,
        @Nullable Sources source,
        @Nullable ClusterName deviceCluster) {

    /// Matches every request.
    public static final RouteMatch ALL = new RouteMatch(null, null, List.of());

    private static final List<String> METHODS = List.of("GET", "HEAD", "POST", "PUT", "PATCH", "DELETE", "OPTIONS");
    private static final String METHOD_EXPECTED = "one of " + String.join(", ", METHODS);
    private static final String INGEST_EXPECTED = Stream.of(IngestProtocol.values())
            .map(IngestProtocol::written)
            .collect(Collectors.joining(", ", "one of ", ""));
    private static final String VALUE_EXPECTED = "the header's value, in visible ASCII characters";

    /// Matches one host name, or all names below a domain.
    ///
    /// @param name the host name in lower case; for a wildcard what follows the `*`, with its dot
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

        public String written() {
            return matchesSubdomains ? "*" + name : name;
        }
    }

    /// A header field that a request must have with exactly this value.
    ///
    /// @param name the header's name in lower case
    public record HeaderValue(String name, String value) {}

    /// Source addresses, which are equal if their ranges are.
    public record Sources(IpAllowList addresses) {
        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Sources(var others) && addresses.ranges().equals(others.ranges());
        }

        @Override
        public int hashCode() {
            return addresses.ranges().hashCode();
        }
    }

    public static final Section<RouteMatch> KEYS = Section.of(
            RouteMatch.class,
            value("host", "a host name, or *. and one", HostPattern::parse, HostPattern::written)
                    .doc("A host name, or `*.` and a host name for all names below it. On a TCP listener it is the"
                            + " TLS server name, which needs `tls` or `tls_passthrough`. UDP listeners do not allow"
                            + " it."),
            freeText("path_prefix", SettingSyntax.PATH_EXPECTED, RouteMatch::parsePrefix)
                    .check(RouteMatch::warnOfPattern)
                    .doc("Start of the path. //v1/, /./v1/ and /%761/ also match /v1/; the Director gets the path as"
                            + " it was spelled. If a route has a path_prefix, paths with a segment .. are rejected, as"
                            + " servers interpret them differently. Only HTTP listeners allow this key."),
            oneOrMore(
                            "ingest",
                            INGEST_EXPECTED,
                            ScalarParser.constant(List.of(IngestProtocol.values())),
                            IngestProtocol::written)
                    .orElse(List.of())
                    .doc("The request has a method and a path that the senders of one of these protocols need; the path"
                            + " may follow `path_prefix`. [docs/reference/ingest.md](ingest.md) lists them. Only HTTP"
                            + " listeners allow this key."),
            map(
                            "header",
                            name -> name,
                            "",
                            new Key<>("", text(VALUE_EXPECTED, HeaderValue::value), RouteMatch::readHeader))
                    .map(byName -> List.copyOf(byName.values()), RouteMatch::byName)
                    .in("headers")
                    .doc("Headers that the request must have, each with exactly this value. Only HTTP listeners"
                            + " allow this key."),
            oneOrMore("method", METHOD_EXPECTED, RouteMatch::parseMethod, method -> method)
                    .in("methods")
                    .orElse(List.of())
                    .doc("The request has one of these methods. Only HTTP listeners allow this key."),
            oneOrMore("source", IpRangeListReader.EXPECTED, TypedIpRange::parse, IpRange::text)
                    .map(ranges -> new Sources(IpAllowList.of(ranges)), sources -> sources.addresses.ranges())
                    .doc("The client's address is among these; behind a trusted proxy, the one that it forwards."),
            value("device_cluster", NameSyntax.EXPECTED, ClusterName::new)
                    .doc("The client's address is that of a registered Device which is assigned to this cluster."
                            + " Needs a store."));

    public RouteMatch {
        ingest = List.copyOf(ingest);
        headers = List.copyOf(headers);
        methods = List.copyOf(methods);
    }

    /// Creates a match that accepts any ingest protocol, method and source.
    public RouteMatch(@Nullable HostPattern host, @Nullable String pathPrefix, List<HeaderValue> headers) {
        this(host, pathPrefix, List.of(), headers, List.of(), null, null);
    }

    RouteMatch withDeviceCluster(ClusterName cluster) {
        return new RouteMatch(host, pathPrefix, ingest, headers, methods, source, cluster);
    }

    /// Whether the operator has said which paths pass, by `ingest` or by any `path_prefix`, even `/`.
    public boolean namesPaths() {
        return !ingest.isEmpty() || pathPrefix != null;
    }

    boolean needsHttp() {
        return pathPrefix != null || !ingest.isEmpty() || !headers.isEmpty() || !methods.isEmpty();
    }

    /// Returns a key that takes a list or a single value. An empty list is refused, as it could mean everything
    /// or nothing.
    private static <T> Key<List<T>> oneOrMore(
            String name, String expected, Function<String, T> parser, Function<T, Object> format) {
        Key.Reader<List<T>> reader = (values, key) -> {
            var section = values.source();
            if (section.count(key) > 0) {
                return section.values(key, expected, parser);
            }
            if (section.containsKey(key) && !values.has(key)) {
                values.mistake(key, "no value (expected: " + expected + ")");
            }
            var single = section.optional(key, expected, parser);
            return single == null ? null : List.of(single);
        };
        return new Key<>(name, new Shape.ListOf(text(expected, format)), reader).orSingleItem();
    }

    private static String parseMethod(String text) {
        var method = text.toUpperCase(Locale.ROOT);
        if (!METHODS.contains(method)) {
            throw new IllegalArgumentException("not a method");
        }
        return method;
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

    /// Parses and normalises a path prefix. A wildcard at the end is dropped, as it says what a prefix means
    /// anyway. Any other wildcard is refused, as it would match no request.
    private static String parsePrefix(String text) {
        var prefix = SettingSyntax.parsePath(text).replaceFirst("(?<![.*])\\*{1,2}$", "");
        if (prefix.contains("*")) {
            throw new UnclearValueException("a prefix is plain text, with no pattern but a * at its end");
        }
        return UrlPathNormaliser.normalisePrefix(prefix);
    }
}
