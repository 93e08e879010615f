package dev.usher.gateway.control.channel;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.FakeTicker;
import dev.usher.gateway.core.model.DirectorName;
import dev.usher.membership.protocol.proto.DirectorState;
import dev.usher.membership.protocol.proto.Outcome;
import dev.usher.membership.protocol.proto.Status;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SidecarDrainReconcilerTest {

    private final FakeTicker time = new FakeTicker();
    private final FakeDrainTargets targets = new FakeDrainTargets();
    private final List<Boolean> sent = new ArrayList<>();
    private final SidecarDrainReconciler reconciler =
            new SidecarDrainReconciler(new DirectorName("director-1"), targets, Runnable::run, this::send);
    private Outcome answer = Outcome.DONE;

    @Test
    void aChangeOfTheSidecarAloneStaysUntilTheStoreHasAnotherCommand() {
        targets.store(false);
        check(DirectorState.HEALTHY, 3);
        check(DirectorState.DRAINING, 3);
        assertThat(sent).isEmpty();

        targets.store(false);
        check(DirectorState.DRAINING, 3);

        assertThat(sent).containsExactly(false);
    }

    @Test
    void aGatewayThatIsCutFromTheStoreSendsNothingUntilItIsBack() {
        targets.store(false);
        targets.reachable = false;
        check(DirectorState.DRAINING, 3);
        assertThat(sent).isEmpty();

        targets.reachable = true;
        time.advance(Duration.ofSeconds(3));
        check(DirectorState.DRAINING, 3);

        assertThat(sent).containsExactly(false);
    }

    @Test
    void anOutdatedDirectiveIsTakenBackEvenBeforeTheStatusShowsIt() {
        targets.store(false);
        check(DirectorState.HEALTHY, 3);

        reconciler.onSent(true);
        check(DirectorState.HEALTHY, 3);

        assertThat(sent).containsExactly(false);
    }

    @Test
    void aDrainWaitsForAQuorum() {
        targets.store(true);
        check(DirectorState.HEALTHY, 1);
        assertThat(sent).isEmpty();

        check(DirectorState.HEALTHY, 2);

        assertThat(sent).containsExactly(true);
    }

    @ParameterizedTest
    @CsvSource({"DONE, 1", "NOT_POSSIBLE, 1", "STALE_EPOCH, 2", "FAILED, 2"})
    void onlyARefusalThatMayPassIsRepeatedAndNotAtOnce(Outcome outcome, int directives) {
        answer = outcome;
        targets.store(true);

        for (int second = 0; second < 5; second++) {
            check(DirectorState.HEALTHY, 3);
            time.advance(Duration.ofSeconds(1));
        }

        assertThat(sent).hasSize(directives);
    }

    private void check(DirectorState state, int present) {
        reconciler.check(
                Status.newBuilder()
                        .setState(state)
                        .setPresent(present)
                        .setConfigured(3)
                        .build(),
                time.nanos());
    }

    private CompletableFuture<DirectiveResult> send(boolean drain) {
        sent.add(drain);
        reconciler.onSent(drain);
        return CompletableFuture.completedFuture(new DirectiveResult.Answered(answer, ""));
    }
}
