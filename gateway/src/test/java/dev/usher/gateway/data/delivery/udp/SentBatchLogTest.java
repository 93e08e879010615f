package dev.usher.gateway.data.delivery.udp;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.data.delivery.DatagramQueue;
import dev.usher.gateway.data.delivery.DatagramSource;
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
                var queue = queue(1 + random.nextInt(9), 1 << random.nextInt(16));
                expected.add(queue.copyFirst(queue.size(), i));
                log.add(queue, queue.size(), List.of(), i, i);
            } else if (random.nextBoolean()) {
                assertThat(log.firstStamp()).isEqualTo(expected.removeFirst().arrivalMillis());
                log.forgetFirst();
            } else {
                log.removeFirst(nanos -> nanos, (batch, _) -> assertThat(batch).isEqualTo(expected.removeFirst()));
            }
        }
    }

    @Test
    void templatesCountOnceAndUntilTheirLastBatchHasLeft() {
        var templates = List.of(batch(10_000));
        log.add(queue(1, 2), 1, templates, 0, 0);
        log.add(queue(1, 2), 1, templates, 0, 0);

        assertThat(log.bytes()).isBetween(10_000L, 11_000L);
        log.forgetFirst();
        assertThat(log.bytes()).isGreaterThan(10_000);
        log.forgetFirst();
        assertThat(log.bytes()).isZero();
    }

    /// Returns a queue whose datagrams are shorter than `lengthBound`, and have a PROXY header of three bytes besides.
    private DatagramQueue queue(int datagrams, int lengthBound) {
        var queue = new DatagramQueue(null);
        for (int i = 0; i < datagrams; i++) {
            var datagram = new byte[3 + random.nextInt(lengthBound)];
            random.nextBytes(datagram);
            queue.append(datagram.length, new DatagramSource(SENDER, 3, true)).writeBytes(datagram);
        }
        return queue;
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
