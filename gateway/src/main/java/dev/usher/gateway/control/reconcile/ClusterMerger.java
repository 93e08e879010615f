package dev.usher.gateway.control.reconcile;

import dev.usher.gateway.control.channel.ServedClusters;
import dev.usher.gateway.control.store.ClusterGrowth;
import dev.usher.gateway.control.store.ClusterOverrideRow;
import dev.usher.gateway.control.store.ClusterRow;
import dev.usher.gateway.control.store.DirectorRow;
import dev.usher.gateway.control.store.SidecarAssignmentRow;
import dev.usher.gateway.control.store.StoreCopy;
import dev.usher.gateway.control.store.TokenRow;
import dev.usher.gateway.core.config.cluster.AccessTokenSettings;
import dev.usher.gateway.core.config.cluster.ClusterPolicies;
import dev.usher.gateway.core.config.cluster.ClusterSettings;
import dev.usher.gateway.core.config.cluster.DirectorSettings;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.model.DirectorName;
import dev.usher.gateway.core.model.RevokedToken;
import dev.usher.gateway.core.model.TokenDigest;
import dev.usher.gateway.core.net.IpRange;
import java.lang.System.Logger.Level;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Merges the clusters that the configuration file declares with those of the store.
///
/// A cluster that did not change since the last merge stays the same object, so that nothing built from it
/// is rebuilt. The store can disable a declared cluster and revoke its tokens; a revoked token is rejected
/// by every declared cluster. *Confined to one thread at a time.*
final class ClusterMerger {

    private static final System.Logger LOG = System.getLogger(ClusterMerger.class.getName());

    private final UnaryOperator<ClusterSettings> openSecrets;
    private boolean quiet;
    private Set<ClusterName> shadowed = Set.of();
    private List<String> shadowWarnings = List.of();
    private Map<ClusterName, CachedSettings> previous = Map.of();

    /// A cluster's merged settings, and the input from which they were built. They are reused while the input stays
    /// equal.
    private record CachedSettings(Object origin, ClusterSettings settings) {}

    private record StoredOrigin(ClusterRow row, List<TokenRow> tokens, Set<DirectorName> disabled) {}

    private record DeclaredOrigin(
            ClusterSettings settings, @Nullable ClusterOverrideRow override, Set<TokenDigest> revoked) {}

    /// Creates a merger with an empty cache.
    ///
    /// @param openSecrets the function that decrypts the secrets of a stored cluster
    ClusterMerger(UnaryOperator<ClusterSettings> openSecrets) {
        this.openSecrets = openSecrets;
    }

    /// Returns a separate merger for a preview, which starts with the clusters that this merger has built, and logs
    /// nothing.
    ClusterMerger fork() {
        var fork = new ClusterMerger(openSecrets);
        fork.previous = previous;
        fork.quiet = true;
        return fork;
    }

    ServedClusters merge(List<ClusterSettings> declared, StoreCopy copy) {
        var next = new LinkedHashMap<ClusterName, CachedSettings>();
        addDeclared(declared, copy, next);
        addStored(copy, next);
        previous = next;
        var clusters = next.values().stream().map(CachedSettings::settings).toList();
        var stored = copy.clusters().stream()
                .filter(row -> !shadowed.contains(row.name()))
                .map(ClusterRow::settings);
        var inClusters = Stream.concat(clusters.stream(), stored)
                .flatMap(cluster -> cluster.directors().stream())
                .map(DirectorSettings::name)
                .collect(Collectors.toSet());
        var standalone = copy.directors().stream()
                .map(DirectorRow::name)
                .filter(name -> !inClusters.contains(name))
                .collect(Collectors.toUnmodifiableSet());
        return new ServedClusters(
                clusters,
                standalone,
                declared.stream().map(ClusterSettings::name).collect(Collectors.toSet()),
                understoodAssignments(copy),
                growths(copy));
    }

    /// Returns a warning for each stored cluster that the last merge has ignored because the file declares a
    /// cluster with its name.
    List<String> shadowWarnings() {
        return shadowWarnings;
    }

    private Map<ClusterName, ClusterGrowth> growths(StoreCopy copy) {
        var growths = new HashMap<ClusterName, ClusterGrowth>();
        for (var row : copy.clusters()) {
            if (row.growth() != null && !shadowed.contains(row.name())) {
                growths.put(row.name(), row.growth());
            }
        }
        return growths;
    }

    private void addDeclared(List<ClusterSettings> declared, StoreCopy copy, Map<ClusterName, CachedSettings> next) {
        var overrides = copy.overrides().stream().collect(Collectors.toMap(ClusterOverrideRow::cluster, row -> row));
        var revoked = copy.indexedTokens().declaredRevocations().stream()
                .map(TokenRow::digest)
                .collect(Collectors.toUnmodifiableSet());
        for (var settings : declared) {
            var override = overrides.get(settings.name());
            var origin = new DeclaredOrigin(settings, override, revoked);
            reuseOrBuild(next, settings.name(), origin, () -> applyOverride(settings, override, revoked));
        }
    }

