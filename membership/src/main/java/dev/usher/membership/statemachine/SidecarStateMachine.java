package dev.usher.membership.statemachine;

import dev.usher.membership.protocol.DirectorQuorum;
import dev.usher.membership.protocol.UpdateStepRules;
import dev.usher.membership.protocol.proto.ClusterConfiguration;
import dev.usher.membership.protocol.proto.DirectorConfiguration;
import dev.usher.membership.protocol.proto.DirectorReport;
import dev.usher.membership.protocol.proto.DirectorState;
import dev.usher.membership.protocol.proto.GatewayDrain;
import dev.usher.membership.protocol.proto.Hello;
import dev.usher.membership.protocol.proto.SidecarState;
import dev.usher.membership.protocol.proto.Status;
import dev.usher.membership.protocol.proto.UpdateStep;
import dev.usher.membership.protocol.proto.UpdateStep.Phase;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// State of one sidecar. Each event changes it and gives the actions to perform; it uses neither clock nor
/// input or output. *Confined to one thread.*
///
/// It reports its Director from the start, as `STARTING` until the health checks have a first result.
/// Members and quorum never change the reported state: a Director that is cut off from its peers goes on
/// receiving. [DirectiveAcceptanceRules] decide on directives, one at a time; each is answered once its
/// effect is on disk. During the shutdown all are rejected.
public final class SidecarStateMachine {

    static final int GATEWAYS_MAX = 15;

    private static final long GOODBYE_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(2);
    private static final long LEAVE_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final Settings settings;
    private final DirectiveProcessor directives;
    private final List<SidecarAction> actions = new ArrayList<>();
    private final Map<String, ConnectedGateway> gateways = new TreeMap<>();
    private final UpdateStepTracker updates = new UpdateStepTracker();
    private FlapDamping damping = FlapDamping.NONE;
    private String directorVersion = "";
    private Set<String> presentDirectors = Set.of();
    private ShutdownPhase shutdownPhase = ShutdownPhase.NOT_REQUESTED;
    private boolean clusterLeft;
    private long phaseDeadlineNanos;
    private long nanos;

    /// Settings from the sidecar's file; they do not change while it runs. *Immutable.*
    ///
    /// @param director the Director beside which the sidecar runs
    /// @param clusterFromFile null for a managed sidecar, which gets its cluster from a gateway
    /// @param drainTimeout how long gateways may take to drain the Director before the sidecar ends; zero for
    /// no drain
    /// @param canUpdate whether it has an update driver
    public record Settings(
            String director, @Nullable ClusterConfiguration clusterFromFile, Duration drainTimeout, boolean canUpdate) {

        boolean managed() {
            return clusterFromFile == null;
        }
    }

    enum ShutdownPhase {
        NOT_REQUESTED,
        /// Gateways drain the Director.
        DRAINING,
        /// Waits for a `Goodbye` of each connected gateway.
        AWAITING_GOODBYES,
        LEAVING_CLUSTER,
        ENDED
    }

    /// What a connected gateway reported, to decide when a drain is finished.
    ///
    /// @param drained whether it sends the Director nothing any more, and has nothing in flight there
    private record ConnectedGateway(String name, boolean drained, String heldForStep, boolean goodbyeReceived) {

        /// Whether this gateway needs the Director no longer.
        boolean allowsShutdown() {
            return drained || goodbyeReceived;
        }
    }

    /// Creates the state machine at the start of a run.
    ///
    /// @param state the result of [#stateForNewRun], which must already be on disk
    public SidecarStateMachine(Settings settings, SidecarState state) {
        this(settings, state, DirectiveAcceptanceRules.ALL);
    }

    SidecarStateMachine(Settings settings, SidecarState state, DirectiveAcceptanceRules rules) {
        this.settings = settings;
        this.directives = new DirectiveProcessor(this, state, rules, actions);
    }

