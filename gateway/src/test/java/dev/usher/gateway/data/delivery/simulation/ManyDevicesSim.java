package dev.usher.gateway.data.delivery.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Refusals with more Devices than a Director gets exports at a time, so that they also wait for their turns.
class ManyDevicesSim {
    private static final int DEVICES = 12;
    private static final List<Integer> ANSWERS = List.of(0, 400, 403, 429, 500, 502, 503);

    @Test
    void everythingArrivesOnceTheDirectorsAccept() {
        simulate(4);
    }

    @Test
    @Tag("soak")
    @Tag("simulations")
    void theSameInManySchedules() {
        simulate(100);
    }

    private static void simulate(int schedules) {
        IntStream.range(0, schedules)
                .forEach(seed -> assertThatCode(() -> run(new SplittableRandom(seed)))
                        .as("seed %d", seed)
                        .doesNotThrowAnyException());
    }

    private static void run(RandomGenerator random) {
        var transport = random.nextBoolean() ? SimulatedSetup.Transport.TCP : SimulatedSetup.Transport.UDP_TO_TCP;
        var run = new ScriptedExports(transport, ScriptedExports.LARGE_SPOOL, 1 + random.nextInt(2));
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
        Objects.requireNonNull(run.gateway.spool()).aside.retryNow();
        run.pass(30);

        assertThat(run.ledger().confirmed()).isEqualTo(run.ledger().received());
        run.assertValidArrived();
    }
}
