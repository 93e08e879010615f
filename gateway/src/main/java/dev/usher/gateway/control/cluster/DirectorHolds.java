package dev.usher.gateway.control.cluster;

import dev.usher.gateway.control.change.ChangeAuthor;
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
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Holds Directors out of rotation for operators: at this gateway, and through the store at all others
/// and after a restart. The store gets the drains and undrains of a Director in their order. *Thread-safe.*
public final class DirectorHolds {

    private static final System.Logger LOG = System.getLogger(DirectorHolds.class.getName());

    private final ClusterStateTracker states;
    private final @Nullable Store store;
    private final Ticker ticker;
    private final Consumer<Runnable> retryLater;
    private final UnsavedDrainChanges unsaved;

    /// Directors for which [#readBack] is scheduled.
    private final Set<DirectorName> readBackScheduled = ConcurrentHashMap.newKeySet();

    /// For each Director, completes when its latest drain or undrain is in the store or in `unsaved`.
    private final Map<DirectorName, CompletableFuture<Void>> lastChanges = new ConcurrentHashMap<>();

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
        this.unsaved = new UnsavedDrainChanges(this::change, retryLater);
    }

    /// Drains a Director. While the store is unavailable, the drain is saved as soon as it answers.
    ///
    /// @param force drain even if fewer than a majority of the configured Directors remain
    /// @param unhealthy Directors that fail the gateway's health checks
    public CompletableFuture<Outcome> drain(
            ChangeAuthor author, DirectorName director, Duration timeout, boolean force, Set<DirectorName> unhealthy) {
        var deadline = states.deadlineAfter(timeout);
        if (force) {
            // A forced drain holds at once, even while an earlier change waits for the store.
            hold(director, deadline, true, unhealthy);
        }
        var outcome = afterEarlierChanges(director, () -> {
            if (store == null || force || states.isHeld(director) || unsaved.hasChangeOf(director)) {
                return holdThenSave(author, director, deadline, force, unhealthy);
            }
            var preview = states.previewDrain(director, timeout, false, unhealthy);
            return preview instanceof DrainResult.Draining
                    ? saveThenHold(author, director, deadline, unhealthy)
                    : CompletableFuture.completedFuture(new Outcome(preview, Saving.NONE));
        });
        return outcome.thenApply(done -> {
            if (store != null && done.result() instanceof DrainResult.Draining && readBackScheduled.add(director)) {
                retryLater.accept(() -> readBack(store, director));
            }
            return done;
        });
    }

    /// A drain ends here when it is seen to disappear from the store. This ends one that another gateway removed
    /// before it was seen at all.
    private void readBack(Store source, DirectorName director) {
        readBackScheduled.remove(director);
        afterEarlierChanges(director, () -> {
                    if (!isNotReadBack(director) || unsaved.hasChangeOf(director)) {
                        return CompletableFuture.allOf();
                    }
                    return source.read(rows -> rows.drain(director).isPresent()).thenAccept(stored -> {
                        if (!stored) {
                            states.release(director, HoldReason.OPERATOR);
                        }
                    });
                })
                .whenComplete((_, _) -> {
                    if (isNotReadBack(director) && readBackScheduled.add(director)) {
                        retryLater.accept(() -> readBack(source, director));
                    }
                });
    }

    private boolean isNotReadBack(DirectorName director) {
        return states.deadline(director, HoldReason.OPERATOR).isPresent() && !states.isDrainStored(director);
    }

    /// Ends an operator's drain: the Director can be picked again, unless its sidecar shuts down. While the
    /// store is unavailable, its drain is removed there as soon as it answers.
    public CompletableFuture<Outcome> undrain(ChangeAuthor author, DirectorName director) {
        return afterEarlierChanges(director, () -> {
            var result = states.release(director, HoldReason.OPERATOR);
            if (store == null || !(result instanceof DrainResult.NotDraining)) {
                return CompletableFuture.completedFuture(new Outcome(result, Saving.NONE));
            }
            long now = ticker.epochMillis();
            return save(director, now, (changes, note) -> {
                        if (note.isEmpty() || !hasDrainAfter(changes, director, now)) {
                            remove(changes, author, director, note);
                        }
                    })
                    .thenApply(saving -> new Outcome(result, states.isDrainStored(director) ? saving : Saving.DONE));
        });
    }

    private <T> CompletableFuture<T> afterEarlierChanges(DirectorName director, Supplier<CompletableFuture<T>> change) {
        var done = new CompletableFuture<Void>();
        var earlier = lastChanges.put(director, done);
        return (earlier == null ? CompletableFuture.allOf() : earlier)
                .thenCompose(_ -> change.get())
                .whenComplete((_, _) -> {
                    lastChanges.remove(director, done);
                    done.complete(null);
                });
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
        return save(director, row.createdEpochMillis(), (changes, note) -> put(changes, author, row, note))
                .thenApply(saving -> new Outcome(result, saving));
    }

    /// For a drain that the store may refuse because of drains at other gateways. The hold comes last, as it closes
    /// connections, which cannot be undone. If the store fails, this gateway checks the majority alone.
    private CompletableFuture<Outcome> saveThenHold(
            ChangeAuthor author, DirectorName director, DrainDeadline deadline, Set<DirectorName> unhealthy) {
        var row = new DrainRow(director, author.user(), deadline.untilEpochMillis(), false, ticker.epochMillis());
        return Objects.requireNonNull(store)
                .change(changes -> putIfMajorityRemains(changes, author, row, unhealthy))
                .handle((tooFew, problem) -> {
                    if (problem == null) {
                        var result = tooFew.orElseGet(() -> hold(director, deadline, true, unhealthy));
                        return new Outcome(result, Saving.DONE);
                    }
                    var result = hold(director, deadline, false, unhealthy);
                    if (!(result instanceof DrainResult.Draining)) {
                        return new Outcome(result, Saving.NONE);
                    }
                    warn(director, problem);
                    saveLater(director, row.createdEpochMillis(), (changes, note) -> put(changes, author, row, note));
                    return new Outcome(result, Saving.PENDING);
                });
    }

    private DrainResult hold(
            DirectorName director, DrainDeadline deadline, boolean force, Set<DirectorName> unhealthy) {
        return states.holdUntil(director, HoldReason.OPERATOR, deadline, force, unhealthy);
    }

    /// Writes a drain or undrain.
    private interface RowChange {
        /// @param note for the activity log, of a change that is written late; otherwise empty
        void write(ChangeTransaction changes, String note);
    }

    private CompletableFuture<Saving> save(DirectorName director, long epochMillis, RowChange rowChange) {
        if (unsaved.hasChangeOf(director)) {
            saveLater(director, epochMillis, rowChange);
            return CompletableFuture.completedFuture(Saving.PENDING);
        }
        return change(changes -> rowChange.write(changes, "")).handle((_, problem) -> {
            if (problem == null) {
                return Saving.DONE;
            }
            warn(director, problem);
            saveLater(director, epochMillis, rowChange);
            return Saving.PENDING;
        });
    }

    private void saveLater(DirectorName director, long epochMillis, RowChange rowChange) {
        var note = "at " + Instant.ofEpochMilli(epochMillis) + ", while the store was unreachable";
        unsaved.add(director, changes -> {
            if (!(states.previewUndrain(director) instanceof DrainResult.UnknownDirector)) {
                rowChange.write(changes, note);
            }
        });
    }

    private static void warn(DirectorName director, Throwable problem) {
        LOG.log(Level.WARNING, "the drain or undrain of {0} is not saved yet: {1}", director, problem.getMessage());
    }

    private CompletableFuture<Boolean> change(Consumer<ChangeTransaction> write) {
        return Objects.requireNonNull(store).change(changes -> {
            write.accept(changes);
            return true;
        });
    }

    /// @return why it is rejected: with the drains of other gateways too few Directors would remain
    private Optional<DrainResult> putIfMajorityRemains(
            ChangeTransaction changes, ChangeAuthor author, DrainRow row, Set<DirectorName> unhealthy) {
        Optional<DrainResult> tooFew = changes.drain(row.director()).isPresent()
                ? Optional.empty()
                : states.tooFewWithout(row.director(), changes.drains(), unhealthy);
        if (tooFew.isEmpty()) {
            put(changes, author, row, "");
        }
        return tooFew;
    }

    /// Stores a drain, unless the store has one of that Director with the same or an earlier deadline.
    private static void put(ChangeTransaction changes, ChangeAuthor author, DrainRow row, String note) {
        var before = changes.drain(row.director()).orElse(null);
        if (before == null || before.deadlineEpochMillis() > row.deadlineEpochMillis()) {
            changes.put(row);
            changes.logActivity(author.activityEntry(
                    "Director",
                    row.director().value(),
                    "DrainedDirector",
                    "deadline for requests in flight: " + Instant.ofEpochMilli(row.deadlineEpochMillis())
                            + (row.forced() ? "; forced" : "") + (note.isEmpty() ? "" : "; " + note)));
        }
    }

    /// An undrain that reaches the store late must leave such a drain alone.
    private static boolean hasDrainAfter(ChangeTransaction changes, DirectorName director, long epochMillis) {
        return changes.drain(director)
                .filter(row -> row.createdEpochMillis() > epochMillis)
                .isPresent();
    }

    private static void remove(ChangeTransaction changes, ChangeAuthor author, DirectorName director, String note) {
        if (changes.drain(director).isPresent()) {
            changes.removeDrain(director);
            changes.logActivity(author.activityEntry("Director", director.value(), "UndrainedDirector", note));
        }
    }
}
