package dev.usher.gateway.fuzz;

import dev.usher.gateway.data.relay.http.h2.Http2ParserChecks;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http2.Http2Flags;
import io.netty.handler.codec.http2.Http2FrameTypes;

/// Jazzer target: frames and header blocks of HTTP/2. [Http2ParserChecks] says what must hold.
public final class Http2Fuzz {
    private static final int BYTES_MAX = 20_000;
    private static final int BLOCKS_MAX = 8;

    private Http2Fuzz() {}

    /// The first byte chooses requests or responses, the limit of a head, and whether frames or bare header blocks
    /// follow. The second chooses the size of the pieces.
    public static void fuzzerTestOneInput(byte[] data) {
        if (data.length > 2) {
            var bytes = Repetitions.expand(data, 2, BYTES_MAX);
            boolean requests = (data[0] & 1) == 0;
            int headBytesMax = (data[0] & 2) == 0 ? 8192 : 256;
            var frames = (data[0] & 4) == 0 ? bytes : framesOfBlocks(bytes);
            Http2ParserChecks.check(frames, requests, headBytesMax, Repetitions.pieceBytes(data[1], frames));
        }
    }

    /// Frames header blocks, so that a mutation of a block need not fit a frame's length. A block ends at the byte
    /// `0xff`; its first byte says whether it ends its stream, whether it is a trailer, and how often it is sent.
    private static byte[] framesOfBlocks(byte[] bytes) {
        var frames = Unpooled.buffer();
        int stream = 1;
        int start = 0;
        for (int block = 0; block < BLOCKS_MAX && start < bytes.length; block++) {
            int options = bytes[start++];
            int end = start;
            while (end < bytes.length && bytes[end] != (byte) 0xff) {
                end++;
            }
            for (int sent = 0; sent <= (options >> 2 & 3); sent++) {
                stream += (options & 2) == 0 ? 2 : 0;
                frames.writeMedium(end - start).writeByte(Http2FrameTypes.HEADERS);
                frames.writeByte(Http2Flags.END_HEADERS | options & Http2Flags.END_STREAM);
                frames.writeInt(stream).writeBytes(bytes, start, end - start);
            }
            start = end + 1;
        }
        return ByteBufUtil.getBytes(frames);
    }
}
