package dev.usher.gateway.data.relay.http.h2;

import static io.netty.handler.codec.http2.Http2Exception.connectionError;

import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.data.relay.http.exchange.ClientConnection;
import dev.usher.gateway.data.relay.http.exchange.ClientConnectionContext;
import dev.usher.gateway.data.relay.http.exchange.ClientConnections;
import dev.usher.gateway.data.relay.http.exchange.DownstreamTimeout;
import dev.usher.gateway.data.relay.http.exchange.HttpExchange;
import dev.usher.gateway.data.relay.http.exchange.RelayedExchange;
import dev.usher.gateway.data.relay.http.h2.frame.Http2EventLoopState;
import dev.usher.gateway.data.relay.http.h2.frame.Http2FrameWriter;
import dev.usher.gateway.data.relay.http.message.UnfinishedInputBudget;
import dev.usher.gateway.data.relay.socket.NetworkErrorDetector;
import dev.usher.gateway.data.relay.socket.OutputShutdown;
import dev.usher.gateway.data.relay.socket.QuickAcknowledgement;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http2.Http2CodecUtil;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Exception;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Netty handler of an HTTP/2 connection from a client, whose streams are exchanges of their own. *Confined to one
/// event loop.*
public final class Http2DownstreamHandler extends Http2Connection implements ClientConnection {

    private static final int PREFACE_START = 'P' << 24 | 'R' << 16 | 'I' << 8 | ' ';
    private static final int STREAMS_MAX = 256;
    private static final int STREAM_WINDOW = 4 << 20;
    private static final int STREAM_WINDOW_MAX = 16 << 20;

    /// How many streams a client may lose in a burst, by resetting them within a second of opening them or by
    /// breaking the protocol on them; one more is allowed every [#EARLY_RESET_NANOS].
    private static final int EARLY_RESETS_MAX = 200;

    private static final long EARLY_RESET_NANOS = Duration.ofMillis(10).toNanos();
    private static final long EARLY_NANOS = Duration.ofSeconds(1).toNanos();

    /// How many requests may fail authorisation in a burst; one more is allowed every [#REJECTION_NANOS], and with each
    /// authorised one.
    private static final int REJECTIONS_MAX = 1_000;

    private static final long REJECTION_NANOS = Duration.ofMillis(10).toNanos();

    /// The number of decoded bytes for which a rejected or ignored header block counts once more against the
    /// client's allowance. A few bytes on the wire may decode to thousands.
    private static final int COUNTED_HEADER_BYTES = 512;

    /// How many more control frames a client may send for each stream that it opens. Its END_STREAM and
    /// RST_STREAM may both arrive after the gateway has closed the stream, and then count as such.
    private static final int LATE_FRAMES = 2;

    /// The payload by which the gateway recognises the answer to the PING that follows its first GOAWAY.
    private static final long GOAWAY_PING = 0x7573686572L;

    private static final long GOAWAY_NANOS = Duration.ofSeconds(1).toNanos();

    private final ClientConnectionContext context;
    private final DownstreamTimeout timeout;
    private final FrameBudget earlyResets;
    private final FrameBudget rejections;
    private final UnfinishedInputBudget.Share share;
    final ClientConnections clients;
    private ClientConnections.@Nullable Registration registration;
    private @Nullable Http2BodyGatherer gatherer;
    private long lastProgressNanos;
    private int prefaceBytes;

    /// How many requests of this connection count against the limits for connections. It rises as soon as there
    /// are more streams, and is lowered a few times a second.
    private int countedRequests = 1;

    private final RecentResets resets = new RecentResets(STREAMS_MAX);
    private boolean settingsAcknowledged;

    /// When the first GOAWAY was sent; 0 if none was.
    private long goAwayNanos;

    private boolean lastGoAwaySent;

    /// The stream whose request body began or went on last in the current round of socket reads; null if there
    /// is none.
    @Nullable
    Http2ClientStream lastUpload;

