package dev.usher.gateway.data.relay.http.websocket;

import static dev.usher.gateway.data.relay.http.ParserChecks.requireAtMost;
import static dev.usher.gateway.data.relay.http.ParserChecks.requireEqual;

import dev.usher.gateway.data.relay.http.LeakCheckedChannel;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.DecoderException;
import io.netty.handler.codec.http.websocketx.CloseWebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocket13FrameDecoder;
import io.netty.handler.codec.http.websocketx.WebSocketDecoderConfig;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/// What must hold for any bytes that are followed as the frames of a WebSocket:
///
/// - The tracker stops at the end of each frame and nowhere else, however the bytes are split, and never reads them.
/// - It knows after every piece whether it is between frames, and whether a close frame is complete.
/// - A close frame that the gateway adds between two frames is found as one.
/// - Up to its first error, Netty's decoder ends the frames at the same bytes.
public final class WebSocketTrackerChecks {

    private static final byte[] CLOSE_FRAME = {(byte) 0x88, 2, 3, (byte) 0xf4};

    /// More frames show nothing new to Netty's decoder, and slow the fuzzer down.
    private static final int COMPARED_FRAMES_MAX = 32;

    private static final WebSocketDecoderConfig NETTY = WebSocketDecoderConfig.newBuilder()
            .allowMaskMismatch(true)
            .allowExtensions(true)
            .closeOnProtocolViolation(false)
            .maxFramePayloadLength(1 << 20)
            .build();

    /// @param end the position after its last byte
    /// @param closed whether it, or one before it, is a close frame
    private record Frame(int end, boolean closed) {}

    private WebSocketTrackerChecks() {}

    public static void check(byte[] bytes, int pieceBytes) {
        var frames = frames(bytes);
        requireEqual("frames", stops(bytes, bytes.length), frames);
        requireEqual("frames in pieces", stops(bytes, pieceBytes), frames);
        checkWithoutStops(bytes, pieceBytes, frames);
        compareWithNetty(bytes, frames);
    }

    /// The complete frames by RFC 6455, 5.2, read with all bytes at hand.
    private static List<Frame> frames(byte[] bytes) {
        var frames = new ArrayList<Frame>();
        var in = ByteBuffer.wrap(bytes);
        boolean closed = false;
        while (in.remaining() >= 2) {
            closed |= (in.get() & 0xf) == 8;
            int second = in.get();
            long length = second & 0x7f;
            int maskBytes = second < 0 ? 4 : 0;
            if (length >= 126) {
                if (in.remaining() < (length == 126 ? 2 : 8)) {
                    break;
                }
                length = length == 126 ? in.getChar() : in.getLong() & Long.MAX_VALUE;
            }
            if (length > in.remaining() - maskBytes) {
                break;
            }
            in.position(in.position() + maskBytes + (int) length);
            frames.add(new Frame(in.position(), closed));
        }
        return frames;
    }

    private static List<Frame> stops(byte[] bytes, int pieceBytes) {
        var stops = new ArrayList<Frame>();
        var tracker = new WebSocketFrameTracker();
        var in = Unpooled.wrappedBuffer(bytes);
        while (in.isReadable()) {
            int count = Math.min(pieceBytes - in.readerIndex() % pieceBytes, in.readableBytes());
            int advanced = advance(tracker, in, count, true);
            if (tracker.atBoundary()) {
                stops.add(new Frame(in.readerIndex(), tracker.closeFrameSeen()));
            } else {
                requireEqual("bytes followed within a frame", advanced, count);
            }
        }
        return stops;
    }

    private static void checkWithoutStops(byte[] bytes, int pieceBytes, List<Frame> frames) {
        var tracker = new WebSocketFrameTracker();
        var in = Unpooled.wrappedBuffer(bytes);
        var last = new Frame(0, false);
        int next = 0;
        while (in.isReadable()) {
            int count = Math.min(pieceBytes, in.readableBytes());
            requireEqual("bytes followed without stops", advance(tracker, in, count, false), count);
            while (next < frames.size() && frames.get(next).end() <= in.readerIndex()) {
                last = frames.get(next++);
            }
            requireEqual("between frames", tracker.atBoundary(), last.end() == in.readerIndex());
            requireEqual("close frame seen", tracker.closeFrameSeen(), last.closed());
        }
        if (tracker.atBoundary()) {
            int advanced = advance(tracker, Unpooled.wrappedBuffer(CLOSE_FRAME), CLOSE_FRAME.length, true);
            requireEqual("bytes of an added close frame", advanced, CLOSE_FRAME.length);
            requireEqual("added close frame seen", tracker.atBoundary() && tracker.closeFrameSeen(), true);
        }
    }

    private static int advance(WebSocketFrameTracker tracker, ByteBuf in, int count, boolean stopAtBoundary) {
        int start = in.readerIndex();
        int advanced = tracker.advance(in, count, stopAtBoundary);
        requireEqual("reader index", in.readerIndex(), start);
        requireAtMost("bytes followed", advanced, count);
        requireEqual("progress", advanced > 0, true);
        in.skipBytes(advanced);
        return advanced;
    }

    private static void compareWithNetty(byte[] bytes, List<Frame> frames) {
        try (var netty = new LeakCheckedChannel()) {
            var channel = netty.channel;
            channel.pipeline().addLast(new WebSocket13FrameDecoder(NETTY));
            int start = 0;
            for (var frame : frames.subList(0, Math.min(frames.size(), COMPARED_FRAMES_MAX))) {
                channel.writeInbound(netty.piece(bytes, start, frame.end() - 1 - start));
                requireEqual(
                        "Netty ends the frame earlier",
                        channel.inboundMessages().size(),
                        0);
                channel.writeInbound(netty.piece(bytes, frame.end() - 1, 1));
                requireEqual(
                        "frames that Netty ends here", channel.inboundMessages().size(), 1);
                requireEqual(
                        "close frame for Netty",
                        channel.inboundMessages().peek() instanceof CloseWebSocketFrame,
                        frame.closed());
                channel.releaseInbound();
                if (frame.closed()) {
                    return; // Netty discards what follows.
                }
                start = frame.end();
            }
        } catch (DecoderException _) {
            // Netty checks the frames, which the gateway leaves to the two ends.
        }
    }
}
