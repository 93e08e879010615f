package dev.usher.gateway.data.explain;

import dev.usher.foundation.time.Ticker;
import dev.usher.gateway.core.config.cluster.BalancingSettings;
import dev.usher.gateway.core.config.listener.HttpListenerSettings;
import dev.usher.gateway.core.config.listener.IngestProtocol;
import dev.usher.gateway.core.config.listener.ListenerSettings;
import dev.usher.gateway.core.config.listener.RoutingRule;
import dev.usher.gateway.core.config.listener.TcpListenerSettings;
import dev.usher.gateway.core.config.listener.UdpListenerSettings;
import dev.usher.gateway.core.exchange.AuthenticatedExchange;
import dev.usher.gateway.core.exchange.HashKeys;
import dev.usher.gateway.core.exchange.IngestRequests;
import dev.usher.gateway.core.exchange.JwtRules;
import dev.usher.gateway.core.exchange.JwtVerdict;
import dev.usher.gateway.core.exchange.PresentedToken;
import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.core.exchange.RoutableRequest;
import dev.usher.gateway.core.exchange.RoutedExchange;
import dev.usher.gateway.core.exchange.ServerName;
import dev.usher.gateway.core.exchange.StageResult;
import dev.usher.gateway.core.explain.Explanation;
import dev.usher.gateway.core.explain.Explanation.DirectorVerdict;
import dev.usher.gateway.core.explain.Explanation.StageVerdict;
import dev.usher.gateway.core.explain.HypotheticalExchange;
import dev.usher.gateway.core.model.TokenDigest;
import dev.usher.gateway.core.snapshot.Cluster;
import dev.usher.gateway.core.snapshot.SenderAttributes;
import dev.usher.gateway.core.snapshot.Token;
import dev.usher.gateway.data.access.Authoriser;
import dev.usher.gateway.data.access.Bulkhead;
import dev.usher.gateway.data.access.ConnectionAdmission;
import dev.usher.gateway.data.director.ClusterRotationReader;
import dev.usher.gateway.data.director.DirectorChoice;
import dev.usher.gateway.data.director.DirectorPicker;
import dev.usher.gateway.data.director.DirectorQuery;
import dev.usher.gateway.data.director.DirectorQuery.Traffic;
import dev.usher.gateway.data.listener.ListenerContext;
import dev.usher.gateway.data.loop.EventLoopState;
import dev.usher.gateway.data.observability.DecisionRecord;
import dev.usher.gateway.data.policy.MissingTenant;
import dev.usher.gateway.data.relay.exportsplit.TypedResource;
import dev.usher.gateway.data.relay.http.exchange.ExportPaths;
import dev.usher.gateway.data.relay.http.exportsplit.HeldExport;
import dev.usher.gateway.data.relay.http.message.ErrorResponse;
import dev.usher.gateway.data.relay.http.message.Http2HeadBuilder;
import dev.usher.gateway.data.relay.http.message.HttpHead;
import dev.usher.gateway.data.relay.http.message.HttpHeadParser;
import dev.usher.gateway.data.relay.http.message.PathRewrite;
import dev.usher.gateway.data.relay.http.message.RequestRule;
import io.netty.buffer.Unpooled;
import io.netty.util.AsciiString;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Takes a hypothetical exchange through the stages of a real one, without counting or connecting anything. Its
/// handshake is taken to succeed. *Confined to one event loop.*
final class HypotheticalRun {
    /// The digest that is given to a token which is asked about by name, if no stored token has that name.
    private static final TokenDigest UNKNOWN_DIGEST = new TokenDigest(0, 0, 0, 0);

    private final ListenerContext listener;
    private final ListenerSettings settings;
    private final EventLoopState state;
    private final HypotheticalExchange asked;
    private final Ticker ticker;
    private final boolean isHttp;
    private boolean accepted;
    private boolean requestRead;
    private @Nullable RoutedExchange routed;
    private @Nullable AuthenticatedExchange authenticated;
    private @Nullable DirectorChoice choice;
    private @Nullable String detail;
    private String tenantWords = "";

