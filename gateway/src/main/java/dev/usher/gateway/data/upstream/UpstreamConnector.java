package dev.usher.gateway.data.upstream;

import dev.usher.gateway.core.config.listener.ListenerTimeouts;
import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.data.count.InFlightSlot;
import dev.usher.gateway.data.director.DirectorRuntimeState;
import dev.usher.gateway.data.relay.http.exchange.DirectorStream;
import dev.usher.gateway.data.relay.http.exchange.HttpExchange;
import dev.usher.gateway.data.relay.http.exchange.UpstreamConnectionPool;
import dev.usher.gateway.data.relay.http.exportsplit.HeldExport;
import dev.usher.gateway.data.relay.http.exportsplit.SplitQueue;
import dev.usher.gateway.data.relay.socket.ConnectFailure;
import dev.usher.gateway.data.upstream.ClusterConnectionPools.ServicePools;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Picks a Director for an exchange and connects to it; tries the next Director if one cannot be reached.
///
/// *Confined to one event loop.*
public final class UpstreamConnector implements UpstreamConnectionPool.ConnectCallback {

    private final EventLoopClusters clusters;
    private final ListenerTimeouts timeouts;
    private final HttpExchange exchange;

    /// The queue through which OTLP exports are split. Null for a part of an export and for an export of syslog
    /// messages, which are not split and do not count as requests of the cluster.
    private final @Nullable SplitQueue splits;

    /// The only Director that may get this part of an OTLP export; null if any Director may get the exchange.
    private @Nullable DirectorRuntimeState owner;

    /// The sessions that the client has with Directors. Null for a request without a client's credentials, such
    /// as a copy.
    private @Nullable DirectorSessions sessions;

    private boolean carriesMessages;

    private @Nullable InFlightSlot slot;
    private @Nullable RejectionCause failure;

    public UpstreamConnector(
            EventLoopClusters clusters, @Nullable SplitQueue splits, ListenerTimeouts timeouts, HttpExchange exchange) {
        this.clusters = clusters;
        this.splits = splits;
        this.timeouts = timeouts;
        this.exchange = exchange;
    }

    public UpstreamConnector within(@Nullable DirectorSessions ofClient) {
        sessions = ofClient;
        return this;
    }

    /// Picks a Director for the exchange and connects to it, and calls [HttpExchange#onConnected] or
    /// [HttpExchange#reject], now or later. An OTLP export that must be split is handed to the splitter
    /// instead.
    public void tryNextDirector() {
        var routed = exchange.authenticated().routed();
        var cluster = clusters.cluster(routed.cluster());
        if (cluster == null) {
            exchange.reject(RejectionCause.CLUSTER_DISABLED);
            return;
        }
        var balancing = cluster.balancingState();
        if (splits != null && !exchange.triedDirectors().any()) {
            balancing.countRequest();
            exchange.summary().countStart(cluster.traffic, exchange.requestHead());
        }
        var service = cluster.findService(routed.service());
        if (splits != null
                && service != null
                && HeldExport.isExport(exchange.authenticated(), exchange.requestHead())) {
            split(splits, service.rotation().traceOwners() == 0 ? cluster.noDirectorCause(null) : null);
            return;
        }
        boolean http2 = service != null && service.usesHttp2(exchange.requestHead());
        boolean unusual = http2 && exchange.isUnusual();
        int index = service == null ? -1 : choose(service, unusual);
        if (service == null || index < 0) {
            fallBackOrReject(orEarlierFailure(cluster.noDirectorCause(
                    service == null ? null : exchange.summary().choice())));
            return;
        }
        // On a retry, the route's fallback comes before a last-resort Director, even if the fallback is
        // not active yet.
        if (exchange.triedDirectors().any() && (balancing.candidates() & 1L << index) == 0 && exchange.tryFallBack()) {
            tryNextDirector();
            return;
        }
        var endpoint = service.endpoints().endpoint(index);
        if (exchange.triedDirectors().any()) {
            exchange.summary().countRetry();
        }
        exchange.triedDirectors().add(index);
        exchange.requestHead().directorHost = service.hosts()[index];
        exchange.summary().recordLatencyIn(service.poolsOf(index).latency);
        slot = carriesMessages ? InFlightSlot.acquireCarrier(endpoint) : InFlightSlot.acquire(endpoint);
        poolOf(service, index, http2, unusual).connect(timeouts.connect(), this);
    }

    private UpstreamConnectionPool poolOf(ServicePools service, int index, boolean http2, boolean unusual) {
        var port = service.poolsOf(index);
        if (sessions == null || !sessions.include(exchange.requestHead(), port)) {
            return port.pool(http2, unusual);
        }
        if (!service.rotation().cluster().cluster().balancing().splitsExports()) {
            sessions.keepOnly(service, index);
        }
        return sessions.poolAt(port, http2);
    }

