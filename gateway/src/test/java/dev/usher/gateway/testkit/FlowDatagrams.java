package dev.usher.gateway.testkit;

import java.util.HexFormat;

/// Builds datagrams of NetFlow v9 and IPFIX from sets in hexadecimal notation.
public final class FlowDatagrams {
    private FlowDatagrams() {}

    /// @param records spaces are ignored
    public static String set(int id, String records) {
        var digits = records.replace(" ", "");
        return "%04x%04x%s".formatted(id, 4 + digits.length() / 2, digits);
    }

    /// @param count the number of records
    public static byte[] netflow(int count, int sequence, int domain, String... sets) {
        return HexFormat.of()
                .parseHex(
                        "0009%04x0000100060000000%08x%08x%s".formatted(count, sequence, domain, String.join("", sets)));
    }

    public static byte[] ipfix(int sequence, int domain, String... sets) {
        var body = String.join("", sets);
        return HexFormat.of()
                .parseHex("000a%04x60000000%08x%08x%s".formatted(16 + body.length() / 2, sequence, domain, body));
    }
}
