package dev.usher.gateway.data.delivery.otlp;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.core.exchange.ExchangeOutcome;
import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.data.delivery.otlp.RefusalPolicy.Action;
import dev.usher.gateway.data.delivery.otlp.SyslogExportBudget.Purpose;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Gives the policy and its search sequences of answers, without a gateway.
class RefusalPolicyTest implements RefusalPolicy.BacklogFacts {
    private static final long SECOND = 1_000_000_000;
    private static final IpAddress FIRST = IpAddress.v4(0);
    private static final RefusalPolicy.Later FURTHER = new RefusalPolicy.Later(5, false, false, null);

    private final SyslogExportHistory director = new SyslogExportHistory();
    private RefusalPolicy policy = policyOf(MessageKind.REPLAYED);
    private long now;
    private long firstStamp;

    @ParameterizedTest
    @CsvSource({"429, 2", "503, 10"})
    void aBatchIsRepeatedEverySecondBeforeItIsDivided(int status, int seconds) {
        acceptOther(200);
        for (int i = 0; i < seconds; i++) {
            assertThat(refuseBatch(100, status)).isEqualTo(Action.WAIT);
            assertThat(policy.purposeOf(FIRST, director, now)).isNull();
            assertThat(director.budget.isPaused(now + SECOND - 1)).isTrue();
            now += SECOND;
            assertThat(director.budget.isPaused(now)).isFalse();
        }

        assertThat(refuseBatch(100, status)).isEqualTo(Action.LEAVE_DIRECTOR);
        assertThat(policy.purposeOf(FIRST, director, now)).isEqualTo(Purpose.DIVISION);
        assertThat(policy.devicesMax(FIRST, Purpose.DIVISION, director, now)).isEqualTo(12);
    }

    @ParameterizedTest
    @CsvSource({"200, false, 10", "200, true, 10", "204, false, 10", "204, true, 1"})
    void anotherRefusalDividesABatchAtOnce(int acceptance, boolean spool, int devices) {
        policy = policyOf(spool ? MessageKind.REPLAYED : MessageKind.LIVE);
        acceptOther(acceptance);

        assertThat(refuseBatch(80, 403)).isEqualTo(Action.CONTINUE);
        assertThat(policy.isHeldBack(FIRST, director, now)).isFalse();
        assertThat(policy.devicesMax(FIRST, Purpose.DIVISION, director, now)).isEqualTo(devices);
    }

    @Test
    void retryAfterHoldsForTwentySecondsForSeveralDevicesAndInFullForOne() {
        var answer = new LogExporter.Answer(ExchangeOutcome.THROTTLED, "status_429", 60_000, 0, null);
        acceptOther(200);

        RefusalPolicy.onRefused(batch(10), devices(10), answer, true, now);
        assertThat(director.budget.isPaused(now + 20 * SECOND - 1)).isTrue();
        now += 20 * SECOND;
        assertThat(director.budget.isPaused(now)).isFalse();

        attempt().onRefused(request(1), answer, FURTHER, now);
        assertThat(policy.isHeldBack(FIRST, director, now + 60 * SECOND - 1)).isTrue();
        assertThat(policy.isHeldBack(FIRST, director, now + 60 * SECOND)).isFalse();
    }

    @Test
    void onlyADirectorThatCanHideARejectionGetsSoloRequests() {
        acceptOther(200);
        assertThat(policy.purposeOf(FIRST, director, now)).isNull();

        acceptOther(204);
        assertThat(policy.purposeOf(FIRST, director, now)).isEqualTo(Purpose.SOLO);
    }

    @Test
    void atALimitFewDevicesGetASoloRequestAndNoneWaitsForOne() {
        acceptOther(204);
        assertThat(policy.waitsForPermit(FIRST, Purpose.SOLO, director, now)).isTrue();
        refuseBatch(100, 429);
        now += SECOND;
        RefusalPolicy.onAccepted(batch(100), devices(100), List.of(director), now);

        int soloRequests = 0;
        for (; soloRequests < 2000 && director.budget.tryAcquire(Purpose.SOLO, now); soloRequests++) {
            director.budget.onExtraAnswered(false, now);
            director.budget.release();
        }

        assertThat(soloRequests).isBetween(1, 40);
        assertThat(policy.waitsForPermit(FIRST, Purpose.SOLO, director, now)).isFalse();
    }

    @Test
    void aBatchThatIsTooLargeIsHalvedAndBlamesNobody() {
        acceptOther(200);

        assertThat(refuseBatch(100, 413)).isEqualTo(Action.SEND_SMALLER);
        assertThat(director.bytesMax(now)).isEqualTo(500_000);
        assertThat(policy.standing(FIRST).state()).isInstanceOf(RefusalPolicy.Clear.class);
    }

    @ParameterizedTest
    @CsvSource({"true, 3", "false, 6"})
    void aMessageLosesItsPlaceOnlyWithEvidence(boolean spool, int refusals) {
        policy = policyOf(spool ? MessageKind.REPLAYED : MessageKind.LIVE);
        assertThat(refuseAlone(1, 400)).isEqualTo(Action.WAIT);
        now += 3 * SECOND;
        assertThat(refuseAlone(1, 400)).isEqualTo(Action.SEND_TEST_MESSAGE);
        acceptOther(200);

        for (int i = 1; i < refusals; i++) {
            assertThat(refuseAlone(1, 400)).isEqualTo(Action.CONTINUE);
        }
        assertThat(refuseAlone(1, 400)).isEqualTo(Action.SET_ASIDE);
    }

