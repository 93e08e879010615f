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
    private static final int INTERIM_RESPONSES_MAX = 10;
    private static final int BODY_BYTES_MAX = 16 << 20;

    /// @param headers by their names in lower case; the values of a repeated one on a line each
    /// @param keepAlive whether another request may follow on its connection
    record Response(int status, Map<String, String> headers, String body, boolean keepAlive) {}

    /// The server sent no status line, as when it expects TLS.
    static final class NotHttpException extends IOException {

        private static final long serialVersionUID = 1;

        NotHttpException(String message) {
            super(message);
        }
    }

    private HttpResponseReader() {}

    static Response read(InputStream in) throws IOException {
        for (int i = 0; i <= INTERIM_RESPONSES_MAX; i++) {
            var statusLine = statusLine(in);
            int status = Integer.parseInt(statusLine.substring(9, 12));
            var headers = headers(in);
            if (status >= 200) {
                boolean keepAlive = statusLine.startsWith("HTTP/1.1") && allowsReuse(status, headers);
                return new Response(status, headers, status == 204 ? "" : body(in, headers), keepAlive);
            }
        }
        throw new IOException("response: missing (expected: at most " + INTERIM_RESPONSES_MAX + " interim ones)");
    }

    private static String statusLine(InputStream in) throws IOException {
        int first = in.read();
        if (first < 0) {
            throw new NotHttpException("the connection ended without a response");
        }
        var line = first == 'H' ? "H" + line(in) : "";
        if (!line.matches("(?s)HTTP/1\\.[01] (?!101)[1-5]\\d\\d( .*)?")) {
            throw new NotHttpException("response: not HTTP (expected: the management API of a gateway)");
        }
        return line;
    }

    private static Map<String, String> headers(InputStream in) throws IOException {
        var headers = new HashMap<String, String>();
        int count = 0;
        for (var line = line(in); !line.isEmpty(); line = line(in)) {
            var field = line.split(":", 2);
            if (++count > HEADERS_MAX || field.length < 2) {
                throw new IOException("response: malformed (expected: at most " + HEADERS_MAX + " headers)");
            }
            headers.merge(
                    field[0].toLowerCase(Locale.ROOT),
                    field[1].strip(),
                    (earlier, value) -> earlier.equals(value) ? earlier : earlier + "\n" + value);
        }
        if (headers.getOrDefault("content-length", "").contains("\n")) {
            throw new IOException("response: malformed (expected: one Content-Length)");
        }
        return headers;
    }

    private static boolean allowsReuse(int status, Map<String, String> headers) {
        return !headers.getOrDefault("connection", "").toLowerCase(Locale.ROOT).contains("close")
                // After a chunked body, trailers remain unread.
                && !headers.containsKey("transfer-encoding")
                && (status == 204 || headers.containsKey("content-length"));
    }

    private static String body(InputStream in, Map<String, String> headers) throws IOException {
        var body = new ByteArrayOutputStream();
        var length = headers.get("content-length");
        if (headers.containsKey("transfer-encoding")) {
            while (copy(in, line(in).replaceFirst(";.*", ""), 16, body) > 0) {
                if (!line(in).isEmpty()) {
                    throw new IOException("response: malformed (expected: a line end after a chunk)");
                }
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
            if (next < 0) {
                throw new EOFException("the connection ended within the response");
            }
            if (line.length() == LINE_MAX) {
                throw new IOException("response: malformed (expected: lines of at most " + LINE_MAX + " bytes)");
            }
            line.append((char) next);
        }
        return line.toString().strip();
    }
}
