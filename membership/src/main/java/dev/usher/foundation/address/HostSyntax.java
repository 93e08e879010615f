package dev.usher.foundation.address;

import java.net.InetAddress;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Checks host names and IP addresses without DNS.
public final class HostSyntax {

    public static final String EXPECTED = "an IP address or a host name";

    private static final Pattern HOST_NAME = Pattern.compile(
            "(?=.{1,253}$)[A-Za-z0-9_]([A-Za-z0-9_-]{0,62})(\\.[A-Za-z0-9_]([A-Za-z0-9_-]{0,62}))*\\.?");
    private static final Pattern V4_LIKE = Pattern.compile("[0-9.]+");
    private static final Pattern V4 = Pattern.compile("\\d{1,3}(\\.\\d{1,3}){3}");

    private HostSyntax() {}

    /// Returns `text`, an IPv6 address without its brackets; throws IllegalArgumentException when it is neither an
    /// IP address nor a host name.
    public static String parse(String text) {
        if (parseLiteral(text) == null && (V4_LIKE.matcher(text).matches() || !isHostName(text))) {
            throw new IllegalArgumentException("not a host");
        }
        return text.startsWith("[") ? text.substring(1, text.length() - 1) : text;
    }

    static boolean isHostName(String text) {
        return HOST_NAME.matcher(text).matches();
    }

    public static boolean isLoopback(String host) {
        var address = parseLiteral(host);
        return address == null ? host.equalsIgnoreCase("localhost") : address.isLoopbackAddress();
    }

    public static boolean isWildcard(String host) {
        var address = parseLiteral(host);
        return address != null && address.isAnyLocalAddress();
    }

    /// The IP address that `text` represents, or null when it is not one.
    public static @Nullable InetAddress parseLiteral(String text) {
        if (text.indexOf(':') < 0 && !V4.matcher(text).matches()) {
            return null;
        }
        try {
            return InetAddress.ofLiteral(text);
        } catch (IllegalArgumentException _) {
            return null;
        }
    }
}
