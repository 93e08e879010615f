package dev.usher.gateway.control.cluster;

import static dev.usher.gateway.control.cluster.ClusterFixtures.CLUSTER;
import static dev.usher.gateway.control.cluster.ClusterFixtures.cluster;
import static dev.usher.gateway.control.cluster.ClusterFixtures.director;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.control.cluster.DrainResult.Draining;
import dev.usher.gateway.control.cluster.DrainResult.NotDraining;
import dev.usher.gateway.control.cluster.DrainResult.TooFewRemaining;
import dev.usher.gateway.control.cluster.DrainResult.UnknownDirector;
import dev.usher.gateway.core.model.DirectorName;
import dev.usher.gateway.core.snapshot.Director.Eligibility;
import dev.usher.gateway.core.status.DirectorRosterEntry.State;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ClusterStatesTest {

    private static final long NOW = Long.MAX_VALUE - 10;

    private ClusterStates state = ClusterStates.of(List.of(cluster(3)));

    @Test
    void drainsOneOfThree() {
        var result = drain(1, 60);

        assertThat(result).isEqualTo(new Draining(CLUSTER, director(1), deadline(60)));
        assertThat(eligibility(1)).isEqualTo(Eligibility.DRAINING);
        assertThat(eligibility(2)).isEqualTo(Eligibility.ELIGIBLE);
    }

    @Test
    void aDrainMustLeaveAMajority() {
        drain(1, 60);

        assertThat(drain(2, 60)).isEqualTo(new TooFewRemaining(CLUSTER, director(2), 1, 2, 3));
        assertThat(eligibility(2)).isEqualTo(Eligibility.ELIGIBLE);
    }

    @Test
    void aForcedDrainMayTakeTheLastDirector() {
        drain(1, 60);
        drain(2, 60, true, Set.of());
        drain(3, 60, true, Set.of());

        assertThat(List.of(eligibility(1), eligibility(2), eligibility(3))).containsOnly(Eligibility.DRAINING);
    }

    @Test
    void doesNotCountUnhealthyDirectorsAsRemaining() {
        assertThat(drain(1, 60, false, Set.of(director(2))))
                .isEqualTo(new TooFewRemaining(CLUSTER, director(1), 1, 2, 3));
    }

    @Test
    void anUnhealthyDirectorCanBeDrained() {
        assertThat(drain(1, 60, false, Set.of(director(1)))).isInstanceOf(Draining.class);
    }

    @Test
    void doesNotCountWithdrawnDirectorsAsRemaining() {
        state = state.withRoster(ClusterFixtures.roster(3, State.UPDATING, NOW));

        assertThat(drain(2, 60)).isEqualTo(new TooFewRemaining(CLUSTER, director(2), 1, 2, 3));
    }

    @Test
    void keepsTheEarlierDeadlineWhenDrainedTwice() {
        drain(1, 60);

        assertThat(drain(1, 90)).isEqualTo(new Draining(CLUSTER, director(1), deadline(60)));
        assertThat(drain(1, 30)).isEqualTo(new Draining(CLUSTER, director(1), deadline(30)));
    }

    @Test
    void anUndrainedDirectorIsEligibleAgain() {
        drain(1, 60);

        assertThat(undrain(1)).isEqualTo(new NotDraining(CLUSTER, director(1)));
        assertThat(undrain(1)).isEqualTo(new NotDraining(CLUSTER, director(1)));
        assertThat(eligibility(1)).isEqualTo(Eligibility.ELIGIBLE);
    }

    @Test
    void unknownDirectorsAreReported() {
        assertThat(drain(4, 60)).isEqualTo(new UnknownDirector(director(4)));
        assertThat(undrain(4)).isEqualTo(new UnknownDirector(director(4)));
    }

    @Test
    void disablesTheDirectorsOfADisabledCluster() {
        state = ClusterStates.of(List.of(cluster(3, false)));

        assertThat(eligibility(1)).isEqualTo(Eligibility.DISABLED);
    }

    @Test
    void anOperatorsDrainTakesPrecedenceOverTheRoster() {
        drain(1, 60);
        state = state.withRoster(ClusterFixtures.roster(3, State.UPDATING, NOW));

        assertThat(eligibility(1)).isEqualTo(Eligibility.DRAINING);
    }

    @Test
    void followsTheDrainsInTheStore() {
        state = state.withOperatorDrains(Map.of(director(1), deadline(60)));
        assertThat(eligibility(1)).isEqualTo(Eligibility.DRAINING);

        state = state.withOperatorDrains(Map.of(director(2), deadline(60)));
        assertThat(eligibility(1)).isEqualTo(Eligibility.ELIGIBLE);
        assertThat(eligibility(2)).isEqualTo(Eligibility.DRAINING);

        state = state.withOperatorDrains(Map.of());
        assertThat(eligibility(2)).isEqualTo(Eligibility.ELIGIBLE);
    }

    @Test
    void aDrainThatIsReadAgainKeepsItsDeadlineUnlessThatHasChanged() {
        drain(1, 60);
        var local = Objects.requireNonNull(state.holds().get(operator(1)));

        state = state.withOperatorDrains(
                Map.of(director(1), new DrainDeadline(local.untilNanos() - 5, local.untilEpochMillis())));
        assertThat(state.holds()).containsEntry(operator(1), local);

        state = state.withOperatorDrains(Map.of(director(1), deadline(30)));
        assertThat(state.holds()).containsEntry(operator(1), deadline(30));
    }

    @Test
    void drainsOfOperatorAndSidecarEndIndependently() {
        drain(1, 60);
        state = state.hold(shutdown(1), deadline(30), false, Set.of(), NOW).state();
        assertThat(state.drain(director(1))).isEqualTo(deadline(30));

        assertThat(state.release(shutdown(1)).state().drain(director(1))).isEqualTo(deadline(60));
        undrain(1);
        assertThat(state.drain(director(1))).isEqualTo(deadline(30));
        assertThat(eligibility(1)).isEqualTo(Eligibility.DRAINING);

        state = state.release(shutdown(1)).state();
        assertThat(eligibility(1)).isEqualTo(Eligibility.ELIGIBLE);
    }

    @Test
    void removingAStoredDrainDoesNotEndTheSidecarsDrain() {
        state = state.withOperatorDrains(Map.of(director(1), deadline(60)));
        state = state.hold(shutdown(1), deadline(90), false, Set.of(), NOW).state();

        state = state.withOperatorDrains(Map.of());

        assertThat(state.drain(director(1))).isEqualTo(deadline(90));
    }

    @Test
    void aSidecarsDrainMustLeaveAMajority() {
        drain(1, 60);

        var transition = state.hold(shutdown(2), deadline(30), false, Set.of(), NOW);

        assertThat(transition.result()).isEqualTo(new TooFewRemaining(CLUSTER, director(2), 1, 2, 3));
        assertThat(transition.state()).isEqualTo(state);
    }

    @Test
    void aStoredDrainOfAnUnknownDirectorIsIgnored() {
        state = state.withOperatorDrains(Map.of(director(9), deadline(60)));

        assertThat(state.holds()).isEmpty();
    }

    @Test
    void keepsDrainsAndRostersOfRemainingDirectors() {
        drain(2, 60);
        state = state.withRoster(ClusterFixtures.roster(3, State.UPDATING, NOW));

        state = state.withClusters(List.of(cluster(5)));
        assertThat(eligibility(1)).isEqualTo(Eligibility.WITHDRAWN_BY_SIDECAR);
        assertThat(eligibility(2)).isEqualTo(Eligibility.DRAINING);
        assertThat(eligibility(5)).isEqualTo(Eligibility.ELIGIBLE);

        state = state.withClusters(List.of());
        assertThat(state.holds()).isEmpty();
        assertThat(state.rosters()).isEmpty();
    }

    @Test
    void remembersThatAMajorityWasPresentOnce() {
        state = state.withRoster(ClusterFixtures.roster(1, State.HEALTHY, NOW));
        assertThat(hadQuorum()).isFalse();

        state = state.withRoster(ClusterFixtures.roster(2, State.HEALTHY, NOW));
        assertThat(hadQuorum()).isTrue();

        state = state.withRoster(ClusterFixtures.roster(1, State.HEALTHY, NOW));
        assertThat(hadQuorum()).isTrue();
    }

    @Test
    void unforcedDrainsAlwaysLeaveAMajority() {
        for (int seed = 0; seed < 500; seed++) {
            var random = new Random(seed);
            int size = 3 + 2 * random.nextInt(7);
            state = ClusterStates.of(List.of(cluster(size)));

            for (int step = 0; step < 40; step++) {
                int number = 1 + random.nextInt(size);
                if (random.nextInt(3) == 0) {
                    undrain(number);
                } else {
                    drain(number, random.nextInt(100));
                }

                assertThat(countEligible(size))
                        .as("seed %d step %d", seed, step)
                        .isGreaterThanOrEqualTo(size / 2 + 1);
            }
        }
    }

    private static ClusterStates.Hold operator(int number) {
        return new ClusterStates.Hold(director(number), HoldReason.OPERATOR);
    }

    private static ClusterStates.Hold shutdown(int number) {
        return new ClusterStates.Hold(director(number), HoldReason.SHUTDOWN);
    }

    private long countEligible(int size) {
        return state.view(new LatestSidecarReports(), NOW).getFirst().directors().stream()
                .limit(size)
                .filter(view -> view.eligibility() == Eligibility.ELIGIBLE)
                .count();
    }

    private Eligibility eligibility(int number) {
        return state.eligibility(state.clusters().getFirst(), director(number), NOW);
    }

    private DrainResult drain(int number, int seconds) {
        return drain(number, seconds, false, Set.of());
    }

    private DrainResult drain(int number, int seconds, boolean force, Set<DirectorName> unhealthy) {
        var transition = state.hold(operator(number), deadline(seconds), force, unhealthy, NOW);
        state = transition.state();
        return transition.result();
    }

    private DrainResult undrain(int number) {
        var transition = state.release(operator(number));
        state = transition.state();
        return transition.result();
    }

    /// The monotonic clock overflows before all these deadlines.
    private static DrainDeadline deadline(int seconds) {
        return new DrainDeadline(NOW + seconds * 1_000_000_000L, seconds * 1_000L);
    }

    private boolean hadQuorum() {
        return state.view(new LatestSidecarReports(), NOW).getFirst().hadQuorum();
    }
}
