package dev.usher.gateway.data.relay.http;

import dev.usher.gateway.core.exchange.RejectionCause;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Exception;
import org.jspecify.annotations.Nullable;

/// One request of an HTTP/2 client and its response, or one WebSocket (RFC 8441). *Confined to one event loop.*
final class Http2ClientStream extends Http2Stream implements ClientStream {

    private static final int BAD_GATEWAY = 502;
    private static final int GRPC_UNAVAILABLE = 14;

    private final Http2DownstreamHandler client;
    private final ClientConnectionContext context;
    private final DownstreamTimeout timeout;
    final long startedNanos;

    /// Null after the exchange has ended; then the rest of the response may still be queued.
    private @Nullable HttpExchange exchange;

    private boolean headRequest;
    private boolean grpc;
    private boolean headSent;
    private boolean malformed;
    private boolean webSocket;

    /// What the client has sent before the Director answered its request for a WebSocket; null for other requests.
    private @Nullable ByteBuf earlyFrames;

    /// What the request's head says of its body; -1 if nothing.
    private long contentLength;

    private long receivedBytes;

    /// How far the response of a gRPC call was written, as a [GrpcMessagePosition].
    long grpcPosition;

    Http2ClientStream(int id, Http2DownstreamHandler client, ClientConnectionContext context, long startedNanos) {
        super(id, client, client.peerSettings().initialWindow());
        this.client = client;
        this.context = context;
        this.startedNanos = startedNanos;
        this.timeout = new DownstreamTimeout(
                context.loop()::lastNanos, context.settings().timeouts());
    }

    @Nullable
    HttpExchange exchange() {
        return exchange;
    }

