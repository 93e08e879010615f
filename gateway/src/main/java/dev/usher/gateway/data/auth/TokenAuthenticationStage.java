package dev.usher.gateway.data.auth;

import dev.usher.gateway.core.exchange.AuthenticatedExchange;
import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.core.exchange.RoutedExchange;
import dev.usher.gateway.core.exchange.StageResult;
import dev.usher.gateway.core.snapshot.Token;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.security.DigestException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import org.jspecify.annotations.Nullable;

/// Authenticates a request by the SHA-256 of its credential, computed from the received bytes: no string of
/// a token is created that could leak, and a valid token costs no allocation but the returned step.
///
/// Tokens may have any format, as operators can configure tokens from elsewhere by their digest.
///
/// *Confined to one event loop:* it reuses a message digest and its output buffer.
public final class TokenAuthenticationStage {

    /// Longer credentials are rejected as unknown without being hashed.
    static final int CREDENTIAL_BYTES_MAX = 512;

    private static final int DIGEST_BYTES = 32;
    private static final VarHandle LONG_VIEW = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);

    private final MessageDigest sha256 = sha256();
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
        if (!tokenRequired(routed)) {
            return new StageResult.Passed<>(new AuthenticatedExchange(routed, null));
        }
        if (length == 0) {
            return new StageResult.Rejected<>(RejectionCause.TOKEN_MISSING, routed);
        }
        var token = length > CREDENTIAL_BYTES_MAX ? null : find(routed, bytes, offset, length);
        return token == null
                ? new StageResult.Rejected<>(RejectionCause.TOKEN_UNKNOWN, routed)
                : checkToken(routed, token, nowMillis);
    }

    /// Authenticates a connection by the token that it was accepted with, whose value is no longer known.
    ///
    /// @param token null if the connection has none
    public static StageResult<AuthenticatedExchange> authenticateAgain(
            RoutedExchange routed, @Nullable Token token, long nowMillis) {
        if (!tokenRequired(routed)) {
            return new StageResult.Passed<>(new AuthenticatedExchange(routed, token));
        }
        if (token == null) {
            return new StageResult.Rejected<>(RejectionCause.TOKEN_MISSING, routed);
        }
        var digest = token.digest();
        var current = routed.cluster().tokens().find(digest.first(), digest.second(), digest.third(), digest.fourth());
        return current == null
                ? new StageResult.Rejected<>(RejectionCause.TOKEN_UNKNOWN, routed)
                : checkToken(routed, current, nowMillis);
    }

    private static StageResult<AuthenticatedExchange> checkToken(RoutedExchange routed, Token token, long nowMillis) {
        if (nowMillis >= token.expiresAtMillis()) {
            return new StageResult.Rejected<>(RejectionCause.TOKEN_EXPIRED, routed);
        }
        return inScope(token, routed)
                ? new StageResult.Passed<>(new AuthenticatedExchange(routed, token))
                : new StageResult.Rejected<>(RejectionCause.TOKEN_SCOPE, routed);
    }

    /// Whether the token of an exchange has expired and one is still required.
    public static boolean expired(AuthenticatedExchange exchange, long nowMillis) {
        var token = exchange.token();
        return token != null && nowMillis >= token.expiresAtMillis() && tokenRequired(exchange.routed());
    }

    public static boolean tokenRequired(RoutedExchange routed) {
        return switch (routed.listener().tokenRequirement()) {
            case REQUIRED, FIRST_LINE -> true;
            case NOT_REQUIRED, CLIENT_CERTIFICATE -> false;
            case AS_CLUSTER -> routed.cluster().tokensRequired();
        };
    }

    private @Nullable Token find(RoutedExchange routed, byte[] bytes, int offset, int length) {
        sha256.update(bytes, offset, length);
        try {
            sha256.digest(digest, 0, DIGEST_BYTES);
        } catch (DigestException impossible) {
            throw new IllegalStateException(impossible);
        }
        return routed.cluster()
                .tokens()
                .find(
                        (long) LONG_VIEW.get(digest, 0),
                        (long) LONG_VIEW.get(digest, 8),
                        (long) LONG_VIEW.get(digest, 16),
                        (long) LONG_VIEW.get(digest, 24));
    }

    private static boolean inScope(Token token, RoutedExchange routed) {
        var listeners = token.listeners();
        var sources = token.sources();
        return (listeners.isEmpty() || listeners.contains(routed.listener().name()))
                && (sources == null || sources.contains(routed.source()));
    }

    private static MessageDigest sha256() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException(impossible);
        }
    }
}
