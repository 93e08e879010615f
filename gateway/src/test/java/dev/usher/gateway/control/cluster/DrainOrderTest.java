package dev.usher.gateway.control.cluster;

import static dev.usher.gateway.control.cluster.ClusterFixtures.director;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.FakeTicker;
import dev.usher.foundation.time.Ticker;
import dev.usher.gateway.control.change.ChangeAuthor;
import dev.usher.gateway.control.change.MemoryStore;
import dev.usher.gateway.control.cluster.DirectorHolds.Outcome;
import dev.usher.gateway.control.cluster.DirectorHolds.Saving;
import dev.usher.gateway.control.store.ReadTransaction;
import dev.usher.gateway.core.snapshot.Director.Eligibility;
import dev.usher.gateway.core.status.DirectorRosterEntry;
import dev.usher.gateway.core.status.DirectorRosterEntry.State;
import dev.usher.gateway.core.status.LastReadClusterRoster;
import dev.usher.gateway.testkit.SeededRuns;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests the order of drains and undrains at gateways whose wall clocks differ by hours.
class DrainOrderTest {

    private static final ChangeAuthor AUTHOR = new ChangeAuthor("ops@example.com", "192.0.2.7");
    private static final Duration SECOND = Duration.ofSeconds(1);

    private final FakeTicker time = new FakeTicker();
    private final MemoryStore store = new MemoryStore();
    private final SkewedGateway first = new SkewedGateway(3);
    private final SkewedGateway second = new SkewedGateway(-3);

    DrainOrderTest() {
        store.setClock(time);
    }

    @Test
    void theLastCommandWinsEverywhereWhoeverWasCutFromTheStore() {
        var gateways = List.of(first, second, new SkewedGateway(0));
        SeededRuns.forAll(500, random -> {
            boolean drained = false;
            for (int commands = 1 + random.nextInt(6); commands > 0; commands--) {
                drained = random.nextBoolean();
                store.setAvailable(random.nextBoolean());
                gateways.get(random.nextInt(3)).command(drained).join();
                time.advance(Duration.ofMillis(1 + random.nextInt(500)));
                gateways.get(random.nextInt(3)).poll();
            }

            store.setAvailable(true);
            gateways.forEach(SkewedGateway::poll);
            gateways.forEach(SkewedGateway::poll);

            assertThat(gateways)
                    .extracting(SkewedGateway::eligibility)
                    .containsOnly(drained ? Eligibility.DRAINING : Eligibility.ELIGIBLE);
        });
    }

    @Test
    void aCommandThatWaitedForASilentStoreGivesWayToALaterOne() {
        var answer = new CompletableFuture<Boolean>();
        store.delayChangesUntil(answer);
        var undrain = first.command(false);
        store.delayChangesUntil(CompletableFuture.allOf());
        time.advance(SECOND);
        second.command(true).join();

        answer.complete(true);

        assertThat(undrain.join().saving()).isEqualTo(Saving.SUPERSEDED);
        assertThat(first.eligibility()).isEqualTo(Eligibility.DRAINING);
    }

    @Test
    void onlyTheFirstOfTwoDrainsIsToldThatItBeganTheDrain() {
        assertThat(first.command(true).join().alreadyDrained()).isFalse();
        assertThat(second.command(true).join().alreadyDrained()).isTrue();

        store.setAvailable(false);
        first.command(false).join();
        assertThat(first.command(true).join().alreadyDrained()).isFalse();
        assertThat(first.command(true).join().alreadyDrained()).isTrue();
    }

    @Test
    void aDatabaseClockThatWasSetBackLocksNobodyOut() {
        first.command(true).join();
        store.setClock(second);

        assertThat(second.command(false).join().saving()).isEqualTo(Saving.DONE);
        assertThat(second.eligibility()).isEqualTo(Eligibility.ELIGIBLE);
    }

    /// A reload applies the store copy again.
    @Test
    void anOlderStoreCopyDoesNotUndoAnUnsavedUndrain() {
        first.command(true).join();
        var copied = store.read(ReadTransaction::drains).join();
        store.setAvailable(false);
        first.command(false).join();

        first.holds.onStoreCopy(copied);

        assertThat(first.eligibility()).isEqualTo(Eligibility.ELIGIBLE);
        assertThat(first.holds.target(director(1))).isNull();
    }

    @Test
    void anUndrainEndsAnEarlierDrainInTheRosterButNoLaterOne() {
        report(State.DRAINING);
        assertThat(first.eligibility()).isEqualTo(Eligibility.WITHDRAWN_BY_SIDECAR);

        second.command(false).join();
        report(State.DRAINING);
        assertThat(first.eligibility()).isEqualTo(Eligibility.ELIGIBLE);

        report(State.HEALTHY);
        report(State.DRAINING);
        assertThat(first.eligibility()).isEqualTo(Eligibility.WITHDRAWN_BY_SIDECAR);
    }

    @Test
    void anUndrainDoesNotEndTheDrainOfAStoppingSidecar() {
        reportStopping();

        second.command(false).join();
        reportStopping();

        assertThat(List.of(first, second))
                .extracting(SkewedGateway::eligibility)
                .containsOnly(Eligibility.WITHDRAWN_BY_SIDECAR);
    }

    @Test
    void aSidecarThatHasMissedItsUndrainIsOutOnlyWhileItStops() {
        report(State.DRAINING);
        second.command(false).join();

        reportStopping();
        assertThat(first.eligibility()).isEqualTo(Eligibility.WITHDRAWN_BY_SIDECAR);

        report(State.DRAINING);
        assertThat(first.eligibility()).isEqualTo(Eligibility.ELIGIBLE);
    }

