package dev.usher.gateway.data.relay.http;

import dev.usher.gateway.core.config.listener.ListenerSettings.TokenRequirement;
import dev.usher.gateway.core.exchange.AuthenticatedExchange;
import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.core.exchange.StageResult;
import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.core.net.IpAllowList;
import dev.usher.gateway.data.state.InFlightSlot;
import dev.usher.gateway.testkit.SampleExchanges;
import org.jspecify.annotations.Nullable;

/// Rejects every request: for lack of a token, or of a Director.
class RejectingCallbacks implements HttpRelayCallbacks {

    boolean authorises;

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
    public void removeRequests(int count) {}

    @Override
    public StageResult<AuthenticatedExchange> authorise(
            IpAddress source, HttpHead request, AccessTokenExtractor credential) {
        if (!authorises) {
            return new StageResult.Rejected<>(RejectionCause.TOKEN_MISSING);
        }
        var listener = SampleExchanges.listener(TokenRequirement.AS_CLUSTER, null);
        var cluster = SampleExchanges.cluster("eu-west", true, null);
        return new StageResult.Passed<>(
                new AuthenticatedExchange(SampleExchanges.routed(listener, cluster, source), null));
    }

    @Override
    public StageResult<AuthenticatedExchange> authoriseAgain(
            AuthenticatedExchange previous, IpAddress source, HttpHead request, AccessTokenExtractor credential) {
        return new StageResult.Passed<>(previous);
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
    public void onDirectorFailure(InFlightSlot slot, String reason) {
        throw new AssertionError(reason);
    }

    @Override
    public RejectionCause onInternalError(Throwable error) {
        throw new AssertionError(error);
    }

    @Override
    public void onEnded(HttpExchange exchange) {}

    @Override
    public void onEnded(RejectionCause cause) {}

    @Override
    public void onDisconnected() {}

    @Override
    public boolean closesAfterResponse() {
        return false;
    }

    @Override
    public boolean isConnectionOutdated() {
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
