package dev.usher.membership.statemachine;

import dev.usher.membership.protocol.proto.ClusterConfiguration;
import dev.usher.membership.protocol.proto.SidecarState;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// One sidecar of the [Simulation] with its disk, whose content survives crashes. *Confined to one thread.*
final class SimulatedSidecar {

    private final Simulation simulation;
    private final RandomFaults faults;
    private final SidecarStateMachine.Settings settings;
    private final StateMachineMutant mutant;
    private final Set<Object> reached;
    private final InvariantChecker invariants = new InvariantChecker();
    private SidecarState disk = SidecarState.getDefaultInstance();
    private @Nullable SidecarState stateBeingWritten;
    private @Nullable SidecarStateMachine stateMachine;
    private boolean faultsDisabled;
    private int run;

    SimulatedSidecar(
            Simulation simulation,
            String director,
            @Nullable ClusterConfiguration clusterFromFile,
            StateMachineMutant mutant,
            RandomFaults faults,
            Set<Object> reached) {
        this.simulation = simulation;
        this.reached = reached;
        this.faults = faults;
        this.mutant = mutant;
        var drainTimeout = faults.oneIn(2) ? Duration.ZERO : Duration.ofSeconds(10);
        this.settings = new SidecarStateMachine.Settings(director, clusterFromFile, drainTimeout, true);
    }

    String director() {
        return settings.director();
    }

    @Nullable
    SidecarStateMachine stateMachine() {
        return stateMachine;
    }

    SidecarState disk() {
        return disk;
    }

    boolean managed() {
        return settings.managed();
    }

    void start() {
        if (stateMachine != null) {
            return;
        }
        run++;
        // The real process writes the new run to disk first, and does not start if that fails.
        disk = mutant.rules().stateForNewRun(disk);
        stateMachine = new SidecarStateMachine(settings, disk, mutant.rules());
        invariants.checkStart(stateMachine);
        sendWithin(200, new SidecarEvent.Enrolled(Simulation.ESTATE));
    }

    /// Ends the process at once; a pending write may be on disk or not.
    void crash() {
        stateMachine = null;
        if (stateBeingWritten != null && faults.oneIn(2)) {
            disk = stateBeingWritten;
        }
        stateBeingWritten = null;
    }

    /// Loses the state on disk while the sidecar is stopped; it starts with an empty one that is marked as
    /// lost.
    void loseState() {
        if (stateMachine == null) {
            disk = SidecarState.newBuilder().setPreviousStateLost(true).build();
            invariants.onStateLost();
        }
    }

    /// From now on no write fails or is delayed.
    void disableFaults() {
        faultsDisabled = true;
    }

    void on(SidecarEvent event) {
        if (stateMachine == null) {
            return;
        }
        if (event instanceof SidecarEvent.DirectiveReceived received) {
            invariants.onDirective(received.directive(), received.receivedNanos());
        }
        var before = InvariantChecker.StateBefore.of(stateMachine);
        var actions = mutant.on(stateMachine, event, simulation.nanos());
        reached.add(stateMachine.shutdownPhase());
        reached.add(disk.getUpdateStep().getPhase());
        invariants.checkTransition(before, stateMachine, actions, disk, simulation.nanos());
        actions.forEach(this::perform);
    }

    private void perform(SidecarAction action) {
        switch (action) {
            case SidecarAction.PersistState(var state) -> write(state);
            case SidecarAction.SendAck(var gateway, var ack) -> {
                reached.add(ack.getOutcome());
                simulation.onAck(gateway, ack);
            }
            case SidecarAction.RunUpdatePhase(var step) ->
                sendWithin(
                        20_000,
                        new SidecarEvent.UpdatePhaseEnded(step, "2.1", "", faults.oneIn(2) ? "exit code 1" : null));
            case SidecarAction.LeaveCluster _ -> sendWithin(3_000, new SidecarEvent.ClusterLeft());
            case SidecarAction.Stop _ -> {
                crash();
                simulation.schedule(faults.millis(3_000), this::start);
            }
            case SidecarAction.LogDirectiveStart(var _, var directive) -> reached.add(directive.getActionCase());
            case SidecarAction.Reconfigure _, SidecarAction.AnnounceShutdown _, SidecarAction.LogDrainTimeout _ -> {}
        }
    }

    private void write(SidecarState state) {
        if (stateBeingWritten != null) {
            throw new InvariantChecker.ViolationError("two writes at once");
        }
        stateBeingWritten = state;
        var fails = !faultsDisabled && faults.oneIn(12);
        var reachesDisk = !fails || faults.oneIn(2);
        var delay = faultsDisabled ? 0 : faults.millis(faults.of(List.of(5, 50, 6_000)));
        var startedIn = run;
        simulation.schedule(delay, () -> {
            if (startedIn != run || stateMachine == null) {
                return;
            }
            disk = reachesDisk ? state : disk;
            stateBeingWritten = null;
            on(fails ? new SidecarEvent.StatePersistFailed("disk full") : new SidecarEvent.StatePersisted());
        });
    }

    private void sendWithin(int millis, SidecarEvent event) {
        var startedIn = run;
        simulation.schedule(faultsDisabled ? 0 : faults.millis(millis), () -> {
            if (startedIn == run) {
                on(event);
            }
        });
    }
}