    /// The state for a new run. The caller writes it to disk before anything else.
    ///
    /// @param found the state on disk, or the default instance if there was none
    public static SidecarState stateForNewRun(SidecarState found) {
        return DirectiveAcceptanceRules.ALL.stateForNewRun(found);
    }

    /// Handles one event, and returns the actions to perform, in their order.
    public List<SidecarAction> on(SidecarEvent event, long nowNanos) {
        nanos = nowNanos;
        actions.clear();
        switch (event) {
            case SidecarEvent.DirectorUp _ -> damping = damping.afterUp(nanos);
            case SidecarEvent.DirectorDown _ -> damping = damping.afterDown(nanos);
            case SidecarEvent.VersionRead(var version) -> directorVersion = version;
            case SidecarEvent.MembersChanged(var directors) -> presentDirectors = directors;
            case SidecarEvent.Enrolled(var estate) -> directives.onEnrolled(estate);
            case SidecarEvent.KeyChanged _ -> {
                actions.add(new SidecarAction.LeaveCluster());
                directives.forgetConfiguration();
            }
            case SidecarEvent.GatewayConnected(var gateway, var name) -> {
                if (gateways.size() < GATEWAYS_MAX) {
                    gateways.put(gateway, new ConnectedGateway(name, false, "", false));
                }
            }
            case SidecarEvent.GatewayDisconnected(var gateway) -> gateways.remove(gateway);
            case SidecarEvent.InFlightReported(var gateway, var count, var outOfRotation, var step) ->
                updateGateway(
                        gateway,
                        known -> new ConnectedGateway(
                                known.name(), outOfRotation && count == 0, step, known.goodbyeReceived()));
            case SidecarEvent.GoodbyeReceived(var gateway) ->
                updateGateway(
                        gateway,
                        known -> new ConnectedGateway(known.name(), known.drained(), known.heldForStep(), true));
            case SidecarEvent.DirectiveReceived received -> directives.onDirective(received);
            case SidecarEvent.StatePersisted _ -> directives.onPersisted();
            case SidecarEvent.StatePersistFailed(var reason) -> directives.onPersistFailed(reason);
            case SidecarEvent.StopRequested _ -> startShutdown();
            case SidecarEvent.ClusterLeft _ -> clusterLeft = shutdownPhase == ShutdownPhase.LEAVING_CLUSTER;
            case SidecarEvent.UpdatePhaseEnded result -> onUpdatePhaseEnded(result);
            case SidecarEvent.Tick _ -> directives.onTick();
        }
        var step = directives.persistedState().getUpdateStep();
        if (updates.beginPhase(step, nanos) && !shuttingDown()) {
            actions.add(new SidecarAction.RunUpdatePhase(step));
        }
        continueShutdown();
        return List.copyOf(actions);
    }

    private void updateGateway(String gateway, UnaryOperator<ConnectedGateway> change) {
        gateways.computeIfPresent(gateway, (_, known) -> change.apply(known));
    }

    private void onUpdatePhaseEnded(SidecarEvent.UpdatePhaseEnded result) {
        directorVersion = result.version();
        if (cluster() != null) {
            damping = damping.afterUpdate(result.problem() == null, nanos);
        }
        updates.onPhaseEnded(result);
        directives.processNext();
    }

    // ---- Shutdown.

    private void startShutdown() {
        if (shuttingDown()) {
            return;
        }
        directives.rejectQueued();
        var drain = !settings.drainTimeout().isZero() && quorum().reached();
        actions.add(new SidecarAction.AnnounceShutdown(drain));
        if (drain) {
            enter(ShutdownPhase.DRAINING, settings.drainTimeout().toNanos());
        } else {
            enter(ShutdownPhase.AWAITING_GOODBYES, GOODBYE_TIMEOUT_NANOS);
        }
        directives.processNext();
    }

    private void enter(ShutdownPhase phase, long timeoutNanos) {
        shutdownPhase = phase;
        phaseDeadlineNanos = nanos + timeoutNanos;
    }

