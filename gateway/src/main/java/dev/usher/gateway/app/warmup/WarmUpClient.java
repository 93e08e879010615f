package dev.usher.gateway.app.warmup;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import java.io.IOException;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/// One connection of the warm-up: sends each request after the response to the one before, and then closes.
/// *Confined to one event loop.*
final class WarmUpClient extends SimpleChannelInboundHandler<ByteBuf> {

    final CompletableFuture<Void> done = new CompletableFuture<>();

    private final Iterator<byte[]> requests;
    private final boolean awaitsResponses;

    WarmUpClient(List<byte[]> requests, boolean awaitsResponses) {
        this.requests = requests.iterator();
        this.awaitsResponses = awaitsResponses;
    }

    @Override
    public void channelActive(ChannelHandlerContext ctx) {
        sendNext(ctx);
    }

    @Override
    protected void channelRead0(ChannelHandlerContext ctx, ByteBuf bytes) {
        if (bytes.toString(ISO_8859_1).contains(WarmUpMessages.RESPONSE_BODY)) {
            sendNext(ctx);
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext ctx) {
        if (!done.isDone()) {
            done.completeExceptionally(new IOException("a connection was closed early"));
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
        done.completeExceptionally(cause);
    }

    private void sendNext(ChannelHandlerContext ctx) {
        if (!requests.hasNext()) {
            done.complete(null);
            ctx.close();
            return;
        }
        var request = requests.next();
        var written = ctx.writeAndFlush(ctx.alloc().ioBuffer(request.length).writeBytes(request));
        if (!awaitsResponses) {
            // Lets the relay read in between.
            written.addListener(_ -> ctx.executor().schedule(() -> sendNext(ctx), 1, TimeUnit.NANOSECONDS));
        }
    }
}
