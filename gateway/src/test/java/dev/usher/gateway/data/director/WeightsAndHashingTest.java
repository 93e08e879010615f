package dev.usher.gateway.data.director;

import static dev.usher.gateway.testkit.SeededRuns.forAll;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.usher.foundation.time.FakeTicker;
import dev.usher.gateway.core.exchange.HashKeys;
import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.core.snapshot.Cluster;
import dev.usher.gateway.core.status.DirectorRotationStatus;
import dev.usher.gateway.core.status.ExclusionReason;
import dev.usher.gateway.data.count.InFlightSlot;
import dev.usher.gateway.data.director.DirectorQuery.Traffic;
import dev.usher.gateway.data.director.DirectorRuntimeState.HealthStatus;
import dev.usher.gateway.testkit.SampleClusters;
import java.time.Duration;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Weights, zones, slow start, the circuit breaker and consistent hashing, for one service.
class WeightsAndHashingTest {
    private static final int KEYS = 20_000;

    private final FakeTicker time = new FakeTicker();

    @ParameterizedTest
    @ValueSource(strings = {"weighted", "least_requests", "consistent_hash"})
    void idleDirectorsGetTheirShares(String policy) {
        var service = new Balanced("policy: " + policy, 100, 300, 600, 0);

        var picks = service.count(KEYS);

        assertThat(picks[0]).isCloseTo(2_000, within(250));
        assertThat(picks[1]).isCloseTo(6_000, within(350));
        assertThat(picks[3]).isZero();
    }

    @ParameterizedTest
    @EnumSource
    void aChoiceRemembersEveryReasonInTheLargestCluster(ExclusionReason reason) {
        int[] weights = IntStream.range(0, 15).map(_ -> 100).toArray();
        var choice = new Balanced("policy: weighted", weights).rotation.startChoice(0);

        choice.exclude(1L << 13, reason);

        assertThat(choice.reason(13)).isEqualTo(reason);
        assertThat(choice.reason(12)).isNull();
        assertThat(choice.reason(14)).isNull();
    }

    @Test
    void weightedTurnsAreEvenFromTheStart() {
        var picks = new Balanced("policy: weighted", 1, 3, 6).count(100);

        assertThat(picks[0]).isCloseTo(10, within(1));
        assertThat(picks[1]).isCloseTo(30, within(1));
    }

    @Test
    void roundRobinIgnoresAllWeightsButZero() {
        assertThat(new Balanced("policy: round_robin", 1, 1000, 0).count(100)).containsExactly(50, 50, 0);
    }

    @Test
    void leastRequestsKeepsTheLoadsInProportion() {
        var service = new Balanced("policy: least_requests", 100, 200, 700);

        IntStream.range(0, 10_000)
                .forEach(key -> service.occupy(service.choose(key).picked()));

        assertThat(service.rotation.endpoints().endpoint(0).inFlight()).isCloseTo(1_000, within(20));
        assertThat(service.rotation.endpoints().endpoint(1).inFlight()).isCloseTo(2_000, within(20));
    }

    @Test
    void weightZeroServesOnlyWhileNoOtherCan() {
        var service = new Balanced("", 100, 0, 0);
        assertThat(service.choose(0).reason(1)).isEqualTo(ExclusionReason.WEIGHT_ZERO);

        service.setHealth(0, DirectorHealth.DOWN);

        assertThat(service.count(200))
                .satisfies(picks -> assertThat(Math.min(picks[1], picks[2])).isPositive());
    }

    @Test
    void whenADirectorLeavesOnlyItsOwnKeysMove() {
        forAll(5, random -> {
            var service = new Balanced(
                    "policy: consistent_hash",
                    random.ints(3 + random.nextInt(13), 1, 1000).toArray());
            var before = service.homes();

            service.setHealth(1, DirectorHealth.DOWN);
            var after = service.homes();

            assertThat(IntStream.range(0, KEYS)
                            .filter(key -> before[key] != after[key])
                            .map(key -> before[key]))
                    .containsOnly(1);
            assertThat(after).doesNotContain(1);
        });
    }

    @Test
    void aHigherWeightOnlyDrawsKeysToItsDirector() {
        var before = new Balanced("policy: consistent_hash", 100, 100, 100).homes();
        var after = new Balanced("policy: consistent_hash", 100, 100, 200).homes();

        assertThat(IntStream.range(0, KEYS)
                        .filter(key -> before[key] != after[key])
                        .map(key -> after[key]))
                .containsOnly(2);
    }