    /// Enters the next phase when the gateways are ready for it, at the latest at the deadline.
    private void continueShutdown() {
        var deadlinePassed = nanos - phaseDeadlineNanos >= 0;
        switch (shutdownPhase) {
            case DRAINING -> {
                // With no gateway connected, wait until the deadline: gateways also route by the roster.
                if (deadlinePassed
                        || (!gateways.isEmpty()
                                && gateways.values().stream().allMatch(ConnectedGateway::allowsShutdown))) {
                    warnOfUndrainedGateways();
                    leaveCluster();
                }
            }
            case AWAITING_GOODBYES -> {
                if (deadlinePassed || gateways.values().stream().allMatch(ConnectedGateway::goodbyeReceived)) {
                    leaveCluster();
                }
            }
            case LEAVING_CLUSTER -> {
                if (deadlinePassed || (clusterLeft && directives.writePurpose() == null)) {
                    finishShutdown();
                }
            }
            case NOT_REQUESTED, ENDED -> {}
        }
    }

    private void warnOfUndrainedGateways() {
        var undrained = gateways.entrySet().stream()
                .filter(gateway -> !gateway.getValue().allowsShutdown())
                .map(Map.Entry::getKey)
                .toList();
        if (!undrained.isEmpty()) {
            actions.add(new SidecarAction.LogDrainTimeout(undrained));
        }
    }

    private void leaveCluster() {
        actions.add(new SidecarAction.LeaveCluster());
        enter(ShutdownPhase.LEAVING_CLUSTER, LEAVE_TIMEOUT_NANOS);
    }

    private void finishShutdown() {
        actions.add(new SidecarAction.Stop());
        shutdownPhase = ShutdownPhase.ENDED;
    }

    // ---- The present state.

    /// The report to publish in the roster, or null if that should have no entry for the Director. The caller
    /// adds member, sequence and time.
    public @Nullable DirectorReport desiredRosterEntry() {
        var cluster = cluster();
        if (cluster == null || (shuttingDown() && shutdownPhase != ShutdownPhase.DRAINING)) {
            return null;
        }
        var quorum = quorum();
        return DirectorReport.newBuilder()
                .setDirector(settings.director())
                .setCluster(cluster.getName())
                .setVersion(directorVersion)
                .setState(state())
                .setUndrainable(state() == DirectorState.DRAINING && !shuttingDown())
                .putAllServices(services())
                .setConfigRevision(cluster.getRevision())
                .setEpoch(directives.persistedState().getEpoch())
                .setPresent(quorum.present())
                .setQuorum(quorum.reached())
                .build();
    }

    /// The message that describes this state to gateways; the caller adds the time of the last change.
    public Hello hello() {
        var cluster = cluster();
        var quorum = quorum();
        var persistedState = directives.persistedState();
        return Hello.newBuilder()
                .setDirector(settings.director())
                .setCluster(cluster == null ? "" : cluster.getName())
                .setEstate(persistedState.getEstate())
                .setHighestEpoch(persistedState.getEpoch())
                .setManaged(settings.managed())
                .setStatus(statusOfUpdate()
                        .setState(cluster == null ? DirectorState.DIRECTOR_STATE_UNSPECIFIED : state())
                        .setVersion(directorVersion)
                        .putAllServices(services())
                        .setConfigRevision(cluster == null ? 0 : cluster.getRevision())
                        .setPresent(quorum.present())
                        .setConfigured(quorum.configured())
                        // Gateways of 0.7.0 refuse a growth without this.
                        .setCanGrow(true)
                        .putAllJoining(presenceOfJoining())
                        .setHighestEpoch(persistedState.getEpoch())
                        .setHighestRevision(persistedState.getConfiguredRevision()))
                .build();
    }

