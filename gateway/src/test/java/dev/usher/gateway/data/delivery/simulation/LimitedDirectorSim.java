package dev.usher.gateway.data.delivery.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import dev.usher.gateway.core.verdict.Trouble;
import dev.usher.gateway.data.delivery.simulation.RequestLimit.Kind;
import dev.usher.gateway.data.delivery.simulation.SimulatedSetup.Transport;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.IntPredicate;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Up to 2,000 Devices before a Director with a [RequestLimit]. No message is at fault, so the gateway has to keep up
/// with a [PlainShipper].
@Tag("soak")
@Tag("simulations")
class LimitedDirectorSim {
    /// The gateway needs some refusals to tell a limit from a Device's fault.
    private static final int LAG_MILLIS_MAX = 15_000;

    private static final int PAUSE_MILLIS_MAX = 30_000;

    private static final int OUTAGE_START_MILLIS = 10_000;

    /// @param rate the messages of all Devices in a second
    private record Fleet(Transport transport, int devices, int rate, int eventLoops, boolean spool) {}

    private record Store(RequestLimit limit, int refusal, int acceptance, int answerMillis, Outage outage) {
        int answer(RequestLimit.Use use, int messages, long millis) {
            if (millis >= OUTAGE_START_MILLIS && millis < OUTAGE_START_MILLIS + outage.millis) {
                return outage.status;
            }
            return use.admits(messages, millis, answerMillis) ? acceptance : refusal;
        }

        Store refusingWith(int status) {
            return new Store(limit, status, acceptance, answerMillis, outage);
        }
    }

    private record Outage(int status, int millis) {
        static final Outage NONE = new Outage(0, 0);
    }

    @ParameterizedTest
    @CsvSource({"429, 200, false", "429, 204, false", "429, 204, true", "503, 204, true"})
    void twoThousandDevicesPassALimitOfFiftyRequestsASecond(int refusal, int acceptance, boolean spool) {
        var store = new Store(new RequestLimit(Kind.REQUESTS, 50, 100), refusal, acceptance, 5, Outage.NONE);

        var run = audit(new Fleet(Transport.UDP_TO_TCP, 2000, 2000, 1, spool), store, 20, 5_000);

        assertThat(run.requests.size()).isLessThan(20 * 50);
    }

    @ParameterizedTest
    @CsvSource({"429, 0", "503, 67108864"})
    void oneRefusalCausesNoRequestOfEachDevice(int refusal, int spoolBytes) {
        var run = new ScriptedExports(Transport.UDP_TO_TCP, spoolBytes, 1, world -> world.exportRoundBytes = 1 << 20);
        run.status = _ -> 204;
        run.sendFor(5, 200, 1);
        run.requests.clear();
        run.status = _ -> run.requests.isEmpty() ? refusal : 204;
        run.sendFor(5, 200, 1);

        run.assertValidArrivedOnceInOrder();
        assertThat(run.requests.size()).isLessThan(10);
    }

    @ParameterizedTest
    @CsvSource({"403, UDP_TO_TCP, 1, false", "403, TCP, 64, true", "503, UDP_TO_TCP, 1, true", "403, TCP, 64, false"})
    void aBadLineIsFoundWithinTheLimit(int status, Transport transport, int eventLoops, boolean spool) {
        var fleet = new Fleet(transport, 1000, 200, eventLoops, spool);
        var run = startBehindFirewall(fleet, 25, status);
        send(run, fleet, 10);
        run.bad.addAll(run.send(0, 1));
        send(run, fleet, 70);
        run.pass(10);

        run.assertValidArrived();
        assertThat(run.longestDelayMillis(device -> device > 0)).isLessThan(30_000);
    }

    /// HAProxy's `deny` answers 403 both for a limit and for a rule on content. Every tenth second has a bad line.
    @ParameterizedTest
    @ValueSource(ints = {403, 429})
    void aFirewallBehindALimitThatCountsRefusalsCostsNoValidMessage(int refusal) {
        var limit = RequestLimit.ofWindow(Kind.WEIGHTED_WINDOW, 20, 10);
        var run = start(new Fleet(Transport.TCP, 300, 20, 2, false), new Store(limit, refusal, 204, 5, Outage.NONE));
        addFirewall(run, 403);
        for (int tenth = 0; tenth < 1500; tenth++) {
            var sent = run.send(tenth * 7 % 300, 1);
            if (tenth % 100 == 17) {
                run.bad.addAll(sent);
            }
            run.send((tenth * 7 + 150) % 300, 1);
            run.world.time.pass(100);
        }
        run.pass(600);

        run.assertValidArrived();
    }

