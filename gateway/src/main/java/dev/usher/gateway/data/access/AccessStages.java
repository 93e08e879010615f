package dev.usher.gateway.data.access;

import dev.usher.gateway.core.config.cluster.ServiceQuery;
import dev.usher.gateway.core.exchange.AuthenticatedExchange;
import dev.usher.gateway.core.exchange.IngestRequests;
import dev.usher.gateway.core.exchange.PresentedToken;
import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.core.exchange.RememberedRequest;
import dev.usher.gateway.core.exchange.RoutableRequest;
import dev.usher.gateway.core.exchange.RoutedExchange;
import dev.usher.gateway.core.exchange.StageResult;
import dev.usher.gateway.core.exchange.StageResult.Passed;
import dev.usher.gateway.core.exchange.StageResult.Rejected;
import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.core.snapshot.ConfigurationSnapshot;
import dev.usher.gateway.core.snapshot.ListenerPolicy;
import dev.usher.gateway.core.snapshot.SenderAttributes;
import dev.usher.gateway.core.snapshot.Token;
import dev.usher.gateway.data.policy.AclStage;
import dev.usher.gateway.data.policy.RouteStage;
import dev.usher.gateway.data.policy.TokenAuthenticationStage;
import dev.usher.gateway.data.policy.TokenOwner;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Runs the stages that decide about access, and is the only place that defines their order. The [Authoriser]
/// runs them for traffic, and a `RememberedRun` for a snapshot that is only proposed. *Confined to one thread.*
public abstract class AccessStages {
    /// The detail of a refusal that keeps a service's secret or tenant from a request.
    private static final String ONLY_INGEST = "The service adds a secret or a tenant, so only requests of ingest"
            + " protocols pass, unless the route names other paths with match.path_prefix (flag: --path-prefix).";

    private static final String FEW_ARGUMENTS = "The query may have at most " + ServiceQuery.SENDER_ARGUMENTS_MAX
            + " arguments where the service sets some.";

    final boolean isHttp;

    public AccessStages(boolean isHttp) {
        this.isHttp = isHttp;
    }

    /// Decides whether an exchange is allowed, and where it goes. It first finds the token's cluster if routes
    /// depend on that. The stages then run in this order: client certificate, route, the first cluster's
    /// allow-list and tokens, fallback.
    ///
    /// @param bound the route of an exchange that is in flight and cannot change its Director; else null
    public final StageResult<AuthenticatedExchange> runStages(
            ListenerPolicy policy,
            IpAddress source,
            RoutableRequest request,
            PresentedToken token,
            @Nullable RoutedExchange bound) {
        if (policy.table().tokenOwners() == null) {
            return runStages(policy, source, request, token, bound, TokenOwner.MISSING);
        }
        var owner = ownerOf(token, policy, source);
        if (owner.equals(TokenOwner.MISSING)) {
            if (!isHttp) {
                // A TCP connection has to send its token before a later route may take or refuse it.
                return new Rejected<>(RejectionCause.TOKEN_MISSING);
            }
        } else if (policy.table().lacksClusters() && TokenOwner.isNone(owner)) {
            owner = new Rejected<>(RejectionCause.NOT_READY);
        }
        return runStages(policy, source, request, token, bound, owner);
    }