    /// A limit may answer 403, so the message first gets a repeat for which the other Devices pause.
    @Test
    void aForbiddenMessageGoesFirstOnceAndLosesItsPlaceOnlyAfterThreeSeconds() {
        refuseAlone(1, 403);
        acceptOther(200);
        assertThat(refuseAlone(1, 403)).isEqualTo(Action.WAIT);
        assertThat(director.budget.isPaused(now)).isTrue();
        now += 2 * SECOND;
        acceptOther(200);
        assertThat(refuseAlone(1, 403)).isEqualTo(Action.WAIT);
        assertThat(director.budget.isPaused(now)).isFalse();

        now += SECOND;

        assertThat(List.of(refuseAlone(1, 403), refuseAlone(1, 403), refuseAlone(1, 403)))
                .containsExactly(Action.CONTINUE, Action.CONTINUE, Action.SET_ASIDE);
    }

    @Test
    void aThrottledDeviceIsNamedAndKeepsItsMessages() {
        var actions = new ArrayList<Action>();
        for (int second = 0; second < 60; second++) {
            acceptOther(200);
            actions.add(refuseAlone(1, 429));
            now += SECOND;
        }

        assertThat(actions.subList(0, 12)).containsOnly(Action.WAIT);
        assertThat(actions.subList(12, 60)).containsOnly(Action.SEND_TEST_MESSAGE);
        assertThat(policy.blames(FIRST, answer(429), 1, director, now)).isTrue();
    }

    @Test
    void theStartOfAnOutageMakesNoSuspect() {
        refuseAlone(1, 429);
        acceptOther(200);
        refuseAlone(1, 404);

        assertThat(policy.standing(FIRST).state()).isInstanceOf(RefusalPolicy.Divided.class);
    }

    @Test
    void aSearchHalvesAndGrowsAgain() {
        refuseAlone(100, 400);
        acceptOther(200);
        assertThat(attempt().begin(now)).isEqualTo(50);
        refuseAlone(50, 400);
        assertThat(attempt().begin(now)).isEqualTo(25);

        attempt().onAccepted(25, false, List.of(director), now);
        attempt().onAccepted(25, false, List.of(director), now);
        assertThat(attempt().begin(now)).isEqualTo(100);
    }

    @Test
    void aLongRowIsSetAsideInWholeRequests() {
        refuseAlone(1, 400);
        acceptOther(200);
        refuseAlone(1, 400);
        refuseAlone(1, 400);
        for (; firstStamp < 16; firstStamp++) {
            var attempt = attempt();
            assertThat(attempt.begin(now)).isOne();
            assertThat(attempt.onRefused(request(1), answer(400), FURTHER, now)).isEqualTo(Action.SET_ASIDE);
            attempt.onSetAside(now);
        }

        var attempt = attempt();
        assertThat(attempt.begin(now)).isEqualTo(4);
        assertThat(attempt.onRefused(request(4), answer(400), FURTHER, now)).isEqualTo(Action.SEND_LAST_ALONE);
        assertThat(attempt.onLastRefused(answer(400), now)).isEqualTo(Action.SET_ASIDE);
    }

    private RefusalPolicy policyOf(MessageKind kind) {
        return new RefusalPolicy(kind, this, new DeviceStandings());
    }

    private void acceptOther(int status) {
        director.onAccepted(now, 100, answer(status).mayHideRejections(), now);
        now++;
    }

    private Action refuseBatch(int devices, int status) {
        return RefusalPolicy.onRefused(batch(devices), devices(devices), answer(status), true, now);
    }

    private RefusalPolicy.SharedRequest batch(int messages) {
        return new RefusalPolicy.SharedRequest(director, false, 1, 1_000_000, messages, false, now);
    }

    private List<RefusalPolicy.Device> devices(int count) {
        return IntStream.range(0, count)
                .mapToObj(i -> new RefusalPolicy.Device(policy, IpAddress.v4(i)))
                .toList();
    }

    private Action refuseAlone(int messages, int status) {
        return attempt().onRefused(request(messages), answer(status), FURTHER, now);
    }

    private RefusalPolicy.Attempt attempt() {
        return policy.new Attempt(FIRST, director, firstStamp);
    }

    private RefusalPolicy.OwnRequest request(int messages) {
        return new RefusalPolicy.OwnRequest(messages, 100 * messages, 0, now);
    }

    private static LogExporter.Answer answer(int status) {
        return new LogExporter.Answer(ExchangeOutcome.ofAnswer(status, null, false), "status_" + status, -1, 0, null);
    }

    @Override
    public boolean canSpool() {
        return false;
    }

    @Override
    public boolean isUrgent() {
        return false;
    }

    @Override
    public boolean isLastTry() {
        return false;
    }

    @Override
    public @Nullable Set<IpAddress> passedSoloInReplay() {
        return null;
    }
}
