package dev.usher.gateway.control.rollout.plan;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class DuplicateSidecarGateTest {
    private final ScriptedRollout cluster = new ScriptedRollout(3);

    @Test
    void noDirectorIsUpdatedUntilTheCloneIsGone() {
        cluster.start("2.5.0");
        cluster.director(3).duplicateSidecars = "a and b";

        cluster.run(100);
        assertThat(cluster.steps()).isEmpty();
        assertThat(cluster.summary()).isEqualTo("waiting: the sidecars at a and b share the key of d3");

        cluster.director(3).duplicateSidecars = "";
        cluster.run(1_000);
        assertThat(cluster.summary()).startsWith("completed");
    }

    @Test
    void theVersionOfACloneFailsNoSoak() {
        cluster.start("2.5.0");
        cluster.run(10);

        cluster.director(1).duplicateSidecars = "a and b";
        cluster.director(1).version = "2.4.0";
        cluster.run(1_000);

        assertThat(cluster.steps()).containsExactly("d1 2.5.0 soaking");
    }

    @Test
    void aCoordinatorThatNeitherCloneReachesWaitsToo() {
        cluster.start("2.5.0");
        cluster.director(3).connected = false;
        cluster.director(3).duplicateSidecars = "a and b";

        cluster.run(100);

        assertThat(cluster.steps()).isEmpty();
    }
}
