package dev.usher.gateway.control.cluster;

import dev.usher.gateway.control.store.ChangeTransaction;
import dev.usher.gateway.core.model.DirectorName;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;

/// Keeps the drains and undrains that the store has missed, and writes them in their order as soon as it answers. One
/// transaction has them all, so other gateways never follow a drain that has ended. *Thread-safe:* one lock,
/// never held while the store works.
final class UnsavedDrainChanges {
    private static final System.Logger LOG = System.getLogger(UnsavedDrainChanges.class.getName());
    /// Beyond this, only the last change of each Director is certain to be kept.
    private static final int CHANGES_MAX = 1_000;

    private final Function<Consumer<ChangeTransaction>, CompletableFuture<?>> inTransaction;
    private final Consumer<Runnable> retryLater;
    /// A write is scheduled or running while this is not empty.
    private final List<Change> changes = new ArrayList<>();

    private record Change(DirectorName director, Consumer<ChangeTransaction> write) {}

    /// @param retryLater runs a task in about a second
    UnsavedDrainChanges(
            Function<Consumer<ChangeTransaction>, CompletableFuture<?>> inTransaction, Consumer<Runnable> retryLater) {
        this.inTransaction = inTransaction;
        this.retryLater = retryLater;
    }

    synchronized boolean hasChangeOf(DirectorName director) {
        return changes.stream().anyMatch(change -> change.director().equals(director));
    }

    synchronized void add(DirectorName director, Consumer<ChangeTransaction> write) {
        changes.add(new Change(director, write));
        if (changes.size() == 1) {
            retryLater.accept(this::write);
        } else if (changes.size() > CHANGES_MAX) {
            dropOldestSuperseded();
        }
    }

    private void dropOldestSuperseded() {
        var directors = changes.stream().map(Change::director).toList();
        for (int i = 0; i < directors.size(); i++) {
            if (directors.lastIndexOf(directors.get(i)) > i) {
                LOG.log(
                        System.Logger.Level.WARNING,
                        "too many drains and undrains wait for the store: an earlier one of {0} will be missing from"
                                + " the activity log",
                        changes.remove(i).director());
                return;
            }
        }
    }

    private void write() {
        var batch = waiting();
        inTransaction
                .apply(transaction -> batch.forEach(change -> change.write().accept(transaction)))
                .whenComplete((_, problem) -> onWritten(problem == null ? batch : List.of()));
    }

    private synchronized List<Change> waiting() {
        return List.copyOf(changes);
    }

    private synchronized void onWritten(List<Change> written) {
        changes.removeAll(written);
        if (!changes.isEmpty()) {
            retryLater.accept(this::write);
        }
    }
}
