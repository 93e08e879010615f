package dev.usher.gateway.data.delivery.queue;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.Unpooled;
import org.junit.jupiter.api.Test;

class SpoolTimesTest {
    private final SpoolTimes times = new SpoolTimes();

    @Test
    void aBurstBehindAWrittenBatchMovesByOnlyOneMillisecond() {
        times.onWritten(arrivedAt(5_000));

        assertThat(spool(5_000)).isEqualTo(5_001);
        assertThat(spool(5_000)).isEqualTo(5_001);
        assertThat(spool(5_000)).isEqualTo(5_001);
        assertThat(spool(5_002)).isEqualTo(5_002);
    }

    private long spool(long arrivalMillis) {
        var batch = arrivedAt(arrivalMillis);
        times.onSpooled(batch);
        return batch.arrivalMillis;
    }

    private static MessageBatch arrivedAt(long millis) {
        return new MessageBatch(Unpooled.EMPTY_BUFFER, false, false, 0, millis);
    }
}
