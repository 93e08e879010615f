package dev.usher.gateway.data.delivery.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.data.count.Count;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Messages that a Director of OTLP rejects, among those that it accepts.
class ExportSearchTest {
    @ParameterizedTest
    @CsvSource({
        "TCP, 0, 400",
        "TCP, 1048576, 400",
        "UDP_TO_TCP, 0, 400",
        "UDP_TO_TCP, 1048576, 413",
        "TCP, 0, 500",
        "UDP_TO_TCP, 1048576, 500"
    })
    void onlyTheMessagesAtFaultAreGivenUp(SimulatedSetup.Transport transport, int spoolBytes, int status) {
        for (int seed = 0; seed < 20; seed++) {
            var gateway = start(seed, transport, spoolBytes);
            var world = gateway.world;
            world.statusOfInvalid = status;
            // Behind many bad messages, a later one has to show that the Director accepts any.
            boolean manyInARow = seed % 2 == 0;
            if (status == 500) {
                world.audit.allowResends();
            }

            for (int i = 0; i < 60; i++) {
                int first = world.audit.received();
                gateway.receive(i % SimulatedWorld.DEVICES, 1 + world.random.nextInt(20));
                int percent = i >= 15 ? 0 : i == 4 && manyInARow ? 100 : 3;
                world.audit.messages().stream()
                        .skip(first)
                        .forEach(each -> each.invalid = world.random.nextInt(100) < percent);
                world.audit.allowOvertaking(
                        each -> each.invalid || status == 500 || manyInARow, GuaranteeException.SUSPECT_MESSAGES);
                world.time.pass(i < 15 ? world.random.nextInt(300) : 2000);
            }

            assertThat(world.audit.messages())
                    .as("seed %d", seed)
                    .filteredOn(each -> each.read == each.invalid)
                    .isEmpty();
            var ledger = gateway.counters.balance();
            assertThat(ledger.dropped())
                    .as("seed %d", seed)
                    .isEqualTo(world.audit.messages().stream()
                            .filter(each -> each.invalid)
                            .count());
            assertThat(ledger.possiblyLost()).isEqualTo(gateway.counters.total(Count.POSSIBLY_LOST));
            assertThat(ledger.waiting() + ledger.spooled()).isZero();
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {308, 400, 401, 403, 404, 415, 429, 503})
    void aDirectorThatTakesNothingCostsNeitherALossNorADuplicate(int status) {
        var gateway = start(1, SimulatedSetup.Transport.TCP, SimulatedSetup.AMPLE_BYTES);
        var world = gateway.world;

        for (int i = 0; i < 100; i++) {
            world.directors.getFirst().status = i < 10 || i > 70 ? 200 : status;
            gateway.receive(i % SimulatedWorld.DEVICES, 5);

            world.time.pass(1000);
        }

        assertThat(world.audit.messages()).allMatch(each -> each.read && each.sends == 1);
        assertThat(Count.OF_MESSAGES).map(gateway.counters::total).containsExactly(500L, 500L, 0L, 0L, 0L, 0L);
    }

    @Test
    void aDirectorThatDoesNotAnswerIsNamed() {
        var gateway = start(1, SimulatedSetup.Transport.TCP, SimulatedSetup.AMPLE_BYTES);
        gateway.world.directors.getFirst().become(SimulatedCollector.Condition.PAUSED);

        gateway.receive(0, 1);
        gateway.world.time.pass(4_000);

        assertThat(gateway.routes.tallies.of(gateway.counters).obstacle).isNotNull();
    }

    @Test
    void aMessageWaitsATenthOfASecondForItsBatch() {
        var gateway = start(1, SimulatedSetup.Transport.TCP, 0);

        gateway.receive(0, 1);
        gateway.world.time.pass(90);
        gateway.receive(1, 1);
        assertThat(gateway.world.audit.messages()).noneMatch(each -> each.read);

        gateway.world.time.pass(15);
        assertThat(gateway.world.audit.messages()).allMatch(each -> each.read);
    }

    private static SimulatedProcess start(int seed, SimulatedSetup.Transport transport, int spoolBytes) {
        var world = new SimulatedWorld(
                seed, _ -> SimulatedSetup.usual(transport, spoolBytes, SimulatedSetup.Traits.USUAL), null);
        world.exports = true;
        world.devicesDisconnect = false;
        var gateway = new SimulatedProcess(world, () -> {});
        world.time.pass(1_000);
        return gateway;
    }
}
