package dev.usher.gateway.control.growth;

import dev.usher.gateway.control.change.ChangeAuthor;
import dev.usher.gateway.control.change.ChangePlan;
import dev.usher.gateway.control.change.ChangeResult;
import dev.usher.gateway.control.change.RuleViolation.Code;
import dev.usher.gateway.control.change.RuleViolationCollector;
import dev.usher.gateway.control.cluster.SidecarStatusReport;
import dev.usher.gateway.control.cluster.rules.DeclaredClustersAndListeners;
import dev.usher.gateway.control.cluster.rules.GrowthRules;
import dev.usher.gateway.control.cluster.rules.SidecarOperation;
import dev.usher.gateway.control.cluster.rules.ValidationContext;
import dev.usher.gateway.control.rollout.RolloutRepository;
import dev.usher.gateway.control.rollout.plan.RolloutRequest;
import dev.usher.gateway.control.store.ActivityLogEntry;
import dev.usher.gateway.control.store.ChangeTransaction;
import dev.usher.gateway.control.store.ClusterGrowth;
import dev.usher.gateway.control.store.ClusterGrowth.State;
import dev.usher.gateway.control.store.ClusterRow;
import dev.usher.gateway.control.store.ReadTransaction;
import dev.usher.gateway.control.store.Store;
import dev.usher.gateway.core.config.cluster.ClusterSidecars;
import dev.usher.gateway.core.config.cluster.DirectorSettings;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.model.DirectorName;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Starts, advances and ends the growth of stored clusters.
///
/// Each step is one transaction, which writes the growth together with the sidecars' assignments. Nothing else is
/// needed, so any gateway can take the next step, and none needs a lease. *Thread-safe.*
///
/// @param reports gives a sidecar's latest status, or nothing if it is not connected to this gateway
/// @param reachable whether this gateway can connect to a newcomer
public record GrowthEditor(
        Store store,
        Supplier<DeclaredClustersAndListeners> declared,
        RolloutRepository rollouts,
        Function<DirectorName, Optional<SidecarStatusReport>> reports,
        Predicate<DirectorSettings> reachable) {

    private static final ChangeAuthor USHER = new ChangeAuthor(RolloutRequest.AUTOMATIC, "");

    /// Reads the progress of the cluster's latest growth; the result is empty if there is no such cluster.
    public CompletableFuture<Optional<GrowthProgress>> view(ClusterName name) {
        return store.read(records -> declared.get().cluster(name) != null
                ? Optional.of(GrowthProgress.none(name))
                : records.cluster(name).map(row -> progress(records, row)));
    }

    /// Starts to grow a stored cluster by the new Directors that `json` names. A dry run only checks the request.
    ///
    /// @param expectedRevision the cluster's revision that the caller has seen; null for any
    public CompletableFuture<ChangeResult<GrowthProgress>> start(
            ChangeAuthor author, ClusterName name, @Nullable Long expectedRevision, String json, boolean dryRun) {
        return change(name, dryRun, (records, row) -> {
            if (expectedRevision != null && expectedRevision != row.revision()) {
                return ChangePlan.stale(row.revision());
            }
            return SidecarOperation.GROWTH.run(
                    row.settings(), sidecars -> startPlan(records, author, row, sidecars, json), ChangePlan::rejected);
        });
    }

    private ChangePlan<GrowthProgress> startPlan(
            ReadTransaction records, ChangeAuthor author, ClusterRow row, ClusterSidecars sidecars, String json) {
        var violations = new RuleViolationCollector();
        var context = ValidationContext.of(
                records, declared.get(), director -> reports.apply(director).isPresent());
        var growth = GrowthRules.start(context, row, sidecars, json, records.databaseEpochMillis(), violations);
        if (growth == null) {
            return ChangePlan.rejected(violations.errors());
        }
        if (rollouts.hasOpenRollout(records, row.name())) {
            violations.add(
                    "",
                    Code.ROLLOUT_RUNNING,
                    "cluster " + row.name() + " has a rollout (expected: its end, or usher rollout abort " + row.name()
                            + ")");
        }
        return violations.hasNoErrors() ? plan(records, author, row, growth) : ChangePlan.rejected(violations.errors());
    }

    public CompletableFuture<ChangeResult<GrowthProgress>> cancel(
            ChangeAuthor author, ClusterName name, boolean dryRun) {
        return change(name, dryRun, (records, row) -> {
            var growth = row.growth();
            return growth != null && growth.isRunning()
                    ? plan(records, author, row, growth.ended(State.CANCELLED, records.databaseEpochMillis(), ""))
                    : ChangePlan.rejected(
                            Code.NO_GROWTH,
                            "cluster " + name + " is not growing (expected: a growth that has not ended)");
        });
    }

    /// Takes the next step of the cluster's running growth, if one is due.
    CompletableFuture<ChangeResult<GrowthProgress>> advance(ClusterName name, GrowthDeadlines deadlines) {
        return change(
                name,
                /* dryRun= */ false,
                (records, row) -> {
                    var progress = progress(records, row);
                    var growth = row.growth();
                    if (growth == null || !growth.isRunning()) {
                        return ChangePlan.unchanged(progress, List.of());
                    }
                    long now = records.databaseEpochMillis();
                    long deadline = deadlines.followClock(name, growth.deadlineEpochMillis(), now);
                    if (deadline != growth.deadlineEpochMillis()) {
                        return moveDeadline(records, row, growth.withDeadline(deadline));
                    }
                    var next = next(records, growth, progress.reason(), now);
                    return next == null ? ChangePlan.unchanged(progress, List.of()) : plan(records, USHER, row, next);
                });
    }

    private ChangePlan<GrowthProgress> moveDeadline(ReadTransaction records, ClusterRow before, ClusterGrowth moved) {
        var after = before.withGrowth(moved).nextRevision(/* newSidecarConfig= */ false);
        var description = "the database's clock was set; deadline of the growth: "
                + Instant.ofEpochMilli(moved.deadlineEpochMillis());
        return ChangePlan.changed(
                progress(records, after),
                List.of(),
                USHER.activityEntry("Cluster", after.name().value(), "UpdatedCluster", description),
                List.of(changes -> changes.put(after)));
    }

    /// Returns the growth in its next state, which may be a failure, or null if it has to wait.
    private @Nullable ClusterGrowth next(ReadTransaction records, ClusterGrowth growth, String waitsFor, long now) {
        // A changed configuration file may have declared a newcomer in another cluster.
        for (var newcomer : growth.newcomerNames()) {
            if (!isFree(records, newcomer)) {
                return growth.ended(State.FAILED, now, newcomer + " is no longer a standalone Director");
            }
        }
        if (waitsFor.isEmpty()) {
            return growth.state() == State.PREPARING ? growth.prepared() : growth.ended(State.COMPLETED, now, "");
        }
        return now < growth.deadlineEpochMillis() ? null : growth.ended(State.FAILED, now, "timed out: " + waitsFor);
    }

    private boolean isFree(ReadTransaction records, DirectorName director) {
        return records.director(director).isPresent()
                && records.clusterOf(director).isEmpty()
                && declared.get().clusterOf(director) == null;
    }

    private ChangePlan<GrowthProgress> plan(
            ReadTransaction records, ChangeAuthor author, ClusterRow before, ClusterGrowth next) {
        boolean completed = next.state() == State.COMPLETED;
        var after = before.withSettings(completed ? before.grownSettings() : before.settings())
                .withGrowth(next)
                .nextRevision(completed);
        List<Consumer<ChangeTransaction>> writes = new ArrayList<>();
        writes.add(changes -> changes.put(after));
        if (after.sidecarsOfGrowth().isManaged()) {
            writes.add(changes -> assignSidecars(changes, after, next));
        }
        return ChangePlan.changed(progress(records, after), List.of(), activity(author, after.name(), next), writes);
    }

    private void assignSidecars(ChangeTransaction changes, ClusterRow row, ClusterGrowth growth) {
        var configured = growth.state() == State.JOINING ? row.grownSettings() : row.settings();
        changes.assignSidecars(List.copyOf(configured.directorNames()), row.name());
        if (growth.state() == State.CANCELLED || growth.state() == State.FAILED) {
            changes.assignSidecars(
                    growth.newcomerNames().stream()
                            .filter(name -> isFree(changes, name))
                            .toList(),
                    null);
        }
    }

    private static ActivityLogEntry activity(ChangeAuthor author, ClusterName cluster, ClusterGrowth growth) {
        var action = switch (growth.state()) {
            case PREPARING -> "StartedGrowth";
            case JOINING -> "PreparedGrowth";
            case COMPLETED -> "CompletedGrowth";
            case CANCELLED -> "CancelledGrowth";
            case FAILED -> "FailedGrowth";
        };
        var names = growth.newcomerNames().stream().map(DirectorName::value).collect(Collectors.joining(", "));
        var description = "from " + growth.from() + " to " + growth.to() + " Directors with " + names
                + (growth.failure().isEmpty() ? "" : "; " + growth.failure());
        return author.activityEntry("Cluster", cluster.value(), action, description);
    }

    private GrowthProgress progress(ReadTransaction records, ClusterRow row) {
        var growth = row.growth();
        if (growth == null) {
            return GrowthProgress.none(row.name());
        }
        var sidecars = row.sidecarsOfGrowth();
        var current = new HashMap<DirectorName, SidecarStatusReport>();
        row.grownSettings()
                .directorNames()
                .forEach(name -> reports.apply(name).ifPresent(report -> current.put(name, report)));
        if (row.isGrowing() && sidecars.isManaged()) {
            // A report may still be about an earlier attempt with the same names.
            for (var assignment : records.assignments()) {
                current.computeIfPresent(
                        assignment.director(),
                        (_, report) -> report.configRevision() == assignment.revision() ? report : null);
            }
        }
        return new GrowthGates(sidecars, growth, current, reachable).progress();
    }

    private CompletableFuture<ChangeResult<GrowthProgress>> change(
            ClusterName name,
            boolean dryRun,
            BiFunction<ReadTransaction, ClusterRow, ChangePlan<GrowthProgress>> decide) {
        return ChangePlan.execute(store, dryRun, records -> {
            if (declared.get().cluster(name) != null) {
                return ChangePlan.rejected(
                        Code.DECLARED_IN_YAML,
                        "cluster " + name
                                + " is declared in the configuration (expected: the new Directors in each gateway's file, where they count at once)");
            }
            return records.cluster(name).map(row -> decide.apply(records, row)).orElseGet(ChangePlan::notFound);
        });
    }
}
