package dev.usher.gateway.data.net;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import io.netty.handler.ssl.SslHandshakeTimeoutException;
import io.netty.util.ReferenceCountUtil;
import io.netty.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Detects plain HTTP on a TLS port by the first byte: an HTTP method starts with a capital letter (65 to
/// 90), a TLS record with 20 to 24. No bytes are copied or delayed. *Confined to one event loop.*
final class PlainHttpDetector extends ChannelInboundHandlerAdapter {

    private final ReloadableCertificates certificates;
    private final long timeoutMillis;
    private final Consumer<ChannelHandlerContext> onPlainHttp;
    private @Nullable ScheduledFuture<?> timeout;
    private boolean plainHttpDetected;

    PlainHttpDetector(
            ReloadableCertificates certificates, long timeoutMillis, Consumer<ChannelHandlerContext> onPlainHttp) {
        this.certificates = certificates;
        this.timeoutMillis = timeoutMillis;
        this.onPlainHttp = onPlainHttp;
    }

    @Override
    public void handlerAdded(ChannelHandlerContext ctx) {
        timeout = ctx.executor().schedule(() -> onTimeout(ctx), timeoutMillis, TimeUnit.MILLISECONDS);
    }

    @Override
    public void handlerRemoved(ChannelHandlerContext ctx) {
        cancelTimeout();
    }

    private void cancelTimeout() {
        if (timeout != null) {
            timeout.cancel(false);
        }
    }

    private void onTimeout(ChannelHandlerContext ctx) {
        var cause = new SslHandshakeTimeoutException("no data received for " + timeoutMillis + " ms");
        ctx.fireUserEventTriggered(new SslHandshakeCompletionEvent(cause));
        ctx.close();
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) {
        if (plainHttpDetected) {
            ReferenceCountUtil.release(message);
        } else if (message instanceof ByteBuf bytes && bytes.isReadable() && startsWithHttpMethod(bytes)) {
            plainHttpDetected = true;
            bytes.release();
            cancelTimeout();
            onPlainHttp.accept(ctx);
        } else {
            ctx.pipeline().addAfter(ctx.name(), null, certificates.tlsHandler(ctx.alloc(), timeoutMillis));
            ctx.fireChannelRead(message);
            ctx.pipeline().remove(this);
        }
    }

    private static boolean startsWithHttpMethod(ByteBuf bytes) {
        byte first = bytes.getByte(bytes.readerIndex());
        return 'A' <= first && first <= 'Z';
    }
}
