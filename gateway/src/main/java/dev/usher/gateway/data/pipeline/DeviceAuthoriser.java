package dev.usher.gateway.data.pipeline;

import dev.usher.gateway.core.exchange.AuthenticatedExchange;
import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.core.exchange.RoutableRequest;
import dev.usher.gateway.core.exchange.RoutedExchange;
import dev.usher.gateway.core.exchange.StageResult;
import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.core.snapshot.Token;
import dev.usher.gateway.data.acl.AclStage;
import dev.usher.gateway.data.auth.TokenAuthenticationStage;
import dev.usher.gateway.data.route.RouteStage;
import org.jspecify.annotations.Nullable;

/// Runs the stages that decide on a TCP connection or a UDP source. *Stateless;* to be called on the event loop of
/// `state`.
final class DeviceAuthoriser {
    private DeviceAuthoriser() {}

    /// Finds the cluster and service, and checks the cluster's allow-list. The token is not checked yet.
    ///
    /// @param peer the address at the other end of the socket
    /// @param source the peer, or the address in its PROXY header
    static StageResult<RoutedExchange> route(
            EventLoopState state, ListenerContext listener, IpAddress peer, IpAddress source, RoutableRequest request) {
        var snapshot = state.currentSnapshot();
        var policy = listener.policy(snapshot);
        if (policy == null) {
            return new StageResult.Rejected<>(RejectionCause.NOT_READY);
        }
        var result = RouteStage.route(snapshot, policy, peer, source, request);
        if (result instanceof StageResult.Passed(var routed)) {
            var denied = AclStage.checkClusterAccess(routed);
            return denied == null ? result : new StageResult.Rejected<>(denied, routed);
        }
        return result;
    }

    /// Checks the token of what was routed, if one is required.
    ///
    /// @param token the one that a connection was accepted with; null for none, and for UDP
    static StageResult<AuthenticatedExchange> authenticate(
            StageResult<RoutedExchange> routing, @Nullable Token token, long nowMillis) {
        return switch (routing) {
            case StageResult.Rejected(var cause, var routed) -> new StageResult.Rejected<>(cause, routed);
            case StageResult.Passed(var routed) -> TokenAuthenticationStage.authenticateAgain(routed, token, nowMillis);
        };
    }
}
