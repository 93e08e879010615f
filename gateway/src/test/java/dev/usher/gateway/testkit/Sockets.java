package dev.usher.gateway.testkit;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.util.List;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;

/// Connects, writes and reads with blocking sockets; each character is one byte. Every read has a time limit.
public final class Sockets {
    private static final int TIMEOUT_MILLIS = 10_000;

    private Sockets() {}

    public static Socket connect(int port) throws IOException {
        return connectFrom("127.0.0.1", port);
    }

    /// @param source a loopback address
    public static Socket connectFrom(String source, int port) throws IOException {
        var socket = new Socket(InetAddress.getLoopbackAddress(), port, InetAddress.ofLiteral(source), 0);
        socket.setSoTimeout(TIMEOUT_MILLIS);
        socket.setTcpNoDelay(true);
        return socket;
    }

    /// Starts TLS on `socket` with the first read or write.
    public static SSLSocket withTls(Socket socket, SSLContext context, String serverName) throws IOException {
        var tls = (SSLSocket) context.getSocketFactory().createSocket(socket, serverName, socket.getPort(), true);
        var parameters = tls.getSSLParameters();
        parameters.setServerNames(List.of(new SNIHostName(serverName)));
        tls.setSSLParameters(parameters);
        return tls;
    }

    public static void write(Socket socket, String text) throws IOException {
        socket.getOutputStream().write(text.getBytes(ISO_8859_1));
    }

    public static String read(Socket socket, int bytes) throws IOException {
        return new String(socket.getInputStream().readNBytes(bytes), ISO_8859_1);
    }

    public static String readToEnd(Socket socket) throws IOException {
        return new String(socket.getInputStream().readAllBytes(), ISO_8859_1);
    }

    /// Asserts that exactly `expected` arrives next.
    public static void expect(Socket socket, String expected) throws IOException {
        assertThat(read(socket, expected.length())).isEqualTo(expected);
    }

    /// Asserts that the other side resets the connection.
    public static void expectReset(Socket socket) {
        assertThatThrownBy(() -> readToEnd(socket)).isInstanceOf(SocketException.class);
    }
}