    @Test
    void oneBadLineCausesNoRequestOfEachDevice() {
        var run = new ScriptedExports(Transport.UDP_TO_TCP, 0, 1);
        run.refuseBadWith(403);
        run.sendFor(2, 1000, 1);
        run.requests.clear();
        run.bad.addAll(run.send(0, 1));
        run.sendFor(5, 1000, 1);

        run.assertValidArrived();
        assertThat(run.requests.size()).isLessThan(70);
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 5})
    void aSearchGoesOnAlthoughTheLimitRefusesMostOfItsRequests(int requests) {
        var fleet = new Fleet(Transport.TCP, 10, 100, 1, true);
        var run = startBehindFirewall(fleet, requests, 403);
        send(run, fleet, 10);
        run.bad.add(run.send(0, 20).get(7));
        send(run, fleet, 100);
        run.pass(10);

        assertThat(run.longestDelayMillis(_ -> true)).isLessThan(90_000);
    }

    @ParameterizedTest
    @CsvSource({"TCP, 503, 3", "UDP_TO_TCP, 429, 2"})
    void aBadLineAtATightLimitDelaysTheOthersLittle(Transport transport, int refusal, int requests) {
        var fleet = new Fleet(transport, 150, 100, 2, true);
        var run = start(
                fleet, new Store(new RequestLimit(Kind.REQUESTS, requests, requests), refusal, 204, 5, Outage.NONE));
        addFirewall(run, 400);
        send(run, fleet, 10);
        run.bad.addAll(run.send(77, 1));
        send(run, fleet, 60);
        run.pass(10);

        assertThat(run.longestDelayMillis(device -> device != 77)).isLessThan(22_000);
    }

    /// The line comes while the first solo requests still meet the limit. A kill would repeat what is delivered and
    /// spooled.
    @ParameterizedTest
    @CsvSource({"2, 140", "1, 3"})
    void aSlowSearchKeepsLittleInTheSpoolThatWasDelivered(int requests, int badDevice) {
        var fleet = new Fleet(Transport.TCP, 150, 100, 2, true);
        var run = start(fleet, new Store(new RequestLimit(Kind.REQUESTS, requests, 2), 503, 204, 5, Outage.NONE));
        addFirewall(run, 400);
        send(run, fleet, 12);
        run.bad.addAll(run.send(badDevice, 1));
        for (int step = 0; step < 18; step++) {
            send(run, fleet, 3);
            int undelivered = run.world.audit.received() - run.stored.size();
            assertThat(run.ledger().spooled() - undelivered).isLessThan(15L * fleet.rate);
        }
        run.pass(10);

        assertThat(run.longestDelayMillis(device -> device != badDevice)).isLessThan(60_000);
    }

    @Test
    void aStopInAPauseRepeatsNothing() {
        var run = new ScriptedExports(
                Transport.TCP, ScriptedExports.LARGE_SPOOL, 1, world -> world.exportRoundBytes = 1 << 20);
        run.sendFor(1, 4, 1);
        var use = new RequestLimit(Kind.REQUESTS, 0.2, 2).new Use();
        run.status = messages -> use.admits(messages.size(), run.world.time.millis(), 0) ? 200 : 503;
        run.world.directors.getFirst().become(SimulatedCollector.Condition.DEAD);
        run.pass(3);
        run.sendFor(2, 4, 2500);
        run.world.directors.getFirst().become(SimulatedCollector.Condition.RUNNING);
        run.pass(3);
        assertThat(run.stored).hasSizeBetween(1000, 19_000);

        run.gateway.stop();
        run.pass(4);
        run.status = _ -> 200;
        run.startNextProcess();
        run.pass(10);

        run.assertValidArrived();
        assertThat(run.stored.size()).isEqualTo(run.valid().size());
    }

    /// As in Loki, an answer tells only of the last Device, which is a random one.
    private static int answerOfLoki(ScriptedExports run, List<MessageAudit.Message> messages, IntPredicate throttled) {
        return throttled.test(messages.get(run.world.random.nextInt(messages.size())).device) ? 429 : 204;
    }

    @Test
    void moreStreamsTooManyThanTheBudgetHasPermitsAreNotHidden() {
        var run = new ScriptedExports(Transport.TCP, ScriptedExports.LARGE_SPOOL, 1);
        run.status = messages ->
                run.world.time.millis() / 1000 == 25 ? 503 : answerOfLoki(run, messages, device -> device >= 10);
        run.sendFor(1, 110, 1);
        run.sendFor(40, 10, 1);

        assertThat(run.stored).hasSize(410).allMatch(each -> each.device < 10);
    }

    @Test
    void aRepeatDoesNotHideAThrottledDeviceAmongFew() {
        var run = new ScriptedExports(Transport.TCP, ScriptedExports.LARGE_SPOOL, 1);
        run.status = _ -> 204;
        run.sendFor(2, 8, 1);
        run.stored.clear();
        run.requests.clear();
        run.status = messages -> run.requests.isEmpty() ? 429 : answerOfLoki(run, messages, device -> device == 0);
        run.sendFor(40, 8, 1);

        assertThat(run.stored).hasSize(7 * 40).allMatch(each -> each.device > 0);
        assertThat(run.troubles().values())
                .map(Trouble.Occurrences::sender)
                .containsExactly(SimulatedWorld.addressOf(0));
    }

    /// A plain shipper would repeat its first full batch for ever.
    @ParameterizedTest
    @CsvSource({"UDP_TO_TCP, 200, false, 5000", "TCP, 200, true, 20000", "TCP, 3, true, 5000"})
    void aBacklogPassesALimitWhoseBurstIsLessThanAFullBatch(
            Transport transport, int devices, boolean spool, int outageMillis) {
        var fleet = new Fleet(transport, devices, 200, 1, spool);
        var limit = new RequestLimit(Kind.BYTES, 400 * RequestLimit.MESSAGE_BYTES, 500 * RequestLimit.MESSAGE_BYTES);
        var run = start(fleet, new Store(limit, 429, 204, 20, new Outage(503, outageMillis)));
        send(run, fleet, 60);
        run.pass(50);

        run.assertValidArrived();
    }

    @Test
    void theGatewayKeepsUpWithAPlainShipper() {
        simulate(8);
    }

    @Test
    void theSameInManySchedules() {
        simulate(Integer.getInteger("limit.schedules", 300));
    }

    /// These have an outage before the limit, or so few Devices that one could always be first.
    @ParameterizedTest
    @ValueSource(ints = {41, 72, 102, 123})
    void oneSchedule(int seed) {
        auditSchedule(seed, store -> store);
    }

    /// In these schedules, Devices that were never refused could always take the room of the refused ones.
    @ParameterizedTest
    @CsvSource({"0, 403", "17, 403", "41, 404", "65, 500"})
    void aLimitMayAnswerWithAnyStatus(int seed, int status) {
        auditSchedule(seed, store -> store.refusingWith(status));
    }

    @ParameterizedTest
    @CsvSource({"403, 100", "500, 20"})
    void aLimitMayAnswerWithAnyStatusInManySchedules(int status, int schedules) {
        for (int seed = 0; seed < schedules; seed++) {
            auditSchedule(seed, store -> store.refusingWith(status));
            oneScheduleWithAWindow(seed, store -> store.refusingWith(status));
        }
    }

    private void auditSchedule(int seed, UnaryOperator<Store> change) {
        var random = new SplittableRandom(seed);
        var fleet = anyFleet(random);
        var store = change.apply(anyStore(random, fleet));
        assertThatCode(() -> audit(fleet, store, 70, LAG_MILLIS_MAX))
                .as("seed %d: %s, %s", seed, fleet, store)
                .doesNotThrowAnyException();
    }

    private void simulate(int schedules) {
        IntStream.range(0, schedules).forEach(this::oneSchedule);
    }

    /// The first limit is the example in HAProxy's manual. Without `deny_status`, HAProxy's `deny` answers 403.
    @ParameterizedTest
    @CsvSource({
        "WEIGHTED_WINDOW, 20, 10, 50, 429, 200, 50000",
        "SLIDING_WINDOW, 100, 60, 200, 503, 204, 120000",
        "WEIGHTED_WINDOW, 20, 10, 200, 403, 200, 120000"
    })
    void aLimitThatCountsRefusedRequestsLocksNothingOut(
            Kind kind, int requests, int seconds, int devices, int refusal, int acceptance, int lagMillisMax) {
        var store = new Store(RequestLimit.ofWindow(kind, requests, seconds), refusal, acceptance, 20, Outage.NONE);

        audit(new Fleet(Transport.UDP_TO_TCP, devices, 10, 2, true), store, 60, lagMillisMax);
    }

    @Test
    void theGatewayPassesWindowsThatCountRefusedRequestsInManySchedules() {
        IntStream.range(0, Integer.getInteger("window.schedules", 60))
                .forEach(seed -> oneScheduleWithAWindow(seed, store -> store));
    }

    private void oneScheduleWithAWindow(int seed, UnaryOperator<Store> change) {
        var random = new SplittableRandom(seed);
        var fleet = new Fleet(
                random.nextBoolean() ? Transport.TCP : Transport.UDP_TO_TCP,
                any(random, 1, 3, 10, 50, 300, 2000),
                any(random, 10, 10, 100),
                any(random, 1, 2, 64),
                random.nextBoolean());
        var kind = List.of(Kind.FIXED_WINDOW, Kind.WEIGHTED_WINDOW, Kind.SLIDING_WINDOW)
                .get(random.nextInt(3));
        int seconds = any(random, 1, 10, 10, 60);
        var limit = RequestLimit.ofWindow(kind, seconds == 60 ? any(random, 30, 100) : any(random, 5, 20), seconds);
        var store = change.apply(new Store(limit, any(random, 429, 503), any(random, 200, 204), 20, Outage.NONE));

        // A burst counts for up to two windows. Under a tight limit, the backlog then needs up to four pauses.
        int lagMillisMax = 2 * 1000 * seconds + 4 * PAUSE_MILLIS_MAX;
        assertThatCode(() -> audit(fleet, store, 150, lagMillisMax))
                .as("seed %d: %s, %s", seed, fleet, store)
                .doesNotThrowAnyException();
    }

    @ParameterizedTest
    @CsvSource({"TCP, 1000, true, 503, 204", "UDP_TO_TCP, 100, false, 429, 200", "UDP_TO_TCP, 200, true, 403, 200"})
    void theRateOfAllRequestsFallsWhileADirectorPushesBackOnEverything(
            Transport transport, int devices, boolean spool, int refusal, int acceptance) {
        var run = sendIntoPushBacks(new Fleet(transport, devices, 10, 2, spool), refusal, acceptance, 130);

        assertThat(requestsBetween(run, 15, 30)).isLessThan(150);
        assertThat(requestsBetween(run, 30, 70)).isLessThan(50);
        assertThat(requestsBetween(run, 70, 130)).isBetween(1L, 25L);
    }

    @ParameterizedTest
    @CsvSource({"429, 15", "503, 75"})
    void theFirstAcceptanceAfterPushBacksBringsNoBurst(int refusal, int requestsMax) {
        var fleet = new Fleet(Transport.TCP, 300, 10, 2, true);
        var run = sendIntoPushBacks(fleet, refusal, 204, 40);
        int stored = run.stored.size();
        run.status = _ -> 204;
        for (int second = 0; second <= 30 && run.stored.size() == stored; second++) {
            send(run, fleet, 1);
        }
        send(run, fleet, 4);
        run.pass(3);

        run.assertValidArrived();
        assertThat(run.requests)
                .filteredOn(each -> each.status() == 204 && each.millis() > OUTAGE_START_MILLIS)
                .hasSizeLessThan(requestsMax);
    }

    @Test
    void aCoolDownHoldsUpNoLargeBatchesAndEnds() {
        var fleet = new Fleet(Transport.TCP, 100, 10, 1, false);
        var run = sendIntoPushBacks(fleet, 429, 200, 40);
        run.status = _ -> 200;
        run.pass(45);

        run.send(0, 30_000);
        run.pass(3);
        run.assertValidArrived();

        run.pass(300);
        for (int i = 0; i < 3; i++) {
            run.send(0, 1);
            run.world.time.pass(300);
            run.assertValidArrived();
        }
    }

    /// The Director pushes back on everything from the tenth second on.
    private static ScriptedExports sendIntoPushBacks(Fleet fleet, int refusal, int acceptance, int seconds) {
        var ample = new RequestLimit(Kind.REQUESTS, 10_000, 10_000);
        var run = start(fleet, new Store(ample, refusal, acceptance, 20, new Outage(refusal, 1000 * seconds)));
        send(run, fleet, seconds);
        return run;
    }

    private static long requestsBetween(ScriptedExports run, int firstSecond, int endSecond) {
        return run.requests.stream()
                .filter(each -> each.millis() >= 1000L * firstSecond && each.millis() < 1000L * endSecond)
                .count();
    }

    private static Fleet anyFleet(RandomGenerator random) {
        int devices = any(random, 1, 3, 10, 40, 200, 2000);
        return new Fleet(
                random.nextBoolean() ? Transport.TCP : Transport.UDP_TO_TCP,
                devices,
                any(random, 10, 10, 100, 100, 1000),
                any(random, 1, 2, 64),
                random.nextBoolean());
    }

    private static Store anyStore(RandomGenerator random, Fleet fleet) {
        int requests = any(random, 1, 2, 5, 25, 50);
        var limit = switch (random.nextInt(4)) {
            case 0 -> new RequestLimit(Kind.AT_ONCE, 0, any(random, 1, 2, 8));
            case 1 ->
                new RequestLimit(
                        Kind.BYTES,
                        fleet.rate * RequestLimit.MESSAGE_BYTES * random.nextDouble(0.8, 2),
                        PlainShipper.BATCH_MESSAGES * RequestLimit.MESSAGE_BYTES * any(random, 1, 3));
            default -> new RequestLimit(Kind.REQUESTS, requests, any(random, 1, 2 * requests));
        };
        // Without a spool, an outage is a loss with any shipper.
        var outage = fleet.spool && random.nextBoolean()
                ? new Outage(any(random, 260, 404, 429, 500, 503), random.nextInt(50_000))
                : Outage.NONE;
        return new Store(limit, any(random, 429, 503), any(random, 200, 204), any(random, 5, 20, 200), outage);
    }

    private static int any(RandomGenerator random, int... values) {
        return values[random.nextInt(values.length)];
    }

    private static ScriptedExports audit(Fleet fleet, Store store, int seconds, int lagMillisMax) {
        var run = start(fleet, store);
        send(run, fleet, seconds);

        var use = store.limit.new Use();
        run.assertKeepsUpWith(
                new PlainShipper(
                        (messages, millis) -> store.answer(use, messages, millis) == store.acceptance,
                        store.answerMillis),
                // The end of an outage can find either of the two in its longest pause.
                store.outage.millis == 0 ? 0 : OUTAGE_START_MILLIS + store.outage.millis + PAUSE_MILLIS_MAX,
                lagMillisMax);
        var troubles = run.troubles();
        assertThat(troubles.keySet())
                .as("set aside")
                .noneMatch(each -> each.code().startsWith(Trouble.ASIDE));
        // Another status looks like a Device's fault until the first repeat has been accepted.
        if (fleet.devices > 1 && (store.refusal == 429 || store.refusal == 503)) {
            assertThat(troubles.values()).as("blames a Device").allMatch(each -> each.sender() == null);
        }
        return run;
    }

    private static ScriptedExports start(Fleet fleet, Store store) {
        var run = new ScriptedExports(fleet.transport, fleet.spool ? ScriptedExports.LARGE_SPOOL : 0, 1, world -> {
            world.loopDelays = Collections.nCopies(fleet.eventLoops, Duration.ZERO);
            world.exportRoundBytes = 4 << 20;
        });
        var use = store.limit.new Use();
        run.status = messages -> {
            int status = store.answer(use, messages.size(), run.world.time.millis());
            // A proxy's refusal overtakes the answers of a slow store.
            run.answerMillis = status == store.refusal ? Math.min(store.answerMillis, 20) : store.answerMillis;
            return status;
        };
        return run;
    }

    private static ScriptedExports startBehindFirewall(Fleet fleet, int requests, int status) {
        var run =
                start(fleet, new Store(new RequestLimit(Kind.REQUESTS, requests, requests), 429, 204, 20, Outage.NONE));
        addFirewall(run, status);
        return run;
    }

    /// A request that the firewall refuses has counted for the limit.
    private static void addFirewall(ScriptedExports run, int status) {
        var limited = run.status;
        run.status = messages -> {
            int answer = limited.applyAsInt(messages);
            return answer == 204 && messages.stream().anyMatch(run.bad::contains) ? status : answer;
        };
    }

    /// The Devices take turns.
    private static void send(ScriptedExports run, Fleet fleet, int seconds) {
        int each = Math.max(1, fleet.rate / 10 / fleet.devices);
        int turn = 0;
        for (int tenth = 0; tenth < 10 * seconds; tenth++) {
            for (int sent = 0; sent < fleet.rate / 10; sent += each) {
                run.send(turn++ % fleet.devices, each);
            }
            run.world.time.pass(100);
        }
    }
}
