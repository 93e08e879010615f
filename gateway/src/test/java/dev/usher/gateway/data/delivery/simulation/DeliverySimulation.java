package dev.usher.gateway.data.delivery.simulation;

import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.data.count.Count;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// One schedule: Devices send for some seconds while faults begin and end in any order. Then all heals, and the gateway
/// has to drain. The promises are checked after every event.
public final class DeliverySimulation {
    private static final int FAULTY_MILLIS = 10_000;
    private static final int DRAIN_MILLIS_MAX = 90_000;
    private static final int LONG_FAULT_PERCENT = 3;
    private static final int LONG_REFUSAL_PERCENT = 25;

    /// What is aside is tried again at growing intervals.
    private static final int ASIDE_MILLIS_MAX = 3_600_000;

    /// By then a process has found what an earlier one left on the disk.
    private static final int ADOPTION_MILLIS = 1100;

    /// What was on the disk so long before a power failure has been synced.
    private static final int SYNC_MILLIS = 2000;

    private final SimulatedWorld world;
    private final SimulatedTime time;
    private final RandomGenerator random;
    private final MessageAudit audit;
    private final ExportFaults exportFaults;
    private final List<SimulatedProcess> running = new ArrayList<>();

    /// The counts of the processes that have ended.
    private long earlierReceived;

    private long earlierLost;
    private long earlierDuplicated;
    private long unadopted;
    private long adoptedMillis;
    private long held;
    private boolean syncsWereMissed;
    private boolean diskHasFailed;
    private boolean onlyRefusals;
    private boolean holdsOnlyInvalid;
    private int drainMillisMax = DRAIN_MILLIS_MAX;
    private long countedLost;
    private int faultyMillis = FAULTY_MILLIS;

    /// How long the fault lasts that is beginning, if it is a long one; else 0.
    private int longFaultMillis;

    private enum Fault {
        DIRECTOR,
        ALL_DIRECTORS,
        HANG_AND_DEATH,
        HALF_CLOSE,
        DRAIN,
        NEW_ROUTES,
        NEW_LISTENER,
        FAILED_WRITES,
        FAILED_SYNCS,
        KILL,
        POWER_FAILURE,
        RESTART,
        TAKEOVER,
        SHORT_MEMORY,
        WRONG_ANSWERS
    }

    private DeliverySimulation(SimulatedWorld world) {
        this.world = world;
        this.time = world.time;
        this.random = world.random;
        this.audit = world.audit;
        this.exportFaults = new ExportFaults(world);
    }

    /// Returns the names of the exceptions that the schedule has needed.
    ///
    /// @param trace gets a line for each event; null for none
    /// @throws AssertionError if a promise is broken
    public static List<String> run(long seed, @Nullable Consumer<String> trace) {
        var simulation = new DeliverySimulation(new SimulatedWorld(seed, SimulatedSetup::random, trace));
        simulation.plan();
        simulation.drain();
        return simulation.audit.needed.stream().map(each -> each.row).toList();
    }

    private void plan() {

        world.exports = mayExport() && random.nextInt(3) == 0;
        if (world.exports && world.transport != SimulatedSetup.Transport.UDP) {
            exportFaults.plan();
            onlyRefusals = random.nextInt(3) == 0;
        }
        time.after(1000, this::checkExports);
        if (random.nextInt(3) == 0) {
            world.loopDelays = List.of(Duration.ofMillis(random.nextInt(2)), Duration.ofMillis(random.nextInt(6)));
            world.note("event loops", world.loopDelays);
        }
        start();
        if (random.nextInt(100) < (onlyRefusals ? LONG_REFUSAL_PERCENT : LONG_FAULT_PERCENT)) {
            planLongFault();
        }
        for (int i = 5 + random.nextInt(20); i > 0; i--) {
            time.after(random.nextInt(FAULTY_MILLIS), this::send);
        }
        int at = 0;
        for (int i = random.nextInt(onlyRefusals ? 4 : 9); i > 0; i--) {
            // Faults that follow each other closely find the most.
            at = i % 3 == 0 || random.nextBoolean()
                    ? random.nextInt(FAULTY_MILLIS - SYNC_MILLIS)
                    : Math.min(at + duration(), FAULTY_MILLIS - SYNC_MILLIS);
            var fault = onlyRefusals || world.exports && random.nextInt(3) == 0
                    ? Fault.WRONG_ANSWERS
                    : random.nextInt(4) == 0 ? Fault.DIRECTOR : any(Fault.values());

            time.after(Math.max(0, at - duration()), this::send);
            time.after(at, () -> begin(fault));
        }
    }

