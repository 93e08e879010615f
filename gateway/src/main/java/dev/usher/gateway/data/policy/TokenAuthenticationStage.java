package dev.usher.gateway.data.policy;

import dev.usher.foundation.crypto.Sha256;
import dev.usher.gateway.core.exchange.AuthenticatedExchange;
import dev.usher.gateway.core.exchange.JwtRules;
import dev.usher.gateway.core.exchange.JwtVerdict;
import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.core.exchange.RoutableRequest;
import dev.usher.gateway.core.exchange.RoutedExchange;
import dev.usher.gateway.core.exchange.StageResult;
import dev.usher.gateway.core.model.TokenDigest;
import dev.usher.gateway.core.snapshot.Cluster;
import dev.usher.gateway.core.snapshot.ConfigurationSnapshot;
import dev.usher.gateway.core.snapshot.Token;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.security.DigestException;
import java.security.MessageDigest;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Authenticates a request by the SHA-256 of its credential, computed from the received bytes: no string of
/// a token is created that could leak. The decision ([#findToken], then [#checkToken]) allocates nothing,
/// with or without escape analysis; only the result that carries it through the pipeline is new.
///
/// Tokens may have any format, as operators can configure tokens from elsewhere by their digest.
///
/// *Confined to one event loop:* it reuses a message digest and its output buffer.
public final class TokenAuthenticationStage {

    /// The length of the longest credential that can be a token. Longer ones are rejected as unknown without
    /// being hashed.
    static final int CREDENTIAL_BYTES_MAX = 512;

