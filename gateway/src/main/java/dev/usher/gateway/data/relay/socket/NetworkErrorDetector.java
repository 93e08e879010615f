package dev.usher.gateway.data.relay.socket;

import java.io.IOException;

/// Tells network errors caused by the peer from errors of the gateway itself.
public final class NetworkErrorDetector {

    private NetworkErrorDetector() {}

    /// Whether the peer or the network caused `error`: a reset, a malformed TLS record.
    public static boolean causedByPeer(Throwable error) {
        // Netty's decoders wrap TLS exceptions.
        return error instanceof IOException || error.getCause() instanceof IOException;
    }
}
