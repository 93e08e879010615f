package dev.usher.gateway.data.count;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HeavyHittersTest {
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void oneInAHundredIsFoundAmongAHundredThousandWithinTheStatedError(int seed) {
        var random = new Random(seed);
        var parts = List.of(new HeavyHitters<Integer>(), new HeavyHitters<Integer>());
        var counts = new long[100_000];
        var bytes = new long[counts.length];
        for (int i = 0; i < 200_000; i++) {
            int key = i % 5000 == 1 ? 1 : random.nextInt(100) == 0 ? 0 : 2 + random.nextInt(counts.length - 2);
            int size = key == 1 ? 5000 : random.nextInt(200);
            parts.get(random.nextInt(2)).of(key).add(1, size);
            counts[key]++;
            bytes[key] += size;
        }

        var sum = new HeavyHitters<Integer>();
        parts.forEach(sum::addAll);

        assertThat(sum.all()).hasSizeLessThanOrEqualTo(HeavyHitters.KEYS_MAX).containsKeys(0, 1);
        long bytesError = LongStream.of(bytes).sum() / HeavyHitters.RANKS;
        sum.all().forEach((key, found) -> {
            assertThat(counts[key] - found.count()).isBetween(0L, 200_000L / HeavyHitters.RANKS);
            assertThat(bytes[key] - found.bytes()).isBetween(0L, bytesError);
        });
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 3, 1500, Long.MAX_VALUE})
    void theWeightOfARankIsThatOfTheSortedWeights(long bound) {
        var weights = new Random(bound).longs(100, 0, bound).toArray();
        var sorted = weights.clone();
        Arrays.sort(sorted);

        for (int rank = 1; rank <= weights.length; rank++) {
            assertThat(HeavyHitters.weightOfRank(weights, rank)).isEqualTo(sorted[weights.length - rank]);
        }
    }
}
