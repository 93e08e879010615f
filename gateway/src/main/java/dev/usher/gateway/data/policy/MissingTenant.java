package dev.usher.gateway.data.policy;

import dev.usher.gateway.core.exchange.AuthenticatedExchange;
import dev.usher.gateway.core.exchange.RoutedExchange;
import dev.usher.gateway.core.snapshot.Token;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Words the cause `token_attribute_missing` for the operator. *Stateless.*
public final class MissingTenant {
    private MissingTenant() {}

    /// Returns why a request or message would lack the tenant or another attribute, and what to write.
    public static String describe(RoutedExchange route, @Nullable Token token) {
        var headers = route.headers();
        var problem = headers.tenantProblem();
        if (problem != null) {
            return problem;
        }
        var service = "services." + route.service();
        if (token != null) {
            if (headers.missingAttribute(token) != null || new AuthenticatedExchange(route, token).lacksPathSegment()) {
                return attributeProblem(route, token);
            }
        } else if (headers.failWithoutToken() || new AuthenticatedExchange(route, null).lacksPathSegment()) {
            return "service " + route.service() + " needs an attribute of a token, but no token is required here"
                    + " (expected: token: required for Agents, or a fixed value in " + service + ")";
        }
        return "a gRPC call gets no path prefix, and so no tenant (expected: a tenant in " + service + ".headers.set)";
    }

    private static String attributeProblem(RoutedExchange route, Token token) {
        var missing = route.headers().missingAttribute(token);
        var needed =
                missing == null ? Objects.requireNonNull(route.pathPrefix()).attribute() : missing;
        var value = token.attributes().get(needed);
        return value == null
                ? "token " + token.name() + " has no attribute " + needed
                : "attribute " + needed + " of token " + token.name() + ": " + value
                        + " (expected: one segment of a path, with letters, digits and ._~:@-)";
    }
}
