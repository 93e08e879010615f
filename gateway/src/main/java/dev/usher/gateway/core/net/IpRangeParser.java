package dev.usher.gateway.core.net;

import java.net.InetAddress;
import java.util.HexFormat;
import java.util.regex.Pattern;

/// Parses an IP address, a range or a CIDR block, with precise error messages.
///
/// The JDK would also accept `10.1`, `010.0.0.1` or a zone, which other programs read differently. So only plain forms
/// are allowed, and common mistakes are reported before the JDK parses. *Immutable.*
record IpRangeParser(String text) {

    private static final String EXPECTED = "expected an IP address, a range start-end or a CIDR block";
    private static final Pattern NUMBER = Pattern.compile("0|[1-9][0-9]{0,8}");
    private static final Pattern LONG_GROUP = Pattern.compile("\\p{XDigit}{5}");

    IpRange parse() {
        checkCharacters();
        int dash = text.indexOf('-');
        int slash = text.indexOf('/');
        if (dash >= 0 && slash >= 0) {
            throw mistake("a range and a prefix length at once", EXPECTED);
        }
        if (dash >= 0) {
            return parseRange(text.substring(0, dash), text.substring(dash + 1));
        }
        if (slash >= 0) {
            return parseBlock(text.substring(0, slash), text.substring(slash + 1));
        }
        var address = parseAddress(text);
        return new IpRange(text, address, address);
    }

    private void checkCharacters() {
        if (text.isEmpty()) {
            throw new IllegalArgumentException("empty text, " + EXPECTED);
        }
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c == '*' || c == '?' || c == '_') {
                throw mistake("a wildcard", "expected a range start-end or a CIDR block in its place");
            }
            if (c == '%') {
                throw mistake("a zone", "expected an address without one");
            }
            if (Character.isWhitespace(c)) {
                throw mistake("a space at position " + (i + 1), "expected none");
            }
            if (!HexFormat.isHexDigit(c) && ".:-/".indexOf(c) < 0) {
                throw mistake("'" + c + "' at position " + (i + 1), EXPECTED + "; host names are not looked up here");
            }
        }
    }

    private IpRange parseRange(String from, String to) {
        if (to.indexOf('-') >= 0) {
            throw mistake("more than one '-'", EXPECTED);
        }
        var first = parseAddress(from);
        var last = parseAddress(to);
        if (first.v4() != last.v4()) {
            throw mistake("a range from one IP version to the other", "expected two addresses of one version");
        }
        return new IpRange(text, first, last);
    }

    private IpRange parseBlock(String start, String prefix) {
        var address = parseAddress(start);
        boolean v6 = start.contains(":");
        int bits = v6 ? 128 : 32;
        if (!NUMBER.matcher(prefix).matches() || Integer.parseInt(prefix) > bits) {
            throw mistake("prefix length is " + describe(prefix), "expected 0.." + bits);
        }
        int hostBits = bits - Integer.parseInt(prefix);
        long highMask = lowestBits(hostBits - Long.SIZE);
        long lowMask = lowestBits(hostBits);
        var first = new IpAddress(address.high() & ~highMask, address.low() & ~lowMask);
        if (!first.equals(address)) {
            throw mistake("host bits are set", "expected " + (v6 ? first.formatIpv6() : first) + "/" + prefix);
        }
        return new IpRange(text, first, new IpAddress(first.high() | highMask, first.low() | lowMask));
    }

    private static long lowestBits(int count) {
        return count >= Long.SIZE ? -1 : (1L << Math.max(0, count)) - 1;
    }

    private IpAddress parseAddress(String part) {
        if (part.indexOf(':') < 0 || part.indexOf('.') >= 0) {
            checkOctets(part.substring(part.lastIndexOf(':') + 1));
        }
        try {
            if (!LONG_GROUP.matcher(part).find()) {
                return IpAddress.of(InetAddress.ofLiteral(part));
            }
        } catch (IllegalArgumentException _) {
            // Its message says no more than the one below.
        }
        throw mistake(part + " is no IPv6 address", EXPECTED);
    }

    private void checkOctets(String part) {
        if (part.isEmpty()) {
            throw mistake("an address is missing", EXPECTED);
        }
        var octets = part.split("\\.", -1);
        if (octets.length != 4) {
            throw mistake(
                    octets.length + (octets.length == 1 ? " octet" : " octets"),
                    text.contains("-")
                            ? "expected four at each end, as in 192.0.2.10-192.0.2.20"
                            : "expected four, as in 192.0.2.1");
        }
        for (int i = 0; i < octets.length; i++) {
            var octet = octets[i];
            if (octet.length() > 1 && octet.startsWith("0") && octet.chars().allMatch(Character::isDigit)) {
                throw mistake("octet " + (i + 1) + " is " + octet, "expected no leading zero");
            }
            if (!NUMBER.matcher(octet).matches() || Integer.parseInt(octet) > 255) {
                throw mistake("octet " + (i + 1) + " is " + describe(octet), "expected 0..255");
            }
        }
    }

    private IllegalArgumentException mistake(String problem, String expected) {
        return new IllegalArgumentException(text + ": " + problem + ", " + expected);
    }

    private static String describe(String part) {
        return part.isEmpty() ? "empty" : part;
    }
}
