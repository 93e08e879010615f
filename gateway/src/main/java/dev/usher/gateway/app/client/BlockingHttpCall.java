package dev.usher.gateway.app.client;

import static dev.usher.gateway.app.client.ControlCharacterEscaper.escapeLine;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;

/// One HTTP/1.1 request on a connection of its own. It is never repeated, and follows no redirect.
///
/// The JDK's `HttpClient` is too slow to start and stop for a command, and `HttpURLConnection` cannot send PATCH.
final class BlockingHttpCall {

    private static final int CONNECT_MILLIS = 5_000;
    private static final int SILENCE_MILLIS = 30_000;
    private static final int LINE_MAX = 8192;
    private static final int HEADERS_MAX = 100;
    private static final int BODY_BYTES_MAX = 16 << 20;

    /// @param headers by their names in lower case
    record Response(int status, Map<String, String> headers, String body) {}

    private BlockingHttpCall() {}

    static Response send(String method, URI url, Map<String, String> headers, String body, @Nullable SSLContext tls)
            throws IOException {
        boolean secure = url.getScheme().equals("https");
        int port = url.getPort() >= 0 ? url.getPort() : secure ? 443 : 80;
        var request = new StringBuilder(method + " " + url.getRawPath())
                .append(url.getRawQuery() == null ? "" : "?" + url.getRawQuery())
                .append(" HTTP/1.1\r\nHost: " + url.getHost() + ":" + port + "\r\nConnection: close\r\n");
        headers.forEach((name, value) -> request.append(name + ": " + escapeLine(value) + "\r\n"));
        request.append("Content-Length: " + body.getBytes(UTF_8).length + "\r\n\r\n")
                .append(body);
        try (var plain = new Socket()) {
            plain.connect(new InetSocketAddress(url.getHost(), port), CONNECT_MILLIS);
            plain.setSoTimeout(SILENCE_MILLIS);
            plain.setTcpNoDelay(true);
            try (var socket = secure ? encrypt(plain, url.getHost(), tls) : plain) {
                socket.getOutputStream().write(request.toString().getBytes(UTF_8));
                return read(new BufferedInputStream(socket.getInputStream()));
            }
        }
    }

    private static Socket encrypt(Socket plain, String host, @Nullable SSLContext tls) throws IOException {
        var factory = tls == null ? (SSLSocketFactory) SSLSocketFactory.getDefault() : tls.getSocketFactory();
        var socket = (SSLSocket) factory.createSocket(plain, host, plain.getPort(), true);
        var parameters = socket.getSSLParameters();
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
        socket.setSSLParameters(parameters);
        return socket;
    }

    static Response read(InputStream in) throws IOException {
        var statusLine = line(in);
        if (!statusLine.matches("HTTP/1\\.[01] [2-5]\\d\\d.*")) {
            throw new IOException("response: not HTTP (expected: the management API of a gateway)");
        }
        int status = Integer.parseInt(statusLine.substring(9, 12));
        var headers = new HashMap<String, String>();
        int count = 0;
        for (var line = line(in); !line.isEmpty(); line = line(in)) {
            var field = line.split(":", 2);
            if (++count > HEADERS_MAX || field.length < 2) {
                throw new IOException("response: malformed (expected: at most " + HEADERS_MAX + " headers)");
            }
            headers.putIfAbsent(field[0].toLowerCase(Locale.ROOT), field[1].strip());
        }
        return new Response(status, headers, status == 204 ? "" : body(in, headers));
    }

    private static String body(InputStream in, Map<String, String> headers) throws IOException {
        var body = new ByteArrayOutputStream();
        var length = headers.get("content-length");
        if (headers.containsKey("transfer-encoding")) {
            while (copy(in, line(in).replaceFirst(";.*", ""), 16, body) > 0) {
                line(in);
            }
        } else if (length != null) {
            copy(in, length, 10, body);
        } else {
            body.writeBytes(in.readNBytes(BODY_BYTES_MAX));
            if (in.read() >= 0) {
                throw new IOException("response: too large (expected: at most 16MiB)");
            }
        }
        return body.toString(UTF_8);
    }

    private static int copy(InputStream in, String length, int radix, ByteArrayOutputStream body) throws IOException {
        int count =
                length.matches(radix == 10 ? "\\d{1,8}" : "0?\\p{XDigit}{1,7}") ? Integer.parseInt(length, radix) : -1;
        if (count < 0 || count > BODY_BYTES_MAX - body.size()) {
            throw new IOException("response: length " + length + " (expected: at most 16MiB)");
        }
        var bytes = in.readNBytes(count);
        if (bytes.length < count) {
            throw new EOFException("the connection ended within the response");
        }
        body.writeBytes(bytes);
        return count;
    }

    private static String line(InputStream in) throws IOException {
        var line = new StringBuilder();
        for (int next = in.read(); next != '\n'; next = in.read()) {
            if (next < 0 || line.length() == LINE_MAX) {
                throw new IOException("no complete response (expected: HTTP; an address with TLS needs https://)");
            }
            line.append((char) next);
        }
        return line.toString().strip();
    }
}
