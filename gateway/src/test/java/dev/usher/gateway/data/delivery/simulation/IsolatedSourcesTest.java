package dev.usher.gateway.data.delivery.simulation;

import static dev.usher.gateway.data.delivery.simulation.SimulatedSetup.Transport.UDP_TO_TCP;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashSet;
import java.util.List;
import java.util.function.IntPredicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// A UDP listener without a spool, whose Director of OTLP throttles some sources or leaves them unanswered.
@Tag("soak")
@Tag("simulations")
class IsolatedSourcesTest {
    private static final int SOURCES = 8;
    private static final int NO_ANSWER = -1;

    private final ScriptedExports run = new ScriptedExports(UDP_TO_TCP, 0, 1);

    @ParameterizedTest
    @CsvSource({"1, 40", "5, 8"})
    void throttledSourcesCostTheOthersNothing(int throttled, int burst) {
        refuse(throttled, 429);

        sendFor(150, throttled, burst);
        recover();

        assertThat(missing(source -> source >= throttled)).isZero();
        assertThat(run.longestDelayMillis(source -> source >= throttled)).isLessThan(10_000);
        assertThat(missing(source -> source < throttled))
                .isPositive()
                .isEqualTo(run.ledger().dropped());
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 5})
    void sourcesThatGetNoAnswerCostTheOthersNothing(int unanswered) {
        refuse(unanswered, NO_ANSWER);

        sendFor(1000, unanswered, 1, 400);
        recover();

        assertThat(missing(source -> source >= unanswered)).isZero();
        assertThat(missing(source -> source < unanswered))
                .isEqualTo(run.ledger().dropped());
    }

    /// The throttled messages take most of the queue, and would not fit in separate batches for each source.
    @ParameterizedTest
    @CsvSource({"1, 20", "5, 4"})
    void throttledSourcesKeepWhatFitsTheQueue(int throttled, int burst) {
        refuse(throttled, 429);

        sendFor(110, throttled, burst);
        recover();

        run.assertValidArrivedOnceInOrder();
    }

    @Test
    void aSourceThatHasRecoveredSharesRequestsAgain() {
        refuse(1, 429);
        sendFor(30, 1, 1);
        refuse(0, 429);
        sendFor(90, 1, 1);
        run.requests.clear();

        sendFor(2, 1, 1);
        recover();

        run.assertValidArrivedOnceInOrder();
        assertThat(run.requests).allMatch(request -> request.messages().size() >= SOURCES);
    }

    private void refuse(int sources, int status) {
        run.status = messages -> hasAnyOf(sources, messages) ? status : 200;
    }

    private static boolean hasAnyOf(int sources, List<MessageAudit.Message> messages) {
        return messages.stream().anyMatch(each -> each.device < sources);
    }

    private void sendFor(int seconds, int refused, int burst) {
        sendFor(seconds, refused, burst, 200);
    }

    /// In each interval, the first `refused` sources send `burst` messages each, and the others one.
    private void sendFor(int seconds, int refused, int burst, int intervalMillis) {
        for (int millis = 0; millis < seconds * 1000; millis += intervalMillis) {
            for (int source = 0; source < SOURCES; source++) {
                run.send(source, source < refused ? burst : 1);
            }
            run.world.time.pass(intervalMillis);
        }
    }

    /// Lets the Director accept everything, for longer than a request that is still unanswered can wait.
    private void recover() {
        run.status = _ -> 200;
        run.pass(2000);
    }

    private long missing(IntPredicate sources) {
        var stored = new HashSet<>(run.stored);
        return run.valid().stream()
                .filter(each -> sources.test(each.device) && !stored.contains(each))
                .count();
    }
}
