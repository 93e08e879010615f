package dev.usher.gateway.data.relay.tcp;

import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.data.director.DirectorRuntimeState;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/// Relays one authorised connection of a Device, whose events it receives. It ends with one call of
/// [TcpRelayCallbacks#onEnded]. *Confined to one event loop.*
public interface TcpRelay extends TcpPeer.Listener {
    /// A relay does not rest before it has been silent for this long, nor for a shorter time.
    long QUIET_NANOS = Duration.ofSeconds(1).toNanos();

    /// Called once, before any other method.
    void start();

    /// Called ten times a second, unless it rests.
    void runPeriodicTasks(long nowNanos);

    /// For how long after this periodic run it needs no other, unless it calls [TcpRelayCallbacks#wake].
    long restNanos(long nowNanos);

    /// Called at the end of a rest, before the event that ends it.
    default void onWoken(long nowNanos) {}

    /// Called when the Directors, their states or the route may have changed.
    void onDirectorsChanged();

    /// Leaves `director` at once.
    ///
    /// @return whether the relay had a connection to it
    boolean cut(DirectorRuntimeState director, RejectionCause cause);

    /// Closes the connection of a Device that is no longer allowed. What was accepted before is still delivered if
    /// the relay can do that.
    void refuse(RejectionCause cause);

    /// Ends as soon as that loses nothing, as the gateway shuts down or the listener is gone.
    void finish(RejectionCause cause);

    /// Asks the Device to connect again while its JWT still counts, as [#refuse] would lose what is on its way.
    default void beforeJwtLapses() {
        if (canReconnect(Duration.ZERO)) {
            askToReconnect();
        }
    }

    /// Asks the Device to connect again, as the gateway is isolated. A relay that ends with its Director need not.
    default void sendAway() {}

    /// Ends at once.
    void abort(RejectionCause cause);

    /// The Director that gets all of the connection; null if there is none, or several.
    @Nullable
    DirectorRuntimeState director();

    /// Whether [#moveTo] would have an effect.
    boolean canMove();

    /// Continues at `target`, without the Device noticing.
    void moveTo(DirectorRuntimeState target);

    /// Whether it has lasted for `age`, and [#askToReconnect] would have an effect.
    default boolean canReconnect(Duration age) {
        return false;
    }

    /// Ends the output to the Device soon. What the Device sends until it closes still reaches the Director.
    default void askToReconnect() {}
}