    private void planLongFault() {
        int millis = random.nextInt(30_000, 120_000);
        var fault = onlyRefusals || world.exports && random.nextBoolean()
                ? Fault.WRONG_ANSWERS
                : any(Fault.DIRECTOR, Fault.ALL_DIRECTORS, Fault.DRAIN, Fault.FAILED_WRITES, Fault.SHORT_MEMORY);
        faultyMillis += millis;
        time.after(random.nextInt(FAULTY_MILLIS), () -> {
            longFaultMillis = millis;
            begin(fault);
            longFaultMillis = 0;
        });
        for (int i = 0; i < 20; i++) {
            time.after(random.nextInt(faultyMillis), this::send);
        }
    }

    private void drain() {
        while (time.millis() <= faultyMillis + ADOPTION_MILLIS || held > 0 && !holdsOnlyInvalid || running.size() > 1) {
            step();
        }
        running.getLast().stop();
        while (!running.isEmpty()) {
            step();
        }
        audit.check(earlierReceived, unadopted, earlierLost, earlierDuplicated);
        audit.onEnd(earlierLost, world.stored());
    }

    private void step() {
        time.step();
        long received = earlierReceived;
        long lost = earlierLost;
        long duplicated = earlierDuplicated;
        // With `resend: off` the ledger shows nothing of a message between its write and its verdict.
        long inDoubt = world.setup.resend() ? 0 : Integer.MAX_VALUE;
        held = running.isEmpty() || time.millis() <= adoptedMillis ? unadopted : 0;
        for (var process : running) {
            var ledger = process.counters.balance();
            boolean balances = ledger.confirmed() >= 0
                    && ledger.waiting() >= 0
                    && ledger.spooled() >= 0
                    && ledger.received() == ledger.confirmed() + ledger.waiting() + ledger.spooled() + ledger.dropped();
            MessageAudit.require(balances, "the ledger does not balance", ledger);
            received += ledger.received() - ledger.adopted();
            held += ledger.waiting() + ledger.spooled();
            inDoubt += process.messagesInDoubt();
            lost += lostBy(process);
            duplicated += process.counters.total(Count.POSSIBLY_DUPLICATED);
            process.checkMemory();
            if (world.exportAudit.hadRefusals() && (diskHasFailed || process.isSpoolNearlyFull())) {
                world.exportAudit.onSpoolShort();
            }
        }
        if (lost > countedLost) {
            countedLost = lost;
            world.excuses.onLossCounted();
        }
        audit.check(received, held + inDoubt, lost, duplicated);
        MessageAudit.require(time.millis() < faultyMillis + drainMillisMax, "does not drain", held);
    }

    private void checkExports() {
        time.after(1000, this::checkExports);
        if (!world.exportAudit.hadRefusals()) {
            return;
        }
        var stored = world.stored();
        if (stored.stream().anyMatch(each -> each.wasAside && (!each.invalid || !world.exports))) {
            drainMillisMax = ASIDE_MILLIS_MAX;
        }
        if (world.exports
                && world.transport != SimulatedSetup.Transport.UDP
                && world.setup.spoolBytes() == SimulatedSetup.AMPLE_BYTES) {
            world.exportAudit.checkDelays();
        }
        holdsOnlyInvalid = time.millis() > faultyMillis && world.exportAudit.holdsOnlyInvalid(held, stored);
    }

    private static long lostBy(SimulatedProcess process) {
        return process.counters.total(Count.DROPPED) + process.counters.total(Count.POSSIBLY_LOST);
    }

