package dev.usher.gateway.data.balance;

import dev.usher.gateway.core.config.BalancingSettings;
import dev.usher.gateway.core.config.ClusterPolicies.BalancingPolicy;
import dev.usher.gateway.core.status.ExclusionReason;
import dev.usher.gateway.data.state.DirectorChoice;
import dev.usher.gateway.data.state.ServiceRotation;
import dev.usher.gateway.data.state.WeightedTurns;
import java.util.random.RandomGenerator;

/// Picks one of the Directors that remain in a [DirectorChoice], by the cluster's balancing policy. One for each
/// service. *Confined to one event loop.*
///
/// `least_requests` takes the less busy of two picked at random ("the power of two choices", Mitzenmacher
/// 2001): about as even as comparing all, but event loops do not all send to the same least busy Director
/// at once. With weights, both the draw and the comparison follow them, so they hold at any load.
public final class DirectorPicker {
    /// With so few exchanges in flight a Director keeps its keys, whatever the others have. Otherwise two requests
    /// at once would be enough to split a client of an idle cluster.
    static final int HASH_IN_FLIGHT_ALWAYS_ALLOWED = 8;

    private final ServiceRotation service;
    private final BalancingSettings settings;
    private final RandomGenerator random;
    private final RendezvousTable table;

    public DirectorPicker(ServiceRotation service, RandomGenerator random) {
        this.service = service;
        this.settings = service.cluster().cluster().balancing();
        this.random = random;
        this.table = new RendezvousTable(service);
    }

    /// Picks a Director and notes it in `choice`.
    ///
    /// @param key from [HashKeys]; only `consistent_hash` uses it
    /// @return its index, or -1 when none remains
    public int pick(DirectorChoice choice, long key) {
        long candidates = choice.remaining();
        if (Long.bitCount(candidates) == 1) {
            choice.setPicked(Long.numberOfTrailingZeros(candidates), -1);
        } else if (candidates != 0) {
            switch (settings.policy()) {
                case ROUND_ROBIN, WEIGHTED -> choice.setPicked(nextInTurn(candidates), -1);
                case LEAST_REQUESTS -> pickLessBusyOfTwo(choice);
                case CONSISTENT_HASH -> choice.setPicked(firstBelowLoadLimit(choice, key), -1);
            }
        }
        return choice.picked();
    }

    /// The Director in rotation that `key` belongs to, whatever its load; -1 without `consistent_hash`, or if there
    /// is none.
    public int home(long key) {
        long candidates = settings.policy() == BalancingPolicy.CONSISTENT_HASH ? service.inRotation() : 0;
        return candidates == 0 ? -1 : table.first(key, candidates);
    }

    private int nextInTurn(long candidates) {
        int position = service.cluster().nextRoundRobinPosition();
        return service.sharesEqual()
                ? nth(candidates, position % Long.bitCount(candidates))
                : at(candidates, WeightedTurns.pointOf(position, totalShare(candidates)));
    }

    private void pickLessBusyOfTwo(DirectorChoice choice) {
        int first = draw(choice.remaining());
        int second = draw(choice.remaining() & ~(1L << first));
        var cluster = service.cluster();
        var shares = service.shares();
        boolean secondIsLessBusy = (long) cluster.directorState(second).inFlight() * shares[first]
                < (long) cluster.directorState(first).inFlight() * shares[second];
        choice.setPicked(secondIsLessBusy ? second : first, secondIsLessBusy ? first : second);
    }

    private int draw(long candidates) {
        return service.sharesEqual()
                ? nth(candidates, random.nextInt(Long.bitCount(candidates)))
                : at(candidates, random.nextInt(totalShare(candidates)));
    }

    /// Consistent hashing with bounded loads (Mirrokni, Thorup and Zadimoghaddam 2016). As the limit is at least the
    /// fair share, some Director is below it.
    private int firstBelowLoadLimit(DirectorChoice choice, long key) {
        long candidates = choice.remaining();
        int index = table.first(key, candidates);
        while (Long.bitCount(choice.remaining()) > 1 && isAboveLoadLimit(index, candidates)) {
            choice.exclude(1L << index, ExclusionReason.HASH_LOAD_LIMIT);
            index = table.first(key, choice.remaining());
        }
        return index;
    }

    private boolean isAboveLoadLimit(int index, long candidates) {
        int own = service.inFlight(index);
        if (own < HASH_IN_FLIGHT_ALWAYS_ALLOWED || settings.hashLoadLimitPercent() == 0) {
            return false;
        }
        var shares = service.shares();
        long inFlight = 1;
        long totalShare = 0;
        for (long bits = candidates; bits != 0; bits &= bits - 1) {
            int each = Long.numberOfTrailingZeros(bits);
            inFlight += service.inFlight(each);
            totalShare += shares[each];
        }
        return 100L * own * totalShare >= settings.hashLoadLimitPercent() * inFlight * shares[index];
    }

    private int totalShare(long candidates) {
        var shares = service.shares();
        int total = 0;
        for (long bits = candidates; bits != 0; bits &= bits - 1) {
            total += shares[Long.numberOfTrailingZeros(bits)];
        }
        return total;
    }

    /// The candidate whose share covers `point`, when the shares lie end to end.
    private int at(long candidates, int point) {
        var shares = service.shares();
        long bits = candidates;
        for (int left = point; left >= shares[Long.numberOfTrailingZeros(bits)]; bits &= bits - 1) {
            left -= shares[Long.numberOfTrailingZeros(bits)];
        }
        return Long.numberOfTrailingZeros(bits);
    }

    private static int nth(long bits, int n) {
        long remaining = bits;
        for (int i = 0; i < n; i++) {
            remaining &= remaining - 1;
        }
        return Long.numberOfTrailingZeros(remaining);
    }
}