    public Http2DownstreamHandler(
            ClientConnectionContext context, ClientConnections clients, Http2EventLoopState http2) {
        super(context.loop(), http2, context.settings().limits().headerBytes(), STREAM_WINDOW, STREAM_WINDOW_MAX);
        this.context = context;
        this.clients = clients;
        this.timeout =
                new DownstreamTimeout(loop.clock::nanos, context.settings().timeouts());
        this.earlyResets = new FrameBudget(loop.ticker, EARLY_RESETS_MAX, EARLY_RESET_NANOS);
        this.rejections = new FrameBudget(loop.ticker, REJECTIONS_MAX, REJECTION_NANOS);
        this.share = loop.unfinishedInput.new Share();
        this.lastProgressNanos = loop.clock.nanos();
    }

    /// Whether `in`, the first bytes of a connection, begins like the preface of HTTP/2 (RFC 9113, 3.3). Only
    /// the first four bytes are compared.
    public static boolean startsWithPreface(ByteBuf in) {
        return in.readableBytes() >= Integer.BYTES && in.getInt(in.readerIndex()) == PREFACE_START;
    }

    /// Replaces `handler` by this one in the channel's pipeline, and processes `in`, which holds the
    /// connection's first bytes.
    public void replace(ChannelHandler handler, Channel channel, ByteBuf in) {
        // The replaced handler releases what it has buffered.
        in.retain();
        try {
            channel.pipeline().replace(handler, null, this);
            read(in);
        } finally {
            in.release();
        }
    }

    @Override
    public void handlerAdded(ChannelHandlerContext ctx) {
        super.handlerAdded(ctx);
        gatherer = new Http2BodyGatherer(loop, ctx.channel());
        registration = clients.add(this, context.stages().connection());
        timeout.startIdleTimeout();
        sendSettings(
                Http2CodecUtil.SETTINGS_MAX_CONCURRENT_STREAMS,
                STREAMS_MAX,
                Http2CodecUtil.SETTINGS_INITIAL_WINDOW_SIZE,
                STREAM_WINDOW,
                Http2CodecUtil.SETTINGS_MAX_HEADER_LIST_SIZE,
                context.settings().limits().headerBytes(),
                Http2CodecUtil.SETTINGS_ENABLE_CONNECT_PROTOCOL,
                1);
    }

    @Override
    void read(ByteBuf in) {
        wake();
        while (prefaceBytes < Http2FrameWriter.PREFACE.length() && in.isReadable()) {
            if (in.readByte() != Http2FrameWriter.PREFACE.charAt(prefaceBytes++)) {
                closeWithError(Http2Error.PROTOCOL_ERROR, "not the HTTP/2 connection preface");
            }
        }
        super.read(in);
        if (!closing() && !share.tryResize(pending.capacity() + reader.heldBytes())) {
            context.recordClose(RejectionCause.OVERLOADED);
            closeWithError(Http2Error.ENHANCE_YOUR_CALM, UnfinishedInputBudget.EXHAUSTED);
            pending.release();
            reader.release();
        }
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext ctx) {
        super.channelReadComplete(ctx);
        Objects.requireNonNull(gatherer).await(lastUpload == null ? 0 : lastUpload.owedBytes());
        if (lastUpload != null && lastUpload.isWithinRequest()) {
            QuickAcknowledgement.send(ctx.channel());
        }
        lastUpload = null;
    }

    @Override
    public void onHeaders(int streamId, ByteBuf block, boolean endStream) throws Http2Exception {
        var stream = streams.get(streamId);
        if (stream != null) {
            onTrailer(stream, decoder.decodeTrailer(streamId, block, http2.requestTrailer), endStream);
            return;
        }
        int result = decoder.decodeRequest(streamId, block, loop.requestHead, endStream);
        int cost = 1 + (result > 0 ? result : http2.headBuilder.decodedBytes()) / COUNTED_HEADER_BYTES;
        if (!isNew(streamId)) {
            countControlFrames(cost);
            return;
        }
        if (lastPeerStream == 0) {
            context.stages().recorder().onFirstRequest();
        }
        lastPeerStream = streamId;
        controlFrames.giveBack(LATE_FRAMES);
        if (startStream(streamId, result, endStream)) {
            rejections.giveBack(1);
        } else if (!rejections.tryTake(cost)) {
            sendLastGoAway();
        }
    }