    /// If this fails, gateways of two versions send one client to different Directors.
    @Test
    void theHashNeverChanges() {
        var service = new Balanced("policy: consistent_hash", 100, 100, 100);

        var homes = IntStream.range(0, 24)
                .mapToObj(key -> Integer.toString(service.choose(key).picked()));

        assertThat(homes.collect(Collectors.joining())).isEqualTo("100102012220120112002110");
    }

    @Test
    void aBusyKeyStaysAtOneDirectorByDefault() {
        var service = new Balanced("policy: consistent_hash", 100, 100, 100);
        int home = service.choose(7).picked();

        for (int i = 0; i < 100; i++) {
            service.occupy(home);

            assertThat(service.choose(7).picked()).isEqualTo(home);
        }
    }

    @Test
    void oneHotKeyOverflowsAtTheLoadLimit() {
        var service = new Balanced("policy: consistent_hash, hash_load_limit: 150", 100, 100, 100, 100, 100);
        int home = service.choose(7).picked();

        for (int i = 0; i < 1_000; i++) {
            service.occupy(service.choose(7).picked());
            if (i == DirectorPicker.HASH_IN_FLIGHT_ALWAYS_ALLOWED - 1) {
                assertThat(service.rotation.endpoints().endpoint(home).inFlight())
                        .isEqualTo(i + 1);
                assertThat(service.choose(7).reason(home)).isEqualTo(ExclusionReason.HASH_LOAD_LIMIT);
            }
        }

        assertThat(IntStream.range(0, 5)
                        .map(i -> service.rotation.endpoints().endpoint(i).inFlight())
                        .max())
                .hasValue(300);
    }

    @Test
    void theLocalZoneIsLeftWhenTooLittleOfItRemains() {
        var service = new Balanced("prefer_local_zone: true", 3, new int[] {100, 100, 100, 100, 100});
        assertThat(service.choose(0).remaining()).isEqualTo(0b00111);

        service.setHealth(0, DirectorHealth.DOWN);
        assertThat(service.choose(0).remaining()).isEqualTo(0b00110).isEqualTo(service.rotation.inRotation());
        assertThat(service.choose(0).reason(4)).isEqualTo(ExclusionReason.OTHER_ZONE);

        service.setHealth(1, DirectorHealth.DOWN);
        assertThat(service.choose(0).remaining()).isEqualTo(0b11100).isEqualTo(service.rotation.inRotation());
    }

    @Test
    void otherZonesTakeWhatTheLocalOneHasNoRoomFor() {
        var service =
                new Balanced("prefer_local_zone: true, circuit_breaker: {max_in_flight: 1}", 1, new int[] {100, 100});

        service.occupy(service.choose(0).picked());
        assertThat(service.choose(0).picked()).isEqualTo(1);

        service.occupy(1);
        assertThat(service.choose(0).picked()).isEqualTo(-1);
        assertThat(service.choose(0).hasExcluded(ExclusionReason.CIRCUIT_OPEN)).isTrue();
    }

    @Test
    void aDirectorThatReturnsStartsWithATenthOfItsWeight() {
        var service = new Balanced("policy: weighted, slow_start: 100s", 200, 200);
        assertThat(service.weightAfter(0, 1)).as("when the gateway starts").isEqualTo(200);

        service.setHealth(1, DirectorHealth.DOWN);
        service.weightAfter(600, 1);
        service.setHealth(1, DirectorHealth.UP);

        assertThat(service.count(110)[1]).as("before the next update").isCloseTo(10, within(1));
        assertThat(service.weightAfter(50, 1)).isEqualTo(100);
        assertThat(service.status(1).untilEpochMillis()).isEqualTo(time.epochMillis() + 50_000);
        assertThat(service.weightAfter(50, 1)).isEqualTo(200);
        assertThat(service.status(1)).isEqualTo(new DirectorRotationStatus(200, null, "", null));
    }