    @Test
    void afterAnOutageSidecarsAreUndrainedOnlyOnceOtherGatewaysHadTimeToSave() {
        store.setReachableSince(time.nanos());
        first.command(false).join();
        assertThat(first.holds.target(director(1))).isNull();

        time.advance(Duration.ofSeconds(5));

        assertThat(first.holds.target(director(1))).isNotNull();
    }

    @Test
    void noSidecarIsUndrainedWhileAnotherGatewayCouldNotSaveItsDrain() {
        store.setReachableSince(time.nanos());
        first.command(false).join();
        time.advance(Duration.ofMinutes(1));

        store.reportReadOnly();

        assertThat(first.holds.target(director(1))).isNull();
    }

    @Test
    void aDrainLastsItsTimeAtEachGateway() {
        drainFor(60);
        second.poll();

        assertDrainEndsIn(60);
    }

    @ParameterizedTest
    @ValueSource(ints = {-1, 1})
    void ofTwoDrainsTheShorterCountsAlthoughAllClocksAreSetBetweenThem(int hours) {
        drainFor(60);
        second.poll();
        time.stepWallClock(Duration.ofHours(hours));

        drainFor(90);
        second.poll();
        assertDrainEndsIn(60);

        drainFor(30);
        second.poll();
        assertDrainEndsIn(30);
    }

    @ParameterizedTest
    @ValueSource(ints = {-1, 1})
    void aLateCommandKeepsItsPlaceWheneverTheClockIsSet(int hours) {
        Runnable stored = () -> second.command(false).join();
        Runnable late = () -> {
            store.setAvailable(false);
            first.command(true).join();
            store.setAvailable(true);
        };
        for (int position = 0; position < 3; position++) {
            for (boolean lateIsLast : List.of(true, false)) {
                first.poll();
                var events = new ArrayList<>(lateIsLast ? List.of(stored, late) : List.of(late, stored));
                events.add(position, () -> time.stepWallClock(Duration.ofHours(hours)));
                for (var event : events) {
                    event.run();
                    time.advance(SECOND);
                }
                first.poll();

                assertThat(first.eligibility())
                        .as("step at %s", position)
                        .isEqualTo(lateIsLast ? Eligibility.DRAINING : Eligibility.ELIGIBLE);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {-1, 1})
    void anUndrainKeepsItsPlaceAmongReportedDrainsWhenTheClockIsSet(int hours) {
        report(State.DRAINING);
        second.command(false).join();
        first.poll();

        time.stepWallClock(Duration.ofHours(hours));
        report(State.DRAINING);
        assertThat(first.eligibility()).isEqualTo(Eligibility.ELIGIBLE);

        report(State.HEALTHY);
        report(State.DRAINING);
        assertThat(first.eligibility()).isEqualTo(Eligibility.WITHDRAWN_BY_SIDECAR);
    }

    @Test
    void anUndrainFromBeforeTheClockIsSetBackEndsNoDrainAtANewGateway() {
        second.command(false).join();
        time.stepWallClock(Duration.ofHours(-1));

        report(State.DRAINING);

        assertThat(first.eligibility()).isEqualTo(Eligibility.WITHDRAWN_BY_SIDECAR);
    }

    private void drainFor(int seconds) {
        first.holds
                .drain(AUTHOR, director(1), Duration.ofSeconds(seconds), false, Set.of())
                .join();
    }

    private void assertDrainEndsIn(int seconds) {
        assertThat(List.of(first, second))
                .map(each ->
                        each.states.deadline(director(1), HoldReason.OPERATOR).orElseThrow())
                .map(deadline -> Duration.ofNanos(deadline.untilNanos() - time.nanos()))
                .containsOnly(Duration.ofSeconds(seconds));
    }

    private void reportStopping() {
        var entry = new DirectorRosterEntry(director(1), State.DRAINING, false, "2.5.0", 7, true, true, time.nanos());
        var roster = new LastReadClusterRoster(ClusterFixtures.CLUSTER, true, 3, 3, List.of(entry), time.nanos());
        time.advance(SECOND);
        for (var gateway : List.of(first, second)) {
            gateway.states.updateRoster(roster);
            gateway.poll();
        }
    }

    private void report(State state) {
        first.states.updateRoster(ClusterFixtures.roster(3, state, time.nanos()));
        time.advance(SECOND);
        first.poll();
    }

    private final class SkewedGateway implements Ticker {
        private final int hoursAhead;
        final ClusterStateTracker states;
        final DirectorHolds holds;

        SkewedGateway(int hoursAhead) {
            this.hoursAhead = hoursAhead;
            this.states = new ClusterStateTracker(List.of(ClusterFixtures.cluster(3)), this);
            this.holds = new DirectorHolds(states, store, this);
        }

        @Override
        public long nanos() {
            return time.nanos();
        }

        @Override
        public long epochMillis() {
            return time.epochMillis() + Duration.ofHours(hoursAhead).toMillis();
        }

        CompletableFuture<Outcome> command(boolean drain) {
            return drain
                    ? holds.drain(AUTHOR, director(1), SECOND, false, Set.of())
                    : holds.undrain(AUTHOR, director(1));
        }

        void poll() {
            holds.onStoreCopy(List.of());
        }

        Eligibility eligibility() {
            return states.clusters().getFirst().directors().getFirst().eligibility();
        }
    }
}
