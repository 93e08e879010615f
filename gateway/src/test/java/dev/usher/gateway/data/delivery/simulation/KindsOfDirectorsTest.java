package dev.usher.gateway.data.delivery.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.data.delivery.simulation.SimulatedCollector.Condition;
import dev.usher.gateway.data.delivery.simulation.SimulatedSetup.Closing;
import dev.usher.gateway.data.delivery.simulation.SimulatedSetup.Traits;
import dev.usher.gateway.data.delivery.simulation.SimulatedSetup.Transport;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/// Minutes of steady traffic at the default times, to one Director of each kind.
class KindsOfDirectorsTest {

    @ParameterizedTest
    @EnumSource
    void aHealthyDirectorGetsEachMessageOnce(Closing closing) {
        for (int gapMillis : new int[] {2_000, 7_000, 20_000, 70_000}) {
            var gateway = start(Transport.TCP, SimulatedSetup.AMPLE_BYTES, new Traits(closing, 0, true));

            for (int i = 0; i < 20; i++) {
                gateway.receive(0, 1);
                // The wait for further lines takes 60 ms.
                gateway.world.time.pass(70);
                assertThat(gateway.world.audit.messages().getLast().read)
                        .as("message %d, every %d ms", i, gapMillis)
                        .isTrue();
                gateway.world.time.pass(gapMillis);
            }
            gateway.world.time.pass(35_000);

            assertThat(gateway.counters.balance().confirmed()).isEqualTo(20);
        }
    }

    @ParameterizedTest
    @CsvSource({"TCP, 0", "TCP, 1048576", "UDP_TO_TCP, 0", "UDP_TO_TCP, 1048576"})
    void aStrictParserCostsOnlyTheLinesThatItRejects(Transport transport, int spoolBytes) {
        var gateway = start(transport, spoolBytes, new Traits(Closing.AT_A_LINE_WITHOUT_PRIORITY, 7, true));
        var audit = gateway.world.audit;

        for (int i = 0; i < 300; i++) {
            gateway.receive(i < 100 ? i % 2 : 0, 1);
            audit.allowOvertaking(each -> each.device > 0, GuaranteeException.SUSPECT_MESSAGES);
            gateway.world.time.pass(700);
        }

        assertThat(audit.messages()).anyMatch(each -> !each.hasPriority);
        assertThat(audit.messages())
                .filteredOn(each -> each.device == 0)
                .allMatch(each -> each.read && each.sends == 1);
        gateway.world.time.pass(60_000);
        assertThat(audit.messages())
                .filteredOn(each -> each.hasPriority && !each.read)
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"TCP, true", "TCP, false", "UDP_TO_TCP, true"})
    void whatAHungDirectorHasReachesTheSpoolWithin15Seconds(Transport transport, boolean shares) {
        var gateway = start(transport, SimulatedSetup.AMPLE_BYTES, new Traits(Closing.IN_ORDER, 0, shares));
        gateway.receive(0, 1);
        gateway.world.time.pass(35_000);
        gateway.world.directors.getFirst().become(Condition.PAUSED);

        gateway.receive(0, 1);
        gateway.world.time.pass(15_000);

        assertThat(gateway.world.stored())
                .containsExactly(gateway.world.audit.messages().getLast());
    }

    @ParameterizedTest
    @CsvSource({"TCP, 10", "TCP, 40", "UDP_TO_TCP, 40", "TCP, 60"})
    void steadyTrafficToADistantDirectorLeavesTheSpool(Transport transport, int latencyMillis) {
        var gateway = start(transport, SimulatedSetup.AMPLE_BYTES, Traits.USUAL);
        gateway.world.devicesDisconnect = false;
        gateway.world.latencyMillis = latencyMillis;
        // With TLS.
        gateway.world.handshakeMillis = 4 * latencyMillis;
        gateway.world.directors.getFirst().drained = true;
        send(gateway, 2);
        assertThat(gateway.world.stored()).isNotEmpty();

        gateway.world.directors.getFirst().drained = false;
        send(gateway, 30);

        assertThat(gateway.world.stored()).isEmpty();
    }

    @Test
    void anUnsteadyWallClockDoesNotReorderAReplay() {
        var gateway = start(Transport.TCP, SimulatedSetup.AMPLE_BYTES, Traits.USUAL);
        var world = gateway.world;
        world.devicesDisconnect = false;
        gateway.receive(0, 12);
        world.time.pass(100);
        var error = new AtomicLong();
        world.time.wallClockError = () -> error.addAndGet(-20);
        world.directors.getFirst().become(Condition.DEAD);
        world.time.pass(2_000);

        world.directors.getFirst().become(Condition.RUNNING);
        world.time.pass(20_000);

        assertThat(world.audit.messages())
                .allMatch(each -> each.sends == 2)
                .extracting(each -> each.lastResend)
                .isSorted();
    }

    @Test
    void withoutASpoolOnlyDatagramsThatHaveWaitedTheirTimeAreDropped() {
        var gateway = start(Transport.UDP_TO_TCP, 0, Traits.USUAL);
        gateway.world.directors.getFirst().drained = true;

        send(gateway, 7);

        assertThat(gateway.counters.balance().waiting())
                .as("3 s, and the rest of the oldest batch")
                .isBetween(60L, 85L);
    }

    private static void send(SimulatedProcess gateway, int seconds) {
        for (int i = 0; i < 20 * seconds; i++) {
            gateway.receive(0, 1);
            gateway.world.time.pass(50);
        }
    }

    @Test
    void shortMemoryConfirmsTheOldestMessagesFirst() {
        var gateway = start(Transport.TCP, 0, new Traits(Closing.IN_ORDER, 0, false));
        gateway.world.devicesDisconnect = false;
        gateway.receive(0, 1);
        gateway.world.time.pass(35_000);
        gateway.receive(0, 1);
        gateway.world.time.pass(2_000);
        gateway.receive(1, 1);
        assertThat(gateway.counters.balance().waiting()).isEqualTo(2);

        gateway.memoryFill = 0.97;
        gateway.world.time.pass(1_000);
        assertThat(gateway.counters.balance().waiting()).isOne();

        gateway.memoryFill = 1;
        gateway.world.time.pass(1_000);
        assertThat(gateway.counters.balance().waiting()).isZero();
    }

    private static SimulatedProcess start(Transport transport, int spoolBytes, Traits traits) {
        var gateway = new SimulatedProcess(
                new SimulatedWorld(1, _ -> SimulatedSetup.usual(transport, spoolBytes, traits), null), () -> {});
        gateway.world.time.pass(1_000);
        return gateway;
    }
}
