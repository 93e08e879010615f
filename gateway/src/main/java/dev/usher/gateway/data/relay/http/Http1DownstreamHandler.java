package dev.usher.gateway.data.relay.http;

import dev.usher.gateway.core.config.listener.ListenerSettings;
import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.data.relay.socket.NetworkErrorDetector;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.channel.socket.ChannelInputShutdownReadComplete;
import io.netty.handler.ssl.SslCloseCompletionEvent;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Netty handler of one client connection: reads HTTP/1.1 requests and answers them in order. The next
/// request is not read before the current one is answered, so a client that does not read its responses can
/// send no more. *Confined to one event loop.*
public final class Http1DownstreamHandler extends ChannelInboundHandlerAdapter implements ClientConnection {
    /// The rest of a rejected request's body is discarded, and the connection reused, if it is no longer.
    private static final long DISCARDED_BYTES_MAX = 64 * 1024;

    private final ClientConnectionContext context;
    private final HttpEventLoopState loop;
    private HttpEventLoopState.@Nullable Registration registration;
    private @Nullable Http1ClientStream stream;
    private DownstreamState state = DownstreamState.HEAD;
    private final Http1Input input;
    private final IncrementalHeadParser headParser = new IncrementalHeadParser();

    /// The body of the current request.
    ProxiedMessageBody body = ProxiedMessageBody.ofLength(0);

    private boolean expectsContinue;
    private long headStartedNanos;
    final DownstreamTimeout timeout;

    private @Nullable HttpExchange exchange;
    private boolean hadRequest;

    public Http1DownstreamHandler(
            HttpEventLoopState loop, HttpRelayCallbacks callbacks, ListenerSettings settings, IpAddress peer) {
        this.context = new ClientConnectionContext(loop, callbacks, settings, peer);
        this.loop = loop;
        this.input = new Http1Input(this, loop.unfinishedInput);
        this.timeout = new DownstreamTimeout(loop::lastNanos, settings.timeouts());
    }

    private Http1ClientStream stream() {
        return Objects.requireNonNull(stream, "not connected");
    }

    DownstreamState state() {
        return state;
    }

    Channel channel() {
        return stream().output().channel();
    }

    @Override
    public void handlerAdded(ChannelHandlerContext ctx) {
        stream = new Http1ClientStream(this, context, ctx.channel());
        registration = loop.add(this, context.callbacks());
        timeout.startConnectionTimeout(context.settings().tls() != null);
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) {
        var in = (ByteBuf) message;
        loop.readClock();
        try {
            input.onRead(in);
        } finally {
            in.release();
        }
    }

    /// Takes the next part of `in`. False if nothing more can be taken now.
    boolean processSome(ByteBuf in) {
        return switch (state) {
            case HEAD -> channel().isWritable() && input.tryStartRequest() ? readHead(in) : pauseReading();
            case BODY, WEB_SOCKET, DISCARD_BODY -> relayBody(in);
            case RESPONSE -> pauseReading();
            case LINGER, CLOSED, REPLACED -> {
                in.skipBytes(in.readableBytes());
                yield false;
            }
        };
    }

    void flushToDirector() {
        if (exchange != null) {
            exchange.flushToDirector();
        }
    }

    /// Stops reading until the current request is answered or the client has read earlier responses.
    private boolean pauseReading() {
        stream().reading().set(false);
        return false;
    }

    private boolean readHead(ByteBuf in) {
        HttpHeadParser.skipEmptyLine(in);
        if (!in.isReadable()) {
            return false;
        }
        if (!hadRequest && Http2DownstreamHandler.startsWithPreface(in)) {
            state = DownstreamState.REPLACED;
            Http2DownstreamHandler.replace(this, channel(), context, in);
            return false;
        }
        if (headParser.beforeFirstByte()) {
            headStartedNanos = loop.lastNanos();
        }
        int length = headParser.parse(
                in, loop.requestHead, context.settings().limits().headerBytes());
        if (length == HttpHeadParser.INCOMPLETE) {
            timeout.startHeaderTimeout();
            return false;
        }
        if (length < 0) {
            in.skipBytes(in.readableBytes());
            rejectUnparsed(HttpHeadParser.causeOf(length), HttpHeadParser.detailOf(length, loop.requestHead));
            return false;
        }
        in.skipBytes(length);
        startExchange(loop.requestHead, in, loop.lastNanos());
        return true;
    }

    /// Parses what has arrived of a head again, as other connections have used the parser since, and rejects it.
    void rejectIncomplete(RejectionCause cause, @Nullable String detail) {
        HttpHeadParser.parse(
                input.unprocessed(),
                loop.requestHead,
                context.settings().limits().headerBytes());
        rejectUnparsed(cause, detail);
    }

