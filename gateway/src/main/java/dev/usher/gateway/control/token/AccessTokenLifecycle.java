package dev.usher.gateway.control.token;

import dev.usher.foundation.time.Ticker;
import dev.usher.gateway.control.change.ChangeAuthor;
import dev.usher.gateway.control.change.ChangeDescription;
import dev.usher.gateway.control.change.ChangePlan;
import dev.usher.gateway.control.change.ChangeResult;
import dev.usher.gateway.control.change.RecordedChange;
import dev.usher.gateway.control.change.RuleViolation;
import dev.usher.gateway.control.change.RuleViolation.Code;
import dev.usher.gateway.control.change.RuleViolationCollector;
import dev.usher.gateway.control.cluster.rules.OlderGatewayRule;
import dev.usher.gateway.control.cluster.rules.ServiceWarnings;
import dev.usher.gateway.control.store.ActivityLogEntry;
import dev.usher.gateway.control.store.ChangeTransaction;
import dev.usher.gateway.control.store.ProposedRows;
import dev.usher.gateway.control.store.ReadTransaction;
import dev.usher.gateway.control.store.Store;
import dev.usher.gateway.control.store.TokenRow;
import dev.usher.gateway.core.config.cluster.AccessTokenSettings;
import dev.usher.gateway.core.config.cluster.ClusterSettings;
import dev.usher.gateway.core.config.cluster.TokenByteRate;
import dev.usher.gateway.core.config.listener.ListenerSettings;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.model.ListenerName;
import dev.usher.gateway.core.model.TokenValue;
import dev.usher.gateway.core.net.IpRange;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Creates, imports, changes, extends, rotates and revokes access tokens. *Thread-safe;*
/// rules are checked within the store's transactions.
///
/// A token is part of its cluster: the activity log has its changes as `UpdatedCluster` of that cluster.
/// They do not change the cluster's revision, so that edits of a cluster do not conflict with new tokens.
///
/// @param random a secure generator, as it generates the tokens' values
public record AccessTokenLifecycle(
        Store store, Supplier<DeclaredConfiguration> declared, Ticker ticker, RandomGenerator random) {

    private static final int ID_BYTES = 16;
    private static final int DIGEST_PREFIX = "sha256:".length();

    /// The parts of the configuration file that matter for tokens.
    ///
    /// @param clusters the clusters that the file declares; their tokens can be revoked here, but not created
    /// @param listeners the names of the listeners for which a token can be valid
    /// @param listenerSettings the listeners' settings, whose routes tell whether a new token can be served
    public record DeclaredConfiguration(
            List<ClusterSettings> clusters, Set<ListenerName> listeners, List<ListenerSettings> listenerSettings) {

        public DeclaredConfiguration {
            clusters = List.copyOf(clusters);
            listeners = Set.copyOf(listeners);
            listenerSettings = List.copyOf(listenerSettings);
        }

        /// Creates a configuration that knows the names of the listeners, but not their settings.
        public DeclaredConfiguration(List<ClusterSettings> clusters, Set<ListenerName> listeners) {
            this(clusters, listeners, List.of());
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
    /// @param value the token's secret value; null after a dry run or an import
    public record CreatedToken(TokenRow token, @Nullable TokenValue value, boolean dryRun) {}

    public record RotatedToken(CreatedToken successor, TokenRow old) {}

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
                AccessTokenRules.checkCount(transaction.unrevokedTokenCount(cluster) + 1, violations);
                AccessTokenRules.check(body, "", nameTaken, configuration.listeners(), violations);
                if (body.digest() != null) {
                    new TokenImport(transaction, configuration.clusters(), configuration.listeners(), violations)
                            .checkDigest("", body.digest(), "");
                }
            }
            if (body == null || body.name() == null || !violations.hasNoErrors()) {
                return ChangePlan.rejected(violations.errors());
            }
            boolean imported = body.digest() != null;
            var row = body.toRow(cluster, id, Objects.requireNonNullElse(body.digest(), value.digest()), now);
            checkNewSettings(transaction, null, row, violations);
            if (!violations.hasNoErrors()) {
                return ChangePlan.rejected(violations.errors());
            }
            var revoked = transaction.revokedTokens().stream()
                    .filter(old -> old.cluster().equals(cluster))
                    .toList();
            var description = (imported ? "imported token " : "created token ") + describe(row);
            return ChangePlan.changed(
                            new CreatedToken(row, dryRun || imported ? null : value, dryRun),
                            warningsOf(transaction, cluster, List.of(row)),
                            entry(author, cluster, description),
                            List.of(changes -> {
                                changes.put(row);
                                AccessTokenRules.revokedToDelete(revoked).forEach(old -> changes.removeToken(old.id()));
                                logAlsoIn(changes, author, List.of(row), _ -> description);
                            }))
                    .recording(RecordedTokens.between(List.of(), List.of(row)));
        });
    }

    /// Imports the tokens that `json` lists by their digests into a stored cluster. If one token breaks a rule,
    /// none is imported.
    public CompletableFuture<ChangeResult<TokenImport.Outcome>> importAll(
            ChangeAuthor author, ClusterName cluster, String json, boolean dryRun) {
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
            var bodies = violations.read(json, body -> TokenImport.KEYS.read(body));
            if (bodies == null || !violations.hasNoErrors()) {
                return ChangePlan.rejected(violations.errors());
            }
            var rows = new TokenImport(transaction, configuration.clusters(), configuration.listeners(), violations)
                    .newRows(cluster, bodies, this::newId, now);
            if (!violations.hasNoErrors()) {
                return ChangePlan.rejected(violations.errors());
            }
            var outcome = new TokenImport.Outcome(rows.size(), bodies.size() - rows.size());
            return rows.isEmpty()
                    ? ChangePlan.unchanged(outcome, List.of())
                    : ChangePlan.changed(
                                    outcome,
                                    warningsOf(transaction, cluster, rows),
                                    entry(author, cluster, TokenImport.describe(rows)),
                                    List.of(
                                            changes -> rows.forEach(changes::put),
                                            changes -> logAlsoIn(changes, author, rows, TokenImport::describe)))
                            .recording(RecordedTokens.between(List.of(), rows));
        });
    }

    /// Creates the successor of a stored token, and lets the old one expire after the overlap.
    public CompletableFuture<ChangeResult<RotatedToken>> rotate(
            ChangeAuthor author, ClusterName cluster, String id, String json, boolean dryRun) {
        var value = TokenValue.generate(random);
        var nextId = newId();
        long now = ticker.epochMillis();
        return changeStored(cluster, id, dryRun, (transaction, row) -> {
            var violations = new RuleViolationCollector();
            var rotation = violations.read(json, body -> TokenRotation.KEYS.read(body));
            TokenRotation.check(row, transaction, violations);
            if (rotation == null || !violations.hasNoErrors()) {
                return ChangePlan.rejected(violations.errors());
            }
            var next = rotation.successor(row, nextId, value.digest(), now);
            var old = rotation.predecessor(row, nextId, now);
            var description = "rotated token " + describe(next) + "; old token: " + old.name() + " (" + old.id()
                    + "), until " + Instant.ofEpochMilli(old.endEpochMillis());
            return ChangePlan.changed(
                            new RotatedToken(new CreatedToken(next, dryRun ? null : value, dryRun), old),
                            warningsOf(transaction, row.cluster(), List.of(next)),
                            entry(author, row.cluster(), description),
                            List.of(
                                    changes -> changes.put(old),
                                    changes -> changes.put(next),
                                    changes -> logAlsoIn(changes, author, List.of(next), _ -> description)))
                    .previewing(ProposedRows.of(old))
                    .recording(RecordedTokens.between(List.of(row), List.of(old, next)));
        });
    }

    private List<RuleViolation> warningsOf(ReadTransaction transaction, ClusterName cluster, List<TokenRow> created) {
        return transaction
                .cluster(cluster)
                .map(row ->
                        ServiceWarnings.ofTokens(row.settings(), declared.get().listenerSettings(), created))
                .orElse(List.of());
    }

    /// Changes a stored token: each key in `json` replaces the token's setting of that name. The key `expires`
    /// extends the token.
    public CompletableFuture<ChangeResult<TokenRow>> update(
            ChangeAuthor author, ClusterName cluster, String id, String json, boolean dryRun) {
        return changeStored(cluster, id, dryRun, updating(author, json, UnaryOperator.identity()));
    }

    /// Plans the same change as [#update] without executing it, for a revert that has a transaction of its own.
    ///
    /// @param expiresEpochMillis the exact expiry to restore, which an update request cannot express; null for
    ///     never
    public ChangePlan<TokenRow> planRevert(
            ReadTransaction records,
            ChangeAuthor author,
            TokenRow token,
            String json,
            @Nullable Long expiresEpochMillis) {
        return planStored(
                records,
                token.cluster(),
                token.id(),
                updating(author, json, row -> row.expiringAt(expiresEpochMillis)));
    }

    /// Returns a function that checks the update request `json` against a stored token and plans the change.
    ///
    /// @param base the function that turns the stored token into the token to which `json` is applied
    private BiFunction<ReadTransaction, TokenRow, ChangePlan<TokenRow>> updating(
            ChangeAuthor author, String json, UnaryOperator<TokenRow> base) {
        return (transaction, row) -> {
            var violations = new RuleViolationCollector();
            var update = violations.read(json, body -> TokenUpdate.KEYS.readOver(TokenUpdate.of(row), body));
            if (update == null) {
                return ChangePlan.rejected(violations.errors());
            }
            // The clock is read within the transaction, as the token may have expired while the request waited.
            long now = ticker.epochMillis();
            var after = update.applyTo(base.apply(row), now, violations);
            TokenUpdate.checkExpiry(row, after, now, violations);
            checkNewSettings(transaction, row, after, violations);
            return violations.hasNoErrors()
                    ? updatePlan(author, row, after, violations.warnings())
                    : ChangePlan.rejected(violations.errors());
        };
    }

    /// Checks that the further clusters of a token can accept it, and that all running gateways can read it.
    ///
    /// @param before the stored token; null for a new one
    private void checkNewSettings(
            ReadTransaction records, @Nullable TokenRow before, TokenRow after, RuleViolationCollector violations) {
        var further = new TokenClusters(records, declared.get().clusters(), violations);
        further.check("", after, before == null ? List.of() : before.alsoIn());
        further.checkCounts();
        OlderGatewayRule.check(
                records.runningGateways(), before == null ? List.of() : List.of(before), List.of(after), violations);
    }

    private <T> CompletableFuture<ChangeResult<T>> changeStored(
            ClusterName cluster, String id, boolean dryRun, BiFunction<ReadTransaction, TokenRow, ChangePlan<T>> plan) {
        return ChangePlan.execute(store, dryRun, transaction -> planStored(transaction, cluster, id, plan));
    }

    private <T> ChangePlan<T> planStored(
            ReadTransaction transaction,
            ClusterName cluster,
            String id,
            BiFunction<ReadTransaction, TokenRow, ChangePlan<T>> plan) {
        if (declared.get().cluster(cluster) != null) {
            return declaredInFile(cluster);
        }
        var row = transaction.token(id).orElse(null);
        if (row == null || !row.clusters().contains(cluster)) {
            return ChangePlan.notFound();
        }
        return row.revokedEpochMillis() == null
                ? plan.apply(transaction, row)
                : ChangePlan.rejected(
                        Code.INVALID_VALUE, "token " + row.name() + " is revoked (expected: a token that is not)");
    }

    private static ChangePlan<TokenRow> updatePlan(
            ChangeAuthor author, TokenRow before, TokenRow after, List<RuleViolation> warnings) {
        if (after.equals(before)) {
            return ChangePlan.unchanged(before, List.of());
        }
        var verb = after.endEpochMillis() > before.endEpochMillis() ? "extended" : "changed";
        var description = new ChangeDescription().addText(verb + " token " + before.name() + " (" + before.id() + ")");
        var change = RecordedChange.between(RecordedTokens.settingsOf(before), RecordedTokens.settingsOf(after));
        description.addFields(change.fields());
        return ChangePlan.changed(
                        after,
                        warnings,
                        entry(author, before.cluster(), description.toString()),
                        List.of(
                                changes -> changes.put(after),
                                changes -> logAlsoIn(
                                        changes, author, List.of(before, after), _ -> description.toString())))
                .previewing(ProposedRows.of(after))
                .recording(
                        change.asUpdateOf(RecordedChange.ObjectKind.TOKEN, before.id(), before.createdEpochMillis()));
    }

    private static <T> ChangePlan<T> declaredInFile(ClusterName cluster) {
        return ChangePlan.rejected(
                Code.DECLARED_IN_YAML,
                "cluster " + cluster
                        + " is declared in the configuration (expected: a stored cluster; change its tokens in that file, where usher token new gives a new one and expires sets the end)");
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
            // The file may declare a digest that was imported before. The store has one row for a digest.
            var twin = transaction
                    .tokenWithDigest(row.digest())
                    .map(TokenRow::id)
                    .filter(other -> !other.equals(row.id()));
            var description = "revoked token " + row.name() + " (" + row.id() + ")";
            return ChangePlan.changed(
                            revoked,
                            List.of(),
                            entry(author, row.cluster(), description),
                            List.of(
                                    changes -> twin.ifPresent(changes::removeToken),
                                    changes -> changes.put(revoked),
                                    changes -> logAlsoIn(changes, author, List.of(row), _ -> description)))
                    .previewing(ProposedRows.of(revoked))
                    .recording(RecordedTokens.between(List.of(row), List.of(revoked)));
        });
    }

    /// The id of a token of the configuration file: the first 32 hexadecimal digits of its digest.
    public static String id(AccessTokenSettings token) {
        return token.digest().toString().substring(DIGEST_PREFIX, DIGEST_PREFIX + 2 * ID_BYTES);
    }

    /// Returns the cluster's token with this id from the store, or else from the configuration file; null if
    /// neither has it. For a declared token it returns the stored revocation if there is one, even that of another
    /// cluster, as a token that several clusters declare is revoked in all of them.
    private @Nullable TokenRow find(ReadTransaction transaction, ClusterName cluster, String id, long now) {
        var stored = transaction.token(id).orElse(null);
        if (stored != null && stored.clusters().contains(cluster)) {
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
                token.attributes(),
                token.bytesPerSecond(),
                null,
                token.tenantSelection(),
                List.of());
    }

    private static ActivityLogEntry entry(ChangeAuthor author, ClusterName cluster, String description) {
        return author.activityEntry("Cluster", cluster.value(), "UpdatedCluster", description);
    }

    /// Logs a change at each further cluster of `tokens`, so that a cluster's activity shows all who may send to
    /// it. Only the entry of the tokens' own cluster can be reverted.
    ///
    /// @param description gets the tokens of one such cluster
    private static void logAlsoIn(
            ChangeTransaction changes,
            ChangeAuthor author,
            List<TokenRow> tokens,
            Function<List<TokenRow>, String> description) {
        var byCluster = new TreeMap<ClusterName, List<TokenRow>>();
        tokens.forEach(token -> token.alsoIn()
                .forEach(cluster -> byCluster
                        .computeIfAbsent(cluster, _ -> new ArrayList<>())
                        .add(token)));
        byCluster.forEach((cluster, accepted) -> changes.logActivity(entry(
                author,
                cluster,
                description.apply(accepted) + "; of cluster "
                        + accepted.getFirst().cluster())));
    }

    private static String describe(TokenRow row) {
        var expires = row.expiresEpochMillis();
        var listeners =
                row.listeners().stream().map(ListenerName::value).sorted().collect(Collectors.joining(", "));
        return row.name() + " (" + row.id() + "); expires: "
                + (expires == null ? "never" : Instant.ofEpochMilli(expires))
                + (listeners.isEmpty() ? "" : "; listeners: " + listeners)
                + (row.sources().isEmpty() ? "" : "; sources: " + String.join(", ", row.sources()))
                + (row.attributes().isEmpty() ? "" : "; attributes: " + new TreeMap<>(row.attributes()))
                + (row.tenantSelection().isEnabled()
                        ? "; tenant_from: " + row.tenantSelection().tenantFrom() + "; tenants: "
                                + String.join(", ", row.tenantSelection().tenants())
                        : "")
                + (row.alsoIn().isEmpty() ? "" : "; also_in: " + row.alsoIn())
                + (row.bytesPerSecond() == TokenByteRate.UNLIMITED
                        ? ""
                        : "; bytes_per_second: " + TokenByteRate.format(row.bytesPerSecond()));
    }

    private String newId() {
        var bytes = new byte[ID_BYTES];
        random.nextBytes(bytes);
        return HexFormat.of().formatHex(bytes);
    }
}
