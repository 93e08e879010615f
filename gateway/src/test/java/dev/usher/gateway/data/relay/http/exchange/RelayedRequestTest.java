package dev.usher.gateway.data.relay.http.exchange;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.FakeTicker;
import dev.usher.gateway.data.relay.http.message.BodySink;
import dev.usher.gateway.data.relay.http.message.UnfinishedInputBudget;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// The budget has room for the copy of one large body.
class RelayedRequestTest {
    private static final int LARGE = 1 << 20;

    private final AtomicBoolean plentiful = new AtomicBoolean(true);
    private final FakeTicker ticker = new FakeTicker();
    private final HttpEventLoopState loop = new HttpEventLoopState(
            ticker, new Random(7), LARGE, new BodyCopyBudget(LARGE, plentiful::get), new UnfinishedInputBudget(LARGE));
    private final List<RelayedRequest> requests = new ArrayList<>();

    @AfterEach
    void theWholeBudgetReturns() {
        requests.forEach(RelayedRequest::release);
        plentiful.set(true);

        assertThat(loop.bodyCopies.tryTake(LARGE)).isTrue();
        assertThat(loop.bodyCopies.tryTake(1)).isFalse();
    }

    @Test
    void largeBodiesShareTheBudgetAndSmallOnesNeedNone() {
        var first = send(LARGE);
        assertThat(isKept(first)).isTrue();
        assertThat(isKept(send(LARGE))).isFalse();
        assertThat(isKept(send(64 * 1024))).isTrue();

        first.releaseCopy();

        assertThat(isKept(send(LARGE))).isTrue();
    }

    @Test
    void noLargeBodyIsKeptWhileMemoryIsShort() {
        plentiful.set(false);

        assertThat(isKept(send(64 * 1024))).isTrue();
        assertThat(isKept(send(64 * 1024 + 1))).isFalse();
    }

    @Test
    void aLargeCopyExpiresUnlessItWaitsForADirector() {
        var sent = send(LARGE / 2);
        var waiting = send(LARGE / 2);
        var small = send(1);
        waiting.onDirectorLost();
        ticker.advance(Duration.ofSeconds(10));

        sent.expireCopy(ticker.nanos() - 1);
        assertThat(isKept(sent)).isTrue();
        requests.forEach(request -> request.expireCopy(ticker.nanos()));

        assertThat(requests).filteredOn(RelayedRequestTest::isKept).containsExactly(waiting, small);
    }

    @Test
    void aRepeatedBodyHasItsOwnBytesOfBuffersThatOtherStreamsFilledToo() {
        for (int seed = 0; seed < 50; seed++) {
            var random = new Random(seed);
            var request = send(0);
            var expected = Unpooled.buffer();
            var reads = new ArrayList<ByteBuf>();
            while (expected.readableBytes() < LARGE / 4) {
                var bytes = new byte[1 + random.nextInt(100_000)];
                random.nextBytes(bytes);
                var read = Unpooled.wrappedBuffer(bytes);
                reads.add(read);
                while (read.isReadable()) {
                    int count = Math.min(read.readableBytes(), 1 + random.nextInt(16_384));
                    expected.writeBytes(read, read.readerIndex(), count);
                    request.write(read, count);
                    read.skipBytes(Math.min(read.readableBytes(), random.nextInt(1 + 1000 * seed)));
                }
                read.release();
            }

            assertThat(repeat(request)).as("seed %d", seed).isEqualTo(expected);
            assertThat(reads.stream()
                            .filter(read -> read.refCnt() > 0)
                            .mapToInt(ByteBuf::capacity)
                            .sum())
                    .isBetween(1, request.heldBytes());
            request.releaseCopy();
            assertThat(reads).allMatch(read -> read.refCnt() == 0);
        }
    }

    private static ByteBuf repeat(RelayedRequest request) {
        var received = Unpooled.buffer();
        request.onDirectorLost();
        request.sendTo(
                new BodySink() {
                    @Override
                    public void write(ByteBuf in, int count) {
                        received.writeBytes(in, count);
                    }

                    @Override
                    public void end(byte[] trailer) {}
                },
                true);
        return received;
    }

    private static boolean isKept(RelayedRequest request) {
        return request.mayRepeat(ResponseFailure.NOT_PROCESSED);
    }

    private RelayedRequest send(int bytes) {
        var request = new RelayedRequest(loop, UnpooledByteBufAllocator.DEFAULT, null);
        requests.add(request);
        request.sendTo(BodySink.DISCARDING, true);
        request.write(Unpooled.wrappedBuffer(new byte[bytes]), bytes);
        return request;
    }
}