    HypotheticalRun(ListenerContext listener, EventLoopState state, HypotheticalExchange asked) {
        this.listener = listener;
        this.settings = listener.settings();
        this.state = state;
        this.asked = asked;
        this.ticker = listener.ticker;
        this.isHttp = listener.isHttp();
    }

    Explanation explain(ConnectionAdmission admission) {
        RoutableRequest request =
                isHttp ? parseRequest() : new ServerName(asked.host().toLowerCase(Locale.ROOT));
        var cause = connect(admission);
        cause = cause == null ? authorise(request, new Bulkhead(listener, admission.budget())) : cause;
        cause = cause == null ? chooseDirector(Objects.requireNonNull(authenticated), request) : cause;
        var kind = Explanation.Kind.HYPOTHETICAL;
        var built = new ExplanationBuilder(kind, record(cause, request), state.clusters.currentSnapshot()).build();
        var stages = built.stages().stream()
                .map(this::withFailures)
                .map(this::withTenant)
                .toList();
        return new Explanation(kind, built.exchange(), stages, withCurrentDetails(built.directors()), null);
    }

    /// Returns the verdict of the route stage with a line added for each of the route's services that fails its
    /// requests. The verdicts of other stages are returned unchanged.
    private StageVerdict withFailures(StageVerdict verdict) {
        if (verdict.stage() != Explanation.Stage.ROUTE || routed == null) {
            return verdict;
        }
        var text = new StringBuilder(verdict.detail());
        state.fallbacks
                .describeFailures(routed)
                .forEach(line -> text.append("; ").append(line));
        return new StageVerdict(verdict.stage(), verdict.verdict(), verdict.cause(), text.toString());
    }

    private StageVerdict withTenant(StageVerdict verdict) {
        return verdict.stage() == Explanation.Stage.TOKEN && verdict.verdict() != Explanation.Verdict.NOT_REACHED
                ? new StageVerdict(verdict.stage(), verdict.verdict(), verdict.cause(), verdict.detail() + tenantWords)
                : verdict;
    }

    /// Builds the head of the request that is asked about. It uses the parser of real requests, so that both
    /// are routed alike.
    ///
    /// @throws IllegalArgumentException if the host, path or headers are not valid in a request
    private HttpHead parseRequest() {
        var version = asked.host().isEmpty() ? " HTTP/1.0" : " HTTP/1.1\r\nHost: " + asked.host();
        var text = new StringBuilder(asked.method() + " " + asked.path() + version + "\r\n");
        asked.headers().forEach(line -> text.append(line).append("\r\n"));
        var bytes = text.append("\r\n").toString().getBytes(StandardCharsets.UTF_8);
        var head = new HttpHead(true);
        if (HttpHeadParser.parse(
                        Unpooled.wrappedBuffer(bytes), head, settings.limits().headerBytes())
                != bytes.length) {
            throw new IllegalArgumentException("host, path or headers: not valid in a request"
                    + " (expected: a path that begins with /, headers as NAME: VALUE)");
        }
        // Only a request by HTTP/2 is a gRPC call, so one that looks like a call is taken to come that way.
        int contentType = head.indexOf("content-type", 0);
        head.isGrpc = contentType < 0
                ? IngestRequests.hasMethodAndPathOf(head, IngestProtocol.OTLP_GRPC, null)
                        || IngestRequests.hasMethodAndPathOf(head, IngestProtocol.OTEL_ARROW, null)
                : Http2HeadBuilder.isGrpc(AsciiString.of(head.value(contentType)));
        return head;
    }

    private @Nullable RejectionCause connect(ConnectionAdmission admission) {
        var refusal =
                settings.protocol() instanceof UdpListenerSettings ? null : admission.peek(listener, asked.source());
        if (refusal != null) {
            return refuse(refusal.cause(), refusal.detail());
        }
        accepted = true;
        var limit = listener.rates().peekHandshake(ticker.nanos());
        return limit == null ? null : refuse(RejectionCause.RATE_LIMITED, limit);
    }

