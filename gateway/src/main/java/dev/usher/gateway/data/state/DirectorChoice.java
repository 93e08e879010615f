package dev.usher.gateway.data.state;

import dev.usher.gateway.core.config.cluster.BalancingSettings;
import dev.usher.gateway.core.snapshot.Cluster;
import dev.usher.gateway.core.snapshot.Director;
import dev.usher.gateway.core.status.ExclusionReason;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// One choice of a Director: which are still in question, why each other one is not, and who was picked. It is kept
/// after the exchange, so that `explain` shows what happened instead of what would happen now.
///
/// Sets of Directors are bit sets of their indexes in the cluster. *Confined to one event loop* until the pick;
/// immutable from then on.
public final class DirectorChoice {
    private static final ExclusionReason[] REASONS = ExclusionReason.values();
    private static final int REASON_BITS = 4;
    private static final int REASON_MASK = (1 << REASON_BITS) - 1;

    /// Not the cluster, whose tokens must not stay in memory with old choices.
    private final List<Director> directors;

    private final BalancingSettings settings;
    private final int[] shares;
    private long remaining;

    /// A code for each of 16 Directors: 0, or its reason's ordinal plus one. These are the lower four bits of each.
    private long reasons;

    /// The fifth bit of each code.
    private int highReasonBits;

    private int picked = -1;
    private int runnerUp = -1;

    DirectorChoice(Cluster cluster, int[] shares) {
        this.directors = cluster.directors();
        this.settings = cluster.balancing();
        this.shares = shares;
        this.remaining = (1L << shares.length) - 1;
    }

    public long remaining() {
        return remaining;
    }

    public void exclude(long excluded, ExclusionReason reason) {
        excludeAllBut(~excluded, reason);
    }

    /// A Director that is already excluded keeps its first reason.
    @SuppressWarnings("EnumOrdinal") // Never leaves this object.
    public void excludeAllBut(long kept, ExclusionReason reason) {
        for (long excluded = remaining & ~kept; excluded != 0; excluded &= excluded - 1) {
            int index = Long.numberOfTrailingZeros(excluded);
            int code = reason.ordinal() + 1;
            reasons |= (long) (code & REASON_MASK) << REASON_BITS * index;
            highReasonBits |= code >>> REASON_BITS << index;
        }
        remaining &= kept;
    }

    /// Excludes all but `preferred`, unless none would remain.
    public void prefer(long preferred, ExclusionReason reason) {
        if ((remaining & preferred) != 0) {
            excludeAllBut(preferred, reason);
        }
    }

    /// @param comparedWith the Director that `least_requests` has compared it with; -1 for none
    public void setPicked(int index, int comparedWith) {
        picked = index;
        runnerUp = comparedWith;
    }

    /// -1 if none was.
    public int picked() {
        return picked;
    }

    /// -1 if there was no comparison.
    public int runnerUp() {
        return runnerUp;
    }

    /// Null if the Director was not excluded.
    public @Nullable ExclusionReason reason(int index) {
        int code =
                (int) (reasons >>> REASON_BITS * index) & REASON_MASK | (highReasonBits >>> index & 1) << REASON_BITS;
        return code == 0 ? null : REASONS[code - 1];
    }

    /// Whether a Director was excluded only because it has too much in flight.
    public boolean hasOpenCircuit() {
        for (int i = 0; i < shares.length; i++) {
            if (reason(i) == ExclusionReason.CIRCUIT_OPEN) {
                return true;
            }
        }
        return false;
    }

    /// The weight that was in force.
    public int weight(int index) {
        return directors.get(index).weight() == 0 ? 0 : ServiceRotation.toWeight(shares[index]);
    }

    public List<Director> directors() {
        return directors;
    }

    public BalancingSettings settings() {
        return settings;
    }
}
