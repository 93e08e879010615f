package dev.usher.gateway.data.relay.socket;

import dev.usher.foundation.address.HostLookup;
import dev.usher.foundation.probe.TlsFailureDescriber;
import dev.usher.gateway.core.exchange.RejectionCause;
import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.ConnectTimeoutException;
import io.netty.channel.EventLoop;
import io.netty.channel.epoll.EpollChannelOption;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslHandshakeTimeoutException;
import io.netty.util.concurrent.Future;
import io.netty.util.concurrent.Promise;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.channels.ClosedChannelException;
import java.time.Duration;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// One port of one Director: opens connections to it, with TLS if its service has it. *Confined to one event loop.*
public final class UpstreamEndpoint {

    public static final String HTTP1 = "http/1.1";
    public static final String HTTP2 = "h2";

    /// The protocol name for connections that negotiate nothing by ALPN.
    public static final String NO_PROTOCOL = "";

    private final Bootstrap bootstrap;
    private final HostLookup host;
    private final int port;
    private final NamedHostConnections connections;
    private final @Nullable TlsHandlerFactory tls;
    private ConnectionWatchdog.@Nullable Target watchdog;

    /// Creates the TLS handler of a new connection, which verifies the Director.
    public interface TlsHandlerFactory {

        /// Creates the TLS handler of one connection.
        ///
        /// @param protocol what is negotiated by ALPN: `http/1.1`, `h2` or [#NO_PROTOCOL]
        SslHandler create(ByteBufAllocator allocator, String protocol);
    }

    /// Creates the endpoint, without opening a connection.
    ///
    /// @param bootstrap supplies the event loop and the channel type
    /// @param tls creates the TLS handlers; null for plain connections
    public UpstreamEndpoint(Bootstrap bootstrap, HostLookup host, int port, @Nullable TlsHandlerFactory tls) {
        this.bootstrap = bootstrap;
        this.host = host;
        this.port = port;
        this.connections = new NamedHostConnections(host);
        this.tls = tls;
    }

    /// Sets the socket options of all connections to Directors.
    public static Bootstrap withSocketOptions(Bootstrap bootstrap) {
        // A failed write must not close the channel: an earlier response may still be unread.
        return bootstrap
                .option(ChannelOption.TCP_NODELAY, true)
                .option(ChannelOption.SO_KEEPALIVE, true)
                .option(ChannelOption.AUTO_CLOSE, false);
    }

    /// Has `target` watch the connections that are opened from now on.
    public void setWatchdog(ConnectionWatchdog.Target target) {
        watchdog = target;
    }

    public EventLoop eventLoop() {
        return (EventLoop) bootstrap.config().group();
    }

    /// Whether connections use TLS.
    public boolean encrypted() {
        return tls != null;
    }

    /// Marks the connections that lead to an earlier address of the Director as outdated, and returns whether
    /// this call has marked any.
    public boolean markOutdatedConnections() {
        return connections.markOutdated();
    }

    /// Opens a connection.
    ///
    /// @param protocol [#HTTP1] or [#HTTP2]
    /// @param timeout the time limit for the connect, and again for the TLS handshake
    /// @param done gets null once the connection can be used, or else the reason why it failed
    public void open(
            ChannelHandler handler, String protocol, Duration timeout, Consumer<@Nullable ConnectFailure> done) {
        var options = newOptions().handler(tls == null ? handler : initializer(handler, protocol, new byte[0]));
        connect(options, timeout, protocol, done);
    }

    /// Opens a connection for relayed bytes, whose two directions end independently.
    ///
    /// @param preface the bytes that are written first, outside TLS
    /// @param foreignSource an address of another host to connect from; null for the gateway's own
    public void openForRelay(
            ChannelHandler handler,
            byte[] preface,
            @Nullable InetAddress foreignSource,
            Duration timeout,
            Consumer<@Nullable ConnectFailure> done) {
        var options = newOptions()
                .option(ChannelOption.ALLOW_HALF_CLOSURE, true)
                .handler(initializer(handler, NO_PROTOCOL, preface));
        if (foreignSource != null) {
            options.option(EpollChannelOption.IP_TRANSPARENT, true).localAddress(foreignSource, 0);
        }
        connect(options, timeout, NO_PROTOCOL, done);
    }

