package dev.usher.gateway.data.relay.http.h1;

import dev.usher.gateway.data.relay.http.exchange.DirectorStream;
import dev.usher.gateway.data.relay.http.exchange.HttpEventLoopState;
import dev.usher.gateway.data.relay.http.exchange.HttpExchange;
import dev.usher.gateway.data.relay.http.exchange.ResponseFailure;
import dev.usher.gateway.data.relay.http.exchange.UpgradedExchange;
import dev.usher.gateway.data.relay.http.message.DefaultHost;
import dev.usher.gateway.data.relay.http.message.HttpHead;
import dev.usher.gateway.data.relay.http.message.HttpHeadParser;
import dev.usher.gateway.data.relay.http.message.HttpHeadWriter;
import dev.usher.gateway.data.relay.http.message.IncrementalHeadParser;
import dev.usher.gateway.data.relay.http.message.PendingInput;
import dev.usher.gateway.data.relay.http.websocket.WebSocketAcceptance;
import dev.usher.gateway.data.relay.socket.ChannelReading;
import dev.usher.gateway.data.relay.socket.ConnectionWatchdog;
import dev.usher.gateway.data.relay.socket.NetworkErrorDetector;
import dev.usher.gateway.data.relay.socket.SilentConnectionException;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOption;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.handler.codec.http2.Http2FrameTypes;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Netty handler of one connection to a Director: writes HTTP/1.1 requests and reads their responses, for one
/// exchange after the other.
///
/// *Confined to one event loop,* that of the exchange's client connection.
final class Http1UpstreamHandler extends SimpleChannelInboundHandler<ByteBuf> implements DirectorStream {

    private static final int HEAD_BYTES_MAX = 64 * 1024;

    /// How many bytes are reserved in the output buffer for the header fields that the gateway adds to a
    /// request.
    private static final int ADDED_FIELDS_BYTES = 512;

    private final HttpEventLoopState loop;
    private final Http1ConnectionPool pool;
    private final IncrementalHeadParser headParser = new IncrementalHeadParser();
    private @Nullable HttpOutputBuffer output;
    private @Nullable ChannelReading reading;
    private @Nullable HttpExchange exchange;
    private final PendingInput partialHead = new PendingInput();

    /// The WebSocket that continues the exchange once the Director has agreed to the upgrade; null until then.
    private @Nullable UpgradedExchange webSocket;

    /// The body of the current response; null before its head.
    private @Nullable ProxiedMessageBody body;

    private @Nullable String failure;
    private @Nullable Throwable gatewayFailure;
    private boolean closeAfterResponse;

    /// Whether there was no request yet, or the response to the last one is complete.
    private boolean responseComplete = true;

    private boolean otherProtocol;
    private boolean reused;
    private boolean connectionBroken;
    private boolean unacknowledged;
    private boolean writing;

    /// Since when the connection has been idle in its pool.
    long idleSinceNanos;

    /// How many nanoseconds the connection had been idle when its current exchange took it.
    long idleBeforeRequestNanos;

    /// How many nanoseconds it took to open the connection, which is at least one round trip.
    long connectNanos;

    /// The idle timeout that the Director last announced on this connection in a `Keep-Alive` field, in
    /// nanoseconds, or [KeepAliveField#NONE].
    long announcedIdleNanos = KeepAliveField.NONE;

    Http1UpstreamHandler(HttpEventLoopState loop, Http1ConnectionPool pool) {
        this.loop = loop;
        this.pool = pool;
    }

    private HttpOutputBuffer output() {
        return Objects.requireNonNull(output, "not connected");
    }

    private ChannelReading reading() {
        return Objects.requireNonNull(reading, "not connected");
    }

    boolean hadRequest() {
        return reused;
    }

    Channel channel() {
        return output().channel();
    }

    @Override
    public void startRequest(HttpExchange newExchange, HttpHead request, int bodyBytesHere) {
        if (exchange != null) {
            throw new IllegalStateException("connection has an exchange already");
        }
        exchange = newExchange;
        body = null;
        responseComplete = false;
        if (pool.isReserved() && newExchange.client() instanceof Http1ClientStream client) {
            client.inSession = true;
        }
        int addedBytes = request.identity.length() + (request.rewrite == null ? 0 : request.rewrite.length());
        var out = output().startMessage(request.length + addedBytes + ADDED_FIELDS_BYTES, bodyBytesHere);
        HttpHeadWriter.writeRequest(
                request,
                DefaultHost.of(request, channel()),
                newExchange.forwardingHeaders(),
                newExchange.isFromTrustedProxy(),
                out);
        output().setChunked(request.chunked);
    }

