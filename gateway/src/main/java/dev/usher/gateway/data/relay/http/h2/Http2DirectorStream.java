package dev.usher.gateway.data.relay.http.h2;

import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.data.relay.http.exchange.DirectorStream;
import dev.usher.gateway.data.relay.http.exchange.HttpExchange;
import dev.usher.gateway.data.relay.http.exchange.ResponseFailure;
import dev.usher.gateway.data.relay.http.grpc.GrpcFields;
import dev.usher.gateway.data.relay.http.message.DefaultHost;
import dev.usher.gateway.data.relay.http.message.HttpHead;
import dev.usher.gateway.data.relay.socket.ConnectionWatchdog;
import dev.usher.gateway.data.relay.socket.SilentConnectionException;
import io.netty.buffer.ByteBuf;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Exception;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/// One request to a Director by HTTP/2, and its response. *Confined to one event loop.*
final class Http2DirectorStream extends Http2Stream implements DirectorStream {

    private static final int SWITCHING_PROTOCOLS = 101;

    /// The most fields that a request's trailer may have; a request with more is rejected. Common servers take
    /// more than this.
    private static final int TRAILER_FIELDS_MAX = 64;

    /// By how many nanoseconds the connection watchdog may underestimate a Director's silence. It notices both
    /// the beginning and the duration of a silence up to half a second late.
    private static final long WATCHDOG_LAG_NANOS = Duration.ofSeconds(1).toNanos();

    private final Http2UpstreamHandler upstream;

    /// Whether the Director had already answered a request on the connection when this stream was created. Such
    /// a connection may have been idle for long, and so closed by the Director.
    private final boolean onReusedConnection;

    private @Nullable HttpExchange exchange;
    private boolean started;
    private long startedNanos;
    private boolean responseStarted;

    /// The body length in bytes that the response's head announces, or 0 if the response must not have a body;
    /// [HttpHead#NO_LENGTH] if the length is unknown.
    private long contentLength;

    Http2DirectorStream(int id, Http2UpstreamHandler upstream) {
        super(id, upstream);
        this.upstream = upstream;
        this.onReusedConnection = upstream.answered;
    }

    boolean responseStarted() {
        return responseStarted;
    }

    @Override
    public void startRequest(HttpExchange newExchange, HttpHead request, int bodyBytesHere) {
        exchange = newExchange;
        startedNanos = upstream.loop.clock.nanos();
        var block = Http2HeadWriter.request(
                request, DefaultHost.of(request, upstream.channel()), newExchange, upstream.encrypted, upstream.http2);
        if (block.listSize() > upstream.peerSettings().headerListMax()) {
            rejectLater(newExchange);
            return;
        }
        upstream.writer().writeHeaders(id, block, false);
        upstream.streams.put(id, this);
        started = true;
    }

    /// Rejects, in a later task, a request whose header fields are too large for the Director: most servers
    /// would close the connection, and with it the requests of others. The rejection waits because the caller
    /// still uses the exchange.
    private void rejectLater(HttpExchange tooLarge) {
        upstream.channel().eventLoop().execute(() -> tooLarge.reject(RejectionCause.HEADER_TOO_LARGE));
    }

    /// Passes an interim or final response head from the Director on to the exchange.
    ///
    /// @param head the decoded head; null if it is malformed, which throws a stream error
    void onHead(@Nullable HttpHead head, boolean endStream) throws Http2Exception {
        boolean isInterim = head != null && head.status < 200;
        if (head == null || isInterim && (endStream || head.status == SWITCHING_PROTOCOLS)) {
            throw malformed("invalid response head");
        }
        var current = exchange;
        if (current == null) {
            return;
        }
        if (isInterim) {
            current.client().sendInterimResponse(head);
            upstream.flushLater(current);
            return;
        }
        responseStarted = true;
        contentLength = current.forbidsBody(head) ? 0 : head.contentLength;
        current.onResponseHead(head, contentLength != HttpHead.NO_LENGTH, 0);
        if (endStream) {
            onRemoteEnd();
            onMessageEnd(NO_TRAILER);
        } else {
            upstream.flushLater(current);
        }
    }

    /// Ends the response with the trailer that the Director has sent.
    ///
    /// @param trailer the trailer's lines; null if the trailer is malformed, which throws a stream error
    void onTrailer(byte @Nullable [] trailer, boolean endStream) throws Http2Exception {
        if (trailer == null || !endStream || remoteEnded()) {
            throw malformed("invalid trailer");
        }
        onRemoteEnd();
        onMessageEnd(trailer);
    }

    @Override
    void onData(ByteBuf in, int count) throws Http2Exception {
        receivedBytes += count;
        if (!responseStarted || contentLength != HttpHead.NO_LENGTH && receivedBytes > contentLength) {
            throw malformed(responseStarted ? "more data than its content-length" : "data before its head");
        }
        var current = exchange;
        if (current != null) {
            current.responseBody().write(in, count);
            upstream.flushLater(current);
        }
    }

