package dev.usher.gateway.data.relay.http.h2;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.usher.gateway.data.relay.http.LeakCheckedChannel;
import dev.usher.gateway.data.relay.http.h2.Http2FrameEvent.FrameType;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.http2.DefaultHttp2FrameReader;
import io.netty.handler.codec.http2.DefaultHttp2HeadersDecoder;
import io.netty.handler.codec.http2.Http2CodecUtil;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2FrameAdapter;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2Settings;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/// Keeps what Netty's reader of HTTP/2 frames finds, up to its first error.
final class NettyFrameRecorder extends Http2FrameAdapter {

    private static final int HEADER_BYTES_MAX = 1 << 20;

    final List<Http2FrameEvent> events = new ArrayList<>();
    final List<Http2Headers> blocks = new ArrayList<>();
    boolean failed;

    private int initialWindow = Http2CodecUtil.DEFAULT_WINDOW_SIZE;
    private long streamsMax = Long.MAX_VALUE;

    static NettyFrameRecorder read(byte[] bytes) {
        var recorder = new NettyFrameRecorder();
        try (var connection = new LeakCheckedChannel();
                var reader = new DefaultHttp2FrameReader(new DefaultHttp2HeadersDecoder(false, HEADER_BYTES_MAX))) {
            var pipeline = connection.channel.pipeline().addLast(new ChannelInboundHandlerAdapter());
            reader.readFrame(pipeline.firstContext(), Unpooled.wrappedBuffer(bytes), recorder);
        } catch (Http2Exception _) {
            recorder.failed = true;
        }
        return recorder;
    }

    @Override
    public int onDataRead(ChannelHandlerContext ctx, int streamId, ByteBuf data, int padding, boolean end) {
        int bytes = data.readableBytes() + padding;
        events.add(Http2FrameEvent.of(FrameType.DATA, streamId, bytes, data.toString(ISO_8859_1), end));
        return bytes;
    }

    @Override
    public void onHeadersRead(ChannelHandlerContext ctx, int streamId, Http2Headers headers, int padding, boolean end) {
        blocks.add(headers);
        events.add(Http2FrameEvent.of(FrameType.HEADERS, streamId, end));
    }

    @Override
    public void onHeadersRead(
            ChannelHandlerContext ctx,
            int streamId,
            Http2Headers headers,
            int dependency,
            short weight,
            boolean exclusive,
            int padding,
            boolean end) {
        onHeadersRead(ctx, streamId, headers, padding, end);
    }

    @Override
    public void onRstStreamRead(ChannelHandlerContext ctx, int streamId, long error) {
        events.add(Http2FrameEvent.of(FrameType.RESET, streamId, error));
    }

    @Override
    public void onSettingsAckRead(ChannelHandlerContext ctx) {
        events.add(Http2FrameEvent.of(FrameType.SETTINGS, 0, true, initialWindow, streamsMax));
    }

    @Override
    public void onSettingsRead(ChannelHandlerContext ctx, Http2Settings settings) {
        initialWindow = Objects.requireNonNullElse(settings.initialWindowSize(), initialWindow);
        streamsMax = Objects.requireNonNullElse(settings.maxConcurrentStreams(), streamsMax);
        events.add(Http2FrameEvent.of(FrameType.SETTINGS, 0, false, initialWindow, streamsMax));
    }

    @Override
    public void onPingRead(ChannelHandlerContext ctx, long data) {
        events.add(Http2FrameEvent.of(FrameType.PING, 0, false, data));
    }

    @Override
    public void onPingAckRead(ChannelHandlerContext ctx, long data) {
        events.add(Http2FrameEvent.of(FrameType.PING, 0, true, data));
    }

    @Override
    public void onGoAwayRead(ChannelHandlerContext ctx, int lastStreamId, long error, ByteBuf debugData) {
        events.add(Http2FrameEvent.of(FrameType.GO_AWAY, lastStreamId, error));
    }

    @Override
    public void onWindowUpdateRead(ChannelHandlerContext ctx, int streamId, int increment) {
        events.add(Http2FrameEvent.of(FrameType.WINDOW_UPDATE, streamId, increment));
    }
}
