package dev.usher.gateway.data.loop;

import dev.usher.gateway.core.exchange.AuthenticatedExchange;
import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.data.director.DirectorRuntimeState;
import dev.usher.gateway.data.observability.DecisionRecord;
import dev.usher.gateway.data.relay.tcp.TcpRelay;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/// The TCP connections of one event loop, or one UDP socket: what the event loop tells them. *Confined to one event
/// loop.*
public interface RelayGroup {
    /// Called ten times a second, to check timeouts and whether the Directors in use may still be selected.
    void runPeriodicTasks(long nowNanos);

    /// Called after a new snapshot was applied: ends what is no longer allowed, and leaves Directors that are drained.
    void reauthorise();

    /// Leaves `director` at once, as it is down or the deadline of its drain has passed.
    ///
    /// @return how many connections or sessions it had
    int cut(DirectorRuntimeState director, RejectionCause cause);

    /// The same only for syslog and datagrams, which go on at another Director without their Devices noticing.
    default void cutMessages(DirectorRuntimeState director, RejectionCause cause) {
        cut(director, cause);
    }

    /// Called, maybe repeatedly, when the gateway shuts down and no longer listens: delivers what was accepted, and
    /// ends.
    void finish();

    /// Ends everything at once.
    ///
    /// @return how many connections or sessions had not finished
    int cutAll(RejectionCause cause);

    /// How many connections or sessions a shutdown has to wait for.
    int inFlight();

    /// What was decided about each connection or session.
    Stream<DecisionRecord> liveRecords();

    /// How many of its connections need no periodic run now.
    default int resting() {
        return 0;
    }

    /// Whether it has finished for good, and needs no more calls.
    default boolean hasEnded() {
        return false;
    }

    /// Visits its TCP connections, which may end meanwhile.
    default void forEachTcpRelay(BiConsumer<AuthenticatedExchange, TcpRelay> action) {}

    /// Adds to the tallies what its senders have sent since the last call, and what waits.
    default void tally() {}
}
