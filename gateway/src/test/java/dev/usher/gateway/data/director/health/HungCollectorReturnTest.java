package dev.usher.gateway.data.director.health;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.probe.ProbeResult;
import dev.usher.foundation.time.FakeTicker;
import dev.usher.gateway.core.config.cluster.BalancingPolicy;
import dev.usher.gateway.core.snapshot.Director;
import dev.usher.gateway.data.director.CloseJudge;
import dev.usher.gateway.data.director.DirectorHealth;
import dev.usher.gateway.data.director.DirectorRuntimeState;
import dev.usher.gateway.data.director.DirectorStateRegistry;
import dev.usher.gateway.data.director.EndpointHealth;
import dev.usher.gateway.testkit.SampleClusters;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Health checks and the judge of closes notice a hang at about the same time, in either order. Connections are reset
/// while the judge finds no collector, so passed health checks alone must not bring the endpoint back.
class HungCollectorReturnTest {
    private final FakeTicker time = new FakeTicker();
    private final ManualHealthChecks checks = new ManualHealthChecks();
    private final DirectorStateRegistry states = new DirectorStateRegistry();
    private final Director director = SampleClusters.director("director-1", 1);
    private final DirectorRuntimeState state = states.of(director);
    private final EndpointHealth endpoint =
            state.endpoint(new EndpointHealth.Address(SampleClusters.HTTP, "127.0.0.1", 1));
    private final HealthMonitor monitor = new HealthMonitor(
            states,
            new HealthMonitorDependencies(checks, new ServiceTransports(), () -> {}, time, time, (_, _) -> {}, null));
    private CloseJudge.Phase phase = CloseJudge.Phase.PROVEN;

    @BeforeEach
    void startHealthy() {
        var health = SampleClusters.healthCheck(Duration.ofMillis(500), Duration.ofMillis(400));
        monitor.apply(SampleClusters.snapshot(
                1, SampleClusters.cluster(BalancingPolicy.LEAST_REQUESTS, health, List.of(director))));
        endpoint.appoint(new JudgeInPhase());
        answerAllChecks(ProbeResult.Cause.ANSWERED);
    }

    @Test
    void itWaitsForTheJudgeIfTheHealthChecksFailedFirst() {
        answerAllChecks(ProbeResult.Cause.TIMEOUT);
        letTheJudgeEject();

        assertReturnsOnlyWithProof();
    }

    @Test
    void itWaitsForTheJudgeIfTheHealthChecksFailedLast() {
        letTheJudgeEject();
        answerAllChecks(ProbeResult.Cause.TIMEOUT);

        assertReturnsOnlyWithProof();
    }

    private void assertReturnsOnlyWithProof() {
        assertThat(state.healthStatus().health()).isEqualTo(DirectorHealth.DOWN);

        answerAllChecks(ProbeResult.Cause.ANSWERED);
        assertThat(state.healthStatus().health()).isEqualTo(DirectorHealth.EJECTED);

        phase = CloseJudge.Phase.PROVEN;
        answerAllChecks(ProbeResult.Cause.ANSWERED);
        assertThat(state.healthStatus().health()).isEqualTo(DirectorHealth.UP);
    }

    private void letTheJudgeEject() {
        phase = CloseJudge.Phase.FAILING;
        if (endpoint.ejectUnreachable("cannot hold a connection", time.nanos())) {
            monitor.onEjected(endpoint);
        }
    }

    private void answerAllChecks(ProbeResult.Cause cause) {
        for (int i = 0; i < 2; i++) {
            checks.firstRunning(1).answer(cause);
            checks.lastRunning(1).answer(cause);
        }
    }

    private final class JudgeInPhase implements CloseJudge {
        @Override
        public Status status() {
            return new Status(phase, Manner.IN_ORDER, false, false, false, Long.MAX_VALUE);
        }

        @Override
        public void onOpen(Connection connection) {}

        @Override
        public boolean mayAsk(Connection connection, Runnable onAnswer) {
            return false;
        }

        @Override
        public Ruling judge(Connection connection, Close close) {
            return Ruling.PENDING;
        }
    }
}