    /// Starts to split the exchange's OTLP export among the Directors, or rejects the exchange if none can take
    /// parts.
    ///
    /// @param noDirector why no Director can take parts; null if one can
    private void split(SplitQueue queue, @Nullable RejectionCause noDirector) {
        if (noDirector != null) {
            exchange.reject(noDirector);
            return;
        }
        var directors = new ServicePartDirectors(
                clusters,
                timeouts,
                exchange.stages().dispatcher(),
                (part, partOwner) -> new UpstreamConnector(clusters, null, timeouts, part)
                        .within(sessions)
                        .tryOnly(partOwner));
        HeldExport.start(exchange, directors, queue);
    }

    /// Connects `part`, an export of syslog messages, to a Director. The export does not count as a sender's
    /// request.
    ///
    /// @param partOwner the only Director that may get the export; null if any may
    public static void connectTo(
            @Nullable DirectorRuntimeState partOwner,
            EventLoopClusters clusters,
            ListenerTimeouts timeouts,
            HttpExchange part) {
        var connector = new UpstreamConnector(clusters, null, timeouts, part);
        connector.carriesMessages = true;
        connector.tryOnly(partOwner);
    }

    private void tryOnly(@Nullable DirectorRuntimeState partOwner) {
        owner = partOwner;
        tryNextDirector();
    }

    /// Chooses a Director for the exchange and returns its index, or a negative number if there is none.
    /// Directors that were tried are excluded, but one that only could not take the request, without failing,
    /// is picked again if there is no other.
    private int choose(ServicePools service, boolean unusual) {
        var tried = exchange.triedDirectors();
        tried.reindex(service.rotation().cluster());
        var request = exchange.requestHead();
        var query = service.query(exchange.authenticated(), request, unusual)
                .tried(tried.all() & ~tried.selectableAgain(), tried.selectableAgain())
                .withSessionAt(sessions == null ? 0 : sessions.directorsOf(service));
        if (owner != null) {
            query.tracePart(service.rotation().cluster().bitsOf(List.of(owner)));
        } else if (!tried.any()) {
            var routed = exchange.authenticated().routed();
            query.reconnectingTo(clusters.reconnectTargets.find(
                    routed, request, service.rotation().cluster(), true));
        }
        exchange.compareAnswerBy(service.endpoints().peers, owner == null ? query.bindingKey() : 0);
        long withoutRoom =
                exchange.furtherOffers == null ? 0 : service.endpoints().withoutRoom(exchange.eventNanos());
        var choice = service.picker().choose(query.withoutRoomAt(withoutRoom));
        exchange.summary().setChoice(choice);
        return sessions == null || owner != null || tried.any()
                ? choice.picked()
                : sessions.directorFor(request, service, choice);
    }

    /// Sends the request to its route's fallback if `cause` is a Director's failure, all Directors in rotation
    /// were tried, and a fallback can take it. Otherwise rejects the request with `cause`. So the requests that
    /// discover an outage reach the fallback before its switch is active.
    private void fallBackOrReject(RejectionCause cause) {
        if (cause.directorFailed() && hasTriedAll() && exchange.tryFallBack()) {
            tryNextDirector();
            return;
        }
        exchange.reject(cause);
    }

    private boolean hasTriedAll() {
        var service = clusters.service(exchange.authenticated().routed());
        if (service == null) {
            return true;
        }
        var tried = exchange.triedDirectors();
        tried.reindex(service.rotation().cluster());
        return (service.rotation().inRotation() & ~tried.all()) == 0;
    }

    private RejectionCause orEarlierFailure(RejectionCause cause) {
        if (cause == RejectionCause.DIRECTOR_WITHOUT_HTTP2) {
            return cause;
        }
        if (failure != null) {
            return failure;
        }
        var tried = exchange.triedDirectors();
        boolean wasOnlyRefused = exchange.furtherOffers != null && exchange.furtherOffers.any() && tried.all() == 0;
        if (tried.any() && !wasOnlyRefused) {
            return RejectionCause.DIRECTOR_RESET;
        }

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
            clusters.recordConnectFailure(failedSlot.endpoint(), connectFailure);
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
                clusters.logWithoutHttp2(failedSlot.endpoint(), reason);
            }
            if (owner != null || !mayTryAnother(connectFailure)) {
                fallBackOrReject(failure);
                return;
            }
        }
        tryNextDirector();
    }

    /// Returns whether another Director may be tried after `connectFailure`, and normally takes that retry from
    /// the retry budget, which spares an overloaded cluster. After a refused connection, the cluster only has
    /// to allow retries: a closed port is no sign of overload, and all the requests of a burst can meet it
    /// before the first refusal has come back.
    private boolean mayTryAnother(ConnectFailure connectFailure) {
        return connectFailure.kind() == ConnectFailure.Kind.REFUSED
                        && connectFailure.cause() == RejectionCause.DIRECTOR_CONNECT_FAILED
                ? exchange.authenticated().routed().cluster().retries().allowsAny()
                : clusters.tryWithdrawRetry(exchange);
    }
}
