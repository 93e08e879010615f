package dev.usher.gateway.data.relay.tcp;

import dev.usher.gateway.data.delivery.tcp.StreamSocket;
import dev.usher.gateway.data.relay.socket.ChannelReading;
import dev.usher.gateway.data.relay.socket.OutputShutdown;
import dev.usher.gateway.data.relay.socket.ReadBatching;
import dev.usher.gateway.data.relay.socket.SocketSplicer;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.channel.unix.IntegerUnixChannelOption;
import io.netty.handler.ssl.SslCloseCompletionEvent;
import java.io.IOException;
import java.util.Objects;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/// One end of a relayed TCP connection, with or without TLS: the last handler of its channel. It turns Netty's events
/// into the few that a relay needs, and reports each end once. *Confined to one event loop.*
public final class TcpPeer extends ChannelInboundHandlerAdapter implements SocketSplicer.End {
    /// `SO_ERROR` of Linux.
    private static final ChannelOption<Integer> PENDING_ERROR = new IntegerUnixChannelOption("SO_ERROR", 1, 4);

    /// The state of a Linux socket whose connection is over.
    private static final int TCP_CLOSE = 7;

    private final ReadBatching.History reads = new ReadBatching.History();
    private Listener listener;
    private @Nullable Connected connected;
    private boolean inputEnded;

    private boolean outputEnding;
    private boolean closed;
    private boolean readingWanted = true;
    private boolean throttled;
    private boolean abandoned;
    private @Nullable Throwable keptError;

    /// Receives the events of one peer.
    public interface Listener {
        /// Called before [#onData], [#onInputEnd] and [#onBroken].
        default void beforeEvent() {}

        /// Receives bytes that the peer has sent. The listener must release `data`.
        void onData(ByteBuf data);

        /// Reports that `bytes` bytes were read but discarded, because the connection or its input had
        /// already ended.
        default void onDataAfterClose(int bytes) {}

        /// Called when everything from the current read of the socket has been passed to [#onData].
        default void onReadComplete() {}

        /// Called when the peer has half-closed the connection, or closed it in order.
        void onInputEnd();

        /// Called when waiting bytes have been written, so that the connection is writable again.
        default void onWritable() {}

        /// Called when the connection has broken and is closed. It is not called after [TcpPeer#close] or
        /// [TcpPeer#reset].
        void onBroken(Throwable error);
    }

    private record Connected(Channel channel, ChannelReading reading, OutputShutdown output) {}

    public TcpPeer(Listener listener) {
        this.listener = listener;
    }

    /// Sends all further events to `next`.
    public void handOverTo(Listener next) {
        listener = next;
    }

    @Override
    public Channel channel() {
        return connected().channel;
    }

    /// Writes `data` with the next [#flush], and releases it. A failure is reported as [Listener#onBroken].
    @Override
    public void write(ByteBuf data) {
        if (closed || outputEnding) {
            data.release();
        } else {
            channel().write(data, channel().voidPromise());
        }
    }

    @Override
    public void flush() {
        channel().flush();
    }

    /// Whether so little waits to be written that more may follow.
    public boolean isWritable() {
        return !closed && channel().isWritable();
    }

    /// The bytes that wait to be written.
    @Override
    public long pendingBytes() {
        var pending = connected == null ? null : channel().unsafe().outboundBuffer();
        return pending == null ? 0 : pending.totalPendingWriteBytes();
    }

    public void setReading(boolean enabled) {
        readingWanted = enabled;
        if (!closed) {
            connected().reading.set(enabled && !throttled);
        }
    }

    /// Pauses reading for a rate limit, whatever [#setReading] says, or ends that pause. A connection whose output
    /// is ending is not paused, so that it is read to its end.
    public void setThrottled(boolean wanted) {
        boolean next = wanted && !outputEnding;
        if (next != throttled) {
            throttled = next;
            setReading(readingWanted);
        }
    }

    public boolean isThrottled() {
        return throttled;
    }

    public boolean isPaused() {
        return connected().reading.paused();
    }

    /// Half-closes the connection after all that was written, and then calls `then`.
    public void endOutput(Runnable then) {
        if (!closed) {
            outputEnding = true;
            connected().output.start(then);
        }
    }

    /// Half-closes the connection without TLS's close_notify; nothing may be written afterwards. A sender that never
    /// reads, as rsyslog, only peeks at its socket for the end, and would find that record in front of it.
    public void endTcpOutput() {
        if (!closed) {
            connected().output.startWithoutCloseNotify();
        }
    }