    private void addStored(StoreCopy copy, Map<ClusterName, CachedSettings> next) {
        var disabled = copy.directors().stream()
                .filter(director -> !director.enabled())
                .map(DirectorRow::name)
                .collect(Collectors.toUnmodifiableSet());
        var tokens = new HashMap<ClusterName, List<TokenRow>>();
        copy.tokens().stream()
                .map(ClusterMerger::withoutLastUse)
                .forEach(token -> token.clusters()
                        .forEach(cluster -> tokens.computeIfAbsent(cluster, _ -> new ArrayList<>())
                                .add(token)));
        var declared = List.copyOf(next.keySet());
        var nowShadowed = new HashSet<ClusterName>();
        var warnings = new ArrayList<String>();
        for (var row : copy.clusters()) {
            var declaredName =
                    declared.stream().filter(row.name()::equalsIgnoreCase).findFirst();
            if (declaredName.isPresent()) {
                nowShadowed.add(row.name());
                warnings.add("stored cluster " + row.name() + " is ignored, as the configuration file declares "
                        + declaredName.get());
                if (!quiet && !shadowed.contains(row.name())) {
                    LOG.log(Level.WARNING, "{0}", warnings.getLast());
                }
                continue;
            }
            var policies = policies(row);
            if (policies != null) {
                var clusterTokens = tokens.getOrDefault(row.name(), List.of());
                var origin = new StoredOrigin(row, clusterTokens, disabled);
                reuseOrBuild(
                        next,
                        row.name(),
                        origin,
                        () -> openSecrets.apply(
                                toSettings(row, clusterTokens, disabled).withPolicies(policies)));
            }
        }
        shadowed = nowShadowed;
        shadowWarnings = warnings;
    }

    /// Returns the policies with which to serve a stored cluster. If this version cannot use those of the row, it
    /// returns those of the previous merge, or null if that merge did not have the cluster.
    private @Nullable ClusterPolicies policies(ClusterRow row) {
        if (row.unreadable() == null || row.unreadable().policiesUsable()) {
            return row.settings().policies();
        }
        var before = previous.get(row.name());
        return before == null ? null : before.settings.policies();
    }

    /// Returns the sidecar assignments, without those to clusters whose rows this version does not fully
    /// understand. The sidecars of such a cluster get their configuration from newer gateways only.
    private static List<SidecarAssignmentRow> understoodAssignments(StoreCopy copy) {
        return copy.assignments().stream()
                .filter(row -> row.cluster() == null
                        || copy.problems().stream()
                                .noneMatch(problem -> problem.isAboutCluster(String.valueOf(row.cluster()))))
                .toList();
    }

    private static ClusterSettings toSettings(ClusterRow row, List<TokenRow> tokens, Set<DirectorName> disabled) {
        var settings = row.settings();
        var valid = tokens.stream()
                .filter(token -> token.revokedEpochMillis() == null)
                .flatMap(token -> tokenSettings(token, row.name()).stream())
                .toList();
        var revoked = tokens.stream()
                .filter(token -> token.revokedEpochMillis() != null)
                .collect(Collectors.toMap(
                        TokenRow::digest,
                        token -> new RevokedToken(token.name(), token.attributes()),
                        (first, _) -> first));
        return settings.withDirectors(settings.directors().stream()
                        .map(director -> director.withEnabled(!disabled.contains(director.name())))
                        .toList())
                .withAccess(settings.access().withTokens(valid, revoked));
    }

    /// Converts a token's row to its settings. The result is empty if one of the token's sources is not understood,
    /// as the token might otherwise be accepted from anywhere.
    private static Optional<AccessTokenSettings> tokenSettings(TokenRow token, ClusterName cluster) {
        var expires = token.expiresEpochMillis();
        try {
            return Optional.of(new AccessTokenSettings(
                    token.name(),
                    token.digest(),
                    expires == null ? null : Instant.ofEpochMilli(expires),
                    token.sources().stream().map(IpRange::parse).toList(),
                    token.listeners(),
                    token.attributes(),
                    token.tenantSelection(),
                    token.bytesPerSecond(),
                    !cluster.equals(token.cluster())));
        } catch (IllegalArgumentException _) {
            // The store copy lists this token among its row problems.
            return Optional.empty();
        }
    }

    private void reuseOrBuild(
            Map<ClusterName, CachedSettings> next, ClusterName name, Object origin, Supplier<ClusterSettings> builder) {
        var before = previous.get(name);
        var now = before != null && before.origin.equals(origin) ? before : new CachedSettings(origin, builder.get());
        next.put(name, now);
    }

    private static ClusterSettings applyOverride(
            ClusterSettings settings, @Nullable ClusterOverrideRow override, Set<TokenDigest> revoked) {
        boolean enabled = override == null ? settings.enabled() : override.enabled();
        var tokens = settings.access().tokens();
        var validTokens = tokens.list().stream()
                .filter(token -> !revoked.contains(token.digest()))
                .toList();
        if (enabled == settings.enabled() && validTokens.size() == tokens.list().size()) {
            return settings;
        }
        var revokedTokens = tokens.list().stream()
                .filter(token -> revoked.contains(token.digest()))
                .collect(Collectors.toMap(
                        AccessTokenSettings::digest, token -> new RevokedToken(token.name(), token.attributes())));
        return settings.withEnabled(enabled)
                .withDirectors(settings.directors().stream()
                        .map(director -> director.withEnabled(director.enabled() && enabled))
                        .toList())
                .withAccess(settings.access().withTokens(validTokens, revokedTokens));
    }

    /// Removes the time of last use, so that using a token does not rebuild its cluster.
    private static TokenRow withoutLastUse(TokenRow token) {
        return token.withLastUse(null);
    }
}
