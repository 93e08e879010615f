package dev.usher.membership.statemachine;

import dev.usher.membership.protocol.proto.Ack;
import dev.usher.membership.protocol.proto.Configure;
import dev.usher.membership.protocol.proto.Directive;
import dev.usher.membership.protocol.proto.DirectorState;
import dev.usher.membership.protocol.proto.Drain;
import dev.usher.membership.protocol.proto.Enable;
import dev.usher.membership.protocol.proto.Outcome;
import dev.usher.membership.protocol.proto.Release;
import dev.usher.membership.protocol.proto.Undrain;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Runs one random schedule of sidecars, gateways, a clock and a network that loses, delays, repeats and
/// splits. *Confined to one thread; the same seed gives the same schedule.*
final class Simulation {

    static final String ESTATE = "estate-a";
    private static final int EVENTS = 40;

    private final RandomFaults faults;
    private final PriorityQueue<ScheduledTask> queue = new PriorityQueue<>(
            Comparator.comparingLong(ScheduledTask::dueNanos).thenComparingLong(ScheduledTask::number));
    private final List<SimulatedSidecar> sidecars = new ArrayList<>();
    private final List<SimulatedGateway> gateways;
    private final int directors;
    private long elapsedNanos;
    private long number;
    private @Nullable Ack lastAnswer;

    private record ScheduledTask(long dueNanos, long number, Runnable task) {}

    /// @param reached collects all cases that occur: directives carried out, outcomes, shutdown phases
    Simulation(long seed, StateMachineMutant mutant, Set<Object> reached) {
        this.faults = new RandomFaults(new Random(seed));
        this.directors = faults.oneIn(2) ? 3 : 5;
        this.gateways = List.of(
                new SimulatedGateway("gateway-1", ESTATE, 1, faults),
                new SimulatedGateway("gateway-2", ESTATE, 2, faults),
                new SimulatedGateway("gateway-3", "estate-b", 9, faults));
        var managed = faults.oneIn(2);
        var first = SimulatedGateway.cluster("sim", 1, directors);
        for (int n = 0; n < directors; n++) {
            sidecars.add(new SimulatedSidecar(this, "director-" + n, managed ? null : first, mutant, faults, reached));
        }
    }

    long nanos() {
        return Long.MAX_VALUE - TimeUnit.SECONDS.toNanos(5) + elapsedNanos;
    }

    void schedule(long millis, Runnable task) {
        queue.add(new ScheduledTask(elapsedNanos + TimeUnit.MILLISECONDS.toNanos(millis), number++, task));
    }

    void onAck(String gateway, Ack ack) {
        lastAnswer = ack;
        // A coordinator with a restored store learns from the answer which epoch it must exceed.
        gateways.stream()
                .filter(each -> each.name().equals(gateway) && ack.getOutcome() == Outcome.STALE_EPOCH)
                .filter(_ -> faults.oneIn(2))
                .forEach(each -> each.epoch(ack.getHighestEpoch() + 1));
    }

    /// Runs the schedule, then checks that each sidecar can recover from the state that it reached.
    void run() {
        sidecars.forEach(SimulatedSidecar::start);
        sidecars.forEach(sidecar -> sidecar.on(new SidecarEvent.MembersChanged(allDirectors())));
        for (int n = 0; n < EVENTS; n++) {
            schedule(faults.millis(60_000), this::causeRandomEvent);
        }
        for (int second = 0; second < 65; second += 5) {
            schedule(1_000L * second, () -> sidecars.forEach(sidecar -> sidecar.on(new SidecarEvent.Tick())));
        }
        advance(TimeUnit.SECONDS.toNanos(90));
        sidecars.forEach(this::checkRecovery);
    }

    private void advance(long nanos) {
        var until = elapsedNanos + nanos;
        while (!queue.isEmpty() && queue.element().dueNanos() <= until) {
            var next = queue.remove();
            elapsedNanos = Math.max(elapsedNanos, next.dueNanos());
            next.task().run();
        }
        elapsedNanos = until;
    }

    // ---- Random events.

    private void causeRandomEvent() {
        var sidecar = faults.of(sidecars);
        switch (faults.below(24)) {
            case 0 -> sidecar.crash();
            case 1 -> restart(sidecar);
            case 2 -> sidecar.on(new SidecarEvent.DirectorDown());
            case 3, 4 -> sidecar.on(new SidecarEvent.DirectorUp());
            case 5, 6 -> split();
            case 7, 8 -> heal();
            case 9 -> changeCoordinator();
            case 10 -> faults.of(gateways).epoch(1 + faults.below(6));
            case 11 -> reportFromGateway(sidecar);
            case 12 -> stopSometimes(sidecar);
            default -> sendDirective(sidecar);
        }
    }

    private void restart(SimulatedSidecar sidecar) {
        sidecar.crash();
        if (faults.oneIn(4)) {
            sidecar.loseState();
        }
        schedule(faults.millis(2_000), () -> {
            sidecar.start();
            sidecar.on(new SidecarEvent.MembersChanged(Set.of(sidecar.director())));
        });
    }

    private void stopSometimes(SimulatedSidecar sidecar) {
        if (faults.oneIn(4)) {
            sidecar.on(new SidecarEvent.StopRequested());
        }
    }

