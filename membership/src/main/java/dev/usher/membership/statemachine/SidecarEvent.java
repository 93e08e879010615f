package dev.usher.membership.statemachine;

import dev.usher.membership.protocol.proto.Directive;
import dev.usher.membership.protocol.proto.UpdateStep;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Input of the [SidecarStateMachine]. *Immutable.*
public sealed interface SidecarEvent {

    /// The health checks passed often enough.
    record DirectorUp() implements SidecarEvent {}

    /// The health checks failed often enough.
    record DirectorDown() implements SidecarEvent {}

    /// @param version empty if it could not be read
    record VersionRead(String version) implements SidecarEvent {}

    /// @param directors whose sidecars are members of the cluster now
    record MembersChanged(Set<String> directors) implements SidecarEvent {
        public MembersChanged {
            directors = Set.copyOf(directors);
        }
    }

    /// A gateway enrolled the sidecar in this estate.
    record Enrolled(String estate) implements SidecarEvent {}

    /// The configuration from a gateway has a certificate for a key that the sidecar no longer has.
    record KeyChanged() implements SidecarEvent {}

    /// @param name from its `Welcome`
    record GatewayConnected(String gateway, String name) implements SidecarEvent {}

    record GatewayDisconnected(String gateway) implements SidecarEvent {}

    /// @param count exchanges that this gateway has in flight with the Director
    /// @param outOfRotation whether the gateway sends it no new ones
    /// @param heldForStep the step of a rollout for which it does so; empty for none
    record InFlightReported(String gateway, long count, boolean outOfRotation, String heldForStep)
            implements SidecarEvent {}

    /// A gateway has finished what it does about a `ShutdownNotice`.
    record GoodbyeReceived(String gateway) implements SidecarEvent {}

    /// @param receivedNanos time of receipt, on the monotonic clock
    /// @param problem why the caller found it impossible to carry out, or null
    record DirectiveReceived(
            String gateway,
            Directive directive,
            long receivedNanos,
            @Nullable String problem) implements SidecarEvent {}

    /// The result of a [SidecarAction.RunUpdatePhase].
    ///
    /// @param version of the Director now; empty if it is unknown
    /// @param output of the driver, 4 KiB at most
    /// @param problem null if the Director is healthy at the version that the phase should reach
    record UpdatePhaseEnded(
            UpdateStep step,
            String version,
            String output,
            @Nullable String problem) implements SidecarEvent {}

    /// The last requested write succeeded.
    record StatePersisted() implements SidecarEvent {}

    /// The last requested write failed; the new state may be on disk or not.
    record StatePersistFailed(String reason) implements SidecarEvent {}

    /// The process received a signal to end.
    record StopRequested() implements SidecarEvent {}

    /// The sidecar has left its cluster, after [SidecarAction.LeaveCluster].
    record ClusterLeft() implements SidecarEvent {}

    /// Sent about twice a second, for everything that depends on time.
    record Tick() implements SidecarEvent {}
}
