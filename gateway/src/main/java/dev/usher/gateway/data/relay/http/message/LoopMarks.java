package dev.usher.gateway.data.relay.http.message;

import java.util.Arrays;
import java.util.HexFormat;

/// The `CDN-Loop` lines (RFC 8586) by which one listener recognises a request that it has relayed before. Each route
/// has its own, as a request that comes back to another route goes on elsewhere. *Thread-safe:* the array is replaced
/// whole.
public final class LoopMarks {
    private static final String NAME = "CDN-Loop: ";
    private static final String PREFIX = "usher-";
    private static final String IN_VIA = " usher";

    /// The number of Usher gateways in a request's `Via` fields from which the request counts as looping, since
    /// no real chain is so long. This ends a loop through a proxy that removes the `CDN-Loop` marks.
    private static final int GATEWAYS_MAX = 10;

    private static final int LINE_BREAK_BYTES = 2;

    private final long id;
    private volatile byte[][] lines = {};

    /// Creates the marks of one listener.
    ///
    /// @param id the number from which the marks are derived. It must be random, since gateways may have equal
    ///     names and files
    public LoopMarks(long id) {
        this.id = id;
    }

    /// Returns the `CDN-Loop` header line that marks requests relayed by the route with the index `route`.
    public byte[] line(int route) {
        var known = lines;
        if (route >= known.length) {
            known = new byte[2 * route + 1][];
            Arrays.setAll(
                    known,
                    i -> HttpCharacters.bytes(NAME + PREFIX + HexFormat.of().toHexDigits(id + i) + "\r\n"));
            lines = known;
        }
        return known[route];
    }

    /// Whether field `i` is a `CDN-Loop` field with the mark of any Usher gateway. No service's settings remove
    /// such a field.
    static boolean isMark(HttpHead head, int i) {
        return head.field[i] == KnownHeader.CDN_LOOP && head.value(i).contains(PREFIX);
    }

    /// Whether `request` has passed this route before, or too many gateways.
    public boolean hasLooped(HttpHead request, int route) {
        return isMarked(request, route) || gatewaysInVia(request) >= GATEWAYS_MAX;
    }

    private static int gatewaysInVia(HttpHead request) {
        int count = 0;
        for (int i = request.indexOf("via", 0); i >= 0; i = request.indexOf("via", i + 1)) {
            int end = request.valueEnd[i];
            for (int at = request.valueStart[i]; at < end; at++) {
                int next = at + IN_VIA.length();
                if (HttpCharacters.startsWith(request.bytes, at, end, IN_VIA)
                        && (next == end || request.bytes[next] == ',')) {
                    count++;
                }
            }
        }
        return count;
    }

    /// Whether a `CDN-Loop` field of `request` contains the mark of `route`. The mark is searched within the
    /// values, since a proxy may have joined several lines.
    private boolean isMarked(HttpHead request, int route) {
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
