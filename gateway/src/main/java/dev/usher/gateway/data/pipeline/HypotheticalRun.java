package dev.usher.gateway.data.pipeline;

import dev.usher.foundation.time.Ticker;
import dev.usher.gateway.core.config.cluster.BalancingPolicy;
import dev.usher.gateway.core.config.listener.HttpListenerSettings;
import dev.usher.gateway.core.config.listener.ListenerSettings;
import dev.usher.gateway.core.config.listener.TcpListenerSettings;
import dev.usher.gateway.core.config.listener.UdpListenerSettings;
import dev.usher.gateway.core.exchange.AccessLogEntry;
import dev.usher.gateway.core.exchange.AuthenticatedExchange;
import dev.usher.gateway.core.exchange.HashKeys;
import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.core.exchange.RoutableRequest;
import dev.usher.gateway.core.exchange.RoutedExchange;
import dev.usher.gateway.core.exchange.ServerName;
import dev.usher.gateway.core.exchange.StageResult;
import dev.usher.gateway.core.explain.Explanation;
import dev.usher.gateway.core.explain.Explanation.DirectorVerdict;
import dev.usher.gateway.core.explain.HypotheticalExchange;
import dev.usher.gateway.core.model.TokenDigest;
import dev.usher.gateway.core.snapshot.Token;
import dev.usher.gateway.data.auth.TokenAuthenticationStage;
import dev.usher.gateway.data.explain.DecisionRecord;
import dev.usher.gateway.data.explain.ExplanationBuilder;
import dev.usher.gateway.data.relay.http.ErrorResponse;
import dev.usher.gateway.data.relay.http.HttpHead;
import dev.usher.gateway.data.relay.http.HttpHeadParser;
import dev.usher.gateway.data.state.ClusterRotationReader;
import dev.usher.gateway.data.state.DirectorChoice;
import io.netty.buffer.Unpooled;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Takes a hypothetical exchange through the stages of a real one, without counting or connecting anything. Its
/// handshake is taken to succeed. *Confined to one event loop.*
final class HypotheticalRun {
    /// Stands for a token that the cluster does not have.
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

    HypotheticalRun(ListenerContext listener, EventLoopState state, HypotheticalExchange asked) {
        this.listener = listener;
        this.settings = listener.setup().settings();
        this.state = state;
        this.asked = asked;
        this.ticker = listener.shared.ticker();
        this.isHttp = settings.protocol() instanceof HttpListenerSettings;
    }

    Explanation explain() {
        RoutableRequest request =
                isHttp ? parseRequest() : new ServerName(asked.host().toLowerCase(Locale.ROOT));
        var cause = connect();
        cause = cause == null ? authorise(request) : cause;
        cause = cause == null ? chooseDirector(Objects.requireNonNull(authenticated), request) : cause;
        var record = DecisionRecord.of(entry(cause), routed, authenticated != null, choice);
        var builder = new ExplanationBuilder(Explanation.Kind.HYPOTHETICAL, record, state.currentSnapshot());
        return builder.build(withCurrentDetails(builder.directors()));
    }

    /// By the parser of real requests, so that both are routed alike.
    private HttpHead parseRequest() {
        var version = asked.host().isEmpty() ? " HTTP/1.0" : " HTTP/1.1\r\nHost: " + asked.host();
        var text = new StringBuilder("POST " + asked.path() + version + "\r\n");
        asked.headers().forEach(line -> text.append(line).append("\r\n"));
        var bytes = text.append("\r\n").toString().getBytes(StandardCharsets.UTF_8);
        var head = new HttpHead(true);
        if (HttpHeadParser.parse(
                        Unpooled.wrappedBuffer(bytes), head, settings.limits().headerBytes())
                != bytes.length) {
            throw new IllegalArgumentException("host, path or headers: not valid in a request"
                    + " (expected: a path that begins with /, headers as NAME: VALUE)");
        }
        return head;
    }

    private @Nullable RejectionCause connect() {
        var refusal = settings.protocol() instanceof UdpListenerSettings
                ? null
                : ConnectionAdmission.check(listener, asked.source(), false);
        if (refusal != null) {
            return refuse(refusal.cause(), refusal.detail());
        }
        accepted = true;
        var limit = listener.setup().rates().peekHandshake(ticker.nanos());
        return limit == null ? null : refuse(RejectionCause.RATE_LIMITED, limit);
    }

    private @Nullable RejectionCause authorise(RoutableRequest request) {
        requestRead = isHttp;
        var overload = listener.dataPlane.overload;
        if (isHttp && !overload.wouldAdmitRequest(asked.source())) {
            return refuse(RejectionCause.OVERLOADED, overload.reason());
        }
        var routing = DeviceAuthoriser.route(state, listener, asked.source(), asked.source(), request);
        var token = routing instanceof StageResult.Passed(var passed) ? token(passed) : null;
        return switch (DeviceAuthoriser.authenticate(routing, token, ticker.epochMillis())) {
            case StageResult.Rejected(var cause, var rejectedRoute) -> {
                routed = rejectedRoute;
                yield refuse(cause, token == null ? null : tokenProblem(cause, token));
            }
            case StageResult.Passed(var passed) -> {
                routed = passed.routed();
                authenticated = passed;
                var key = passed.token() == null ? null : passed.token().digest();
                var limit = listener.setup().rates().peekRequest(asked.source(), key, ticker.nanos());
                yield limit == null ? null : refuse(RejectionCause.RATE_LIMITED, limit);
            }
        };
    }

