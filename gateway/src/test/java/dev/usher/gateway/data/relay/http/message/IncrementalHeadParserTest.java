package dev.usher.gateway.data.relay.http.message;

import static dev.usher.gateway.testkit.SeededRuns.forAll;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.buffer.UnpooledHeapByteBuf;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class IncrementalHeadParserTest {

    private static final int LIMIT = 8192;

    private IncrementalHeadParser parser = new IncrementalHeadParser();
    private final HttpHead head = new HttpHead(true);

    static Stream<String> messages() {
        return HttpHeadParserTest.messages();
    }

    /// A head that arrives in pieces has the same result as one that arrives at once. Without any line feed
    /// it has no end, and may be rejected later.
    @ParameterizedTest
    @MethodSource("messages")
    void aHeadInPiecesHasTheSameResult(String message) {
        int whole = HttpHeadParser.parse(bytes(message), new HttpHead(true), LIMIT);

        forAll(20, random -> {
            parser = new IncrementalHeadParser();
            var in = Unpooled.buffer(message.length());
            int result = HttpHeadParser.INCOMPLETE;
            for (int at = 0; at < message.length() && result == HttpHeadParser.INCOMPLETE; ) {
                int next = Math.min(message.length(), at + 1 + random.nextInt(4));
                in.writeBytes(message.substring(at, next).getBytes(ISO_8859_1));
                at = next;
                result = parser.parse(in, head, LIMIT);
            }
            if (result != HttpHeadParser.INCOMPLETE || message.contains("\n")) {
                assertThat(result).as(message).isEqualTo(whole);
            }
        });
    }

    @Test
    void aHeadReceivedByteByByteIsCopiedOnlyAFewTimes() {
        var message = "GET / HTTP/1.1\r\nHost: a\r\nX-A: " + "a ,".repeat(2_500) + "\r\n\r\n";
        var in = new CountingBuffer(LIMIT);
        int result = HttpHeadParser.INCOMPLETE;
        for (int i = 0; i < message.length(); i++) {
            assertThat(result).isEqualTo(HttpHeadParser.INCOMPLETE);
            in.writeByte(message.charAt(i));
            result = parser.parse(in, head, LIMIT);
        }

        assertThat(result).isEqualTo(message.length());
        assertThat(in.copiedBytes).isLessThan(5L * message.length());
    }

    @Test
    void aHeadWithoutAnEndIsTooLargeAtTheFirstByteOverTheLimit() {
        var in = Unpooled.buffer(LIMIT + 1).writeBytes("GET / HTTP/1.1\r\nX: ".getBytes(ISO_8859_1));
        while (in.readableBytes() < LIMIT) {
            assertThat(parser.parse(in, head, LIMIT)).isEqualTo(HttpHeadParser.INCOMPLETE);
            in.writeByte('x');
        }
        assertThat(parser.parse(in, head, LIMIT)).isEqualTo(HttpHeadParser.INCOMPLETE);

        assertThat(parser.parse(in.writeByte('x'), head, LIMIT)).isEqualTo(HttpHeadParser.TOO_LARGE);
    }

    private static ByteBuf bytes(String text) {
        return Unpooled.wrappedBuffer(text.getBytes(ISO_8859_1));
    }

    /// Counts the bytes that the parser copies from it.
    private static final class CountingBuffer extends UnpooledHeapByteBuf {

        private long copiedBytes;

        CountingBuffer(int capacity) {
            super(UnpooledByteBufAllocator.DEFAULT, capacity, capacity);
        }

        @Override
        public ByteBuf getBytes(int index, byte[] to, int start, int length) {
            copiedBytes += length;
            return super.getBytes(index, to, start, length);
        }
    }
}
