package dev.usher.gateway.fuzz;

import dev.usher.gateway.data.relay.http.h1.Http1ParserChecks;

/// Jazzer target: heads and chunked bodies of HTTP/1.1. [Http1ParserChecks] says what must hold.
public final class Http1Fuzz {
    private static final int BYTES_MAX = 12_000;

    private Http1Fuzz() {}

    /// The first byte chooses requests or responses and the limit of a head, the second the size of the pieces.
    public static void fuzzerTestOneInput(byte[] data) {
        if (data.length > 2) {
            var bytes = Repetitions.expand(data, 2, BYTES_MAX);
            boolean requests = (data[0] & 1) == 0;
            int headBytesMax = (data[0] & 2) == 0 ? 4096 : 128;
            Http1ParserChecks.check(bytes, requests, headBytesMax, Repetitions.pieceBytes(data[1], bytes));
        }
    }
}
