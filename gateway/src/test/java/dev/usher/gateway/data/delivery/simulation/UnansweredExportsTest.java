package dev.usher.gateway.data.delivery.simulation;

import static dev.usher.gateway.data.delivery.simulation.SimulatedSetup.Transport.TCP;
import static dev.usher.gateway.data.delivery.simulation.SimulatedSetup.Transport.UDP_TO_TCP;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.core.verdict.ListenerLastMinute;
import dev.usher.gateway.core.verdict.Trouble;
import dev.usher.gateway.data.delivery.simulation.SimulatedSetup.Transport;
import java.util.ArrayList;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Whom the status names when OTLP exports of syslog get no answer: the Director, or one Device.
@Tag("soak")
@Tag("simulations")
class UnansweredExportsTest {

    @Test
    void aDirectorThatDoesNotAnswerIsNamed() {
        var run = new ScriptedExports(TCP, ScriptedExports.LARGE_SPOOL, 1);
        run.status = _ -> -1;

        run.send(0, 1);
        run.pass(4);

        var obstacles = new ArrayList<ListenerLastMinute.Obstacle>();
        run.gateway.routes.tallies.of(run.gateway.counters).forEachPair((_, pair) -> obstacles.add(pair.obstacle));
        assertThat(obstacles).singleElement().isNotNull();
    }

    /// @param spools 1 for a listener with a spool, and else 0
    @ParameterizedTest
    @CsvSource({"TCP, 1, 2", "UDP_TO_TCP, 1, 2", "UDP_TO_TCP, 1, 1", "TCP, 0, 1", "UDP_TO_TCP, 0, 1"})
    void aDeviceThatGetsNoAnswerIsNamedInPlaceOfItsDirector(Transport transport, int spools, int directors) {
        var run = new ScriptedExports(transport, spools * ScriptedExports.LARGE_SPOOL, directors);
        run.sendFor(2, 11, 1);
        run.status = messages -> messages.stream().anyMatch(each -> each.device == 0) ? -1 : 200;
        run.sendFor(spools == 0 ? 200 : 30, 11, 1);
        run.troubles();

        var obstacles = new ArrayList<ListenerLastMinute.Obstacle>();
        var troubles = new ArrayList<Trouble.Occurrences>();
        for (int step = 0; step < 15; step++) {
            run.sendFor(10, 11, 1);
            run.gateway.routes.tallies.of(run.gateway.counters).forEachPair((_, pair) -> obstacles.add(pair.obstacle));
            troubles.addAll(run.troubles().values());
        }

        var device = SimulatedWorld.addressOf(0);
        assertThat(obstacles).hasSize(15).allMatch(each -> each != null && device.equals(each.device()));
        assertThat(troubles).hasSizeGreaterThanOrEqualTo(spools).allMatch(each -> device.equals(each.sender()));
    }

    /// The others can be silent because the Device holds up their replay.
    @Test
    void aDeviceThatGetsNoAnswerStaysNamedWhileNothingElseIsSent() {
        var run = new ScriptedExports(UDP_TO_TCP, ScriptedExports.LARGE_SPOOL, 1);
        run.status = messages -> messages.stream().anyMatch(each -> each.device == 0) ? -1 : 200;
        run.sendFor(50, 3, 1);

        run.sendFor(90, 1, 1);

        var obstacles = new ArrayList<ListenerLastMinute.Obstacle>();
        run.gateway.routes.tallies.of(run.gateway.counters).forEachPair((_, pair) -> obstacles.add(pair.obstacle));
        assertThat(obstacles).extracting(ListenerLastMinute.Obstacle::device).containsOnly(SimulatedWorld.addressOf(0));
    }

    @Test
    void aDirectorThatAcceptsLaterRequestsIsNotNamed() {
        var run = new ScriptedExports(TCP, ScriptedExports.LARGE_SPOOL, 1);
        run.refuseBadWith(-1);
        run.bad.addAll(run.send(0, 1));

        for (int second = 0; second < 6; second++) {
            run.pass(1);
            run.send(1, 1);
        }
        run.pass(1);

        run.assertValidArrived();
        var obstacles = new ArrayList<ListenerLastMinute.Obstacle>();
        run.gateway.routes.tallies.of(run.gateway.counters).forEachPair((_, pair) -> obstacles.add(pair.obstacle));
        assertThat(obstacles).filteredOn(Objects::nonNull).isEmpty();
    }
}
