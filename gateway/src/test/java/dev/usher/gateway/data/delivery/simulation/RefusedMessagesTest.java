package dev.usher.gateway.data.delivery.simulation;

import static dev.usher.gateway.data.delivery.simulation.SimulatedSetup.Transport.TCP;
import static dev.usher.gateway.data.delivery.simulation.SimulatedSetup.Transport.UDP_TO_TCP;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.data.count.Count;
import dev.usher.gateway.data.delivery.simulation.SimulatedSetup.Transport;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/// What follows when Directors of OTLP refuse some messages, some Devices or everything.
@Tag("soak")
@Tag("simulations")
class RefusedMessagesTest {

    private static ScriptedExports withSpool(Transport transport, int directors) {
        return new ScriptedExports(transport, ScriptedExports.LARGE_SPOOL, directors);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 260, 400, 403, 413, 429, 500, 502, 503})
    void aLineThatIsAlwaysRefusedIsSetAside(int status) {
        for (var run : List.of(withSpool(TCP, 1), withSpool(UDP_TO_TCP, 2))) {
            run.answerMillis = 200;
            run.refuseBadWith(status);
            run.sendFor(2, 6, 5);

            run.bad.add(run.send(0, 100).get(40));
            run.sendFor(70, 6, 5);
            run.pass(5);

            run.assertValidArrivedOnceInOrder();
            // For 10 s, those two answers are taken for overload.
            assertThat(run.longestDelayMillis(device -> device > 0))
                    .isLessThan(status == 502 || status == 503 ? 15_000 : 5_000);
            assertThat(run.longestDelayMillis(device -> device == 0)).isLessThan(60_000);
            assertThat(run.ledger().spooled()).isEqualTo(1);
            assertThat(run.ledger().confirmed()).isEqualTo(run.stored.size());
            assertThat(run.gateway.counters.total(Count.POSSIBLY_DUPLICATED)).isEqualTo(run.repeats());
        }
    }

    @ParameterizedTest
    @CsvSource({"0, 400", "40, 403", "99, 400", "0, 503", "40, 0", "99, 500"})
    void withoutASpoolOnlyThatLineIsDropped(int index, int status) {
        var run = new ScriptedExports(index == 40 ? UDP_TO_TCP : TCP, 0, 1);
        run.refuseBadWith(status);

        run.bad.add(run.send(0, 100).get(index));
        run.pass(15);

        run.assertValidArrivedOnceInOrder();
        assertThat(run.ledger().dropped()).isEqualTo(1);
    }

    @Test
    void aLineThatGetsNoAnswerHoldsUpNoOtherDevice() {
        var run = withSpool(TCP, 1);
        run.refuseBadWith(-1);
        run.sendFor(2, 2, 1);

        run.bad.addAll(run.send(0, 1));
        run.sendFor(200, 2, 1);

        assertThat(run.longestDelayMillis(device -> device == 1)).isLessThan(30_000);
    }

    /// The spool deletes in order, so delivered messages stay in it while an earlier one awaits its answer.
    @ParameterizedTest
    @CsvSource({"TCP, 1, 3", "UDP_TO_TCP, 2, 3", "TCP, 2, 80"})
    void aDeviceThatGetsNoAnswerKeepsNothingOfTheOthersInTheSpool(Transport transport, int directors, int devices) {
        var run = withSpool(transport, directors);
        run.answerMillis = 200;
        run.refuseBadWith(-1);
        run.sendFor(2, devices, 1);

        for (int second = 0; second < 60; second++) {
            run.bad.addAll(run.send(0, 1));
            IntStream.range(1, devices).forEach(device -> run.send(device, 2));
            run.pass(1);
        }
        run.pass(2);

        run.assertValidArrived();
        assertThat(run.ledger().spooled()).isEqualTo(run.bad.size());
    }

    /// A request that is only slow must not be given up again and again.
    @Test
    void aDeviceWhoseRequestsAreSlowIsDeliveredBesideQuickOnes() {
        var run = withSpool(TCP, 1);
        run.status = messages -> {
            run.answerMillis = messages.stream().anyMatch(each -> each.device == 0) ? 25_000 : 20;
            return 200;
        };

        run.sendFor(60, 3, 1);
        run.pass(120);

        assertThat(run.ledger().confirmed()).isEqualTo(run.valid().size());
        assertThat(run.repeats()).isLessThan(run.valid().size());
    }

    /// The Devices send at different times, so each one's request would take another of the four places.
    @Test
    void fourDevicesThatGetNoAnswerLeaveRoomForTheOthers() {
        var run = new ScriptedExports(TCP, 0, 1);
        run.refuseBadWith(-1);
        run.sendFor(3, 12, 1);

        for (int turn = 0; turn < 300 * 12; turn++) {
            var sent = run.send(turn % 12, 1);
            run.bad.addAll(turn % 12 < 4 ? sent : List.of());
            run.world.time.pass(1000 / 12);
        }
        run.pass(1);

        assertThat(run.longestDelayMillis(device -> device >= 4)).isLessThan(2_000);
    }

    @ParameterizedTest
    @CsvSource({"1, 10000", "300, 100"})
    void newMessagesPassABacklogThatIsTooOld(int devices, int old) {
        var run = withSpool(TCP, 1);
        run.answerMillis = 100;
        run.refuseBadWith(400);
        for (int i = 0; i < old / 100; i++) {
            IntStream.range(0, devices).forEach(device -> run.bad.addAll(run.send(device, 100)));
            run.world.time.pass(10);
        }

        run.sendFor(20, devices, 1);
        run.pass(40);

        assertThat(run.longestDelayMillis(_ -> true)).isLessThan(60_000);
        assertThat(run.requests.size()).isLessThan(300 * devices);
        assertThat(run.ledger().dropped()).isZero();
    }

    @Test
    void manyBadLinesFarAwayHoldUpNoLaterOnes() {
        var run = withSpool(TCP, 1);
        run.answerMillis = 200;
        run.refuseBadWith(403);
        IntStream.range(0, 100).forEach(_ -> run.bad.add(run.send(0, 5).get(2)));
        run.pass(50);

        var later = run.send(0, 10);
        run.pass(2);
        assertThat(run.stored).containsAll(later);

        run.pass(200);
        run.assertValidArrived();
        assertThat(run.ledger().spooled()).isEqualTo(100);
    }

    @ParameterizedTest
    @ValueSource(ints = {60, 70, 80})
    void aThrottledDeviceAtAQuietDirectorKeepsNoRetryFromItsSearch(int startSecond) {
        var run = withSpool(TCP, 1);
        run.status = messages -> messages.stream().anyMatch(each -> each.device == 1)
                ? 429
                : messages.stream().anyMatch(run.bad::contains) ? 403 : 200;
        var sent = run.send(0, 11);
        run.bad.addAll(sent.subList(0, 10));
        run.pass(startSecond);
        run.send(1, 1);
        run.bad.retainAll(List.of(sent.getFirst()));

        run.pass(300);

        assertThat(run.stored).containsExactlyInAnyOrderElementsOf(sent.subList(1, 11));
    }

    @Test
    void aRetrySearchesAtTheDirectorThatWorks() {
        var run = withSpool(TCP, 2);
        run.refuseBadWith(500);
        var sent = run.send(0, 11);
        run.bad.addAll(sent.subList(0, 10));
        run.brokenDirector = run.world.directors.getFirst();
        run.sendFor(10, 8, 1);
        run.pass(90);
        run.bad.retainAll(List.of(sent.getFirst()));

        run.pass(300);

        run.assertValidArrived();
    }

    @Test
    void aDeviceWithoutAnAnswerKeepsNoRefusedOneFromTheSpool() {
        var run = withSpool(UDP_TO_TCP, 1);
        run.status = messages -> messages.getFirst().device == 0 ? -1 : 429;
        run.send(0, 1);
        var refused = run.send(1, 3);

        run.world.time.pass(500);

        assertThat(run.world.stored()).containsAll(refused);
    }

    @Test
    void requestsThatAreThrottledForTheirSizeAreDivided() {
        var run = withSpool(TCP, 1);
        run.status = messages -> messages.size() > 200 ? 429 : 200;

        run.sendFor(2, 10, 500);
        run.pass(30);

        run.assertValidArrivedOnceInOrder();
    }

    @ParameterizedTest
    @EnumSource(names = {"TCP", "UDP_TO_TCP"})
    void aThrottledDeviceKeepsItsOrderThroughARestartAndDelaysNoOther(Transport transport) {
        var run = withSpool(transport, 2);
        run.world.exportRoundBytes = 2048;
        run.status = messages -> messages.stream().anyMatch(each -> each.device == 0) ? 429 : 200;

        run.sendFor(40, 3, 50);
        run.gateway.stop();
        run.startNextProcess();
        run.sendFor(40, 3, 50);
        run.status = _ -> 200;
        run.sendFor(50, 3, 5);

        run.assertValidArrivedOnceInOrder();
        assertThat(run.longestDelayMillis(device -> device > 0)).isLessThan(15_000);
        assertThat(Objects.requireNonNull(run.gateway.spool()).queues()).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({"400, 33, 1048576", "400, 33, 0", "400, 60, 0", "503, 70, 1048576", "503, 70, 0"})
    void randomRefusalsLoseNothing(int status, int percent, int spoolBytes) {
        var run = new ScriptedExports(TCP, spoolBytes, 2);
        run.status = _ -> run.world.random.nextInt(100) < percent ? status : 200;

        run.sendFor(45, 5, 2);
        run.status = _ -> 200;
        run.pass(40);

        run.assertValidArrived();
    }

    @ParameterizedTest
    @EnumSource(names = {"TCP", "UDP_TO_TCP"})
    void aThrottledDeviceThatFillsTheSpoolNeitherGivesWayNorStopsTheOthers(Transport transport) {
        var run = new ScriptedExports(transport, 4096, 1);
        run.status = messages -> messages.stream().anyMatch(each -> each.device == 0) ? 429 : 200;

        run.sendFor(60, 3, 20);
        run.status = _ -> 200;
        run.pass(40);

        run.assertValidArrivedOnceInOrder();
        assertThat(run.longestDelayMillis(device -> device > 0)).isLessThan(30_000);
    }

    @ParameterizedTest
    @ValueSource(ints = {502, 503, 504})
    void aDeviceThatIsPushedBackAsAWholeIsSlowedAndLosesNothing(int status) {
        var run = new ScriptedExports(TCP, 32 << 10, 1);
        run.status = messages -> messages.stream().anyMatch(each -> each.device == 0) ? status : 200;

        run.sendFor(120, 3, 20);
        assertThat(run.ledger().dropped()).isZero();
        run.status = _ -> 200;
        run.pass(60);

        run.assertValidArrived();
        assertThat(run.longestDelayMillis(device -> device > 0)).isLessThan(30_000);
    }

    @ParameterizedTest
    @ValueSource(ints = {5, 40, 200})
    void severalLinesInARowThatArePushedBackDoNotBlockTheirDevice(int lines) {
        var run = new ScriptedExports(TCP, 32 << 10, 1);
        run.refuseBadWith(503);
        run.sendFor(2, 3, 20);

        run.bad.addAll(run.send(0, lines));
        run.sendFor(120, 3, 20);
        run.pass(5);

        run.assertValidArrived();
    }

    @Test
    void theOriginalStaysUntilItsCopyIsSynced() {
        var run = withSpool(TCP, 1);
        run.refuseBadWith(403);
        var bad = run.send(0, 10).getFirst();
        run.bad.add(bad);
        run.pass(2);

        run.world.disk.failSyncs(true);
        run.pass(10);

        run.assertValidArrived();
        assertThat(run.world.stored()).hasSize(10);
        assertThat(bad.wasAside).isTrue();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, ScriptedExports.LARGE_SPOOL})
    void datagramsOfSeveralDevicesInOneBatchKeepTheirTimes(int spoolBytes) {
        var run = new ScriptedExports(UDP_TO_TCP, spoolBytes, 1);
        run.world.sourcesMix = true;
        run.refuseBadWith(403);
        run.sendFor(2, 3, 25);

        run.bad.add(run.send(0, 100).get(60));
        run.sendFor(10, 3, 25);

        run.assertValidArrivedOnceInOrder();
        assertThat(run.stamps.values()).doesNotHaveDuplicates();
    }

    @Test
    void aFailingDiskCostsNothingThatIsAside() {
        var run = withSpool(TCP, 1);
        run.refuseBadWith(403);
        run.bad.add(run.send(0, 10).get(4));
        run.pass(60);

        run.world.disk.failWrites(true);
        run.pass(400);

        assertThat(run.ledger().dropped()).isZero();
    }

    @Test
    void aRowOfBadLinesLetsNoRecentMessagePassAnOldBacklog() {
        var run = withSpool(TCP, 1);
        run.status = _ -> 503;
        run.bad.addAll(run.send(0, 1000).subList(0, 998));
        run.pass(1300);
        var recent = run.send(0, 1);
        run.pass(10);

        run.refuseBadWith(403);
        run.pass(70);

        run.assertValidArrived();
        assertThat(run.stored.getFirst()).isNotIn(recent);
    }

    @Test
    void aRequestSpansMuchLessThanAnHour() {
        var run = withSpool(TCP, 1);
        run.world.directors.getFirst().become(SimulatedCollector.Condition.DEAD);
        run.pass(3);
        var old = run.send(0, 10);
        run.pass(1300);
        var recent = run.send(0, 10);
        run.pass(1);

        run.world.directors.getFirst().become(SimulatedCollector.Condition.RUNNING);
        run.pass(5);

        assertThat(run.requests).map(ScriptedExports.Export::messages).containsExactly(old, recent);
    }

    @Test
    void aLineThatGetsNoAnswerIsSetAsideInTheEnd() {
        var run = withSpool(TCP, 1);
        run.refuseBadWith(-1);
        run.bad.addAll(run.send(0, 1));

        run.sendFor(210, 2, 1);

        run.assertValidArrived();
        assertThat(run.ledger().spooled()).isEqualTo(1);
    }

    @Test
    void aDirectorWhoseQueueKeepsFillingUpChangesNoOrder() {
        var run = withSpool(TCP, 1);
        run.status = _ -> run.world.time.millis() % 2300 < 700 ? 200 : 503;

        run.sendFor(60, 8, 20);
        run.pass(40);

        run.assertValidArrivedOnceInOrder();
    }

    @Test
    void aDeviceWhoseRefusalOthersWouldHideIsNotConfirmed() {
        var run = withSpool(UDP_TO_TCP, 1);
        run.status = messages -> messages.stream().allMatch(each -> each.device == 0) ? 400 : 204;

        run.sendFor(90, 3, 2);
        run.pass(15);

        assertThat(run.stored).hasSize(360).noneMatch(each -> each.device == 0);
        assertThat(run.ledger().confirmed()).isEqualTo(360);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 260, 308, 400, 401, 404, 429, 500, 503})
    void anOutageHasGrowingPausesAndKeepsTheOrder(int status) {
        for (var run : List.of(withSpool(TCP, 1), withSpool(UDP_TO_TCP, 1), new ScriptedExports(TCP, 0, 1))) {
            run.sendFor(2, 3, 2);
            run.status = _ -> status;
            run.sendFor(40, 3, 2);
            assertThat(run.requests.size()).isLessThan(70);
            run.requests.clear();
            run.sendFor(75, 3, 2);
            assertThat(run.requests.size()).isLessThanOrEqualTo(27);

            run.status = _ -> 200;
            run.pass(35);

            run.assertValidArrivedOnceInOrder();
        }
    }

    @Test
    void whatIsAsideOutlastsAKillAndIsTriedEverMoreRarely() {
        var run = withSpool(TCP, 1);
        run.refuseBadWith(403);
        run.bad.add(run.send(0, 10).get(4));
        run.pass(5);
        run.gateway.kill();
        run.startNextProcess();
        run.requests.clear();

        run.pass(1200);
        assertThat(run.requests).map(each -> each.millis() / 60_000).containsExactly(0L, 4L, 19L);

        run.bad.clear();
        Objects.requireNonNull(run.gateway.spool()).aside.replayNow();
        run.pass(1);
        run.assertValidArrived();
        assertThat(run.ledger().spooled()).isZero();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theOldestThatIsAsideGivesWayToWaitingMessages(boolean answers) {
        var run = new ScriptedExports(TCP, 128 << 10, 1);
        run.refuseBadWith(400);
        while (Objects.requireNonNull(run.gateway.spool()).status(false).bytes() < 90 << 10) {
            run.bad.addAll(run.send(1, 100));
            run.sendFor(1, 1, 1);
        }
        run.sendFor(5, 1, 1);
        assertThat(run.ledger().dropped()).isZero();

        run.status = _ -> 503;
        run.world
                .directors
                .getFirst()
                .become(answers ? SimulatedCollector.Condition.RUNNING : SimulatedCollector.Condition.DEAD);
        run.sendFor(80, 1, 20);
        assertThat(run.ledger().waiting()).isZero();
        assertThat(run.ledger().dropped()).isBetween(1L, run.bad.size() - 1L);

        run.status = _ -> 200;
        run.world.directors.getFirst().become(SimulatedCollector.Condition.RUNNING);
        run.pass(1000);
        run.assertValidArrived();
        assertThat(run.ledger().dropped() + run.stored.size()).isEqualTo(run.world.audit.received());
        assertThat(run.stored).noneMatch(each -> each.number == 0);
    }

    @ParameterizedTest
    @CsvSource({"TCP, 0", "TCP, 67108864", "UDP_TO_TCP, 0", "UDP_TO_TCP, 67108864"})
    void manyNewDevicesFarAwaySoonShareRequests(Transport transport, int spoolBytes) {
        var run = new ScriptedExports(transport, spoolBytes, 1);
        run.answerMillis = 200;
        run.status = _ -> 204;
        run.sendFor(8, 1000, 1);
        run.requests.clear();

        run.sendFor(2, 1000, 1);

        run.assertValidArrivedOnceInOrder();
        assertThat(run.longestDelayMillis(_ -> true)).isLessThan(7_000);
        assertThat(run.requests.size()).isLessThan(20);
    }

    @Test
    void newDevicesDoNotWaitLongForRequestsOfTheirOwn() {
        var run = new ScriptedExports(UDP_TO_TCP, 0, 1);
        run.status = _ -> 204;
        run.answerMillis = 1000;

        run.sendFor(1, 1000, 1);
        run.pass(8);

        run.assertValidArrived();
    }

    @Test
    void withASpoolManyDevicesWaitForAnAnswerThatHidesNothing() {
        var run = withSpool(TCP, 1);
        run.answerMillis = 1000;
        run.status = messages -> messages.stream().allMatch(each -> each.device % 10 == 0) ? 400 : 204;

        run.sendFor(1, 600, 1);
        run.pass(30);

        assertThat(run.stored).hasSize(540).noneMatch(each -> each.device % 10 == 0);
    }

    @Test
    void aDeviceThatKeepsSendingBadLinesSpoilsNoFurtherSharedRequests() {
        var run = withSpool(TCP, 1);
        run.refuseBadWith(403);
        run.sendFor(2, 6, 1);
        for (int i = 0; i < 5; i++) {
            run.bad.addAll(run.send(0, 1));
            run.sendFor(10, 6, 1);
        }

        assertThat(run.requests)
                .filteredOn(each -> each.status() == 403)
                .filteredOn(each -> each.messages().stream().anyMatch(message -> message.device > 0))
                .hasSize(1);
    }

    @Test
    void aMessageWaitsATenthOfASecondForItsBatch() {
        var run = new ScriptedExports(TCP, 0, 1);

        run.send(0, 1);
        run.world.time.pass(90);
        run.send(1, 1);
        assertThat(run.stored).isEmpty();

        run.world.time.pass(15);
        assertThat(run.stored).hasSize(2);
    }
}
