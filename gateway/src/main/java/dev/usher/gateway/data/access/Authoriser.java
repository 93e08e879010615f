package dev.usher.gateway.data.access;

import dev.usher.gateway.core.config.cluster.TokenByteRate;
import dev.usher.gateway.core.config.listener.RoutingRule;
import dev.usher.gateway.core.config.listener.TcpListenerSettings;
import dev.usher.gateway.core.exchange.AuthenticatedExchange;
import dev.usher.gateway.core.exchange.JwtVerifier;
import dev.usher.gateway.core.exchange.PresentedToken;
import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.core.exchange.RoutableRequest;
import dev.usher.gateway.core.exchange.RoutedExchange;
import dev.usher.gateway.core.exchange.ServerName;
import dev.usher.gateway.core.exchange.StageResult;
import dev.usher.gateway.core.exchange.StageResult.Passed;
import dev.usher.gateway.core.exchange.StageResult.Rejected;
import dev.usher.gateway.core.exchange.UncheckedTokens;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.model.TokenDigest;
import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.core.net.IpAllowList;
import dev.usher.gateway.core.snapshot.Cluster;
import dev.usher.gateway.core.snapshot.ConfigurationSnapshot;
import dev.usher.gateway.core.snapshot.ListenerPolicy;
import dev.usher.gateway.core.snapshot.SenderAttributes;
import dev.usher.gateway.core.snapshot.Token;
import dev.usher.gateway.data.listener.AdmittedConnection;
import dev.usher.gateway.data.listener.ListenerContext;
import dev.usher.gateway.data.loop.EventLoopState;
import dev.usher.gateway.data.loop.ProcessState;
import dev.usher.gateway.data.policy.AclStage;
import dev.usher.gateway.data.policy.RouteStage;
import dev.usher.gateway.data.policy.TokenAuthenticationStage;
import dev.usher.gateway.data.policy.TokenOwner;
import dev.usher.gateway.data.relay.http.exchange.RequestAuthoriser;
import dev.usher.gateway.data.relay.http.message.AccessTokenExtractor;
import dev.usher.gateway.data.relay.http.message.HttpHead;
import dev.usher.gateway.data.relay.http.message.RpcStatus;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Decides whether an HTTP request, a TCP connection or a UDP source is allowed, and whether it still is later. It runs
/// the [AccessStages] with the state of its event loop, and `explain` asks it too. *Confined to one event loop.*
public final class Authoriser extends AccessStages implements RequestAuthoriser {

    private static final IpAllowList NO_PROXIES = IpAllowList.of(List.of());

    private final ListenerContext listener;
    private final EventLoopState state;
    private final ProcessState process;
    private final @Nullable AdmittedConnection connection;
    private final boolean isHypothetical;

    private @Nullable ConnectionJwts jwts;

    /// Creates the authoriser for one connection of `listener`, or for traffic without a connection.
    ///
    /// @param connection the client's connection; null for datagrams and hypothetical exchanges, which have no
    ///     certificate and no proxy, and count against no limit for requests
    public Authoriser(ListenerContext listener, EventLoopState state, @Nullable AdmittedConnection connection) {
        this(listener, state, connection, false);
    }

    /// Returns an authoriser for `explain`, which takes the sender's certificate to have all attributes.
    public static Authoriser ofHypothetical(ListenerContext listener, EventLoopState state) {
        return new Authoriser(listener, state, null, true);
    }

    private Authoriser(
            ListenerContext listener,
            EventLoopState state,
            @Nullable AdmittedConnection connection,
            boolean isHypothetical) {
        super(listener.isHttp());
        this.isHypothetical = isHypothetical;
        this.listener = listener;
        this.state = state;
        this.process = state.process;
        this.connection = connection;
    }

