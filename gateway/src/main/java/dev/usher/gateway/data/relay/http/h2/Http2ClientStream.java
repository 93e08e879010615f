package dev.usher.gateway.data.relay.http.h2;

import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.data.relay.http.exchange.ClientConnectionContext;
import dev.usher.gateway.data.relay.http.exchange.ClientStream;
import dev.usher.gateway.data.relay.http.exchange.DepartedUploads;
import dev.usher.gateway.data.relay.http.exchange.DownstreamTimeout;
import dev.usher.gateway.data.relay.http.exchange.HttpExchange;
import dev.usher.gateway.data.relay.http.exchange.RelayedExchange;
import dev.usher.gateway.data.relay.http.exchange.UnansweredRequests;
import dev.usher.gateway.data.relay.http.exchange.UpgradedExchange;
import dev.usher.gateway.data.relay.http.grpc.GrpcFields;
import dev.usher.gateway.data.relay.http.grpc.GrpcMessagePosition;
import dev.usher.gateway.data.relay.http.message.ErrorResponse;
import dev.usher.gateway.data.relay.http.message.HttpHead;
import dev.usher.gateway.data.relay.http.message.HttpHeadParser;
import dev.usher.gateway.data.relay.http.message.RefusalStyle;
import dev.usher.gateway.data.relay.http.websocket.WebSocketExchange;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Exception;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// One request of an HTTP/2 client and its response, or one WebSocket (RFC 8441). *Confined to one event loop.*
final class Http2ClientStream extends Http2Stream implements ClientStream {

    private static final int BAD_GATEWAY = 502;

    private final Http2DownstreamHandler client;
    private final ClientConnectionContext context;
    private final DownstreamTimeout timeout;
    final long startedNanos;

    /// The exchange that this stream serves. It is null after the exchange has ended, when the rest of the
    /// response may still be queued.
    private @Nullable RelayedExchange exchange;

    private @Nullable DepartedStream departed;
    private boolean headRequest;
    private boolean grpc;
    private boolean headSent;
    private boolean malformed;
    private boolean started;

    /// What the client has sent before the Director answered its request for a WebSocket; null for other
    /// requests, and once the WebSocket is open.
    private @Nullable ByteBuf earlyFrames;

    /// The `content-length` of the request in bytes; -1 if it has none.
    private long contentLength;

    /// How far the response of a gRPC call was written, as a [GrpcMessagePosition].
    private long grpcPosition;

    /// How far the request of a gRPC call was read, as a [GrpcMessagePosition].
    private long grpcRequestPosition;

    Http2ClientStream(int id, Http2DownstreamHandler client, ClientConnectionContext context, long startedNanos) {
        super(id, client);
        this.client = client;
        this.context = context;
        this.startedNanos = startedNanos;
        this.timeout = new DownstreamTimeout(
                context.loop().clock::nanos, context.settings().timeouts());
    }

    @Nullable
    RelayedExchange exchange() {
        return exchange;
    }

    /// Starts the exchange for the request head that was parsed last, or rejects the request if its head is
    /// invalid or a limit is reached.
    ///
    /// @param parseResult the head's length or an error constant, as [HttpHeadParser#parse] returns them
    /// @param reachedLimit the cause for rejecting the request because there are too many already; null if
    ///     there are not
    /// @return whether the request was authorised
    boolean start(int parseResult, @Nullable RejectionCause reachedLimit, boolean endStream) {
        var request = context.loop().requestHead;
        malformed = parseResult == HttpHeadParser.MALFORMED;
        var detail = HttpHeadParser.detailOf(parseResult, request);
        if (parseResult <= 0) {
            boolean call = request.isGrpc && !request.hasWebSocketUpgrade;
            request.resetAsUnparsed();
            request.isGrpc = call;
            request.isHttp2 = true;
        }
        headRequest = request.methodIs("HEAD");
        grpc = request.isGrpc;
        boolean requestsWebSocket = request.isWebSocketUpgrade();
        earlyFrames = requestsWebSocket ? allocator().directBuffer(256) : null;
        contentLength = request.contentLength;
        timeout.startIdleTimeout();
        var current = new HttpExchange(this, context, startedNanos, startedNanos);
        exchange = current;
        if (endStream) {
            onRemoteEnd();
        }
        if (parseResult <= 0) {
            current.reject(HttpHeadParser.causeOf(parseResult), detail);
        } else if (reachedLimit != null) {
            current.reject(reachedLimit);
        } else {
            current.start(0);
            if ((endStream || requestsWebSocket) && !current.hasEnded()) {
                endRequest(current, NO_TRAILER);
            }
            client.flushLater(current);
        }
        started = true;
        return current.summary().authenticatedOrNull() != null;
    }

