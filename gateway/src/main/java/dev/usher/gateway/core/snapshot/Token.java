package dev.usher.gateway.core.snapshot;

import dev.usher.gateway.core.config.cluster.IssuerSettings;
import dev.usher.gateway.core.config.cluster.TenantSelection;
import dev.usher.gateway.core.model.ListenerName;
import dev.usher.gateway.core.model.TokenDigest;
import dev.usher.gateway.core.model.TokenName;
import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.core.net.IpAllowList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// An access token in the snapshot: its digest and where it is valid, never its value.
///
/// @param expiresAtMillis when the token expires, in milliseconds since the epoch; [Long#MAX_VALUE] for never
/// @param listeners the listeners at which it is valid; empty for all
/// @param sources the source addresses from which it is valid; null for all
/// @param tenantSelection how the resources of its OTLP exports name other tenants than its own
/// @param bytesPerSecond the limit on the token's traffic; 0 for no limit
/// @param jwt the claims and issuer if the token is a JWT; null for a stored token. The digest of a JWT stands
///     for its subject, so it outlasts a renewal.
/// @param ofOtherCluster whether another cluster owns the token, so that `cluster_of: token` chooses that one
public record Token(
        TokenName name,
        TokenDigest digest,
        long expiresAtMillis,
        Set<ListenerName> listeners,
        @Nullable IpAllowList sources,
        Map<String, String> attributes,
        TenantSelection tenantSelection,
        long bytesPerSecond,
        @Nullable Jwt jwt,
        boolean ofOtherCluster) {

    /// The attribute that names the tenant to which a token belongs.
    public static final String TENANT = "tenant";

    /// The claims of an admitted JWT, and the issuers against which they were checked.
    ///
    /// @param issuer the name of the issuer among `judgedBy` that admits the JWT
    public record Jwt(SignedClaims claims, String issuer, List<IssuerSettings> judgedBy) {}

    public Token {
        listeners = Set.copyOf(listeners);
        attributes = Map.copyOf(attributes);
    }

    /// Creates a token that its cluster owns.
    public Token(
            TokenName name,
            TokenDigest digest,
            long expiresAtMillis,
            Set<ListenerName> listeners,
            @Nullable IpAllowList sources,
            Map<String, String> attributes,
            TenantSelection tenantSelection,
            long bytesPerSecond,
            @Nullable Jwt jwt) {
        this(
                name,
                digest,
                expiresAtMillis,
                listeners,
                sources,
                attributes,
                tenantSelection,
                bytesPerSecond,
                jwt,
                false);
    }

    /// Creates a stored token, which is not a JWT, and whose resources name no tenants.
    public Token(
            TokenName name,
            TokenDigest digest,
            long expiresAtMillis,
            Set<ListenerName> listeners,
            @Nullable IpAllowList sources,
            Map<String, String> attributes,
            long bytesPerSecond) {
        this(name, digest, expiresAtMillis, listeners, sources, attributes, TenantSelection.NONE, bytesPerSecond, null);
    }

    /// Creates a stored token that has no attributes and no limit on its bytes per second.
    public Token(
            TokenName name,
            TokenDigest digest,
            long expiresAtMillis,
            Set<ListenerName> listeners,
            @Nullable IpAllowList sources) {
        this(name, digest, expiresAtMillis, listeners, sources, Map.of(), 0);
    }

    /// Returns the name that the access log writes for a refused token: the name of a JWT, or null for a stored
    /// token or no token.
    public static @Nullable TokenName nameIfJwt(@Nullable Token refused) {
        return refused == null || refused.jwt == null ? null : refused.name;
    }

    public boolean isInScope(ListenerName listener, IpAddress source) {
        return (listeners.isEmpty() || listeners.contains(listener)) && (sources == null || sources.contains(source));
    }

    /// Returns the tenant to which the token's traffic counts: its attribute `tenant`, or else its name.
    public String tenant() {
        return attributes.getOrDefault(TENANT, name.value());
    }

    /// Returns the name under which the token's waiting requests count against a listener's places: its tenant, or
    /// a name of its own if it is a relay's.
    public String holder() {
        return tenantSelection.isEnabled() ? "relay " + name.value() : tenant();
    }

    /// Returns this token with `tenant` as its attribute `tenant`, for the part of an export that names that
    /// tenant.
    public Token withTenant(String tenant) {
        var next = new HashMap<>(attributes);
        next.put(TENANT, tenant);
        return new Token(
                name,
                digest,
                expiresAtMillis,
                listeners,
                sources,
                next,
                tenantSelection,
                bytesPerSecond,
                jwt,
                ofOtherCluster);
    }

    /// Returns this token without its attributes, for an export whose parts count for the tenants in its place.
    public Token withoutAttributes() {
        return new Token(
                name, digest, expiresAtMillis, listeners, sources, Map.of(), tenantSelection, bytesPerSecond, jwt);
    }

    public boolean hasByteLimit() {
        return bytesPerSecond > 0;
    }
}
