package dev.usher.gateway.data.director;

import static dev.usher.gateway.data.director.FallbackSwitch.Availability.DISABLED;
import static dev.usher.gateway.data.director.FallbackSwitch.Availability.DOWN;
import static dev.usher.gateway.data.director.FallbackSwitch.Availability.EMPTY;
import static dev.usher.gateway.data.director.FallbackSwitch.Availability.UNCHECKED;
import static dev.usher.gateway.data.director.FallbackSwitch.Availability.UP;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.FakeTicker;
import dev.usher.gateway.core.config.listener.ServiceTarget;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.testkit.SampleClusters;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class FallbackSwitchTest {
    private final FakeTicker time = new FakeTicker();
    private final FallbackSwitch state =
            new FallbackSwitch(new FallbackSwitch.Services(service("a"), service("b")), time.nanos());

    @Test
    void aFlappingClusterCausesOneSwitchAndIsUsedAgainAfterThirtySeconds() {
        for (int i = 0; i < 20; i++) {
            after(5, UP, UP);
            after(5, DOWN, UP);
        }

        assertThat(after(29, UP, UP)).isTrue();
        assertThat(state.changes()).isEqualTo(1);
        assertThat(after(1, UP, UP)).isFalse();
    }

    @Test
    void aFallbackThatFailsIsLeftAsSoonAsTheFirstIsUp() {
        after(0, DOWN, UP);

        assertThat(after(1, DOWN, DOWN)).isTrue();
        assertThat(after(1, UP, DOWN)).isFalse();
    }

    @Test
    void aStartOrADisabledClusterIsNoOutage() {
        assertThat(after(1, EMPTY, UP)).isFalse();
        assertThat(after(1, UNCHECKED, UP)).isFalse();
        assertThat(after(1, DISABLED, UP)).isFalse();
        assertThat(after(1, EMPTY, UP)).isTrue();
    }

    @Test
    void aPoolThatFindsItsFirstDirectorsLateGetsItsTrafficAtOnce() {
        assertThat(after(2, EMPTY, UP)).isTrue();
        assertThat(after(0, UNCHECKED, UP)).isTrue();
        assertThat(after(0, UP, UP)).isFalse();

        assertThat(after(1, EMPTY, UP)).isTrue();
        assertThat(after(29, UP, UP)).isTrue();
    }

    private boolean after(int seconds, FallbackSwitch.Availability first, FallbackSwitch.Availability fallback) {
        time.advance(Duration.ofSeconds(seconds));
        state.update(first, fallback, time.nanos());
        return state.isActive();
    }

    private static ServiceTarget service(String cluster) {
        return new ServiceTarget(new ClusterName(cluster), SampleClusters.HTTP);
    }
}