    @Override
    public void write(ByteBuf in, int count) {
        // Pausing the client and resuming it would take two system calls, so the socket gets its chance first.
        writing = !output().isBehind();
        try {
            output().write(in, count);
        } finally {
            writing = false;
        }
        if (!output().isBehind() && !isWritable() && pendingBytes() > loop.readBytesMax() / 4 * 5L) {
            flush();
        }
    }

    @Override
    public void end(byte[] trailer) {
        output().end(trailer);
    }

    @Override
    public void flush() {
        output().flush();
        // A connection whose output has ended is not writable either, and would never resume the client.
        if (output().isBehind() && !isWritable() && exchange != null) {
            exchange.setClientReading(false);
        }
    }

    @Override
    public void endOutput() {
        output().shutdownOutput(() -> {});
    }

    @Override
    public void setReading(boolean enabled) {
        reading().set(enabled);
    }

    @Override
    public boolean isWritable() {
        return channel().isWritable();
    }

    @Override
    public long pendingBytes() {
        return output().pendingBytes();
    }

    @Override
    public long receivedBytes() {
        return body == null ? 0 : body.receivedBytes();
    }

    @Override
    public boolean reportsUnprocessed() {
        return false;
    }

    /// Detaches the exchange and returns the connection to its pool.
    @Override
    public void release(boolean requestComplete) {
        exchange = null;
        boolean nothingSent = output().discard();
        reused |= !nothingSent;
        boolean reusable = (requestComplete && responseComplete || nothingSent)
                && !closeAfterResponse
                && failure == null
                && !connectionBroken
                && channel().isActive();
        if (reusable) {
            responseComplete = true;
            reading().set(true);
        }
        pool.release(this, reusable);
    }

    @Override
    public void handlerAdded(ChannelHandlerContext ctx) {
        output = new HttpOutputBuffer(ctx.channel());
        reading = new ChannelReading(ctx.channel());
    }

    @Override
    protected void channelRead0(ChannelHandlerContext ctx, ByteBuf in) {
        if (exchange == null || responseComplete) {
            // An unrequested response must not become the answer to the next request.
            ctx.close();
            return;
        }
        loop.clock.during(() -> read(partialHead.isEmpty() ? in : partialHead.append(in, channel())));
    }

    private void read(ByteBuf in) {
        while (in.isReadable() && exchange != null && !responseComplete) {
            if (webSocket != null) {
                webSocket.onDirectorBytes(in);
                continue;
            }
            if (body == null && !readHead(in, exchange)) {
                return;
            }
            if (body != null && exchange != null) {
                relayBody(in, body, exchange);
            }
            if (failure != null) {
                return;
            }
        }
        if (in.isReadable() && exchange == null) {
            channel().close();
        }
        partialHead.release();
    }

    /// Parses a response head from `in` and passes it to `exchange`. Returns false if the head is incomplete,
    /// or if it is malformed or too large, which closes the connection.
    private boolean readHead(ByteBuf in, HttpExchange exchange) {
        var head = loop.responseHead;
        int length = headParser.parse(in, head, HEAD_BYTES_MAX);
        if (length == HttpHeadParser.INCOMPLETE) {
            if (partialHead.isEmpty()) {
                partialHead.hold(in, channel());
            }
            return false;
        }
        boolean conflictingLengths = head.chunked && head.contentLength != HttpHead.NO_LENGTH;
        boolean unexpectedSwitch = head.status == 101
                && !(head.isWebSocketUpgrade()
                        && exchange.requestHead().isWebSocketUpgrade()
                        && WebSocketAcceptance.isValid(exchange.requestHead(), head));
        if (length == HttpHeadParser.TOO_LARGE && head.connectionOptions <= HttpHead.CONNECTION_OPTIONS_MAX) {
            fail("sent a response head of more than " + HEAD_BYTES_MAX / 1024 + " KiB, which is the gateway's limit");
            return false;
        }
        if (length < 0 || conflictingLengths || unexpectedSwitch) {
            otherProtocol = partialHead.isEmpty() && isHttp2(in);
            fail(otherProtocol ? "answered by HTTP/2 (expected: HTTP/1.1)" : "sent an invalid HTTP/1.1 response head");
            return false;
        }
        in.skipBytes(length);
        if (head.status == 101) {
            channel().config().setOption(ChannelOption.ALLOW_HALF_CLOSURE, true);
            webSocket = exchange.upgrade(head);
            webSocket.open(head);
        } else if (head.status < 200) {
            exchange.client().sendInterimResponse(head);
        } else {
            startBody(head, in.readableBytes(), exchange);
        }
        return true;
    }

