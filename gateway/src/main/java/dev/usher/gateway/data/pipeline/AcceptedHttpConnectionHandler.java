package dev.usher.gateway.data.pipeline;

import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.data.relay.http.ErrorResponse;
import dev.usher.gateway.data.relay.http.Http1DownstreamHandler;
import dev.usher.gateway.data.tls.PresentedCertificate;
import dev.usher.gateway.data.tls.UnencryptedAlertReader;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;

/// Installs the TLS and HTTP handlers on a connection that an HTTP listener has accepted. *Stateless.*
final class AcceptedHttpConnectionHandler {
    private AcceptedHttpConnectionHandler() {}

    static void start(ListenerContext listener, Channel channel) {
        var setup = listener.setup();
        var settings = setup.settings();
        var certificates = setup.certificates();
        var peer = ConnectionAdmission.peer(channel);
        var clientCertificate = new PresentedCertificate(setup.clientVerifier());
        var state = listener.dataPlane.stateOf(channel.eventLoop());
        if (certificates != null) {
            var alerts = new UnencryptedAlertReader();
            channel.pipeline()
                    .addLast(new HandshakeLimitHandler(listener, state, (cause, detail) -> {
                        listener.recordRejection(peer, cause, true, detail);
                        channel.close();
                    }))
                    .addLast(alerts)
                    .addLast(certificates.tlsDetectingHandler(
                            settings.timeouts().handshake(), ctx -> rejectPlainHttp(listener, ctx, peer)))
                    .addLast(new HandshakeResultHandler(
                            listener,
                            alerts,
                            clientCertificate,
                            (cause, detail) -> listener.recordRejection(peer, cause, true, detail)));
        }
        var requestPipeline = new HttpRequestPipeline(listener, setup, state, peer, clientCertificate);
        channel.pipeline().addLast(new Http1DownstreamHandler(state.httpState, requestPipeline, settings, peer));
    }

    /// Rejects plain HTTP on a TLS port, with a plain HTTP response, as that is all the client understands.
    private static void rejectPlainHttp(ListenerContext listener, ChannelHandlerContext ctx, IpAddress peer) {
        listener.recordRejection(peer, RejectionCause.PLAIN_HTTP_ON_TLS, true, null);
        ctx.writeAndFlush(ErrorResponse.plainHttpOnTls(ctx.alloc())).addListener(ChannelFutureListener.CLOSE);
    }
}
