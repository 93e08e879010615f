package dev.usher.gateway.data.delivery.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.data.director.CloseJudge.Manner;
import dev.usher.gateway.data.director.CloseJudge.Ruling;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// One test for each rule about closes, named after the program whose behaviour it imitates.
class CloseRulesTest {

    private final ScriptedEndpoint endpoint = new ScriptedEndpoint();

    @Test
    void fluentdConfirmsByItsUsualReset() {
        endpoint.resets = true;

        assertThat(asked().close(true, () -> {})).isEqualTo(Ruling.CONFIRMED);
        assertThat(endpoint.status().manner()).isEqualTo(Manner.RESET);
    }

    @Test
    void aResetOfRsyslogIsNoConfirmation() {
        assertThat(asked().close(true, () -> {})).isEqualTo(Ruling.BROKEN);
    }

    @Test
    void syslogNgThatIsStoppedHasNotConfirmed() {
        endpoint.pass(5_000);

        assertThat(asked().close(false, endpoint::endAllConnections)).isEqualTo(Ruling.BROKEN);
    }

    @Test
    void haproxyWithoutItsCollectorIsEjected() {
        endpoint.endsAtAge = 3_000;

        assertThat(asked().close()).isEqualTo(Ruling.BROKEN);
        assertThat(endpoint.ejections).first().asString().contains("messages.director_idle_timeout");
    }

    @Test
    void syslogNgIsNotAskedWhileItPauses() {
        endpoint.pass(5_000);
        endpoint.answersAfter = 2_000;
        var carrier = endpoint.connect();

        assertThat(carrier.askWithin(1_900)).isFalse();
        assertThat(carrier.askWithin(200)).isTrue();
    }

    @Test
    void victoriaLogsGetsTimeToRejectALine() {
        var carrier = endpoint.connect();
        carrier.risky = true;

        assertThat(carrier.askWithin(300)).isFalse();
        assertThat(carrier.close()).isEqualTo(Ruling.BROKEN);
    }

    @Test
    void haproxyIsNotAskedWhileItMayStillRetry() {
        endpoint.pass(5_000);
        endpoint.endAllConnections();
        endpoint.pass(100);
        var carrier = endpoint.connect();

        assertThat(carrier.askWithin(3_000)).isFalse();
        assertThat(carrier.askWithin(1_000)).isTrue();
    }

    @Test
    void theTimeoutOfHaproxyIsNoConfirmation() {
        endpoint.pass(5_000);
        var carrier = asked();
        endpoint.answersAfter = 50_000;
        endpoint.pass(50_000);

        assertThat(carrier.close()).isEqualTo(Ruling.DOUBTED);
    }

    @Test
    void aCloseOfNginxAmongRejectionsIsDoubted() {
        endpoint.pass(5_000);
        var rejected = endpoint.connect();

        assertThat(asked().close(false, rejected::close)).isEqualTo(Ruling.DOUBTED);
    }

    @Test
    void haproxyThatConnectsAtTheFirstByteIsDoubted() {
        endpoint.pass(5_000);
        var carrier = asked();
        endpoint.pass(3_000);

        assertThat(carrier.close()).isEqualTo(Ruling.DOUBTED);
        assertThat(endpoint.connect().askWithin(3_100)).isFalse();
    }

    /// What is sent again fills its small window at once, and must not meet the same doubt for ever.
    @Test
    void aSlowCollectorThatWasDoubtedConfirmsTheNextAttempt() {
        endpoint.pass(5_000);
        var first = asked();
        endpoint.pass(2_000);
        assertThat(first.close()).isEqualTo(Ruling.DOUBTED);

        var again = endpoint.connect();
        again.full = true;
        assertThat(again.askWithin(4_000)).isTrue();
        endpoint.pass(2_000);

        assertThat(again.close()).isEqualTo(Ruling.CONFIRMED);
    }

    @Test
    void aPauseOfTwoSecondsCastsNoDoubt() {
        endpoint.pass(5_000);
        var carrier = asked();
        endpoint.answersAfter = 1_800;
        endpoint.pass(2_000);

        assertThat(carrier.close()).isEqualTo(Ruling.CONFIRMED);
    }

    @Test
    void haproxyWhoseMachineIsGoneIsDoubted() {
        endpoint.pass(5_000);
        endpoint.endsAtAge = 20_000;
        var carrier = endpoint.connect();
        endpoint.pass(3_500);
        assertThat(carrier.askWithin(100)).isTrue();
        endpoint.pass(16_500);

        assertThat(carrier.close()).isEqualTo(Ruling.DOUBTED);
    }

    @Test
    void aDistantCollectorMayAlwaysCloseLate() {
        endpoint.answersAfter = 1_000;
        var carrier = asked();
        endpoint.pass(1_000);

        assertThat(carrier.close()).isEqualTo(Ruling.CONFIRMED);
        assertThat(endpoint.status().manner()).isEqualTo(Manner.LATE);
    }