    private @Nullable RejectionCause authorise(RoutableRequest request, Bulkhead bulkhead) {
        requestRead = isHttp;
        var authoriser = Authoriser.ofHypothetical(listener, state);
        var token = choosingToken();
        var result = authoriser.authorise(asked.source(), request, new PresentedToken.Known(token));
        if (result instanceof StageResult.Rejected(var cause, var route, var _, var _, var _)
                && cause == RejectionCause.TOKEN_MISSING
                && route != null) {
            // A token's name means something only in the cluster that asks for it.
            var sent = asked.token();
            var ofJwt = sent == null ? null : JwtRules.judgeByName(route.cluster(), sent.name());
            if (ofJwt instanceof JwtVerdict.Refused refused) {
                routed = route;
                return refuse(refused.cause(), refused.detail());
            }
            token = ofJwt instanceof JwtVerdict.Admitted(var admitted) ? admitted : token(route.cluster());
            result = authoriser.authorise(asked.source(), request, new PresentedToken.Known(token));
        }
        boolean isExport = request instanceof HttpHead head && ExportPaths.signalOf(head, null) != null;
        var tenant = new ResourceTenant(isExport ? asked.resource() : Map.of());
        tenantWords = token == null ? tenantWithoutToken() : tenant.describe(token);
        return switch (tenant.applyTo(result, request)) {
            case StageResult.Rejected(var cause, var rejectedRoute, var _, var words, var _) -> {
                routed = rejectedRoute;
                boolean isWorded = words != null
                        && (cause == RejectionCause.TOKEN_AMBIGUOUS
                                || cause == RejectionCause.CLUSTER_DISABLED
                                || cause == RejectionCause.BAD_REQUEST);
                yield refuse(cause, isWorded ? words : problem(cause, token, authoriser));
            }
            case StageResult.Passed(var passed) -> {
                routed = passed.routed();
                authenticated = passed;
                var noPlace = bulkhead.refusal(passed.routed(), passed.token(), false);
                if (noPlace != null) {
                    yield refuse(RejectionCause.CONNECTION_LIMIT, noPlace);
                }
                var limit = authoriser.checkRate(passed, ticker.nanos());
                yield limit == null ? null : refuse(RejectionCause.RATE_LIMITED, limit);
            }
        };
    }

    /// Returns the words that tell the tenant of a sender without a token; empty if it has none.
    private String tenantWithoutToken() {
        var policy = listener.policy();
        var senders = policy == null ? SenderAttributes.NONE : policy.senderAttributes();
        var ofDevice = senders.ofDevice(asked.source()).get(Token.TENANT);
        if (senders.certificatesNameTenants()) {
            return "; the tenant comes from the client certificate"
                    + (ofDevice == null ? "" : ", or else is " + ofDevice + ", from the Device");
        }
        return ofDevice == null ? "" : "; tenant " + ofDevice + ", from the Device";
    }

    /// Looks up the token that is asked about in all clusters, for a listener with `cluster_of: token`. Returns
    /// a stand-in if no cluster has the token, and null if no token is sent or the listener has no such route.
    ///
    /// @throws IllegalArgumentException if the name stands for different tokens in several clusters
    private @Nullable Token choosingToken() {
        var sent = asked.token();
        if (sent == null || !RoutingRule.matchTokens(settings.routes())) {
            return null;
        }
        var found = new HashMap<Object, Token>();
        for (var cluster : state.clusters.currentSnapshot().clusters().values()) {
            var token = Objects.requireNonNull(token(cluster));
            if (JwtRules.judgeByName(cluster, sent.name()) instanceof JwtVerdict.Admitted(var jwt)) {
                found.put(jwt.name(), jwt);
            } else if (!token.digest().equals(UNKNOWN_DIGEST)) {
                found.merge(
                        token.digest(), token, BinaryOperator.maxBy(Comparator.comparingLong(Token::expiresAtMillis)));
            }
        }
        if (found.size() > 1) {
            throw new IllegalArgumentException("token: " + sent.name() + " is a name in " + found.size()
                    + " clusters (expected: its id, from usher get tokens)");
        }
        return found.values().stream().findAny().orElse(new Token(sent.name(), UNKNOWN_DIGEST, 0, Set.of(), null));
    }