    /// Rejects the head that was parsed last. The request's end is unknown, so the connection closes.
    private void rejectUnparsed(RejectionCause cause, @Nullable String detail) {
        loop.requestHead.resetAsUnparsed();
        body = ProxiedMessageBody.untilClose();
        var refused = createExchange(headStartedNanos);
        refused.summary().detail = detail;
        refused.reject(cause);
    }

    private HttpExchange createExchange(long headCompleteNanos) {
        stream().startExchange(loop.requestHead);
        exchange = new HttpExchange(stream(), context, headStartedNanos, headCompleteNanos);
        return exchange;
    }

    private void startExchange(HttpHead request, ByteBuf in, long now) {
        hadRequest = true;
        body = request.chunked
                ? ProxiedMessageBody.ofChunks()
                : ProxiedMessageBody.ofLength(Math.max(0, request.contentLength));
        expectsContinue = request.expectContinue;
        state = DownstreamState.BODY;
        timeout.startIdleTimeout();
        var current = createExchange(now);
        if (request.contentLength > context.settings().limits().bodyBytes()) {
            current.reject(RejectionCause.BODY_TOO_LARGE);
            return;
        }
        current.start(in.readableBytes());
        if (exchange == current && current.isLive()) {
            relayBody(in);
        }
    }

    private boolean relayBody(ByteBuf in) {
        var current = Objects.requireNonNull(exchange);
        if (state == DownstreamState.DISCARD_BODY) {
            switch (body.relay(in, BodySink.DISCARDING)) {
                case INCOMPLETE -> {}
                case COMPLETE -> nextRequest();
                case MALFORMED -> linger();
            }
            return true;
        }
        if (state == DownstreamState.WEB_SOCKET) {
            current.webSocket().onClientBytes(in);
            onProgress();
            return true;
        }
        var progress = body.relay(in, current.requestBody());
        if (body.receivedBytes() > context.settings().limits().bodyBytes()) {
            current.reject(RejectionCause.BODY_TOO_LARGE);
            return true;
        }
        onProgress();
        switch (progress) {
            case INCOMPLETE -> {
                if (current.waitsForConnection()) {
                    stream().reading().set(false);
                }
            }
            case COMPLETE -> {
                state = DownstreamState.RESPONSE;
                timeout.startResponseTimeout(current.responseStarted);
            }
            case MALFORMED -> {
                current.summary().detail = body.brokenRule().text;
                current.reject(RejectionCause.BAD_REQUEST);
            }
        }
        return true;
    }

    /// Whether reading the rest of the request costs less than a new connection would. Not with
    /// `Expect: 100-continue`: the client may send the body or not.
    boolean canDiscardRequest() {
        boolean worthDiscarding = body.remaining() <= DISCARDED_BYTES_MAX
                && !expectsContinue
                && !stream().reading().inputClosed();
        return state == DownstreamState.RESPONSE
                || state == DownstreamState.BODY && (body.remaining() == 0 || worthDiscarding);
    }

    void onDirectorConnected(boolean directorWritable) {
        if (state == DownstreamState.RESPONSE && exchange != null) {
            timeout.startResponseTimeout(exchange.responseStarted);
        }
        onProgress();
        stream().reading().set(state == DownstreamState.BODY ? directorWritable : input.isEmpty());
        if (!input.isProcessing() && exchange != null) {
            exchange.flushToDirector();
        }
    }

    boolean requestComplete() {
        return state == DownstreamState.RESPONSE;
    }

    void onWebSocketOpened() {
        state = DownstreamState.WEB_SOCKET;
        timeout.startIdleTimeout();
        resumeReading();
    }

    void onExchangeEnd(boolean keepAlive) {
        if (state == DownstreamState.CLOSED) {
            return;
        }
        if (!keepAlive) {
            exchange = null;
            linger();
        } else if (state == DownstreamState.BODY && body.remaining() > 0) {
            state = DownstreamState.DISCARD_BODY;
            stream().reading().set(true);
            timeout.startLingerTimeout();
        } else {
            nextRequest();
        }
    }

    private void nextRequest() {
        exchange = null;
        state = DownstreamState.HEAD;
        timeout.startIdleTimeout();
        resumeReading();
    }

    void resumeReading() {
        stream().reading().set(true);
        if (!input.isProcessing()) {
            try {
                input.processPending();
            } catch (RuntimeException | OutOfMemoryError error) {
                // The caller may be the handler of another connection.
                onError(error);
            }
            lingerIfInputEnded();
        }
    }

    private void lingerIfInputEnded() {
        if (stream().reading().inputClosed()
                && state == DownstreamState.HEAD
                && (input.isEmpty() || channel().isWritable() && !input.isPausing())) {
            linger();
        }
    }

    /// Half-closes after the last write, and reads on for a while: a reset could destroy the response.
    private void linger() {
        state = DownstreamState.LINGER;
        if (!input.isProcessing()) {
            input.release();
        }
        timeout.startIdleTimeout();
        stream().reading().set(true);
        if (stream().output().isShutdown()) {
            onOutputShutdown();
        } else {
            stream().endOutput();
        }
    }

