package dev.usher.gateway.control.api;

import dev.usher.gateway.control.api.ApiResponse.Problem;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerRequest;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Reads whole request bodies up to a limit. Discards the rest of a larger one, so that the client can read
/// the response.
final class SizeLimitedBodyReader {

    private static final Buffer EMPTY = Buffer.buffer();

    /// PATCH takes merge patches (RFC 7396), except that some sections are replaced whole.
    private static final Pattern JSON =
            Pattern.compile("application/(merge-patch\\+)?json\\s*(;.*)?", Pattern.CASE_INSENSITIVE);

    private SizeLimitedBodyReader() {}

    static final class BodyTooLarge extends RuntimeException {
        private static final long serialVersionUID = 1L;

        private final int bytesMax;

        BodyTooLarge(int bytesMax) {
            super("a body is larger than " + bytesMax + " bytes", null, false, false);
            this.bytesMax = bytesMax;
        }

        int bytesMax() {
            return bytesMax;
        }
    }

    /// The request's HTTP/2 stream was reset, or its connection ended.
    static final class BodyIncomplete extends RuntimeException {
        private static final long serialVersionUID = 1L;

        BodyIncomplete(Throwable cause) {
            super("a body is incomplete", cause, false, false);
        }
    }

    /// Reads the body of a paused request. With `bytesMax` 0 it is discarded, and the result is empty.
    static Future<Buffer> read(HttpServerRequest request, int bytesMax) {
        if (bytesMax == 0) {
            request.resume();
            return Future.succeededFuture(EMPTY);
        }
        if ("100-continue".equalsIgnoreCase(request.getHeader("Expect"))) {
            request.response().writeContinue();
        }
        var read = Promise.<Buffer>promise();
        var body = Buffer.buffer();
        request.exceptionHandler(failure -> read.tryFail(new BodyIncomplete(failure)));
        request.endHandler(_ -> read.tryComplete(body));
        request.handler(chunk -> {
            if (chunk.length() > bytesMax - body.length()) {
                read.tryFail(new BodyTooLarge(bytesMax));
            } else {
                body.appendBuffer(chunk);
            }
        });
        request.resume();
        return read.future();
    }

    /// The problem with the media type of a body; null for JSON.
    ///
    /// @param contentType null when the header is missing
    static @Nullable Problem contentTypeProblem(@Nullable String contentType) {
        if (contentType != null && JSON.matcher(contentType).matches()) {
            return null;
        }
        return new Problem(
                415,
                "unsupported_media_type",
                "Content-Type: " + (contentType == null ? "missing" : contentType) + " (expected: application/json)",
                List.of(),
                Map.of("Accept", "application/json"));
    }
}
