package dev.usher.gateway.data.relay.http;

import dev.usher.gateway.core.config.listener.ListenerSettings.TokenRequirement;
import dev.usher.gateway.core.exchange.AuthenticatedExchange;
import dev.usher.gateway.core.exchange.PresentedToken;
import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.core.exchange.RoutableRequest;
import dev.usher.gateway.core.exchange.StageResult;
import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.core.net.IpAllowList;
import dev.usher.gateway.data.count.InFlightSlot;
import dev.usher.gateway.data.director.DirectorRuntimeState;
import dev.usher.gateway.data.observability.DecisionRecord;
import dev.usher.gateway.data.relay.http.exchange.AcceptedConnection;
import dev.usher.gateway.data.relay.http.exchange.ExchangeRecorder;
import dev.usher.gateway.data.relay.http.exchange.ExchangeSummary;
import dev.usher.gateway.data.relay.http.exchange.HttpExchange;
import dev.usher.gateway.data.relay.http.exchange.RequestAuthoriser;
import dev.usher.gateway.data.relay.http.exchange.RequestDispatcher;
import dev.usher.gateway.data.relay.http.exchange.RequestStages;
import dev.usher.gateway.data.relay.http.message.LoopMarks;
import dev.usher.gateway.testkit.SampleExchanges;
import org.jspecify.annotations.Nullable;

/// Rejects every request: for lack of a token, or of a Director.
public class RejectingStages implements AcceptedConnection, RequestAuthoriser, RequestDispatcher, ExchangeRecorder {

    public boolean authorises;

    public RequestStages all() {
        return new RequestStages(this, this, this, this);
    }

    @Override
    public LoopMarks loopMarks() {
        return new LoopMarks(0);
    }

    @Override
    public boolean belongsTo(Object listener) {
        return false;
    }

    @Override
    public @Nullable RejectionCause expiry(AuthenticatedExchange exchange, long nowMillis) {
        return null;
    }

    @Override
    public DecisionRecord liveRecord(ExchangeSummary summary) {
        throw new AssertionError("nothing is recorded");
    }

    @Override
    public boolean accessLogEnabled() {
        return false;
    }

    @Override
    public IpAllowList trustedProxies() {
        return SampleExchanges.sources();
    }

    @Override
    public @Nullable RejectionCause tryAddRequest() {
        return null;
    }

    @Override
    public @Nullable Runnable holdPlace(AuthenticatedExchange request) {
        return null;
    }

    @Override
    public boolean isListenerNearlyFull() {
        return false;
    }

    @Override
    public void addRequest() {}

    @Override
    public void removeRequests(int count) {}

    @Override
    public StageResult<AuthenticatedExchange> authorise(
            IpAddress source, RoutableRequest request, PresentedToken credential) {
        if (!authorises) {
            return new StageResult.Rejected<>(RejectionCause.TOKEN_MISSING);
        }
        var listener = SampleExchanges.listener(
                TokenRequirement.AS_CLUSTER, null, SampleExchanges.route(null, null, "eu-west"));
        var cluster = SampleExchanges.cluster("eu-west", true, null);
        return new StageResult.Passed<>(
                new AuthenticatedExchange(SampleExchanges.routed(listener, cluster, source), null));
    }

    @Override
    public StageResult<AuthenticatedExchange> authoriseAgain(
            AuthenticatedExchange previous, IpAddress source, RoutableRequest request, PresentedToken credential) {
        return new StageResult.Passed<>(previous);
    }

    @Override
    public @Nullable AuthenticatedExchange authoriseAtFallback(
            AuthenticatedExchange exchange, RoutableRequest request) {
        return null;
    }

    @Override
    public void connectUpstream(HttpExchange exchange) {
        exchange.reject(RejectionCause.NO_HEALTHY_DIRECTOR);
    }

    @Override
    public boolean tryWithdrawRetry(HttpExchange exchange) {
        return false;
    }

    @Override
    public void onRefusalOfSendersHost(HttpExchange exchange, int status) {
        throw new AssertionError(status);
    }

    @Override
    public void onDirectorFailure(InFlightSlot slot, String reason) {
        throw new AssertionError(reason);
    }

    @Override
    public RejectionCause onInternalError(Throwable error) {
        throw new AssertionError(error);
    }

    @Override
    public boolean countForToken(AuthenticatedExchange exchange, int requests, long bytes) {
        return false;
    }

    @Override
    public void onEnded(ExchangeSummary summary) {}

    @Override
    public void onEnded(RejectionCause cause) {}

    @Override
    public void onDisconnected() {}

    @Override
    public @Nullable RejectionCause whyWebSocketCloses(DirectorRuntimeState director) {
        return null;
    }

    @Override
    public boolean movesToSuccessor() {
        return false;
    }

    @Override
    public boolean closesAfterResponse() {
        return false;
    }

    @Override
    public boolean isOutdated() {
        return false;
    }

    @Override
    public boolean recordsRequests() {
        return false;
    }

    @Override
    public byte[] clientCertificateLine() {
        return new byte[0];
    }
}