    /// Returns the token of `cluster` that is asked about, which may be revoked or expired. Returns a stand-in
    /// if the cluster has no such token, and null if no token is sent.
    private @Nullable Token token(Cluster cluster) {
        var sent = asked.token();
        if (sent == null) {
            return null;
        }
        var tokens = cluster.tokens();
        var digest = sent.digest();
        var found = digest == null
                ? Stream.concat(tokens.tokens().stream(), tokens.revoked().tokens().stream())
                        .filter(token -> token.name().equals(sent.name()))
                        .max(Comparator.comparingLong(Token::expiresAtMillis))
                        .orElse(null)
                : tokens.find(digest);
        return found == null
                ? new Token(sent.name(), digest == null ? UNKNOWN_DIGEST : digest, 0, Set.of(), null)
                : found;
    }

    private @Nullable String problem(RejectionCause cause, @Nullable Token token, Authoriser authoriser) {
        if (cause == RejectionCause.BAD_REQUEST) {
            return RequestRule.PARENT_SEGMENT.text;
        }
        if (token != null) {
            return tokenProblem(cause, token);
        }
        return cause == RejectionCause.TOKEN_ATTRIBUTE_MISSING
                ? MissingTenant.describe(Objects.requireNonNull(routed), null)
                : authoriser.detail(cause);
    }

    private @Nullable String tokenProblem(RejectionCause cause, Token token) {
        return switch (cause) {
            case TOKEN_UNKNOWN ->
                (routed == null ? "no cluster has the token " : "the cluster has no token ") + token.name();
            case TOKEN_REVOKED -> "token " + token.name() + " was revoked";
            case TOKEN_EXPIRED ->
                "token " + token.name() + " expired on " + Instant.ofEpochMilli(token.expiresAtMillis());
            case TOKEN_SCOPE -> "token " + token.name() + " is not valid at this listener or from this source";
            case TOKEN_ATTRIBUTE_MISSING -> MissingTenant.describe(Objects.requireNonNull(routed), token);
            default -> null;
        };
    }

    private @Nullable RejectionCause chooseDirector(AuthenticatedExchange exchange, RoutableRequest request) {
        var cluster =
                Objects.requireNonNull(state.clusters.cluster(exchange.routed().cluster()));
        if (!exchange.routed().cluster().enabled()) {
            detail = "the cluster " + exchange.routed().cluster().name() + " is disabled, so messages wait in "
                    + (listener.spool == null ? "memory" : "the spool") + " until it is enabled";
            return null;
        }
        if (settings.protocol().exportsOtlp()
                && exchange.routed()
                        .cluster()
                        .service(exchange.routed().service())
                        .lacksTenant(exchange.attributes())) {
            detail = "messages wait in " + (listener.spool == null ? "memory" : "the spool") + ", because "
                    + MissingTenant.describe(exchange.routed(), exchange.token());
            return null;
        }
        var service = state.clusters.service(exchange.routed());
        if (service == null) {
            return refuse(
                    cluster.noDirectorCause(null),
                    "no Director has the service " + exchange.routed().service());
        }
        DirectorQuery query;
        if (request instanceof HttpHead head) {
            long target =
                    state.clusters.reconnectTargets.find(exchange.routed(), head, cluster.balancingState(), false);
            query = service.query(exchange, head, state.http.loop.unusualRequests.isUnusual(head, asked.source()))
                    .reconnectingTo(target);
            long owners = service.rotation().traceOwners();
            if (HeldExport.isExport(exchange, head) && owners != 0) {
                var balancing = exchange.routed().cluster().balancing();
                int owner = ownerOfAsked(balancing, service.picker(), owners);
                if (owner < 0) {
                    var key = balancing.splitsTraces() ? "trace id" : balancing.hashOn();
                    detail = "split by " + key + " among " + Long.bitCount(owners) + " Directors";
                    return null;
                }
                query.tracePart(1L << owner);
            }
        } else {
            long key = followsPolicy() ? HashKeys.of(exchange, request) : 0;
            query = service.picker().query(Traffic.ofDevices(settings.protocol()), key);
        }
        choice = service.picker().choose(query.hypothetical());
        return choice.remaining() == 0 ? cluster.noDirectorCause(choice) : null;
    }

