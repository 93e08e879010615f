package dev.usher.gateway.data.relay.http.h2;

import static dev.usher.gateway.data.relay.http.ParserChecks.requireAtMost;
import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.usher.foundation.time.FakeTicker;
import dev.usher.gateway.data.relay.http.LeakCheckedChannel;
import dev.usher.gateway.data.relay.http.TestRelays;
import dev.usher.gateway.data.relay.http.exchange.RelayedExchange;
import dev.usher.gateway.data.relay.http.h2.Http2FrameEvent.FrameType;
import dev.usher.gateway.data.relay.http.h2.frame.Http2EventLoopState;
import dev.usher.gateway.data.relay.http.message.ForwardingChecks;
import dev.usher.gateway.data.relay.http.message.HttpHead;
import dev.usher.gateway.data.relay.http.message.HttpHeadParser;
import dev.usher.gateway.data.relay.http.message.ParsedHead;
import io.netty.buffer.ByteBuf;
import io.netty.handler.codec.http2.Http2CodecUtil;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Exception;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// An HTTP/2 connection of the gateway that keeps what its frame reader and header decoder find, in place of acting
/// on it. The second header block of a stream, and each later one, counts as a trailer.
final class Http2FrameRecorder extends Http2Connection {

    /// More blocks on one connection show nothing new, and slow the fuzzer down.
    private static final int BLOCKS_MAX = 32;

    /// What a header block was decoded to.
    sealed interface Block {
        record Head(ParsedHead head, long contentLength, boolean chunked, boolean grpc, boolean webSocket)
                implements Block {}

        record Trailer(String lines) implements Block {}

        record Rejected(int result) implements Block {}
    }

    final List<Http2FrameEvent> events = new ArrayList<>();
    final List<Block> blocks = new ArrayList<>();

    private final boolean requests;
    private final int headBytesMax;
    private final Set<Integer> streamsWithHead = new HashSet<>();
    private int frameBytes;
    private String frameData = "";

    private Http2FrameRecorder(boolean requests, int headBytesMax) {
        super(
                TestRelays.create(new FakeTicker(), Integer.MAX_VALUE).loop,
                new Http2EventLoopState(() -> 0),
                headBytesMax,
                1,
                1);
        this.requests = requests;
        this.headBytesMax = headBytesMax;
    }

    /// @param remembersBlocks whether repeated header blocks are taken from memory
    static Http2FrameRecorder read(
            byte[] bytes, boolean requests, int headBytesMax, int pieceBytes, boolean remembersBlocks) {
        var recorder = new Http2FrameRecorder(requests, headBytesMax);
        if (remembersBlocks) {
            recorder.decoder.rememberBlocks();
        }
        try (var connection = new LeakCheckedChannel()) {
            connection.channel.pipeline().addLast(recorder);
            for (int start = 0; start < bytes.length && !recorder.closing(); start += pieceBytes) {
                connection.channel.writeInbound(connection.piece(bytes, start, pieceBytes));
                recorder.checkHeldBytes();
            }
        }
        return recorder;
    }

    /// Buffers grow by doubling, and a header block may have four times the bytes of the largest head.
    private void checkHeldBytes() {
        int payloadMax = Http2CodecUtil.MAX_FRAME_SIZE_LOWER_BOUND;
        requireAtMost(
                "bytes of a partial frame", pending.readableBytes(), Http2CodecUtil.FRAME_HEADER_LENGTH + payloadMax);
        requireAtMost("memory of a partial block", reader.heldBytes(), 2L * Math.max(payloadMax, 4 * headBytesMax));
    }

    @Override
    public void onHeaders(int streamId, ByteBuf block, boolean endStream) throws Http2Exception {
        if (blocks.size() == BLOCKS_MAX) {
            throw Http2Exception.connectionError(Http2Error.ENHANCE_YOUR_CALM, "enough header blocks");
        }
        blocks.add(
                streamsWithHead.add(streamId)
                        ? decodeHead(streamId, block, endStream)
                        : decodeTrailer(streamId, block));
        events.add(Http2FrameEvent.of(FrameType.HEADERS, streamId, endStream));
    }

