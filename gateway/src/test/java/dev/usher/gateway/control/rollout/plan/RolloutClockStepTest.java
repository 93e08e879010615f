package dev.usher.gateway.control.rollout.plan;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/// The database's clock is set by an hour during a rollout.
class RolloutClockStepTest {
    private static final long HOUR = 3_600_000;

    private final ScriptedRollout three = new ScriptedRollout(3);

    RolloutClockStepTest() {
        three.start("2.5.0");
    }

    @Test
    void aStepBackDoesNotProlongASoak() {
        three.run(20);

        three.now -= HOUR;
        three.run(20);

        assertThat(three.steps()).startsWith("d1 2.5.0 done");
    }

    @Test
    void aStepForwardDoesNotUseUpTheHealthTimeout() {
        three.run(5);
        three.director(1).healthy = false;

        three.now += HOUR;
        three.run(2);

        assertThat(three.steps()).containsExactly("d1 2.5.0 soaking");
    }

    @Test
    void aStepBackDoesNotProlongTheLeaseOfADeadCoordinator() {
        three.run(5);

        three.now -= HOUR;
        three.gateway = "g2";
        three.run(6);

        assertThat(three.state.lease().holder()).isEqualTo("g2");
    }
}