    /// Whether both directions have ended in order, or the connection is closed.
    public boolean isFinished() {
        return closed || inputEnded && connected().output.complete();
    }

    public StreamSocket.Delivery delivery() {
        if (closed || !(channel() instanceof EpollSocketChannel socket)) {
            return closed ? StreamSocket.Delivery.REJECTED : StreamSocket.Delivery.ACKNOWLEDGED;
        }
        if (socket.tcpInfo().state() != TCP_CLOSE) {
            return StreamSocket.Delivery.PENDING;
        }
        boolean intact = connected().output.complete() && socket.config().getOption(PENDING_ERROR) == 0;
        return intact ? StreamSocket.Delivery.ACKNOWLEDGED : StreamSocket.Delivery.REJECTED;
    }

    /// Whether the kernel is repeating packets that the peer has not acknowledged; always false without epoll.
    public boolean isRetransmitting() {
        return !closed
                && channel() instanceof EpollSocketChannel socket
                && socket.isOpen()
                && socket.tcpInfo().retransmits() > 0;
    }

    /// Whether the gateway itself has closed or reset the connection.
    public boolean isAbandoned() {
        return abandoned;
    }

    public void close() {
        keptError = null;
        abandoned |= !closed;
        closed = true;
        if (connected != null) {
            channel().close();
        }
    }

    /// Closes the connection so that the peer sees an error. What the kernel has not sent yet is discarded.
    public void reset() {
        keptError = null;
        abandoned |= !closed;
        closed = true;
        if (connected != null && channel().isOpen()) {
            connected.output.reset();
        }
    }

    /// Resets the connection. If its output has already ended in order, it closes the connection instead, so that
    /// the kernel still delivers that output.
    public void cut() {
        if (connected != null && connected.output.complete()) {
            close();
        } else {
            reset();
        }
    }

    @Override
    public void handlerAdded(ChannelHandlerContext ctx) {
        var channel = ctx.channel();
        connected = new Connected(channel, new ChannelReading(channel), new OutputShutdown(channel));
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) {
        deliver((ByteBuf) message);
    }

    /// Keeps the error that broke the connection, which [#replay] reports to the next listener unless the
    /// connection is closed before that.
    public void keepError(Throwable error) {
        keptError = error;
    }

    /// Passes the bytes that an earlier listener has `kept` to the current listener, followed by the end of the
    /// input and the kept error, if those have occurred.
    public void replay(Queue<ByteBuf> kept) {
        var error = keptError;
        closed &= error == null;
        boolean ended = inputEnded;
        boolean any = !kept.isEmpty();
        inputEnded = false;
        while (!kept.isEmpty()) {
            deliver(kept.remove());
        }
        if (any && !closed) {
            listener.onReadComplete();
        }
        if (ended) {
            onInputEnd();
        }
        if (error != null) {
            fail(error);
        }
    }

    /// Passes `data` to the listener as if it had just been read.
    public void deliver(ByteBuf data) {
        if (closed || inputEnded || !data.isReadable()) {
            listener.onDataAfterClose(data.readableBytes());
            data.release();
        } else {
            listener.beforeEvent();
            listener.onData(data);
        }
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext ctx) {
        ReadBatching.ofThisThread().onRead(reads);
        if (!closed && !inputEnded) {
            listener.onReadComplete();
        }
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext ctx) {
        if (isWritable()) {
            listener.onWritable();
        }
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
        if (event instanceof ChannelInputShutdownEvent) {
            connected().reading.onInputClosed();
            onInputEnd();
        } else if (event instanceof SslCloseCompletionEvent notified && notified.isSuccess() && !outputEnding) {
            // After our own close_notify, Netty fires this event with the next record of any kind.

            onInputEnd();
        }
    }

    private void onInputEnd() {
        if (!closed && !inputEnded) {
            inputEnded = true;
            listener.beforeEvent();
            listener.onInputEnd();
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable error) {
        fail(error);
    }

    /// Whether the connection is open, uses epoll and has no handler such as TLS before this one, so that its bytes
    /// can be spliced.
    @Override
    public boolean isPlainAndOpen() {
        return !closed
                && channel() instanceof EpollSocketChannel
                && equals(channel().pipeline().first());
    }

    @Override
    public void fail(Throwable error) {
        if (!closed) {
            closed = true;
            reset();
            listener.beforeEvent();
            listener.onBroken(error);
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext ctx) {
        if (!closed) {
            closed = true;
            listener.beforeEvent();
            listener.onBroken(new IOException("the connection was closed"));
        }
    }

    private Connected connected() {
        return Objects.requireNonNull(connected);
    }
}
