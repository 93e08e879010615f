package dev.usher.gateway.data.director.health;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.probe.ProbeResult;
import dev.usher.foundation.time.FakeTicker;
import dev.usher.gateway.core.config.cluster.BalancingPolicy;
import dev.usher.gateway.data.director.ClusterBalancingState;
import dev.usher.gateway.data.director.DirectorHealth;
import dev.usher.gateway.data.director.DirectorRuntimeState.HealthStatus;
import dev.usher.gateway.data.director.DirectorStateRegistry;
import dev.usher.gateway.data.director.EndpointOutlierDetector;
import dev.usher.gateway.testkit.SampleClusters;
import java.time.Duration;
import java.util.Objects;
import org.junit.jupiter.api.Test;

class DirectorHealthMonitorTest {

    private final FakeTicker time = new FakeTicker();
    private final ManualHealthChecks checks = new ManualHealthChecks();

    /// One event loop ejects the endpoint for failed requests, another one for a refused connection. The
    /// first reports its ejection last, when it is no longer in force.
    @Test
    void anEndpointThatTwoEventLoopsEjectAtOnceReturnsAfterGoodChecks() {
        var cluster = SampleClusters.cluster(BalancingPolicy.LEAST_REQUESTS, SampleClusters.directors(3));
        var directorStates = new DirectorStateRegistry();
        cluster.directors()
                .forEach(director -> directorStates
                        .of(director)
                        .updateHealthCheckStatus(new HealthStatus(DirectorHealth.UP, "", time.nanos())));
        var state = directorStates.of(cluster.directors().getFirst());
        var check = Objects.requireNonNull(HealthCheckTargetAndSchedule.checkFor(
                cluster, cluster.directors().getFirst(), null));
        var monitor = DirectorHealthMonitor.start(
                state,
                check,
                new HealthMonitorDependencies(
                        checks, new ServiceTransports(), () -> {}, time, time, (_, _) -> {}, null));
        var endpoints =
                new EndpointOutlierDetector(new ClusterBalancingState(cluster, directorStates), SampleClusters.HTTP);
        var endpoint = endpoints.endpoint(0);
        while (!endpoints.recordFailure(endpoint, "reset", time.nanos())) {
            assertThat(endpoint.ejection()).isNull();
        }
        var first = Objects.requireNonNull(endpoint.ejection());
        assertThat(endpoint.ejectUnreachable("refused", time.nanos())).isTrue();
        var second = Objects.requireNonNull(endpoint.ejection());

        monitor.endpointEjected(endpoint, second);
        monitor.endpointEjected(endpoint, first);
        checks.lastRunning(1).answer(ProbeResult.Cause.ANSWERED);
        time.advance(Duration.ofSeconds(1));
        checks.lastRunning(1).answer(ProbeResult.Cause.ANSWERED);

        assertThat(endpoint.ejection()).isNull();
    }
}
