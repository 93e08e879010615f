package dev.usher.gateway.data.pipeline;

import dev.usher.gateway.core.exchange.AccessLogEntry;
import dev.usher.gateway.core.exchange.AuthenticatedExchange;
import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.core.exchange.StageResult;
import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.core.net.IpAllowList;
import dev.usher.gateway.core.snapshot.ConfigurationSnapshot;
import dev.usher.gateway.core.snapshot.ListenerPolicy;
import dev.usher.gateway.data.acl.AclStage;
import dev.usher.gateway.data.auth.TokenAuthenticationStage;
import dev.usher.gateway.data.explain.DecisionRecord;
import dev.usher.gateway.data.observability.ListenerMeters;
import dev.usher.gateway.data.relay.http.exchange.AcceptedConnection;
import dev.usher.gateway.data.relay.http.exchange.ExchangeRecorder;
import dev.usher.gateway.data.relay.http.exchange.ExchangeSummary;
import dev.usher.gateway.data.relay.http.exchange.HttpExchange;
import dev.usher.gateway.data.relay.http.exchange.RequestAuthoriser;
import dev.usher.gateway.data.relay.http.exchange.RequestDispatcher;
import dev.usher.gateway.data.relay.http.message.AccessTokenExtractor;
import dev.usher.gateway.data.relay.http.message.HttpHead;
import dev.usher.gateway.data.relay.http.message.TraceContextFields;
import dev.usher.gateway.data.route.RouteStage;
import dev.usher.gateway.data.state.InFlightSlot;
import dev.usher.gateway.data.tls.PresentedCertificate;
import io.netty.channel.Channel;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Authorises the requests of one connection (client certificate, load, route, allow-list of the cluster, token),
/// applies the rate limits, and counts and logs every ended exchange.
///
/// *Confined to one event loop.*
final class HttpRequestPipeline implements AcceptedConnection, RequestAuthoriser, RequestDispatcher, ExchangeRecorder {
    private static final IpAllowList NO_PROXIES = IpAllowList.of(List.of());
    private static final byte[] NO_LINE = {};

    /// Longer paths are cut, as `explain` keeps thousands of them. The access log shows less.
    private static final int REMEMBERED_PATH_MAX = 2_100;

    private final ListenerContext listener;
    private final AppliedListenerSettings setup;
    private final EventLoopState state;
    private final DataPlane dataPlane;
    private final DataPlaneDependencies shared;
    private final ListenerMeters meters;
    private final IpAddress peer;
    private final IpAddress client;
    private final PresentedCertificate certificate;
    private byte @Nullable [] certificateLine;

    /// @param client the address at the other end of `channel`, or the one in its PROXY header
    HttpRequestPipeline(
            ListenerContext listener,
            AppliedListenerSettings setup,
            Channel channel,
            IpAddress client,
            PresentedCertificate certificate) {
        this.listener = listener;
        this.setup = setup;
        this.state = listener.dataPlane.stateOf(channel.eventLoop());
        this.dataPlane = listener.dataPlane;
        this.shared = listener.shared;
        this.meters = listener.meters;
        this.peer = ConnectionAdmission.peer(channel);
        this.client = client;
        this.certificate = certificate;
    }

    @Override
    public boolean belongsTo(Object other) {
        return listener.equals(other);
    }

    @Override
    public boolean accessLogEnabled() {
        return shared.accessLogEnabled();
    }

    @Override
    public boolean recordsRequests() {
        return shared.recordsExchanges();
    }

    @Override
    public byte[] clientCertificateLine() {
        if (certificateLine == null) {
            var subject = certificate.subject();
            certificateLine = subject == null
                    ? NO_LINE
                    : ("X-Usher-Client-Subject: " + escapeSubject(subject) + "\r\n")
                            .getBytes(StandardCharsets.US_ASCII);
        }
        return certificateLine;
    }

