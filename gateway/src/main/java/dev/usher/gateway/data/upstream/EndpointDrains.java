package dev.usher.gateway.data.upstream;

import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.core.exchange.RoutedExchange;
import dev.usher.gateway.data.count.InFlightSlot;
import dev.usher.gateway.data.director.DirectorHealth;
import dev.usher.gateway.data.director.EndpointHealth;
import dev.usher.gateway.data.relay.http.exchange.RelayedExchange;
import dev.usher.gateway.data.relay.http.websocket.WebSocketExchange;
import dev.usher.gateway.data.relay.tcp.ByteRelay;
import java.time.Duration;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Drains the endpoints that no operator drains: those of an unhealthy Director, and a Director's former address or
/// port. WebSockets are asked to reconnect at once, as are TCP connections with `close_tcp`, and the rest is cut after
/// the drain timeout. An unhealthy Director keeps its requests however long they take, and its streams if it returns.
/// It also keeps its TCP connections as long as no other Director can serve.
///
/// *Confined to one event loop.*
public final class EndpointDrains {

    private enum Reason {
        UNHEALTHY(
                RejectionCause.DIRECTOR_DRAINED,
                "cut by the gateway, as the Director has failed its health checks for shutdown.drain_timeout"),
        MOVED(RejectionCause.ROUTE_CHANGED, "cut by the gateway, as the Director has another address or port"),
        REROUTED(RejectionCause.ROUTE_CHANGED, "cut by the gateway, as its route leads elsewhere");

        private final RejectionCause cause;
        private final String detail;

        Reason(RejectionCause cause, String detail) {
            this.cause = cause;
            this.detail = detail;
        }
    }

    private final EventLoopClusters clusters;
    private final FallbackRouter fallbacks;
    private final ReconnectPace reconnects;
    private final Supplier<Duration> timeout;

    public EndpointDrains(
            EventLoopClusters clusters,
            FallbackRouter fallbacks,
            ReconnectPace reconnects,
            Supplier<Duration> timeout) {
        this.clusters = clusters;
        this.fallbacks = fallbacks;
        this.reconnects = reconnects;
        this.timeout = timeout;
    }

    public Duration timeout() {
        return timeout.get();
    }

    /// Starts, continues or ends the drain of an HTTP exchange whose Director is unhealthy or has moved. A
    /// WebSocket is asked to reconnect, and other exchanges may be cut once the drain timeout has passed. Call
    /// it periodically for each live exchange.
    public void review(RelayedExchange exchange, long nowNanos) {
        var slot = exchange.isLive() ? exchange.slot() : null;
        if (slot == null) {
            return;
        }
        boolean mayStay = slot.director().isLastResort();
        var reason = reasonToLeave(slot.endpoint(), exchange.authenticated().routed(), mayStay);
        slot.setDraining(reason != null, nowNanos);
        if (reason == null) {
            return;
        }
        if (exchange instanceof WebSocketExchange) {
            exchange.closeInTurn(reason.cause, reconnects::takeTurn);
        } else if (isOverdue(slot, nowNanos)
                && (reason == Reason.MOVED ? !onlyWaits(exchange) : mayNeverEnd(exchange))) {
            exchange.reject(reason.cause, reason.detail);
        }
    }

    /// Starts, continues or ends the drain of a TCP connection without framing whose Director is unhealthy or
    /// has moved, or whose route now leads elsewhere. The connection is cut once the drain timeout has passed,
    /// or at once if its endpoint was silent when it was removed. With `close_tcp` it is asked to reconnect
    /// before the timeout.
    public void review(ByteRelay relay, RoutedExchange routed, long nowNanos) {
        var slot = relay.slot();
        if (slot == null) {
            return;
        }
        var reason = relay.isOffRoute() ? Reason.REROUTED : reasonToLeave(slot.endpoint(), routed, /* mayStay= */ true);
        slot.setDraining(reason != null, nowNanos);
        if (reason == null) {
            return;
        }
        if (isOverdue(slot, nowNanos)) {
            relay.endDrain(reason.cause, reason.detail);
        } else if (routed.cluster().rebalance().closeTcp() && relay.canReconnect(Duration.ZERO)) {
            relay.askToReconnect();
        }
    }

    /// Whether an exchange is exempt from a cut for its Director's failure, because it runs at the Director's
    /// former address. Checks of the new address say nothing about the former one.
    public boolean spares(@Nullable InFlightSlot slot, RejectionCause cause) {
        return slot != null && cause.directorFailed() && hasMoved(slot.endpoint());
    }

    /// Returns why an exchange has to leave `endpoint`; null if it does not.
    ///
    /// @param mayStay whether the exchange stays with an unhealthy Director while no other can serve
    private @Nullable Reason reasonToLeave(EndpointHealth endpoint, RoutedExchange routed, boolean mayStay) {
        if (hasMoved(endpoint)) {
            return Reason.MOVED;
        }
        var director = endpoint.director();
        return director.checkedHealth() == DirectorHealth.DOWN && (!mayStay || canAnotherServe(routed))
                ? Reason.UNHEALTHY
                : null;
    }

    private boolean hasMoved(EndpointHealth endpoint) {
        var cluster = clusters.appliedSnapshot().cluster(endpoint.director().cluster());
        return cluster != null && !endpoint.belongsTo(cluster);
    }

    private boolean canAnotherServe(RoutedExchange routed) {
        var service = clusters.service(routed);
        return service != null && service.rotation().inRotation() != 0 || fallbacks.forRetry(routed) != null;
    }

    private boolean isOverdue(InFlightSlot slot, long nowNanos) {
        return slot.endpoint().wasSilentWhenRemoved()
                || slot.drainedNanos(nowNanos) >= timeout.get().toNanos();
    }

    /// Whether the exchange has sent its whole request and is waiting for the response to start. If it were
    /// cut, its Agent would repeat a request that the Director is processing.
    private static boolean onlyWaits(RelayedExchange exchange) {
        return exchange.isRequestComplete() && !exchange.responseStarted();
    }

    private static boolean mayNeverEnd(RelayedExchange exchange) {
        return exchange.isStream()
                || exchange.client().isGrpcStream()
                || exchange.client().streamsGrpcRequests();
    }
}
