package dev.usher.gateway.control.condition;

import dev.usher.foundation.pem.Pem;
import dev.usher.foundation.pem.ValidityPeriod;
import dev.usher.gateway.control.store.IndexedTokens;
import dev.usher.gateway.control.store.TokenRow;
import dev.usher.gateway.core.config.cluster.ClusterSettings;
import dev.usher.gateway.core.config.listener.ClusterOf;
import dev.usher.gateway.core.config.listener.ListenerSettings;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.model.TokenName;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// When a cluster's credentials expire. *Immutable.*
///
/// @param certificates the validity of the cluster's certificate and of its authority's, as far as its settings
///     have them
/// @param token the valid token that expires first; null if none is valid
record CredentialExpiry(
        List<ValidityPeriod> certificates,
        boolean tokensRequired,
        boolean hasIssuers,
        @Nullable ValidToken token) {
    /// The name and the expiry of a valid token.
    ///
    /// @param expires when it expires, in milliseconds since the epoch; [Long#MAX_VALUE] for never
    record ValidToken(TokenName name, long expires) {}

    static CredentialExpiry of(ClusterSettings cluster, List<ListenerSettings> listeners, @Nullable ValidToken token) {
        var tls = cluster.coordination().tls();
        var certificates = Stream.of(tls.chainValidities(), Pem.validities(tls.authorityCertificate()))
                .filter(_ -> tls.enabled())
                .flatMap(validities -> validities.stream().limit(1))
                .toList();
        var requirements = listeners.stream()
                .flatMap(listener -> listener.routes().stream()
                        // A cluster that does without tokens is not meant to be chosen by one.
                        .filter(route -> route.clusterOf() != ClusterOf.TOKEN
                                || token != null
                                || cluster.access().tokens().enabled())
                        .filter(route -> route.leadsTo(cluster.name()))
                        .map(listener::tokenRequirementAt))
                .toList();
        boolean clusterDecides =
                requirements.isEmpty() || requirements.contains(ListenerSettings.TokenRequirement.AS_CLUSTER);
        boolean required = requirements.contains(ListenerSettings.TokenRequirement.REQUIRED)
                || (clusterDecides && cluster.access().tokens().enabled());
        return new CredentialExpiry(
                certificates, required, !cluster.access().tokens().issuers().isEmpty(), token);
    }

    /// Returns the valid token of each cluster that expires first. It does not use the snapshot, which follows
    /// a change only later.
    static Map<ClusterName, ValidToken> firstTokens(IndexedTokens stored, List<ClusterSettings> declared, long now) {
        var first = new HashMap<ClusterName, ValidToken>();
        var revoked =
                stored.declaredRevocations().stream().map(TokenRow::digest).collect(Collectors.toSet());
        stored.firstToExpire(now)
                .forEach((cluster, row) -> first.put(cluster, new ValidToken(row.name(), row.endEpochMillis())));
        for (var cluster : declared) {
            first.remove(cluster.name());
            ValidToken earliest = null;
            for (var token : cluster.access().tokens().list()) {
                var end = token.expires();
                long expires = end == null ? Long.MAX_VALUE : end.toEpochMilli();
                if (expires > now
                        && (earliest == null || expires < earliest.expires)
                        && !revoked.contains(token.digest())) {
                    earliest = new ValidToken(token.name(), expires);
                    first.put(cluster.name(), earliest);
                }
            }
        }
        return first;
    }
}