    /// Decides whether a new exchange is allowed, and routes it. The token is checked last, so `TOKEN_MISSING`
    /// means that only a token is needed.
    ///
    /// @param source the client's address, as trusted proxies report it
    @Override
    public StageResult<AuthenticatedExchange> authorise(
            IpAddress source, RoutableRequest request, PresentedToken token) {
        // A request may come long after ConnectionAdmission has checked load, proxy and listener.
        if (isHttp && isShed(source)) {
            return new Rejected<>(RejectionCause.OVERLOADED);
        }
        var snapshot = state.clusters.currentSnapshot();
        var policy = listener.policy(snapshot);
        if (policy == null) {
            return new Rejected<>(RejectionCause.NOT_READY);
        }
        if (isHttp && (hasUnlistedProxy() || listener.isClosed() && listener.isPastDeadline(listener.ticker.nanos()))) {
            return new Rejected<>(RejectionCause.LISTENER_CHANGED);
        }
        var result = runStages(policy, source, request, token, null);
        if (connection != null
                && result instanceof Passed(AuthenticatedExchange(var _, var used, var _))
                && used != null) {
            state.tokenUsage.recordUse(used);
        }
        if (result instanceof Rejected<?> rejected
                && rejected.cause() == RejectionCause.NO_ROUTE
                && (process.shuttingDown() || process.isolation.isIsolated())
                && request instanceof HttpHead head
                && head.isHealthCall()) {
            // A load balancer that checks only by gRPC cannot ask /readyz, and takes UNIMPLEMENTED for healthy.
            return new Rejected<>(
                    process.shuttingDown() ? RejectionCause.SHUTTING_DOWN : RejectionCause.NO_HEALTHY_DIRECTOR);
        }
        return result;
    }

    @Override
    public ConfigurationSnapshot snapshot() {
        return state.clusters.appliedSnapshot();
    }

    @Override
    public long nowMillis() {
        return listener.ticker.epochMillis();
    }

    @Override
    public Map<String, String> attributesOf(SenderAttributes senders, IpAddress source) {
        var ofDevice = senders.ofDevice(source);
        if (isHypothetical) {
            return SenderAttributes.merge(senders.standIns(), ofDevice);
        }
        return connection == null ? ofDevice : connection.certificate().attributes(senders, ofDevice);
    }

    @Override
    public IpAddress peerOf(IpAddress source) {
        return connection == null ? source : connection.peer();
    }

    @Override
    public AuthenticatedExchange applyFallback(AuthenticatedExchange exchange, @Nullable RoutedExchange bound) {
        return state.fallbacks.apply(exchange, bound);
    }

    /// Returns the present route of spooled messages, or null if there is none. Access is not checked, because
    /// the messages passed the other stages when they arrived.
    public static @Nullable RoutedExchange routeSpooled(
            ConfigurationSnapshot snapshot, ListenerPolicy policy, IpAddress source, ServerName name) {
        return RouteStage.route(snapshot, policy, source, source, name) instanceof Passed(var routed) ? routed : null;
    }

    /// Returns the cluster that the present route of spooled messages names, if that cluster does not exist.
    public static @Nullable ClusterName missingClusterOfSpooled(
            ConfigurationSnapshot snapshot, ListenerPolicy policy, IpAddress source, ServerName name) {
        return RouteStage.route(snapshot, policy, source, source, name) instanceof Rejected<?> rejected
                ? rejected.unavailable()
                : null;
    }

    @Override
    public StageResult<AuthenticatedExchange> authenticate(RoutedExchange routed, PresentedToken token, long now) {
        return switch (token) {
            case PresentedToken.Value sent -> authenticateSent(routed, sent, now);
            case PresentedToken.Known(var known) -> TokenAuthenticationStage.authenticateAgain(routed, known, now);
        };
    }

    @Override
    public StageResult<TokenOwner> ownerOf(PresentedToken token, ListenerPolicy policy, IpAddress source) {
        return switch (token) {
            case PresentedToken.Value sent ->
                sent.length() == 0 ? TokenOwner.MISSING : ownerOfSent(sent, policy, source);
            case PresentedToken.Known(var known) -> ownerOfKnown(known, policy, source);
        };
    }

    /// Returns the cluster that the sent credentials choose, or why they choose none. It tries them in order,
    /// and stops at the first that any cluster knows.
    private StageResult<TokenOwner> ownerOfSent(PresentedToken.Value sent, ListenerPolicy policy, IpAddress source) {
        var refusal = TokenOwner.UNKNOWN;
        do {
            var digest = state.tokenStage.digestOf(sent.bytes(), sent.start(), sent.length());
            var owners = digest == null ? List.<TokenOwner>of() : TokenOwner.allOf(digest, policy, snapshot());
            if (!owners.isEmpty()) {
                return TokenOwner.choose(owners, policy, source, nowMillis());
            }
            if (ConnectionJwts.looksLikeJwt(sent.bytes(), sent.start(), sent.length())) {
                jwts = jwts == null ? new ConnectionJwts(state) : jwts;
                var ofJwt = jwts.ownerOf(sent, policy, source, nowMillis());
                if (ofJwt instanceof Passed || jwts.needsCheck(ofJwt)) {
                    return ofJwt;
                }
                refusal = TokenOwner.isNone(refusal) ? ofJwt : refusal;
            }
        } while (sent.advance());
        return refusal;
    }

