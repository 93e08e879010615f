package dev.usher.gateway.data.count;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class LatencyHistogramTest {
    private final LatencyHistogram histogram = new LatencyHistogram();

    @Test
    void everyDurationIsKeptWithinSevenPercent() {
        for (long micros = 1; micros < Integer.MAX_VALUE; micros += 1 + micros / 50) {
            histogram.record(micros * 1000);

            assertThat(histogram.percentileMicros(50) / (double) micros).isBetween(0.93, 1.07);
            histogram.moveTo(new LatencyHistogram());
        }
    }

    @Test
    void percentilesCoverMergedAndExtremeDurations() {
        var other = new LatencyHistogram();
        other.record(Long.MAX_VALUE);
        histogram.record(-1);

        other.moveTo(histogram);

        assertThat(histogram.percentileMicros(50)).isOne();
        assertThat(histogram.percentileMicros(99)).isGreaterThan(2_000_000_000);
        assertThat(other.percentileMicros(99)).isZero();
    }
}
