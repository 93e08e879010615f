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
        var exchange = new AuthenticatedExchange(route, token);
        var missing = headers.missingAttribute(exchange.attributes());
        var service = "services." + route.service();
        if (missing == null && !exchange.lacksPathSegment() && !headers.query().isEmpty()) {
            return "a gRPC call cannot get the arguments in " + service + ".query (expected: another service for gRPC)";
        }
        if (missing == null && !exchange.lacksPathSegment()) {
            return "a gRPC call gets no path prefix, and so no tenant (expected: a tenant in " + service
                    + ".headers.set)";
        }
        var needed =
                missing == null ? Objects.requireNonNull(route.pathPrefix()).attribute() : missing;
        var value = exchange.attributes().get(needed);
        if (value != null) {
            return "attribute " + needed + " of " + (token == null ? route.source() : "token " + token.name()) + ": "
                    + value + " (expected: one segment of a path, with letters, digits and ._~:@-)";
        }
        return token != null
                ? "token " + token.name() + " has no attribute " + needed
                : "service " + route.service() + " needs the attribute " + needed + ", but no token is required here"
                        + " (expected: token: required for Agents, the attribute from a certificate or a registered"
                        + " Device, or a fixed value in " + service + ")";
    }
}
