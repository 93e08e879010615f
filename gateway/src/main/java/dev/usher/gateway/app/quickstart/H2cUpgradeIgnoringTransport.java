package dev.usher.gateway.app.quickstart;

import io.netty.channel.Channel;
import io.netty.channel.ChannelFactory;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ServerChannel;
import io.netty.handler.codec.http.HttpRequest;
import io.vertx.core.impl.transports.NioTransport;
import io.vertx.core.transport.Transport;
import org.jspecify.annotations.Nullable;

/// Hides `Upgrade: h2c` from Vert.x, which has one switch for this upgrade and for HTTP/2 with prior knowledge. It
/// would change the protocol before it has the request's body, of which curl then sends no more.
final class H2cUpgradeIgnoringTransport extends NioTransport implements Transport {
@Override
public ChannelFactory<? extends ServerChannel> serverChannelFactory(boolean domainSocket) {
return () -> {
var server = super.serverChannelFactory(domainSocket).newChannel();
server.pipeline().addLast(new UpgradeRemover());
return server;
};
}

@Override
public String name() { return "nio"; }

@Override
public boolean available() { return true; }

@Override
public @Nullable Throwable unavailabilityCause() { return null; }

@Override
public io.vertx.core.spi.transport.Transport implementation() { return this; }

/// Goes from the server to each connection, and with its first bytes behind the place of the HTTP decoder.
private static final class UpgradeRemover extends ChannelInboundHandlerAdapter {
private static final String BEHIND_DECODER = "upgradeRemover";

@Override
public void channelRead(ChannelHandlerContext ctx, Object message) {
if (message instanceof Channel accepted) {
accepted.pipeline().addFirst(new UpgradeRemover());
} else if (!ctx.name().equals(BEHIND_DECODER)) {
ctx.pipeline().addAfter("idle", BEHIND_DECODER, new UpgradeRemover()).remove(this);
} else if (message instanceof HttpRequest request && request.headers().contains("Upgrade", "h2c", true)) {
request.headers().remove("Upgrade");
}
ctx.fireChannelRead(message);
}
}
}
