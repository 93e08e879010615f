package dev.usher.gateway.data.relay.http.h1;

import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.data.relay.http.exchange.ClientConnection;
import dev.usher.gateway.data.relay.http.exchange.ClientConnectionContext;
import dev.usher.gateway.data.relay.http.exchange.ClientConnections;
import dev.usher.gateway.data.relay.http.exchange.DepartedUploads;
import dev.usher.gateway.data.relay.http.exchange.DownstreamTimeout;
import dev.usher.gateway.data.relay.http.exchange.HttpExchange;
import dev.usher.gateway.data.relay.http.exchange.RelayedExchange;
import dev.usher.gateway.data.relay.http.exchange.UnansweredRequests;
import dev.usher.gateway.data.relay.http.h2.Http2DownstreamHandler;
import dev.usher.gateway.data.relay.http.h2.frame.Http2EventLoopState;
import dev.usher.gateway.data.relay.http.websocket.WebSocketExchange;
import dev.usher.gateway.data.relay.socket.NetworkErrorDetector;
import dev.usher.gateway.data.relay.socket.QuickAcknowledgement;
import dev.usher.gateway.data.relay.socket.SocketReadiness;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.channel.socket.ChannelInputShutdownReadComplete;
import io.netty.handler.ssl.SslCloseCompletionEvent;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import java.time.Duration;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Netty handler of one HTTP/1.1 client connection: its state, its timeout and its orderly end. [Http1RequestReader]
/// reads the requests and [Http1ClientStream] serves them. The next request is not read before the current one is
/// answered, so a client that does not read its responses can send no more. *Confined to one event loop.*
public final class Http1DownstreamHandler extends SimpleChannelInboundHandler<ByteBuf> implements ClientConnection {

    /// A connection counts as busy for this long after a response. The time is no whole number of seconds, so that
    /// a close does not meet the request of an Agent that sends every second or every other one.
    private static final long BUSY_NANOS = Duration.ofMillis(1500).toNanos();

    private final ClientConnectionContext context;
    final ClientConnections clients;
    private final Http2EventLoopState http2;
    private ClientConnections.@Nullable Registration registration;
    private @Nullable Http1ClientStream stream;
    private DownstreamState state = DownstreamState.HEAD;
    private boolean discardsBeforeTls;

    /// Whether the connection is closed as soon as it is not busy.
    private boolean closesWhenIdle;

    /// Whether the client has disconnected. Uploads that it had sent completely are still served.
    private boolean departed;

    /// Whether this handler still serves complete uploads after its channel has closed. It then stays in the
    /// event loop's list of connections, and counts against the listener's limits.
    private boolean outlastsChannel;

    final Http1RequestReader input;

    final DownstreamTimeout timeout;

    public Http1DownstreamHandler(
            ClientConnectionContext context, ClientConnections clients, Http2EventLoopState http2) {
        this.context = context;
        this.clients = clients;
        this.http2 = http2;
        this.input = new Http1RequestReader(this, context);
        this.timeout = new DownstreamTimeout(
                context.loop().clock::nanos, context.settings().timeouts());
    }

    Http1ClientStream stream() {
        return Objects.requireNonNull(stream, "not connected");
    }

    DownstreamState state() {
        return state;
    }

    Channel channel() {
        return stream().output.channel();
    }

    boolean hasDeparted() {
        return departed;
    }

    /// Whether more may be written to the client. Always true once the client has disconnected, since what is
    /// written then is discarded.
    boolean isWritable() {
        return channel().isWritable() || departed;
    }

    @Override
    public void handlerAdded(ChannelHandlerContext ctx) {
        stream = new Http1ClientStream(this, context, ctx.channel());
        registration = clients.add(this, context.stages().connection());
        timeout.startConnectionTimeout(context.settings().tls() != null);
    }

    @Override
    protected void channelRead0(ChannelHandlerContext ctx, ByteBuf in) {
        wake();
        context.loop().clock.during(() -> input.onRead(in));
    }

    /// Hands the connection over to a handler for HTTP/2, whose first bytes are `in`.
    void switchToHttp2(ByteBuf in) {
        state = DownstreamState.REPLACED;
        context.stages().recorder().onHttp2();
        new Http2DownstreamHandler(context, clients, http2).replace(this, channel(), in);
    }

    /// Changes the state, and starts its timeout.
    void enter(DownstreamState next) {
        state = next;
        wake();
        switch (next) {
            case HEAD, BODY, WEB_SOCKET, LINGER -> timeout.startIdleTimeout();
            case RESPONSE -> timeout.startResponseTimeout(stream().responseStarted());
            case DISCARD_BODY -> timeout.startLingerTimeout();
            case CLOSED, REPLACED -> {}
        }
    }