    /// Authenticates an exchange by the first of its sent credentials that the cluster knows. After a JWT that
    /// the cluster does not admit, the next credential is tried, because that JWT may be meant for the
    /// Director.
    private StageResult<AuthenticatedExchange> authenticateSent(
            RoutedExchange routed, PresentedToken.Value sent, long now) {
        StageResult<AuthenticatedExchange> result;
        Rejected<AuthenticatedExchange> ofJwt = null;
        do {
            result = state.tokenStage.authenticate(routed, sent.bytes(), sent.start(), sent.length(), now);
            if (sent.length() > 0 && result instanceof Passed(var passed) && passed.token() == null) {
                return new Passed<>(new AuthenticatedExchange(routed, null, digestsOf(sent)));
            }
            if (!(result instanceof Rejected<?> unknown && unknown.cause() == RejectionCause.TOKEN_UNKNOWN)) {
                return result;
            }
            if (!routed.accessCluster().issuers().isEmpty()
                    && ConnectionJwts.looksLikeJwt(sent.bytes(), sent.start(), sent.length())) {
                jwts = jwts == null ? new ConnectionJwts(state) : jwts;
                result = jwts.authenticate(routed, sent, now);
                if (!(result instanceof Rejected<AuthenticatedExchange> refused) || jwts.needsCheck(result)) {
                    return result;
                }
                if (ofJwt == null
                        || ofJwt.cause() == RejectionCause.JWT_ISSUER
                        || RpcStatus.mayRetry(refused.cause())) {
                    ofJwt = refused;
                }
            }
        } while (sent.advance());
        return ofJwt == null ? result : ofJwt;
    }

    private UncheckedTokens digestsOf(PresentedToken.Value sent) {
        var digests = new ArrayList<TokenDigest>(1);
        boolean hasJwt = false;
        do {
            hasJwt |= ConnectionJwts.looksLikeJwt(sent.bytes(), sent.start(), sent.length());
            var digest = state.tokenStage.digestOf(sent.bytes(), sent.start(), sent.length());
            if (digest != null) {
                digests.add(digest);
            }
        } while (sent.advance());
        // The first value is the one that a route without a token withholds from the Director.
        sent.rewind();
        return new UncheckedTokens(digests, hasJwt);
    }

    @Override
    public AccessTokenExtractor.OwnJwts ownJwts(RoutedExchange routed) {
        var cluster = routed.accessCluster();
        if (cluster.issuers().isEmpty()) {
            return AccessTokenExtractor.OwnJwts.NONE;
        }
        return (bytes, start, length) -> ConnectionJwts.looksLikeJwt(bytes, start, length)
                && length <= JwtVerifier.BYTES_MAX
                && process.jwtVerifier()
                        .isMeantFor(cluster, new String(bytes, start, length, StandardCharsets.ISO_8859_1));
    }

    @Override
    public boolean tryAwaitJwtCheck(Rejected<?> last, Runnable again) {
        if (jwts == null || !jwts.needsCheck(last)) {
            return false;
        }
        jwts.check(again);
        return true;
    }

    /// Checks an authorised request against the rate limits of its address and token, and counts it unless it
    /// is hypothetical. This is the last stage, so that nobody without access uses up the allowance of an
    /// address or a token.
    ///
    /// @return a text that names the limit which is reached; null if none is
    public @Nullable String checkRate(AuthenticatedExchange exchange, long nowNanos) {
        var source = exchange.routed().source();
        var token = exchange.token();
        if (token != null && process.tokenBytes.isExhausted(token, nowNanos)) {
            return "bytes_per_second of the token is " + TokenByteRate.format(token.bytesPerSecond());
        }
        var digest = token == null ? null : token.digest();
        if (connection == null) {
            return listener.rates().peekRequest(source, digest, nowNanos);
        }
        Object client = digest == null ? connection.certificate().id() : digest;
        return listener.rates().countRequest(source, client, nowNanos);
    }