    /// Whether a header block with `streamId` opens a new stream. False if the block is to be ignored, because
    /// it comes after the last GOAWAY or on a recently reset stream. Throws a connection error for an even id,
    /// or that of another closed stream.
    private boolean isNew(int streamId) throws Http2Exception {
        if (streamId % 2 == 0) {
            throw connectionError(Http2Error.PROTOCOL_ERROR, "stream with an even number");
        }
        if (streamId > lastPeerStream) {
            return !lastGoAwaySent;
        }
        if (!resets.contains(streamId)) {
            throw connectionError(Http2Error.STREAM_CLOSED, "HEADERS on a closed stream");
        }
        return false;
    }

    /// Opens a stream for the request head that was decoded last and starts its exchange, or refuses the stream
    /// if too many are open. Returns whether the request was authorised.
    private boolean startStream(int streamId, int parseResult, boolean endStream) {
        if (streams.size() >= STREAMS_MAX) {
            writer().writeReset(streamId, Http2Error.REFUSED_STREAM);
            resets.add(streamId);
            return false;
        }
        var stream = new Http2ClientStream(streamId, this, context, loop.clock.nanos());
        streams.put(streamId, stream);
        lastUpload = endStream ? lastUpload : stream;
        try {
            return stream.start(parseResult, countRequest(), endStream);
        } catch (RuntimeException | OutOfMemoryError error) {
            stream.onGatewayError(error);
            return false;
        }
    }

    /// Counts a new request against the limits for connections. Returns the cause for rejecting it, or null if
    /// it is within the limits. The first of the concurrent requests is free, since the connection itself was
    /// counted.
    private @Nullable RejectionCause countRequest() {
        if (streams.size() <= countedRequests) {
            return null;
        }
        var cause = context.stages().connection().tryAddRequest();
        countedRequests += cause == null ? 1 : 0;
        return cause;
    }

    private void uncountRequests(int stillCounted) {
        if (stillCounted < countedRequests) {
            context.stages().connection().removeRequests(countedRequests - stillCounted);
            countedRequests = stillCounted;
        }
    }

    private static void onTrailer(Http2Stream stream, byte @Nullable [] trailer, boolean endStream)
            throws Http2Exception {
        if (stream.remoteEnded()) {
            throw connectionError(Http2Error.STREAM_CLOSED, "HEADERS after the end of the stream");
        }
        if (trailer == null || !endStream) {
            throw Http2Exception.streamError(stream.id, Http2Error.PROTOCOL_ERROR, "malformed trailer");
        }
        stream.onRemoteEnd();
        stream.onMessageEnd(trailer);
    }

    @Override
    void onUnexpectedData(int streamId) throws Http2Exception {
        checkNotIdle(streamId);
        if (streamId <= lastPeerStream && !resets.contains(streamId)) {
            throw Http2Exception.streamError(streamId, Http2Error.STREAM_CLOSED, "DATA on a closed stream");
        }
    }

    @Override
    void checkNotIdle(int streamId) throws Http2Exception {
        boolean ignored = lastGoAwaySent && streamId > lastPeerStream && streamId % 2 != 0;
        if (!ignored && (streamId > lastPeerStream || streamId % 2 == 0)) {
            throw connectionError(Http2Error.PROTOCOL_ERROR, "frame on a stream that was not opened");
        }
    }

    /// Sends RST_STREAM for an open stream, and removes the stream. Frames that the client still sends on it
    /// are ignored.
    void reset(Http2Stream stream, Http2Error error) {
        if (!stream.closed()) {
            writer().writeReset(stream.id, error);
            resets.add(stream.id);
            remove(stream);
        }
    }

    @Override
    void onConnectionError(Http2Error error, String problem) {
        for (var stream : List.copyOf(streams.values())) {
            // A WebSocket first delivers what it has read.
            if (((Http2ClientStream) stream).exchange() instanceof HttpExchange) {
                runIsolated(stream, () -> stream.onPeerError(problem));
            }
        }
        super.onConnectionError(error, problem);
    }

