package dev.usher.gateway.data.pipeline;

import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.data.listener.AdmittedConnection;
import dev.usher.gateway.data.loop.ProcessCondition;
import dev.usher.gateway.data.observability.ListenerMeters;
import dev.usher.gateway.data.relay.socket.NetworkErrorDetector;
import dev.usher.gateway.data.tls.ClientHandshakeFailure;
import dev.usher.gateway.data.tls.PresentedCertificate;
import dev.usher.gateway.data.tls.UnencryptedAlertReader;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.ssl.SniCompletionEvent;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import java.util.function.BiConsumer;

/// Counts the TLS handshake of a client's connection, and closes the connection if it failed. *Confined to one event
/// loop.*
final class HandshakeResultHandler extends ChannelInboundHandlerAdapter {
    private final ListenerMeters meters;
    private final ProcessCondition condition;
    private final UnencryptedAlertReader alerts;
    private final PresentedCertificate certificate;
    private final BiConsumer<RejectionCause, String> onFailure;

    /// @param alerts the handler before that of TLS
    /// @param onFailure gets the cause and an explanation
    HandshakeResultHandler(
            AdmittedConnection connection,
            ProcessCondition condition,
            UnencryptedAlertReader alerts,
            BiConsumer<RejectionCause, String> onFailure) {
        this.meters = connection.listener().meters;
        this.condition = condition;
        this.alerts = alerts;
        this.certificate = connection.certificate();
        this.onFailure = onFailure;
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
        switch (event) {
            case SslHandshakeCompletionEvent handshake
            when handshake.isSuccess() -> {
                meters.handshakeFinished(true);
                certificate.onHandshake(
                        ctx.pipeline().get(SslHandler.class).engine().getSession());
                ctx.pipeline().remove(HandshakeLimitHandler.class);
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
                ? condition.reportInternalError(error)
                : RejectionCause.TLS_HANDSHAKE_FAILED;
        onFailure.accept(cause, ClientHandshakeFailure.describe(error, alerts));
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