    @Override
    void onData(ByteBuf in, int count) throws Http2Exception {
        var current = exchange;
        receivedBytes += count;
        if (current == null) {
            return;
        }
        if (current instanceof WebSocketExchange webSocket) {
            webSocket.onClientBytes(in.readSlice(count));
        } else if (earlyFrames != null) {
            // Before the Director has agreed to a WebSocket, it would take them for its next request.
            earlyFrames.writeBytes(in, count);
            setReceiving(false);
            return;
        } else if (contentLength >= 0 && receivedBytes > contentLength) {
            throw malformedBody();
        } else if (receivedBytes > context.settings().limits().bodyBytes()) {
            current.reject(RejectionCause.BODY_TOO_LARGE);
            return;
        } else if (current instanceof HttpExchange request) {
            if (grpc) {
                grpcRequestPosition = GrpcMessagePosition.advance(grpcRequestPosition, in, count);
            }
            client.lastUpload = this;
            request.requestBody().write(in, count);
            if (request.waitsForConnection()) {
                setReceiving(false);
            }
        }
        timeout.startIdleTimeout();
        client.flushLater(current);
    }

    /// Returns how many bytes are missing of the current gRPC message, or else of a request body of known
    /// length. Returns 0 if the stream is paused or closed, or its request has ended.
    long owedBytes() {
        if (closed() || paused() || remoteEnded()) {
            return 0;
        }
        return grpc ? GrpcMessagePosition.remaining(grpcRequestPosition) : Math.max(0, contentLength - receivedBytes);
    }

    /// Whether more of the request must come before the Director can answer. False for a gRPC stream that has
    /// sent at least two messages and is between messages, since it may rest there.
    boolean isWithinRequest() {
        return !closed()
                && !remoteEnded()
                && (GrpcMessagePosition.messages(grpcRequestPosition) < 2
                        || !GrpcMessagePosition.atBoundary(grpcRequestPosition));
    }

    private Http2Exception malformedBody() {
        return Http2Exception.streamError(
                id, Http2Error.PROTOCOL_ERROR, "body: other than the %s bytes of content-length", contentLength);
    }

    @Override
    void onMessageEnd(byte[] trailer) throws Http2Exception {
        var current = exchange;
        if (current == null) {
            return;
        }
        if (current instanceof WebSocketExchange webSocket) {
            webSocket.onClientHalfClose();
        } else if (earlyFrames != null) {
            return;
        } else if (contentLength >= 0 && receivedBytes != contentLength) {
            throw malformedBody();
        } else if (current instanceof HttpExchange request) {
            endRequest(request, trailer);
        }
        client.flushLater(current);
    }

    private void endRequest(HttpExchange current, byte[] trailer) {
        current.requestBody().end(trailer);
        timeout.startResponseTimeout(current.responseStarted());
    }

    @Override
    void onReset(long error) {
        if (exchange != null) {
            exchange.onClientDisconnect();
            forgetExchange();
        }
    }

    @Override
    void onPeerLost() {
        if (exchange != null && DepartedUploads.tryContinue(exchange)) {
            departed = new DepartedStream(this, exchange, client.clients);
        } else {
            onReset(Http2Error.CANCEL.code());
        }
    }

    private void forgetExchange() {
        if (exchange != null && departed != null) {
            departed.release();
        }
        exchange = null;
    }

    @Override
    void onPeerError(String problem) {
        if (exchange != null) {
            exchange.onClientError(problem);
            forgetExchange();
        }
    }

    /// Ends this stream after an error in the gateway itself. The connection's other streams go on.
    @Override
    void onGatewayError(Throwable error) {
        if (exchange == null || !exchange.onInternalError(error)) {
            client.reset(this, Http2Error.INTERNAL_ERROR);
        }
    }

