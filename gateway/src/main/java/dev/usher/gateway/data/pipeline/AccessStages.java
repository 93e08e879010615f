package dev.usher.gateway.data.pipeline;

import dev.usher.gateway.core.exchange.AuthenticatedExchange;
import dev.usher.gateway.core.exchange.PresentedToken;
import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.core.exchange.RoutableRequest;
import dev.usher.gateway.core.exchange.RoutedExchange;
import dev.usher.gateway.core.exchange.StageResult;
import dev.usher.gateway.core.exchange.StageResult.Passed;
import dev.usher.gateway.core.exchange.StageResult.Rejected;
import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.core.snapshot.ConfigurationSnapshot;
import dev.usher.gateway.core.snapshot.ListenerPolicy;
import dev.usher.gateway.data.policy.AclStage;
import dev.usher.gateway.data.policy.RouteStage;
import dev.usher.gateway.data.policy.TokenAuthenticationStage;
import org.jspecify.annotations.Nullable;

/// The only copy of the order of the stages. The [Authoriser] runs them for traffic, and a [RememberedRun] for a
/// snapshot that is only proposed. *Confined to one thread.*
abstract class AccessStages {
    final boolean isHttp;

    AccessStages(boolean isHttp) {
        this.isHttp = isHttp;
    }

    /// The order: client certificate, route, the first cluster's allow-list and tokens, fallback.
    ///
    /// @param bound the route of an exchange that is in flight and cannot change its Director; else null
    final StageResult<AuthenticatedExchange> runStages(
            ListenerPolicy policy,
            IpAddress source,
            RoutableRequest request,
            PresentedToken token,
            @Nullable RoutedExchange bound) {
        long nowMillis = nowMillis();
        if (hasInvalidCertificate(policy, nowMillis)) {
            return new Rejected<>(RejectionCause.CLIENT_CERTIFICATE_INVALID);
        }
        return switch (RouteStage.route(snapshot(), policy, peerOf(source), source, request)) {
            case Rejected(var cause, var routed, var _, var _) -> new Rejected<>(cause, routed);
            case Passed(var first) -> {
                var result = checkAccess(first, token, nowMillis);
                if (first.target().fallback() != null && result instanceof Passed(var passed)) {
                    result = new Passed<>(applyFallback(passed, bound));
                }
                if (result instanceof Passed(var passed) && passed.routed().mayLeavePrefix(request)) {
                    yield new Rejected<>(RejectionCause.BAD_REQUEST, passed.routed(), passed.token());
                }
                yield isHttp ? TokenAuthenticationStage.checkHeaders(result) : result;
            }
        };
    }

    final StageResult<AuthenticatedExchange> checkAccess(RoutedExchange routed, PresentedToken token, long now) {
        var denied = AclStage.checkClusterAccess(routed);
        return denied == null ? authenticate(routed, token, now) : new Rejected<>(denied, routed);
    }

    abstract ConfigurationSnapshot snapshot();

    abstract long nowMillis();

    abstract boolean hasInvalidCertificate(ListenerPolicy policy, long nowMillis);

    /// The address at the other end of the connection.
    abstract IpAddress peerOf(IpAddress source);

    abstract StageResult<AuthenticatedExchange> authenticate(RoutedExchange routed, PresentedToken token, long now);

    abstract AuthenticatedExchange applyFallback(AuthenticatedExchange exchange, @Nullable RoutedExchange bound);
}
