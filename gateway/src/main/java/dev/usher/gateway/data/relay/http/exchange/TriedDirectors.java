package dev.usher.gateway.data.relay.http.exchange;

import dev.usher.gateway.core.snapshot.Director;
import dev.usher.gateway.data.director.ClusterBalancingState;
import java.util.List;

/// The Directors to which one request was already sent, or that could not be connected, as bit sets of their
/// indexes in the cluster. *Confined to one event loop.*
public final class TriedDirectors {

    /// When so many Directors fail with a request, the request itself is taken for the cause.
    private static final int BROKEN_MAX = 2;

    /// When a request was so often not processed, it is rejected.
    private static final int NOT_PROCESSED_MAX = 5;

    private List<Director> indexed = List.of();
    private boolean any;
    private long all;
    private long last;
    private long selectableAgain;
    private int broken;
    private int notProcessed;

    /// Follows the indexes of `cluster`, which shift when Directors join or leave. Called before each attempt.
    public void reindex(ClusterBalancingState cluster) {
        all = cluster.reindex(all, indexed);
        selectableAgain = cluster.reindex(selectableAgain, indexed);
        indexed = cluster.directors();
    }

    /// Called when the request goes on to another cluster or service.
    void clearIndexes() {
        all = 0;
        selectableAgain = 0;
    }

    /// Whether one was tried, even if it has left since.
    public boolean any() {
        return any;
    }

    public void add(int index) {
        any = true;
        last = 1L << index;
        all |= last;
        selectableAgain &= ~last;
    }

    public long all() {
        return all;
    }

    /// The last Director if it did not fail, but had closed an idle connection or not processed the request. It may be
    /// tried once more if no other can be picked; 0 for none.
    public long selectableAgain() {
        return selectableAgain;
    }

    /// Records that the last one did not answer the request.
    ///
    /// @return whether the request may be sent again
    boolean recordFailure(ResponseFailure failure) {
        return switch (failure) {
            case DIRECTOR_FAILED, NOT_PROCESSED_AFTER_ERROR -> ++broken < BROKEN_MAX;
            case STALE_CONNECTION -> {
                selectableAgain = last;
                yield ++broken < BROKEN_MAX;
            }
            case REFUSED, NOT_PROCESSED -> {
                selectableAgain = last;
                yield ++notProcessed < NOT_PROCESSED_MAX;
            }
            case DEADLINE_PASSED, OTHER_PROTOCOL -> false;
        };
    }

    /// Whether the request may be sent again without regard to the cluster's budget: once, if it was not processed.
    boolean isFreeRepeat(ResponseFailure failure) {
        return failure.isUnprocessed() && notProcessed == 1;
    }
}
