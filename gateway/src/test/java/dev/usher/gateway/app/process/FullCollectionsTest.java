package dev.usher.gateway.app.process;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.data.count.ReceiveBufferFill;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FullCollectionsTest {
    private static final long SECOND = 1_000_000_000;

    private final FakeOldGeneration old = new FakeOldGeneration();
    private final ReceiveBufferFill fill = new ReceiveBufferFill();
    private final FullCollections collections = new FullCollections(old, fill::takeShortestNanos);
    private long nowNanos = Long.MAX_VALUE - SECOND;
    private ReceiveBufferFill.SocketFill socket = fill.ofSocket(8 << 20, nowNanos);

    @ParameterizedTest
    @CsvSource({"0, 10, 64", "0, 100, 150", "500, 100, 500"})
    void collectsOnceAboveTheLimit(long initialMib, long liveMib, long limitMib) {
        old.initialMib = initialMib;
        old.liveMib = liveMib;
        old.usedMib = limitMib;
        pass(20, 0);
        assertThat(old.collected).isZero();

        old.usedMib++;
        pass(20, 0);

        assertThat(old.collected).isOne();
    }

    @Test
    void aStartIsNotInterrupted() {
        old.usedMib = 300;
        pass(10, 0);
        assertThat(old.collected).isZero();

        pass(1, 0);

        assertThat(old.collected).isOne();
    }

    @ParameterizedTest
    @CsvSource({"8192, 20000, 1", "8192, 60000, 0", "32768, 60000, 1", "208, 0, 1", "208, 2000, 0"})
    void collectsOnlyIfTheReceiveBufferOutlastsThePause(int bufferKib, int perSecond, int expected) {
        socket = fill.ofSocket(bufferKib << 10, nowNanos);
        old.usedMib = 65;

        pass(20, perSecond);

        assertThat(old.collected).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"208, 0", "4096, 1", "8192, 1"})
    void theBufferMustHoldABurstAfterSilence(int bufferKib, int expected) {
        socket = fill.ofSocket(bufferKib << 10, nowNanos);
        pass(1, 1);
        pass(3600, 0);
        old.usedMib = 65;

        pass(20, 0);

        assertThat(old.collected).isEqualTo(expected);
    }

    @Test
    void aBurstPutsItOffForAMinuteHoweverMuchGarbageFollows() {
        pass(20, 20_000);
        old.usedMib = 65;
        pass(1, 100_000);
        old.usedMib = 1000;
        pass(59, 20_000);
        assertThat(old.collected).isZero();

        pass(2, 20_000);

        assertThat(old.collected).isOne();
    }

    @Test
    void whatQueuedUpDuringACollectionDoesNotPutOffTheNext() {
        old.usedMib = 65;
        pass(11, 0);
        pass(1, 100_000);

        old.usedMib = 65;
        pass(1, 0);

        assertThat(old.collected).isEqualTo(2);
    }

    @Test
    void aSlowMachineIsJudgedByItsLastPause() {
        old.pauseNanos = 2 * SECOND;
        old.usedMib = 65;
        pass(20, 20_000);

        assertThat(old.collected).isZero();
    }

    private void pass(int seconds, int datagramsPerSecond) {
        for (int second = 0; second < seconds; second++) {
            for (int count = 0; count < datagramsPerSecond; count++) {
                socket.onDatagram(250, nowNanos + count * SECOND / datagramsPerSecond);
            }
            nowNanos += SECOND;
            collections.check();
        }
    }

    private static final class FakeOldGeneration implements FullCollections.OldGeneration {
        long initialMib;
        long liveMib;
        long usedMib;
        long pauseNanos;
        int collected;

        @Override
        public long lastPauseNanos() {
            return pauseNanos;
        }

        @Override
        public long initialBytes() {
            return initialMib << 20;
        }

        @Override
        public long usedBytes() {
            return usedMib << 20;
        }

        @Override
        public long bytesAfterLastCollection() {
            return liveMib << 20;
        }

        @Override
        public void collect() {
            usedMib = liveMib;
            collected++;
        }
    }
}