    void onOutputShutdown() {
        if (state != DownstreamState.LINGER) {
            return;
        }
        if (stream().reading().inputClosed()) {
            close();
        } else {
            timeout.startLingerTimeout();
        }
    }

    void close() {
        if (state != DownstreamState.CLOSED) {
            state = DownstreamState.CLOSED;
            channel().close();
        }
    }

    @Override
    public void forEachExchange(Consumer<HttpExchange> action) {
        if (exchange != null && state != DownstreamState.CLOSED) {
            action.accept(exchange);
        }
    }

    @Override
    public boolean awaitsFirstRequest() {
        return state == DownstreamState.HEAD && !hadRequest;
    }

    @Override
    public void closeWhenIdle() {
        if (state == DownstreamState.HEAD && input.isEmpty()) {
            linger();
        }
    }

    void setRequestReading(boolean enabled) {
        if (state == DownstreamState.BODY || state == DownstreamState.WEB_SOCKET) {
            stream().reading().set(enabled);
            onProgress();
        }
    }

    void onProgress() {
        if (state == DownstreamState.BODY
                || state == DownstreamState.WEB_SOCKET
                || state == DownstreamState.RESPONSE && exchange != null && exchange.responseStarted) {
            timeout.startIdleTimeout();
        }
    }

    @Override
    public long pendingBytes() {
        long buffered = input.pendingBytes() + stream().output().pendingBytes();
        return exchange == null ? buffered : buffered + exchange.pendingBytes();
    }

    @Override
    public void checkTimeout(long now, boolean memoryShort) {
        if (exchange != null) {
            exchange.checkCut(now);
        }
        var expired = timeout.expired(now, memoryShort && pendingBytes() > 0);
        if (expired == null) {
            return;
        }
        switch (state) {
            case HEAD -> {
                if (expired == RejectionCause.HEADER_TIMEOUT) {
                    rejectIncomplete(RejectionCause.HEADER_TIMEOUT, null);
                    return;
                }
                if (!hadRequest) {
                    context.callbacks().onEnded(RejectionCause.IDLE_TIMEOUT);
                }
                close();
            }
            case BODY, RESPONSE, WEB_SOCKET ->
                Objects.requireNonNull(exchange)
                        .onTimeout(
                                expired,
                                state == DownstreamState.BODY
                                        && stream().reading().paused());
            case DISCARD_BODY, LINGER -> close();
            case CLOSED, REPLACED -> {}
        }
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext ctx) {
        flushToDirector();
        ctx.fireChannelReadComplete();
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext ctx) {
        boolean writable = ctx.channel().isWritable();
        onProgress();
        if (exchange != null) {
            exchange.setDirectorReading(writable);
        } else if (writable && state == DownstreamState.HEAD) {
            resumeReading();
        }
        ctx.fireChannelWritabilityChanged();
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
        switch (event) {
            case SslHandshakeCompletionEvent _ -> timeout.startIdleTimeout();
            case ChannelInputShutdownEvent _ -> onInputClosed();
            // BoringSSL answers close_notify with its own: nothing more can be sent.
            case SslCloseCompletionEvent _ -> onDisconnect();
            default -> {}
        }
        if (!(event instanceof ChannelInputShutdownReadComplete)) {
            ctx.fireUserEventTriggered(event);
        }
    }

    /// The client half-closed; a response that it waits for is still sent.
    private void onInputClosed() {
        stream().reading().onInputClosed();
        switch (state) {
            case HEAD -> lingerIfInputEnded();
            case DISCARD_BODY -> linger();
            case LINGER -> {
                if (stream().output().isShutdown()) {
                    close();
                }
            }
            case BODY -> onDisconnect();
            case WEB_SOCKET -> Objects.requireNonNull(exchange).webSocket().onClientHalfClose();
            case RESPONSE, CLOSED, REPLACED -> {}
        }
    }

    private void onDisconnect() {
        if (exchange != null) {
            exchange.onClientDisconnect();
        }
        close();
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
        if (NetworkErrorDetector.causedByPeer(cause) || state == DownstreamState.CLOSED) {
            ctx.close();
        } else {
            onError(cause);
        }
    }

    private void onError(Throwable error) {
        if (exchange == null || !exchange.onInternalError(error)) {
            context.callbacks().onEnded(context.callbacks().onInternalError(error));
            close();
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext ctx) {
        state = DownstreamState.CLOSED;
        onDisconnect();
        exchange = null;
        ctx.fireChannelInactive();
    }

    @Override
    public void handlerRemoved(ChannelHandlerContext ctx) {
        loop.remove(Objects.requireNonNull(registration));
        input.release();
        if (state != DownstreamState.REPLACED) {
            context.callbacks().onDisconnected();
        }
    }
}