    /// Resets a stream on which the client has broken the protocol, and closes the connection if that happens
    /// too often. A client that makes the gateway reset its streams (CVE-2025-8671) is thus limited like one
    /// that resets them itself.
    @Override
    void onStreamError(int streamId, Http2Error error, String problem) {
        super.onStreamError(streamId, error, problem);
        resets.add(streamId);
        if (!earlyResets.tryTake(1)) {
            closeWithError(Http2Error.ENHANCE_YOUR_CALM, "too many streams with errors");
        }
    }

    /// Handles a client's RST_STREAM, and throws a connection error if the client resets too many streams
    /// within a second of opening them. A client that abandons its requests at once would otherwise have more
    /// than [#STREAMS_MAX] of them processed (CVE-2023-44487).
    @Override
    public void onReset(int streamId, long error) throws Http2Exception {
        if (streams.get(streamId) instanceof Http2ClientStream stream
                && stream.exchange() != null
                && loop.clock.nanos() - stream.startedNanos < EARLY_NANOS
                && !earlyResets.tryTake(1)) {
            throw connectionError(Http2Error.ENHANCE_YOUR_CALM, "too many streams reset");
        }
        countIfClosed(streamId);
        // gRPC's C core cancels a call that waits behind others without having opened its stream.
        if (lastPeerStream == 0 || streamId <= lastPeerStream || streamId % 2 == 0) {
            super.onReset(streamId, error);
        }
    }

    @Override
    public void onDataEnd(int streamId) throws Http2Exception {
        countIfClosed(streamId);
        super.onDataEnd(streamId);
    }

    private void countIfClosed(int streamId) throws Http2Exception {
        if (!streams.containsKey(streamId)) {
            countControlFrames(1);
        }
    }

    @Override
    void remove(Http2Stream stream) {
        super.remove(stream);
        if (streams.isEmpty()) {
            timeout.startIdleTimeout();
            if (lastGoAwaySent && !closing()) {
                shutDown();
            }
        }
    }

    /// Notes that a request of this connection was authorised: tells the connection's timeout, lets the decoder
    /// cache repeated header blocks, and refunds what the request was charged as a rejection.
    ///
    /// @param chargedBytes the size of the request's head if it was counted as rejected while it waited for the
    ///     check of its JWT; else 0
    void onAuthorised(int chargedBytes) {
        rejections.giveBack(chargedBytes == 0 ? 0 : 1 + chargedBytes / COUNTED_HEADER_BYTES);
        timeout.onAuthorised();
        decoder.rememberBlocks();
    }

    @Override
    void flushOtherSide(RelayedExchange exchange) {
        exchange.flushToDirector();
    }

    @Override
    public void onSettingsEnd(boolean ack) throws Http2Exception {
        super.onSettingsEnd(ack);
        settingsAcknowledged |= ack;
    }

    @Override
    public void onGoAway(int lastProcessedStream, long error) {
        // The client will open no more streams; it closes the connection after the last one.
    }

    @Override
    public void onPing(boolean ack, long data) {
        super.onPing(ack, data);
        if (ack && data == GOAWAY_PING) {
            sendLastGoAway();
        }
    }

    @Override
    public boolean awaitsFirstRequest() {
        return lastPeerStream == 0 && !closing();
    }

    @Override
    public void closeWhenIdle(RejectionCause cause) {
        goAway();
    }

    @Override
    public boolean awaitsLastRequest() {
        return goAwayNanos != 0 && !lastGoAwaySent && !closing();
    }

    /// Closes the connection in two steps, so that no request is lost: first the client learns that it should open no
    /// more streams; when it knows that, those it has opened meanwhile are the last ones.
    private void goAway() {
        if (!closing() && goAwayNanos == 0) {
            wake();
            goAwayNanos = loop.ticker.nanos();
            writer().writeGoAway(Integer.MAX_VALUE, Http2Error.NO_ERROR, "");
            writer().writePing(false, GOAWAY_PING);
        }
    }

