package dev.usher.gateway.data.delivery.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Refusals with more Devices than a Director gets exports at a time, so that they also wait for their turns.
@Tag("full")
class ManyDevicesSim {
    private static final int DEVICES = 12;
    private static final List<Integer> ANSWERS = List.of(0, 400, 403, 429, 500, 502, 503);

    @Test
    void everythingArrivesOnceTheDirectorsAccept() {
        simulate(4, ManyDevicesSim::refuseAtRandom);
    }

    @Test
    void throttledDevicesKeepTheirOrderAndDelayNoOthers() {
        simulate(3, ManyDevicesSim::throttleAtRandom);
    }

    @Test
    @Tag("soak")
    @Tag("simulations")
    void theSameInManySchedules() {
        simulate(100, ManyDevicesSim::refuseAtRandom);
        simulate(100, ManyDevicesSim::throttleAtRandom);
    }

    private static void simulate(int schedules, Consumer<RandomGenerator> schedule) {
        IntStream.range(0, schedules)
                .forEach(seed -> assertThatCode(() -> schedule.accept(new SplittableRandom(seed)))
                        .as("seed %d", seed)
                        .doesNotThrowAnyException());
    }

    private static ScriptedExports gateway(RandomGenerator random) {
        var transport = random.nextBoolean() ? SimulatedSetup.Transport.TCP : SimulatedSetup.Transport.UDP_TO_TCP;
        return new ScriptedExports(transport, ScriptedExports.LARGE_SPOOL, 1 + random.nextInt(2), world -> {
            world.disk.deviceQueuesMax = 1 << random.nextInt(5);
            world.exportRoundBytes = 256 << random.nextInt(9);
        });
    }

    /// Device 0 is never throttled.
    private static void throttleAtRandom(RandomGenerator random) {
        var run = gateway(random);
        var throttled = new BitSet();
        var refusedMillis = new long[DEVICES];
        run.status = messages -> {
            long now = run.world.time.millis();
            // A test message, which may overtake, is refused like the request just before it.
            var refused = messages.stream()
                    .filter(each -> throttled.get(each.device) || now - refusedMillis[each.device] < 50)
                    .toList();
            refused.forEach(each -> refusedMillis[each.device] = now);
            return refused.isEmpty() ? 204 : 429;
        };
        for (int phase = 0; phase < 4; phase++) {
            IntStream.range(1, DEVICES).forEach(device -> throttled.set(device, random.nextInt(4) > 0));
            run.sendFor(random.nextInt(50), DEVICES, 1);
            if (random.nextBoolean()) {
                run.gateway.stop();
                run.startNextProcess();
                run.pass(1);
            }
        }
        throttled.clear();
        run.pass(60);

        run.assertValidArrivedOnceInOrder();
        assertThat(run.longestDelayMillis(device -> device == 0)).isLessThan(30_000);
    }

    private static void refuseAtRandom(RandomGenerator random) {
        var run = gateway(random);
        for (int phase = 0; phase < 3; phase++) {
            int answer = ANSWERS.get(random.nextInt(ANSWERS.size()));
            int percent = random.nextInt(120);
            int refusedDevices = random.nextInt(-DEVICES, DEVICES);
            int answerMillisMax = random.nextBoolean() ? 50 : 800;
            run.status = messages -> {
                run.answerMillis = random.nextInt(1, answerMillisMax);
                return random.nextInt(100) < percent || messages.stream().anyMatch(each -> each.device < refusedDevices)
                        ? answer
                        : 200;
            };
            for (int i = random.nextInt(400); i > 0; i--) {
                run.send(random.nextInt(DEVICES), 1 + random.nextInt(3));
                run.world.time.pass(random.nextInt(150));
            }
        }

        run.status = _ -> 200;
        run.pass(50);
        Objects.requireNonNull(run.gateway.spool()).aside.replayNow();
        run.pass(30);

        assertThat(run.ledger().confirmed()).isEqualTo(run.ledger().received());
        run.assertValidArrived();
    }
}
