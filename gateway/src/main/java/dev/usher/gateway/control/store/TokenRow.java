package dev.usher.gateway.control.store;

import dev.usher.gateway.core.config.cluster.TenantSelection;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.model.ListenerName;
import dev.usher.gateway.core.model.TokenDigest;
import dev.usher.gateway.core.model.TokenName;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// An access token created through the API, without its secret value, or the revocation of a token that the
/// configuration file declares.
///
/// @param id lower-case hexadecimal digits, used in URLs; random, except in a row that [#revokesDeclaredToken]
/// @param expiresEpochMillis when the token expires; null for never
/// @param revokedEpochMillis when the token was revoked; null if it was not
/// @param listeners the listeners that accept the token; empty for all
/// @param sources the addresses from which the token is accepted; empty for all
/// @param lastUsedEpochMillis when the token was last used, written up to about a minute late; null if it was
///     never used
/// @param bytesPerSecond the token's rate limit; 0 for no limit
/// @param replacedBy the id of the token's successor; null unless the token was rotated
/// @param alsoIn the further clusters that accept the token
public record TokenRow(
        String id,
        ClusterName cluster,
        TokenName name,
        TokenDigest digest,
        long createdEpochMillis,
        @Nullable Long expiresEpochMillis,
        @Nullable Long revokedEpochMillis,
        Set<ListenerName> listeners,
        List<String> sources,
        @Nullable Long lastUsedEpochMillis,
        Map<String, String> attributes,
        long bytesPerSecond,
        @Nullable String replacedBy,
        TenantSelection tenantSelection,
        List<ClusterName> alsoIn) {

    public TokenRow {
        listeners = Set.copyOf(listeners);
        sources = List.copyOf(sources);
        attributes = Map.copyOf(attributes);
        alsoIn = List.copyOf(alsoIn);
    }

    /// Returns the key that orders tokens by name, and by id where several tokens have the same name.
    public String sortKey() {
        return name + " " + id;
    }

    /// Returns when the token expires; [Long#MAX_VALUE] for never.
    public long endEpochMillis() {
        return expiresEpochMillis == null ? Long.MAX_VALUE : expiresEpochMillis;
    }

    /// Returns all clusters that accept the token, with its own first.
    public List<ClusterName> clusters() {
        return alsoIn.isEmpty()
                ? List.of(cluster)
                : Stream.concat(Stream.of(cluster), alsoIn.stream()).toList();
    }

    public TokenRow withLastUse(@Nullable Long epochMillis) {
        return Objects.equals(epochMillis, lastUsedEpochMillis)
                ? this
                : withTimes(expiresEpochMillis, revokedEpochMillis, epochMillis);
    }

    public TokenRow withSettings(Map<String, String> next, TenantSelection selection, long rate) {
        return new TokenRow(
                id,
                cluster,
                name,
                digest,
                createdEpochMillis,
                expiresEpochMillis,
                revokedEpochMillis,
                listeners,
                sources,
                lastUsedEpochMillis,
                next,
                rate,
                replacedBy,
                selection,
                alsoIn);
    }

    /// Returns this token with `own` as its cluster, and `further` as its `also_in`.
    public TokenRow inClusters(ClusterName own, List<ClusterName> further) {
        return new TokenRow(
                id,
                own,
                name,
                digest,
                createdEpochMillis,
                expiresEpochMillis,
                revokedEpochMillis,
                listeners,
                sources,
                lastUsedEpochMillis,
                attributes,
                bytesPerSecond,
                replacedBy,
                tenantSelection,
                further);
    }

    /// Returns this token with another time of expiry.
    ///
    /// @param epochMillis when the token expires; null for never
    public TokenRow expiringAt(@Nullable Long epochMillis) {
        return withTimes(epochMillis, revokedEpochMillis, lastUsedEpochMillis);
    }

    public TokenRow revokedAt(long epochMillis) {
        return withTimes(expiresEpochMillis, epochMillis, lastUsedEpochMillis);
    }

    /// Returns this token as a rotation leaves it: renamed, linked to the id `successor`, and expiring at `end`. An
    /// earlier expiry stays, as a rotation never prolongs a token's life.
    public TokenRow replaced(String successor, TokenName newName, long end) {
        return new TokenRow(
                id,
                cluster,
                newName,
                digest,
                createdEpochMillis,
                Math.min(end, endEpochMillis()),
                revokedEpochMillis,
                listeners,
                sources,
                lastUsedEpochMillis,
                attributes,
                bytesPerSecond,
                successor,
                tenantSelection,
                alsoIn);
    }

    private TokenRow withTimes(@Nullable Long expires, @Nullable Long revoked, @Nullable Long lastUsed) {
        return new TokenRow(
                id,
                cluster,
                name,
                digest,
                createdEpochMillis,
                expires,
                revoked,
                listeners,
                sources,
                lastUsed,
                attributes,
                bytesPerSecond,
                replacedBy,
                tenantSelection,
                alsoIn);
    }

    /// The attributes as they are stored; null for none.
    public @Nullable String attributesJson() {
        return attributes.isEmpty() ? null : new JsonObject(new TreeMap<String, Object>(attributes)).encode();
    }

    /// Whether this row revokes a token of the configuration file, whose id is the first digits of its digest. The
    /// cluster's name does not tell, as the store may have a cluster with the same name.
    public boolean revokesDeclaredToken() {
        return revokedEpochMillis != null && digest.toString().startsWith("sha256:" + id);
    }
}