    private void send() {
        if (listens()) {
            int first = audit.received();
            running.getLast()
                    .receive(
                            random.nextInt(SimulatedWorld.DEVICES),
                            1 + random.nextInt(random.nextInt(6) == 0 ? any(10, 10, 25, 25, 25, 140) : 2));
            int received = audit.received();
            audit.messages().subList(first, received).forEach(exportFaults::onReceived);
            time.after(500, () -> checkNothingWaitsOnlyInMemory(received));
        }
    }

    private void checkNothingWaitsOnlyInMemory(int received) {
        if (world.setup.spoolBytes() == SimulatedSetup.AMPLE_BYTES && !diskHasFailed) {
            var unsent = audit.neverSent(received);

            MessageAudit.require(
                    unsent.isEmpty() || world.stored().containsAll(unsent), "waits only in memory", unsent);
        }
    }

    private void begin(Fault fault) {
        world.note("FAULT", fault);
        var director = world.directors.get(random.nextInt(random.nextBoolean() ? 1 : world.directors.size()));

        if (fault != Fault.WRONG_ANSWERS) {
            world.exportAudit.hadOtherFaults = true;
            world.exportAudit.onFault(longFaultMillis);
        }
        switch (fault) {
            case DIRECTOR -> fail(List.of(director), any(SimulatedCollector.Condition.values()));
            case ALL_DIRECTORS -> fail(world.directors, any(SimulatedCollector.Condition.values()));
            case HANG_AND_DEATH -> hangAndDie(director);
            case HALF_CLOSE -> halfClose(director);
            case WRONG_ANSWERS -> exportFaults.begin(director, faultMillis());
            case SHORT_MEMORY -> shortenMemory();
            case DRAIN -> drainDirector(director);
            case NEW_ROUTES -> changeRoutes();
            case NEW_LISTENER -> replaceListener();
            case FAILED_WRITES -> failDisk(world.disk::failWrites);
            case FAILED_SYNCS -> failDisk(world.disk::failSyncs);
            case KILL -> {
                syncsWereMissed = true;
                kill();
            }
            case POWER_FAILURE -> planPowerFailure();
            case RESTART -> {
                stop();
                later(this::start);
            }
            case TAKEOVER -> {
                stop();
                start();
            }
        }
        time.after(faultMillis(), this::send);
    }

    private void fail(List<SimulatedCollector> directors, SimulatedCollector.Condition condition) {
        for (var director : directors) {
            director.retryMillis = director.retryMillis > 0 ? director.retryMillis : any(1, 300, 3000);
            director.become(condition);
            later(() -> {
                director.become(SimulatedCollector.Condition.RUNNING);
                later(this::send);
            });
        }
    }

    private boolean mayExport() {
        return world.setup.resend();
    }

    private void shortenMemory() {
        world.memory = any(SimulatedWorld.Memory.SHORT, SimulatedWorld.Memory.EXHAUSTED);
        later(() -> {
            world.note("heals", "memory");
            world.memory = SimulatedWorld.Memory.PLENTIFUL;
        });
    }

    private void hangAndDie(SimulatedCollector director) {
        director.become(any(SimulatedCollector.Condition.PAUSED, SimulatedCollector.Condition.SLOW));

        later(() -> fail(
                List.of(director),
                any(SimulatedCollector.Condition.DEAD, SimulatedCollector.Condition.PROXY_WITHOUT_COLLECTOR)));
    }

    private void halfClose(SimulatedCollector director) {
        if (random.nextBoolean()) {
            director.become(SimulatedCollector.Condition.PAUSED);
            send();
            time.after(random.nextInt(SYNC_MILLIS), () -> fail(List.of(director), SimulatedCollector.Condition.DEAD));
        }
        boolean all = random.nextInt(3) == 0;
        director.streams.stream()
                .filter(each -> all || each.hasMessages())
                .forEach(SimulatedStream::halfCloseAtDirector);
    }

    private void drainDirector(SimulatedCollector director) {
        world.note("drains", director);
        director.drained = true;
        running.forEach(SimulatedProcess::reroute);
        later(() -> {
            if (director.drained) {
                world.excuses.onFaultOf(director);
                running.forEach(each -> each.cut(director, RejectionCause.DIRECTOR_DRAINED));
            }
        });
        later(() -> {
            world.note("undrains", director);
            director.drained = false;
        });
    }

