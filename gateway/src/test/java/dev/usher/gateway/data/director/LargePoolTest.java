package dev.usher.gateway.data.director;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.core.config.cluster.BalancingPolicy;
import dev.usher.gateway.core.exchange.HashKeys;
import dev.usher.gateway.core.snapshot.Director;
import dev.usher.gateway.core.status.ExclusionReason;
import dev.usher.gateway.data.relay.http.exchange.TriedDirectors;
import dev.usher.gateway.testkit.SampleClusters;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Balancing over up to 64 Directors, whose indexes change.
@Tag("full")
class LargePoolTest {
    private static final int KEYS = 1 << 16;

    @Test
    void hashingOver64IsWithinAFifthOfEqualShares() {
        var counts = new int[64];
        Arrays.stream(homes(SampleClusters.poolDirectors(64))).forEach(index -> counts[index]++);

        assertThat(Arrays.stream(counts))
                .allSatisfy(count -> assertThat(count * 64.0 / KEYS).isBetween(0.8, 1.2));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 4, 16, 25, 63})
    void aFurtherDirectorTakesOnlyItsShareOfTheKeys(int size) {
        var before = homes(SampleClusters.poolDirectors(size));
        var after = homes(SampleClusters.poolDirectors(size + 1));

        var moved = IntStream.range(0, KEYS)
                .filter(key -> before[key] != after[key])
                .map(key -> after[key])
                .toArray();

        assertThat(Arrays.stream(moved).distinct()).containsExactly(size);
        assertThat((double) moved.length / KEYS).isLessThan(1.3 / (size + 1));
    }

    @Test
    void aClusterKeepsTheAssignmentOfReleasedGatewaysWhicheverDirectorsAreOut() {
        var directors = SampleClusters.directors(15);
        var rotation = rotation(directors);
        var table = new RendezvousTable(rotation, rotation::shares);
        var random = new Random(1);

        for (int i = 0; i < 2_000; i++) {
            long key = random.nextLong();
            long candidates = random.nextInt(1, 1 << 15);
            var released = IntStream.range(0, 15)
                    .filter(index -> (candidates >> index & 1) != 0)
                    .boxed()
                    .max(Comparator.comparingLong(index -> HashKeys.mix(HashKeys.mix(
                                            directors.get(index).name().value().hashCode())
                                    + (key & 16_383))
                            >>> 12));
            assertThat(released).contains(table.first(key, candidates));
        }
    }

    @Test
    void aChoiceHasAReasonForEachOf64AndLeavesOutFurtherOnes() {
        var choice = rotation(SampleClusters.poolDirectors(70)).startChoice(1L << 63);

        assertThat(choice.directors()).hasSize(64);
        assertThat(choice.remaining()).isEqualTo(Long.MAX_VALUE);
        assertThat(choice.reason(63)).isEqualTo(ExclusionReason.ALREADY_TRIED);
        assertThat(choice.reason(15)).isNull();
    }

    @Test
    void aRetryAvoidsTheSameDirectorAfterIndexesHaveShifted() {
        var directors = SampleClusters.poolDirectors(3);
        var tried = new TriedDirectors();
        tried.reindex(rotation(directors).cluster());
        tried.add(1);

        tried.reindex(rotation(directors.subList(1, 3)).cluster());

        assertThat(tried.all()).isEqualTo(1);
    }

    private static int[] homes(List<Director> directors) {
        var picker = new DirectorPicker(rotation(directors), new Random(1));
        return IntStream.range(0, KEYS)
                .map(key -> picker.choose(picker.query(DirectorQuery.Traffic.REQUEST, key))
                        .picked())
                .toArray();
    }

    private static ServiceRotation rotation(List<Director> directors) {
        var cluster = SampleClusters.cluster(BalancingPolicy.CONSISTENT_HASH, directors);
        var states = new DirectorStateRegistry();
        directors.forEach(each -> states.of(each)
                .updateHealthCheckStatus(new DirectorRuntimeState.HealthStatus(DirectorHealth.UP, "", 0)));
        return new ServiceRotation(new ClusterBalancingState(cluster, states), SampleClusters.HTTP, 0);
    }
}
