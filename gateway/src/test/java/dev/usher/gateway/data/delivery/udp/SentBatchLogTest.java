package dev.usher.gateway.data.delivery.udp;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.data.delivery.spool.SpoolBatch;
import dev.usher.gateway.data.delivery.spool.SpoolOrigin;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class SentBatchLogTest {
    private static final SpoolOrigin SENDER = new SpoolOrigin(IpAddress.v4(1), 2, IpAddress.v4(3), 4, "", "");

    private final SentBatchLog log = new SentBatchLog();
    private final Random random = new Random(1);

    @Test
    void batchesOfAnySizeComeBackUnchanged() {
        var expected = new ArrayDeque<SpoolBatch>();
        for (int i = 0; i < 2000; i++) {
            if (expected.isEmpty() || random.nextBoolean()) {
                expected.add(batch(2 + random.nextInt(1 << random.nextInt(17))));
                log.add(expected.getLast(), List.of(), i);
            } else if (random.nextBoolean()) {
                assertThat(log.forgetFirst()).isEqualTo(expected.removeFirst().messages());
            } else {
                log.removeFirst((batch, _) -> assertThat(batch).isEqualTo(expected.removeFirst()));
            }
        }
    }

    @Test
    void templatesCountOnceAndUntilTheirLastBatchHasLeft() {
        var templates = List.of(batch(10_000));
        log.add(batch(2), templates, 0);
        log.add(batch(2), templates, 0);

        assertThat(log.bytes()).isBetween(10_000L, 11_000L);
        log.forgetFirst();
        assertThat(log.bytes()).isGreaterThan(10_000);
        log.forgetFirst();
        assertThat(log.bytes()).isZero();
    }

    private SpoolBatch batch(int bytes) {
        var payload = new byte[bytes];
        random.nextBytes(payload);
        return new SpoolBatch(
                SENDER,
                SpoolBatch.Kind.DATAGRAMS,
                random.nextLong(),
                true,
                1 + random.nextInt(9),
                ByteBuffer.wrap(payload));
    }
}
