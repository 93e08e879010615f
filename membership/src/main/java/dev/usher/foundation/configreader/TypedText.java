package dev.usher.foundation.configreader;

import dev.usher.foundation.address.HostAndPort;
import dev.usher.foundation.address.HostSyntax;
import java.util.Locale;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Reads words, numbers and addresses as people type and paste them. Stored and received values are not read here, so
/// a spelling can be refused although a release has stored it. Parsers throw IllegalArgumentException.
public final class TypedText {

    private static final Pattern INTEGER = Pattern.compile("[+-]?(\\d+|[1-9]\\d{0,2}(_\\d{3}){1,3})");
    private static final Pattern OCTAL = Pattern.compile("[+-]?0+[1-7][0-7]+");
    private static final Pattern OCTET_PADDING = Pattern.compile("(?<=^|:)0+(?=\\d+\\.)|(?<=\\.)0+(?=\\d)");
    private static final Pattern OCTAL_OCTET = Pattern.compile("(([^%]*:)?0[1-7][0-7]\\.|[^%]*\\.0[1-7][0-7])");
    private static final Pattern HEXADECIMAL_ADDRESS = Pattern.compile("(?i)((0x[0-9a-f]+|\\d+)(\\.|$)){1,4}");

    private TypedText() {}

    /// Removes spaces, line ends and invisible characters, such as a byte order mark, from both ends.
    public static String strip(String text) {
        int start = 0;
        int end = text.length();
        while (start < end && isInvisible(text.charAt(start))) {
            start++;
        }
        while (start < end && isInvisible(text.charAt(end - 1))) {
            end--;
        }
        return text.substring(start, end);
    }

    private static boolean isInvisible(char c) {
        return Character.isWhitespace(c) || Character.isSpaceChar(c) || Character.getType(c) == Character.FORMAT;
    }

    /// Normalizes a keyword to lower case with underscores: `Round-Robin` gives `round_robin`.
    public static String keyword(String text) {
        return strip(text).toLowerCase(Locale.ROOT).replace('-', '_').replace(' ', '_');
    }

    /// Whether the text is one of the words for "does not expire", such as `never` or `unlimited`.
    public static boolean meansNever(String text) {
        return keyword(text).matches("unlimited|never|none|forever");
    }

    /// Returns true for `true`, `yes` or `on`, false for `false`, `no` or `off`, and null for any other text.
    public static @Nullable Boolean truthValue(String text) {
        return switch (keyword(text)) {
            case "true", "yes", "on" -> Boolean.TRUE;
            case "false", "no", "off" -> Boolean.FALSE;
            default -> null;
        };
    }

    /// Whether `text` is a number such as `010`, which has another value in programs that read a leading zero as
    /// octal.
    static boolean differsInOctal(String text) {
        return OCTAL.matcher(text).matches();
    }

    /// Parses a decimal integer, which may have leading zeros, or underscores between its thousands.
    public static int parseInteger(String text) {
        if (!INTEGER.matcher(text).matches()) {
            throw new IllegalArgumentException("not an integer");
        }
        return Integer.parseInt(text.replace("_", ""));
    }

    /// Parses a host name or an IP address. It rejects addresses that some programs would read as octal or
    /// hexadecimal.
    public static String parseHost(String text) {
        var host = HostSyntax.parse(text);
        boolean literal = HostSyntax.parseLiteral(host) != null;
        if (literal && OCTAL_OCTET.matcher(host).lookingAt()) {
            throw new UnclearValueException("an octet with a leading zero can mean an octal number");
        }
        if (!literal && HEXADECIMAL_ADDRESS.matcher(host).matches()) {
            throw new UnclearValueException("hexadecimal octets can mean an address or a name");
        }
        return host;
    }

    /// Rewrites a stored host, with or without a port, so that [#parseHost] accepts it: `10.0.0.010` gives
    /// `10.0.0.10`.
    public static String withoutOctalOctets(String address) {
        var host = HostAndPort.matchesSyntax(address) ? address.substring(0, address.lastIndexOf(':')) : address;
        return HostSyntax.parseLiteral(host) != null
                        && OCTAL_OCTET.matcher(host).lookingAt()
                ? OCTET_PADDING.matcher(address).replaceAll("")
                : address;
    }

    public static HostAndPort parseHostAndPort(String text) {
        var address = HostAndPort.parse(text);
        return new HostAndPort(parseHost(address.host()), address.port());
    }

    /// Parses an address to listen on, where `*:8080` and `:8080` mean `0.0.0.0:8080`.
    public static HostAndPort parseListenAddress(String text) {
        return parseHostAndPort(text.replaceFirst("^\\*?:(?=\\d+$)", "0.0.0.0:"));
    }
}
