package dev.usher.gateway.control.cluster;

import dev.usher.gateway.control.change.ChangeAuthor;
import dev.usher.gateway.control.store.ActivityLogEntry;
import dev.usher.gateway.control.store.ChangeTransaction;
import dev.usher.gateway.control.store.DrainRow;
import dev.usher.gateway.control.store.Store;
import dev.usher.gateway.core.model.DirectorName;
import dev.usher.membership.time.Ticker;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Holds Directors out of rotation for operators: at this gateway, and through the store at all others
/// and after a restart. *Thread-safe.*
public final class DirectorHolds {

    private static final System.Logger LOG = System.getLogger(DirectorHolds.class.getName());

    private final ClusterStateTracker states;
    private final @Nullable Store store;
    private final Ticker ticker;
    private final @Nullable UnsavedDrainChanges unsaved;

    /// The latest undrain of each Director that the store does not have yet.
    private final Map<DirectorName, PendingUndrain> pendingUndrains = new ConcurrentHashMap<>();

    /// For each Director, completes when its drains that wait for the store's majority check are decided.
    private final Map<DirectorName, CompletableFuture<?>> undecidedDrains = new ConcurrentHashMap<>();

    /// An undrain that is to be stored. A new drain or undrain replaces an older one.
    ///
    /// @param wasDrained whether it ended a drain at this gateway
    private record PendingUndrain(ChangeAuthor author, DirectorName director, boolean wasDrained, long epochMillis) {

        ActivityLogEntry activityEntry(String description) {
            return author.activityEntry("Director", director.value(), "UndrainedDirector", description);
        }
    }

    /// A drain that is to be stored.
    ///
    /// @param afterUnsavedUndrain whether the drain that the store may have for the Director has ended
    private record DrainRequest(ChangeAuthor author, DrainRow row, boolean afterUnsavedUndrain) {

        boolean replaces(@Nullable DrainRow stored) {
            return stored == null || afterUnsavedUndrain || stored.deadlineEpochMillis() > row.deadlineEpochMillis();
        }

        ActivityLogEntry activityEntry(String suffix) {
            return author.activityEntry(
                    "Director",
                    row.director().value(),
                    "DrainedDirector",
                    "deadline for requests in flight: " + Instant.ofEpochMilli(row.deadlineEpochMillis())
                            + (row.forced() ? "; forced" : "") + suffix);
        }
    }

    /// Whether the store has a change.
    public enum Saving {
        /// There is no store.
        NONE,
        DONE,
        /// Not yet, as the store is unavailable.
        PENDING
    }

    public record Outcome(DrainResult result, Saving saving) {}

    /// @param store null without one; then only this gateway follows, until it restarts
    /// @param retryLater runs a task in about a second
    public DirectorHolds(
            ClusterStateTracker states, @Nullable Store store, Ticker ticker, Consumer<Runnable> retryLater) {
        this.states = states;
        this.store = store;
        this.ticker = ticker;
        // A late undrain could delete the row of a newer drain that is being decided.
        this.unsaved = store == null ? null : new UnsavedDrainChanges(store, retryLater, undecidedDrains::isEmpty);
    }

    /// Drains a Director. While the store is unavailable, the drain is saved as soon as it answers.
    ///
    /// @param force drain even if fewer than a majority of the configured Directors remain
    /// @param unhealthy Directors that fail the gateway's health checks
    public CompletableFuture<Outcome> drain(
            ChangeAuthor author, DirectorName director, Duration timeout, boolean force, Set<DirectorName> unhealthy) {
        var deadline = states.deadlineAfter(timeout);
        if (store == null || force || states.isHeld(director)) {
            return holdThenSave(author, director, deadline, force, unhealthy);
        }
        var preview = states.previewDrain(director, timeout, false, unhealthy);
        if (!(preview instanceof DrainResult.Draining)) {
            return CompletableFuture.completedFuture(new Outcome(preview, Saving.NONE));
        }
        var decided = new CompletableFuture<Boolean>();
        var allDecided = undecidedDrains.merge(director, decided, CompletableFuture::allOf);
        allDecided.thenRun(() -> undecidedDrains.remove(director, allDecided));
        return saveThenHold(store, author, director, deadline, unhealthy)
                .whenComplete((_, _) -> decided.complete(true));
    }

    /// For a drain that the store cannot refuse.
    private CompletableFuture<Outcome> holdThenSave(
            ChangeAuthor author,
            DirectorName director,
            DrainDeadline requested,
            boolean force,
            Set<DirectorName> unhealthy) {
        boolean afterUndrain = pendingUndrains.containsKey(director);
        var result = hold(director, requested, force, unhealthy);
        var deadline = states.deadline(director, HoldReason.OPERATOR).orElse(null);
        if (store == null || deadline == null || !(result instanceof DrainResult.Draining)) {
            return CompletableFuture.completedFuture(new Outcome(result, Saving.NONE));
        }
        var row = new DrainRow(director, author.user(), deadline.untilEpochMillis(), force, ticker.epochMillis());
        var request = new DrainRequest(author, row, afterUndrain);
        return save(store, request, null)
                .handle((_, problem) ->
                        new Outcome(result, problem == null ? Saving.DONE : saveLater(request, problem)));
    }

    /// For a drain that the store may refuse because of drains at other gateways. The hold comes last, as it closes
    /// connections, which cannot be undone. If the store fails, this gateway checks the majority alone.
    private CompletableFuture<Outcome> saveThenHold(
            Store target,
            ChangeAuthor author,
            DirectorName director,
            DrainDeadline deadline,
            Set<DirectorName> unhealthy) {
        var row = new DrainRow(director, author.user(), deadline.untilEpochMillis(), false, ticker.epochMillis());
        var request = new DrainRequest(author, row, pendingUndrains.containsKey(director));
        return save(target, request, unhealthy).handle((tooFew, problem) -> {
            if (problem == null) {
                return new Outcome(tooFew.orElseGet(() -> hold(director, deadline, true, unhealthy)), Saving.DONE);
            }
            var result = hold(director, deadline, false, unhealthy);
            return new Outcome(
                    result, result instanceof DrainResult.Draining ? saveLater(request, problem) : Saving.NONE);
        });
    }

