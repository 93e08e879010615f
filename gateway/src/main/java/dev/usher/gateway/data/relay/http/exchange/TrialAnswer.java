package dev.usher.gateway.data.relay.http.exchange;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.usher.gateway.core.exchange.ExchangeOutcome;
import dev.usher.gateway.data.relay.http.grpc.GrpcFields;
import dev.usher.gateway.data.relay.http.message.BodySink;
import dev.usher.gateway.data.relay.http.message.ErrorResponse;
import dev.usher.gateway.data.relay.http.message.HttpHead;
import dev.usher.gateway.data.relay.http.message.HttpHeadParser;
import dev.usher.gateway.data.relay.http.message.HttpHeadWriter;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;

/// Passes on the response to a trial of a service that has failed. If the trial fails too, the sender gets the status
/// 503 or UNAVAILABLE with a time to wait, so that it repeats a request that the route's other service would have
/// taken. The Director's body and message stay. *Confined to one event loop.*
///
/// @param summary gets the Director's own status, by which the service is judged
/// @param randomNumber any number; spreads the retries of clients over time
record TrialAnswer(ExchangeSummary summary, BodySink client, int randomNumber) implements BodySink {

    /// The most fields of the Director that are kept, which leaves room for those that are added.
    private static final int KEPT_FIELDS_MAX = HttpHead.FIELDS_MAX - 4;

    /// Returns the head that the client gets for `response`, whose HTTP status is already in the summary.
    HttpHead headFor(HttpHead response) {
        var grpcStatus = summary.isGrpc() ? GrpcFields.status(response) : null;
        if (grpcStatus != null) {
            summary.setGrpcStatus(grpcStatus, response.bytes, response.length);
        }
        if (!hasFailed()) {
            return response;
        }
        summary.failedTrial = true;
        var lines = forwardedLines(response);
        if (summary.grpcErrorFields != null) {
            return parse("HTTP/1.1 " + response.status + " \r\n" + GrpcFields.asUnavailable(lines, randomNumber));
        }
        var wait =
                summary.namesTimeToWait ? "" : "Retry-After: " + ErrorResponse.retryAfterSeconds(randomNumber) + "\r\n";
        return parse("HTTP/1.1 503 Service Unavailable\r\n" + lines + wait);
    }

    @Override
    public void write(ByteBuf in, int count) {
        client.write(in, count);
    }

    @Override
    public void end(byte[] trailer) {
        var grpcStatus = summary.isGrpc() ? GrpcFields.status(trailer) : null;
        if (grpcStatus != null) {
            summary.setGrpcStatus(grpcStatus, trailer, trailer.length);
        }
        if (grpcStatus == null || !hasFailed()) {
            client.end(trailer);
            return;
        }
        summary.failedTrial = true;
        client.end(GrpcFields.asUnavailable(new String(trailer, ISO_8859_1), randomNumber)
                .getBytes(ISO_8859_1));
    }

    /// Whether the answer shows a failure of the service. One that throttles the sender or finds fault with the
    /// request does not.
    private boolean hasFailed() {
        var outcome = summary.outcome();
        return switch (outcome) {
            case THROTTLED, BUSY -> false;
            case DEADLINE_EXCEEDED -> true;
            default -> outcome.fault == ExchangeOutcome.Fault.DIRECTOR;
        };
    }

    private static String forwardedLines(HttpHead response) {
        var lines = new StringBuilder();
        for (int i = 0; i < Math.min(response.fieldCount, KEPT_FIELDS_MAX); i++) {
            if (HttpHeadWriter.isForwarded(response, i, true) && !response.nameIs(i, "content-length")) {
                lines.append(response.text(response.lineStart[i], response.lineEnd[i]));
            }
        }
        if (response.contentLength != HttpHead.NO_LENGTH) {
            lines.append("Content-Length: ").append(response.contentLength).append("\r\n");
        }
        return lines.toString();
    }

    private static HttpHead parse(String lines) {
        var bytes = (lines + "\r\n").getBytes(ISO_8859_1);
        var head = new HttpHead(false);
        if (HttpHeadParser.parse(Unpooled.wrappedBuffer(bytes), head, bytes.length) != bytes.length) {
            throw new IllegalStateException("response to a failed trial: not a head (expected: valid fields)");
        }
        return head;
    }
}
