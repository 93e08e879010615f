package dev.usher.gateway.data.relay.syslog;

import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.data.delivery.tcp.StreamSocket;
import dev.usher.gateway.data.relay.socket.ConnectFailure;
import dev.usher.gateway.data.relay.socket.NamedHostConnections;
import dev.usher.gateway.data.relay.socket.NetworkErrorDetector;
import dev.usher.gateway.data.relay.socket.SilentConnectionException;
import dev.usher.gateway.data.relay.socket.SocketErrorText;
import dev.usher.gateway.data.relay.tcp.TcpPeer;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelOption;
import io.netty.channel.epoll.EpollChannelOption;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// The [StreamSocket] of a Netty channel. *Confined to one event loop.*
public final class SyslogSocket implements StreamSocket, TcpPeer.Listener {
    /// The socket's `TCP_NOTSENT_LOWAT`. With it the kernel takes little more than it can send, so that a slow
    /// Director's progress can be seen.
    private static final long UNSENT_BYTES_MAX = 128 << 10;

    /// The send buffer that [#urge] asks for, which is what Linux grants by default. Linux doubles it, so that it
    /// holds the unsent bytes and all that waits for the kernel.
    private static final int SEND_BUFFER_BYTES = 208 << 10;

    /// How many bytes a Director may send beyond twice what it got before the connection is reset. Syslog has no
    /// responses, but a greeting and an echo are tolerated.
    private static final long GREETING_BYTES_MAX = 64 << 10;

    private final TcpPeer peer = new TcpPeer(this);
    private final StreamSocket.Listener listener;
    private final Dialer dialer;
    private final Function<Throwable, RejectionCause> onInternalError;
    private State state = State.CONNECTING;
    private long writtenBytes;
    private long readBytes;

    /// The value of `writtenBytes` at `markNanos`, while the kernel has not taken all of those bytes; otherwise 0.
    private long markBytes;

    private long markNanos;

    private enum State {
        CONNECTING,
        OPEN,
        CLOSED,
        RESET
    }

    /// Opens the channel.
    public interface Dialer {
        /// Opens a connection whose last handler is `peer`.
        ///
        /// @param done gets null once `peer` can be used, or else the reason why the connection failed
        void connect(TcpPeer peer, Consumer<@Nullable ConnectFailure> done);
    }

    public SyslogSocket(
            StreamSocket.Listener listener, Dialer dialer, Function<Throwable, RejectionCause> onInternalError) {
        this.listener = listener;
        this.dialer = dialer;
        this.onInternalError = onInternalError;
    }

    @Override
    public void open() {
        dialer.connect(peer, failure -> {
            if (state == State.CLOSED) {
                peer.close();
            } else if (state == State.RESET) {
                peer.reset();
            } else if (failure != null) {
                listener.onConnectFailed(failure.cause(), failure.reason());
            } else {
                state = State.OPEN;
                peer.channel().config().setOption(EpollChannelOption.TCP_NOTSENT_LOWAT, UNSENT_BYTES_MAX);
                listener.onConnected();
                // This sends the PROXY header, which would otherwise wait if no message was written.
                peer.flush();
            }
        });
    }

    @Override
    public boolean hasOutdatedAddress() {
        return NamedHostConnections.isOutdated(peer.channel());
    }

    @Override
    public boolean isWritable() {
        return peer.isWritable();
    }

    @Override
    public void write(ByteBuf data) {
        writtenBytes += data.readableBytes();
        peer.write(data);
    }

    @Override
    public void flush() {
        peer.flush();
    }

    @Override
    public long unsentNanos(long nowNanos) {
        long pendingBytes = peer.pendingBytes();
        if (markBytes == 0 || pendingBytes <= writtenBytes - markBytes) {
            markBytes = pendingBytes == 0 ? 0 : writtenBytes;
            markNanos = nowNanos;
        }
        return nowNanos - markNanos;
    }

    @Override
    public void urge() {
        if (peer.pendingBytes() == 0) {
            return;
        }
        var config = peer.channel().config();
        if (config.getOption(ChannelOption.SO_SNDBUF) < 2 * SEND_BUFFER_BYTES) {
            config.setOption(ChannelOption.SO_SNDBUF, SEND_BUFFER_BYTES);
        }
        config.setOption(EpollChannelOption.TCP_NOTSENT_LOWAT, (long) Integer.MAX_VALUE);
    }

    @Override
    public void endOutput(Runnable then) {
        peer.flush();
        peer.endOutput(then);
    }

    @Override
    public StreamSocket.Delivery delivery() {
        return peer.delivery();
    }

    @Override
    public void close() {
        state = State.CLOSED;
        peer.close();
    }

    @Override
    public void reset() {
        state = State.RESET;
        peer.reset();
    }

    @Override
    public void onData(ByteBuf data) {
        readBytes += data.readableBytes();
        data.release();
        if (readBytes > GREETING_BYTES_MAX + 2 * writtenBytes) {
            reset();
            listener.onBroken(
                    RejectionCause.DIRECTOR_CONNECT_FAILED, "it sent much data, which a syslog server does not");
        }
    }

    @Override
    public void onWritable() {
        listener.onWritable();
    }

    @Override
    public void onInputEnd() {
        if (state == State.CONNECTING) {
            // Without this close, the TLS handshake would wait for its timeout.
            peer.channel().close();
        } else {
            listener.onInputEnd();
        }
    }

    /// Reports the broken connection to the listener. A Director's failure during the connect is left out, because
    /// the result of the connect reports it.
    @Override
    public void onBroken(Throwable error) {
        if (!NetworkErrorDetector.causedByPeer(error)) {
            listener.onBroken(onInternalError.apply(error), "an error of the gateway");
        } else if (state == State.OPEN) {
            // Some Directors confirm messages by a reset, so the gateway's own reset must not pass for theirs.
            var cause = error instanceof SilentConnectionException
                    ? RejectionCause.DIRECTOR_TIMEOUT
                    : RejectionCause.DIRECTOR_RESET;
            listener.onBroken(cause, SocketErrorText.of(error));
        }
    }
}
