package dev.usher.gateway.data.delivery.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.data.count.TrafficCounter;
import dev.usher.gateway.data.delivery.Overflow;
import dev.usher.gateway.data.delivery.queue.BacklogOwner;
import dev.usher.gateway.data.delivery.queue.MessageShape;
import dev.usher.gateway.data.delivery.queue.SyslogBacklogs;
import dev.usher.gateway.data.delivery.simulation.SimulatedCollector.Condition;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Each millisecond another Device sends a message by OTLP, on event loops that get to their tasks within 5 ms.
class ExportsOfBusyLoopsTest implements BacklogOwner {
    private static final int ROUND_MILLIS = 5;

    private final SimulatedWorld world = new SimulatedWorld(
            1, _ -> SimulatedSetup.usual(SimulatedSetup.Transport.TCP, 0, SimulatedSetup.Traits.USUAL), null);
    private final SimulatedProcess gateway = new SimulatedProcess(world, () -> {});

    @ParameterizedTest
    @ValueSource(ints = {1, 16, 64})
    void aRequestThatIsDueWaitsForNoLaterDevices(int eventLoops) {
        var loops = IntStream.range(0, eventLoops).mapToObj(_ -> busyLoop()).toList();
        world.time.pass(1_000);
        // Only a Device that was accepted once shares requests.
        connectAndSend(loops.getFirst());
        world.time.pass(1_000);

        world.directors.getFirst().become(Condition.PAUSED);
        for (int millis = 0; millis < 2_000; millis++) {
            if (millis == 600) {
                world.directors.getFirst().become(Condition.RUNNING);
            }
            var loop = loops.get(world.random.nextInt(eventLoops));
            loop.execute(() -> connectAndSend(loop));
            world.time.pass(1);
        }

        assertThat(world.audit.messages().stream().takeWhile(each -> each.read).count())
                .isGreaterThan(1_500);
    }

    private Executor busyLoop() {
        var roundMillis = new AtomicLong();
        return task -> {
            if (roundMillis.get() < world.time.millis()) {
                roundMillis.set(world.time.millis() + world.random.nextInt(ROUND_MILLIS));
            }
            world.time.after(roundMillis.get() - world.time.millis(), task);
        };
    }

    private void connectAndSend(Executor loop) {
        var settings = Objects.requireNonNull(
                world.setup.listener(world.transport, true).protocol().syslog());
        var directors = gateway.routes.new Selector();
        directors.reroute(false);
        var backlogs = new SyslogBacklogs(
                settings,
                new SimulatedUpstream(gateway, settings, directors, loop),
                new TrafficCounter(gateway.counters, directors),
                () -> Overflow.WAIT,
                this);
        backlogs.update();
        backlogs.chooseReceivers();
        var bytes = world.audit.receive(0).bytes();
        world.audit.allowOvertaking(_ -> true, GuaranteeException.TWO_PATHS);
        var queue = backlogs.nextQueue(MessageShape.USUAL);
        queue.append(1, bytes.length + 1, 0, false).writeBytes(bytes).writeByte('\n');
        backlogs.advance();
    }

    @Override
    public IpAddress source() {
        return SimulatedWorld.addressOf(0);
    }
}
