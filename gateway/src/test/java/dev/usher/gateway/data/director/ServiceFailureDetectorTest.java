package dev.usher.gateway.data.director;

import static dev.usher.gateway.data.director.RequestOutcome.ANSWERED;
import static dev.usher.gateway.data.director.RequestOutcome.FAILED;
import static dev.usher.gateway.data.director.RequestOutcome.THROTTLED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.FakeTicker;
import dev.usher.gateway.core.exchange.Sender;
import dev.usher.gateway.core.model.DirectorName;
import dev.usher.gateway.core.net.IpAddress;
import java.time.Duration;
import java.util.SplittableRandom;
import java.util.function.IntFunction;
import java.util.function.IntUnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ServiceFailureDetectorTest {
    private final FakeTicker time = new FakeTicker();
    private final ServiceFailureDetector detector = new ServiceFailureDetector();
    private int directors = 1;

    @ParameterizedTest
    @CsvSource({"1, 100, 1", "10, 100, 1", "10, 95, 3", "1000, 90, 1", "10000, 95, 1000"})
    void nearlyAllFailingIsFoundWithinFiveSecondsAtAnyRate(int perSecond, int percent, int senders) {
        var random = new SplittableRandom(1);

        run(5, perSecond, i -> i % senders, _ -> random.nextInt(100) < percent ? FAILED : ANSWERED);

        assertThat(detector.failsFor(sender(0))).isTrue();
    }

    @Test
    void aShortOutageHalfOfTheRequestsAndThrottlingAreNoFailure() {
        assertThat(run(2, 1_000, i -> i % 3, _ -> FAILED)).isZero();
        assertThat(run(60, 100, i -> i % 3, i -> i % 2 == 0 ? FAILED : ANSWERED))
                .isZero();
        assertThat(run(60, 100, i -> i % 3, i -> i % 2 == 0 ? FAILED : THROTTLED))
                .isZero();
    }

    @Test
    void aFloodOfBadRequestsTurnsNobodyAndHidesNoOutage() {
        IntUnaryOperator senders = i -> i % 1_000 == 999 ? 1 : 0;

        assertThat(run(300, 1_000, senders, i -> i % 1_000 == 999 ? ANSWERED : FAILED))
                .isZero();

        run(6, 1_000, senders, _ -> FAILED);
        assertThat(detector.failsFor(sender(2))).isTrue();
    }

    @Test
    void aFloodOfBadRequestsDoesNotKeepTheOthersFromReturning() {
        run(4, 100, i -> i % 2, _ -> FAILED);

        run(90, 100, i -> i % 700 == 699 ? 1 : 0, i -> i % 700 == 699 ? ANSWERED : FAILED);

        assertThat(detector.failure()).isNull();
    }

    @Test
    void oneFailingDirectorOfSeveralLeavesTimeToFindAnother() {
        directors = 3;

        assertThat(run(9, 10, _ -> 0, _ -> FAILED)).isZero();
        assertThat(run(2, 10, _ -> 0, _ -> FAILED)).isPositive();
    }

    @ParameterizedTest
    @CsvSource({"1, 600, 35", "1000, 60, 7"})
    void fewRequestsAreTrials(int perSecond, int seconds, int trialsMax) {
        run(5, perSecond, _ -> 0, _ -> FAILED);

        int diverted = run(seconds, perSecond, _ -> 0, _ -> FAILED);

        assertThat(seconds * perSecond - diverted).isBetween(1, trialsMax);
    }

    @Test
    void aRareSenderIsMostlyServed() {
        int diverted = 0;
        for (int i = 0; i < 105; i++) {
            time.advance(Duration.ofMinutes(1));
            diverted += run(1, 1, _ -> 0, _ -> FAILED);
        }

        assertThat(diverted).isEqualTo(90);
    }

    @Test
    void aServiceThatPassesItsTrialsAndFailsUnderLoadIsTriedMoreAndMoreRarely() {
        int diverted = run(600, 10, i -> i % 2, _ -> detector.failure() == null ? FAILED : ANSWERED);

        assertThat(diverted).isBetween(5_600, 5_900);
    }

    /// Sends requests as the gateway does, and returns how many avoided the service.
    private int run(int seconds, int perSecond, IntUnaryOperator senders, IntFunction<RequestOutcome> outcomes) {
        int diverted = 0;
        for (int i = 0; i < seconds * perSecond; i++) {
            time.advance(Duration.ofSeconds(1).dividedBy(perSecond));
            var sender = sender(senders.applyAsInt(i));
            if (detector.failsFor(sender) && !detector.tryStartTrial(sender, time.nanos())) {
                diverted++;
            } else {
                detector.record(
                        new ServiceFailureDetector.Result(
                                sender, true, outcomes.apply(i), "", new DirectorName("a"), directors, time.nanos()),
                        time.nanos());
            }
        }
        return diverted;
    }

    private static Sender sender(int number) {
        return new Sender(IpAddress.v4(number), null);
    }
}
