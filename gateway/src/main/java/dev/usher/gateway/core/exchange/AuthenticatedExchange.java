package dev.usher.gateway.core.exchange;

import dev.usher.gateway.core.config.listener.IngestProtocol;
import dev.usher.gateway.core.model.TokenName;
import dev.usher.gateway.core.snapshot.Token;
import java.util.List;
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
    private static final List<String> EXPORT_PATHS = List.of(
            IngestProtocol.HTTP_LOGS_PATH,
            IngestProtocol.HTTP_METRICS_PATH,
            IngestProtocol.HTTP_TRACES_PATH,
            IngestProtocol.GRPC_LOGS_PATH,
            IngestProtocol.GRPC_METRICS_PATH,
            IngestProtocol.GRPC_TRACES_PATH);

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

    /// Whether the token is a relay's, whose OTLP exports are split by the tenants that their resources name.
    public boolean isOfRelay() {
        return token != null && token.tenantSelection().isEnabled();
    }

    /// Whether `request` is an OTLP export of a relay that has no tenant of its own. Only its parts have tenants.
    public boolean awaitsTenants(RoutableRequest request) {
        return isOfRelay()
                && !attributes().containsKey(Token.TENANT)
                && request.methodIs("POST")
                && EXPORT_PATHS.stream().anyMatch(request::pathEndsWith);
    }

    /// Returns this exchange with a stand-in for the tenants of an export that [#awaitsTenants], by which the
    /// export is checked before it is split.
    public AuthenticatedExchange withAnyTenant() {
        return token == null ? this : new AuthenticatedExchange(routed, token.withTenant("TENANT"));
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
        if (awaitsTenants(request)) {
            return withAnyTenant().lacksTenant(request);
        }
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
