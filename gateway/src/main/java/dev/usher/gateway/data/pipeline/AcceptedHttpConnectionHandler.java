package dev.usher.gateway.data.pipeline;

import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.data.relay.http.exchange.RequestStages;
import dev.usher.gateway.data.relay.http.message.ErrorResponse;
import dev.usher.gateway.data.relay.tcp.ProxyHeaderDecoder;
import dev.usher.gateway.data.tls.PresentedCertificate;
import dev.usher.gateway.data.tls.UnencryptedAlertReader;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;

/// Installs the PROXY, TLS and HTTP handlers on a connection that an HTTP listener has accepted. *Stateless.*
final class AcceptedHttpConnectionHandler {
    private AcceptedHttpConnectionHandler() {}

    static void start(ListenerContext listener, Channel channel) {
        var peer = ConnectionAdmission.peer(channel);
        if (listener.sendsProxyHeaders(peer)) {
            awaitProxyHeader(listener, channel);
            return;
        }
        if (!listener.setup().settings().http().proxyHeaderSenders().isEmpty()) {
            channel.pipeline().addLast(new ProxyHeaderDecoder(false, _ -> {
                listener.recordRejection(peer, RejectionCause.ACL_DENIED, false, ProxyHeaderDecoder.UNLISTED);
                channel.close();
            }));
        }
        addHandlers(listener, channel, peer);
    }

    /// The connection may be silent for as long as a direct one before its first request.
    private static void awaitProxyHeader(ListenerContext listener, Channel channel) {
        var http = listener.dataPlane.stateOf(channel.eventLoop()).httpState.clients;
        ChannelFutureListener onEarlyClose = _ -> {
            http.addAwaitingProxyHeader(-1);
            listener.meters.connectionClosed();
        };
        http.addAwaitingProxyHeader(1);
        channel.closeFuture().addListener(onEarlyClose);
        ProxyHeaderHandler.start(
                listener, channel, listener.setup().settings().timeouts().header(), addresses -> {
                    channel.closeFuture().removeListener(onEarlyClose);
                    http.addAwaitingProxyHeader(-1);
                    addHandlers(
                            listener, channel, IpAddress.of(addresses.source().getAddress()));
                });
    }

    /// @param client the peer, or the address in its PROXY header
    private static void addHandlers(ListenerContext listener, Channel channel, IpAddress client) {
        var setup = listener.setup();
        var settings = setup.settings();
        var certificates = setup.certificates();
        var clientCertificate = new PresentedCertificate(setup.clientVerifier());
        var state = listener.dataPlane.stateOf(channel.eventLoop());
        var requestPipeline = new HttpRequestPipeline(listener, setup, channel, client, clientCertificate);
        if (certificates != null) {
            var alerts = new UnencryptedAlertReader();
            channel.pipeline()
                    .addLast(new HandshakeLimitHandler(listener, state, (cause, detail) -> {
                        requestPipeline.recordRejection(cause, detail);
                        channel.close();
                    }))
                    .addLast(alerts)
                    .addLast(certificates.tlsDetectingHandler(
                            settings.timeouts().handshake(), ctx -> rejectPlainHttp(requestPipeline, ctx)))
                    .addLast(new HandshakeResultHandler(
                            listener, alerts, clientCertificate, requestPipeline::recordRejection));
        }
        var stages = new RequestStages(requestPipeline, requestPipeline, requestPipeline, requestPipeline);
        channel.pipeline().addLast(state.httpState.newClientHandler(stages, settings, client));
    }

    /// Rejects plain HTTP on a TLS port, with a plain HTTP response, as that is all the client understands.
    private static void rejectPlainHttp(HttpRequestPipeline pipeline, ChannelHandlerContext ctx) {
        pipeline.recordRejection(RejectionCause.PLAIN_HTTP_ON_TLS, null);
        ctx.writeAndFlush(ErrorResponse.plainHttpOnTls(ctx.alloc())).addListener(ChannelFutureListener.CLOSE);
    }
}
