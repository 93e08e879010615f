package dev.usher.gateway.data.delivery.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.data.count.Count;
import dev.usher.gateway.data.director.CloseJudge;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Faults that last longer than a schedule of [DeliverySimulation], or that few schedules reach.
class DeliveryScenariosTest {
    private static final int AMPLE = SimulatedSetup.AMPLE_BYTES;

    @Test
    void aReplayEndsAlthoughOneDirectorKeepsCrashing() {
        var gateway = start(SimulatedSetup.Transport.UDP, AMPLE, 2);
        var directors = gateway.world.directors;
        directors.forEach(each -> each.become(SimulatedCollector.Condition.DEAD));
        gateway.receive(0, 500);
        pass(gateway, 3_000);
        directors.get(1).become(SimulatedCollector.Condition.RUNNING);

        for (int i = 0; i < 4; i++) {
            directors.getFirst().become(SimulatedCollector.Condition.RUNNING);
            pass(gateway, 9_000);
            directors.getFirst().become(SimulatedCollector.Condition.DEAD);
            pass(gateway, 1_200);
        }

        assertThat(gateway.counters.balance().spooled()).isZero();
    }

    @Test
    void aHungDirectorDoesNotStopTheOthersWhenSourcesAreDealtAnew() {
        var gateway = start(SimulatedSetup.Transport.UDP_TO_TCP, 0, 3);
        gateway.receive(0, 3);
        pass(gateway, 5_000);
        gateway.world.directors.getFirst().become(SimulatedCollector.Condition.PAUSED);
        gateway.receive(0, 3);
        gateway.world.directors.get(2).drained = true;
        pass(gateway, 500);

        gateway.receive(0, 4);
        pass(gateway, 1_500);

        assertThat(gateway.counters.total(Count.RELAYED)).isEqualTo(10);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 16 * AMPLE})
    void sharedConnectionsLeaveAHungDirectorLongBeforeTheConfirmTimeout(int spoolBytes) {
        var gateway = start(SimulatedSetup.Transport.UDP_TO_TCP, spoolBytes, 2, 60_000);
        gateway.receive(0, 2);
        pass(gateway, 5_000);
        gateway.world.directors.getFirst().become(SimulatedCollector.Condition.PAUSED);

        for (int i = 0; i < 100; i++) {
            gateway.receive(0, 100);
            pass(gateway, 100);
        }
        pass(gateway, 25_000);

        assertThat(gateway.counters.balance().confirmed()).isEqualTo(10_002);
    }

    @Test
    void sharedConnectionsStayWhileAllDirectorsHang() {
        var gateway = start(SimulatedSetup.Transport.UDP_TO_TCP, 0, 2, 60_000);
        gateway.receive(0, 2);
        pass(gateway, 5_000);
        gateway.world.directors.forEach(each -> each.become(SimulatedCollector.Condition.PAUSED));

        gateway.receive(0, 200);
        pass(gateway, 30_000);

        assertThat(gateway.counters.total(Count.POSSIBLY_DUPLICATED)).isZero();
    }

    @Test
    void datagramsThatComeAfterAnExpiryWaitTheWholeTime() {
        var gateway = start(SimulatedSetup.Transport.UDP_TO_TCP, 0, 1);
        gateway.world.directors.getFirst().drained = true;
        gateway.receive(0, 1);
        while (gateway.counters.total(Count.DROPPED) == 0) {
            gateway.world.time.step();
        }

        gateway.receive(0, 1);
        pass(gateway, 2_000);

        assertThat(gateway.counters.balance().waiting()).isOne();
    }

    @Test
    void sharedConnectionsHoldLittleOnceTheGatewaysMemoryIsExhausted() {
        var gateway = start(SimulatedSetup.Transport.UDP_TO_TCP, 0, 1);
        gateway.world.directors.getFirst().drained = true;
        gateway.bufferedBytesMax = 200_000;

        for (int i = 0; i < 40; i++) {
            gateway.receive(0, 500);
        }

        assertThat(gateway.bufferedBytes).isLessThan(300_000);
        assertThat(gateway.counters.total(Count.DROPPED)).isPositive();
    }

    @Test
    void aDirectorThatPausesAtItsFirstConnectionsIsNotTrusted() {
        var gateway = start(SimulatedSetup.Transport.TCP, 0, 1);
        gateway.receive(0, 1);
        pass(gateway, 50);

        gateway.world.directors.getFirst().become(SimulatedCollector.Condition.PAUSED);
        pass(gateway, 4_000);

        assertThat(gateway.routes.all.getFirst().endpoint.judge().status().manner())
                .isEqualTo(CloseJudge.Manner.IN_ORDER);
    }

    @ParameterizedTest
    @ValueSource(ints = {100, 1_000, 2_000, 3_000, 6_000})
    void aDirectorThatPausesGetsNothingTwiceHoweverYoungItsConnectionIs(int ageMillis) {
        var gateway = start(new SimulatedSetup(
                SimulatedSetup.Transport.TCP,
                0,
                false,
                AMPLE,
                false,
                true,
                false,
                false,
                2,
                30_000,
                60_000,
                SimulatedSetup.Traits.USUAL));
        gateway.receive(0, 1);
        gateway.receive(1, 1);
        pass(gateway, ageMillis);

        gateway.world.directors.getFirst().become(SimulatedCollector.Condition.PAUSED);
        pass(gateway, 2_000);
        gateway.world.directors.getFirst().become(SimulatedCollector.Condition.RUNNING);
        pass(gateway, 40_000);

        assertThat(gateway.counters.balance().confirmed()).isEqualTo(2);
        assertThat(gateway.counters.total(Count.POSSIBLY_DUPLICATED)).isZero();
    }

    /// With a `tcp` check, and messages that are dealt out to all Directors.
    private static SimulatedProcess start(SimulatedSetup.Transport transport, int spoolBytes, int directors) {
        return start(transport, spoolBytes, directors, SimulatedSetup.CONFIRM_TIMEOUT_MILLIS);
    }

    private static SimulatedProcess start(
            SimulatedSetup.Transport transport, int spoolBytes, int directors, int confirmTimeoutMillis) {
        return start(new SimulatedSetup(
                transport,
                spoolBytes,
                false,
                AMPLE,
                true,
                true,
                true,
                false,
                directors,
                8000,
                confirmTimeoutMillis,
                SimulatedSetup.Traits.USUAL));
    }

    private static SimulatedProcess start(SimulatedSetup setup) {
        var world = new SimulatedWorld(1, _ -> setup, null);
        var gateway = new SimulatedProcess(world, () -> {});
        pass(gateway, 1_000);
        return gateway;
    }

    private static void pass(SimulatedProcess gateway, int millis) {
        gateway.world.time.pass(millis);
    }
}
