package dev.usher.gateway.data.explain;

import dev.usher.gateway.core.exchange.AuthenticatedExchange;
import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.core.exchange.RoutableRequest;
import dev.usher.gateway.core.exchange.StageResult;
import dev.usher.gateway.core.snapshot.Token;
import dev.usher.gateway.data.access.Authoriser;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The tenant of the OTLP resource that `explain` is asked about. *Immutable.*
///
/// @param resource the resource's attributes; empty if no export is asked about
record ResourceTenant(Map<String, String> resource) {

    /// Returns the verdict on the resource, given the `result` for its export. If the token allows the tenant that
    /// the resource names, it is sent as a token of that tenant would send it.
    StageResult<AuthenticatedExchange> applyTo(StageResult<AuthenticatedExchange> result, RoutableRequest request) {
        var export = switch (result) {
            case StageResult.Passed(var passed) -> passed;
            case StageResult.Rejected(var cause, var route, var sent, var _, var _) ->
                cause == RejectionCause.TOKEN_ATTRIBUTE_MISSING && route != null
                        ? new AuthenticatedExchange(route, sent)
                        : null;
        };
        var token = export == null ? null : export.token();
        if (export == null || token == null || resource.isEmpty()) {
            return result;
        }
        var named = namedFor(token);
        var acting = named != null && token.tenantSelection().allows(named) ? token.withTenant(named) : token;
        return Authoriser.checkHeaders(new AuthenticatedExchange(export.routed(), acting), request);
    }

    /// Returns the words that follow the name of `token` and tell the tenant; empty if there is nothing to tell.
    String describe(Token token) {
        var selection = token.tenantSelection();
        var own = token.attributes().get(Token.TENANT);
        if (!selection.isEnabled()) {
            return resource.isEmpty() || own == null ? "" : "; tenant " + own;
        }
        if (resource.isEmpty()) {
            return "; the resources of OTLP exports name their tenants by " + selection.tenantFrom();
        }
        var named = namedFor(token);
        if (named != null && selection.allows(named)) {
            return "; tenant " + named + ", from " + selection.tenantFrom();
        }
        var reason = named == null
                ? "the resource has no " + selection.tenantFrom()
                : "its tenants do not allow the resource's " + selection.tenantFrom();
        return own == null
                ? "; the resource is rejected, as the token has no tenant of its own, and " + reason
                : "; the token's own tenant " + own + ", as " + reason;
    }

    private @Nullable String namedFor(Token token) {
        var attribute = token.tenantSelection().tenantFrom();
        return attribute == null ? null : resource.get(attribute);
    }
}
