package dev.usher.gateway.data.relay.http.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.testkit.SeededRuns;
import io.netty.buffer.Unpooled;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class GrpcMessagePositionTest {
    @Test
    void whatAMessageLacksIsKnownOnlyAfterItsPrefix() {
        var bytes = Unpooled.buffer().writeByte(1).writeInt(70_000).writeZero(70_000);

        assertThat(IntStream.of(0, 4, 5, 1005, 70_005)
                        .mapToLong(
                                count -> GrpcMessagePosition.remaining(GrpcMessagePosition.advance(0, bytes, count))))
                .containsExactly(0L, 0L, 70_000L, 69_000L, 0L);
    }

    @Test
    void findsTheEndsOfMessagesHoweverTheyAreSplit() {
        SeededRuns.forAll(300, random -> {
            var bytes = Unpooled.buffer();
            var ends = new TreeSet<Integer>();
            for (int i = 0; i < 4; i++) {
                int length = random.nextInt(random.nextBoolean() ? 3 : 600);
                ends.add(bytes.writeByte(random.nextInt(2))
                        .writeInt(length)
                        .writeZero(length)
                        .writerIndex());
            }
            long position = 0;
            while (bytes.isReadable()) {
                int count = Math.min(1 + random.nextInt(12), bytes.readableBytes());
                position = GrpcMessagePosition.advance(position, bytes, count);
                int index = bytes.skipBytes(count).readerIndex();

                assertThat(GrpcMessagePosition.atBoundary(position)).isEqualTo(ends.contains(index));
                assertThat(GrpcMessagePosition.messages(position))
                        .isEqualTo(Math.min(2, ends.headSet(index, true).size()));
            }
        });
    }
}
