package dev.usher.gateway.data.pipeline;

import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.data.listener.ListenerContext;
import dev.usher.gateway.data.loop.EventLoopState;
import dev.usher.gateway.data.relay.http.message.UnfinishedInputBudget;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import java.util.function.BiConsumer;

/// Limits what TLS handshakes may cost. One counts against the listener's rate when its first bytes arrive, before any
/// of its work is done, so connections that send nothing do not use the rate up. Its bytes count against the event
/// loop's budget until it is complete. *Confined to one event loop.*
final class HandshakeLimitHandler extends ChannelInboundHandlerAdapter {
    private final ListenerContext listener;
    private final UnfinishedInputBudget.Share share;
    private final BiConsumer<RejectionCause, String> onRefused;
    private int receivedBytes;
    private boolean refused;

    /// @param onRefused gets the cause and an explanation, and must close the connection
    HandshakeLimitHandler(
            ListenerContext listener, EventLoopState state, BiConsumer<RejectionCause, String> onRefused) {
        this.listener = listener;
        this.share = state.http.loop.unfinishedInput.new Share();
        this.onRefused = onRefused;
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) {
        var bytes = (ByteBuf) message;
        if (receivedBytes == 0 && !refused) {
            var limit = listener.rates().countHandshake(listener.ticker.nanos());
            if (limit != null) {
                refuse(ctx, RejectionCause.RATE_LIMITED, limit);
            }
        }
        if (refused) {
            bytes.release();
            return;
        }
        receivedBytes += bytes.readableBytes();
        ctx.fireChannelRead(bytes);
        if (!ctx.isRemoved() && !share.tryResize(receivedBytes)) {
            refuse(ctx, RejectionCause.OVERLOADED, UnfinishedInputBudget.EXHAUSTED);
        }
    }

    private void refuse(ChannelHandlerContext ctx, RejectionCause cause, String detail) {
        refused = true;
        // It would report the close again, as a failed handshake. If it is gone, the connection has its result.
        var result = ctx.pipeline().get(HandshakeResultHandler.class);
        if (result != null) {
            ctx.pipeline().remove(result);
            onRefused.accept(cause, detail);
        }
    }

    @Override
    public void handlerRemoved(ChannelHandlerContext ctx) {
        share.release();
    }
}