    /// Writes each byte that is not printable ASCII as a backslash and two digits, which RFC 4514 allows.
    private static String escapeSubject(String subject) {
        var text = new StringBuilder();
        for (byte each : subject.getBytes(StandardCharsets.UTF_8)) {
            text.append(
                    each >= ' ' && each <= '~'
                            ? String.valueOf((char) each)
                            : "\\" + HexFormat.of().withUpperCase().toHexDigits(each));
        }
        return text.toString();
    }

    @Override
    public @Nullable RejectionCause expiry(AuthenticatedExchange exchange, long nowMillis) {
        if (TokenAuthenticationStage.expired(exchange, nowMillis)) {
            return RejectionCause.TOKEN_EXPIRED;
        }
        if (listener.certificateProblem(certificate, exchange.routed().listener(), nowMillis) != null) {
            return RejectionCause.CLIENT_CERTIFICATE_INVALID;
        }
        return hasUnlistedProxy() ? RejectionCause.LISTENER_CHANGED : null;
    }

    /// Whether the client's address is from a proxy that is no longer in `proxy_protocol.accept_from`.
    boolean hasUnlistedProxy() {
        return !client.equals(peer) && !listener.sendsProxyHeaders(peer);
    }

    @Override
    public boolean isOutdated() {
        return listener.isClosed()
                || listener.setup().generation() != setup.generation()
                || certificate.problem() != null;
    }

    @Override
    public IpAllowList trustedProxies() {
        var policy = listener.policy(state.currentSnapshot());
        return policy == null ? NO_PROXIES : policy.trustedProxies();
    }

