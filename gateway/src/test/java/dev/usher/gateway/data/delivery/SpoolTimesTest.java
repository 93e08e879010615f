package dev.usher.gateway.data.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.Unpooled;
import org.junit.jupiter.api.Test;

class SpoolTimesTest {
    private final SpoolTimes times = new SpoolTimes();

    @Test
    void aBurstBehindAWrittenBatchMovesByOnlyOneMillisecond() {
        times.onWritten(arrivedAt(5_000), false);

        assertThat(spool(5_000, true)).isEqualTo(5_001);
        assertThat(spool(5_000, true)).isEqualTo(5_001);
        assertThat(spool(5_000, false)).isEqualTo(5_001);
        assertThat(spool(5_002, false)).isEqualTo(5_002);
    }

    @Test
    void timesFollowAClockThatWasSetFarBackOnceNothingIsUnconfirmed() {
        times.onWritten(arrivedAt(90_000), false);

        assertThat(spool(5_000, true)).isEqualTo(90_001);
        assertThat(spool(5_000, false)).isEqualTo(5_000);
    }

    private long spool(long arrivalMillis, boolean followsUnconfirmed) {
        var batch = arrivedAt(arrivalMillis);
        times.onSpooled(batch, followsUnconfirmed);
        return batch.arrivalMillis;
    }

    private static MessageBatch arrivedAt(long millis) {
        return new MessageBatch(Unpooled.EMPTY_BUFFER, false, false, 0, millis);
    }
}
