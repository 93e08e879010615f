package dev.usher.gateway.control.cluster;

import static dev.usher.gateway.control.cluster.ClusterFixtures.director;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.FakeTicker;
import dev.usher.gateway.control.change.ChangeAuthor;
import dev.usher.gateway.control.change.MemoryStore;
import dev.usher.gateway.control.cluster.DirectorHolds.Outcome;
import dev.usher.gateway.control.cluster.DirectorHolds.Saving;
import dev.usher.gateway.control.store.ActivityLogEntry;
import dev.usher.gateway.control.store.DrainRow;
import dev.usher.gateway.control.store.ReadTransaction;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class DirectorHoldsTest {

    private static final ChangeAuthor AUTHOR = new ChangeAuthor("ops@example.com", "192.0.2.7");
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private final MemoryStore store = new MemoryStore();
    private final FakeTicker time = new FakeTicker();
    private final ClusterStateTracker states = new ClusterStateTracker(List.of(ClusterFixtures.cluster(3)), time);
    private final List<DirectorHolds> gateways = new ArrayList<>();
    private final DirectorHolds holds = holds(states);

    @Test
    void aDrainIsStoredAndLogged() {
        long until = time.epochMillis() + TIMEOUT.toMillis();

        assertThat(drain(holds, 1, TIMEOUT, true).saving()).isEqualTo(Saving.DONE);

        assertThat(storedDrains())
                .containsExactly(new DrainRow(director(1), "ops@example.com", until, true, time.epochMillis()));
        assertThat(store.activityLog())
                .containsExactly(AUTHOR.activityEntry(
                        "Director",
                        "director-1",
                        "DrainedDirector",
                        "deadline for requests in flight: " + Instant.ofEpochMilli(until) + "; forced"));
    }

    @Test
    void ofTwoDrainsTheEarlierDeadlineCounts() {
        drain(holds, 1, TIMEOUT, false);
        drain(holds, 1, TIMEOUT.plusMillis(1), false);
        assertThat(store.activityLog()).hasSize(1);

        drain(holds, 1, TIMEOUT.minusMillis(1), false);

        assertThat(storedDrains())
                .extracting(DrainRow::deadlineEpochMillis)
                .containsExactly(time.epochMillis() + TIMEOUT.toMillis() - 1);
        assertThat(store.activityLog()).hasSize(2);
    }

    @Test
    void removingADrainIsLoggedOnce() {
        drain(holds, 1, TIMEOUT, false);

        holds.undrain(AUTHOR, director(1)).join();
        holds.undrain(AUTHOR, director(1)).join();

        assertThat(storedDrains()).isEmpty();
        assertThat(states.deadline(director(1), HoldReason.OPERATOR)).isEmpty();
        assertThat(store.activityLog()).hasSize(2);
        assertThat(store.activityLog().getLast().action()).isEqualTo("UndrainedDirector");
    }

    /// Otherwise the other gateways, which read only the store, would keep the Director drained for ever.
    @Test
    void anUndrainWhileTheStoreIsAwayIsSavedWhenItAnswers() {
        drain(holds, 1, TIMEOUT, false);
        holds.onStoreCopy(storedDrains());
        store.setAvailable(false);

        assertThat(holds.undrain(AUTHOR, director(1)).join().saving()).isEqualTo(Saving.PENDING);
        runRetries();
        assertThat(storedDrains()).hasSize(1);
        store.setAvailable(true);
        runRetries();

        assertThat(storedDrains()).isEmpty();
        assertThat(holds.target(director(1))).as("nothing waits for the store").isNotNull();
    }

    @Test
    void aNewDrainReplacesAnUndrainThatIsNotSavedYet() {
        drain(holds, 1, TIMEOUT, false);
        store.setAvailable(false);
        holds.undrain(AUTHOR, director(1)).join();
        store.setAvailable(true);

        drain(holds, 1, TIMEOUT, false);
        runRetries();

        assertThat(storedDrains()).extracting(DrainRow::director).containsExactly(director(1));
        holds.onStoreCopy(storedDrains());
        runRetries();
        assertThat(holds.target(director(1))).as("nothing waits for the store").isNotNull();
    }

    @Test
    void aDrainThatBeginsAndEndsWhileTheStoreIsAwayIsLoggedWithItsTimes() {
        store.setAvailable(false);
        var drained = Instant.ofEpochMilli(time.epochMillis());
        drain(holds, 1, TIMEOUT, true);
        time.advance(Duration.ofSeconds(5));
        holds.undrain(AUTHOR, director(1)).join();
        holds.undrain(AUTHOR, director(2)).join();

        store.setAvailable(true);
        runRetries();

        assertThat(storedDrains()).isEmpty();
        assertThat(store.activityLog())
                .extracting(entry -> entry.action() + " " + entry.object() + ": " + entry.description())
                .containsExactly(
                        "DrainedDirector director-1: deadline for requests in flight: " + drained.plus(TIMEOUT)
                                + "; forced; at " + drained + ", while the store was unreachable",
                        "UndrainedDirector director-1: at " + drained.plusSeconds(5)
                                + ", while the store was unreachable");
    }

    /// The old deadline has passed, and would cut the requests in flight at once.
    @Test
    void aDrainAfterAnUnsavedUndrainHasItsOwnDeadlineAndEntry() {
        drain(holds, 1, TIMEOUT, false);
        store.setAvailable(false);
        holds.undrain(AUTHOR, director(1)).join();
        time.advance(Duration.ofHours(1));
        drain(holds, 1, TIMEOUT.multipliedBy(2), false);
        drain(holds, 1, TIMEOUT, false);

        store.setAvailable(true);
        runRetries();

        assertThat(storedDrains())
                .extracting(DrainRow::deadlineEpochMillis)
                .containsExactly(time.epochMillis() + TIMEOUT.toMillis());
        assertThat(store.activityLog())
                .extracting(ActivityLogEntry::action)
                .containsExactly("DrainedDirector", "UndrainedDirector", "DrainedDirector", "DrainedDirector");
    }

    @Test
    void anUndrainDoesNotOvertakeADrainThatIsNotSavedYet() {
        store.setAvailable(false);
        drain(holds, 1, TIMEOUT, false);
        store.setAvailable(true);

        holds.undrain(AUTHOR, director(1)).join();
        runRetries();

        assertThat(storedDrains()).isEmpty();
        assertThat(store.activityLog())
                .extracting(ActivityLogEntry::action)
                .containsExactly("DrainedDirector", "UndrainedDirector");
    }

    /// This gateway never reads the drain from the store, so it cannot see it disappear.
    @Test
    void aDrainThatAnotherGatewayEndsAtOnceEndsHereToo() {
        drain(holds, 1, TIMEOUT, false);
        runRetries();
        assertThat(states.isHeld(director(1))).isTrue();

        otherGateway().undrain(AUTHOR, director(1)).join();
        holds.onStoreCopy(storedDrains());
        runRetries();

        assertThat(states.isHeld(director(1))).isFalse();
        assertThat(holds.target(director(1))).as("nothing waits for the store").isNotNull();
    }

    @Test
    void aLateUndrainLeavesADrainThatAnotherGatewayBeganAfterIt() {
        store.setAvailable(false);
        holds.undrain(AUTHOR, director(1)).join();
        store.setAvailable(true);
        time.advance(Duration.ofSeconds(1));
        drain(otherGateway(), 1, TIMEOUT, false);

        runRetries();

        assertThat(storedDrains()).extracting(DrainRow::director).containsExactly(director(1));
    }

    @Test
    void ofTooManyUnsavedChangesTheLastOfEachDirectorIsKept() {
        store.setAvailable(false);
        drain(holds, 2, TIMEOUT, true);
        for (int i = 0; i < 600; i++) {
            time.advance(Duration.ofSeconds(1));
            drain(holds, 1, TIMEOUT, true);
            holds.undrain(AUTHOR, director(1)).join();
        }

        store.setAvailable(true);
        runRetries();

        assertThat(storedDrains()).extracting(DrainRow::director).containsExactly(director(2));
        assertThat(store.activityLog())
                .as("1,000 changes, less an undrain whose drain was dropped")
                .hasSize(999);
    }

    /// The other gateway has not heard of the first drain yet.
    @Test
    void drainsFromTwoGatewaysLeaveAMajority() {
        var otherStates = new ClusterStateTracker(List.of(ClusterFixtures.cluster(3)), time);
        var other = holds(otherStates);
        drain(holds, 1, TIMEOUT, false);

        assertThat(drain(other, 2, TIMEOUT, false).result())
                .isEqualTo(new DrainResult.TooFewRemaining(ClusterFixtures.CLUSTER, director(2), 1, 2, 3));
        assertThat(otherStates.deadline(director(2), HoldReason.OPERATOR)).isEmpty();
        assertThat(storedDrains()).extracting(DrainRow::director).containsExactly(director(1));
        assertThat(store.activityLog()).hasSize(1);

        assertThat(drain(other, 2, TIMEOUT, true).result()).isInstanceOf(DrainResult.Draining.class);
        assertThat(storedDrains()).extracting(DrainRow::director).containsExactly(director(1), director(2));
    }

    /// Even the shortest hold closes the Director's WebSockets.
    @Test
    void aDrainThatTheStoreRefusesNeverHoldsTheDirector() {
        drain(otherGateway(), 1, TIMEOUT, false);
        var held = new ArrayList<Boolean>();
        states.onChanged(() -> held.add(states.isHeld(director(2))));

        var outcome = drain(holds, 2, Duration.ZERO, false);

        assertThat(outcome.result()).isInstanceOf(DrainResult.TooFewRemaining.class);
        assertThat(held).doesNotContain(true);
    }

    @Test
    void aRefusedDrainKeepsAnUndrainThatIsNotSavedYet() {
        drain(holds, 1, TIMEOUT, false);
        store.setAvailable(false);
        holds.undrain(AUTHOR, director(1)).join();

        var outcome = holds.drain(AUTHOR, director(1), TIMEOUT, false, Set.of(director(2)))
                .join();
        store.setAvailable(true);
        runRetries();

        assertThat(outcome.result()).isInstanceOf(DrainResult.TooFewRemaining.class);
        assertThat(storedDrains()).isEmpty();
    }

    @Test
    void ofTwoDrainsThatWaitForAFailingStoreOneHoldsAndIsSavedLater() {
        var answer = new CompletableFuture<Boolean>();
        store.delayChangesUntil(answer);
        store.setAvailable(false);
        var first = holds.drain(AUTHOR, director(1), TIMEOUT, false, Set.of());
        var second = holds.drain(AUTHOR, director(2), TIMEOUT, false, Set.of());

        answer.complete(true);
        assertThat(List.of(first.join().saving(), second.join().saving())).containsOnlyOnce(Saving.PENDING);
        assertThat(states.isHeld(director(1))).isNotEqualTo(states.isHeld(director(2)));

        store.setAvailable(true);
        runRetries();
        assertThat(storedDrains()).hasSize(1);
    }

    @Test
    void anUndrainEndsADrainThatStillWaitsForTheStore() {
        var answer = new CompletableFuture<Boolean>();
        store.delayChangesUntil(answer);
        var drain = holds.drain(AUTHOR, director(1), TIMEOUT, false, Set.of());
        var undrain = holds.undrain(AUTHOR, director(1));

        answer.complete(true);
        CompletableFuture.allOf(drain, undrain).join();

        assertThat(states.isHeld(director(1))).isFalse();
        assertThat(storedDrains()).isEmpty();
    }

    @Test
    void aForcedDrainHoldsBeforeTheStoreAnswers() {
        store.delayChangesUntil(new CompletableFuture<>());

        var drain = holds.drain(AUTHOR, director(1), TIMEOUT, true, Set.of());

        assertThat(drain).isNotDone();
        assertThat(states.isHeld(director(1))).isTrue();
    }

    /// It is out of rotation already, so its drain takes nothing from the cluster.
    @Test
    void aDirectorWhoseSidecarShutsDownCanBeDrained() {
        states.hold(director(1), HoldReason.SHUTDOWN, TIMEOUT, false, Set.of());

        var outcome = holds.drain(AUTHOR, director(1), TIMEOUT, false, Set.of(director(2)))
                .join();

        assertThat(outcome.result()).isInstanceOf(DrainResult.Draining.class);
        assertThat(storedDrains()).extracting(DrainRow::director).containsExactly(director(1));
    }

    private void runRetries() {
        gateways.forEach(DirectorHolds::runTransactionIfWanted);
    }

    private DirectorHolds otherGateway() {
        return holds(new ClusterStateTracker(List.of(ClusterFixtures.cluster(3)), time));
    }

    private DirectorHolds holds(ClusterStateTracker tracker) {
        store.setClock(time);
        store.setReachableSince(time.nanos() - TIMEOUT.toNanos());
        gateways.add(new DirectorHolds(tracker, store, time));
        return gateways.getLast();
    }

    private static Outcome drain(DirectorHolds gateway, int number, Duration timeout, boolean force) {
        return gateway.drain(AUTHOR, director(number), timeout, force, Set.of()).join();
    }

    private List<DrainRow> storedDrains() {
        return store.<List<DrainRow>>read(ReadTransaction::drains).join();
    }
}