    private DrainResult hold(
            DirectorName director, DrainDeadline deadline, boolean force, Set<DirectorName> unhealthy) {
        var result = states.holdUntil(director, HoldReason.OPERATOR, deadline, force, unhealthy);
        if (result instanceof DrainResult.Draining) {
            pendingUndrains.remove(director);
        }
        return result;
    }

    /// Stores a drain, unless the store has one of that Director with the same or an earlier deadline.
    ///
    /// @param unhealthy null to store it even if too few Directors remain
    /// @return why it is rejected: with the drains of other gateways too few Directors would remain
    private CompletableFuture<Optional<DrainResult>> save(
            Store target, DrainRequest request, @Nullable Set<DirectorName> unhealthy) {
        var director = request.row().director();
        return target.change(changes -> {
            var before = changes.drain(director).orElse(null);
            if (!request.replaces(before)) {
                return Optional.empty();
            }
            if (before == null && unhealthy != null) {
                var tooFew = states.tooFewWithout(director, changes.drains(), unhealthy);
                if (tooFew.isPresent()) {
                    return tooFew;
                }
            }
            changes.put(request.row());
            changes.logActivity(request.activityEntry(""));
            return Optional.empty();
        });
    }

    /// Saves the drain as soon as the store answers, so that other gateways follow it and can end it. If it has ended
    /// or was replaced by then, it is only logged. The majority is not checked again.
    private Saving saveLater(DrainRequest request, Throwable problem) {
        var row = request.row();
        LOG.log(Level.WARNING, "the drain of {0} is not saved yet: {1}", row.director(), problem.getMessage());
        var entry = request.activityEntry("; " + duringOutage(row.createdEpochMillis()));
        Objects.requireNonNull(unsaved).add(row.director(), changes -> {
            var before = changes.drain(row.director()).orElse(null);
            if (before != null && before.deadlineEpochMillis() == row.deadlineEpochMillis()) {
                return;
            }
            if (isCurrent(row) && request.replaces(before)) {
                changes.put(row);
            }
            logLate(changes, entry);
        });
        return Saving.PENDING;
    }

    private static String duringOutage(long epochMillis) {
        return "at " + Instant.ofEpochMilli(epochMillis) + ", while the store was unreachable";
    }

    /// The store takes no entry without a change, and no row may be left to change.
    private static void logLate(ChangeTransaction changes, ActivityLogEntry entry) {
        changes.logActivity(entry);
        changes.markClustersChanged();
    }

    /// Whether this gateway still follows this drain.
    private boolean isCurrent(DrainRow row) {
        return states.deadline(row.director(), HoldReason.OPERATOR)
                .filter(drain -> drain.untilEpochMillis() == row.deadlineEpochMillis())
                .isPresent();
    }

    /// Ends an operator's drain: the Director can be picked again, unless its sidecar shuts down. While the
    /// store is unavailable, its drain is removed there as soon as it answers.
    public CompletableFuture<Outcome> undrain(ChangeAuthor author, DirectorName director) {
        // An undecided drain would otherwise hold the Director after this undrain.
        var undecided = undecidedDrains.get(director);
        return undecided == null ? release(author, director) : undecided.thenCompose(_ -> release(author, director));
    }

    private CompletableFuture<Outcome> release(ChangeAuthor author, DirectorName director) {
        boolean wasDrained = states.deadline(director, HoldReason.OPERATOR).isPresent();
        var result = states.release(director, HoldReason.OPERATOR);
        if (store == null || !(result instanceof DrainResult.NotDraining)) {
            return CompletableFuture.completedFuture(new Outcome(result, Saving.NONE));
        }
        var undrain = new PendingUndrain(author, director, wasDrained, ticker.epochMillis());
        pendingUndrains.put(director, undrain);
        return store.change(changes -> remove(changes, undrain)).handle((_, problem) -> {
            if (problem == null) {
                pendingUndrains.remove(director, undrain);
                return new Outcome(result, Saving.DONE);
            }
            removeLater(undrain, problem);
            return new Outcome(result, states.isDrainStored(director) ? Saving.PENDING : Saving.DONE);
        });
    }

    /// @return whether there was a drain
    private static boolean remove(ChangeTransaction changes, PendingUndrain undrain) {
        boolean found = changes.drain(undrain.director()).isPresent();
        if (found) {
            changes.removeDrain(undrain.director());
            changes.logActivity(undrain.activityEntry(""));
        }
        return found;
    }

    /// Removes the drain as soon as the store answers. If a new one has begun by then, the undrain is only logged.
    private void removeLater(PendingUndrain undrain, Throwable problem) {
        var director = undrain.director();
        LOG.log(Level.WARNING, "the undrain of {0} is not saved yet: {1}", director, problem.getMessage());
        Objects.requireNonNull(unsaved)
                .add(director, changes -> {
                    boolean removes = undrain.equals(pendingUndrains.get(director))
                            && changes.drain(director).isPresent();
                    if (removes) {
                        changes.removeDrain(director);
                    }
                    if (removes || undrain.wasDrained()) {
                        logLate(changes, undrain.activityEntry(duringOutage(undrain.epochMillis())));
                    }
                })
                .thenRun(() -> pendingUndrains.remove(director, undrain));
    }
}