    /// The index of the Director of the trace or the resource that is asked about; negative if the question does
    /// not name what the cluster hashes.
    private int ownerOfAsked(BalancingSettings balancing, DirectorPicker picker, long owners) {
        if (balancing.splitsTraces()) {
            var id = asked.traceId();
            return id == null ? -1 : picker.traceOwner(id.high(), id.low(), owners);
        }
        return asked.resource().isEmpty()
                ? -1
                : picker.traceOwner(0, TypedResource.key(balancing.hashOn().attributes(), asked.resource()), owners);
    }

    /// Whether `balancing.policy` picks the Director at this listener. It does not for spread syslog messages,
    /// flow exporters, datagrams without sessions, and datagrams that go on by TCP.
    private boolean followsPolicy() {
        return switch (settings.protocol()) {
            case HttpListenerSettings _ -> true;
            case TcpListenerSettings tcp ->
                tcp.syslog() == null || !tcp.syslog().spread();
            case UdpListenerSettings udp ->
                udp.sendsDatagrams()
                        && udp.session() != UdpListenerSettings.SessionMode.NONE
                        && udp.flows().protocol() == UdpListenerSettings.FlowProtocol.NONE;
        };
    }

    private RejectionCause refuse(RejectionCause cause, @Nullable String text) {
        detail = text;
        return cause;
    }

    /// Returns the Directors' verdicts with the current details that a record does not keep: weights, the texts
    /// of health checks and ejections, and when an exclusion ends.
    private List<DirectorVerdict> withCurrentDetails(List<DirectorVerdict> verdicts) {
        var service = routed == null ? null : state.clusters.service(routed);
        if (service == null) {
            return verdicts;
        }
        var detailed = new ArrayList<DirectorVerdict>();
        for (var verdict : verdicts) {
            var now = ClusterRotationReader.describe(service.rotation(), detailed.size(), verdict.reason(), ticker);
            var text = now.detail().isEmpty() ? verdict.detail() : now.detail();
            detailed.add(new DirectorVerdict(
                    verdict.name(), verdict.chosen(), now.weight(), verdict.reason(), text, now.untilEpochMillis()));
        }
        return detailed;
    }

    private DecisionRecord record(@Nullable RejectionCause cause, RoutableRequest request) {
        var picked = choice == null || choice.picked() < 0
                ? null
                : choice.directors().get(choice.picked());
        var record = listener.newRecord(
                        asked.source(), asked.source(), listener.protocol(accepted && settings.tls() != null))
                .routed(routed, authenticated != null, authenticated == null ? null : authenticated.tokenName())
                .director(picked == null ? null : picked.name(), choice, 0);
        if (requestRead) {
            record.request(null, asked.method(), asked.path())
                    .response(cause == null ? 0 : ErrorResponse.status(cause), null);
        }
        if (cause == null && authenticated != null && request instanceof HttpHead head) {
            var rewrite = PathRewrite.of(authenticated, head);
            if (rewrite != null) {
                var query = rewrite.query().isEmpty() ? "" : "?" + rewrite.arguments();
                record.directorPath(rewrite.apply(head.path()) + query);
            }
        }
        return record.build(cause, detail);
    }
}
