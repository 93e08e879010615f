package dev.usher.gateway.data.policy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.FakeTicker;
import dev.usher.gateway.core.config.process.LoadSheddingSettings;
import dev.usher.gateway.core.net.IpAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Random;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OverloadGuardTest {
    private static final IpAddress HEAVY = IpAddress.v4(-1);
    private static final long PERIOD_NANOS = Duration.ofMillis(100).toNanos();

    private final FakeTicker time = new FakeTicker();
    private final FakeTicker cpu = new FakeTicker();
    private final AtomicBoolean heapFull = new AtomicBoolean();
    private final OverloadGuard monitor =
            new OverloadGuard(LoadSheddingSettings.DEFAULT, _ -> heapFull.get(), new Random(1), cpu::nanos);

    @Test
    void onlyTheHeavySourceIsShedAndAllOfItReturnsAfterwards() {
        heapFull.set(true);
        var admitted = new ArrayList<Long>();
        for (int second = 0; second < 20; second++) {
            heapFull.set(second < 10);
            monitor.check();
            admitted.add(send(HEAVY, 1_000));
            assertThat(IntStream.range(0, 200)
                            .mapToLong(light -> send(IpAddress.v4(light), 5))
                            .sum())
                    .isEqualTo(1_000);
        }

        assertThat(admitted)
                .startsWith(1000L, 500L, 250L, 125L, 62L, 31L, 15L, 10L, 10L, 10L, 20L, 40L)
                .endsWith(1000L);
        assertThat(monitor.isShedding()).isFalse();
    }

    @Test
    void aPauseIsNoOverloadButThreeLateRunsAre() {
        var lag = monitor.addEventLoop(time.nanos());

        runAfter(lag, 60_000);
        runAfter(lag, 100);
        runAfter(lag, 700);
        runAfter(lag, 700);
        assertThat(monitor.isShedding()).isFalse();

        runAfter(lag, 700);
        assertThat(monitor.isShedding()).isTrue();
        assertThat(monitor.reason()).isEqualTo("an event loop is late by more than 500 ms");
    }

    @ParameterizedTest
    @CsvSource({"2, false", "3, true", "64, true"})
    void oneLateEventLoopAmongManyShedsAlone(int eventLoops, boolean othersAdmit) {
        var loops = IntStream.range(0, eventLoops)
                .mapToObj(_ -> monitor.addEventLoop(time.nanos()))
                .toList();
        for (int run = 0; run < 10; run++) {
            runAfter(loops.getFirst(), 700);
            for (int i = 0; i < 100; i++) {
                loops.forEach(loop -> loop.tryAdmit(HEAVY));
                monitor.connections.tryAdmit(HEAVY);
            }
        }

        assertThat(loops.getFirst().tryAdmit(HEAVY)).isFalse();
        assertThat(loops.getLast().tryAdmit(HEAVY)).isEqualTo(othersAdmit);
        assertThat(monitor.connections.tryAdmit(HEAVY)).isEqualTo(othersAdmit);
    }

    @ParameterizedTest
    @CsvSource({
        "2000, 5, false",
        "900, 50, false",
        "700, 125, false",
        "700, 126, true",
        "3000, 300, true",
        "600, 600, false"
    })
    void lateRunsAreOverloadOnlyIfTheEventLoopHasWorked(int millis, int workMillis, boolean overloaded) {
        var lag = monitor.addEventLoop(time.nanos());

        for (int run = 0; run < 10; run++) {
            runAfter(lag, millis, workMillis);
        }

        assertThat(monitor.isShedding()).isEqualTo(overloaded);
    }

    private void runAfter(OverloadGuard.EventLoopLag lag, int millis) {
        runAfter(lag, millis, millis);
    }

    private void runAfter(OverloadGuard.EventLoopLag lag, int millis, int workMillis) {
        cpu.advance(Duration.ofMillis(workMillis));
        time.advance(Duration.ofMillis(millis));
        lag.onRun(time.nanos(), time.nanos() + PERIOD_NANOS);
        monitor.check();
    }

    private long send(IpAddress source, int requests) {
        return IntStream.range(0, requests)
                .filter(_ -> monitor.requests.tryAdmit(source))
                .count();
    }
}
