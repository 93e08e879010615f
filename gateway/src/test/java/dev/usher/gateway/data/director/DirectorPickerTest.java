package dev.usher.gateway.data.director;

import static dev.usher.gateway.testkit.SeededRuns.forAll;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.core.config.cluster.BalancingPolicy;
import dev.usher.gateway.core.snapshot.Cluster;
import dev.usher.gateway.core.snapshot.Director;
import dev.usher.gateway.core.snapshot.Director.Eligibility;
import dev.usher.gateway.data.count.InFlightSlot;
import dev.usher.gateway.data.director.DirectorQuery.Traffic;
import dev.usher.gateway.data.director.DirectorRuntimeState.HealthStatus;
import dev.usher.gateway.testkit.SampleClusters;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class DirectorPickerTest {

    private static final int PICKS = 50;

    @ParameterizedTest
    @EnumSource(BalancingPolicy.class)
    void picksOnlyCandidates(BalancingPolicy policy) {
        forAll(1_000, random -> {
            var cluster = anyCluster(policy, random);
            long excluded = random.nextLong();
            var picker = new Picks(cluster, random);

            for (int i = 0; i < PICKS; i++) {
                int pick = picker.next(excluded);
                assertThat(pick >= 0).isEqualTo(hasCandidate(cluster, excluded));
                assertThat(pick < 0 || isCandidate(cluster, excluded, pick)).isTrue();
            }
        });
    }

    @ParameterizedTest
    @EnumSource(BalancingPolicy.class)
    void everyCandidateIsPickedSometimes(BalancingPolicy policy) {
        forAll(200, random -> {
            var cluster = healthyCluster(policy, 2 + random.nextInt(14));
            var picker = new Picks(cluster, random);
            var picks = new int[cluster.directorCount()];
            for (int i = 0; i < 64 * cluster.directorCount(); i++) {
                picks[picker.next(0)]++;
            }

            assertThat(Arrays.stream(picks)).allMatch(count -> count > 0);
        });
    }

    @Test
    void neverPicksTheStrictlyBusiest() {
        forAll(1_000, random -> {
            var cluster = healthyCluster(BalancingPolicy.LEAST_REQUESTS, 2 + random.nextInt(40));
            for (int i = 0; i < cluster.directorCount(); i++) {
                occupy(cluster, i, i);
            }

            int pick = new Picks(cluster, random).next(0);

            assertThat(pick).isNotEqualTo(cluster.directorCount() - 1);
        });
    }

    @Test
    void picksTheLessBusyOfTwo() {
        forAll(200, random -> {
            var cluster = healthyCluster(BalancingPolicy.LEAST_REQUESTS, 2);
            int busy = random.nextInt(2);
            occupy(cluster, busy, 1 + random.nextInt(5));

            assertThat(new Picks(cluster, random).next(0)).isEqualTo(1 - busy);
        });
    }

    @Test
    void leastRequestsKeepsTheLoadsEven() {
        forAll(20, random -> {
            var cluster = healthyCluster(BalancingPolicy.LEAST_REQUESTS, 9);
            var picker = new Picks(cluster, random);
            for (int i = 0; i < 9_000; i++) {
                occupy(cluster, picker.next(0), 1);
            }

            var loads = new ArrayList<Integer>();
            for (int i = 0; i < cluster.directorCount(); i++) {
                loads.add(cluster.directorState(i).inFlight());
            }
            assertThat(loads).allSatisfy(load -> assertThat(load).isBetween(990, 1_010));
        });
    }

    @Test
    void roundRobinIsEven() {
        forAll(200, random -> {
            int size = 1 + random.nextInt(15);
            var cluster = healthyCluster(BalancingPolicy.ROUND_ROBIN, size);
            var picker = new Picks(cluster, random);
            var picks = new int[size];
            for (int i = 0; i < 7 * size; i++) {
                picks[picker.next(0)]++;
            }

            assertThat(picks).containsOnly(7);
        });
    }

    @Test
    void roundRobinStartsAtTheGivenPositionAndWrapsAround() {
        var directors = SampleClusters.directors(3);
        var directorStates = markAllUp(new DirectorStateRegistry(), directors);
        var state = balancingState(BalancingPolicy.ROUND_ROBIN, directors, directorStates, Integer.MAX_VALUE);

        var picker = new Picks(state, new Random(1));
        int first = picker.next(0);
        int second = picker.next(0);

        assertThat(first).isEqualTo(Integer.MAX_VALUE % 3);
        assertThat(second).isZero();
    }

    private static ClusterBalancingState anyCluster(BalancingPolicy policy, Random random) {
        var directors = new ArrayList<Director>();
        var directorStates = new DirectorStateRegistry();
        for (var director : SampleClusters.directors(random.nextInt(17))) {
            var eligibility = random.nextInt(3) > 0 ? Eligibility.ELIGIBLE : anyOf(Eligibility.values(), random);
            var health = random.nextInt(3) > 0 ? DirectorHealth.UP : anyOf(DirectorHealth.values(), random);
            directors.add(director.withEligibility(eligibility));
            directorStates.of(director).updateHealthCheckStatus(new HealthStatus(health, "", 0));
        }
        return balancingState(policy, directors, directorStates, random.nextInt(Integer.MAX_VALUE));
    }

    private static ClusterBalancingState healthyCluster(BalancingPolicy policy, int size) {
        var directors = SampleClusters.directors(size);
        return balancingState(policy, directors, markAllUp(new DirectorStateRegistry(), directors), 0);
    }

    private static DirectorStateRegistry markAllUp(DirectorStateRegistry directorStates, List<Director> directors) {
        directors.forEach(director ->
                directorStates.of(director).updateHealthCheckStatus(new HealthStatus(DirectorHealth.UP, "", 0)));
        return directorStates;
    }

    private static ClusterBalancingState balancingState(
            BalancingPolicy policy, List<Director> directors, DirectorStateRegistry directorStates, int position) {
        Cluster cluster = SampleClusters.cluster(policy, directors);
        directorStates.ofCluster(cluster.name()).roundRobinPosition.set(position);
        return new ClusterBalancingState(cluster, directorStates);
    }

    private static boolean hasCandidate(ClusterBalancingState cluster, long excluded) {
        for (int i = 0; i < cluster.directorCount(); i++) {
            if (isCandidate(cluster, excluded, i)) {
                return true;
            }
        }
        return false;
    }

    private static boolean isCandidate(ClusterBalancingState cluster, long excluded, int index) {
        return (excluded & 1L << index) == 0
                && cluster.director(index).eligibility() == Eligibility.ELIGIBLE
                && List.of(DirectorHealth.UP, DirectorHealth.SLOW, DirectorHealth.SILENT, DirectorHealth.MOVED)
                        .contains(cluster.directorState(index).healthStatus().health());
    }

    private static void occupy(ClusterBalancingState cluster, int index, int exchanges) {
        var endpoint = new EndpointOutlierDetector(cluster, SampleClusters.HTTP).endpoint(index);
        for (int i = 0; i < exchanges; i++) {
            InFlightSlot.acquire(endpoint);
        }
    }

    private static <T> T anyOf(T[] values, Random random) {
        return values[random.nextInt(values.length)];
    }

    /// Picks as the pipeline does, with a random key each time.
    private record Picks(ServiceRotation service, DirectorPicker picker, Random random) {
        Picks(ClusterBalancingState cluster, Random random) {
            this(new ServiceRotation(cluster, SampleClusters.HTTP, 0), random);
        }

        Picks(ServiceRotation service, Random random) {
            this(service, new DirectorPicker(service, random), random);
        }

        int next(long excluded) {
            return picker.choose(
                            picker.query(Traffic.REQUEST, random.nextLong()).tried(excluded, 0))
                    .picked();
        }
    }
}
