package dev.usher.gateway.data.delivery.spool;

import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// Stores the attributes with which messages for OTLP have arrived, such as their tenant, among the PROXY protocol
/// TLVs of their [SpoolOrigin]. Older releases ignore the TLV. *Stateless.*
public final class SpooledAttributes {

    /// The TLV's type, one of those that the PROXY protocol leaves to applications. Its value has a line
    /// `NAME=VALUE` for each attribute, in ASCII.
    private static final char TYPE = 0xE2;

    private SpooledAttributes() {}

    /// Encodes `attributes` as a TLV, with one character for each byte; empty if there are none.
    public static String toTlv(Map<String, String> attributes) {
        var lines = new StringBuilder();
        new TreeMap<>(attributes)
                .forEach((name, value) ->
                        lines.append(name).append('=').append(value).append('\n'));
        return attributes.isEmpty() ? "" : CertificateNames.tlv(TYPE, lines.toString());
    }

    public static Map<String, String> of(SpoolOrigin origin) {
        var lines = CertificateNames.find(origin.proxyTlvs(), 0, TYPE);
        return lines.isEmpty()
                ? Map.of()
                : lines.lines()
                        .map(line -> line.split("=", 2))
                        .collect(Collectors.toUnmodifiableMap(pair -> pair[0], pair -> pair[1]));
    }
}
