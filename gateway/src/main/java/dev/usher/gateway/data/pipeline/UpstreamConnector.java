package dev.usher.gateway.data.pipeline;

import dev.usher.gateway.core.config.listener.ListenerTimeouts;
import dev.usher.gateway.core.exchange.HashKeys;
import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.core.status.ExclusionReason;
import dev.usher.gateway.data.pipeline.ClusterConnectionPools.ServicePools;
import dev.usher.gateway.data.relay.http.DirectorStream;
import dev.usher.gateway.data.relay.http.HttpExchange;
import dev.usher.gateway.data.relay.http.UpstreamConnectionPool;
import dev.usher.gateway.data.relay.socket.ConnectFailure;
import dev.usher.gateway.data.state.InFlightSlot;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Picks a Director for an exchange and connects to it; tries the next Director if one cannot be reached.
///
/// *Confined to one event loop.*
final class UpstreamConnector implements UpstreamConnectionPool.ConnectCallback {

    private final EventLoopState state;
    private final ReconnectTargets reconnectTargets;
    private final ListenerTimeouts timeouts;
    private final HttpExchange exchange;
    private @Nullable InFlightSlot slot;
    private @Nullable RejectionCause failure;

    UpstreamConnector(
            EventLoopState state, ReconnectTargets reconnectTargets, ListenerTimeouts timeouts, HttpExchange exchange) {
        this.state = state;
        this.reconnectTargets = reconnectTargets;
        this.timeouts = timeouts;
        this.exchange = exchange;
    }

    /// Calls [HttpExchange#onConnected] or [HttpExchange#reject], now or later.
    void tryNextDirector() {
        var routed = exchange.authenticated().routed();
        var cluster = state.cluster(routed.cluster());
        if (cluster == null) {
            exchange.reject(RejectionCause.CLUSTER_DISABLED);
            return;
        }
        var balancing = cluster.balancingState();
        if (exchange.triedDirectors().all() == 0) {
            balancing.retryBudget().deposit();
            exchange.summary().countStart(cluster.traffic, exchange.requestHead());
        }
        var service = cluster.findService(routed.service());
        int index = service == null ? -1 : pick(service);
        if (service == null || index < 0) {
            exchange.reject(noDirectorCause(cluster));
            return;
        }
        if (exchange.triedDirectors().all() != 0) {
            exchange.summary().countRetry();
        }
        exchange.triedDirectors().add(index);
        exchange.summary().recordLatencyIn(service.latency(index));
        slot = InFlightSlot.acquire(service.endpoints().endpoint(index));
        service.pool(index, exchange).connect(timeouts.connect(), this);
    }

    /// A Director that did not fail, but could not take the request, is picked again only if there is no other.
    private int pick(ServicePools service) {
        var rotation = service.rotation();
        var tried = exchange.triedDirectors();
        var choice = rotation.startChoice(tried.all() & ~tried.selectableAgain());
        long healthy = choice.remaining();
        choice.excludeAllBut(service.withProtocol(healthy, exchange), ExclusionReason.NO_HTTP2);
        if (choice.remaining() == 0 && healthy != 0) {
            failure = RejectionCause.DIRECTOR_WITHOUT_HTTP2;
        }
        var request = exchange.requestHead();
        service.picker().keepChannel(choice, HashKeys.ofChannel(exchange.authenticated(), request));
        rotation.applyCircuitBreaker(choice);
        service.picker().applyPreferencesAndRefusals(choice);
        if (tried.all() == 0) {
            choice.excludeAllBut(
                    reconnectTargets.narrow(choice.remaining(), rotation.cluster(), exchange),
                    ExclusionReason.REBALANCING);
        } else {
            choice.prefer(~tried.selectableAgain(), ExclusionReason.ALREADY_TRIED);
        }
        exchange.summary().setChoice(choice);
        long key = HashKeys.of(exchange.authenticated(), request);
        return request.isWebSocketUpgrade()
                ? service.picker().pickForLongLived(choice, key)
                : service.picker().pick(choice, key);
    }

    private RejectionCause noDirectorCause(ClusterConnectionPools cluster) {
        if (failure != null) {
            return failure;
        }
        if (exchange.triedDirectors().all() != 0) {
            return RejectionCause.DIRECTOR_RESET;
        }
        var cause = cluster.noDirectorCause(exchange.summary().choice());
        if (cause == RejectionCause.OVERLOADED) {
            exchange.summary().setDetail("every available Director has circuit_breaker.max_in_flight exchanges");
        }
        return cause;
    }

    @Override
    public void onConnected(DirectorStream stream) {
        try {
            exchange.onConnected(stream, Objects.requireNonNull(slot));
        } catch (RuntimeException | OutOfMemoryError error) {
            // The caller is a Netty future, which would only log the error.
            exchange.onInternalError(error);
        }
    }

    @Override
    public void onConnectFailure(ConnectFailure connectFailure) {
        var failedSlot = Objects.requireNonNull(slot);
        var cause = connectFailure.cause();
        var reason = connectFailure.reason();
        slot = null;
        failedSlot.release(cause.directorFailed());
        if (cause.directorFailed()) {
            state.recordConnectFailure(failedSlot.endpoint(), connectFailure);
        }
        if (!exchange.isLive()) {
            return;
        }
        if (cause == RejectionCause.OVERLOADED) {
            failure = failure == null ? cause : failure;
        } else {
            failure = cause;
            exchange.summary().connectFailed(failedSlot.director(), reason);
            if (cause == RejectionCause.DIRECTOR_WITHOUT_HTTP2) {
                state.logWithoutHttp2(failedSlot.endpoint(), reason);
            }
            if (!state.tryWithdrawRetry(exchange)) {
                exchange.reject(failure);
                return;
            }
        }
        tryNextDirector();
    }
}