    private Block decodeHead(int streamId, ByteBuf block, boolean endStream) throws Http2Exception {
        if (requests) {
            int result = decoder.decodeRequest(streamId, block, loop.requestHead, endStream);
            return result > 0 ? accepted(loop.requestHead) : new Block.Rejected(result);
        }
        var head = decoder.decodeResponse(streamId, block, loop.responseHead, endStream);
        return head == null ? new Block.Rejected(HttpHeadParser.MALFORMED) : accepted(head);
    }

    private Block accepted(HttpHead head) {
        // Cookies are there twice: one by one, and joined.
        requireAtMost("bytes of a head", head.length, 2L * headBytesMax);
        ForwardingChecks.checkHead(head.compactCopy());
        return new Block.Head(
                ParsedHead.of(head), head.contentLength, head.chunked, head.isGrpc, head.hasWebSocketUpgrade);
    }

    private Block decodeTrailer(int streamId, ByteBuf block) throws Http2Exception {
        var lines = decoder.decodeTrailer(streamId, block, requests ? http2.requestTrailer : http2.responseTrailer);
        if (lines == null) {
            return new Block.Rejected(HttpHeadParser.MALFORMED);
        }
        requireAtMost("bytes of a trailer", lines.length, headBytesMax);
        ForwardingChecks.checkTrailer(lines);
        return new Block.Trailer(new String(lines, ISO_8859_1));
    }

    @Override
    public void onDataFrame(int streamId, int bytes) {
        frameBytes = bytes;
        frameData = "";
        events.add(Http2FrameEvent.of(FrameType.DATA, streamId, frameBytes, frameData, false));
    }

    @Override
    public void onData(int streamId, ByteBuf in, int count) {
        frameData += in.readString(count, ISO_8859_1);
        events.set(events.size() - 1, Http2FrameEvent.of(FrameType.DATA, streamId, frameBytes, frameData, false));
    }

    @Override
    public void onDataEnd(int streamId) {
        events.set(events.size() - 1, Http2FrameEvent.of(FrameType.DATA, streamId, frameBytes, frameData, true));
    }

    @Override
    public void onReset(int streamId, long error) {
        events.add(Http2FrameEvent.of(FrameType.RESET, streamId, error));
    }

    @Override
    public void onSettingsEnd(boolean ack) {
        var settings = peerSettings();
        events.add(Http2FrameEvent.of(FrameType.SETTINGS, 0, ack, settings.initialWindow(), settings.streamsMax()));
    }

    @Override
    public void onPing(boolean ack, long data) {
        events.add(Http2FrameEvent.of(FrameType.PING, 0, ack, data));
    }

    @Override
    public void onGoAway(int lastProcessedStream, long error) {
        events.add(Http2FrameEvent.of(FrameType.GO_AWAY, lastProcessedStream, error));
    }

    @Override
    public void onWindowUpdate(int streamId, int increment) {
        events.add(Http2FrameEvent.of(FrameType.WINDOW_UPDATE, streamId, increment));
    }

    @Override
    void onStreamError(int streamId, Http2Error error, String problem) {
        events.add(Http2FrameEvent.of(FrameType.ERROR, streamId, error));
    }

    @Override
    void closeWithError(Http2Error error, String problem) {
        events.add(Http2FrameEvent.of(FrameType.ERROR, 0, error));
        super.closeWithError(error, problem);
    }

    @Override
    void flushOtherSide(RelayedExchange exchange) {}

    @Override
    void closeAfterLastFrame() {}

    @Override
    boolean pausesForSlowReceivers() {
        return false;
    }

    @Override
    void onUnexpectedData(int streamId) {}

    @Override
    void checkNotIdle(int streamId) {}
}