    @Test
    void theAgeLimitOfVectorIsLearntWithoutAGap() {
        endpoint.endsAtAge = 5_000;

        for (int i = 0; i < 30; i++) {
            assertThat(asked().close()).isEqualTo(Ruling.CONFIRMED);
        }
        assertThat(Duration.ofNanos(endpoint.status().askByNanos())).hasMillis(2_500);
    }

    @Test
    void alloyWithAShortIdleTimeoutIsKnownByItsTraffic() {
        endpoint.endsAtAge = 2_000;
        var carrier = endpoint.connect();
        endpoint.pass(4_000);

        assertThat(carrier.askWithin(100)).isTrue();
        assertThat(carrier.close()).isEqualTo(Ruling.CONFIRMED);
        endpoint.endAllConnections();
        endpoint.pass(60_000);
        assertThat(endpoint.ejections).isEmpty();
    }

    @Test
    void netcatIsLeftToTheMessages() {
        endpoint.oneAtATime = true;

        assertThat(asked().close()).isEqualTo(Ruling.CONFIRMED);
        assertThat(endpoint.status().manner()).isEqualTo(Manner.ONE_AT_A_TIME);
    }

    @Test
    void rsyslogThatHangsIsEjectedBeforeASpool() {
        endpoint.hasSpool = true;
        endpoint.pass(5_000);
        endpoint.answersAfter = ScriptedEndpoint.NEVER;
        endpoint.connect();

        endpoint.pass(14_500);

        assertThat(endpoint.ejections).first().asString().contains("it hangs");
    }

    @Test
    void aLateDirectorThatFallsBehindIsAwaited() {
        endpoint.answersAfter = 300;
        var carrier = asked();
        assertThat(endpoint.status().mayBePassed()).isTrue();

        endpoint.pass(2_000);
        carrier.close();

        assertThat(endpoint.status().mayBePassed()).isFalse();
    }

    @Test
    void theSettingTellsACollectorFromAProxy() {
        endpoint.endsAtAge = 1_000;
        endpoint.keys = ", messages: {director_idle_timeout: 1s}";

        for (int i = 0; i < 100; i++) {
            assertThat(asked().close()).isEqualTo(Ruling.CONFIRMED);
        }
        assertThat(endpoint.ejections).isEmpty();
    }

    @Test
    void withoutResendingADirectorNeedNotClose() {
        endpoint.answersAfter = ScriptedEndpoint.NEVER;
        endpoint.keys = ", resend: off";

        endpoint.pass(90_000);

        assertThat(endpoint.status().manner()).isEqualTo(Manner.NEVER);
        assertThat(endpoint.ejections).isEmpty();
    }

    @Test
    void monitorsCostThreeConnectionsAMinute() {
        endpoint.pass(600_000);

        assertThat(endpoint.connections).isLessThan(35);
        assertThat(asked().close()).isEqualTo(Ruling.CONFIRMED);
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            resetsNormally,       0, fluentdConfirmsByItsUsualReset
            resetsNormally,       1, aResetOfRsyslogIsNoConfirmation
            lacksMonitor,         0, syslogNgThatIsStoppedHasNotConfirmed
            isProof,              1, haproxyWithoutItsCollectorIsEjected
            hasReachedCollector,  1, syslogNgIsNotAskedWhileItPauses
            mayRejectMessage,     0, victoriaLogsGetsTimeToRejectALine
            mayStillGiveUp,       0, haproxyIsNotAskedWhileItMayStillRetry
            followsSilence,       0, theTimeoutOfHaproxyIsNoConfirmation
            isAmongRejections,    0, aCloseOfNginxAmongRejectionsIsDoubted
            gaveUpAfterFirstByte, 0, haproxyThatConnectsAtTheFirstByteIsDoubted
            gaveUpAfterFirstByte, 1, aPauseOfTwoSecondsCastsNoDoubt
            endedLikeMonitor,     0, haproxyWhoseMachineIsGoneIsDoubted
            awaitsRenewal,        0, haproxyWhoseMachineIsGoneIsDoubted
            usualNanos,           0, aDistantCollectorMayAlwaysCloseLate
            hasSuccessor,         0, theAgeLimitOfVectorIsLearntWithoutAGap
            outlastsTimeout,      0, alloyWithAShortIdleTimeoutIsKnownByItsTraffic
            mayBeSerial,          0, netcatIsLeftToTheMessages
            awaitAnswer,          0, rsyslogThatHangsIsEjectedBeforeASpool
            """)
    void eachTestFailsWithoutItsRule(String rule, long result, String test) throws ReflectiveOperationException {
        assertThat(new BrokenRule("delivery.tcp.CloseMachine." + rule, result).failureOf(getClass(), test, List.of()))
                .isInstanceOf(AssertionError.class);
    }

    private ScriptedEndpoint.Carrier asked() {
        var carrier = endpoint.connect();
        assertThat(carrier.askWithin(5_000)).isTrue();
        return carrier;
    }
}
