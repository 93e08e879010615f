package dev.usher.gateway.data.pipeline;

import dev.usher.gateway.core.config.ListenerSettings;
import dev.usher.gateway.core.exchange.AccessLogEntry;
import dev.usher.gateway.core.exchange.AuthenticatedExchange;
import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.core.exchange.StageResult;
import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.core.net.IpAllowList;
import dev.usher.gateway.core.snapshot.ConfigurationSnapshot;
import dev.usher.gateway.core.snapshot.ListenerPolicy;
import dev.usher.gateway.data.acl.AclStage;
import dev.usher.gateway.data.observability.ListenerMeters;
import dev.usher.gateway.data.relay.http.AccessTokenExtractor;
import dev.usher.gateway.data.relay.http.HttpExchange;
import dev.usher.gateway.data.relay.http.HttpHead;
import dev.usher.gateway.data.relay.http.HttpRelayCallbacks;
import dev.usher.gateway.data.route.RouteStage;
import dev.usher.gateway.data.state.InFlightSlot;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Authorises requests (route, allow-list of the cluster, token), and counts and logs every ended exchange.
///
/// *Confined to one event loop.*
///
/// @param peer the address at the other end of the connection
record HttpRequestPipeline(
        ListenerContext listener,
        ListenerSettings settings,
        EventLoopState state,
        DataPlane dataPlane,
        DataPlaneDependencies shared,
        ListenerMeters meters,
        IpAddress peer)
        implements HttpRelayCallbacks {

    private static final IpAllowList NO_PROXIES = IpAllowList.of(List.of());

    @Override
    public boolean accessLogEnabled() {
        return shared.accessLogEnabled();
    }

    @Override
    public IpAllowList trustedProxies() {
        var policy = state.currentSnapshot().listener(settings.name());
        return policy == null ? NO_PROXIES : policy.trustedProxies();
    }

    @Override
    public StageResult<AuthenticatedExchange> authorise(
            IpAddress source, HttpHead request, AccessTokenExtractor credential) {
        if (dataPlane.memory().scarce()) {
            return new StageResult.Rejected<>(RejectionCause.OVERLOADED);
        }
        var snapshot = state.currentSnapshot();
        var policy = snapshot.listener(settings.name());
        if (policy == null) {
            return new StageResult.Rejected<>(RejectionCause.NOT_READY);
        }
        var result = judge(snapshot, policy, source, request, credential);
        if (result instanceof StageResult.Passed(AuthenticatedExchange(var _, var token)) && token != null) {
            state.tokenUsage.recordUse(token);
        }
        return result;
    }

    /// Runs the same stages as for a new request. One that the same token no longer authorises was revoked.
    @Override
    @SuppressWarnings("ReferenceEquality") // Unchanged parts are the same objects in the next snapshot.
    public StageResult<AuthenticatedExchange> authoriseAgain(
            AuthenticatedExchange previous, IpAddress source, HttpHead request, AccessTokenExtractor credential) {
        var snapshot = state.currentSnapshot();
        var before = previous.routed();
        var policy = Objects.requireNonNullElse(snapshot.listener(settings.name()), before.listener());
        if (policy == before.listener() && snapshot.cluster(before.cluster().name()) == before.cluster()) {
            return new StageResult.Passed<>(previous);
        }
        var denied = AclStage.checkConnection(policy, peer);
        if (denied != null) {
            return new StageResult.Rejected<>(denied);
        }
        var token = previous.token();
        return switch (judge(snapshot, policy, source, request, credential)) {
            case StageResult.Passed(AuthenticatedExchange(var routed, var newToken)) ->
                new StageResult.Passed<>(new AuthenticatedExchange(routed, newToken == null ? token : newToken));
            case StageResult.Rejected(var cause, var routed)
            when cause == RejectionCause.TOKEN_UNKNOWN
                    && token != null
                    && routed != null
                    && routed.cluster().name().equals(before.cluster().name()) -> {
                state.tokenUsage.recordCutExchange(token);
                yield new StageResult.Rejected<>(RejectionCause.TOKEN_REVOKED, routed);
            }
            case StageResult.Rejected<AuthenticatedExchange> rejected -> rejected;
        };
    }

    private StageResult<AuthenticatedExchange> judge(
            ConfigurationSnapshot snapshot,
            ListenerPolicy policy,
            IpAddress source,
            HttpHead request,
            AccessTokenExtractor credential) {
        return switch (RouteStage.route(snapshot, policy, peer, source, request)) {
            case StageResult.Rejected(var cause, var routed) -> new StageResult.Rejected<>(cause, routed);
            case StageResult.Passed(var routed) -> {
                var denied = AclStage.checkClusterAccess(routed);
                yield denied != null
                        ? new StageResult.Rejected<>(denied, routed)
                        : state.tokenStage.authenticate(
                                routed,
                                credential.bytes(),
                                credential.start(),
                                credential.length(),
                                shared.ticker().epochMillis());
            }
        };
    }

    @Override
    public @Nullable RejectionCause tryAddRequest() {
        return listener.limiter.tryAdd(peer);
    }

    @Override
    public void removeRequests(int count) {
        listener.limiter.remove(peer, count);
    }

    @Override
    public void connectUpstream(HttpExchange exchange) {
        new UpstreamConnector(state, dataPlane.reconnectTargets, settings.timeouts(), exchange).tryNextDirector();
    }

    @Override
    public boolean tryWithdrawRetry(HttpExchange exchange) {
        return state.tryWithdrawRetry(exchange);
    }

    @Override
    public void onDirectorFailure(InFlightSlot slot, String reason) {
        state.recordRequestFailure(slot.endpoint(), reason);
    }

    @Override
    public void onEnded(HttpExchange exchange) {
        var summary = exchange.summary();
        var routed = exchange.routed();
        var cause = summary.cause();
        if (cause != null) {
            meters.rejected(cause);
        }
        var exchangeMeters = routed == null
                ? meters.unrouted()
                : meters.forCluster(routed.cluster().name());
        exchangeMeters.finished(summary.status(), summary.totalNanos(), summary.bytesIn(), summary.bytesOut());
        var grpcStatus = summary.grpcStatus();
        if (grpcStatus != null) {
            exchangeMeters.grpcFinished(grpcStatus);
        }
        for (int i = 0; i < summary.retries(); i++) {
            exchangeMeters.retried();
        }
        if (shared.accessLogEnabled()) {
            shared.accessLog().write(accessLogEntry(exchange));
        }
    }

    private AccessLogEntry accessLogEntry(HttpExchange exchange) {
        var summary = exchange.summary();
        var authenticated = exchange.authenticatedOrNull();
        var routed = exchange.routed();
        var token = authenticated == null ? null : authenticated.token();
        var director = summary.director();
        return new AccessLogEntry(
                shared.ticker().epochMillis() - summary.totalNanos() / 1_000_000,
                settings.name(),
                summary.source(),
                peer,
                routed == null ? null : routed.cluster().name(),
                routed == null ? null : routed.service(),
                director == null ? null : director.name(),
                token == null ? null : token.name(),
                summary.requestId(),
                summary.method(),
                summary.path(),
                summary.protocol(),
                summary.status(),
                summary.grpcStatus(),
                summary.cause(),
                summary.detail(),
                summary.bytesIn(),
                summary.bytesOut(),
                summary.retries(),
                summary.timings(),
                null);
    }

    @Override
    public void onEnded(RejectionCause cause) {
        listener.recordRejection(peer, cause, settings.tls() != null, null);
    }

    @Override
    public RejectionCause onInternalError(Throwable error) {
        return dataPlane.reportInternalError(error);
    }

    @Override
    public void onDisconnected() {
        meters.connectionClosed();
    }

    @Override
    public boolean shuttingDown() {
        return dataPlane.shuttingDown();
    }
}
