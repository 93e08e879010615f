package dev.usher.gateway.control.token;

import dev.usher.foundation.setting.Difference;
import dev.usher.foundation.time.Ticker;
import dev.usher.gateway.control.change.ChangeAuthor;
import dev.usher.gateway.control.change.ChangeDescription;
import dev.usher.gateway.control.change.ChangePlan;
import dev.usher.gateway.control.change.ChangeResult;
import dev.usher.gateway.control.change.RuleViolation.Code;
import dev.usher.gateway.control.change.RuleViolationCollector;
import dev.usher.gateway.control.store.ActivityLogEntry;
import dev.usher.gateway.control.store.ReadTransaction;
import dev.usher.gateway.control.store.Store;
import dev.usher.gateway.control.store.TokenRow;
import dev.usher.gateway.core.config.cluster.AccessTokenSettings;
import dev.usher.gateway.core.config.cluster.ClusterSettings;
import dev.usher.gateway.core.config.cluster.TokenAttributes;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.model.ListenerName;
import dev.usher.gateway.core.model.TokenValue;
import dev.usher.gateway.core.net.IpRange;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Creates, changes and revokes access tokens. *Thread-safe;* rules are checked within the store's transactions.
///
/// A token is part of its cluster: the activity log has its changes as `UpdatedCluster` of that cluster.
/// They do not change the cluster's revision, so that edits of a cluster do not conflict with new tokens.
///
/// @param random a secure one, as it generates the tokens
public record AccessTokenLifecycle(
        Store store, Supplier<DeclaredConfiguration> declared, Ticker ticker, RandomGenerator random) {

    private static final int ID_BYTES = 16;
    private static final int DIGEST_PREFIX = "sha256:".length();

    /// The parts of the configuration file that matter for tokens.
    ///
    /// @param clusters the declared ones; their tokens can be revoked here, but not created
    /// @param listeners those for which a token can be valid
    public record DeclaredConfiguration(List<ClusterSettings> clusters, Set<ListenerName> listeners) {

        public DeclaredConfiguration {
            clusters = List.copyOf(clusters);
            listeners = Set.copyOf(listeners);
        }

        private @Nullable ClusterSettings cluster(ClusterName name) {
            return clusters.stream()
                    .filter(cluster -> cluster.name().equals(name))
                    .findFirst()
                    .orElse(null);
        }
    }

    /// A new token and its value, which is never shown again.
    ///
    /// @param value null after a dry run
    public record CreatedToken(TokenRow token, @Nullable TokenValue value) {}

    public CompletableFuture<ChangeResult<CreatedToken>> create(
            ChangeAuthor author, ClusterName cluster, String json, boolean dryRun) {
        var value = TokenValue.generate(random);
        var id = newId();
        long now = ticker.epochMillis();
        return ChangePlan.execute(store, dryRun, transaction -> {
            var configuration = declared.get();
            if (configuration.cluster(cluster) != null) {
                return declaredInFile(cluster);
            }
            if (transaction.cluster(cluster).isEmpty()) {
                return ChangePlan.notFound();
            }
            var violations = new RuleViolationCollector();
            var body = violations.read(json, AccessTokenRequestBody::read);
            if (body != null) {
                boolean nameTaken = body.name() != null && transaction.hasUnrevokedToken(cluster, body.name());
                int unrevoked = transaction.unrevokedTokenCount(cluster);
                AccessTokenRules.check(body, unrevoked, nameTaken, configuration.listeners(), violations);
                AccessTokenRules.checkAttributes(body.attributes(), transaction, violations);
            }
            if (body == null || body.name() == null || !violations.hasNoErrors()) {
                return ChangePlan.rejected(violations.errors());
            }
            var expires = AccessTokenRules.expiry(now, body.validity());
            var end = expires == null ? null : Instant.ofEpochMilli(expires);
            var token = new AccessTokenSettings(
                    body.name(), value.digest(), end, body.sources(), Set.copyOf(body.listeners()), body.attributes());
            var row = toRow(cluster, id, token, now);
            var revoked = transaction.revokedTokens().stream()
                    .filter(old -> old.cluster().equals(cluster))
                    .toList();
            return ChangePlan.changed(
                    new CreatedToken(row, dryRun ? null : value),
                    List.of(),
                    entry(author, cluster, "created token " + describe(row)),
                    List.of(changes -> {
                        changes.put(row);
                        AccessTokenRules.revokedToDelete(revoked).forEach(old -> changes.removeToken(old.id()));
                    }));
        });
    }

    /// Replaces the attributes of a stored token, if `json` has that key.
    public CompletableFuture<ChangeResult<TokenRow>> update(
            ChangeAuthor author, ClusterName cluster, String id, String json, boolean dryRun) {
        return ChangePlan.execute(store, dryRun, transaction -> {
            if (declared.get().cluster(cluster) != null) {
                return declaredInFile(cluster);
            }
            var row = transaction.token(id).orElse(null);
            if (row == null || !row.cluster().equals(cluster)) {
                return ChangePlan.notFound();
            }
            if (row.revokedEpochMillis() != null) {
                return ChangePlan.rejected(
                        Code.INVALID_VALUE, "token " + row.name() + " is revoked (expected: a token that is not)");
            }
            var violations = new RuleViolationCollector();
            var attributes = violations.read(json, body -> TokenAttributes.CHANGE.readOver(row.attributes(), body));
            if (attributes != null && !attributes.equals(row.attributes())) {
                AccessTokenRules.checkAttributes(attributes, transaction, violations);
            }
            return attributes == null || !violations.hasNoErrors()
                    ? ChangePlan.rejected(violations.errors())
                    : updatePlan(author, row, row.withAttributes(attributes));
        });
    }

    private static ChangePlan<TokenRow> updatePlan(ChangeAuthor author, TokenRow before, TokenRow after) {
        if (after.equals(before)) {
            return ChangePlan.unchanged(before, List.of());
        }
        var description = new ChangeDescription().addText("changed token " + before.name() + " (" + before.id() + ")");
        Difference.between(TokenAttributes.CHANGE, before.attributes(), after.attributes())
                .forEach(each -> description.addChange(each.key(), each.before(), each.after()));
        return ChangePlan.changed(
                after,
                List.of(),
                entry(author, before.cluster(), description.toString()),
                List.of(changes -> changes.put(after)));
    }

    private static <T> ChangePlan<T> declaredInFile(ClusterName cluster) {
        return ChangePlan.rejected(
                Code.DECLARED_IN_YAML,
                "cluster " + cluster + " is declared in the configuration (expected: a token in that file)");
    }

    /// Revokes a token of the store or of the configuration file.
    public CompletableFuture<ChangeResult<TokenRow>> revoke(
            ChangeAuthor author, ClusterName cluster, String id, boolean dryRun) {
        long now = ticker.epochMillis();
        return ChangePlan.execute(store, dryRun, transaction -> {
            var row = find(transaction, cluster, id, now);
            if (row == null) {
                return ChangePlan.notFound();
            }
            if (row.revokedEpochMillis() != null) {
                return ChangePlan.unchanged(row, List.of());
            }
            var revoked = row.revokedAt(now);
            return ChangePlan.changed(
                    revoked,
                    List.of(),
                    entry(author, cluster, "revoked token " + row.name() + " (" + row.id() + ")"),
                    List.of(changes -> changes.put(revoked)));
        });
    }

    /// The id of a token of the configuration file: the first 32 hexadecimal digits of its digest.
    public static String id(AccessTokenSettings token) {
        return token.digest().toString().substring(DIGEST_PREFIX, DIGEST_PREFIX + 2 * ID_BYTES);
    }

    /// A declared token that several clusters have is revoked in all of them once one has revoked it.
    private @Nullable TokenRow find(ReadTransaction transaction, ClusterName cluster, String id, long now) {
        var stored = transaction.token(id).orElse(null);
        if (stored != null && stored.cluster().equals(cluster)) {
            return stored;
        }
        var declaredCluster = declared.get().cluster(cluster);
        return declaredCluster == null
                ? null
                : declaredCluster.access().tokens().list().stream()
                        .filter(token -> id(token).equals(id))
                        .findFirst()
                        .map(token -> stored != null && stored.digest().equals(token.digest())
                                ? stored
                                : toRow(cluster, id, token, now))
                        .orElse(null);
    }

    static TokenRow toRow(ClusterName cluster, String id, AccessTokenSettings token, long now) {
        var expires = token.expires();
        return new TokenRow(
                id,
                cluster,
                token.name(),
                token.digest(),
                now,
                expires == null ? null : expires.toEpochMilli(),
                null,
                token.listeners(),
                token.sources().stream().map(IpRange::text).toList(),
                null,
                token.attributes());
    }

    private static ActivityLogEntry entry(ChangeAuthor author, ClusterName cluster, String description) {
        return author.activityEntry("Cluster", cluster.value(), "UpdatedCluster", description);
    }

    private static String describe(TokenRow row) {
        var expires = row.expiresEpochMillis();
        var listeners =
                row.listeners().stream().map(ListenerName::value).sorted().collect(Collectors.joining(", "));
        return row.name() + " (" + row.id() + "); expires: "
                + (expires == null ? "never" : Instant.ofEpochMilli(expires))
                + (listeners.isEmpty() ? "" : "; listeners: " + listeners)
                + (row.sources().isEmpty() ? "" : "; sources: " + String.join(", ", row.sources()))
                + (row.attributes().isEmpty() ? "" : "; attributes: " + new TreeMap<>(row.attributes()));
    }

    private String newId() {
        var bytes = new byte[ID_BYTES];
        random.nextBytes(bytes);
        return HexFormat.of().formatHex(bytes);
    }
}