    @Override
    void onWritabilityChange(boolean writable) {
        timeout.startIdleTimeout();
        if (exchange != null) {
            exchange.setDirectorReading(writable);
        }
    }

    @Override
    void onSendingEnd() {
        if (exchange == null) {
            close();
        }
    }

    void checkTimeout(long now, boolean memoryShort) {
        var current = exchange;
        if (current != null) {
            current.checkDeadlines(now);
            UnansweredRequests.check(current, departed != null, now);
        }
        var expired = timeout.expired(now, memoryShort && !isWritable());
        if ((closed() && departed == null) || expired == null) {
            return;
        }
        if (exchange == null) {
            client.reset(this, Http2Error.CANCEL);
        } else {
            exchange.onTimeout(expired, !remoteEnded() && paused());
        }
    }

    /// Rejects this stream's request as overloaded, to unblock the other streams of a connection that holds too
    /// many bytes. Does nothing if its response has begun and can go on.
    void onStall() {
        if (exchange != null && (!exchange.responseStarted() || !isWritable())) {
            exchange.reject(RejectionCause.OVERLOADED, "too many bytes of this connection wait for slow Directors");
        }
    }

    @Override
    boolean awaitsUpgrade() {
        return earlyFrames != null;
    }

    @Override
    public ByteBufAllocator allocator() {
        return client.channel().alloc();
    }

    @Override
    public void onAuthorised() {
        timeout.onAuthorised();
        client.onAuthorised(started ? Objects.requireNonNull(exchange).requestHead().length : 0);
    }

    @Override
    public void onDirectorConnected(boolean directorWritable) {
        if (remoteEnded() || earlyFrames != null) {
            timeout.startResponseTimeout(false);
        } else {
            timeout.startIdleTimeout();
        }
        setReading(directorWritable);
        if (exchange != null) {
            client.flushLater(exchange);
        }
    }

    @Override
    public void sendInterimResponse(HttpHead response) {
        if (client.channel().isWritable()) {
            sendHead(response.status, response);
        }
        if (!remoteEnded()) {
            timeout.startIdleTimeout();
        }
    }

    @Override
    public void writeResponseHead(HttpHead response, boolean lengthKnown, int bodyBytesHere) {
        // To the client, any success would mean that the WebSocket is open.
        boolean refusedWebSocket = earlyFrames != null && response.status < 300;
        sendHead(refusedWebSocket ? BAD_GATEWAY : response.status, response);
    }

    private void sendHead(int status, HttpHead response) {
        if (!closed()) {
            headSent = status >= 200;
            client.writer().writeHeaders(id, Http2HeadWriter.response(response, status, client.http2), false);
        }
        var grpcStatus = grpc ? GrpcFields.status(response) : null;
        if (grpcStatus != null && exchange != null) {
            exchange.summary().setGrpcStatus(grpcStatus, response.bytes, response.length);
        }
    }

    @Override
    public UpgradedExchange upgrade() {
        var webSocket = new WebSocketExchange(Objects.requireNonNull(exchange), client.clients);
        exchange = webSocket;
        return webSocket;
    }

    @Override
    public void openWebSocket(HttpHead response, boolean subprotocolRequired) {
        if (!closed()) {
            var block = Http2HeadWriter.webSocketResponse(response, subprotocolRequired, client.http2);
            client.writer().writeHeaders(id, block, false);
        }
        timeout.startIdleTimeout();
        setReceiving(true);
        relayEarlyFrames();
    }

    private void relayEarlyFrames() {
        var frames = earlyFrames;
        earlyFrames = null;
        if (frames != null) {
            if (exchange instanceof WebSocketExchange webSocket && frames.isReadable()) {
                webSocket.onClientBytes(frames);
            }
            frames.release();
        }
        if (exchange instanceof WebSocketExchange webSocket && remoteEnded()) {
            webSocket.onClientHalfClose();
        }
        if (exchange != null) {
            client.flushLater(exchange);
        }
    }

    @Override
    public long pendingBytes() {
        int early = earlyFrames == null ? 0 : earlyFrames.readableBytes();
        return early + super.pendingBytes() + (exchange == null ? 0 : exchange.pendingBytes());
    }

    @Override
    void release() {
        super.release();
        if (earlyFrames != null) {
            earlyFrames.release();
            earlyFrames = null;
        }
    }