    /// The first Director holds 100 long polls, so that the new ones always have less in flight.
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # balancing                                    | new Directors
            policy: least_requests                         | 1
            policy: least_requests                         | 4
            policy: weighted                               | 1
            policy: round_robin                            | 1
            policy: consistent_hash, hash_load_limit: 150  | 7
            policy: consistent_hash, hash_load_limit: 110  | 1
            """)
    void aSlowStartLimitsTheShareHoweverBusyTheOthersAre(String balancing, int added) {
        var service = new Balanced(
                balancing + ", slow_start: 120s",
                IntStream.rangeClosed(0, added).map(_ -> 100).toArray());
        IntStream.range(0, 100).forEach(_ -> service.occupy(0));
        IntStream.rangeClosed(1, added).forEach(i -> service.setHealth(i, DirectorHealth.DOWN));
        service.weightAfter(1, 0);
        IntStream.rangeClosed(1, added).forEach(i -> service.setHealth(i, DirectorHealth.UP));

        for (int seconds : new int[] {6, 54}) {
            int weight = added * service.weightAfter(seconds, 1);

            assertThat(KEYS - service.count(KEYS)[0]).isCloseTo(KEYS * weight / (100 + weight), within(KEYS / 50));
        }
    }

    @Test
    void aBusyDirectorInItsSlowStartStillLosesRequestsToAnIdleOne() {
        var service = new Balanced("slow_start: 120s", 100, 100);
        service.setHealth(1, DirectorHealth.DOWN);
        service.weightAfter(1, 0);
        service.setHealth(1, DirectorHealth.UP);
        service.occupy(1);

        assertThat(service.count(200)).containsExactly(200, 0);
    }

    @Test
    void onlyADirectorThatJoinsARunningClusterStartsSlowly() {
        var service = new Balanced("slow_start: 100s", 100, 100, 100);
        service.setHealth(1, DirectorHealth.UNKNOWN);
        service.setHealth(2, DirectorHealth.UNKNOWN);
        service.weightAfter(1, 1);

        service.setHealth(1, DirectorHealth.UP);
        assertThat(service.weightAfter(10, 1)).isEqualTo(100);

        service.setHealth(2, DirectorHealth.UP);
        assertThat(service.weightAfter(1, 2)).isEqualTo(10);
    }

    @Test
    void anEjectionIsShownWithItsServiceAndItsEnd() {
        var service = new Balanced("", 100, 100);
        var endpoint = service.rotation.endpoints().endpoint(0);

        endpoint.ejectUnreachable("refused", time.nanos());
        endpoint.setEjectedUntil(time.nanos() + TimeUnit.SECONDS.toNanos(4));

        assertThat(service.status(0))
                .isEqualTo(new DirectorRotationStatus(
                        0, ExclusionReason.EJECTED, "http: refused", time.epochMillis() + 4_000));
    }

    private final class Balanced {
        private final DirectorStateRegistry states = new DirectorStateRegistry();
        private final Cluster cluster;
        private final ServiceRotation rotation;
        private final DirectorPicker picker;

        Balanced(String balancing, int... weights) {
            this(balancing, 0, weights);
        }

        /// @param local so many of the first Directors are in the gateway's zone
        Balanced(String balancing, long local, int[] weights) {
            var plain = SampleClusters.directors(weights.length);
            cluster = SampleClusters.cluster(
                    SampleClusters.balancing(balancing),
                    IntStream.range(0, weights.length)
                            .mapToObj(i -> SampleClusters.placed(plain.get(i), weights[i], i < local))
                            .toList());
            IntStream.range(0, weights.length).forEach(i -> setHealth(i, DirectorHealth.UP));
            var state = new ClusterBalancingState(cluster, states);
            rotation = new ServiceRotation(state, SampleClusters.HTTP, time.nanos());
            picker = new DirectorPicker(rotation, new Random(1));
        }

        void setHealth(int index, DirectorHealth health) {
            states.of(cluster.directors().get(index))
                    .updateHealthCheckStatus(new HealthStatus(health, "", time.nanos()));
        }

        DirectorChoice choose(int client) {
            return picker.choose(picker.query(Traffic.REQUEST, HashKeys.of(IpAddress.v4(client))));
        }

        int[] homes() {
            return IntStream.range(0, KEYS).map(key -> choose(key).picked()).toArray();
        }

        int[] count(int clients) {
            var picks = new int[cluster.directors().size()];
            IntStream.range(0, clients).forEach(key -> picks[choose(key).picked()]++);
            return picks;
        }

        void occupy(int index) {
            InFlightSlot.acquire(rotation.endpoints().endpoint(index));
        }

        int weightAfter(int seconds, int index) {
            time.advance(Duration.ofSeconds(seconds));
            rotation.updateShares(time.nanos());
            return choose(0).weight(index);
        }

        DirectorRotationStatus status(int index) {
            var all = new ClusterRotationReader(cluster, states, time.nanos()).read(time);
            return Objects.requireNonNull(all.get(states.of(cluster.directors().get(index))));
        }
    }
}