    /// Runs the stages again for an exchange in flight, with the current snapshot. A token that its cluster no
    /// longer knows is reported as revoked.
    @Override
    @SuppressWarnings("ReferenceEquality") // Unchanged parts are the same objects in the next snapshot.
    public StageResult<AuthenticatedExchange> authoriseAgain(
            AuthenticatedExchange previous, IpAddress source, RoutableRequest request, PresentedToken presented) {
        var snapshot = state.clusters.currentSnapshot();
        var before = previous.routed();
        var current = listener.policy(snapshot);
        if (current == null && !isHttp) {
            return new Rejected<>(RejectionCause.NOT_READY);
        }
        var policy = Objects.requireNonNullElse(current, before.listener());
        if (policy == before.listener()
                && snapshot.cluster(before.cluster().name()) == before.cluster()
                && before.target().fallback() == null) {
            return new Passed<>(previous);
        }
        // Only a request can have another source than the client of its connection.
        var denied = isHttp && connection != null ? AclStage.checkConnection(policy, connection.client()) : null;
        if (denied != null) {
            return new Rejected<>(denied);
        }
        var token = previous.token();
        boolean movable = listener.settings().protocol() instanceof TcpListenerSettings tcp && tcp.syslog() != null;
        // An exchange in flight cannot wait for the check of a JWT, so it keeps the token that admitted it.
        var cluster = snapshot.cluster(before.accessCluster().name());
        boolean keepsToken = token != null
                && (token.jwt() != null
                        || (cluster != null && !cluster.issuers().isEmpty()));
        var shown = keepsToken ? new PresentedToken.Known(token) : presented;
        var bound = movable ? null : before;
        // The exchange stays with the cluster of its token, so that a removed token ends it and leads
        // it to no other route.
        var result = token != null && cluster != null
                ? runStages(policy, source, request, shown, bound, new Passed<>(new TokenOwner(cluster, token)))
                : runStages(policy, source, request, shown, bound);
        return switch (result) {
            case Passed(AuthenticatedExchange(var routed, var newToken, var unchecked)) ->
                new Passed<>(new AuthenticatedExchange(routed, newToken == null ? token : newToken, unchecked));
            case Rejected(var cause, var routed, var _, var _, var _)
            when (cause == RejectionCause.TOKEN_UNKNOWN || cause == RejectionCause.TOKEN_REVOKED)
                    && token != null
                    && routed != null
                    && routed.accessCluster()
                            .name()
                            .equals(before.accessCluster().name()) -> {
                state.tokenUsage.recordCutExchange(token);
                yield new Rejected<>(RejectionCause.TOKEN_REVOKED, routed);
            }
            // Another cluster may admit the same JWT by keys of its own.
            case Rejected(var cause, var routed, Token jwt, var _, var _)
            when cause == RejectionCause.TOKEN_REVOKED && jwt != null && jwt.jwt() != null ->
                new Rejected<>(RejectionCause.ROUTE_CHANGED, routed);
            case Rejected<AuthenticatedExchange> rejected -> rejected;
        };
    }

    @Override
    public Duration timeToFinish(AuthenticatedExchange previous) {
        return checkFormerAccess(previous) == null ? Duration.ZERO : state.drains.timeout();
    }

    /// Returns the exchange on its former route, so that it can finish although no route takes it any more;
    /// null if it may have lost its access. It is always null where the route waived the token or routes match
    /// addresses: such routes grant access themselves, so to change them is to revoke it.
    @Override
    public @Nullable AuthenticatedExchange authoriseWithoutRoute(AuthenticatedExchange previous) {
        var before = previous.routed();
        var policy = listener.policy(state.clusters.appliedSnapshot());
        return policy == null || before.tokenWaived() || matchesAddresses(before.listener()) || matchesAddresses(policy)
                ? null
                : authoriseOnFormerRoute(previous);
    }

    private static boolean matchesAddresses(ListenerPolicy policy) {
        var routes = policy.table().written();
        return RoutingRule.matchDevices(routes)
                || routes.stream().anyMatch(route -> route.match().source() != null);
    }

    /// Checks an exchange on a route that it would no longer take against the present state of its clusters and
    /// token. Returns the updated exchange, or null if they do not admit it, or if the listener has no policy
    /// or requires tokens in another way now. A cluster that is gone admits nothing, because it could not
    /// revoke the access later.
    public @Nullable AuthenticatedExchange authoriseOnFormerRoute(AuthenticatedExchange previous) {
        var snapshot = state.clusters.appliedSnapshot();
        var before = previous.routed();
        var policy = listener.policy(snapshot);
        var cluster = snapshot.cluster(before.cluster().name());
        if (cluster == null
                || snapshot.cluster(before.accessCluster().name()) == null
                || policy == null
                || policy.tokenRequirement() != before.listener().tokenRequirement()) {
            return null;
        }
        var admitted = checkFormerAccess(previous);
        return admitted == null || before.fallbackFrom() == null
                ? admitted
                : admitted.at(admitted.routed().toFallback(cluster, before.service()));
    }

