package dev.usher.gateway.data.relay.http.h2;

import static io.netty.handler.codec.http2.Http2Exception.connectionError;

import dev.usher.gateway.data.relay.http.exchange.HttpEventLoopState;
import dev.usher.gateway.data.relay.http.exchange.RelayedExchange;
import dev.usher.gateway.data.relay.http.h2.frame.Http2EventLoopState;
import dev.usher.gateway.data.relay.http.h2.frame.Http2FrameReader;
import dev.usher.gateway.data.relay.http.h2.frame.Http2FrameWriter;
import dev.usher.gateway.data.relay.http.h2.frame.Http2HeadersDecoder;
import dev.usher.gateway.data.relay.http.h2.frame.Http2PeerSettings;
import dev.usher.gateway.data.relay.http.message.BodySink;
import dev.usher.gateway.data.relay.http.message.PendingInput;
import dev.usher.gateway.data.relay.socket.ChannelReading;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.channel.socket.ChannelInputShutdownReadComplete;
import io.netty.handler.codec.http2.Http2CodecUtil;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.ssl.SslCloseCompletionEvent;
import io.netty.util.collection.IntObjectHashMap;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Netty handler of one HTTP/2 connection (RFC 9113): its frames, streams and settings, and the limits that
/// protect it from its peer. *Confined to one event loop.*
abstract class Http2Connection extends SimpleChannelInboundHandler<ByteBuf> implements Http2FrameReader.Listener {

    private static final int HEADER_BLOCK_FACTOR = 4;

    /// When the peer has not read so many bytes, it can send no more.
    private static final int UNSENT_BYTES_MAX = 1 << 20;

    /// Frames without headers or data that a peer may send at once, and in the long run in each second.
    private static final int CONTROL_FRAMES_MAX = 2_000;

    /// How many more each piece of data allows, as peers measure the connection while they use it.
    static final int CONTROL_FRAMES_FOR_DATA = 4;

    private static final long CONTROL_FRAME_NANOS = Duration.ofMillis(10).toNanos();

    final HttpEventLoopState loop;
    final Http2EventLoopState http2;
    final IntObjectHashMap<Http2Stream> streams = new IntObjectHashMap<>(4);
    final Http2FrameReader reader;
    final Http2FlowControl flow;
    final PendingInput pending = new PendingInput();
    private @Nullable Http2FrameWriter writer;
    private @Nullable ChannelReading input;

    private final Http2PeerSettings peerSettings = new Http2PeerSettings();
    final HeldRequestBytes held;
    final FrameBudget controlFrames;
    private boolean closing;

    /// The last stream that the peer has opened and that was not ignored. A Director opens none.
    int lastPeerStream;

    /// Whether more bytes may follow before this iteration of the event loop ends.
    private boolean reading;

    /// Exchanges for which something was relayed that is not sent yet.
    private final ArrayList<RelayedExchange> unflushed = new ArrayList<>(4);

    final Http2HeadersDecoder decoder;

    /// @param headerBytesMax how large a list of header fields may be
    /// @param streamWindow how much the peer may send on each stream before it hears from us: at first
    /// @param streamWindowMax and when much was received
    Http2Connection(
            HttpEventLoopState loop,
            Http2EventLoopState http2,
            int headerBytesMax,
            int streamWindow,
            int streamWindowMax) {
        this.loop = loop;
        this.held = new HeldRequestBytes(loop);
        this.http2 = http2;
        this.flow = new Http2FlowControl(this, streamWindow, streamWindowMax);
        this.decoder = new Http2HeadersDecoder(http2, headerBytesMax);
        // A larger block is decoded all the same, so that it ends only its own stream.
        this.reader = new Http2FrameReader(this, peerSettings, HEADER_BLOCK_FACTOR * headerBytesMax);
        this.controlFrames = new FrameBudget(loop.ticker, CONTROL_FRAMES_MAX, CONTROL_FRAME_NANOS);
    }

    Http2FrameWriter writer() {
        return Objects.requireNonNull(writer, "not connected");
    }

    Channel channel() {
        return writer().channel();
    }

    boolean closing() {
        return closing;
    }

    @Override
    public void handlerAdded(ChannelHandlerContext ctx) {
        writer = new Http2FrameWriter(ctx.channel(), http2.flushQueue);
        input = new ChannelReading(ctx.channel());
        // A peer that has closed may have left whole messages, which a failed write must not discard.
        ctx.channel().config().setAutoClose(false);
    }

