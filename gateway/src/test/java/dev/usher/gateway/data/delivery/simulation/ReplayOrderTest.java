package dev.usher.gateway.data.delivery.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.data.delivery.simulation.SimulatedCollector.Condition;
import dev.usher.gateway.data.delivery.simulation.SimulatedSetup.Traits;
import dev.usher.gateway.data.delivery.simulation.SimulatedSetup.Transport;
import java.time.Duration;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// A Director hangs with the first messages of a burst, which therefore enter the spool after the others.
class ReplayOrderTest {
    private static final int BURST = 14;

    @ParameterizedTest
    @CsvSource({"TCP, 0", "TCP, 1", "TCP, 5", "UDP_TO_TCP, 0", "UDP_TO_TCP, 1", "UDP_TO_TCP, 5"})
    void theOrderIsRestoredHoweverCloseTheArrivalsWere(Transport transport, int gapMillis) {
        var gateway = start(transport, false);
        hangDuringBurst(gateway, () -> gateway.world.time.pass(gapMillis));

        restartDirector(gateway.world);

        assertReplayedInOrder(gateway.world);
    }

    @Test
    void theOrderIsRestoredWhenAnExportBeganWithinTheMillisecondOfTheBurst() {
        var gateway = start(Transport.TCP, true);
        var world = gateway.world;
        int lingerMillis = 100;
        world.directors.getFirst().become(Condition.PAUSED);
        world.time.after(lingerMillis, () -> gateway.receive(0, BURST / 2));
        gateway.receive(0, 1);
        world.time.after(lingerMillis, () -> gateway.receive(0, BURST / 2));
        world.time.pass(700);
        assertThat(world.stored()).hasSize(BURST / 2);
        world.audit.sent.clear();

        restartDirector(world);

        assertReplayedInOrder(world);
    }

    @ParameterizedTest
    @ValueSource(longs = {60_000, 3_600_000, -3_600_000})
    void theOrderIsRestoredAlthoughTheClockIsSetDuringTheHang(long stepMillis) {
        var gateway = start(Transport.TCP, false);
        hangDuringBurst(gateway, () -> gateway.world.time.pass(5));
        gateway.world.time.wallClockError = () -> stepMillis;

        restartDirector(gateway.world);

        assertReplayedInOrder(gateway.world);
    }

    @ParameterizedTest
    @ValueSource(longs = {20, 60_000})
    void theOrderIsRestoredAlthoughTheClockIsSetBackDuringTheBurst(long stepMillis) {
        var gateway = start(Transport.TCP, false);
        var world = gateway.world;
        world.time.wallClockError = () -> -stepMillis * world.audit.received();
        hangDuringBurst(gateway, () -> world.time.pass(5));

        restartDirector(world);

        assertReplayedInOrder(world);
    }

    @Test
    void theOrderIsRestoredAlthoughAReadHasJustMissedTheFirstMessages() {
        var gateway = start(Transport.TCP, false);
        var world = gateway.world;
        var director = world.directors.getFirst();
        hangDuringBurst(gateway, () -> world.time.pass(5));
        world.taskDelay = Duration.ofMillis(500);
        world.time.pass(200);

        director.drained = true;
        gateway.cut(director, RejectionCause.DIRECTOR_DRAINED);
        director.drained = false;
        director.become(Condition.RUNNING);

        assertReplayedInOrder(world);
    }

    @Test
    void messagesBehindUnconfirmedOnesAreStoredByAClockThatWasSetBack() {
        var gateway = start(Transport.TCP, false);
        var world = gateway.world;

        hangDuringBurst(gateway, () -> world.time.wallClockError = () -> -3_600_000);

        world.disk.forEachStored(batch ->
                assertThat(world.time.epochMillis() - batch.arrivalMillis()).isBetween(599L, 600L));
    }

    private static SimulatedProcess start(Transport transport, boolean exports) {
        var world = new SimulatedWorld(
                1, _ -> SimulatedSetup.usual(transport, SimulatedSetup.AMPLE_BYTES, Traits.USUAL), null);
        world.exports = exports;
        world.devicesDisconnect = false;
        var gateway = new SimulatedProcess(world, () -> {});
        world.time.pass(1_000);
        gateway.receive(0, 1);
        world.time.pass(35_000);
        return gateway;
    }

    /// A message before the burst opens the connection, once it has waited for further lines.
    private static void hangDuringBurst(SimulatedProcess gateway, Runnable gap) {
        var world = gateway.world;
        world.directors.getFirst().become(Condition.PAUSED);
        gateway.receive(0, 1);
        world.time.pass(70);
        for (int i = 0; i < BURST; i++) {
            gateway.receive(0, 1);
            gap.run();
        }
        world.time.pass(600);
        assertThat(world.stored()).hasSizeBetween(1, BURST);
        world.audit.sent.clear();
    }

    private static void restartDirector(SimulatedWorld world) {
        world.directors.getFirst().become(Condition.DEAD);
        world.time.pass(2_000);
        assertThat(world.stored()).hasSize(1 + BURST);
        world.directors.getFirst().become(Condition.RUNNING);
    }

    private static void assertReplayedInOrder(SimulatedWorld world) {
        world.time.pass(30_000);
        assertThat(world.audit.sent).hasSize(1 + BURST);
        world.audit.sent.stream()
                .collect(Collectors.groupingBy(each -> each.device))
                .forEach((_, sent) -> assertThat(sent).map(each -> each.number).isSorted());
    }
}
