package dev.usher.gateway.data.relay.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.FakeTicker;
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
    private final HttpEventLoopState loop =
            new HttpEventLoopState(ticker, new Random(7), LARGE, new BodyCopyBudget(LARGE, plentiful::get));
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

    private static boolean isKept(RelayedRequest request) {
        return request.mayRepeat(ResponseFailure.NOT_PROCESSED);
    }

    @SuppressWarnings("NullAway") // The stream does not use its exchange.
    private RelayedRequest send(int bytes) {
        var request = new RelayedRequest(loop, UnpooledByteBufAllocator.DEFAULT);
        requests.add(request);
        request.sendTo(new DiscardingStream(), null, 0);
        request.write(Unpooled.wrappedBuffer(new byte[bytes]), bytes);
        return request;
    }

    private static final class DiscardingStream implements DirectorStream {
        @Override
        public void startRequest(HttpExchange exchange, HttpHead request, int bodyBytesHere) {}

        @Override
        public void write(ByteBuf in, int count) {
            in.skipBytes(count);
        }

        @Override
        public void end(byte[] trailer) {}

        @Override
        public void flush() {}

        @Override
        public void endOutput() {}

        @Override
        public void setReading(boolean enabled) {}

        @Override
        public boolean isWritable() {
            return true;
        }

        @Override
        public long pendingBytes() {
            return 0;
        }

        @Override
        public long receivedBytes() {
            return 0;
        }

        @Override
        public boolean reportsUnprocessed() {
            return true;
        }

        @Override
        public void release(boolean requestComplete) {}
    }
}