    private void sendLastGoAway() {
        if (!lastGoAwaySent && !closing()) {
            lastGoAwaySent = true;
            writer().writeGoAway(lastPeerStream, Http2Error.NO_ERROR, "");
            if (streams.isEmpty()) {
                shutDown();
            }
        }
    }

    /// Half-closes the connection after the last frame, and starts the timeout for closing it fully. Closing
    /// with unread bytes would reset the connection and could destroy what was sent last.
    @Override
    void closeAfterLastFrame() {
        new OutputShutdown(channel()).start(timeout::startLingerTimeout);
    }

    @Override
    boolean pausesForSlowReceivers() {
        return true;
    }

    @Override
    public void checkTimeout(long now, boolean memoryShort) {
        if (closing()) {
            if (timeout.expired(now, false) != null) {
                channel().close();
            }
            return;
        }
        var accepted = context.stages().connection();
        if (accepted.isOutdated()
                || accepted.movesToSuccessor()
                || context.stages().dispatcher().endsSession(false)) {
            goAway();
        }
        if (goAwayNanos != 0 && now - goAwayNanos >= GOAWAY_NANOS) {
            sendLastGoAway();
        }
        for (var stream : List.copyOf(streams.values())) {
            ((Http2ClientStream) stream).checkTimeout(now, memoryShort);
        }
        for (var stream : held.resolveStall(streams.values(), flow.streamWindow(), now)) {
            ((Http2ClientStream) stream).onStall();
        }
        uncountRequests(Math.max(1, streams.size()));
        pauseOrResumeReading();
        if (!stalledWithinFrame()) {
            lastProgressNanos = now;
        }
        boolean withinHeaders = now - lastProgressNanos
                >= context.settings().timeouts().header().toNanos();
        if (!closing() && (withinHeaders || streams.isEmpty() && timeout.expired(now, false) != null)) {
            if (lastPeerStream == 0) {
                recordTimeoutBeforeFirstRequest(withinHeaders);
            }
            closeWithError(
                    Http2Error.NO_ERROR, withinHeaders ? "headers incomplete for too long" : "idle for too long");
        } else if (streams.isEmpty() && goAwayNanos == 0 && !reader.withinHeaders() && pendingBytes() == 0) {
            Objects.requireNonNull(registration).restUntil(timeout.deadlineNanos());
        }
    }

    /// Records why a connection has timed out before its first request: with incomplete headers, idle, or with
    /// its first request overdue. A client that has acknowledged the settings only counts as idle, since gRPC
    /// connects long before it has a request.
    private void recordTimeoutBeforeFirstRequest(boolean withinHeaders) {
        if (withinHeaders) {
            context.recordClose(RejectionCause.HEADER_TIMEOUT);
        } else if (settingsAcknowledged) {
            context.recordClose(RejectionCause.IDLE_TIMEOUT);
        } else {
            context.stages().recorder().onFirstRequestOverdue();
        }
    }

    private void wake() {
        if (Objects.requireNonNull(registration).wake()) {
            lastProgressNanos = loop.clock.nanos();
        }
    }

    @Override
    public void forEachExchange(Consumer<RelayedExchange> action) {
        for (var stream : streams.values()) {
            var exchange = ((Http2ClientStream) stream).exchange();
            if (exchange != null) {
                action.accept(exchange);
            }
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
        if (NetworkErrorDetector.causedByPeer(cause) || closing()) {
            closeUnlessWriteFailed();
        } else {
            context.recordClose(context.stages().recorder().onInternalError(cause));
            closeWithError(Http2Error.INTERNAL_ERROR, "internal error of the gateway");
        }
    }

    @Override
    public void handlerRemoved(ChannelHandlerContext ctx) {
        super.handlerRemoved(ctx);
        share.release();
        uncountRequests(1);
        clients.remove(Objects.requireNonNull(registration));
        context.stages().recorder().onDisconnected();
        context.stages().dispatcher().onConnectionEnd();
    }
}
