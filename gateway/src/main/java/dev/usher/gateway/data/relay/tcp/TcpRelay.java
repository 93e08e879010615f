package dev.usher.gateway.data.relay.tcp;

import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.data.director.DirectorRuntimeState;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/// Relays one authorised connection of a Device, whose events it receives. It ends with one call of
/// [TcpRelayCallbacks#onEnded]. *Confined to one event loop.*
public interface TcpRelay extends TcpPeer.Listener {
    /// How long a relay must have been silent before it may rest, which means that it gets no periodic runs. It is
    /// also the shortest rest.
    long QUIET_NANOS = Duration.ofSeconds(1).toNanos();

    /// Starts relaying. It is called once, before any other method.
    void start();

    /// Does the relay's timed work, such as checking timeouts. It is called ten times a second, except during a
    /// rest ([#restNanos]).
    void runPeriodicTasks(long nowNanos);

    /// Returns for how long the relay can *rest*, that is, do without further calls of [#runPeriodicTasks]; 0 if it
    /// cannot. [TcpRelayCallbacks#wake] ends a rest early.
    long restNanos(long nowNanos);

    /// Called when periodic runs resume after a rest ([#restNanos]), before the event that ends the rest.
    default void onWoken(long nowNanos) {}

    /// Called when the Directors, their states or the route may have changed.
    void onDirectorsChanged();

    /// Breaks off the relay's connections to `director` at once. A relay without framing keeps an open connection
    /// if `cause` is a failure of the Director.
    ///
    /// @return whether a connection was broken off
    boolean cut(DirectorRuntimeState director, RejectionCause cause);

    /// Closes the connection of a Device that is no longer allowed. What was accepted before is still delivered if
    /// the relay can do that.
    void refuse(RejectionCause cause);

    /// Asks the relay to end as soon as that loses no data, because the gateway shuts down or the listener is
    /// gone. A relay without framing knows no such moment, and ignores the call.
    void finish(RejectionCause cause);

    /// Asks the Device to connect again while its JWT still counts, as [#refuse] would lose what is on its way.
    default void beforeJwtLapses() {
        if (canReconnect(Duration.ZERO)) {
            askToReconnect();
        }
    }

    /// Asks the Device to connect again, as the gateway is isolated. Only a syslog relay does so; a relay
    /// without framing ends with its Director anyway.
    default void sendAway() {}

    /// Ends the relay at once for `cause`, even if that loses data.
    void abort(RejectionCause cause);

    /// The Director that gets all of the connection's data; null if there is none, or if the listener has
    /// `spread`.
    @Nullable
    DirectorRuntimeState director();

    /// Whether [#moveTo] would have an effect.
    boolean canMove();

    /// Sends the connection's further data to `target`, without the Device noticing. It does nothing unless
    /// [#canMove] holds and `target` is selectable.
    void moveTo(DirectorRuntimeState target);

    /// Whether the connection has lasted for at least `age`, and [#askToReconnect] would have an effect.
    default boolean canReconnect(Duration age) {
        return false;
    }

    /// Half-closes the Device's connection soon, so that the Device connects again. What the Device sends until
    /// it closes still reaches the Director. Only a relay without framing does this; call it only if
    /// [#canReconnect] holds.
    default void askToReconnect() {}
}
