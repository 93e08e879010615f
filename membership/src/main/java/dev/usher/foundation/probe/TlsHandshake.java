package dev.usher.foundation.probe;

import java.io.IOException;
import java.net.Socket;
import java.net.SocketException;
import java.util.List;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.SSLSocket;

/// The TLS handshake of a check.
final class TlsHandshake {

    private TlsHandshake() {}

    /// @throws SSLException when the handshake failed for another reason than the deadline
    static SSLSocket start(ProbeTls tls, Socket connected, ProbeTarget target) throws IOException {
        var protocols = protocols(target);
        var socket = tls.start(connected, target, protocols);
        try {
            socket.startHandshake();
        } catch (SocketException e) {
            throw new SSLHandshakeException("connection lost", e);
        }
        // Without ALPN, a server speaks HTTP/1.1.
        if (!protocols.contains("http/1.1") && !protocols.contains(socket.getApplicationProtocol())) {
            throw new SSLHandshakeException(TlsFailureDescriber.NO_APPLICATION_PROTOCOL);
        }
        return socket;
    }

    /// What is offered by ALPN. A check that sends no request accepts either protocol.
    static List<String> protocols(ProbeTarget target) {
        return switch (target) {
            case ProbeTarget.Tcp _ -> List.of("h2", "http/1.1");
            case ProbeTarget.Http _ -> List.of("http/1.1");
            case ProbeTarget.Grpc _ -> List.of("h2");
        };
    }
}
