package dev.usher.gateway.data.delivery.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.data.delivery.spool.QueueName;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/// More Devices are refused than a spool has queues of single Devices for, as at Loki's limit of streams.
@Tag("soak")
@Tag("simulations")
class ManyThrottledDevicesTest {
    private static final int HEALTHY = 4;
    private static final int DEVICES = 80;

    private static void throttle(ScriptedExports run) {
        run.status = messages -> messages.stream().anyMatch(each -> each.device >= HEALTHY) ? 429 : 204;
    }

    private static ScriptedExports gateway(SimulatedSetup.Transport transport) {
        return new ScriptedExports(transport, ScriptedExports.LARGE_SPOOL, 1, world -> {
            world.exportRoundBytes = 512;
            world.disk.deviceQueuesMax = 4;
        });
    }

    private static void sendFor(ScriptedExports run, int seconds) {
        for (int i = 0; i < seconds; i += 10) {
            run.sendFor(1, DEVICES, 1);
            run.sendFor(9, HEALTHY, 1);
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"TCP", "UDP_TO_TCP"})
    void theyKeepTheirOrderThroughARestartAndDelayNoOther(SimulatedSetup.Transport transport) {
        var run = gateway(transport);
        throttle(run);
        sendFor(run, 40);
        run.gateway.stop();
        run.startNextProcess();
        sendFor(run, 60);
        run.status = _ -> 204;
        sendFor(run, 50);

        assertThat(run.longestDelayMillis(device -> device < HEALTHY)).isLessThan(30_000);
        run.assertValidArrivedOnceInOrder();
        assertThat(Objects.requireNonNull(run.gateway.spool()).queues()).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(ints = {20, 30})
    void devicesThatHaveJoinedThemInAnOutageGetFreeAgain(int seconds) {
        var run = gateway(SimulatedSetup.Transport.TCP);
        throttle(run);
        sendFor(run, 40);
        run.status = _ -> 503;
        sendFor(run, seconds);
        throttle(run);
        sendFor(run, 80);

        var latest = run.send(0, 1);
        run.pass(1);

        assertThat(run.stored).containsAll(latest);
        // The outage, two pauses in which 64 Devices each have a try, and a move.
        assertThat(run.longestDelayMillis(device -> device < HEALTHY))
                .isLessThan(seconds * 1000L + 2 * 30_000 + 10_000);
    }

    @ParameterizedTest
    @ValueSource(ints = {5, 14, 33})
    void thePauseForADiscardRepeatsNothing(int seconds) {
        var run = gateway(SimulatedSetup.Transport.TCP);
        run.world.exportRoundBytes = 64 << 10;
        throttle(run);
        for (int i = 0; i < 10 * seconds; i++) {
            run.send(i % DEVICES, 1);
            run.world.time.pass(100);
        }

        suspendReplaysFor(run, 3);
        run.status = _ -> 204;
        run.pass(60);

        run.assertValidArrivedOnceInOrder();
        assertThat(run.ledger().received()).isEqualTo(run.valid().size());
    }

    @Test
    void aDiscardDoesNotWaitForADirectorThatHangs() {
        var run = gateway(SimulatedSetup.Transport.TCP);
        run.status = _ -> 503;
        run.sendFor(2, HEALTHY, 1);
        run.status = _ -> -1;
        run.pass(5);

        suspendReplaysFor(run, 11);
        run.status = _ -> 204;
        run.pass(30);

        run.assertValidArrivedOnceInOrder();
    }

    private static void suspendReplaysFor(ScriptedExports run, int seconds) {
        var queues = Objects.requireNonNull(run.gateway.spool()).queues();
        for (int i = 0; i < 10 * seconds; i++) {
            queues.forEach(queue -> queue.replaySuspended = true);
            run.world.time.pass(100);
        }
        assertThat(queues).allMatch(queue -> queue.replayPermit.availablePermits() == 1);
        queues.forEach(queue -> queue.replaySuspended = false);
    }

    @Test
    void aStopInAnOutageRepeatsNothing() {
        var run = gateway(SimulatedSetup.Transport.TCP);
        run.status = _ -> 503;
        sendFor(run, 20);
        run.gateway.stop();
        run.startNextProcess();
        run.pass(5);
        run.status = _ -> 204;
        run.pass(30);

        run.assertValidArrivedOnceInOrder();
    }

    @Test
    void eachPassEndsAlthoughTheDevicesGoOnSending() {
        var run = gateway(SimulatedSetup.Transport.TCP);
        throttle(run);
        run.world.exportRoundBytes = 64 << 10;
        var seen = new HashSet<Integer>();
        for (int i = 0; i < 1000; i++) {
            run.send(i % DEVICES, 1);
            run.world.time.pass(100);
            seen.addAll(passes(run));
        }

        assertThat(seen).hasSizeBetween(3, 6);
    }

    @Test
    void afterARestartNoOtherDeviceWaitsForAPass() {
        var run = gateway(SimulatedSetup.Transport.TCP);
        throttle(run);
        sendFor(run, 40);
        run.gateway.kill();
        run.startNextProcess();

        var sent = run.send(0, 1);
        run.pass(2);

        assertThat(run.stored).containsAll(sent);
    }

    @Test
    void theEndOfAnOutageBeginsNoPass() {
        var run = gateway(SimulatedSetup.Transport.TCP);
        run.answerMillis = 300;
        run.status = _ -> 503;
        run.sendFor(1, DEVICES, 1);
        run.pass(21);
        var before = passes(run);
        run.status = _ -> 204;
        run.send(DEVICES, 1);

        for (int i = 0; i < 50; i++) {
            run.world.time.pass(100);
            assertThat(passes(run)).isSubsetOf(before);
        }
        assertThat(before).containsExactly(1);
        run.assertValidArrivedOnceInOrder();
    }

    @Test
    void noPassBeginsWhileAnotherWaitsForAnAnswer() {
        var run = gateway(SimulatedSetup.Transport.TCP);
        run.world.exportRoundBytes = 64 << 10;
        throttle(run);
        sendFor(run, 20);
        var usual = run.status;
        run.status = messages -> messages.getFirst().device == DEVICES - 1 ? -1 : usual.applyAsInt(messages);

        for (int i = 0; i < 70; i++) {
            run.sendFor(1, HEALTHY, 1);
            assertThat(passes(run))
                    .hasSizeLessThanOrEqualTo(2)
                    .allMatch(pass -> pass <= passes(run).getFirst() + 1);
        }
    }

    @Test
    void aReplayGoesOnAlthoughEachReadFindsNewMessages() {
        var run = gateway(SimulatedSetup.Transport.TCP);
        run.world.exportRoundBytes = 1 << 20;
        run.world.taskDelay = Duration.ofMillis(250);
        run.status = _ -> 503;
        for (int i = 0; i < 500; i++) {
            if (i == 10) {
                throttle(run);
            }
            run.send(i % (4 * HEALTHY), 1);
            run.world.time.pass(100);
        }
        run.pass(5);

        assertThat(run.longestDelayMillis(device -> device < HEALTHY)).isLessThan(30_000);
    }

    private static List<Integer> passes(ScriptedExports run) {
        return Objects.requireNonNull(run.gateway.spool()).queues().stream()
                .map(queue -> queue.id instanceof QueueName.Shared shared ? shared.pass() : 0)
                .filter(pass -> pass > 0)
                .sorted()
                .toList();
    }
}
