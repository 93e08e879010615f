package dev.usher.gateway.core.config;

import dev.usher.gateway.core.config.ClusterWarning.Kind;
import dev.usher.gateway.core.config.cluster.ClusterAccessSettings;
import dev.usher.gateway.core.config.cluster.ClusterSettings;
import dev.usher.gateway.core.config.cluster.DoubtfulPolicies;
import dev.usher.gateway.core.config.listener.ListenerSettings;
import dev.usher.gateway.core.config.process.OidcSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/// Finds the warnings about a cluster, whether it comes by the file or by the API. *Immutable.*
///
/// They are made from the finished settings and not while keys are read, since a request has only the keys that
/// change.
///
/// @param clusters all known clusters, as one may be the fallback of another
/// @param zone the gateway's zone; empty for none
/// @param oidc the single sign-on of the console; null for none
public record ClusterWarnings(
        List<ListenerSettings> listeners,
        List<ClusterSettings> clusters,
        String zone,
        @Nullable OidcSettings oidc) {

    /// Whether a cluster has tokens in the store, beside those of its settings.
    public enum StoredTokens {
        NONE,
        SOME,
        /// The cluster is being created, and tokens can only follow.
        NOT_YET
    }

    public List<ClusterWarning> of(ClusterSettings cluster, StoredTokens stored) {
        boolean hasTokens =
                stored == StoredTokens.SOME || !cluster.access().tokens().isEmpty();
        boolean lacksTokens = !hasTokens && stored != StoredTokens.NOT_YET;
        var warnings = new ArrayList<ClusterWarning>();
        BiConsumer<String, String> doubtful = (path, problem) -> warnings.add(ClusterWarning.doubtful(path, problem));
        checkAccess(cluster.access(), lacksTokens, warnings);
        var routed = listeners.stream()
                .map(each -> each.withRoutesFor(List.of(cluster.name())))
                .toList();
        new IssuerWarnings(cluster, doubtful).find(routed, clusters, oidc);
        new ClusterOfWarnings(cluster, doubtful).find(listeners, clusters);
        DoubtfulPolicies.find(cluster, zone, doubtful);
        var coordination = cluster.coordination();
        if (coordination.plaintextAccepted() && !coordination.tls().enabled()) {
            warnings.add(new ClusterWarning(
                    Kind.PLAINTEXT,
                    "plaintext",
                    null,
                    "accepted: anyone who reaches the coordination ports can read and write the roster"));
        }
        routed.forEach(listener -> new ListenerWarnings(listener, cluster, warnings::add).find(hasTokens, lacksTokens));
        return warnings.stream().distinct().toList();
    }

    private static void checkAccess(ClusterAccessSettings access, boolean lacksTokens, List<ClusterWarning> warnings) {
        if (access.restriction().admitsNobody()) {
            warnings.add(new ClusterWarning(
                    Kind.NOBODY_ADMITTED,
                    "access.restriction.enabled",
                    null,
                    "is true, but no sources are listed: all clients are rejected"));
        }
        if (!access.restriction().admitsNobody() && new AdmittedAddresses(access).isEmpty()) {
            warnings.add(new ClusterWarning(
                    Kind.NOBODY_ADMITTED,
                    access.deny().isEmpty() ? "access.deny_file" : "access.deny",
                    null,
                    "denies every address that would be allowed: all clients are rejected"));
        }
        if (access.tokens().enabled() && lacksTokens) {
            warnings.add(ClusterWarning.doubtful(
                    "access.tokens.enabled",
                    "is true, but the cluster has neither a token nor an issuer: every request is rejected"));
        }
    }
}