    /// Restarts the idle timeout because an exchange has made progress. It does so only while a request body, a
    /// WebSocket or a response that has begun is being relayed.
    void onProgress() {
        if (state == DownstreamState.BODY
                || state == DownstreamState.WEB_SOCKET
                || state == DownstreamState.RESPONSE && stream().responseStarted()) {
            timeout.startIdleTimeout();
        }
    }

    private void wake() {
        if (registration != null) {
            registration.wake();
        }
    }

    void nextRequest() {
        stream().exchange = null;
        enter(DownstreamState.HEAD);
        resumeReading();
    }

    void resumeReading() {
        stream().reading.set(true);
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
        if (departed) {
            closeUnlessUploading();
        } else if (stream().reading.inputClosed()
                && state == DownstreamState.HEAD
                && (input.isEmpty() || channel().isWritable() && !input.isPausing())) {
            linger();
        }
    }

    /// Begins to close the connection: half-closes it after the last write, and discards what the client sends
    /// for a while. Closing with unread bytes would cause a reset, which could destroy the response.
    void linger() {
        if (departed) {
            close();
            return;
        }
        if (state == DownstreamState.BODY && context.settings().tls() != null) {
            discardsBeforeTls = true;
            channel().pipeline().addFirst(new Discarder());
        }
        enter(DownstreamState.LINGER);
        if (!input.isProcessing()) {
            input.release();
        }
        stream().reading.set(true);
        if (stream().output.shutdown.complete()) {
            onOutputShutdown();
        } else {
            stream().endOutput();
        }
    }

    void onOutputShutdown() {
        if (state != DownstreamState.LINGER) {
            return;
        }
        if (stream().reading.inputClosed()) {
            close();
        } else {
            timeout.startLingerTimeout();
        }
    }

    void close() {
        if (state != DownstreamState.CLOSED) {
            state = DownstreamState.CLOSED;
            channel().close();
            if (outlastsChannel) {
                context.stages().connection().removeRequests(1);
                // The caller may still read the input.
                channel().eventLoop().execute(this::release);
            }
        }
    }

    @Override
    public void forEachExchange(Consumer<RelayedExchange> action) {
        var exchange = stream().exchange;
        if (exchange != null && state != DownstreamState.CLOSED) {
            action.accept(exchange);
        }
    }

    @Override
    public boolean awaitsFirstRequest() {
        return state == DownstreamState.HEAD && !input.hadRequest();
    }

    @Override
    public void closeWhenIdle(RejectionCause cause) {
        closesWhenIdle = true;
        wake();
        if (isIdle()) {
            if (!input.hadRequest()) {
                context.recordClose(cause);
            }
            linger();
        }
    }

    @Override
    public void closeAtOnce(RejectionCause cause) {
        closeWhenIdle(cause);
        if (awaitsLastRequest()) {
            linger();
        }
    }

    @Override
    public boolean awaitsLastRequest() {
        return closesWhenIdle && state == DownstreamState.HEAD && isBusy();
    }

    private boolean isIdle() {
        return state == DownstreamState.HEAD && input.isEmpty() && !isBusy();
    }

    /// Whether the client is between two requests. That is so if the last response has just ended or the next head
    /// has just begun, each of which starts a timeout. It is also so if a request has arrived while the event loop
    /// stalled.
    private boolean isBusy() {
        return input.hadRequest()
                && (context.loop().clock.nanos() - timeout.startedNanos() < BUSY_NANOS
                        || !stream().reading.paused() && SocketReadiness.hasUnreadEvent(channel()));
    }

    @Override
    public void askToReconnect() {
        if (state == DownstreamState.DISCARD_BODY
                || (state == DownstreamState.HEAD && input.hadRequest() && input.isEmpty())) {
            linger();
        } else if (stream().responseStarted()) {
            stream().closeAfterExchange();
        }
    }

    @Override
    public long pendingBytes() {
        var exchange = stream().exchange;
        long buffered = input.pendingBytes() + stream().output.pendingBytes();
        return exchange == null ? buffered : buffered + exchange.pendingBytes();
    }

