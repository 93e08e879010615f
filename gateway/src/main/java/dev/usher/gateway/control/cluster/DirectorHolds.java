package dev.usher.gateway.control.cluster;

import dev.usher.gateway.control.change.ChangeAuthor;
import dev.usher.gateway.control.store.DrainRow;
import dev.usher.gateway.control.store.Store;
import dev.usher.gateway.core.model.DirectorName;
import dev.usher.membership.time.Ticker;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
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
    private final Consumer<Runnable> retryLater;

    /// The latest undrain of each Director that the store does not have yet.
    private final Map<DirectorName, PendingUndrain> pendingUndrains = new ConcurrentHashMap<>();

    /// For each Director, completes when its drains that wait for the store's majority check are decided.
    private final Map<DirectorName, CompletableFuture<?>> undecidedDrains = new ConcurrentHashMap<>();

    /// Compared by identity: a new drain or undrain replaces an older one.
    private static final class PendingUndrain {}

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
        this.retryLater = retryLater;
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
        var result = hold(director, requested, force, unhealthy);
        var deadline = states.deadline(director, HoldReason.OPERATOR).orElse(null);
        if (store == null || deadline == null || !(result instanceof DrainResult.Draining)) {
            return CompletableFuture.completedFuture(new Outcome(result, Saving.NONE));
        }
        var row = new DrainRow(director, author.user(), deadline.untilEpochMillis(), force, ticker.epochMillis());
        return save(store, author, row, null)
                .handle((_, problem) ->
                        new Outcome(result, problem == null ? Saving.DONE : saveLater(store, author, row, problem)));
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
        return save(target, author, row, unhealthy).handle((tooFew, problem) -> {
            if (problem == null) {
                return new Outcome(tooFew.orElseGet(() -> hold(director, deadline, true, unhealthy)), Saving.DONE);
            }
            var result = hold(director, deadline, false, unhealthy);
            return new Outcome(
                    result,
                    result instanceof DrainResult.Draining ? saveLater(target, author, row, problem) : Saving.NONE);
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

    private Saving saveLater(Store target, ChangeAuthor author, DrainRow row, Throwable problem) {
        LOG.log(Level.WARNING, "the drain of {0} is not saved yet: {1}", row.director(), problem.getMessage());
        retrySaving(target, author, row);
        return Saving.PENDING;
    }

    /// Stores a drain, unless the store has one of that Director with the same or an earlier deadline.
    ///
    /// @param unhealthy null to store it even if too few Directors remain
    /// @return why it is rejected: with the drains of other gateways too few Directors would remain
    private CompletableFuture<Optional<DrainResult>> save(
            Store target, ChangeAuthor author, DrainRow row, @Nullable Set<DirectorName> unhealthy) {
        return target.change(changes -> {
            var before = changes.drain(row.director()).orElse(null);
            if (before != null && before.deadlineEpochMillis() <= row.deadlineEpochMillis()) {
                return Optional.empty();
            }
            if (before == null && unhealthy != null) {
                var tooFew = states.tooFewWithout(row.director(), changes.drains(), unhealthy);
                if (tooFew.isPresent()) {
                    return tooFew;
                }
            }
            changes.put(row);
            changes.logActivity(author.activityEntry(
                    "Director",
                    row.director().value(),
                    "DrainedDirector",
                    "deadline for requests in flight: " + Instant.ofEpochMilli(row.deadlineEpochMillis())
                            + (row.forced() ? "; forced" : "")));
            return Optional.empty();
        });
    }

    /// Saves the drain as soon as the store answers, so that other gateways follow it and can end it. Stops
    /// when the drain was ended here or replaced by another one. The majority was checked when the drain
    /// started, and is not checked again.
    private void retrySaving(Store target, ChangeAuthor author, DrainRow row) {
        retryLater.accept(() -> {
            if (isCurrent(row)) {
                save(target, author, row, null).whenComplete((_, problem) -> {
                    if (problem != null) {
                        retrySaving(target, author, row);
                    } else if (!isCurrent(row)) {
                        removeOrRetry(target, author, row.director());
                    }
                });
            }
        });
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
        var result = states.release(director, HoldReason.OPERATOR);
        return store == null || !(result instanceof DrainResult.NotDraining)
                ? CompletableFuture.completedFuture(new Outcome(result, Saving.NONE))
                : removeOrRetry(store, author, director)
                        .thenApply(removed -> new Outcome(
                                result, removed || !states.isDrainStored(director) ? Saving.DONE : Saving.PENDING));
    }

    /// Removes a drain that was ended here from the store, now or as soon as the store answers.
    ///
    /// @return whether the store answered
    private CompletableFuture<Boolean> removeOrRetry(Store target, ChangeAuthor author, DirectorName director) {
        var undrain = new PendingUndrain();
        pendingUndrains.put(director, undrain);
        return remove(target, author, director).handle((_, problem) -> {
            if (problem == null) {
                pendingUndrains.remove(director, undrain);
                return true;
            }
            LOG.log(Level.WARNING, "the undrain of {0} is not saved yet: {1}", director, problem.getMessage());
            retryRemoving(target, author, director, undrain);
            return false;
        });
    }

    private void retryRemoving(Store target, ChangeAuthor author, DirectorName director, PendingUndrain undrain) {
        retryLater.accept(() -> {
            if (undecidedDrains.containsKey(director)) {
                // A removal now could delete the row of the newer drain.
                retryRemoving(target, author, director, undrain);
            } else if (pendingUndrains.get(director) == undrain) {
                remove(target, author, director).whenComplete((_, problem) -> {
                    if (problem != null) {
                        retryRemoving(target, author, director, undrain);
                    } else {
                        pendingUndrains.remove(director, undrain);
                    }
                });
            }
        });
    }

    /// @return whether there was a drain
    private static CompletableFuture<Boolean> remove(Store target, ChangeAuthor author, DirectorName director) {
        return target.change(changes -> {
            boolean found = changes.drain(director).isPresent();
            if (found) {
                changes.removeDrain(director);
                changes.logActivity(author.activityEntry("Director", director.value(), "UndrainedDirector", ""));
            }
            return found;
        });
    }
}
