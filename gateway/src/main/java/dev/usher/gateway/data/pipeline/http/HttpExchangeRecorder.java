package dev.usher.gateway.data.pipeline.http;

import dev.usher.gateway.core.config.listener.ServiceTarget;
import dev.usher.gateway.core.exchange.AccessLogEntry.DeviceConnection;
import dev.usher.gateway.core.exchange.AccessLogEntry.Timings;
import dev.usher.gateway.core.exchange.AuthenticatedExchange;
import dev.usher.gateway.core.exchange.ExchangeOutcome;
import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.core.snapshot.Token;
import dev.usher.gateway.data.access.Authoriser;
import dev.usher.gateway.data.count.OpenChallenges;
import dev.usher.gateway.data.count.RequestCounter;
import dev.usher.gateway.data.listener.AdmittedConnection;
import dev.usher.gateway.data.listener.CloseDetails;
import dev.usher.gateway.data.loop.EventLoopState;
import dev.usher.gateway.data.observability.DecisionRecord;
import dev.usher.gateway.data.relay.http.exchange.ExchangeRecorder;
import dev.usher.gateway.data.relay.http.exchange.ExchangeSummary;

/// Counts and logs the requests of one connection. *Confined to one event loop.*
record HttpExchangeRecorder(
        AdmittedConnection connection,
        Authoriser authoriser,
        EventLoopState state,
        boolean accessLogEnabled,
        OpenChallenges challenges)
        implements ExchangeRecorder {

    private static final System.Logger LOG = System.getLogger(HttpExchangeRecorder.class.getName());

    HttpExchangeRecorder(
            AdmittedConnection connection, Authoriser authoriser, EventLoopState state, boolean accessLogEnabled) {
        this(connection, authoriser, state, accessLogEnabled, new OpenChallenges());
    }

    @Override
    public boolean recordsRequests() {
        return connection.listener().recordsExchanges();
    }

    @Override
    public boolean isTapped() {
        return connection.listener().isTapped();
    }

    @Override
    public boolean countForToken(AuthenticatedExchange exchange, int requests, long bytes) {
        return state.tokenTraffic.count(exchange, requests, bytes, state.http.loop.clock.nanos());
    }

    @Override
    public boolean countForRelay(AuthenticatedExchange exchange, int requests, long bytes) {
        return state.tokenTraffic.countWithoutTenant(exchange, requests, bytes, state.http.loop.clock.nanos());
    }

    @Override
    public void onTenantPart(ExchangeSummary part, ExchangeSummary export) {
        counter().onTenantPart(part);
        var token = part.token();
        if (token != null && part.fate() != ExchangeOutcome.Fate.DELIVERED) {
            export.addFailedTenant(token.tenant());
        }
        var tap = connection.listener().tapPoint(token);
        if (tap != null && token != null) {
            part.copyRequestLine(export);
            part.setDetail("part of tenant " + token.tenant() + (part.detail() == null ? "" : ": " + part.detail()));
            tap.onRecord(
                    record(part, Timings.total(part.totalNanos())),
                    export.content().type(),
                    null);
        }
    }

    @Override
    public void onOpen(ExchangeSummary summary, long bytesIn, long completeNanos) {
        counter().onOpen(summary, bytesIn, completeNanos);
    }

    @Override
    public void onEnded(ExchangeSummary summary) {
        counter().onEnded(summary, challenges);
        var routed = summary.routed();
        if (summary.cause() == RejectionCause.LOOP_DETECTED && routed != null) {
            warnOfLoop(routed.target().first());
        }

        if (recordsRequests()) {
            var record = record(summary, summary.timings());
            var tap = connection.listener().tapPoint(summary.token());
            if (tap != null) {
                tap.onRecord(record, summary.content().type(), summary.content().encoding());
            }
            connection.listener().record(record, state.served);
            var span = summary.span();
            if (span != null && span.isSampled()) {
                span.end(record.entry(), summary.outcome());
            }
        }
    }

    private RequestCounter counter() {
        return new RequestCounter(connection.listener().meters, state.tallies, state.tokenTraffic);
    }

    private void warnOfLoop(ServiceTarget service) {
        connection
                .listener()
                .loopWarnings
                .log(suppressed -> LOG.log(
                        System.Logger.Level.WARNING,
                        "listener {0}: a request for {1} has come back from {2} and gets loop_detected;"
                                + " correct the Director, fallback or copy that leads back to the gateway{3}",
                        connection.listener().name,
                        service,
                        connection.peer(),
                        suppressed));
    }

    @Override
    public DecisionRecord liveRecord(ExchangeSummary summary) {
        return record(summary, Timings.total(connection.listener().ticker.nanos() - summary.startedNanos()));
    }

    private DecisionRecord record(ExchangeSummary summary, Timings timings) {
        var authenticated = summary.authenticatedOrNull();
        var director = summary.director();
        var subject = connection.certificate().subject();
        var client = subject == null ? null : new DeviceConnection(null, 0, subject);
        var token = authenticated == null ? Token.nameIfJwt(summary.token()) : authenticated.tokenName();
        var detail = summary.detail() == null ? authoriser.detail(summary.cause()) : summary.detail();
        return connection
                .listener()
                .newRecord(connection.peer(), summary.source(), summary.protocol())
                .request(summary.requestId(), summary.method(), summary.path())
                .directorPath(summary.directorPath())
                .routed(summary.routed(), authenticated != null, token)
                .director(director == null ? null : director.name(), summary.choice(), summary.retries())
                .response(summary.status(), summary.grpcStatus())
                .answer(summary.outcome(), summary.quote())
                .relayed(summary.bytesIn(), summary.bytesOut(), timings, client)
                .build(summary.cause(), detail);
    }

    @Override
    public void onEnded(RejectionCause cause) {
        connection.recordRejection(cause, null);
    }

    @Override
    public void onHttp2() {
        connection.speaksHttp2().set(true);
    }

    @Override
    public void onFirstRequest() {
        counter().onFirstRequest();
    }

    @Override
    public void onFirstRequestOverdue() {
        connection.recordRejection(RejectionCause.IDLE_TIMEOUT, CloseDetails.NO_REQUEST);
    }

    @Override
    public RejectionCause onInternalError(Throwable error) {
        return state.process.reportInternalError(error);
    }

    @Override
    public void onDisconnected() {
        counter().onClosed(challenges);
        connection.listener().meters.connectionClosed();
    }
}