    private static final int DIGEST_BYTES = 32;
    private static final VarHandle LONG_VIEW = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);

    private final MessageDigest sha256 = Sha256.create();
    private final byte[] digest = new byte[DIGEST_BYTES];

    /// Authenticates a request.
    ///
    /// Where no token is required, the credential is ignored and the exchange has no token.
    ///
    /// @param bytes contains the credential, `length` bytes from `offset` on; `length` is 0 when there is
    /// none
    /// @param nowMillis milliseconds since the epoch
    public StageResult<AuthenticatedExchange> authenticate(
            RoutedExchange routed, byte[] bytes, int offset, int length, long nowMillis) {
        var token = findToken(routed, bytes, offset, length);
        return result(routed, token, checkToken(routed, token, length > 0, nowMillis));
    }

    /// Authenticates a connection by the token that it was accepted with, whose value is no longer known.
    ///
    /// @param token null if the connection has none
    public static StageResult<AuthenticatedExchange> authenticateAgain(
            RoutedExchange routed, @Nullable Token token, long nowMillis) {
        if (token != null && token.jwt() != null && tokenRequired(routed)) {
            return switch (judgeInFlight(routed.accessCluster(), token, nowMillis)) {
                case JwtVerdict.Admitted(var still) -> result(routed, still, null);
                case JwtVerdict.Refused(var cause, var detail, var _) ->
                    new StageResult.Rejected<>(cause, routed, token, detail);
            };
        }
        var current = token != null && tokenRequired(routed) ? findByDigest(routed, token.digest()) : token;
        return result(routed, current, checkToken(routed, current, token != null, nowMillis));
    }

    private static JwtVerdict judgeInFlight(Cluster cluster, Token jwt, long nowMillis) {
        return nowMillis >= jwt.expiresAtMillis()
                ? new JwtVerdict.Refused(RejectionCause.JWT_LAPSED, "the JWT has expired")
                : JwtRules.judgeAgain(cluster, jwt);
    }

    /// The cluster's token for a credential, even a revoked one; null if it is absent, unknown or not required.
    /// Allocates nothing.
    public @Nullable Token findToken(RoutedExchange routed, byte[] bytes, int offset, int length) {
        return tokenRequired(routed) && length > 0 && length <= CREDENTIAL_BYTES_MAX
                ? hashAndFind(routed, bytes, offset, length)
                : null;
    }

    /// Returns why the exchange's token is rejected (missing, unknown, expired, revoked or out of scope), or
    /// null if it passes or none is required. Allocates nothing.
    ///
    /// @param token the cluster's token for the credential; null if it has none
    public static @Nullable RejectionCause checkToken(
            RoutedExchange routed, @Nullable Token token, boolean hasCredential, long nowMillis) {
        if (!tokenRequired(routed)) {
            return null;
        }
        if (token == null) {
            return hasCredential ? RejectionCause.TOKEN_UNKNOWN : RejectionCause.TOKEN_MISSING;
        }
        if (nowMillis >= token.expiresAtMillis()) {
            boolean revoked = routed.accessCluster().tokens().revoked().find(token.digest()) != null;
            return revoked ? RejectionCause.TOKEN_REVOKED : RejectionCause.TOKEN_EXPIRED;
        }
        return token.isInScope(routed.listener().name(), routed.source()) ? null : RejectionCause.TOKEN_SCOPE;
    }

    /// Returns `result`, or a rejection if the HTTP request cannot be given all the headers or the path prefix
    /// of its service, for example because its token lacks an attribute, or because it has no token.
    public static StageResult<AuthenticatedExchange> checkHeaders(
            StageResult<AuthenticatedExchange> result, RoutableRequest request) {
        if (!(result instanceof StageResult.Passed(AuthenticatedExchange exchange))) {
            return result;
        }
        if (exchange.lacksTenant(request)) {
            return new StageResult.Rejected<>(
                    RejectionCause.TOKEN_ATTRIBUTE_MISSING,
                    exchange.routed(),
                    exchange.token(),
                    MissingTenant.describe(exchange.routed(), exchange.token()));
        }
        return exchange.routed().headers().complete()
                ? result
                : new StageResult.Rejected<>(RejectionCause.NOT_READY, exchange.routed());
    }

    private static StageResult<AuthenticatedExchange> result(
            RoutedExchange routed, @Nullable Token token, @Nullable RejectionCause cause) {
        return cause == null
                ? new StageResult.Passed<>(new AuthenticatedExchange(routed, token))
                : new StageResult.Rejected<>(cause, routed, token);
    }

    /// Whether the token of an exchange has expired and one is still required.
    public static boolean expired(AuthenticatedExchange exchange, long nowMillis) {
        var token = exchange.token();
        return token != null && nowMillis >= token.expiresAtMillis() && tokenRequired(exchange.routed());
    }

    /// Why the JWT of an exchange in flight no longer counts; null if it does, or if the exchange needs none.
    public static @Nullable RejectionCause endOfJwt(
            AuthenticatedExchange exchange, ConfigurationSnapshot current, long nowMillis) {
        var token = exchange.token();
        if (token == null || token.jwt() == null || !tokenRequired(exchange.routed())) {
            return null;
        }
        var before = exchange.routed().accessCluster();
        var cluster = Objects.requireNonNullElse(current.cluster(before.name()), before);
        return judgeInFlight(cluster, token, nowMillis) instanceof JwtVerdict.Refused(var cause, var _, var _)
                ? cause
                : null;
    }

    private static boolean tokenRequired(RoutedExchange routed) {
        if (routed.tokenWaived()) {
            return false;
        }
        return routed.isChosenByToken()
                || switch (routed.listener().tokenRequirement()) {
                    case REQUIRED, FIRST_LINE -> true;
                    case NOT_REQUIRED, CLIENT_CERTIFICATE -> false;
                    case AS_CLUSTER -> routed.accessCluster().tokensRequired();
                };
    }

    private static @Nullable Token findByDigest(RoutedExchange routed, TokenDigest digest) {
        return find(routed, digest.first(), digest.second(), digest.third(), digest.fourth());
    }

    private static @Nullable Token find(RoutedExchange routed, long first, long second, long third, long fourth) {
        var tokens = routed.accessCluster().tokens();
        var token = tokens.find(first, second, third, fourth);
        return token != null ? token : tokens.revoked().find(first, second, third, fourth);
    }

    /// Returns the SHA-256 digest of a credential, or null if the credential is too long for a token.
    public @Nullable TokenDigest digestOf(byte[] bytes, int offset, int length) {
        if (length > CREDENTIAL_BYTES_MAX) {
            return null;
        }
        hash(bytes, offset, length);
        return TokenDigest.of(digest);
    }

    private void hash(byte[] bytes, int offset, int length) {
        sha256.update(bytes, offset, length);
        try {
            sha256.digest(digest, 0, DIGEST_BYTES);
        } catch (DigestException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    private @Nullable Token hashAndFind(RoutedExchange routed, byte[] bytes, int offset, int length) {
        hash(bytes, offset, length);
        return find(
                routed,
                (long) LONG_VIEW.get(digest, 0),
                (long) LONG_VIEW.get(digest, 8),
                (long) LONG_VIEW.get(digest, 16),
                (long) LONG_VIEW.get(digest, 24));
    }
}
