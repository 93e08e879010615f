package dev.usher.gateway.data.balance;

import dev.usher.gateway.core.exchange.HashKeys;
import dev.usher.gateway.data.state.ServiceRotation;
import java.util.function.Supplier;

/// Ranks the Directors of a service for each hash key, by weighted rendezvous hashing (Schindelhauer and Schomaker
/// 2005). The ranking depends only on names and weights, so all gateways agree; and when a Director leaves or its
/// weight changes, no key moves between two others.
///
/// A ranking takes a logarithm for each Director. So keys fall into buckets, whose rankings are computed when first
/// used. *Confined to one event loop.*
final class RendezvousTable {
    /// With 15 Directors, their shares of the buckets deviate by 3 %.
    private static final int BUCKETS = 1 << 14;

    private static final int INDEX_BITS = 4;
    private static final int INDEX_MASK = (1 << INDEX_BITS) - 1;

    private final ServiceRotation service;
    private final Supplier<int[]> shares;

    /// For each bucket the indexes of the Directors, the best one in the lowest bits; 0 if not computed yet.
    private long[] rankings = {};

    private int[] rankedShares = {};

    RendezvousTable(ServiceRotation service, Supplier<int[]> shares) {
        this.shares = shares;
        this.service = service;
    }

    /// The best Director for `key` among `candidates`, a bit set of indexes that is not empty.
    int first(long key, long candidates) {
        long ranking = ranking((int) key & BUCKETS - 1);
        while ((candidates & 1L << (ranking & INDEX_MASK)) == 0) {
            ranking >>>= INDEX_BITS;
        }
        return (int) ranking & INDEX_MASK;
    }

    @SuppressWarnings("ReferenceEquality") // The array is replaced when a share changes.
    private long ranking(int bucket) {
        if (rankedShares != shares.get()) {
            rankedShares = shares.get();
            rankings = new long[BUCKETS];
        }
        if (rankings[bucket] == 0) {
            rankings[bucket] = rank(bucket);
        }
        return rankings[bucket];
    }

    private long rank(int bucket) {
        var scores = new double[rankedShares.length];
        for (int i = 0; i < scores.length; i++) {
            long name =
                    HashKeys.mix(service.cluster().director(i).name().value().hashCode());
            double uniform = ((HashKeys.mix(name + bucket) >>> 12) + 0.5) / (1L << 52);
            // StrictMath gives the same bits on every processor.
            scores[i] = rankedShares[i] / -StrictMath.log(uniform);
        }
        long ranking = 0;
        for (int i = 0; i < scores.length; i++) {
            int place = 0;
            for (int other = 0; other < scores.length; other++) {
                place += scores[other] > scores[i] || scores[other] == scores[i] && other < i ? 1 : 0;
            }
            ranking |= (long) i << INDEX_BITS * place;
        }
        return ranking;
    }
}
