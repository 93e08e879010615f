package dev.usher.gateway.data.delivery.simulation;

import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.data.delivery.otlp.LogExporter;
import dev.usher.gateway.data.delivery.spool.SimulatedDisk;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// What outlasts the gateway's processes in one schedule: the disk, the Directors and the configuration.
final class SimulatedWorld {
    static final int DEVICES = 3;

    final RandomGenerator random;
    final SimulatedSetup setup;
    final SimulatedTime time = new SimulatedTime();
    final MessageAudit audit;
    final Excuses excuses;
    final ExportAudit exportAudit;
    final SimulatedStore store = new SimulatedStore(this);
    final SimulatedDisk disk;

    /// Those of the main cluster, and last the one of the standby cluster.
    final List<SimulatedCollector> directors = new ArrayList<>();

    SimulatedSetup.Transport transport;

    /// Whether a new listener that would use TCP uses OTLP.
    boolean exports;
    /// How long a TCP segment travels.
    int latencyMillis = 1;

    /// How long a task, such as the result of a read of the spool, waits for the event loop.
    Duration taskDelay = Duration.ofNanos(1000);

    /// For each event loop of a new process, how long its tasks wait.
    List<Duration> loopDelays = List.of(Duration.ZERO);

    Memory memory = Memory.PLENTIFUL;
    int handshakeMillis = 1;
    int statusOfInvalid = 400;

    /// A replay by OTLP has a window of eight such rounds.
    int exportRoundBytes = SimulatedSetup.WINDOW_BYTES;

    boolean devicesDisconnect = true;
    boolean devicesAreThrottled;

    /// A Director resets further connections at once, as syslog-ng does.
    int connectionsMax = Integer.MAX_VALUE;

    boolean socketsBlock = true;
    boolean sourcesMix = true;
    Function<SimulatedProcess, LogExporter> exporters = SimulatedExporter::new;
    Routing routing = Routing.ALL_TO_MAIN;

    private final @Nullable Consumer<String> trace;

    /// What the gateway's other listeners leave of its memory.
    enum Memory {
        PLENTIFUL,
        SHORT,
        EXHAUSTED
    }

    enum Routing {
        ALL_TO_MAIN,
        ALL_TO_STANDBY,
        FIRST_DEVICE_TO_STANDBY
    }

    SimulatedWorld(long seed, Function<RandomGenerator, SimulatedSetup> setups, @Nullable Consumer<String> trace) {
        this.trace = trace;
        this.random = new SplittableRandom(seed);
        this.setup = setups.apply(random);
        this.transport = setup.transport();
        this.audit = new MessageAudit(setup, time, this::note);
        this.excuses = new Excuses(this);
        this.exportAudit = new ExportAudit(this);
        this.disk = new SimulatedDisk(random, time);
        // In some schedules, refused Devices have to share a queue.
        disk.deviceQueuesMax = seed % 7 == 0 ? 1 : disk.deviceQueuesMax;
        for (int i = 0; i <= setup.directors(); i++) {
            directors.add(new SimulatedCollector(i, this));
        }
        note("setup", setup);
    }

    void note(String what, Object subject) {
        if (trace != null) {
            trace.accept(time.millis() + " " + what + " " + subject);
        }
    }

    static IpAddress addressOf(int device) {
        return IpAddress.v4(0x0a00_0001 + device);
    }

    /// The messages that a new process would find on the disk. Also tells the audits which are aside, or there twice.
    Set<MessageAudit.Message> stored() {
        var found = new LinkedHashMap<MessageAudit.Message, Integer>();
        if (setup.hasSpool()) {
            disk.forEachStoredByQueue((queue, batch) -> batch.forEachMessage((start, length) -> {
                var message = audit.parse(batch.payload(), start, length);
                MessageAudit.require(
                        batch.origin().source().equals(addressOf(message.device)),
                        "spooled with another source",
                        message);
                audit.onFoundOnDisk(message, found.merge(message, 1, Integer::sum));
                if (queue.contains("+aside") && !message.wasAside) {
                    message.wasAside = true;
                    exportAudit.onSetAside(message);
                }
            }));
        }
        return found.keySet();
    }

    /// New messages of these Devices take another path than those in the gateway's memory, but follow those on disk.
    void onNewPath(IntPredicate devices) {
        var stored = stored();
        audit.allowOvertaking(
                each -> devices.test(each.device) && (each.sends > 0 || !stored.contains(each)),
                GuaranteeException.TWO_PATHS);
    }
}
