package dev.usher.gateway.data.director;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.core.config.cluster.BalancingPolicy;
import dev.usher.gateway.core.snapshot.Director;
import dev.usher.gateway.core.snapshot.Director.Eligibility;
import dev.usher.gateway.data.director.DirectorRuntimeState.HealthStatus;
import dev.usher.gateway.testkit.SampleClusters;
import java.util.List;
import org.junit.jupiter.api.Test;

class DirectorStateRegistryTest {

    private final DirectorStateRegistry registry = new DirectorStateRegistry();

    @Test
    void aDirectorKeepsItsStateAcrossSnapshots() {
        var director = SampleClusters.director("director-1", 1);
        var state = registry.of(director);

        retain(1, director, SampleClusters.director("director-2", 2));
        retain(2, director.withEligibility(Eligibility.DISABLED));

        assertThat(registry.of(director.withEligibility(Eligibility.DISABLED))).isSameAs(state);
    }

    @Test
    void aRemovedDirectorIsForgotten() {
        var state = registry.of(SampleClusters.director("director-1", 1));

        retain(1, SampleClusters.director("director-2", 2));

        assertThat(registry.all()).isEmpty();
        assertThat(registry.of(SampleClusters.director("director-1", 1))).isNotSameAs(state);
    }

    @Test
    void aClusterIsUncheckedUntilOneOfItsDirectorsIsChecked() {
        var directors = SampleClusters.directors(2);
        var cluster = SampleClusters.cluster(BalancingPolicy.LEAST_REQUESTS, directors);
        var state = new ClusterBalancingState(cluster, registry);
        assertThat(state.allUnchecked()).isTrue();

        registry.of(directors.getLast()).updateHealthCheckStatus(new HealthStatus(DirectorHealth.DOWN, "refused", 0));

        assertThat(state.allUnchecked()).isFalse();
        assertThat(state.candidates()).isZero();
    }

    private void retain(long version, Director... directors) {
        registry.retain(SampleClusters.snapshot(
                version, SampleClusters.cluster(BalancingPolicy.LEAST_REQUESTS, List.of(directors))));
    }
}
