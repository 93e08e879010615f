package dev.usher.gateway.data.director;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.core.config.cluster.BalancingPolicy;
import dev.usher.gateway.core.exchange.ExchangeOutcome;
import dev.usher.gateway.core.snapshot.Director;
import dev.usher.gateway.core.snapshot.Director.Eligibility;
import dev.usher.gateway.data.director.DirectorRuntimeState.HealthStatus;
import dev.usher.gateway.testkit.SampleClusters;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EndpointOutlierDetectorTest {

    private long now = 1;

    @Test
    void fiveFailuresInARowEjectAndASuccessRestartsTheCount() {
        var endpoints = endpoints(3);
        fail(endpoints, 0, 4);
        endpoints.endpoint(0).recordSuccess();
        assertThat(fail(endpoints, 0, 4)).isZero();

        assertThat(fail(endpoints, 0, 1)).isEqualTo(1);

        assertThat(endpoints.endpoint(0).ejection()).isNotNull();
        assertThat(endpoints.selectable(0b111)).isEqualTo(0b110);
    }

    @ParameterizedTest
    @CsvSource({"1, 0", "2, 0", "3, 1", "5, 1", "6, 2", "9, 3", "15, 5"})
    void whenAllFailOnlyAThirdIsEjected(int size, int ejected) {
        var endpoints = endpoints(size);
        int count = 0;
        for (int round = 0; round < 20; round++) {
            for (int i = 0; i < size; i++) {
                count += fail(endpoints, i, 1);
            }
        }

        assertThat(count).isEqualTo(ejected);
    }

    @Test
    void moreThanAThirdIsEjectedWhileTheOthersSucceed() {
        var endpoints = endpoints(3);
        fail(endpoints, 0, 5);
        assertThat(fail(endpoints, 1, 5)).as("the third has not succeeded yet").isZero();

        endpoints.endpoint(2).recordSuccess();
        assertThat(fail(endpoints, 1, 1)).isEqualTo(1);

        assertThat(endpoints.selectable(0b111)).isEqualTo(0b100);
        assertThat(fail(endpoints, 2, 50)).as("the last one stays").isZero();
    }

    @Test
    void noMoreThanAThirdIsEjectedWhileTheOthersFailToo() {
        var endpoints = endpoints(3);
        fail(endpoints, 0, 5);
        fail(endpoints, 1, 1);
        endpoints.endpoint(2).recordSuccess();
        fail(endpoints, 2, 1);

        assertThat(fail(endpoints, 1, 20)).isZero();

        endpoints.endpoint(2).recordSuccess();
        assertThat(fail(endpoints, 1, 1))
                .as("an earlier failure of another endpoint no longer counts")
                .isEqualTo(1);
    }

    @Test
    void allUnreachableEndpointsAreEjected() {
        var endpoints = endpoints(3);
        for (int i = 0; i < 3; i++) {
            assertThat(endpoints.endpoint(i).ejectUnreachable("refused", now)).isTrue();
        }

        assertThat(endpoints.selectable(0b111)).isZero();
    }

    @Test
    void anEndpointEjectedForFailuresIsSelectableWhenThereIsNoOther() {
        var endpoints = endpoints(3);
        fail(endpoints, 0, 5);

        assertThat(endpoints.selectable(0b011)).isEqualTo(0b010);
        assertThat(endpoints.selectable(0b001)).isEqualTo(0b001);
        endpoints.endpoint(0).ejectUnreachable("refused", now);
        assertThat(endpoints.selectable(0b001)).isZero();
    }

    @Test
    void afterItsReturnOneMoreFailureEjectsUnlessASuccessComesFirst() {
        var endpoints = endpoints(3);
        fail(endpoints, 0, 5);
        var endpoint = endpoints.endpoint(0);
        assertThat(endpoint.endEjection(Objects.requireNonNull(endpoint.ejection())))
                .isTrue();

        assertThat(fail(endpoints, 0, 1)).isEqualTo(1);
        endpoint.endEjection(Objects.requireNonNull(endpoint.ejection()));
        endpoint.recordSuccess();

        assertThat(fail(endpoints, 0, 4)).isZero();
    }

    @Test
    void theLastEndpointOfAnEligibleDirectorIsNotEjected() {
        var directors = new ArrayList<>(SampleClusters.directors(3));
        directors.set(2, directors.get(2).withEligibility(Eligibility.DISABLED));
        var endpoints = endpoints(directors);

        assertThat(fail(endpoints, 0, 5)).isEqualTo(1);
        assertThat(fail(endpoints, 1, 5)).as("the only one that takes requests").isZero();
    }

    @Test
    void aDirectorThatStillAcceptsIsNotEjectedWhileAllPeersRefuseToo() {
        var endpoints = endpoints(3);
        answer(endpoints, 1, "+----+----+");
        answer(endpoints, 2, "+----+----+");

        assertThat(answer(endpoints, 0, "+" + "-".repeat(100) + "+")).isZero();
        assertThat(endpoints.isFull(now)).isTrue();
    }

    @Test
    void aPeerWithoutTrafficDoesNotCountAsHavingRoom() {
        var endpoints = endpoints(3);
        answer(endpoints, 1, "+----+----+");

        assertThat(answer(endpoints, 0, "+" + "-".repeat(100))).isZero();
    }

    @Test
    void aDirectorThatBreaksIsEjectedAtOnceWhileOnePeerHasRoom() {
        var endpoints = endpoints(3);
        answer(endpoints, 1, "+----+----+");
        answer(endpoints, 2, "+");

        assertThat(answer(endpoints, 0, "+-----")).isEqualTo(1);
        assertThat(endpoints.isFull(now)).isFalse();
    }

    @Test
    void strayRefusalsOfAPeerDelayNoEjection() {
        var endpoints = endpoints(2);
        answer(endpoints, 1, ("-" + "+".repeat(49)).repeat(100));
        answer(endpoints, 0, "+----");
        answer(endpoints, 1, "+");

        assertThat(answer(endpoints, 0, "-")).isEqualTo(1);
    }

    @Test
    void aDirectorThatHasAcceptedNothingForTenSecondsIsEjectedFromAFullCluster() {
        var endpoints = endpoints(3);
        answer(endpoints, 0, "+");
        now += Duration.ofSeconds(10).toNanos();
        answer(endpoints, 1, "+----+----+");
        answer(endpoints, 2, "+----+----+");

        assertThat(answer(endpoints, 0, "-----")).isEqualTo(1);
        assertThat(endpoints.endpoint(0).peersAreFull()).as("no early return").isNull();
    }

    @Test
    void anEjectedDirectorThatStillAcceptedLearnsWhenItsPeersAreFull() {
        var endpoints = endpoints(3);
        answer(endpoints, 1, "+");
        answer(endpoints, 2, "+");
        answer(endpoints, 0, "+-----");
        var peersAreFull = Objects.requireNonNull(endpoints.endpoint(0).peersAreFull());

        answer(endpoints, 1, "+----+----+");
        assertThat(peersAreFull.test(now)).isFalse();

        answer(endpoints, 2, "+----+----+");
        assertThat(peersAreFull.test(now)).isTrue();
    }

    /// Records answers as an exchange does, and returns how many of them ejected the endpoint.
    ///
    /// @param answers `+` for each accepted request, and `-` for each 503
    private int answer(EndpointOutlierDetector endpoints, int index, String answers) {
        var endpoint = endpoints.endpoint(index);
        int ejected = 0;
        for (int i = 0; i < answers.length(); i++) {
            boolean accepted = answers.charAt(i) == '+';
            endpoint.refusals.record(accepted ? ExchangeOutcome.ACCEPTED : ExchangeOutcome.UNAVAILABLE, now++);
            if (accepted) {
                endpoint.recordSuccess();
            } else {
                ejected += fail(endpoints, index, 1);
            }
        }
        return ejected;
    }

    /// @return how many of the failures ejected it
    private int fail(EndpointOutlierDetector endpoints, int index, int times) {
        int ejected = 0;
        for (int i = 0; i < times; i++) {
            ejected += endpoints.recordFailure(endpoints.endpoint(index), "reset", now++) ? 1 : 0;
        }
        return ejected;
    }

    private static EndpointOutlierDetector endpoints(int size) {
        return endpoints(SampleClusters.directors(size));
    }

    private static EndpointOutlierDetector endpoints(List<Director> directors) {
        var registry = new DirectorStateRegistry();
        directors.forEach(
                director -> registry.of(director).updateHealthCheckStatus(new HealthStatus(DirectorHealth.UP, "", 0)));
        var cluster = SampleClusters.cluster(BalancingPolicy.LEAST_REQUESTS, directors);
        return new EndpointOutlierDetector(new ClusterBalancingState(cluster, registry), SampleClusters.HTTP);
    }
}
