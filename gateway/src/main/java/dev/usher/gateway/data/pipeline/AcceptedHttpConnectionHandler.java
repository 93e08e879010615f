package dev.usher.gateway.data.pipeline;

import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.data.ingress.AcceptedConnectionFilter;
import dev.usher.gateway.data.relay.http.ErrorResponse;
import dev.usher.gateway.data.relay.http.Http1DownstreamHandler;
import dev.usher.gateway.data.tls.ReloadableCertificates;
import dev.usher.gateway.data.tls.UnencryptedAlertReader;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import org.jspecify.annotations.Nullable;

/// Installs the TLS and HTTP handlers on the connections that an HTTP listener has accepted. *Thread-safe.*
final class AcceptedHttpConnectionHandler extends ChannelInitializer<Channel> {
    private final ListenerContext listener;
    private final @Nullable ReloadableCertificates certificates;

    /// @param certificates null for a listener without TLS
    AcceptedHttpConnectionHandler(ListenerContext listener, @Nullable ReloadableCertificates certificates) {
        this.listener = listener;
        this.certificates = certificates;
    }

    @Override
    protected void initChannel(Channel channel) {
        var settings = listener.settings;
        var peer = AcceptedConnectionFilter.peer(channel);
        if (certificates != null) {
            var alerts = new UnencryptedAlertReader();
            channel.pipeline()
                    .addLast(alerts)
                    .addLast(certificates.tlsDetectingHandler(
                            settings.timeouts().handshake(), ctx -> rejectPlainHttp(ctx, peer)))
                    .addLast(new HandshakeResultHandler(
                            listener, alerts, (cause, detail) -> listener.recordRejection(peer, cause, true, detail)));
        }
        var state = listener.dataPlane.stateOf(channel.eventLoop());
        var requestPipeline = new HttpRequestPipeline(
                listener, settings, state, listener.dataPlane, listener.shared, listener.meters, peer);
        channel.pipeline().addLast(new Http1DownstreamHandler(state.httpState, requestPipeline, settings, peer));
    }

    /// Rejects plain HTTP on a TLS port, with a plain HTTP response, as that is all the client understands.
    private void rejectPlainHttp(ChannelHandlerContext ctx, IpAddress peer) {
        listener.recordRejection(peer, RejectionCause.PLAIN_HTTP_ON_TLS, true, null);
        ctx.writeAndFlush(ErrorResponse.plainHttpOnTls(ctx.alloc())).addListener(ChannelFutureListener.CLOSE);
    }
}
