package dev.usher.gateway.control.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.FakeTicker;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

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
}