    /// Runs the stages (client certificate, route, allow-list, token, fallback) for an exchange whose token's
    /// cluster has already been looked up.
    ///
    /// @param owner the cluster that the token chooses, or why it chooses none
    final StageResult<AuthenticatedExchange> runStages(
            ListenerPolicy policy,
            IpAddress source,
            RoutableRequest request,
            PresentedToken token,
            @Nullable RoutedExchange bound,
            StageResult<TokenOwner> owner) {
        long nowMillis = nowMillis();
        if (hasInvalidCertificate(policy, nowMillis)) {
            return new Rejected<>(RejectionCause.CLIENT_CERTIFICATE_INVALID);
        }
        return switch (RouteStage.route(snapshot(), policy, peerOf(source), source, request, owner)) {
            case Rejected(var cause, var routed, var refused, var detail, var unavailable) ->
                new Rejected<>(cause, routed, refused, detail, unavailable);
            case Passed(var found) -> {
                var first = policy.senderAttributes().isEmpty() ? found : withSenderAttributes(found);
                var result = checkAccess(first, tokenAt(first, token, owner), nowMillis);
                if (first.target().fallback() != null && result instanceof Passed(var passed)) {
                    result = new Passed<>(applyFallback(passed, bound));
                }
                if (result instanceof Passed(var passed) && passed.routed().mayLeavePrefix(request)) {
                    yield new Rejected<>(RejectionCause.BAD_REQUEST, passed.routed(), passed.token());
                }
                if (isHttp
                        && result instanceof Passed(var passed)
                        && passed.routed().mayCrowdOutQuery(request)) {
                    yield new Rejected<>(RejectionCause.BAD_REQUEST, passed.routed(), passed.token(), FEW_ARGUMENTS);
                }
                // The path of a remembered request is not known.
                if (isHttp
                        && result instanceof Passed(var passed)
                        && !(request instanceof RememberedRequest)
                        && passed.routed().wouldMisuseIdentity(request)) {
                    yield new Rejected<>(
                            IngestRequests.refusalOf(request), passed.routed(), passed.token(), ONLY_INGEST);
                }
                yield isHttp ? TokenAuthenticationStage.checkHeaders(result, request) : result;
            }
        };
    }

    /// Gives the exchange the attributes of its certificate and Device. A route that waives the token gives none,
    /// because it must not open a tenant to a sender that otherwise needs a token.
    private RoutedExchange withSenderAttributes(RoutedExchange routed) {
        var attributes = attributesOf(routed.listener().senderAttributes(), routed.source());
        return attributes.isEmpty() || routed.tokenWaived() ? routed : routed.withSenderAttributes(attributes);
    }

    /// Returns the token to check on the route that was taken. A stored token that has chosen its cluster is
    /// returned as known, so that it is not hashed again. On any other route, the check starts again with the
    /// first credential that was sent.
    private static PresentedToken tokenAt(RoutedExchange routed, PresentedToken sent, StageResult<TokenOwner> owner) {
        if (routed.isChosenByToken()) {
            return owner instanceof Passed(var found) && found.token().jwt() == null
                    ? new PresentedToken.Known(found.token())
                    : sent;
        }
        if (routed.listener().table().tokenOwners() != null && sent instanceof PresentedToken.Value value) {
            value.rewind();
        }
        return sent;
    }

    public final StageResult<TokenOwner> ownerOfKnown(@Nullable Token token, ListenerPolicy policy, IpAddress source) {
        return token == null
                ? TokenOwner.MISSING
                : TokenOwner.choose(TokenOwner.allOf(token, policy, snapshot()), policy, source, nowMillis());
    }

    final StageResult<AuthenticatedExchange> checkAccess(RoutedExchange routed, PresentedToken token, long now) {
        var denied = AclStage.checkClusterAccess(routed);
        return denied == null ? authenticate(routed, token, now) : new Rejected<>(denied, routed);
    }

    public abstract ConfigurationSnapshot snapshot();

    public abstract long nowMillis();

    public abstract boolean hasInvalidCertificate(ListenerPolicy policy, long nowMillis);

    /// Returns the attributes of the client at `source`: those of its certificate, and then those of its Device.
    public abstract Map<String, String> attributesOf(SenderAttributes senders, IpAddress source);

    /// Returns the address at the other end of the connection of the client at `source`. It differs from
    /// `source` behind a proxy.
    public abstract IpAddress peerOf(IpAddress source);

    public abstract StageResult<AuthenticatedExchange> authenticate(
            RoutedExchange routed, PresentedToken token, long now);

    /// Returns the cluster that `token` belongs to, or why there is none. Called only for a listener with
    /// `cluster_of: token`.
    public abstract StageResult<TokenOwner> ownerOf(PresentedToken token, ListenerPolicy policy, IpAddress source);

    public abstract AuthenticatedExchange applyFallback(AuthenticatedExchange exchange, @Nullable RoutedExchange bound);
}