    private Status.Builder statusOfUpdate() {
        var status = Status.newBuilder()
                .setCanUpdate(settings.canUpdate())
                .setChecksFail(damping.checkOutcome() == FlapDamping.CheckOutcome.DOWN || damping.heldUnhealthy(nanos));
        if (!directives.persistedState().hasUpdateStep()) {
            return status;
        }
        var step = directives.persistedState().getUpdateStep();
        if (step.getPhase() == Phase.DRAINING) {
            var id = UpdateStepRules.stepId(step.getUpdate());
            status.setDrainTimedOut(updates.drainTimedOut(step, nanos));
            for (var gateway : gateways.values()) {
                status.addGatewayDrains(GatewayDrain.newBuilder()
                        .setGateway(gateway.name())
                        .setDrained(gateway.drained() && gateway.heldForStep().equals(id)));
            }
        }
        return status.setUpdateStep(step);
    }

    private DirectorState state() {
        if (currentState().getDisabled()) {
            return DirectorState.DISABLED;
        }
        if (currentState().getDrained() || shuttingDown()) {
            return DirectorState.DRAINING;
        }
        if (UpdateStepRules.holdsDirector(
                directives.persistedState().getUpdateStep().getPhase())) {
            return DirectorState.UPDATING;
        }
        return switch (damping.checkOutcome()) {
            case UNDECIDED -> DirectorState.STARTING;
            case DOWN -> DirectorState.UNHEALTHY;
            case UP -> damping.heldUnhealthy(nanos) ? DirectorState.UNHEALTHY : DirectorState.HEALTHY;
        };
    }

    /// The current cluster configuration, or null while the sidecar belongs to no cluster.
    public @Nullable ClusterConfiguration cluster() {
        if (!settings.managed()) {
            return settings.clusterFromFile();
        }
        return currentState().hasCluster() ? currentState().getCluster() : null;
    }

    /// Returns how many of the configured Directors have their sidecar in the cluster. Joining Directors do not
    /// count.
    public DirectorQuorum quorum() {
        var configured = configuredDirectors();
        var present = configured.stream()
                .filter(each -> presentDirectors.contains(each.getName()))
                .count();
        return new DirectorQuorum((int) present, configured.size());
    }

    /// Ports of the own Director, by service name.
    private Map<String, Integer> services() {
        return Stream.concat(configuredDirectors().stream(), joiningDirectors().stream())
                .filter(each -> each.getName().equals(settings.director()))
                .findFirst()
                .map(DirectorConfiguration::getServicesMap)
                .orElse(Map.of());
    }

    private Map<String, Boolean> presenceOfJoining() {
        var presence = new HashMap<String, Boolean>();
        joiningDirectors().forEach(each -> presence.put(each.getName(), presentDirectors.contains(each.getName())));
        return presence;
    }

    private List<DirectorConfiguration> joiningDirectors() {
        var cluster = cluster();
        return cluster == null ? List.of() : cluster.getJoiningList();
    }

    private List<DirectorConfiguration> configuredDirectors() {
        var cluster = cluster();
        return cluster == null ? List.of() : cluster.getDirectorsList();
    }

    // ---- For directives and their rules.

    Settings settings() {
        return settings;
    }

    /// The persistent state as it is in force now; perhaps not on disk yet.
    SidecarState currentState() {
        return directives.currentState();
    }

    /// Returns `step` with the update driver's new results applied. A step that is draining is cancelled if the
    /// sidecar shuts down or has no cluster, or if no order to install has come within a minute after the drain
    /// timeout.
    UpdateStep advanceUpdateStep(UpdateStep step) {
        return updates.advance(step, shuttingDown() || cluster() == null, nanos);
    }

    DirectiveProcessor directives() {
        return directives;
    }

    /// Returns the Directors whose sidecars are members of the cluster now.
    Set<String> presentDirectors() {
        return presentDirectors;
    }

    ShutdownPhase shutdownPhase() {
        return shutdownPhase;
    }

    boolean shuttingDown() {
        return shutdownPhase != ShutdownPhase.NOT_REQUESTED;
    }

    /// Monotonic time of the present event.
    long nanos() {
        return nanos;
    }

    /// Forgets earlier results of health checks, as the sidecar belongs to no cluster any more.
    void resetHealth() {
        damping = FlapDamping.NONE;
    }
}