    /// Null if none is sent, or none is required.
    private @Nullable Token token(RoutedExchange route) {
        var sent = asked.token();
        if (sent == null || !TokenAuthenticationStage.tokenRequired(route)) {
            return null;
        }
        var tokens = route.cluster().tokens();
        var digest = sent.digest();
        var found = digest == null
                ? Stream.concat(tokens.tokens().stream(), tokens.revoked().tokens().stream())
                        .filter(token -> token.name().equals(sent.name()))
                        .max(Comparator.comparingLong(Token::expiresAtMillis))
                        .orElse(null)
                : tokens.find(digest.first(), digest.second(), digest.third(), digest.fourth());
        return found == null
                ? new Token(sent.name(), digest == null ? UNKNOWN_DIGEST : digest, 0, Set.of(), null)
                : found;
    }

    private static @Nullable String tokenProblem(RejectionCause cause, Token token) {
        return switch (cause) {
            case TOKEN_UNKNOWN -> "the cluster has no token " + token.name();
            case TOKEN_REVOKED -> "token " + token.name() + " was revoked";
            case TOKEN_EXPIRED ->
                "token " + token.name() + " expired on " + Instant.ofEpochMilli(token.expiresAtMillis());
            case TOKEN_SCOPE -> "token " + token.name() + " is not valid at this listener or from this source";
            default -> null;
        };
    }

    /// Picks only where that is certain, and moves no round robin.
    private @Nullable RejectionCause chooseDirector(AuthenticatedExchange exchange, RoutableRequest request) {
        var cluster = Objects.requireNonNull(state.cluster(exchange.routed().cluster()));
        var service = state.service(exchange.routed());
        if (service == null) {
            return refuse(
                    cluster.noDirectorCause(null),
                    "no Director has the service " + exchange.routed().service());
        }
        var made = service.rotation().startChoice(0);
        if (isHttp || settings.protocol() instanceof TcpListenerSettings tcp && tcp.syslog() == null) {
            service.picker().keepChannel(made, HashKeys.ofChannel(exchange, request));
            service.rotation().applyCircuitBreaker(made);
            service.rotation().applyPreferences(made);
        } else {
            service.rotation().applyPreferencesForMessages(made);
        }
        choice = made;
        if (made.remaining() == 0) {
            return cluster.noDirectorCause(made);
        }
        if (Long.bitCount(made.remaining()) == 1
                || made.settings().policy() == BalancingPolicy.CONSISTENT_HASH && followsPolicy()) {
            service.picker().pick(made, HashKeys.of(exchange, request));
        }
        return null;
    }

    /// Whether `balancing.policy` picks the Director. It does not for spread messages and flow exporters.
    private boolean followsPolicy() {
        return switch (settings.protocol()) {
            case HttpListenerSettings _ -> true;
            case TcpListenerSettings tcp ->
                tcp.syslog() == null || !tcp.syslog().spread();
            case UdpListenerSettings udp ->
                udp.session() != UdpListenerSettings.SessionMode.NONE
                        && udp.flows().protocol() == UdpListenerSettings.FlowProtocol.NONE;
        };
    }

    private RejectionCause refuse(RejectionCause cause, @Nullable String text) {
        detail = text;
        return cause;
    }

    /// Adds what a record does not keep: the texts of health checks and ejections, and when they end.
    private List<DirectorVerdict> withCurrentDetails(List<DirectorVerdict> verdicts) {
        var service = routed == null ? null : state.service(routed);
        var detailed = new ArrayList<>(verdicts);
        for (int i = 0; service != null && i < verdicts.size(); i++) {
            var verdict = verdicts.get(i);
            var now = ClusterRotationReader.describe(service.rotation(), i, verdict.reason(), ticker);
            var text = now.detail().isEmpty() ? verdict.detail() : now.detail();
            detailed.set(
                    i,
                    new DirectorVerdict(
                            verdict.name(),
                            verdict.chosen(),
                            now.weight(),
                            verdict.reason(),
                            text,
                            now.untilEpochMillis()));
        }
        return detailed;
    }

    private AccessLogEntry entry(@Nullable RejectionCause cause) {
        var token = authenticated == null ? null : authenticated.token();
        return new AccessLogEntry(
                ticker.epochMillis(),
                listener.name,
                asked.source(),
                asked.source(),
                routed == null ? null : routed.cluster().name(),
                routed == null ? null : routed.service(),
                choice == null || choice.picked() < 0
                        ? null
                        : choice.directors().get(choice.picked()).name(),
                token == null ? null : token.name(),
                null,
                requestRead ? "POST" : null,
                requestRead ? asked.path() : null,
                listener.protocol(accepted && settings.tls() != null),
                cause != null && requestRead ? ErrorResponse.status(cause) : 0,
                null,
                cause,
                detail,
                0,
                0,
                0,
                AccessLogEntry.Timings.NONE,
                null);
    }
}