    /// Sends what was relayed for the exchange to its other side, once everything that has arrived here is read.
    void flushLater(RelayedExchange exchange) {
        if (unflushed.isEmpty() || !unflushed.getLast().equals(exchange)) {
            unflushed.add(exchange);
        }
        if (!reading) {
            flushExchanges();
        }
    }

    /// Offers the socket the full buffers after data was written. If it takes them, the next data need not be queued.
    void sendIfFull() {
        if (!channel().isWritable() && !flow.hasBlocked()) {
            channel().flush();
        }
    }

    void flushExchanges() {
        for (int i = 0; i < unflushed.size(); i++) {
            flushOtherSide(unflushed.get(i));
        }
        unflushed.clear();
    }

    /// Sends what was relayed from this connection.
    abstract void flushOtherSide(RelayedExchange exchange);

    /// Announces our settings, and the connection's window, which settings cannot change.
    ///
    /// @param settings identifiers and values, in turn
    void sendSettings(int... settings) {
        writer().writeSettings(settings);
        writer().writeWindowUpdate(0, Http2FlowControl.CONNECTION_WINDOW - Http2CodecUtil.DEFAULT_WINDOW_SIZE);
    }

    @Override
    protected void channelRead0(ChannelHandlerContext ctx, ByteBuf in) {
        loop.clock.during(() -> read(in));
    }

    void read(ByteBuf in) {
        reading = true;
        var partial = pending.bytes();
        while (partial != null && in.isReadable()) {
            partial =
                    pending.append(in.readSlice(Math.min(in.readableBytes(), reader.missingBytes(partial))), channel());
            readFrames(partial);
            if (!partial.isReadable()) {
                pending.release();
                partial = null;
            }
        }
        if (in.isReadable()) {
            readFrames(in);
            if (in.isReadable()) {
                pending.hold(in, channel());
            }
        }
    }

    private void readFrames(ByteBuf in) {
        while (!closing) {
            try {
                reader.read(in);
                return;
            } catch (Http2Exception.StreamException error) {
                onStreamError(error.streamId(), error.error(), String.valueOf(error.getMessage()));
            } catch (Http2Exception error) {
                onConnectionError(error.error(), String.valueOf(error.getMessage()));
            }
        }
        in.skipBytes(in.readableBytes());
    }

    void onStreamError(int streamId, Http2Error error, String problem) {
        writer().writeReset(streamId, error);
        var stream = streams.get(streamId);
        if (stream != null) {
            remove(stream);
            stream.onPeerError(problem);
        }
    }

    /// Called when the peer has broken a rule that concerns all streams.
    void onConnectionError(Http2Error error, String problem) {
        closeWithError(error, problem);
    }

    /// Ends the connection and all its streams.
    void closeWithError(Http2Error error, String problem) {
        if (!closing) {
            writer().writeGoAway(lastPeerStream, error, problem);
            shutDown();
        }
    }

    /// Ends the connection after the last frame. What still arrives is discarded.
    void shutDown() {
        closing = true;
        writer().flush();
        closeAfterLastFrame();
        endStreams();
    }

    /// After a failed write, the end of the input closes the connection.
    void closeUnlessWriteFailed() {
        if (closing || channel().unsafe().outboundBuffer() != null) {
            channel().close();
        }
    }

    /// Closes the connection after everything that was written to it.
    abstract void closeAfterLastFrame();

    /// Whether reading is paused while one stream's receiver is slow.
    abstract boolean pausesForSlowReceivers();

    private void endStreams() {
        for (var stream : List.copyOf(streams.values())) {
            remove(stream);
            protectOthers(stream, stream::onPeerLost);
        }
    }

    /// Runs what concerns one stream, so that an error of the gateway there does not end the others.
    static void protectOthers(Http2Stream stream, Runnable action) {
        try {
            action.run();
        } catch (RuntimeException | OutOfMemoryError error) {
            stream.onGatewayError(error);
        }
    }

    void remove(Http2Stream stream) {
        if (streams.remove(stream.id) != null) {
            flow.removeBlocked(stream);
            stream.release();
        }
    }

    @Override
    public void onDataFrame(int streamId, int bytes) throws Http2Exception {
        flow.onReceived(bytes);
        var stream = streams.get(streamId);
        if (stream == null || stream.remoteEnded()) {
            onUnexpectedData(streamId);
        } else {
            stream.onReceived(bytes);
        }
    }