    /// Splits the cluster in two; each sidecar notices after a delay of its own.
    private void split() {
        var cut = sidecars.stream()
                .filter(_ -> faults.oneIn(2))
                .map(SimulatedSidecar::director)
                .collect(Collectors.toSet());
        for (var sidecar : sidecars) {
            var side = allDirectors().stream()
                    .filter(each -> cut.contains(each) == cut.contains(sidecar.director()))
                    .collect(Collectors.toSet());
            schedule(faults.millis(4_000), () -> sidecar.on(new SidecarEvent.MembersChanged(side)));
        }
    }

    private void heal() {
        for (var sidecar : sidecars) {
            schedule(faults.millis(4_000), () -> sidecar.on(new SidecarEvent.MembersChanged(allDirectors())));
        }
    }

    private void changeCoordinator() {
        var highest = gateways.subList(0, 2).stream()
                .mapToLong(SimulatedGateway::epoch)
                .max();
        gateways.get(faults.below(2)).epoch(highest.orElse(0) + 1);
    }

    private void reportFromGateway(SimulatedSidecar sidecar) {
        var name = faults.of(gateways).name();
        sidecar.on(new SidecarEvent.GatewayConnected(name, name));
        sidecar.on(new SidecarEvent.InFlightReported(name, faults.below(2), faults.oneIn(2), ""));
        if (faults.oneIn(3)) {
            sidecar.on(
                    faults.oneIn(2)
                            ? new SidecarEvent.GoodbyeReceived(name)
                            : new SidecarEvent.GatewayDisconnected(name));
        }
    }

    /// Sends a directive that may be lost, delayed or repeated.
    private void sendDirective(SimulatedSidecar sidecar) {
        var gateway = faults.of(gateways);
        var directive = gateway.nextDirective(directors);
        var copies = faults.oneIn(5) ? 0 : 1 + (faults.oneIn(4) ? 1 + faults.below(2) : 0);
        for (int n = 0; n < copies; n++) {
            schedule(
                    faults.millis(faults.oneIn(4) ? 20_000 : 100),
                    () -> sidecar.on(new SidecarEvent.DirectiveReceived(gateway.name(), directive, nanos(), null)));
        }
    }

    private Set<String> allDirectors() {
        return IntStream.range(0, directors).mapToObj(n -> "director-" + n).collect(Collectors.toSet());
    }

    // ---- Recovery.

    private void checkRecovery(SimulatedSidecar sidecar) {
        if (faults.oneIn(2)) {
            sidecar.crash();
        }
        sidecar.disableFaults();
        sidecar.start();
        advance(TimeUnit.SECONDS.toNanos(1));
        for (int n = 0; n < 3; n++) {
            advance(TimeUnit.MINUTES.toNanos(31));
            sidecar.on(new SidecarEvent.Tick());
            advance(TimeUnit.SECONDS.toNanos(6));
            sidecar.start();
        }
        var alone = Set.of(sidecar.director());
        sidecar.on(new SidecarEvent.MembersChanged(alone));
        var epoch = sidecar.disk().getEpoch() + 1;
        if (sidecar.managed()) {
            requireDone(sidecar, recoveryDirective("release", epoch).setRelease(Release.getDefaultInstance()));
            var newest = SimulatedGateway.cluster("sim", sidecar.disk().getConfiguredRevision() + 1, directors);
            requireDone(
                    sidecar,
                    recoveryDirective("configure", epoch)
                            .setConfigure(Configure.newBuilder().setCluster(newest)));
        }
        requireDone(sidecar, recoveryDirective("undrain", epoch).setUndrain(Undrain.getDefaultInstance()));
        requireDone(sidecar, recoveryDirective("enable", epoch).setEnable(Enable.getDefaultInstance()));
        sidecar.on(new SidecarEvent.MembersChanged(allDirectors()));
        sidecar.on(new SidecarEvent.DirectorUp());
        advance(TimeUnit.SECONDS.toNanos(31));
        sidecar.on(new SidecarEvent.Tick());
        requireState(sidecar, DirectorState.HEALTHY);
        requireDone(sidecar, recoveryDirective("drain", epoch).setDrain(Drain.getDefaultInstance()));
        requireState(sidecar, DirectorState.DRAINING);
    }

    private static Directive.Builder recoveryDirective(String id, long epoch) {
        return Directive.newBuilder()
                .setId("recovery-" + id)
                .setEstate(ESTATE)
                .setEpoch(epoch)
                .setValidForMillis(1_000);
    }

    private void requireDone(SimulatedSidecar sidecar, Directive.Builder builder) {
        lastAnswer = null;
        sidecar.on(new SidecarEvent.DirectiveReceived("gateway-1", builder.build(), nanos(), null));
        advance(TimeUnit.SECONDS.toNanos(1));
        if (lastAnswer == null || lastAnswer.getOutcome() != Outcome.DONE) {
            throw new InvariantChecker.ViolationError("cannot recover: " + builder.getId() + ": " + lastAnswer);
        }
    }

    private static void requireState(SimulatedSidecar sidecar, DirectorState state) {
        var stateMachine = sidecar.stateMachine();
        var report = stateMachine == null ? null : stateMachine.desiredRosterEntry();
        if (report == null || report.getState() != state || !report.getQuorum()) {
            throw new InvariantChecker.ViolationError("cannot recover: not " + state + " at the end");
        }
    }
}
