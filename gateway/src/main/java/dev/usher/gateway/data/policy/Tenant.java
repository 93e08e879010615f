package dev.usher.gateway.data.policy;

import dev.usher.gateway.core.exchange.AuthenticatedExchange;
import dev.usher.gateway.core.net.IpAddress;
import org.jspecify.annotations.Nullable;

/// Identifies the senders that have one fair share together: those of a tenant, or those without a token at one
/// address. Exactly one of the two components is set. *Immutable.*
///
/// @param name the tenant of the senders' token, certificate or Device
/// @param address the source address of a sender that has no tenant
public record Tenant(@Nullable String name, @Nullable IpAddress address) {

    public static Tenant of(AuthenticatedExchange exchange) {
        var name = exchange.tenant();
        return new Tenant(name, name == null ? exchange.routed().source() : null);
    }
}