    /// Starts the exchange for the request head that was parsed last.
    ///
    /// @param parseResult as of [HttpHeadParser#parse]
    /// @param reachedLimit why there are too many requests already; null if there are not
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
            current.summary().detail = detail;
            current.reject(HttpHeadParser.causeOf(parseResult));
        } else if (reachedLimit != null) {
            current.reject(reachedLimit);
        } else if (contentLength > context.settings().limits().bodyBytes()) {
            current.reject(RejectionCause.BODY_TOO_LARGE);
        } else {
            current.start(0);
            if ((endStream || requestsWebSocket) && exchange == current) {
                endRequest(current, HttpOutputBuffer.NO_TRAILER);
            }
            client.flushLater(current);
        }
        return current.authenticatedOrNull() != null;
    }

    @Override
    void onData(ByteBuf in, int count) throws Http2Exception {
        var current = exchange;
        receivedBytes += count;
        if (current == null) {
            return;
        }
        if (webSocket) {
            current.webSocket().onClientBytes(in.readSlice(count));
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
        } else {
            current.requestBody().write(in, count);
            if (current.waitsForConnection()) {
                setReceiving(false);
            }
        }
        timeout.startIdleTimeout();
        client.flushLater(current);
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
        if (webSocket) {
            current.webSocket().onClientHalfClose();
        } else if (earlyFrames != null) {
            return;
        } else if (contentLength >= 0 && receivedBytes != contentLength) {
            throw malformedBody();
        } else {
            endRequest(current, trailer);
        }
        client.flushLater(current);
    }

    private void endRequest(HttpExchange current, byte[] trailer) {
        current.requestBody().end(trailer);
        timeout.startResponseTimeout(current.responseStarted);
    }

    @Override
    void onReset(long error) {
        onPeerLost();
    }

    @Override
    void onPeerLost() {
        if (exchange != null) {
            exchange.onClientDisconnect();
            exchange = null;
        }
    }

    @Override
    void onPeerError(String problem) {
        if (exchange != null) {
            exchange.onClientError(problem);
            exchange = null;
        }
    }

    /// An error in the gateway itself ends this stream, not those beside it.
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
        if (exchange != null) {
            exchange.checkCut(now);
        }
        var expired = timeout.expired(now, memoryShort && !isWritable());
        if (closed() || expired == null) {
            return;
        }
        if (exchange == null) {
            client.reset(this, Http2Error.CANCEL);
        } else {
            exchange.onTimeout(expired, !remoteEnded() && paused());
        }
    }

    @Override
    public ByteBufAllocator allocator() {
        return client.channel().alloc();
    }

    @Override
    public void onAuthorised() {
        timeout.onAuthorised();
        client.onAuthorised();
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
            sendHead(response.status, response, false);
        }
        if (!remoteEnded()) {
            timeout.startIdleTimeout();
        }
    }

    @Override
    public void writeResponseHead(HttpHead response, boolean lengthKnown, int bodyBytesHere) {
        // To the client, any success would mean that the WebSocket is open.
        boolean refusedWebSocket = earlyFrames != null && response.status < 300;
        sendHead(refusedWebSocket ? BAD_GATEWAY : response.status, response, false);
    }

    private void sendHead(int status, HttpHead response, boolean withBearerSubprotocol) {
        if (closed()) {
            return;
        }
        var block = context.loop().hpackWriter.reset();
        var encoded = response.encoded;
        if (encoded == null || !encoded.writeTo(block, response, status)) {
            block.writeStatus(status);
            for (int i = 0; i < response.fieldCount; i++) {
                if (HttpHeadWriter.isForwarded(response, i, true)) {
                    block.writeField(response, i);
                }
            }
            if (encoded != null) {
                encoded.store(block, response, status);
            }
        }
        if (withBearerSubprotocol) {
            block.writeField("sec-websocket-protocol", "bearer");
        }
        headSent = status >= 200;
        client.writer().writeHeaders(id, block, false);
        if (grpc) {
            var grpcStatus = GrpcStatusReader.find(response);
            if (grpcStatus != null) {
                recordGrpcStatus(grpcStatus, response.hasField("grpc-status-details-bin"));
            }
        }
    }

    /// @param withDetails which say when to try again: then the Director is only busy
    private void recordGrpcStatus(int status, boolean withDetails) {
        if (exchange != null) {
            exchange.summary().grpcStatus = status;
            exchange.summary().grpcUnavailable = status == GRPC_UNAVAILABLE && !withDetails;
        }
    }

    /// In HTTP/2 the response is a 200, without the key that proves an HTTP/1.1 server's consent (RFC 8441, 5).
    @Override
    public void openWebSocket(HttpHead response, boolean subprotocolRequired) {
        webSocket = true;
        for (int i = 0; i < response.fieldCount; i++) {
            response.withheld[i] = HttpCharacters.equalsIgnoreCase(
                    response.bytes, response.lineStart[i], response.nameEnd[i], "sec-websocket-accept");
        }
        boolean hasSubprotocol = response.knownFields.contains(KnownHeader.SEC_WEBSOCKET_PROTOCOL);
        sendHead(200, response, subprotocolRequired && !hasSubprotocol);
        timeout.startIdleTimeout();
        setReceiving(true);
        relayEarlyFrames();
    }

    private void relayEarlyFrames() {
        var frames = earlyFrames;
        earlyFrames = null;
        if (frames != null) {
            if (exchange != null && frames.isReadable()) {
                exchange.webSocket().onClientBytes(frames);
            }
            frames.release();
        }
        if (exchange != null && remoteEnded()) {
            exchange.webSocket().onClientHalfClose();
        }
        if (exchange != null) {
            client.flushLater(exchange);
        }
    }

    @Override
    long pendingBytes() {
        int early = earlyFrames == null ? 0 : earlyFrames.readableBytes();
        return early + queuedBytes() + (exchange == null ? 0 : exchange.pendingBytes());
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
        var error = ErrorResponse.of(cause, detail, style, context.loop().random.nextInt())
                .withRequestId(requestId);
        var block = context.loop().hpackWriter.reset();
        block.writeStatus(error.status());
        error.fields().forEach(block::writeField);
        client.writer().writeHeaders(id, block, false);
        int bodyBytes = headRequest ? 0 : error.body().length;
        if (bodyBytes > 0) {
            sendData(Unpooled.wrappedBuffer(error.body()), bodyBytes);
        }
        sendEnd(HttpOutputBuffer.NO_TRAILER);
        return bodyBytes;
    }

    /// Without a response's head, the trailer is all of the response.
    private void endWithGrpcStatus(RejectionCause cause, String detail, @Nullable String requestId) {
        var trailer =
                GrpcErrorResponse.trailer(cause, detail, context.loop().random.nextInt());
        if (headSent) {
            sendEnd(trailer);
            return;
        }
        var block = context.loop().hpackWriter.reset();
        block.writeStatus(200);
        block.writeLines(GrpcErrorResponse.CONTENT_TYPE);
        if (requestId != null) {
            block.writeField("x-request-id", requestId);
        }
        block.writeLines(trailer);
        client.writer().writeHeaders(id, block, false);
        sendEnd(HttpOutputBuffer.NO_TRAILER);
    }

    @Override
    public void closeAfterExchange() {
        // Streams do not share the state that is uncertain.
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
        if (grpc) {
            var grpcStatus = GrpcStatusReader.find(trailer);
            if (grpcStatus != null) {
                recordGrpcStatus(grpcStatus, grpcStatus != 0 && GrpcStatusReader.hasDetails(trailer));
            }
        }
        sendEnd(trailer);
    }

    @Override
    public void endOutput() {
        sendEnd(HttpOutputBuffer.NO_TRAILER);
    }

    @Override
    public void flush() {
        // Everything is sent at the end of the event loop's iteration.
    }

    /// Early frames are held however much the Director could take, so their window is not refilled.
    @Override
    public void setReading(boolean enabled) {
        if (exchange != null) {
            setReceiving(enabled && earlyFrames == null);
        }
    }

    @Override
    public boolean isReading() {
        return !paused() && client.channel().config().isAutoRead();
    }

    @Override
    public long receivedBytes() {
        return receivedBytes;
    }

    @Override
    public void onExchangeEnd() {
        exchange = null;
        timeout.startIdleTimeout();
        if (webSocket) {
            sendEnd(HttpOutputBuffer.NO_TRAILER);
        }
        if (localEnded()) {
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
        exchange = null;
        if (grpc && !closed() && !localEnded()) {
            endWithGrpcStatus(cause, ErrorResponse.detail(cause), null);
            return;
        }
        client.reset(this, Http2Error.INTERNAL_ERROR);
    }
}
