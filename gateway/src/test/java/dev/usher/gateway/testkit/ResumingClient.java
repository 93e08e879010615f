package dev.usher.gateway.testkit;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.EOFException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;

/// A TLS client that offers its last session at whichever port it connects to next. *Confined to one thread.*
public record ResumingClient(SSLContext context, String version) {
    private static final String MARK = "used";

    /// Java keeps sessions by the name and port that it is told.
    private static final int NOMINAL_PORT = 443;

    /// Sends a request on a new connection, and tells whether the server has resumed the session.
    public boolean resumes(int port) throws IOException {
        try (var plain = new Socket(InetAddress.getLoopbackAddress(), port);
                var socket =
                        (SSLSocket) context.getSocketFactory().createSocket(plain, "localhost", NOMINAL_PORT, true)) {
            socket.setSoTimeout(30_000);
            socket.setEnabledProtocols(new String[] {version});
            socket.startHandshake();
            boolean resumed = socket.getSession().getValue(MARK) != null;
            socket.getSession().putValue(MARK, true);
            socket.getOutputStream().write("GET / HTTP/1.1\r\nHost: a\r\nConnection: close\r\n\r\n".getBytes(US_ASCII));
            if (socket.getInputStream().readAllBytes().length == 0) {
                throw new EOFException("no answer");
            }
            return resumed;
        }
    }
}