    @Override
    void onMessageEnd(byte[] trailer) throws Http2Exception {
        if (!responseStarted || contentLength != HttpHead.NO_LENGTH && receivedBytes != contentLength) {
            throw malformed("incomplete response");
        }
        upstream.answered = true;
        var current = exchange;
        if (current != null) {
            current.responseBody().end(trailer);
            current.onResponseEnd();
        }
    }

    private Http2Exception malformed(String problem) {
        return Http2Exception.streamError(id, Http2Error.PROTOCOL_ERROR, "%s", problem);
    }

    /// Called when the Director will never process the request.
    ///
    /// @param regular whether its connection ended without an error
    void onNotProcessed(boolean regular) {
        onLost(
                regular ? ResponseFailure.NOT_PROCESSED : ResponseFailure.NOT_PROCESSED_AFTER_ERROR,
                upstream.endReason() + " before the request");
    }

    /// Reports the Director's reset of this stream to the exchange as a failed response. A CANCEL after the
    /// request's gRPC deadline is not reported as the Director's failure, since servers cancel such requests.
    @Override
    void onReset(long error) {
        var code = Http2Error.valueOf(error);
        var reason = "reset the request: " + (code == null ? "error " + error : code);
        if (code == Http2Error.ENHANCE_YOUR_CALM && exchange != null) {
            // The limit may be one of the connection, such as its memory in Node.js; then later requests fail too.
            upstream.loop.unusualRequests.addSource(exchange.summary().source());
            upstream.closeWhenIdle();
        }
        if (code == Http2Error.REFUSED_STREAM) {
            onLost(ResponseFailure.REFUSED, reason);
        } else {
            boolean deadlinePassed = code == Http2Error.CANCEL && exchange != null && deadlinePassed(exchange);
            onLost(deadlinePassed ? ResponseFailure.DEADLINE_PASSED : ResponseFailure.DIRECTOR_FAILED, reason);
        }
    }

    @Override
    void onPeerLost() {
        var failure = upstream.gatewayFailure();
        if (failure != null && exchange != null) {
            onGatewayError(failure);
        } else {
            onConnectionLost(upstream.endReason());
        }
    }

    private void onConnectionLost(String reason) {
        boolean wasIdle = onReusedConnection && !responseStarted;
        onLost(wasIdle ? ResponseFailure.STALE_CONNECTION : ResponseFailure.DIRECTOR_FAILED, reason);
    }

    /// Ends a stream whose connection has been silent for `timeouts.response`, which may be shorter than the time
    /// after which the watchdog resets that connection. Nothing else limits a stream without a deadline.
    @Override
    public void checkDeadlines(long now) {
        long silentNanos = ConnectionWatchdog.silentNanos(upstream.channel());
        if (silentNanos > 0
                && exchange != null
                && silentNanos + WATCHDOG_LAG_NANOS
                        >= exchange.responseTimeout().toNanos()) {
            upstream.channel().eventLoop().execute(() -> onConnectionLost(SilentConnectionException.REASON));
        }
    }

    @Override
    void onPeerError(String problem) {
        onLost(ResponseFailure.DIRECTOR_FAILED, "sent an invalid HTTP/2 response: " + problem);
    }

    private void onLost(ResponseFailure kind, String reason) {
        var current = exchange;
        if (current != null) {
            exchange = null;
            current.onResponseFailure(kind, reason);
        }
    }

    @Override
    void onGatewayError(Throwable error) {
        if (exchange != null) {
            exchange.onInternalError(error);
        }
    }

    @Override
    void onWritabilityChange(boolean writable) {
        if (exchange != null) {
            exchange.setClientReading(writable);
        }
    }

    @Override
    void onSendingEnd() {
        // The response ends the stream.
    }

    @Override
    public void write(ByteBuf in, int count) {
        if (!started) {
            in.skipBytes(count);
            return;
        }
        sendData(in, count);
    }

    @Override
    public void end(byte[] trailer) {
        var current = exchange;
        if (!started || current == null) {
            return;
        }
        if (trailer.length > 0) {
            upstream.loop.unusualRequests.addSource(current.summary().source());
            if (isTooLarge(trailer)) {
                rejectLater(current);
                return;
            }
        }
        sendEnd(trailer);
    }

    private boolean isTooLarge(byte[] trailer) {
        var block = upstream.http2.hpackWriter.reset();
        block.writeLines(trailer);
        return block.fieldCount() > TRAILER_FIELDS_MAX
                || block.listSize() > upstream.peerSettings().headerListMax();
    }

    private boolean deadlinePassed(HttpExchange current) {
        long elapsed = upstream.loop.ticker.nanos() - startedNanos;
        return elapsed >= GrpcFields.timeoutNanos(current.requestHead());
    }

    @Override
    public void setReading(boolean enabled) {
        setReceiving(enabled);
    }

    @Override
    public boolean reportsUnprocessed() {
        return true;
    }

    @Override
    public void release(boolean requestComplete) {
        exchange = null;
        if (!started || closed()) {
            return;
        }
        if (localEnded() && remoteEnded()) {
            upstream.remove(this);
        } else {
            upstream.cancel(this, startedNanos);
        }
    }
}
