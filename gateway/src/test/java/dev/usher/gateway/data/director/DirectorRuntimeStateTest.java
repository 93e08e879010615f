package dev.usher.gateway.data.director;

import static dev.usher.gateway.testkit.SeededRuns.forAll;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.data.count.InFlightSlot;
import dev.usher.gateway.data.director.DirectorRuntimeState.HealthStatus;
import dev.usher.gateway.testkit.SampleClusters;
import java.util.ArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.EnumSource.Mode;

class DirectorRuntimeStateTest {

    private final DirectorRuntimeState state = new DirectorStateRegistry().of(SampleClusters.director("director-1", 1));

    @Test
    void aSlotIsReleasedOnce() {
        var slot = InFlightSlot.acquire(SampleClusters.endpoint(state));

        slot.release(true);
        slot.release(false);
        slot.release(true);

        assertThat(state.inFlight()).isZero();
        assertThat(state.failures()).isEqualTo(1);
        assertThat(state.successes()).isZero();
    }

    @Test
    void countsAddUpWhateverTheOrder() {
        forAll(300, random -> {
            var director = new DirectorStateRegistry().of(SampleClusters.director("director-1", 1));
            var open = new ArrayList<InFlightSlot>();
            long opened = 0;
            long failed = 0;
            for (int i = 0; i < 200; i++) {
                if (open.isEmpty() || random.nextBoolean()) {
                    open.add(InFlightSlot.acquire(SampleClusters.endpoint(director)));
                    opened++;
                } else {
                    boolean fails = random.nextBoolean();
                    open.remove(random.nextInt(open.size())).release(fails);
                    failed += fails ? 1 : 0;
                }
            }

            assertThat(director.inFlight()).isEqualTo(open.size());
            assertThat(director.requests()).isEqualTo(opened);
            assertThat(director.failures()).isEqualTo(failed);
            assertThat(director.successes()).isEqualTo(opened - open.size() - failed);
        });
    }

    @Test
    void aServiceThatAcceptsNoConnectionIsEjectedAtOnceAndOnlyOnce() {
        state.updateHealthCheckStatus(new HealthStatus(DirectorHealth.UP, "", 0));
        var endpoint = SampleClusters.endpoint(state);

        assertThat(endpoint.ejectUnreachable("refused", 7)).isTrue();
        assertThat(endpoint.ejectUnreachable("refused", 8)).isFalse();

        assertThat(state.passesHealthChecks()).isTrue();
        assertThat(state.healthStatus()).isEqualTo(new HealthStatus(DirectorHealth.EJECTED, "http: refused", 7));
    }

    @ParameterizedTest
    @EnumSource(
            value = DirectorHealth.class,
            mode = Mode.EXCLUDE,
            names = {"UP", "SLOW", "SILENT", "MOVED"})
    void liveTrafficDoesNotOverruleHealthChecks(DirectorHealth health) {
        var status = new HealthStatus(health, "checked", 5);
        state.updateHealthCheckStatus(status);

        assertThat(SampleClusters.endpoint(state).ejectUnreachable("refused", 7))
                .isFalse();
        assertThat(state.healthStatus()).isEqualTo(status);
        assertThat(state.passesHealthChecks()).isFalse();
    }

    @Test
    void removingAnEndpointEndsItsEjection() {
        state.updateHealthCheckStatus(new HealthStatus(DirectorHealth.UP, "", 0));
        var endpoint = SampleClusters.endpoint(state);
        endpoint.ejectUnreachable("refused", 7);

        state.retainEndpointsOf(SampleClusters.director("director-1", 2));

        assertThat(state.hasEndpoint(endpoint)).isFalse();
        assertThat(state.healthStatus().health()).isEqualTo(DirectorHealth.UP);
    }

    @Test
    void healthIsUnknownBeforeTheFirstCheck() {
        assertThat(state.passesHealthChecks()).isFalse();
        assertThat(state.healthStatus().health()).isEqualTo(DirectorHealth.UNKNOWN);
    }
}