    /// Called for data on a stream that is not open; ignores it if the peer could not know that.
    void onUnexpectedData(int streamId) throws Http2Exception {
        checkNotIdle(streamId);
    }

    @Override
    public void onData(int streamId, ByteBuf in, int count) throws Http2Exception {
        var stream = streams.get(streamId);
        if (stream != null && !stream.remoteEnded()) {
            controlFrames.giveBack(CONTROL_FRAMES_FOR_DATA);
            try {
                stream.onData(in, count);
                stream.returnCredit();
            } catch (RuntimeException | OutOfMemoryError error) {
                stream.onGatewayError(error);
            }
        }
    }

    @Override
    public void onDataEnd(int streamId) throws Http2Exception {
        var stream = streams.get(streamId);
        if (stream != null && !stream.remoteEnded()) {
            stream.onRemoteEnd();
            try {
                stream.onMessageEnd(BodySink.NO_TRAILER);
            } catch (RuntimeException | OutOfMemoryError error) {
                stream.onGatewayError(error);
            }
        }
    }

    /// Counts bytes that were received and wait for a slow receiver.
    void changeHeldBytes(int difference) {
        held.add(difference);
        pauseOrResumeReading();
    }

    /// Stops reading while too much waits for slow receivers, or for the peer itself: headers and control frames are
    /// sent without regard to its windows.
    void pauseOrResumeReading() {
        boolean peerReads = writer().pendingBytes() <= UNSENT_BYTES_MAX;
        boolean receiversKeepUp = held.isWithinLimit() || !pausesForSlowReceivers();
        Objects.requireNonNull(input).set(peerReads && receiversKeepUp);
    }

    Http2PeerSettings peerSettings() {
        return peerSettings;
    }

    @Override
    public void onWindowUpdate(int streamId, int increment) throws Http2Exception {
        flow.onWindowUpdate(streamId, increment);
    }

    /// Throws an error if the peer cannot have used the stream before.
    abstract void checkNotIdle(int streamId) throws Http2Exception;

    @Override
    public void onSettingsEnd(boolean ack) throws Http2Exception {
        if (!ack) {
            // First, as gRPC's servers reset a stream that uses a larger window before this.
            writer().writeSettingsAck();
            flow.applyWindowChange();
        }
    }

    @Override
    public void onPing(boolean ack, long data) {
        if (!ack) {
            writer().writePing(true, data);
        }
    }

    @Override
    public void onControlFrame() throws Http2Exception {
        countControlFrames(1);
    }

    void countControlFrames(int count) throws Http2Exception {
        if (!controlFrames.tryTake(count)) {
            throw connectionError(Http2Error.ENHANCE_YOUR_CALM, "too many frames without headers or data");
        }
    }

    @Override
    public void onReset(int streamId, long error) throws Http2Exception {
        var stream = streams.get(streamId);
        if (stream == null) {
            checkNotIdle(streamId);
            return;
        }
        remove(stream);
        protectOthers(stream, () -> stream.onReset(error));
    }

    public long pendingBytes() {
        long bytes = pending.readableBytes() + writer().pendingBytes();
        for (var stream : streams.values()) {
            bytes += stream.pendingBytes();
        }
        return bytes;
    }

    /// Whether the peer still owes the rest of the same frame or header block as at the last call.
    boolean stalledWithinFrame() {
        boolean incomplete = reader.withinHeaders() || !pending.isEmpty();
        return !reader.takeProgress()
                && incomplete
                && !Objects.requireNonNull(input).paused();
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext ctx) {
        flushExchanges();
        reading = false;
        pauseOrResumeReading();
        ctx.fireChannelReadComplete();
    }

    /// The end of the peer's bytes is the end of the connection: streams end one by one, not together.
    @Override
    public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
        if (event instanceof ChannelInputShutdownEvent || event instanceof SslCloseCompletionEvent) {
            ctx.close();
        }
        if (!(event instanceof ChannelInputShutdownReadComplete)) {
            ctx.fireUserEventTriggered(event);
        }
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext ctx) {
        if (ctx.channel().isWritable()) {
            flow.sendBlocked();
            pauseOrResumeReading();
        }
        ctx.fireChannelWritabilityChanged();
    }

    @Override
    public void channelInactive(ChannelHandlerContext ctx) {
        closing = true;
        reading = false;
        flushExchanges();
        endStreams();
        ctx.fireChannelInactive();
    }

    @Override
    public void handlerRemoved(ChannelHandlerContext ctx) {
        pending.release();
        reader.release();
        writer().release();
    }
}