    /// Whether `in` begins with a SETTINGS frame, as the answer of a server that speaks only HTTP/2 does.
    private static boolean isHttp2(ByteBuf in) {
        return in.readableBytes() > 4 && in.getByte(in.readerIndex() + 3) == Http2FrameTypes.SETTINGS;
    }

    private void startBody(HttpHead head, int bodyBytesHere, HttpExchange exchange) {
        boolean withoutBody = exchange.forbidsBody(head);
        var newBody = withoutBody ? ProxiedMessageBody.ofLength(0) : ProxiedMessageBody.of(head);
        body = newBody;
        // A faulty Director may still send a body where there must be none; it would be taken for the next
        // response. A reserved connection has a session to lose, and no other client to harm.
        closeAfterResponse = head.hasConnectionClose
                || head.isHttp10
                || newBody.endsWithConnection()
                || exchange.headRequest && !pool.isReserved()
                || withoutBody && (head.chunked || head.contentLength > 0);
        long announced = KeepAliveField.timeoutNanos(head);
        if (announced != KeepAliveField.NONE) {
            announcedIdleNanos = announced;
        }
        if (closeAfterResponse) {
            pool.onLastResponse(this);
        }
        exchange.onResponseHead(head, !newBody.hasUnknownLength(), bodyBytesHere);
    }

    private void relayBody(ByteBuf in, ProxiedMessageBody body, HttpExchange exchange) {
        switch (body.relay(in, exchange.responseBody())) {
            case INCOMPLETE -> {}
            case COMPLETE -> {
                responseComplete = true;
                closeAfterResponse |= in.isReadable();
                if (!closeAfterResponse
                        && exchange.client() instanceof Http1ClientStream client
                        && client.tryEndAfterUpload()) {
                    // A Director that does not read the rest might answer it as the next client's request.
                    closeAfterResponse = !pool.isReserved();
                } else {
                    exchange.onResponseEnd();
                }
            }
            case MALFORMED -> fail("sent a malformed response body");
        }
    }

    private void fail(String reason) {
        failure = failure == null ? reason : failure;
        channel().close();
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext ctx) {
        if (exchange != null) {
            exchange.client().flush();
        }
        ctx.fireChannelReadComplete();
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext ctx) {
        if (exchange != null && !writing) {
            exchange.setClientReading(ctx.channel().isWritable());
        }
        ctx.fireChannelWritabilityChanged();
    }

    /// Tells the WebSocket when the Director has half-closed the connection. Without a WebSocket there is no
    /// such event, because Netty then closes the whole connection.
    @Override
    public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
        if (event instanceof ChannelInputShutdownEvent) {
            reading().onInputClosed();
            if (exchange != null && webSocket != null) {
                webSocket.onDirectorHalfClose();
            }
        }
        ctx.fireUserEventTriggered(event);
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
        if (cause instanceof SilentConnectionException && exchange != null && webSocket != null) {
            ConnectionWatchdog.keep(channel());
            webSocket.onDirectorSilent();
        } else if (NetworkErrorDetector.causedByPeer(cause)) {
            // When reading fails, Netty closes the channel. When writing fails, there may still be a
            // response to read.
            connectionBroken = true;
            unacknowledged |= cause instanceof SilentConnectionException;
        } else {
            gatewayFailure = cause;
            channel().close();
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext ctx) {
        if (exchange != null) {
            onConnectionLost(exchange);
        }
        partialHead.release();
        ctx.fireChannelInactive();
    }

    private String endReason() {
        if (unacknowledged) {
            return SilentConnectionException.REASON;
        }
        return connectionBroken ? "reset the connection" : "closed the connection";
    }

    private void onConnectionLost(HttpExchange current) {
        var reason = failure != null ? failure : endReason();
        if (webSocket != null && gatewayFailure != null) {
            webSocket.onInternalError(gatewayFailure);
        } else if (webSocket != null) {
            webSocket.onResponseFailure(ResponseFailure.DIRECTOR_FAILED, reason);
        } else if (gatewayFailure != null) {
            current.onInternalError(gatewayFailure);
        } else if (responseComplete) {
            current.onResponseEnd();
        } else if (body != null && body.endsWithConnection() && failure == null && !connectionBroken) {
            current.responseBody().end(NO_TRAILER);
            current.onResponseEnd();
        } else if (reused && body == null && partialHead.isEmpty() && failure == null) {
            if (!unacknowledged) {
                pool.onClosedUnanswered(this);
            }
            current.onResponseFailure(ResponseFailure.STALE_CONNECTION, reason);
        } else {
            current.onResponseFailure(
                    otherProtocol ? ResponseFailure.OTHER_PROTOCOL : ResponseFailure.DIRECTOR_FAILED, reason);
        }
    }
}
