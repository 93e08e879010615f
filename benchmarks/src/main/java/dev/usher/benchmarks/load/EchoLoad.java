package dev.usher.benchmarks.load;

import dev.usher.benchmarks.wire.Http2Frames;
import dev.usher.foundation.time.Ticker;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.handler.codec.http2.Http2CodecUtil;
import io.netty.handler.codec.http2.Http2FrameTypes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/// Sends messages on long gRPC streams to a Director that returns them, with one message in flight on each
/// stream. *Immutable.*
public final class EchoLoad {

    private static final double NANOS_PER_SECOND = 1e9;

    private final byte[] firstOutput;
    private final byte[] message;
    private final int connections;
    private final int streams;

    /// `head` is the HEADERS frame that opens a stream, `message` the payload of each DATA frame.
    public EchoLoad(byte[] head, byte[] message, int connections, int streams) {
        this.message = Http2Frames.frame(Http2FrameTypes.DATA, 0, message);
        this.connections = connections;
        this.streams = streams;
        this.firstOutput = firstOutput(head);
    }

    /// Runs one window on a port on loopback. Its errors are streams and connections that ended before it did.
    public LoadResult run(int port, Duration duration) throws InterruptedException {
        var ticker = Ticker.system();
        var group = new MultiThreadIoEventLoopGroup(1, EpollIoHandler.newFactory());
        var handlers = new ArrayList<EchoConnection>();
        try {
            var loop = group.next();
            var start = ticker.nanos();
            for (var left = connections; left > 0; left--) {
                var handler = new EchoConnection(firstOutput, message, streams);
                LoadTarget.plain(port).connect(group, handler);
                handlers.add(handler);
            }
            Thread.sleep(duration);
            return loop.submit(() -> result(handlers, (ticker.nanos() - start) / NANOS_PER_SECOND))
                    .sync()
                    .getNow();
        } finally {
            group.shutdownGracefully(0, 1, TimeUnit.SECONDS).sync();
        }
    }

    private static LoadResult result(List<EchoConnection> handlers, double seconds) {
        return new LoadResult(
                handlers.stream().mapToLong(EchoConnection::messages).sum(),
                seconds,
                handlers.stream().mapToLong(EchoConnection::errors).sum());
    }

    private byte[] firstOutput(byte[] head) {
        var out = Unpooled.buffer();
        out.writeBytes(Http2CodecUtil.connectionPrefaceBuf()).writeBytes(Http2Frames.settings());
        for (var stream = 0; stream < streams; stream++) {
            Http2Frames.write(out, head, 2 * stream + 1);
            Http2Frames.write(out, message, 2 * stream + 1);
        }
        return ByteBufUtil.getBytes(out);
    }
}
