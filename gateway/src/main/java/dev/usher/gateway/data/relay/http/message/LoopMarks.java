package dev.usher.gateway.data.relay.http.message;

import java.util.Arrays;
import java.util.HexFormat;

/// The `CDN-Loop` lines (RFC 8586) by which one listener recognises a request that it has relayed before. Each route
/// has
/// its own, as a request that comes back to another route goes on elsewhere. *Thread-safe:* the array is replaced
/// whole.
public final class LoopMarks {
    private static final String NAME = "CDN-Loop: ";
    private static final int LINE_BREAK_BYTES = 2;

    private final long id;
    private volatile byte[][] lines = {};

    /// @param id a random number, since gateways may have equal names and files
    public LoopMarks(long id) {
        this.id = id;
    }

    /// The line for the route with this index.
    public byte[] line(int route) {
        var known = lines;
        if (route >= known.length) {
            known = new byte[2 * route + 1][];
            Arrays.setAll(
                    known,
                    i -> HttpCharacters.bytes(NAME + "usher-" + HexFormat.of().toHexDigits(id + i) + "\r\n"));
            lines = known;
        }
        return known[route];
    }

    /// Whether `request` has passed this route before. A proxy may have joined the values of several lines.
    public boolean isMarked(HttpHead request, int route) {
        if (!request.knownFields.contains(KnownHeader.CDN_LOOP)) {
            return false;
        }
        var line = line(route);
        for (int i = 0; i < request.fieldCount; i++) {
            if (request.field[i] == KnownHeader.CDN_LOOP && containsValueOf(line, request, i)) {
                return true;
            }
        }
        return false;
    }

    private static boolean containsValueOf(byte[] line, HttpHead request, int field) {
        int end = line.length - LINE_BREAK_BYTES;
        int length = end - NAME.length();
        for (int at = request.valueStart[field]; at + length <= request.valueEnd[field]; at++) {
            if (Arrays.equals(request.bytes, at, at + length, line, NAME.length(), end)) {
                return true;
            }
        }
        return false;
    }
}