    private void changeRoutes() {
        var next = any(SimulatedWorld.Routing.values());
        if (List.of(world.routing, next).contains(SimulatedWorld.Routing.FIRST_DEVICE_TO_STANDBY)) {
            audit.allowOvertaking(each -> each.device == 0, GuaranteeException.NEW_ROUTE);
        }
        world.note("routes", next);
        world.routing = next;
        world.excuses.onRewind();
        running.forEach(SimulatedProcess::reroute);
    }

    private void replaceListener() {
        if (world.transport != SimulatedSetup.Transport.TCP) {
            world.transport = any(SimulatedSetup.Transport.UDP, SimulatedSetup.Transport.UDP_TO_TCP);
        }
        world.exports = mayExport() && random.nextInt(3) == 0;
        world.note("listens for", world.transport);
        if (listens()) {
            running.getLast().replaceListener();
            world.onNewPath(_ -> true);
        }
    }

    private void failDisk(Consumer<Boolean> fails) {
        syncsWereMissed = true;
        diskHasFailed = true;
        fails.accept(true);
        long millis = faultMillis();
        world.excuses.onDiskFails(millis);
        world.exportAudit.onFault(millis);
        time.after(millis, () -> {
            world.note("heals", "disk");
            fails.accept(false);
        });
    }

    private void kill() {
        List.copyOf(running).forEach(SimulatedProcess::kill);
        var stored = world.stored();
        audit.allowLoss(each -> !stored.contains(each), GuaranteeException.KILLED);
        later(this::start);
    }

    private void planPowerFailure() {
        var synced = world.stored();
        synced.removeIf(each -> each.sends > 0);
        time.after(SYNC_MILLIS, () -> {
            kill();
            world.note("fails", "power");
            world.disk.powerFailure();
            var stored = world.stored();
            unadopted = stored.size();
            audit.allowLoss(
                    each -> !stored.contains(each) && (syncsWereMissed || !synced.contains(each)),
                    GuaranteeException.POWER_FAILURE);
            audit.allowOvertaking(each -> each.sends > 0 && !world.setup.resend(), GuaranteeException.POWER_FAILURE);
            world.excuses.onPowerFailure(syncsWereMissed ? 0 : time.millis() - SYNC_MILLIS, stored);
        });
    }

    private boolean listens() {
        return !running.isEmpty() && running.getLast().listens();
    }

    private void stop() {

        if (listens()) {
            running.getLast().stop();
        }
    }

    private void start() {
        if (!listens()) {
            world.note("starts beside", running.size());
            if (!running.isEmpty()) {
                world.onNewPath(_ -> true);
            }
            if (diskHasFailed) {
                // It first has to rewrite what an earlier process could not sync.
                world.excuses.onDiskFails(0);
            }
            running.add(new SimulatedProcess(world, this::onProcessEnded));
            adoptedMillis = time.millis() + ADOPTION_MILLIS;
        }
    }

    private void onProcessEnded() {
        var ended =
                running.stream().filter(each -> !each.timers.running).findAny().orElseThrow();
        running.remove(ended);
        earlierReceived += ended.counters.total(Count.RECEIVED);
        earlierLost += lostBy(ended);
        earlierDuplicated += ended.counters.total(Count.POSSIBLY_DUPLICATED);
        unadopted = world.stored().size();
        adoptedMillis = time.millis() + ADOPTION_MILLIS;
    }

    private void later(Runnable task) {
        long millis = faultMillis();
        world.exportAudit.onFault(millis);
        time.after(millis, task);
    }

    /// No fault outlasts the faulty time.
    private long faultMillis() {
        return Math.min(longFaultMillis > 0 ? longFaultMillis : duration(), Math.max(0, faultyMillis - time.millis()));
    }

    private int duration() {
        return random.nextInt(any(5, 150, 1000, 3000, 8000));
    }

    @SafeVarargs
    private <T> T any(T... values) {
        return values[random.nextInt(values.length)];
    }
}
