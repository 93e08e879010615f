package dev.usher.gateway.control.publish;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.FakeTicker;
import dev.usher.gateway.core.config.cluster.BalancingPolicy;
import dev.usher.gateway.core.model.DirectorName;
import dev.usher.gateway.core.snapshot.Director;
import dev.usher.gateway.core.status.DirectorRotationStatus;
import dev.usher.gateway.core.status.DirectorStatus;
import dev.usher.gateway.testkit.SampleClusters;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class LeavingDirectorsTest {
    private final FakeTicker time = new FakeTicker();
    private final Director old = SampleClusters.poolDirectors(2).getFirst();
    private final Director successor = SampleClusters.poolDirectors(2).getLast();
    private final Set<DirectorName> healthy = new HashSet<>(Set.of(old.name()));
    private final LeavingDirectors leaving = new LeavingDirectors(this::status, () -> Duration.ofSeconds(30), time);
    private List<Director> published = List.of(old);
    private int inFlight = 1;

    @Test
    void itServesUntilASuccessorIsHealthyAndLeavesWithItsLastExchange() {
        assertThat(after(0, successor)).containsExactly(old.asLeaving(), successor);
        healthy.add(successor.name());
        assertThat(after(1, successor).getLast().eligibility()).isEqualTo(Director.Eligibility.DRAINING);
        assertThat(after(20, successor)).hasSize(2);

        inFlight = 0;

        assertThat(after(0, successor)).containsExactly(successor);
        assertThat(leaving.isEmpty()).isTrue();
    }

    @Test
    void neitherADeadSuccessorNorAnEndlessExchangeKeepsIt() {
        after(0, successor);
        after(10, successor);

        assertThat(after(30, successor)).hasSize(2);
        assertThat(after(1, successor)).containsExactly(successor);
    }

    @Test
    void itServesUntilDiscoveryAnswersAndMayReturn() {
        after(0);

        assertThat(after(3_600)).containsExactly(old.asLeaving());
        assertThat(after(0, old)).containsExactly(old);
    }

    @Test
    void thoseOfAClusterWithSidecarsAreDrainedToo() {
        var five = SampleClusters.directors(5);
        five.forEach(each -> healthy.add(each.name()));
        published = five;

        assertThat(after(0, five.get(0), five.get(1), five.get(2)))
                .filteredOn(each -> each.eligibility() == Director.Eligibility.DRAINING)
                .extracting(Director::name)
                .containsExactly(five.get(3).name(), five.get(4).name());
    }

    @Test
    void theirNumberIsLimited() {
        published = SampleClusters.poolDirectors(LeavingDirectors.COUNT_MAX + 10);

        assertThat(after(0, old)).hasSize(LeavingDirectors.COUNT_MAX + 1).startsWith(old);
    }

    private List<Director> after(int seconds, Director... members) {
        time.advance(Duration.ofSeconds(seconds));
        published = leaving.addTo(SampleClusters.cluster(BalancingPolicy.ROUND_ROBIN, published), List.of(members));
        return published;
    }

    private DirectorStatus status(Director director) {
        return new DirectorStatus(
                director.cluster(),
                director.name(),
                healthy.contains(director.name()),
                "",
                "",
                inFlight,
                0,
                0,
                0,
                0,
                DirectorRotationStatus.NOT_CHECKED);
    }
}
