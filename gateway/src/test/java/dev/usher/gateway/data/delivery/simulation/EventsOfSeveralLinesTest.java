package dev.usher.gateway.data.delivery.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.data.delivery.simulation.MessageAudit.Message;
import dev.usher.gateway.data.delivery.simulation.SimulatedSetup.Traits;
import dev.usher.gateway.data.delivery.simulation.SimulatedSetup.Transport;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Devices write a line with a priority and then lines without, which a Director joins within one connection.
class EventsOfSeveralLinesTest {
    private static final int DEVICES = SimulatedWorld.DEVICES;

    private final List<List<Message>> events = new ArrayList<>();

    @ParameterizedTest
    @CsvSource({
        "20, false, false, 1",
        "50, false, false, 1",
        "0, true, false, 1",
        "20, true, true, 1",
        "20, false, false, 100",
        "20, false, true, 100"
    })
    void eventsWithShortGapsArriveWhole(int gapMillis, boolean spread, boolean spool, int latencyMillis) {
        var gateway = start(spread, spool);
        gateway.world.latencyMillis = latencyMillis;
        gateway.world.handshakeMillis = 4 * latencyMillis;

        writeForMinutes(gateway, gapMillis);

        assertThat(events).allMatch(event -> isWhole(gateway, event));
    }

    @ParameterizedTest
    @CsvSource({"80, false, false", "400, true, false", "400, false, true", "4000, false, false"})
    void longGapsTearOnlyTheFirstEventOfAConnection(int gapMillis, boolean spread, boolean spool) {
        var gateway = start(spread, spool);

        writeForMinutes(gateway, gapMillis);

        assertThat(events.stream().skip(DEVICES)).allMatch(event -> isWhole(gateway, event));
    }

    @ParameterizedTest
    @CsvSource({"20, false", "20, true", "400, false", "400, true"})
    void spooledEventsArriveWhole(int gapMillis, boolean spread) {
        var gateway = start(spread, true);
        gateway.world.directors.forEach(each -> each.drained = true);
        gateway.world.time.pass(1_000);

        write(gateway, 3, gapMillis);
        write(gateway, 3, gapMillis);
        gateway.world.time.pass(500);
        assertThat(gateway.world.stored()).hasSize(6 * DEVICES);
        gateway.world.directors.forEach(each -> each.drained = false);
        gateway.world.time.pass(30_000);

        assertThat(events).allMatch(event -> isWhole(gateway, event));
    }