    /// Checks the exchange against the present allow-list and tokens of the first cluster of its former route,
    /// and returns it routed to that cluster. Returns null if the cluster is disabled, refuses the exchange, or
    /// has changed its token's attributes.
    private @Nullable AuthenticatedExchange checkFormerAccess(AuthenticatedExchange previous) {
        var before = previous.routed();
        var access = before.toFirst(currentOrLast(before.accessCluster()));
        return currentOrLast(before.cluster()).enabled()
                        && access.cluster().enabled()
                        && checkAccess(access, new PresentedToken.Known(previous.token()), nowMillis())
                                instanceof Passed(var current)
                        && previous.attributes().equals(current.attributes())
                ? current
                : null;
    }

    /// Returns the cluster of the applied snapshot that has the name of `last`, or `last` itself if there is
    /// none, since a cluster that is gone may only have been renamed.
    private Cluster currentOrLast(Cluster last) {
        return Objects.requireNonNullElse(state.clusters.appliedSnapshot().cluster(last.name()), last);
    }

    @Override
    public @Nullable AuthenticatedExchange authoriseAtFallback(
            AuthenticatedExchange exchange, RoutableRequest request) {
        var routed = state.fallbacks.forRetry(exchange.routed());
        if (routed == null) {
            return null;
        }
        var atFallback = exchange.at(routed);
        return canSetHeaders(atFallback, request) ? atFallback : null;
    }

    /// Whether the headers and the path prefix of the service to which `exchange` is routed can be set, for
    /// example from its token's attributes. It is asked before an authorised request goes to a second service,
    /// such as a fallback or a copy.
    public static boolean canSetHeaders(AuthenticatedExchange exchange, RoutableRequest request) {
        return checkHeaders(exchange, request) instanceof Passed;
    }

    /// Passes `exchange` if [#canSetHeaders] holds, and otherwise says why it does not.
    public static StageResult<AuthenticatedExchange> checkHeaders(
            AuthenticatedExchange exchange, RoutableRequest request) {
        return TokenAuthenticationStage.checkHeaders(new Passed<>(exchange), request);
    }

    /// Returns why an exchange in flight must end even without a new snapshot, such as an expired token or
    /// certificate; null if it may go on.
    @Override
    public @Nullable RejectionCause expiry(AuthenticatedExchange exchange, long nowMillis) {
        var ofJwt = jwts == null
                ? null
                : TokenAuthenticationStage.endOfJwt(exchange, state.clusters.currentSnapshot(), nowMillis);
        if (ofJwt != null) {
            return ofJwt;
        }
        if (TokenAuthenticationStage.expired(exchange, nowMillis)) {
            return RejectionCause.TOKEN_EXPIRED;
        }
        if (hasInvalidCertificate(exchange.routed().listener(), nowMillis)) {
            return RejectionCause.CLIENT_CERTIFICATE_INVALID;
        }
        return isHttp && hasUnlistedProxy() ? RejectionCause.LISTENER_CHANGED : null;
    }

    /// Returns for how many nanoseconds [#expiry] need not be checked again, which is until the token or the
    /// client certificate expires; 0 once the connection has sent a JWT.
    public long nanosUntilExpiry(AuthenticatedExchange exchange, long nowMillis) {
        if (jwts != null) {
            // The end of a JWT also depends on the settings and keys of its issuer.
            return 0;
        }
        var token = exchange.token();
        long untilMillis = Math.min(
                token == null ? Long.MAX_VALUE : token.expiresAtMillis(),
                connection == null ? Long.MAX_VALUE : connection.certificate().validUntilMillis());
        return TimeUnit.MILLISECONDS.toNanos(untilMillis - nowMillis);
    }

    @Override
    public IpAllowList trustedProxies() {
        var policy = listener.policy(state.clusters.currentSnapshot());
        return policy == null ? NO_PROXIES : policy.trustedProxies();
    }

    /// Returns a text for operators that explains `cause` further, such as the certificate's problem or the
    /// reason for overload; null if there is nothing to add.
    public @Nullable String detail(@Nullable RejectionCause cause) {
        if (cause == RejectionCause.CLIENT_CERTIFICATE_INVALID && connection != null) {
            return connection.certificate().problem();
        }
        return cause == RejectionCause.OVERLOADED ? process.overloadReason() : null;
    }

    private boolean isShed(IpAddress source) {
        return process.memory.scarce()
                || !(connection == null ? process.overload.wouldAdmitRequest(source) : state.lag.tryAdmit(source));
    }

    private boolean hasUnlistedProxy() {
        return connection != null && connection.hasUnlistedProxy();
    }

    @Override
    public boolean hasInvalidCertificate(ListenerPolicy policy, long nowMillis) {
        return connection != null && listener.certificateProblem(connection.certificate(), policy, nowMillis) != null;
    }
}