    @Override
    public void checkTimeout(long now, boolean memoryShort) {
        stream().stopGathering();
        var exchange = stream().exchange;
        if (exchange != null) {
            exchange.checkDeadlines(now);
            UnansweredRequests.check(exchange, stream().reading.inputClosed(), now);
        }
        if (departed) {
            closeUnlessUploading();
        }
        if (closesWhenIdle && isIdle()) {
            linger();
        }
        var expired = timeout.expired(now, memoryShort && pendingBytes() > 0);
        if (expired == null) {
            if (state == DownstreamState.HEAD && input.hadRequest() && pendingBytes() == 0 && !closesWhenIdle) {
                Objects.requireNonNull(registration).restUntil(timeout.deadlineNanos());
            }
            return;
        }
        switch (state) {
            case HEAD -> {
                if (expired == RejectionCause.HEADER_TIMEOUT) {
                    input.rejectIncomplete(RejectionCause.HEADER_TIMEOUT, null);
                    return;
                }
                if (!input.hadRequest()) {
                    context.stages().recorder().onFirstRequestOverdue();
                }
                close();
            }
            case BODY, RESPONSE, WEB_SOCKET ->
                Objects.requireNonNull(stream().exchange)
                        .onTimeout(
                                expired,
                                state == DownstreamState.BODY
                                        && stream().reading.paused());
            case DISCARD_BODY, LINGER -> close();
            case CLOSED, REPLACED -> {}
        }
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext ctx) {
        stream().onReadComplete();
        if (state == DownstreamState.BODY || state == DownstreamState.HEAD && !input.isEmpty()) {
            QuickAcknowledgement.send(ctx.channel());
        }
        ctx.fireChannelReadComplete();
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext ctx) {
        boolean writable = isWritable();
        var exchange = stream().exchange;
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
            case SslCloseCompletionEvent _ when !discardsBeforeTls -> onDisconnect();
            default -> {}
        }
        if (!(event instanceof ChannelInputShutdownReadComplete)) {
            ctx.fireUserEventTriggered(event);
        }
    }

    /// Handles the client's half-close of its connection. A response that the client waits for is still sent,
    /// unless it has begun and then stalled. That, like an incomplete request body, counts as a disconnect.
    private void onInputClosed() {
        stream().reading.onInputClosed();
        switch (state) {
            case HEAD -> lingerIfInputEnded();
            case DISCARD_BODY -> linger();
            case LINGER -> {
                if (stream().output.shutdown.complete()) {
                    close();
                }
            }
            case BODY -> onDisconnect();
            case WEB_SOCKET -> {
                if (stream().exchange instanceof WebSocketExchange webSocket) {
                    webSocket.onClientHalfClose();
                }
            }
            case RESPONSE -> {
                if (stream().exchange instanceof HttpExchange request && request.onClientHalfClose()) {
                    onDisconnect();
                }
            }
            case CLOSED, REPLACED -> {}
        }
    }

    private void onDisconnect() {
        if (!departed) {
            departed = true;
            stream().reading.onInputClosed();
            if (state == DownstreamState.HEAD && input.hadRequest()) {
                resumeReading();
            }
            closeUnlessUploading();
            channel().close();
        }
    }

    private void closeUnlessUploading() {
        var exchange = stream().exchange;
        if ((state == DownstreamState.RESPONSE && DepartedUploads.tryContinue(exchange))
                || (state == DownstreamState.HEAD && input.isPausing())) {
            return;
        }
        if (exchange != null) {
            exchange.onClientDisconnect();
            stream().exchange = null;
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
        var exchange = stream().exchange;
        if (exchange == null || !exchange.onInternalError(error)) {
            context.recordClose(context.stages().recorder().onInternalError(error));
            close();
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext ctx) {
        onDisconnect();
        if (state != DownstreamState.CLOSED) {
            outlastsChannel = true;
            context.stages().connection().addRequest();
        }
        ctx.fireChannelInactive();
    }

    @Override
    public void handlerRemoved(ChannelHandlerContext ctx) {
        if (!outlastsChannel) {
            release();
        }
        if (state != DownstreamState.REPLACED) {
            context.stages().recorder().onDisconnected();
        }
    }

    private void release() {
        clients.remove(Objects.requireNonNull(registration));
        input.release();
        stream().output.discard();
        if (state != DownstreamState.REPLACED) {
            context.stages().dispatcher().onConnectionEnd();
        }
    }

    /// Discards received bytes before the TLS handler sees them. Once that handler has sent close_notify, it
    /// would take the rest of a refused body for the end of the connection.
    private static final class Discarder extends SimpleChannelInboundHandler<ByteBuf> {
        @Override
        protected void channelRead0(ChannelHandlerContext ctx, ByteBuf in) {}
    }
}
