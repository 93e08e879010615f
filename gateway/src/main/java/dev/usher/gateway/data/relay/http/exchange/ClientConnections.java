package dev.usher.gateway.data.relay.http.exchange;

import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.data.director.DirectorRuntimeState;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/// The client connections of one event loop, and the exchanges in flight on them. *Confined to one event loop.*
///
/// Timeouts are checked periodically for all connections, so a request needs no timer.
public final class ClientConnections {

    /// The number of timeout checks in a row that an idle connection skips. It cannot skip all, because it
    /// still has to notice a changed listener.
    private static final int RESTING_CHECKS = 9;

    private final HttpEventLoopState loop;
    private final ArrayList<Registration> connections = new ArrayList<>();
    private long pendingBytes;
    private long reportedPendingBytes;

    public ClientConnections(HttpEventLoopState loop) {
        this.loop = loop;
    }

    /// Closes connections and ends exchanges whose timeout expired; to be called a few times a second.
    ///
    /// @param memoryShort whether buffer memory is short, so that clients which do not read get less time
    /// @param newHeldBytesMax how many bytes of one connection may wait for slow Directors
    public void checkTimeouts(boolean memoryShort, int newHeldBytesMax) {
        loop.heldBytesMax = newHeldBytesMax;
        loop.resetHeldBytesGrowth();
        long now = loop.clock.exactNanos();
        pendingBytes = 0;
        // Backwards, as a connection may remove itself.
        for (int i = connections.size() - 1; i >= 0; i--) {
            var registration = connections.get(i);
            if (registration.resting && registration.restingChecks > 0 && now - registration.restEndNanos < 0) {
                registration.restingChecks--;
                continue;
            }
            registration.wake();
            pendingBytes += registration.connection.pendingBytes();
            registration.connection.checkTimeout(now, memoryShort);
        }
    }

    /// Returns by how much the bytes in the connections' buffers have changed since the previous call, as of
    /// the last timeout check.
    public long takePendingBytesChange() {
        long difference = pendingBytes - reportedPendingBytes;
        reportedPendingBytes = pendingBytes;
        return difference;
    }

    /// Closes the connections that pass `filter` as soon as they have no exchange.
    public void closeIdle(Predicate<AcceptedConnection> filter, RejectionCause cause) {
        connections.stream()
                .filter(registration -> filter.test(registration.accepted))
                .toList()
                .forEach(registration -> registration.connection.closeWhenIdle(cause));
    }

    public void closeAllAtOnce(RejectionCause cause) {
        connections.stream().toList().forEach(registration -> registration.connection.closeAtOnce(cause));
    }

    /// Asks the connections that would be closed after their next response to reconnect now, without waiting
    /// for another request.
    public void askToReconnect() {
        connections.stream()
                .filter(registration -> registration.accepted.closesAfterResponse())
                .toList()
                .forEach(registration -> registration.connection.askToReconnect());
    }

    /// Returns the exchanges in flight on all connections of this event loop.
    ///
    /// Finding those of a token or a Director walks all connections. That is rare, whereas an index would cost
    /// every exchange.
    public List<RelayedExchange> liveExchanges() {
        var live = new ArrayList<RelayedExchange>();
        for (var registration : connections) {
            if (registration.resting) {
                continue;
            }
            registration.connection.forEachExchange(exchange -> {
                if (exchange.isLive()) {
                    live.add(exchange);
                }
            });
        }
        return live;
    }

    /// Cuts the exchanges in flight that match `filter`, and returns how many.
    public int cut(Predicate<RelayedExchange> filter, RejectionCause cause) {
        var matching = liveExchanges().stream().filter(filter).toList();
        matching.forEach(exchange -> exchange.cut(cause));
        return matching.size();
    }

    /// Cuts the exchanges and the parts of exports that `director` serves, as far as they pass `filter`, and
    /// returns how many.
    public int cutAt(DirectorRuntimeState director, Predicate<RelayedExchange> filter, RejectionCause cause) {
        var matching = liveExchanges().stream()
                .flatMap(exchange -> exchange.at(director))
                .filter(filter)
                .toList();
        matching.forEach(exchange -> exchange.cut(cause));
        return matching.size();
    }

    /// Closes the WebSockets that match `filter`: slowly, so that their clients do not all reconnect at once.
    public void closeWebSockets(Predicate<RelayedExchange> filter, RejectionCause cause, LongSupplier delayNanos) {
        for (var exchange : liveExchanges()) {
            if (exchange.isWebSocket() && filter.test(exchange)) {
                exchange.closeInTurn(cause, delayNanos);
            }
        }
    }

    public int connections() {
        return connections.size();
    }

    public int connectionsAwaitingFirstRequest() {
        return (int) connections.stream()
                .filter(registration -> registration.connection.awaitsFirstRequest())
                .count();
    }

    public int connectionsAwaitingLastRequest() {
        return (int) connections.stream()
                .filter(registration -> registration.connection.awaitsLastRequest())
                .count();
    }

    /// A connection's entry in the event loop's list of connections, with its index and whether it is resting.
    public static final class Registration {

        private final ClientConnection connection;
        private final AcceptedConnection accepted;
        private int index;
        private boolean resting;
        private int restingChecks;
        private long restEndNanos;

        private Registration(ClientConnection connection, AcceptedConnection accepted, int index) {
            this.accepted = accepted;
            this.connection = connection;
            this.index = index;
        }

        /// Lets a connection without exchanges and buffers skip most timeout checks, until its deadline
        /// or until [#wake].
        public void restUntil(long deadlineNanos) {
            restingChecks = RESTING_CHECKS;
            restEndNanos = deadlineNanos;
            resting = true;
        }

        /// Ends the connection's rest, so that it takes part in every timeout check again, and returns
        /// whether it was resting. Call it before the connection starts an exchange or a timeout.
        public boolean wake() {
            boolean was = resting;
            resting = false;
            return was;
        }
    }

    public Registration add(ClientConnection connection, AcceptedConnection accepted) {
        var registration = new Registration(connection, accepted, connections.size());
        connections.add(registration);
        return registration;
    }

    /// Removes a connection from the list, by moving the last connection into its place.
    public void remove(Registration registration) {
        var last = connections.removeLast();
        if (!last.equals(registration)) {
            connections.set(registration.index, last);
            last.index = registration.index;
        }
    }
}
