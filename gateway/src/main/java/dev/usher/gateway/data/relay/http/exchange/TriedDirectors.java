package dev.usher.gateway.data.relay.http.exchange;

import dev.usher.gateway.core.snapshot.Director;
import dev.usher.gateway.data.director.ClusterBalancingState;
import java.util.List;

/// The Directors to which one request was already sent, or that could not be connected, as bit sets of their
/// indexes in the cluster. *Confined to one event loop.*
public final class TriedDirectors {

    /// The number of broken attempts with one request at which the request itself is taken for the cause, and
    /// is not sent again.
    private static final int BROKEN_MAX = 2;

    /// The number of attempts that Directors have refused or left unprocessed at which a request is not sent
    /// again.
    private static final int NOT_PROCESSED_MAX = 5;

    private List<Director> indexed = List.of();
    private boolean any;
    private long all;
    private long last;
    private long selectableAgain;
    private int broken;
    private int notProcessed;

    /// Updates the bit sets to the present Director indexes of `cluster`, which shift when Directors join or
    /// leave. Called before each attempt.
    public void reindex(ClusterBalancingState cluster) {
        all = cluster.reindex(all, indexed);
        selectableAgain = cluster.reindex(selectableAgain, indexed);
        indexed = cluster.directors();
    }

    /// Forgets which Directors were tried, because the request goes on to another cluster or service, or is
    /// offered again. The counts of failures stay.
    void clearIndexes() {
        all = 0;
        selectableAgain = 0;
    }

    /// Whether any Director was tried for this request, even one that has left the cluster since.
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

    /// Returns the bit of the Director that may be tried once more if no other can be picked, or 0 for none.
    /// That is the last Director, if it had only closed an idle connection or not processed the request.
    public long selectableAgain() {
        return selectableAgain;
    }

    /// Records that the Director which was tried last did not answer the request.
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

    /// Whether the request may be sent again without using the cluster's retry budget: `failure` left the
    /// request unprocessed, and exactly one `REFUSED` or `NOT_PROCESSED` has been recorded so far.
    boolean isFreeRepeat(ResponseFailure failure) {
        return failure.isUnprocessed() && notProcessed == 1;
    }
}
