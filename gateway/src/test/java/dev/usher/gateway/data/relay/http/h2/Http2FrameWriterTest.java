package dev.usher.gateway.data.relay.http.h2;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.data.relay.http.h2.frame.Http2EventLoopState;
import dev.usher.gateway.data.relay.http.h2.frame.Http2FrameWriter;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.channel.embedded.EmbeddedChannel;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class Http2FrameWriterTest {

    @Test
    void framesForAPeerThatDoesNotReadTakeLittleMoreMemoryThanIsCounted() {
        var capacity = new AtomicLong();
        var channel = new EmbeddedChannel(new ChannelOutboundHandlerAdapter() {
            @Override
            public void write(ChannelHandlerContext ctx, Object frames, ChannelPromise promise) {
                capacity.addAndGet(((ByteBuf) frames).capacity());
                ctx.write(frames, promise);
            }

            @Override
            public void flush(ChannelHandlerContext ctx) {}
        });
        var writer = new Http2FrameWriter(channel, new Http2EventLoopState(new Random(1)).flushQueue);

        while (channel.isWritable()) {
            writer.writeWindowUpdate(0, 1);
            writer.writeData(1, Unpooled.wrappedBuffer(new byte[9000]), 9000);
            writer.flush();
        }

        assertThat(capacity.get()).isLessThan(6 * writer.pendingBytes());
        channel.close();
    }
}
