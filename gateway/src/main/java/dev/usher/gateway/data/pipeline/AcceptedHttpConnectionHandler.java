package dev.usher.gateway.data.pipeline;

import dev.usher.gateway.core.config.ListenerSettings;
import dev.usher.gateway.core.exchange.AccessLogEntry;
import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.data.acl.AclStage;
import dev.usher.gateway.data.ingress.AcceptedConnectionFilter;
import dev.usher.gateway.data.ingress.ConnectionLimiter;
import dev.usher.gateway.data.observability.ListenerMeters;
import dev.usher.gateway.data.relay.http.ErrorResponse;
import dev.usher.gateway.data.relay.http.Http1DownstreamHandler;
import dev.usher.gateway.data.relay.http.NetworkErrorDetector;
import dev.usher.gateway.data.tls.ClientHandshakeFailure;
import dev.usher.gateway.data.tls.ReloadableCertificates;
import dev.usher.gateway.data.tls.UnencryptedAlertReader;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.handler.ssl.SniCompletionEvent;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import org.jspecify.annotations.Nullable;

/// Serves the connections of an HTTP listener: checks the allow-list, then installs the TLS and HTTP
/// handlers. *Thread-safe.*
final class AcceptedHttpConnectionHandler extends ChannelInitializer<Channel>
        implements AcceptedConnectionFilter.ConnectionCheck {

    private final ListenerSettings settings;
    private final @Nullable ReloadableCertificates certificates;
    private final DataPlane dataPlane;
    private final DataPlaneDependencies shared;
    private final ListenerMeters meters;
    private final ConnectionLimiter limiter;

    /// @param certificates null for a listener without TLS
    AcceptedHttpConnectionHandler(
            ListenerSettings settings,
            @Nullable ReloadableCertificates certificates,
            DataPlane dataPlane,
            DataPlaneDependencies shared) {
        this.settings = settings;
        this.certificates = certificates;
        this.dataPlane = dataPlane;
        this.shared = shared;
        this.meters = shared.meters().listener(settings.name());
        this.limiter = new ConnectionLimiter(settings.limits());
    }

    ConnectionLimiter limiter() {
        return limiter;
    }

    @Override
    public @Nullable RejectionCause rejectionCause(IpAddress peer) {
        meters.connectionOpened();
        if (dataPlane.memory().scarce()) {
            return RejectionCause.OVERLOADED;
        }
        var listener = shared.snapshots().current().listener(settings.name());
        return listener == null ? RejectionCause.NOT_READY : AclStage.checkConnection(listener, peer);
    }

    @Override
    public void onRejected(IpAddress peer, RejectionCause cause) {
        meters.connectionClosed();
        recordRejection(peer, cause, false, null);
    }

    @Override
    protected void initChannel(Channel channel) {
        var peer = AcceptedConnectionFilter.peer(channel);
        if (certificates != null) {
            var alerts = new UnencryptedAlertReader();
            channel.pipeline()
                    .addLast(alerts)
                    .addLast(certificates.tlsDetectingHandler(
                            settings.timeouts().handshake(), ctx -> rejectPlainHttp(ctx, peer)))
                    .addLast(new HandshakeResultHandler(peer, alerts));
        }
        var state = dataPlane.stateOf(channel.eventLoop());
        var requestPipeline = new HttpRequestPipeline(this, settings, state, dataPlane, shared, meters, peer);
        channel.pipeline().addLast(new Http1DownstreamHandler(state.httpState, requestPipeline, settings, peer));
    }

    /// Rejects plain HTTP on a TLS port, with a plain HTTP response, as that is all the client understands.
    private void rejectPlainHttp(ChannelHandlerContext ctx, IpAddress peer) {
        recordRejection(peer, RejectionCause.PLAIN_HTTP_ON_TLS, true, null);
        ctx.writeAndFlush(ErrorResponse.plainHttpOnTls(ctx.alloc())).addListener(ChannelFutureListener.CLOSE);
    }

    /// Counts and logs a connection that the gateway closed, except during a request.
    ///
    /// @param detail explains the cause to people; null if there is nothing to add
    void recordRejection(IpAddress peer, RejectionCause cause, boolean usesTls, @Nullable String detail) {
        meters.rejected(cause);
        shared.accessLog()
                .write(new AccessLogEntry(
                        shared.ticker().epochMillis(),
                        settings.name(),
                        peer,
                        peer,
                        null,
                        null,
                        null,
                        null,
                        null,
                        null,
                        null,
                        usesTls ? "HTTP/1.1 TLS" : "HTTP/1.1",
                        cause == RejectionCause.PLAIN_HTTP_ON_TLS ? ErrorResponse.status(cause) : 0,
                        null,
                        cause,
                        detail,
                        0,
                        0,
                        0,
                        AccessLogEntry.Timings.NONE));
    }

    /// Counts TLS handshakes, and closes connections whose handshake failed.
    private final class HandshakeResultHandler extends ChannelInboundHandlerAdapter {

        private final IpAddress peer;
        private final UnencryptedAlertReader alerts;

        HandshakeResultHandler(IpAddress peer, UnencryptedAlertReader alerts) {
            this.peer = peer;
            this.alerts = alerts;
        }

        @Override
        public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
            switch (event) {
                case SslHandshakeCompletionEvent handshake
                when handshake.isSuccess() -> {
                    meters.handshakeFinished(true);
                    ctx.pipeline().remove(alerts);
                    ctx.pipeline().remove(this);
                    ctx.fireUserEventTriggered(event);
                }
                case SslHandshakeCompletionEvent handshake -> onHandshakeFailed(ctx, handshake.cause());
                // The handshake timed out before the client sent its server name.
                case SniCompletionEvent name when !name.isSuccess() -> onHandshakeFailed(ctx, name.cause());
                default -> ctx.fireUserEventTriggered(event);
            }
        }

        private void onHandshakeFailed(ChannelHandlerContext ctx, Throwable error) {
            meters.handshakeFinished(false);
            // A handshake that failed for lack of memory is not the client's fault.
            var cause = error instanceof OutOfMemoryError
                    ? dataPlane.reportInternalError(error)
                    : RejectionCause.TLS_HANDSHAKE_FAILED;
            recordRejection(peer, cause, true, ClientHandshakeFailure.describe(error, alerts));
            ctx.pipeline().remove(this);
            ctx.close();
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext ctx, Throwable error) {
            if (!NetworkErrorDetector.causedByPeer(error)) {
                onHandshakeFailed(ctx, error);
            }
            ctx.close();
        }
    }
}
