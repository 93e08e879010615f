package dev.usher.gateway.data.delivery.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Collections;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// A Director of OTLP that takes one request a second, of any size, as a Collector does whose queue is full.
@Tag("full")
class OverloadedDirectorTest {
    private long nextRoomMillis;
    private int intervalMillis = 1000;
    private int eventLoops = 1;
    private int acceptance = 200;

    private ScriptedExports overloaded(SimulatedSetup.Transport transport, int spoolBytes, int status) {
        var run = new ScriptedExports(
                transport, spoolBytes, 1, world -> world.loopDelays = Collections.nCopies(eventLoops, Duration.ZERO));
        run.world.exportRoundBytes = 1 << 20;
        run.status = messages -> {
            if (messages.stream().anyMatch(run.bad::contains) || run.world.time.millis() < nextRoomMillis) {
                return status;
            }
            nextRoomMillis = run.world.time.millis() / intervalMillis * intervalMillis + intervalMillis;
            return acceptance;
        };
        return run;
    }

    @ParameterizedTest
    @CsvSource({
        "TCP, 67108864, 8, 0",
        "TCP, 0, 8, 0",
        "UDP_TO_TCP, 0, 8, 0",
        "UDP_TO_TCP, 67108864, 300, 0",
        "TCP, 67108864, 100, 40"
    })
    void devicesShareTheFewRequests(
            SimulatedSetup.Transport transport, int spoolBytes, int devices, int outageSeconds) {
        var run = overloaded(transport, spoolBytes, 503);
        nextRoomMillis = outageSeconds * 1000L;
        run.sendFor(2 * outageSeconds + 20, devices, 1);
        run.requests.clear();

        for (int i = 0; i < 40 * 4; i++) {
            for (int device = i % 4; device < devices; device += 4) {
                run.send(device, 1);
            }
            run.world.time.pass(250);
        }
        run.pass(5);

        run.assertValidArrived();
        assertThat(run.requests.size()).isLessThan(6 * 45);
    }

    @ParameterizedTest
    @CsvSource({"429, 370", "429, 1000", "429, 4300", "502, 1000", "503, 4300", "503, 12300"})
    void mostMessagesArriveWithinAMinute(int status, int interval) {
        intervalMillis = interval;
        var run = overloaded(SimulatedSetup.Transport.TCP, ScriptedExports.LARGE_SPOOL, status);

        run.sendFor(180, 8, 3);

        assertThat(run.stored.size()).isGreaterThan(120 * 8 * 3);
    }

    @Test
    void devicesOfManyEventLoopsShareThemToo() {
        eventLoops = 64;

        devicesShareTheFewRequests(SimulatedSetup.Transport.TCP, ScriptedExports.LARGE_SPOOL, 100, 0);
    }

    @ParameterizedTest
    @ValueSource(ints = {429, 503})
    void withoutASpoolNothingIsDroppedAtAStoreThatAnswers204(int status) {
        acceptance = 204;
        var run = overloaded(SimulatedSetup.Transport.TCP, 0, status);
        run.sendFor(120, 8, 1);
        run.status = _ -> 204;
        run.pass(35);

        assertThat(run.ledger().dropped()).isZero();
        run.assertValidArrived();
    }

    @Test
    void aLineThatAlwaysGetsTheSameAnswerIsStillFound() {
        var run = overloaded(SimulatedSetup.Transport.TCP, ScriptedExports.LARGE_SPOOL, 503);
        run.sendFor(20, 4, 3);

        run.bad.addAll(run.send(0, 1));
        run.sendFor(120, 4, 3);
        run.pass(20);

        run.assertValidArrived();
    }

    @Test
    void aStoreWhoseAnswerCanHideARejectionStillGetsNewDevicesAlone() {
        var run = new ScriptedExports(SimulatedSetup.Transport.TCP, ScriptedExports.LARGE_SPOOL, 1);
        run.status = messages -> {
            if (run.world.random.nextBoolean()) {
                return 503;
            }
            return messages.stream().allMatch(each -> each.device >= 4) ? 400 : 204;
        };
        run.sendFor(20, 4, 1);

        run.sendFor(60, 8, 1);

        assertThat(run.stored).isNotEmpty().allMatch(each -> each.device < 4);
    }

    @Test
    void oneThrottledDeviceDoesNotMakeAnothersBadLinesLookLikeOverload() {
        var run = new ScriptedExports(SimulatedSetup.Transport.TCP, ScriptedExports.LARGE_SPOOL, 1);
        run.status = messages -> {
            if (messages.stream().anyMatch(run.bad::contains)) {
                return 503;
            }
            return run.world.time.millis() % 5000 < 2500 && messages.stream().anyMatch(each -> each.device == 1)
                    ? 429
                    : 200;
        };
        run.sendFor(10, 3, 1);

        run.bad.addAll(run.send(0, 2));
        run.sendFor(90, 3, 1);
        run.pass(10);

        assertThat(run.longestDelayMillis(device -> device == 0)).isLessThan(60_000);
    }
}
