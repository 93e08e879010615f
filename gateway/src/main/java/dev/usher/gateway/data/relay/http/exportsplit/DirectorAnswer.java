package dev.usher.gateway.data.relay.http.exportsplit;

import dev.usher.gateway.core.exchange.ExchangeOutcome;
import dev.usher.gateway.data.relay.exportsplit.ExportFormat;
import dev.usher.gateway.data.relay.http.exchange.AnswerWords;
import dev.usher.gateway.data.relay.http.exchange.HttpExchange;
import dev.usher.gateway.data.relay.http.grpc.GrpcFields;
import dev.usher.gateway.data.relay.http.message.BodySink;
import dev.usher.gateway.data.relay.http.message.HttpCharacters;
import dev.usher.gateway.data.relay.http.message.HttpHead;
import dev.usher.gateway.data.relay.http.message.HttpHeadParser;
import dev.usher.gateway.data.relay.http.message.HttpHeadWriter;
import dev.usher.gateway.data.relay.http.message.RetryAfter;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.HttpResponseStatus;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// A Director's complete response to one part of an export, which may become the response to the export's
/// sender. *Confined to one event loop.*
///
/// @param grpcStatus the status of a gRPC call; null for any other response
/// @param namesTimeToWait whether the Director has said when to try again
@SuppressWarnings("ArrayRecordComponent") // Never compared; only copied to buffers.
record DirectorAnswer(
        HttpHead head,
        byte[] body,
        byte[] trailer,
        @Nullable Integer grpcStatus,
        boolean namesTimeToWait) {

    private static final byte[] GRPC_OK = HttpCharacters.bytes("grpc-status: 0\r\n");
    private static final Pattern ABOUT_BODY =
            Pattern.compile("(?i)content-(type|encoding)|grpc-(encoding|status|message)");

    /// What an answer means for its part, by the OTLP specification.
    enum Meaning {
        ACCEPTED,
        /// The Director asks for less traffic, and the part must not move to another Director.
        THROTTLED,
        /// The Director has failed, and senders would try again.
        FAILED,
        /// The Director reports an internal error, or does not support the request. Another Director
        /// may take the part, but senders would not try again.
        ERROR,
        /// The Director has refused the part for good, so it is not offered to another Director.
        REFUSED
    }

    /// Returns what this answer means for its part. [ExchangeOutcome#UNAVAILABLE] counts as throttling here,
    /// because it is the answer of a Collector's memory limiter.
    Meaning meaning() {
        return switch (ExchangeOutcome.ofAnswer(head.status, grpcStatus, namesTimeToWait)) {
            case ACCEPTED, PARTLY_REJECTED -> Meaning.ACCEPTED;
            case THROTTLED, BUSY, UNAVAILABLE -> Meaning.THROTTLED;
            case FAILED,
                    FAILED_FOR_NOW,
                    REQUEST_TIMEOUT,
                    DEADLINE_EXCEEDED,
                    INTERRUPTED,
                    UNANSWERED,
                    BROKEN_STREAM,
                    ENDED_BY_GATEWAY,
                    ABANDONED -> Meaning.FAILED;
            case INTERNAL_ERROR, BUSY_ERROR, UNSUPPORTED -> Meaning.ERROR;
            case REJECTED, INVALID, TOO_LARGE, REDIRECTED, EXHAUSTED -> Meaning.REFUSED;
        };
    }

    /// Whether the Director has refused the body for its size. gRPC's own limit needs no smaller parts, as it
    /// applies after decompression, where no part is larger than its export.
    boolean isTooLarge() {
        return ExchangeOutcome.ofAnswer(head.status, grpcStatus, namesTimeToWait) == ExchangeOutcome.TOO_LARGE;
    }

    /// Whether the answer has a `content-encoding`, or in gRPC a compressed message. A Director may compress
    /// its answer to a compressed part, and the sender may not understand that compression.
    boolean isCompressed() {
        return grpcStatus == null ? head.hasField("content-encoding") : body.length > 0 && body[0] != 0;
    }

    String describe() {
        return "answered " + (grpcStatus == null ? Integer.toString(head.status) : "gRPC status " + grpcStatus);
    }

    /// Returns the text with which the Director explains this answer. The text may still hold secrets, as it
    /// has not passed [AnswerWords#clean].
    String words() {
        return grpcStatus == null ? AnswerWords.ofBody(head, body) : AnswerWords.ofGrpc(fields());
    }

    /// How long the Director asks senders to wait; negative if it does not say.
    long waitMillis(long epochMillis) {
        if (grpcStatus != null) {
            return GrpcFields.waitMillis(fields());
        }
        return RetryAfter.millis(field("retry-after"), epochMillis);
    }

    /// Returns the first value of the field `name` in the trailer or among the head's forwarded fields, which
    /// come first and exclude `content-length`. Returns an empty string if there is none.
    String field(String name) {
        return fields().lines()
                .filter(line -> line.regionMatches(true, 0, name + ":", 0, name.length() + 1))
                .map(line -> line.substring(name.length() + 1).strip())
                .findFirst()
                .orElse("");
    }

    private String fields() {
        return lines(true) + new String(trailer, StandardCharsets.ISO_8859_1);
    }

    /// Returns a successful answer in `format` with `body`.
    ///
    /// @param like an answer whose header fields are copied, such as those for browsers, except the fields that
    ///     describe its body or gRPC status; null for none
    static DirectorAnswer success(ExportFormat format, byte[] body, @Nullable DirectorAnswer like) {
        var type = switch (format) {
            case GRPC -> "application/grpc";
            case PROTOBUF -> "application/x-protobuf";
            case JSON -> "application/json";
        };
        boolean grpc = format == ExportFormat.GRPC;
        var head = parse("HTTP/1.1 200 OK\r\n" + (like == null ? "" : like.lines(false)) + "content-type: " + type
                + "\r\n" + (grpc ? "" : "content-length: " + body.length + "\r\n") + "\r\n");
        return new DirectorAnswer(head, body, grpc ? GRPC_OK : BodySink.NO_TRAILER, grpc ? 0 : null, false);
    }

    /// Returns a copy of this answer with the given HTTP status and body.
    DirectorAnswer with(int status, byte[] otherBody) {
        var next = parse(
                "HTTP/1.1 " + status + " " + HttpResponseStatus.valueOf(status).reasonPhrase() + "\r\n" + lines(true)
                        + "content-length: " + otherBody.length + "\r\n\r\n");
        return new DirectorAnswer(next, otherBody, trailer, grpcStatus, namesTimeToWait);
    }

    /// Returns the header lines that would be forwarded to a client, without `content-length`.
    ///
    /// @param alsoAboutBody whether to include the fields for the body's type and encoding, and for the gRPC
    ///     status and message
    private String lines(boolean alsoAboutBody) {
        var lines = new StringBuilder();
        for (int i = 0; i < head.fieldCount; i++) {
            if (HttpHeadWriter.isForwarded(head, i, true)
                    && !head.nameIs(i, "content-length")
                    && (alsoAboutBody
                            || !ABOUT_BODY
                                    .matcher(head.text(head.lineStart[i], head.nameEnd[i]))
                                    .matches())) {
                lines.append(head.text(head.lineStart[i], head.lineEnd[i]));
            }
        }
        return lines.toString();
    }

    static HttpHead parse(String text) {
        var bytes = text.getBytes(StandardCharsets.ISO_8859_1);
        var head = new HttpHead(false);
        if (HttpHeadParser.parse(Unpooled.wrappedBuffer(bytes), head, bytes.length) != bytes.length) {
            throw new IllegalStateException(
                    "response to an OTLP export: not a head (expected: at most 128 valid fields)");
        }
        return head;
    }

    /// Ends `exchange` with this response.
    void relayTo(HttpExchange exchange) {
        boolean lengthKnown = head.contentLength != HttpHead.NO_LENGTH || exchange.forbidsBody(head);
        exchange.onResponseHead(head, lengthKnown, body.length);
        if (body.length > 0) {
            exchange.client().write(Unpooled.wrappedBuffer(body), body.length);
        }
        exchange.responseBody().end(trailer);
        exchange.onResponseEnd();
    }
}
