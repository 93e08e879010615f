package dev.usher.gateway.app.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;

/// Reads an HTTP/1.1 response from a blocking stream, within limits.
final class HttpResponseReader {

    private static final int LINE_MAX = 8192;
    private static final int HEADERS_MAX = 100;
    private static final int BODY_BYTES_MAX = 16 << 20;

    /// @param headers by their names in lower case
    /// @param keepAlive whether another request may follow on its connection
    record Response(int status, Map<String, String> headers, String body, boolean keepAlive) {}

    private HttpResponseReader() {}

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
        boolean keepAlive = statusLine.startsWith("HTTP/1.1")
                && !headers.getOrDefault("connection", "")
                        .toLowerCase(Locale.ROOT)
                        .contains("close")
                // After a chunked body, trailers remain unread.
                && !headers.containsKey("transfer-encoding")
                && (status == 204 || headers.containsKey("content-length"));
        return new Response(status, headers, status == 204 ? "" : body(in, headers), keepAlive);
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
