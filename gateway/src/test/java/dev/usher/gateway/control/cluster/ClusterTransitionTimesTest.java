package dev.usher.gateway.control.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.FakeTicker;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ClusterTransitionTimesTest {
    @Test
    void forgetsTheOldestDisconnectionAtTheLimit() {
        var times = new ClusterTransitionTimes(new FakeTicker());

        IntStream.rangeClosed(0, ClusterTransitionTimes.DISCONNECTIONS_MAX)
                .mapToObj(ClusterFixtures::director)
                .forEach(times::onDisconnected);

        assertThat(times.disconnected(ClusterFixtures.director(0))).isNull();
        assertThat(times.disconnected(ClusterFixtures.director(1))).isNotNull();
    }

    @ParameterizedTest
    @ValueSource(ints = {-1, 1})
    void aChangeKeepsItsAgeWhenTheClockIsSet(int hours) {
        var time = new FakeTicker();
        var times = new ClusterTransitionTimes(time);
        times.onClusters(List.of(ClusterFixtures.cluster(3)));
        times.onDisconnected(ClusterFixtures.director(1));
        time.advance(Duration.ofSeconds(3));

        time.stepWallClock(Duration.ofHours(hours));

        assertThat(time.epochMillis() - 3_000)
                .isEqualTo(times.started())
                .isEqualTo(times.revised(ClusterFixtures.CLUSTER))
                .isEqualTo(times.disconnected(ClusterFixtures.director(1)));
    }
}
