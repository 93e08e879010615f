package dev.usher.gateway.core.config.cluster;

import dev.usher.foundation.address.HostAndPort;
import dev.usher.foundation.configreader.ScalarParser;
import dev.usher.foundation.configreader.TypedText;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Pattern;

/// The short form of a Director, as flags, files, the API and commands take it: `host:port`, or a URL without a path.
public final class DirectorAddress {
    public static final String EXPECTED = HostAndPort.EXPECTED + "; or an http:// or https:// URL";

    private static final Pattern URL = Pattern.compile("(?i)http(s)?://([^/]+?)(:\\d+)?/?");
    private static final Pattern MORE_THAN_ADDRESS = Pattern.compile("[@?]|://[^/]*+/.");

    private DirectorAddress() {}

    /// @throws IllegalArgumentException if it has neither form
    public static HostAndPort parse(String text) {
        var address = ScalarParser.reporting(
                        DirectorAddress::requireOnlyAddress, problem -> String.valueOf(problem.getMessage()))
                .apply(text);
        var url = URL.matcher(address);
        return parseHostAndPort(
                url.matches()
                        ? url.group(2) + Objects.requireNonNullElse(url.group(3), url.group(1) == null ? ":80" : ":443")
                        : address);
    }

    /// The message does not repeat the text, which may hold a secret.
    public static String requireOnlyAddress(String text) {
        if (MORE_THAN_ADDRESS.matcher(text).find()) {
            throw new IllegalArgumentException("a URL with more than host and port (expected: no path, query or user)");
        }
        return text;
    }

    public static boolean needsTls(String text) {
        return hasScheme(text, "https://");
    }

    public static boolean forbidsTls(String text) {
        return hasScheme(text, "http://");
    }

    private static boolean hasScheme(String text, String scheme) {
        return TypedText.strip(text).toLowerCase(Locale.ROOT).startsWith(scheme);
    }

    /// Parses `host:port` of a server.
    public static HostAndPort parseHostAndPort(String text) {
        var address = HostAndPort.parse(text);
        if (address.port() == 0) {
            throw new IllegalArgumentException("port: 0 (expected: 1..65535)");
        }
        return new HostAndPort(TypedText.parseHost(address.host()), address.port());
    }
}
