package dev.usher.gateway.data.state;

import dev.usher.gateway.core.config.cluster.BalancingSettings;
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

    /// Not the cluster, whose tokens must not stay in memory with old choices.
    private final List<Director> directors;

    private final BalancingSettings settings;
    private final int[] shares;
    private long remaining;

    // Each Director has a code of five bits: 0, or its reason's ordinal plus one. A field holds one bit of all codes.
    private long codeBit0;
    private long codeBit1;
    private long codeBit2;
    private long codeBit3;
    private long codeBit4;

    private int picked = -1;
    private int runnerUp = -1;

    DirectorChoice(ClusterBalancingState cluster, int[] shares) {
        this.directors = cluster.directors();
        this.settings = cluster.cluster().balancing();
        this.shares = shares;
        this.remaining = cluster.all();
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
        long excluded = remaining & ~kept;
        if (excluded != 0) {
            int code = reason.ordinal() + 1;
            codeBit0 |= (code & 1) == 0 ? 0 : excluded;
            codeBit1 |= (code & 2) == 0 ? 0 : excluded;
            codeBit2 |= (code & 4) == 0 ? 0 : excluded;
            codeBit3 |= (code & 8) == 0 ? 0 : excluded;
            codeBit4 |= (code & 16) == 0 ? 0 : excluded;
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
        long code = (codeBit0 >>> index & 1)
                | (codeBit1 >>> index & 1) << 1
                | (codeBit2 >>> index & 1) << 2
                | (codeBit3 >>> index & 1) << 3
                | (codeBit4 >>> index & 1) << 4;
        return code == 0 ? null : REASONS[(int) code - 1];
    }

    /// Whether `reason` was the first against some Director.
    public boolean hasExcluded(ExclusionReason reason) {
        for (int i = 0; i < shares.length; i++) {
            if (reason(i) == reason) {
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
