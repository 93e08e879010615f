package dev.usher.membership.statemachine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.membership.protocol.proto.Directive.ActionCase;
import dev.usher.membership.protocol.proto.Outcome;
import dev.usher.membership.protocol.proto.UpdateStep.Phase;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Simulates sidecars under faults: messages are lost, late, repeated and out of order; the cluster splits;
/// disks are slow, fail and lose their content; processes end in the middle of a write; two gateways of one
/// estate have different epochs or return to an old one; and a gateway of another estate sends directives
/// too.
///
/// After each event:
///
/// 1. no directive of another estate, or with an epoch below the highest on disk, is accepted;
/// 2. the epoch never goes down, also over restarts, unless the disk was lost;
/// 3. no answer contains an epoch that is not on disk, and none but a rejection for a full queue is sent
/// before the directive's own epoch is;
/// 4. no directive is started before that is on disk, and none twice, also over restarts;
/// 5. none is started after its time, counted from receipt;
/// 6. no drain, disable or update starts without a majority of the configured Directors, nor after the
/// state was lost, until another directive was accepted;
/// 7. no configuration, undrain, enable or release is answered with `NO_QUORUM`;
/// 8. no older configuration or release is accepted after a newer one, whatever their clusters;
/// 9. only directives change the state that is in force;
/// 10. orders of a rollout may be repeated, and need no quorum to go back; but none is answered before its term is
/// on disk, or accepted after a higher term was answered, and no driver runs before its phase is on disk.
///
/// After each schedule every sidecar can recover: timeouts end what hangs; without peers it accepts
/// release, a newer configuration, undrain and enable; with its peers back it reports `HEALTHY` and can be
/// drained.
@Tag("full")
class SidecarStateMachineSim {

    private static final int SCHEDULES = 10_000;

    private final Set<Object> reached = new HashSet<>();

    @Test
    void noScheduleViolatesARule() {
        simulate(SCHEDULES / 5);
    }

    @Test
    @Tag("soak")
    @Tag("simulations")
    void noneOfManySchedulesViolatesARule() {
        simulate(SCHEDULES);
    }

    private void simulate(int schedules) {
        for (long seed = 0; seed < schedules; seed++) {
            assertThat(findViolation(seed, StateMachineMutant.NONE))
                    .as("seed " + seed)
                    .isNull();
        }

        assertThat(reached)
                .as("cases that occurred")
                .containsAll(EnumSet.allOf(SidecarStateMachine.ShutdownPhase.class))
                .containsAll(EnumSet.complementOf(EnumSet.of(ActionCase.ACTION_NOT_SET)))
                .containsAll(EnumSet.complementOf(EnumSet.of(Phase.UNRECOGNIZED)))
                .containsAll(EnumSet.complementOf(EnumSet.of(Outcome.OUTCOME_UNSPECIFIED, Outcome.UNRECOGNIZED)));
    }

    @ParameterizedTest
    @EnumSource(names = "NONE", mode = EnumSource.Mode.EXCLUDE)
    @Tag("soak")
    @Tag("simulations")
    void eachBrokenRuleIsFound(StateMachineMutant mutant) {
        var detected = false;
        for (long seed = 0; seed < SCHEDULES && !detected; seed++) {
            detected = findViolation(seed, mutant) != null;
        }

        assertThat(detected).as(mutant + " was not detected").isTrue();
    }

    /// The first violation in this schedule, or null.
    private @Nullable String findViolation(long seed, StateMachineMutant mutant) {
        try {
            new Simulation(seed, mutant, reached).run();
            return null;
        } catch (InvariantChecker.ViolationError violation) {
            return violation.getMessage();
        }
    }
}
