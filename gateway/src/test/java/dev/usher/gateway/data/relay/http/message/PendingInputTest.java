package dev.usher.gateway.data.relay.http.message;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.channel.embedded.EmbeddedChannel;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class PendingInputTest {

    private static final String PARTIAL_HEAD = "GET / HT";

    private final EmbeddedChannel channel = new EmbeddedChannel();
    private final PendingInput pending = new PendingInput();

    @AfterEach
    void close() {
        pending.release();
        channel.finishAndReleaseAll();
    }

    @Test
    void fewBytesDoNotRetainALargeBuffer() {
        var read = read(64 * 1024);

        pending.hold(read, channel);

        assertThat(read.refCnt()).as("references to the large buffer").isEqualTo(1);
        assertThat(bytes().capacity()).isLessThan(1024);
        assertThat(bytes().toString(US_ASCII)).isEqualTo(PARTIAL_HEAD);
        read.release();
    }

    @Test
    void aSmallBufferIsRetainedWithoutCopying() {
        var read = read(1024);

        pending.hold(read, channel);

        assertThat(bytes()).isSameAs(read);
        read.release();
    }

    private ByteBuf read(int capacity) {
        var read = channel.alloc().directBuffer(capacity);
        read.writeCharSequence(PARTIAL_HEAD, US_ASCII);
        return read;
    }

    private ByteBuf bytes() {
        return Objects.requireNonNull(pending.bytes());
    }
}
