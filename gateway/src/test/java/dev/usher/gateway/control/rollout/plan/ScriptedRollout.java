package dev.usher.gateway.control.rollout.plan;

import dev.usher.gateway.control.change.ChangeResult;
import dev.usher.gateway.control.rollout.plan.ObservedDirector.Health;
import dev.usher.gateway.core.config.cluster.RollingUpdateSettings;
import dev.usher.gateway.core.config.cluster.RolloutOptions;
import dev.usher.gateway.core.config.cluster.SampleSettings;
import dev.usher.gateway.core.model.DirectorName;
import dev.usher.gateway.core.model.ServiceName;
import dev.usher.membership.protocol.UpdateStepRules;
import dev.usher.membership.protocol.proto.GatewayDrain;
import dev.usher.membership.protocol.proto.Status;
import dev.usher.membership.protocol.proto.UpdateStep.Phase;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A cluster at 2.4.0 with Directors `d1` to `dN`, which a test changes by hand, and one coordinator whose orders
/// arrive at once. *Confined to the test's thread.*
final class ScriptedRollout {
    /// A Friday.
    static final Instant START = Instant.parse("2027-01-01T12:00:00Z");

    final List<Machine> machines = new ArrayList<>();
    ClusterUpdateRecord state = ClusterUpdateRecord.NONE;

    @Nullable
    RollingUpdateSettings update;

    String gateway = "g1";
    Set<String> liveGateways = Set.of("g1");
    long now = START.toEpochMilli();

    /// Of other gateways.
    List<SoakReport.Received> reports = List.of();

    private final SoakWatch watch = new SoakWatch();

    /// The monotonic clock, while tests may set `now`.
    private long passedSeconds;

    static final class Machine {
        String version = "2.4.0";
        String duplicateSidecars = "";
        boolean enabled = true;
        boolean healthy = true;
        boolean reachable = true;
        boolean connected = true;
        boolean drainedByOperator;
        int inFlight;
        long availableMillis;
        TrafficSinceReturn traffic = TrafficSinceReturn.NONE;
        Map<ServiceName, Boolean> ports = Map.of();
        final Status.Builder status =
                Status.newBuilder().setCanUpdate(true).setPresent(3).setConfigured(3);
    }

    ScriptedRollout(int size) {
        Stream.generate(Machine::new).limit(size).forEach(machines::add);
    }

    Machine director(int number) {
        return machines.get(number - 1);
    }

    Rollout rollout() {
        return Objects.requireNonNull(state.rollout());
    }

    /// As in `waiting: d1 is not healthy`.
    String summary() {
        return rollout().state().label()
                + (rollout().reason().isEmpty() ? "" : ": " + rollout().reason());
    }

    /// Each as in `d1 2.5.0 done`.
    List<String> steps() {
        return rollout().steps().stream()
                .map(step -> step.director() + " " + step.change().to() + " "
                        + step.state().label())
                .toList();
    }

    UpcomingRollout upcoming() {
        return Objects.requireNonNull(state.upcoming(update, observe(), now));
    }

    /// @param keys of the section `update` besides `mode`, as JSON with single quotes
    void configure(String keys) {
        update = settings(keys);
        pass(1);
    }

    static RollingUpdateSettings settings(String keys) {
        return Objects.requireNonNull(
                SampleSettings.parse(("{'update': {'mode': 'auto', " + keys + "}}").replace('\'', '"'))
                        .update());
    }

    /// Stores what release 0.3.0 stores, which takes each change for a wish for its version.
    void configureAtOlderGateway(String keys) {
        update = settings(keys);
        var text = update.values().toString();
        var replaced = new ArrayList<>(state.automatic().replaced());
        replaced.add(state.automatic().settings());
        var byGateway = List.of(new AutomaticUpdates.GatewaySettings(gateway, text));
        state = state.withAutomatic(new AutomaticUpdates(text, update.version(), now, byGateway, replaced, false, ""));
    }

    String start(String version) {
        return command(operator -> operator.start(version, RolloutOptions.DEFAULTS));
    }

    /// Returns why it was rejected; empty if it was not.
    String command(Function<OperatorRolloutRules, ChangeResult<ClusterUpdateRecord>> command) {
        var result = command.apply(new OperatorRolloutRules(state, observe(), "ops@example.com", now));
        if (result instanceof ChangeResult.Rejected<ClusterUpdateRecord>(var violations)) {
            return violations.getFirst().detail();
        }
        state = ((ChangeResult.Done<ClusterUpdateRecord>) result).value();
        return "";
    }

    /// Lets time pass, in which no installation ends.
    void pass(int seconds) {
        for (int i = 0; i < seconds; i++) {
            now += 1_000;
            machines.forEach(machine -> machine.availableMillis =
                    machine.healthy && machine.reachable ? machine.availableMillis + 1_000 : 0);
            var self = new CoordinatorLease.Candidate(gateway, 1, state.lease().term(), false);
            var observed = observe();
            var own = watch.next(state.active(), observed, TimeUnit.SECONDS.toNanos(++passedSeconds));
            var result = new ClusterUpdatePlanner()
                    .next(
                            state.withSettingsOf(gateway, update, now),
                            self,
                            update,
                            observed.withReports(own, reports),
                            now);
            state = result.state();
            if (result.order() != null && target().connected) {
                var status = target().status;
                status.setUpdateStep(UpdateStepRules.afterOrder(
                        status.getUpdateStep(), result.order(), state.lease().term()));
            }
        }
    }

    /// Lets time pass, in which all installations and rollbacks succeed.
    void run(int seconds) {
        for (int i = 0; i < seconds; i++) {
            pass(1);
            var phase = state.openStep() == null
                    ? Phase.CANCELLED
                    : target().status.getUpdateStep().getPhase();
            if (phase == Phase.INSTALLING || phase == Phase.ROLLING_BACK) {
                report(phase == Phase.INSTALLING ? Phase.INSTALLED : Phase.ROLLED_BACK, "");
            }
        }
    }

    void report(Phase phase, String problem) {
        var step = target().status.getUpdateStepBuilder().setPhase(phase).setProblem(problem);
        if (phase == Phase.INSTALLED) {
            target().version = step.getUpdate().getVersion();
        }
    }

    private Machine target() {
        return director(
                Integer.parseInt(rollout().steps().getLast().director().value().substring(1)));
    }

    ObservedCluster observe() {
        var directors = new ArrayList<ObservedDirector>();
        var ports = new HashMap<DirectorName, Map<ServiceName, Boolean>>();
        for (var machine : machines) {
            var status = machine.status
                    .setChecksFail(!machine.healthy && !machine.traffic.ejected())
                    .clearGatewayDrains()
                    .addGatewayDrains(GatewayDrain.newBuilder().setGateway("g1").setDrained(machine.inFlight == 0))
                    .build();
            directors.add(new ObservedDirector(
                    new DirectorName("d" + (directors.size() + 1)),
                    machine.version,
                    machine.enabled,
                    machine.healthy && machine.reachable ? Health.HEALTHY : Health.UNHEALTHY,
                    machine.drainedByOperator
                            || (machine.connected
                                    && UpdateStepRules.holdsDirector(
                                            status.getUpdateStep().getPhase())),
                    machine.inFlight,
                    machine.availableMillis,
                    machine.traffic,
                    machine.connected ? status : null,
                    machine.duplicateSidecars));
            ports.put(directors.getLast().name(), machine.ports);
        }
        return new ObservedCluster(true, directors, liveGateways).withPorts(ports);
    }
}
