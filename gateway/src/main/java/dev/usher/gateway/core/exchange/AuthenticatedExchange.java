package dev.usher.gateway.core.exchange;

import dev.usher.gateway.core.model.TokenName;
import dev.usher.gateway.core.snapshot.Token;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// A routed exchange that passed the cluster's allow-list and token check.
///
/// @param token the token that the client sent; null where none is required
/// @param unchecked the tokens that the client sent although none is required; otherwise null
public record AuthenticatedExchange(
        RoutedExchange routed,
        @Nullable Token token,
        @Nullable UncheckedTokens unchecked) {
    public AuthenticatedExchange(RoutedExchange routed, @Nullable Token token) {
        this(routed, token, null);
    }

    /// Returns a copy of this exchange that keeps its token but is routed as `other`, such as to the route's
    /// fallback.
    public AuthenticatedExchange at(RoutedExchange other) {
        return new AuthenticatedExchange(other, token, unchecked);
    }

    /// Returns this exchange without references to allow-lists and deny lists, so that keeping it does not keep
    /// those lists in memory. See [RoutedExchange#withoutLists].
    @SuppressWarnings("ReferenceEquality") // It only saves an object for each connection.
    public AuthenticatedExchange withoutLists() {
        var kept = routed.withoutLists();
        return kept == routed ? this : at(kept);
    }

    /// Returns this exchange without the attributes of its certificate and Device, so that it can stand for all
    /// senders on its route.
    public AuthenticatedExchange withoutSenderAttributes() {
        return routed.senderAttributes().isEmpty() ? this : at(routed.withSenderAttributes(Map.of()));
    }

    public @Nullable TokenName tokenName() {
        return token == null ? null : token.name();
    }

    /// Returns the attributes of the exchange's token, or without a token those of its certificate and Device.
    public Map<String, String> attributes() {
        return token == null ? routed.senderAttributes() : token.attributes();
    }

    /// Returns the tenant to which the exchange counts; null if it has neither a token nor the attribute `tenant`.
    public @Nullable String tenant() {
        return token == null ? routed.senderAttributes().get(Token.TENANT) : token.tenant();
    }

    /// Whether the service's path prefix cannot be filled in for this exchange, because the attribute
    /// that the prefix needs is missing or is not one plain path segment.
    public boolean lacksPathSegment() {
        var prefix = routed.pathPrefix();
        return prefix != null && prefix.segment(attributes()) == null;
    }

    /// Whether `request` would reach its service without the tenant, or without another attribute that the
    /// service's headers or path need. A health check or preflight whose route waives the token needs no header.
    public boolean lacksTenant(RoutableRequest request) {
        if (lacksPathSegment()) {
            return true;
        }
        var query = routed.headers().query();
        if (!query.isEmpty() && (request.callsGrpcMethod() || query.missingAttribute(attributes()) != null)) {
            return true;
        }
        if (routed.tokenWaived() && request.mayBeCheckOrPreflight()) {
            return false;
        }
        var headers = routed.headers();
        if (headers.tenantOnlyInPath() && request.callsGrpcMethod()) {
            return true;
        }
        return headers.tenantProblem() != null || headers.missingAttribute(attributes()) != null;
    }

    public Sender sender() {
        return new Sender(routed.source(), tokenName());
    }
}