    /// Connects in a later task of the event loop, and passes the result to `done`. A socket that is opened during
    /// an event could get the descriptor of one that was just closed, and that socket's next event.
    private void connect(
            Bootstrap options, Duration timeout, String protocol, Consumer<@Nullable ConnectFailure> done) {
        if (host instanceof HostLookup.Literal(var addresses)) {
            eventLoop().execute(() -> {
                var address = new InetSocketAddress(addresses.getFirst(), port);
                var connected = new ConnectTimers(eventLoop()).connect(options, address, timeout);
                connected.addListener(_ -> onConnected(connected, protocol, timeout, done));
            });
            return;
        }
        Promise<Channel> connected = eventLoop().newPromise();
        connected.addListener(_ -> {
            if (connected.isSuccess()) {
                // Netty completes a connect before it fires channelActive, so the handlers miss no event.
                connected.getNow().pipeline().addLast(options.config().handler());
                connections.add(connected.getNow());
            }
            onConnected(connected, protocol, timeout, done);
        });
        new NamedHostDialer(options, host, port, timeout).connect(connected);
    }

    /// Returns a copy of the bootstrap without Netty's connect timeout, which [ConnectTimers] replaces.
    private Bootstrap newOptions() {
        return bootstrap.clone().option(ChannelOption.CONNECT_TIMEOUT_MILLIS, 0);
    }

    private ChannelHandler initializer(ChannelHandler handler, String protocol, byte[] preface) {
        return new ChannelInitializer<>() {
            @Override
            protected void initChannel(Channel channel) {
                if (preface.length > 0) {
                    // The preface leaves with the first flush, once the connection is open.
                    channel.write(Unpooled.wrappedBuffer(preface));
                }
                if (tls != null) {
                    var tlsHandler = tls.create(channel.alloc(), protocol);
                    tlsHandler.setHandshakeTimeoutMillis(0);
                    channel.pipeline().addLast(tlsHandler);
                }
                channel.pipeline().addLast(handler);
            }
        };
    }

    private void onConnected(
            Future<Channel> connected, String protocol, Duration timeout, Consumer<@Nullable ConnectFailure> done) {
        if (connected.isSuccess()) {
            if (watchdog != null) {
                watchdog.watch(connected.getNow(), protocol.equals(HTTP2));
            }
            awaitHandshake(connected.getNow(), protocol, timeout, done);
        } else {
            done.accept(connectFailure(connected.cause()));
        }
    }

    private static ConnectFailure connectFailure(Throwable cause) {
        return new ConnectFailure(
                causedByGateway(cause) ? RejectionCause.OVERLOADED : RejectionCause.DIRECTOR_CONNECT_FAILED,
                SocketErrorText.of(cause),
                cause instanceof ConnectTimeoutException);
    }

    private static void awaitHandshake(
            Channel channel, String protocol, Duration timeout, Consumer<@Nullable ConnectFailure> done) {
        var tls = channel.pipeline().get(SslHandler.class);
        if (tls == null) {
            done.accept(null);
        } else {
            var limited = new ConnectTimers(channel.eventLoop())
                    .limit(
                            channel,
                            tls.handshakeFuture(),
                            timeout,
                            () -> new SslHandshakeTimeoutException(
                                    "handshake timed out after " + timeout.toMillis() + "ms"));
            limited.addListener(handshake -> {
                var failure = handshakeFailure(tls, handshake.cause(), protocol);
                if (failure != null) {
                    channel.close();
                }
                done.accept(failure);
            });
        }
    }

    /// Returns why the connection is unusable after its TLS handshake; null if the handshake succeeded and the
    /// protocol is as requested.
    private static @Nullable ConnectFailure handshakeFailure(
            SslHandler tls, @Nullable Throwable cause, String protocol) {
        if (cause != null) {
            var description = TlsFailureDescriber.describe(cause, protocol);
            return TlsFailureDescriber.isProtocolRefusal(cause)
                    ? new ConnectFailure(RejectionCause.DIRECTOR_WITHOUT_HTTP2, description)
                    : new ConnectFailure(
                            RejectionCause.DIRECTOR_TLS_FAILED,
                            description,
                            cause instanceof SslHandshakeTimeoutException);
        }
        if (protocol.equals(HTTP2) && !HTTP2.equals(tls.applicationProtocol())) {
            return new ConnectFailure(
                    RejectionCause.DIRECTOR_WITHOUT_HTTP2, "TLS: server does not agree to h2 by ALPN");
        }
        return null;
    }

    /// Whether a failed connect is not the Director's fault: the gateway has run out of file descriptors, ports
    /// or memory, cannot resolve the host name, has closed the channel itself, or has met an error that is no
    /// `IOException`.
    private static boolean causedByGateway(Throwable cause) {
        if (!(cause instanceof IOException) || cause instanceof ClosedChannelException) {
            return true;
        }
        for (var error = cause; error != null; error = error.getCause()) {
            var message = String.valueOf(error.getMessage());
            if (error instanceof BindException
                    || error instanceof UnknownHostException
                    || message.contains("Too many open files")
                    || message.contains("Cannot assign requested")) {
                return true;
            }
        }
        return false;
    }
}
