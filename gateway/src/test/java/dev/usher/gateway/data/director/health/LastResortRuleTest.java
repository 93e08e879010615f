package dev.usher.gateway.data.director.health;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.probe.ProbeResult.Cause;
import dev.usher.foundation.time.FakeTicker;
import dev.usher.gateway.core.config.cluster.BalancingPolicy;
import dev.usher.gateway.core.config.cluster.HealthSettings;
import dev.usher.gateway.core.snapshot.Director;
import dev.usher.gateway.data.director.ClusterBalancingState;
import dev.usher.gateway.data.director.DirectorHealth;
import dev.usher.gateway.data.director.DirectorPicker;
import dev.usher.gateway.data.director.DirectorQuery.Traffic;
import dev.usher.gateway.data.director.DirectorStateRegistry;
import dev.usher.gateway.data.director.ServiceRotation;
import dev.usher.gateway.testkit.SampleClusters;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class LastResortRuleTest {

    private static final HealthSettings CHECK = new HealthSettings(
            HealthSettings.CheckKind.HTTP,
            SampleClusters.HTTP,
            "/",
            Duration.ofSeconds(2),
            Duration.ofSeconds(1),
            Duration.ofSeconds(10),
            2,
            3);

    private final FakeTicker time = new FakeTicker();
    private final ManualHealthChecks checks = new ManualHealthChecks();
    private final DirectorStateRegistry states = new DirectorStateRegistry();
    private final HealthMonitor monitor = new HealthMonitor(
            states,
            new HealthMonitorDependencies(checks, new ServiceTransports(), () -> {}, time, time, (_, _) -> {}, null));
    private final Director director = SampleClusters.directors(1).getFirst();
    private ServiceRotation rotation = apply(director);

    @Test
    void badAnswersCountOneIntervalApart() {
        goDown(Cause.BAD_STATUS);

        assertThat(servesAfterInterval(Cause.BAD_STATUS)).isTrue();
        assertThat(rotation.traceOwners()).isOne();
        assertThat(serves(Traffic.MESSAGES)).isFalse();
        assertThat(servesAfterInterval(Cause.BAD_STATUS)).isFalse();
        assertThat(servesAfterInterval(Cause.ANSWERED)).isFalse();
        assertThat(servesAfterInterval(Cause.ANSWERED)).isTrue();
    }

    @Test
    void aPassedCheckBeginsTheCountAgain() {
        goDown(Cause.BAD_STATUS);

        for (var cause :
                List.of(Cause.BAD_STATUS, Cause.ANSWERED, Cause.BAD_ANSWER, Cause.BAD_STATUS, Cause.ANSWERED)) {
            assertThat(servesAfterInterval(cause)).isTrue();
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"REFUSED", "RESET", "CLOSED", "TLS_FAILED", "UNRESOLVED", "UNREACHABLE", "TIMEOUT"})
    void aDirectorThatDoesNotAnswerIsNoLastResort(Cause cause) {
        goDown(cause);

        assertThat(serves(Traffic.REQUEST)).isFalse();
    }

    @Test
    void neitherIsOneWhoseServiceRefusesConnections() {
        goDown(Cause.BAD_STATUS);

        rotation.endpoints().endpoint(0).ejectUnreachable("refused", time.nanos());

        assertThat(rotation.channelOwners()).isZero();
    }

    @Test
    void neitherIsOneThatWasNeverHealthy() {
        failThreeTimes(Cause.BAD_STATUS);

        assertThat(serves(Traffic.REQUEST)).isFalse();
    }

    @Test
    void neitherIsOneThatItsSidecarDrains() {
        goDown(Cause.BAD_STATUS);

        rotation = apply(director.withEligibility(Director.Eligibility.WITHDRAWN_BY_SIDECAR));

        assertThat(serves(Traffic.REQUEST)).isFalse();
    }

    @Test
    void aSidecarsReportOfBadHealthCountsOnceItOutlastsAShortFault() {
        checks.firstRunning(1).answer(Cause.ANSWERED);

        rotation = apply(director.asReportedUnhealthy());

        for (int i = 0; i < CHECK.unhealthyAfter() + CHECK.healthyAfter(); i++) {
            assertThat(servesAfterInterval(Cause.ANSWERED)).isTrue();
        }
        assertThat(servesAfterInterval(Cause.ANSWERED)).isFalse();
    }

    private void goDown(Cause cause) {
        checks.firstRunning(1).answer(Cause.ANSWERED);
        failThreeTimes(cause);
    }

    private void failThreeTimes(Cause cause) {
        for (int i = 0; i < 3; i++) {
            checks.firstRunning(1).answer(cause);
        }
        assertThat(states.of(director).checkedHealth()).isEqualTo(DirectorHealth.DOWN);
    }

    private boolean servesAfterInterval(Cause cause) {
        time.advance(CHECK.interval());
        checks.firstRunning(1).answer(cause);
        return serves(Traffic.REQUEST);
    }

    private boolean serves(Traffic traffic) {
        var picker = new DirectorPicker(rotation, new Random(1));
        return picker.choose(picker.query(traffic, 0)).picked() == 0;
    }

    private ServiceRotation apply(Director only) {
        var cluster = SampleClusters.cluster(BalancingPolicy.ROUND_ROBIN, CHECK, List.of(only));
        monitor.apply(SampleClusters.snapshot(1, cluster));
        return new ServiceRotation(new ClusterBalancingState(cluster, states), SampleClusters.HTTP, time.nanos());
    }
}