    @Override
    public StageResult<AuthenticatedExchange> authorise(
            IpAddress source, HttpHead request, AccessTokenExtractor credential) {
        if (dataPlane.memory().scarce() || !dataPlane.overload.tryAdmitRequest(source)) {
            return new StageResult.Rejected<>(RejectionCause.OVERLOADED);
        }
        var snapshot = state.currentSnapshot();
        var policy = listener.policy(snapshot);
        if (policy == null) {
            return new StageResult.Rejected<>(RejectionCause.NOT_READY);
        }
        if (hasUnlistedProxy()
                || listener.isClosed()
                        && listener.isPastDeadline(shared.ticker().nanos())) {
            return new StageResult.Rejected<>(RejectionCause.LISTENER_CHANGED);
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
        var policy = Objects.requireNonNullElse(listener.policy(snapshot), before.listener());
        if (policy == before.listener() && snapshot.cluster(before.cluster().name()) == before.cluster()) {
            return new StageResult.Passed<>(previous);
        }
        var denied = AclStage.checkConnection(policy, client);
        if (denied != null) {
            return new StageResult.Rejected<>(denied);
        }
        var token = previous.token();
        return switch (judge(snapshot, policy, source, request, credential)) {
            case StageResult.Passed(AuthenticatedExchange(var routed, var newToken)) ->
                new StageResult.Passed<>(new AuthenticatedExchange(routed, newToken == null ? token : newToken));
            case StageResult.Rejected(var cause, var routed)
            when (cause == RejectionCause.TOKEN_UNKNOWN || cause == RejectionCause.TOKEN_REVOKED)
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
        long nowMillis = shared.ticker().epochMillis();
        if (listener.certificateProblem(certificate, policy, nowMillis) != null) {
            return new StageResult.Rejected<>(RejectionCause.CLIENT_CERTIFICATE_INVALID);
        }
        return switch (RouteStage.route(snapshot, policy, peer, source, request)) {
            case StageResult.Rejected(var cause, var routed) -> new StageResult.Rejected<>(cause, routed);
            case StageResult.Passed(var routed) -> {
                var denied = AclStage.checkClusterAccess(routed);
                yield denied != null
                        ? new StageResult.Rejected<>(denied, routed)
                        : state.tokenStage.authenticate(
                                routed, credential.bytes(), credential.start(), credential.length(), nowMillis);
            }
        };
    }

    @Override
    public @Nullable RejectionCause tryAddRequest() {
        return listener.limiter.tryAdd(client);
    }

    @Override
    public void removeRequests(int count) {
        listener.limiter.remove(client, count);
    }

    @Override
    public void connectUpstream(HttpExchange exchange) {
        if (exchange.triedDirectors().all() == 0) {
            var limit = reachedRateLimit(exchange);
            if (limit != null) {
                exchange.summary().setDetail(limit);
                exchange.reject(RejectionCause.RATE_LIMITED);
                return;
            }
            startSpan(exchange);
        }
        new UpstreamConnector(
                        state, dataPlane.reconnectTargets, setup.settings().timeouts(), exchange)
                .tryNextDirector();
    }

    private void startSpan(HttpExchange exchange) {
        var tracer = shared.options().tracer();
        if (tracer != null) {
            var span = tracer.start(name -> TraceContextFields.value(exchange.requestHead(), name));
            TraceContextFields.replace(exchange.requestHead(), span);
            exchange.summary().setSpan(span);
        }
    }

    /// Only authorised requests count, so that nobody uses up the allowance of an address or a token without one.
    private @Nullable String reachedRateLimit(HttpExchange exchange) {
        var token = exchange.authenticated().token();
        return listener.setup()
                .rates()
                .countRequest(
                        exchange.summary().source(),
                        token == null ? certificate.id() : token.digest(),
                        state.httpState.loop.lastNanos());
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
    public void onEnded(ExchangeSummary summary) {
        var routed = summary.routed();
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
        if (shared.recordsExchanges()) {
            var record = record(summary, summary.timings());
            listener.record(record, state);
            var span = summary.span();
            if (span != null && span.isSampled()) {
                span.end(record.entry());
            }
        }
    }

    @Override
    public DecisionRecord liveRecord(ExchangeSummary summary) {
        return record(
                summary, new AccessLogEntry.Timings(-1, -1, -1, shared.ticker().nanos() - summary.startedNanos()));
    }

    private DecisionRecord record(ExchangeSummary summary, AccessLogEntry.Timings timings) {
        return DecisionRecord.of(
                accessLogEntry(summary, timings),
                summary.routed(),
                summary.authenticatedOrNull() != null,
                summary.choice());
    }

    private AccessLogEntry accessLogEntry(ExchangeSummary summary, AccessLogEntry.Timings timings) {
        var authenticated = summary.authenticatedOrNull();
        var routed = summary.routed();
        var token = authenticated == null ? null : authenticated.token();
        var director = summary.director();
        var path = summary.path();
        var subject = certificate.subject();
        return new AccessLogEntry(
                shared.ticker().epochMillis() - timings.totalNanos() / 1_000_000,
                listener.name,
                summary.source(),
                peer,
                routed == null ? null : routed.cluster().name(),
                routed == null ? null : routed.service(),
                director == null ? null : director.name(),
                token == null ? null : token.name(),
                summary.requestId(),
                summary.method(),
                path == null || path.length() <= REMEMBERED_PATH_MAX ? path : path.substring(0, REMEMBERED_PATH_MAX),
                summary.protocol(),
                summary.status(),
                summary.grpcStatus(),
                summary.cause(),
                summary.detail() == null ? detail(summary.cause()) : summary.detail(),
                summary.bytesIn(),
                summary.bytesOut(),
                summary.retries(),
                timings,
                subject == null ? null : new AccessLogEntry.DeviceConnection(null, 0, subject));
    }

    /// What only the pipeline knows about a cause.
    private @Nullable String detail(@Nullable RejectionCause cause) {
        if (cause == RejectionCause.OVERLOADED) {
            return dataPlane.memory().scarce()
                    ? ConnectionAdmission.MEMORY_SCARCE
                    : dataPlane.overload.isShedding() ? dataPlane.overload.reason() : null;
        }
        return cause == RejectionCause.CLIENT_CERTIFICATE_INVALID ? certificate.problem() : null;
    }

    @Override
    public void onEnded(RejectionCause cause) {
        recordRejection(cause, null);
    }

    /// Counts and logs that the gateway closed the connection outside a request.
    void recordRejection(RejectionCause cause, @Nullable String detail) {
        listener.recordRejection(peer, client, new StageResult.Rejected<>(cause), setup.certificates() != null, detail);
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
    public boolean closesAfterResponse() {
        return dataPlane.shuttingDown() || isOutdated();
    }
}