    @Override
    public int writeError(RejectionCause cause, String detail, RefusalStyle style, @Nullable String requestId) {
        if (closed()) {
            return 0;
        }
        if (grpc) {
            endWithGrpcStatus(cause, detail, requestId);
            return 0;
        }
        var error = ErrorResponse.of(
                cause, detail, style, requestId, context.loop().random.nextInt());
        client.writer().writeHeaders(id, Http2HeadWriter.error(error, client.http2), false);
        int bodyBytes = headRequest ? 0 : error.body().length;
        if (bodyBytes > 0) {
            sendData(Unpooled.wrappedBuffer(error.body()), bodyBytes);
        }
        sendEnd(NO_TRAILER);
        return bodyBytes;
    }

    /// Ends the gRPC call with a trailer that has the status for `cause`. If no response head was sent yet,
    /// that trailer is the whole response.
    private void endWithGrpcStatus(RejectionCause cause, String detail, @Nullable String requestId) {
        var trailer = GrpcFields.trailer(cause, detail, context.loop().random.nextInt());
        if (headSent) {
            sendEnd(trailer);
            return;
        }
        client.writer().writeHeaders(id, Http2HeadWriter.trailersOnly(trailer, requestId, client.http2), false);
        sendEnd(NO_TRAILER);
    }

    @Override
    public void closeAfterExchange() {
        // Nothing needs closing: the uncertain state of one stream does not affect the connection's
        // others.
    }

    @Override
    public void write(ByteBuf in, int count) {
        if (grpc) {
            grpcPosition = GrpcMessagePosition.advance(grpcPosition, in, count);
        }
        sendData(in, count);
        timeout.startIdleTimeout();
    }

    @Override
    public void end(byte[] trailer) {
        var grpcStatus = grpc ? GrpcFields.status(trailer) : null;
        if (grpcStatus != null && exchange != null) {
            exchange.summary().setGrpcStatus(grpcStatus, trailer, trailer.length);
        }
        sendEnd(trailer);
    }

    /// Pauses or resumes refilling the client's window for this stream. It stays paused until the Director has
    /// agreed to a requested WebSocket, since frames that come earlier are held however much the Director could
    /// take.
    @Override
    public void setReading(boolean enabled) {
        if (exchange != null && !closed()) {
            setReceiving(enabled && earlyFrames == null);
        }
    }

    @Override
    public boolean isReading() {
        return !paused() && client.channel().config().isAutoRead();
    }

    /// Whether the gRPC call streams its responses: it has had more than one response message, or one before
    /// its request ended. Unary calls and uploads get one message, after their request.
    @Override
    public boolean isGrpcStream() {
        return GrpcMessagePosition.messages(grpcPosition) > (remoteEnded() ? 1 : 0);
    }

    @Override
    public boolean hasSeveralGrpcMessages() {
        return GrpcMessagePosition.messages(grpcPosition) > 1 || GrpcMessagePosition.messages(grpcRequestPosition) > 1;
    }

    @Override
    public boolean streamsGrpcRequests() {
        return !remoteEnded() && GrpcMessagePosition.messages(grpcRequestPosition) > 0;
    }

    @Override
    public boolean isWithinGrpcMessage() {
        return !GrpcMessagePosition.atBoundary(grpcPosition);
    }

    @Override
    public void onExchangeEnd() {
        boolean webSocket = exchange instanceof WebSocketExchange;
        forgetExchange();
        timeout.startIdleTimeout();
        if (webSocket) {
            sendEnd(NO_TRAILER);
        }
        if (localEnded() && !closed()) {
            close();
        }
    }

    /// Closes the stream after its last frame. A client that still sends is told to stop (RFC 9113, 8.1).
    private void close() {
        if (malformed) {
            client.reset(this, Http2Error.PROTOCOL_ERROR);
        } else if (remoteEnded()) {
            client.remove(this);
        } else {
            client.reset(this, Http2Error.NO_ERROR);
        }
    }

    @Override
    public void abort(RejectionCause cause) {
        forgetExchange();
        if (grpc && !closed() && !localEnded()) {
            endWithGrpcStatus(cause, ErrorResponse.detail(cause), null);
            return;
        }
        client.reset(this, Http2Error.INTERNAL_ERROR);
    }
}
