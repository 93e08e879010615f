package dev.usher.gateway.data.delivery.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.data.delivery.simulation.SimulatedCollector.Condition;
import dev.usher.gateway.data.delivery.simulation.SimulatedSetup.Traits;
import dev.usher.gateway.data.delivery.simulation.SimulatedSetup.Transport;
import java.time.Instant;
import java.util.Objects;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The wall clock is set by an hour while a spool fills.
@Tag("full")
class SpoolClockStepTest {
    private static final long HOUR = 3_600_000;

    enum Restart {
        NEVER,
        AROUND_THE_STEP,
        BEFORE_THE_REPLAY
    }

    @ParameterizedTest
    @CsvSource({
        "-1, NEVER",
        "1, NEVER",
        "-1, AROUND_THE_STEP",
        "1, AROUND_THE_STEP",
        "-1, BEFORE_THE_REPLAY",
        "1, BEFORE_THE_REPLAY"
    })
    void datagramsAreReplayedAtThePaceOfTheirArrival(int hours, Restart restart) {
        var world = world(Transport.UDP);
        outage(world, hours, restart, 20);

        world.directors.getFirst().drained = false;

        assertThat(mostInASecond(world)).isBetween(650, 750);
        assertSentInOrder(world, 6_000);
    }

    @ParameterizedTest
    @ValueSource(ints = {-1, 1})
    void datagramsThatWereInDoubtDuringTheStepKeepThePace(int hours) {
        var world = world(Transport.UDP);
        var gateway = start(world);
        send(gateway, 2, 20);
        world.time.wallClockError = () -> hours * HOUR;
        world.directors.getFirst().become(Condition.DEAD);
        send(gateway, 15, 20);

        world.directors.getFirst().become(Condition.RUNNING);

        assertThat(mostInASecond(world)).isBetween(650, 750);
    }

    @ParameterizedTest
    @CsvSource({"TCP, NEVER", "UDP_TO_TCP, NEVER", "TCP, AROUND_THE_STEP", "TCP, BEFORE_THE_REPLAY"})
    void exportsKeepTheirOrderAfterAStepBack(Transport transport, Restart restart) {
        var world = world(transport);
        world.exports = true;
        world.directors.getFirst().drained = true;
        var gateway = start(world);
        gateway.receive(0, 3);
        world.time.pass(1_000);
        gateway = step(gateway, -1, restart);
        gateway.receive(0, 3);
        world.time.pass(1_000);
        step(gateway, -1, restart == Restart.BEFORE_THE_REPLAY ? Restart.AROUND_THE_STEP : Restart.NEVER);

        world.directors.getFirst().drained = false;
        world.time.pass(20_000);

        assertSentInOrder(world, 6);
    }

    @ParameterizedTest
    @ValueSource(ints = {-1, 1})
    void theOldestMessageKeepsItsAge(int hours) {
        var world = world(Transport.UDP);

        var gateway = outage(world, hours, Restart.NEVER, 1);

        assertThat(Objects.requireNonNull(gateway.spool()).status(false).oldestArrival())
                .isEqualTo(Instant.ofEpochMilli(world.time.epochMillis() - 30_000));
    }

    private static SimulatedWorld world(Transport transport) {
        var world = new SimulatedWorld(
                1, _ -> SimulatedSetup.usual(transport, 4 * SimulatedSetup.AMPLE_BYTES, Traits.USUAL), null);
        world.devicesDisconnect = false;
        world.socketsBlock = false;
        return world;
    }

    private static SimulatedProcess start(SimulatedWorld world) {
        var gateway = new SimulatedProcess(world, () -> {});
        world.time.pass(1_000);
        return gateway;
    }

    private static SimulatedProcess outage(SimulatedWorld world, int hours, Restart restart, int perTenthOfASecond) {
        world.directors.getFirst().drained = true;
        var gateway = start(world);
        send(gateway, 15, perTenthOfASecond);
        gateway = step(gateway, hours, restart);
        send(gateway, 15, perTenthOfASecond);
        return restart == Restart.BEFORE_THE_REPLAY ? step(gateway, hours, Restart.AROUND_THE_STEP) : gateway;
    }

    private static SimulatedProcess step(SimulatedProcess gateway, int hours, Restart restart) {
        var world = gateway.world;
        if (restart == Restart.AROUND_THE_STEP) {
            gateway.stop();
            world.time.pass(4_000);
        }
        world.time.wallClockError = () -> hours * HOUR;
        return gateway.listens() ? gateway : start(world);
    }

    private static void send(SimulatedProcess gateway, int seconds, int perTenthOfASecond) {
        for (int i = 0; i < 10 * seconds; i++) {
            gateway.receive(0, perTenthOfASecond);
            gateway.world.time.pass(100);
        }
    }

    private static int mostInASecond(SimulatedWorld world) {
        int most = 0;
        for (int i = 0; i < 20; i++) {
            int before = world.audit.sent.size();
            world.time.pass(1_000);
            most = Math.max(most, world.audit.sent.size() - before);
        }
        return most;
    }

    private static void assertSentInOrder(SimulatedWorld world, int messages) {
        assertThat(world.audit.sent).hasSize(messages);
        world.audit.sent.stream()
                .collect(Collectors.groupingBy(each -> each.device))
                .forEach((_, sent) -> assertThat(sent).map(each -> each.number).isSorted());
    }
}