    /// Each new connection takes longer than messages may wait in memory.
    @ParameterizedTest
    @CsvSource({"8, 50, false", "3, 80, false", "3, 400, false", "3, 400, true", "4, 900, false"})
    void longEventsReachAFarDirectorWholeThroughTheSpool(int lines, int gapMillis, boolean spread) {
        var gateway = start(spread, true);
        gateway.world.latencyMillis = 100;
        gateway.world.handshakeMillis = 400;

        for (int i = 0; i < 60; i++) {
            write(gateway, lines, gapMillis);
            gateway.world.time.pass(i % 20 == 0 ? 70_000 : i < 20 ? 100 : i < 40 ? 100 * (i - 20) : 9_000 + 10 * i);
        }

        assertThat(events.stream().skip(gapMillis > 50 ? DEVICES : 0).filter(event -> !isWhole(gateway, event)))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"130", "400", "900"})
    void devicesWhoseEventsOverlapLeaveTheSpoolBetweenEvents(int gapMillis) {
        var gateway = start(false, true);
        var audit = gateway.world.audit;
        for (int step = 0; step < 30_000 / gapMillis; step++) {
            boolean drained = step < 9;
            gateway.world.directors.forEach(each -> each.drained = drained);
            gateway.world.time.pass(gapMillis);
            events.add(new ArrayList<>());
            for (int event = Math.max(0, step - DEVICES + 1); event <= step; event++) {
                audit.omitsPriorities = event < step;
                gateway.receive(event % DEVICES, 1);
                events.get(event).add(audit.messages().getLast());
            }
        }

        assertThat(gateway.world.stored()).isEmpty();
        gateway.world.time.pass(5_000);
        assertThat(events.stream().skip(DEVICES).filter(event -> !isWhole(gateway, event)))
                .isEmpty();
    }

    @Test
    void anEndlessEventIsStoredInTimeAndReplayedInTheEnd() {
        var gateway = start(false, true);
        write(gateway, 2, 400);
        gateway.world.time.pass(70_000);
        gateway.world.handshakeMillis = 400;

        write(gateway, 20, 400);
        gateway.world.time.pass(500);

        var stored = gateway.world.stored();
        assertThat(gateway.world.audit.messages()).allMatch(message -> message.read || stored.contains(message));
        assertThat(events).allMatch(event -> event.getFirst().read);
    }

    @Test
    void devicesWithShortGapsShareAgainAfterAMinute() {
        var gateway = start(false, false);
        write(gateway, 3, 20);

        assertSharingAfterAMinute(gateway);
    }

    @Test
    void aPauseByTheGatewayIsNoGap() {
        var gateway = start(false, false);
        gateway.world.devicesAreThrottled = true;
        write(gateway, 3, 400);
        gateway.world.devicesAreThrottled = false;

        assertSharingAfterAMinute(gateway);
    }

    @Test
    void aFullQueueIsNoGap() {
        var gateway = start(false, false, 2048);
        write(gateway, 1, 0);
        gateway.world.audit.omitsPriorities = true;
        for (int i = 0; i < 40 * DEVICES; i++) {
            gateway.receive(i % DEVICES, 25);
            gateway.world.time.pass(1);
        }

        assertSharingAfterAMinute(gateway);
    }

    @Test
    void slowDevicesShareAgainIfTheDirectorRejectsConnections() {
        var gateway = start(false, false);
        gateway.world.directors.get(1).drained = true;
        gateway.world.time.pass(1_000);
        write(gateway, 3, 400);
        gateway.world.time.pass(70_000);
        gateway.world.connectionsMax = 4;

        for (int i = 0; i < 10; i++) {
            write(gateway, 1, 0);
            gateway.world.time.pass(20_000);
        }

        assertThat(gateway.world.audit.messages()).allMatch(message -> message.read);
        assertSharingAfterAMinute(gateway);
    }

    private void assertSharingAfterAMinute(SimulatedProcess gateway) {
        gateway.world.time.pass(70_000);
        events.clear();

        write(gateway, 1, 0);
        gateway.world.time.pass(70);

        assertThat(events.stream().map(event -> event.getFirst().lastWay).distinct())
                .doesNotContainNull()
                .hasSizeLessThan(DEVICES);
    }

    @Test
    void anEndlessEventIsNotHeldBack() {
        var gateway = start(false, false);

        write(gateway, 12, 20);

        assertThat(events).allMatch(event -> event.getFirst().read);
    }

    @Test
    void anEndlessEventIsSpreadInTheEnd() {
        var gateway = start(true, false);
        write(gateway, 4_100, 0);

        gateway.world.time.pass(70);

        assertThat(events).allMatch(event -> event.getLast().lastWay != event.get(4_098).lastWay);
    }

    /// Events meet young and old connections, full windows, and Devices that have been silent for over a minute.
    private void writeForMinutes(SimulatedProcess gateway, int gapMillis) {
        for (int i = 0; i < 60; i++) {
            write(gateway, 3, gapMillis);
            gateway.world.time.pass(i % 20 == 0 ? 70_000 : i < 20 ? 100 : 9_500 + 10 * i);
            if (i % 5 == 0) {
                write(gateway, 1, 0);
            }
        }
    }

    /// One event of each Device, all at the same time.
    private void write(SimulatedProcess gateway, int lines, int gapMillis) {
        var audit = gateway.world.audit;
        int first = events.size();
        for (int line = 0; line < lines; line++) {
            gateway.world.time.pass(line == 0 ? 0 : gapMillis);
            audit.omitsPriorities = line > 0;
            for (int device = 0; device < DEVICES; device++) {
                if (line == 0) {
                    events.add(new ArrayList<>());
                }
                gateway.receive(device, 1);
                events.get(first + device).add(audit.messages().getLast());
            }
        }
    }

    private static boolean isWhole(SimulatedProcess gateway, List<Message> event) {
        var connection = gateway.world.audit.sent.stream()
                .filter(each -> each.read && each.lastWay == event.getFirst().lastWay)
                .toList();
        return Collections.indexOfSubList(connection, event) >= 0;
    }

    private static SimulatedProcess start(boolean spread, boolean spool) {
        return start(spread, spool, SimulatedSetup.AMPLE_BYTES);
    }

    private static SimulatedProcess start(boolean spread, boolean spool, int queueBytes) {
        var setup = new SimulatedSetup(
                Transport.TCP,
                spool ? SimulatedSetup.AMPLE_BYTES : 0,
                false,
                queueBytes,
                spread,
                true,
                true,
                false,
                2,
                30_000,
                60_000,
                Traits.USUAL);
        var gateway = new SimulatedProcess(new SimulatedWorld(1, _ -> setup, null), () -> {});
        gateway.world.devicesDisconnect = false;
        gateway.world.time.pass(1_000);
        return gateway;
    }
}
