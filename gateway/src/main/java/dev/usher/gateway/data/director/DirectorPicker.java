package dev.usher.gateway.data.director;

import dev.usher.gateway.core.config.cluster.BalancingPolicy;
import dev.usher.gateway.core.config.cluster.BalancingSettings;
import dev.usher.gateway.core.exchange.HashKeys;
import dev.usher.gateway.core.status.ExclusionReason;
import dev.usher.gateway.data.director.DirectorQuery.Traffic;
import java.util.EnumSet;
import java.util.Set;
import java.util.function.ToIntFunction;
import java.util.random.RandomGenerator;

/// Chooses the Director of an exchange: excludes those that cannot or should not take it, and picks one of the others
/// by the cluster's balancing policy. One for each service. *Confined to one event loop.*
///
/// `least_requests` takes the less busy of two picked at random ("the power of two choices", Mitzenmacher
/// 2001): about as even as comparing all, but event loops do not all send to the same least busy Director
/// at once. With weights, both the draw and the comparison follow them, so they hold at any load.
///
/// Under no policy does load move an exchange to a Director that is earlier in its slow start. A new Director has
/// nothing in flight, so it would otherwise win every comparison, however small its share is.
public final class DirectorPicker {
    /// Below this number of exchanges in flight, `consistent_hash` applies no load limit to a Director. Otherwise
    /// two requests at once would be enough to split a client of an idle cluster over two Directors.
    static final int HASH_IN_FLIGHT_ALWAYS_ALLOWED = 8;

    /// How far a Director's refusal rate may exceed the lowest rate before the Director is passed over. A smaller
    /// difference can be chance.
    private static final int REFUSAL_TOLERANCE = EndpointHealth.ALL_REFUSED * 15 / 100;

    private static final int NEARLY_ALL_REFUSED = EndpointHealth.ALL_REFUSED * 75 / 100;

    /// The highest probability, in thousandths, with which a refusing Director is passed over. Even one that
    /// refuses everything stays in a tenth of the choices, which shows when it has recovered.
    private static final int PASS_OVER_MAX = EndpointHealth.ALL_REFUSED * 90 / 100;

    /// Multiplies a Director's excess refusal rate to give the probability that it is passed over. The factor has
    /// to outweigh that quick refusals make a Director look idle.
    private static final int PASS_OVER_FACTOR = 3;

    private static final Set<ExclusionReason> TAKEN_OUT =
            EnumSet.of(ExclusionReason.DISABLED, ExclusionReason.DRAINING, ExclusionReason.WITHDRAWN);
    private static final Set<ExclusionReason> FAILING = EnumSet.of(ExclusionReason.UNHEALTHY, ExclusionReason.EJECTED);

    private final ServiceRotation service;
    private final BalancingSettings settings;
    private final BalancingPolicy policy;
    private final RandomGenerator random;
    private final RendezvousTable table;
    private final int[] fullShares;
    private final DirectorQuery reusedQuery = new DirectorQuery();

    /// Assigns traces and channels of Splunk's HTTP Event Collector to Directors. It ignores slow starts, each step
    /// of which would move channels and traces.
    private final RendezvousTable channels;

    public DirectorPicker(ServiceRotation service, RandomGenerator random) {
        this.service = service;
        this.settings = service.cluster().cluster().balancing();
        this.policy = settings.policyOfExchanges();
        this.random = random;
        this.table = new RendezvousTable(service, service::shares);
        this.fullShares = service.fullShares();
        this.channels = new RendezvousTable(service, () -> fullShares);
    }

    /// Resets and returns this picker's reusable query, which is valid until the next call.
    ///
    /// @param key the exchange's key from [HashKeys]; only `consistent_hash` uses it
    public DirectorQuery query(Traffic traffic, long key) {
        return reusedQuery.reset(traffic, key);
    }

    /// Chooses a Director for `query`, and returns the choice with the first reason against each excluded Director.
    /// HTTP, TCP, UDP and `explain` all choose by this method.
    public DirectorChoice choose(DirectorQuery query) {
        var cluster = service.cluster();
        var choice = chooseAmong(cluster.candidates(), query);
        // If no Director remains, a second choice includes the last resorts, and any Director that has just
        // recovered. Messages wait in their queues instead.
        return choice.remaining() != 0 || query.traffic == Traffic.MESSAGES
                ? choice
                : chooseAmong(cluster.lastResorts() | cluster.candidates(), query);
    }

    private DirectorChoice chooseAmong(long candidates, DirectorQuery query) {
        var traffic = query.traffic;
        var choice = service.startChoice(candidates, query.failed);
        if (traffic == Traffic.TRACE_PART) {
            choice.excludeAllBut(
                    query.traceOwner,
                    settings.splitsResources() ? ExclusionReason.OTHER_RESOURCE : ExclusionReason.OTHER_TRACE);
        }
        choice.exclude(query.withoutHttp2, ExclusionReason.NO_HTTP2);
        keepChannel(choice, query.channelKey);
        choice.prefer(query.sessionOwners, ExclusionReason.OTHER_SESSION);
        switch (traffic) {
            case REQUEST, WEBSOCKET -> {
                service.applyCircuitBreaker(choice);
                applyPreferencesAndRefusals(choice, query);
            }
            case TRACE_PART -> service.applyCircuitBreaker(choice);
            case BYTES -> {
                service.applyCircuitBreaker(choice);
                // This comes before the preferences, so that a connection tries another zone rather than a
                // Director that has failed.
                choice.prefer(~query.avoided, ExclusionReason.ALREADY_TRIED);
                service.applyPreferences(choice);
            }
            case MESSAGES -> service.applyPreferencesForMessages(choice);
        }
        choice.prefer(~query.avoided, ExclusionReason.ALREADY_TRIED);
        choice.prefer(query.reconnectTarget, ExclusionReason.REBALANCING);
        if (!query.hypothetical || isPredictable(choice, query.hashKey)) {
            // A long-lived connection may send at any time, so idle ones count as load too.
            boolean longLived = traffic == Traffic.WEBSOCKET || traffic == Traffic.MESSAGES;
            pickByPolicy(choice, query.hashKey, longLived ? EndpointHealth::inFlight : EndpointHealth::load);
        }
        return choice;
    }

    /// Picks the excluded Director at index `owner` for one last request of a session that it has
    /// authenticated, since any other Director would refuse the request. Returns whether it did. A disabled,
    /// draining or withdrawn Director gets the request; an unhealthy or ejected one gets it only if the request
    /// has no credential.
    public static boolean tryPickForLastOfSession(DirectorChoice choice, int owner, boolean hasCredential) {
        var reason = choice.reason(owner);
        boolean getsLast = TAKEN_OUT.contains(reason) || (FAILING.contains(reason) && !hasCredential);
        if (getsLast) {
            choice.setPicked(owner, -1);
        }
        return getsLast;
    }

    private boolean isPredictable(DirectorChoice choice, long key) {
        return Long.bitCount(choice.remaining()) == 1 || policy == BalancingPolicy.CONSISTENT_HASH && key != 0;
    }

    /// Excludes all Directors but the one that a channel of Splunk's HTTP Event Collector belongs to, however slow
    /// or busy that Director is.
    ///
    /// @param key the channel's key from [HashKeys#ofChannel]; 0 excludes no Director
    private void keepChannel(DirectorChoice choice, long key) {
        long owners = key == 0 ? 0 : service.channelOwners();
        if (owners != 0) {
            choice.excludeAllBut(1L << channels.first(key, owners), ExclusionReason.OTHER_CHANNEL);
        }
    }

    /// The index of the Director that the trace or the resource with this key belongs to. Allocates nothing.
    ///
    /// @param owners the Directors to choose from, as a bit set; a subset of [ServiceRotation#traceOwners] that is
    ///     not empty
    public int traceOwner(long idHigh, long idLow, long owners) {
        return channels.first(HashKeys.of(idHigh, idLow), owners);
    }

    /// Applies the rules of [ServiceRotation#applyPreferences] to a request, and also passes over Directors that
    /// refuse many requests. Only a Director that refuses nearly everything loses requests to standbys, to other
    /// zones, or against their hash. Without a `hash_load_limit`, a key leaves only a Director whose refusals lose
    /// the data, because the others are signs of load.
    private void applyPreferencesAndRefusals(DirectorChoice choice, DirectorQuery query) {
        boolean mayDraw = !query.hypothetical;
        boolean hashes = policy == BalancingPolicy.CONSISTENT_HASH;
        service.applySlowness(choice);
        if (mayDraw) {
            boolean onlyLosing = hashes && settings.hashLoadLimitPercent() == 0;
            passOverRefusing(choice, NEARLY_ALL_REFUSED, EndpointHealth.ALL_REFUSED, onlyLosing);
        }
        service.applyWeightsAndZones(choice);
        if (mayDraw && !hashes) {
            choice.prefer(~query.withoutRoom, ExclusionReason.REFUSING);
            passOverRefusing(choice, REFUSAL_TOLERANCE, NEARLY_ALL_REFUSED, false);
        }
    }

    /// Excludes Directors at random, with a probability that grows with the excess of their refusal rate over the
    /// lowest rate. Only Directors whose excess is above `excessMin` and at most `excessMax` are affected.
    ///
    /// @param onlyLosing whether to spare the Directors whose refusals senders repeat
    private void passOverRefusing(DirectorChoice choice, int excessMin, int excessMax, boolean onlyLosing) {
        int lowest = EndpointHealth.ALL_REFUSED;
        int highest = 0;
        for (long bits = choice.remaining(); bits != 0; bits &= bits - 1) {
            int rate = endpoint(Long.numberOfTrailingZeros(bits)).refusalRate();
            lowest = Math.min(lowest, rate);
            highest = Math.max(highest, rate);
        }
        for (long bits = highest == 0 ? 0 : choice.remaining(); bits != 0; bits &= bits - 1) {
            var endpoint = endpoint(Long.numberOfTrailingZeros(bits));
            int excess = endpoint.refusalRate() - lowest;
            if (excess > excessMin
                    && excess <= excessMax
                    && (!onlyLosing || endpoint.refusals.lastFaultLostData())
                    && random.nextInt(EndpointHealth.ALL_REFUSED)
                            < Math.min(PASS_OVER_MAX, PASS_OVER_FACTOR * (excess - REFUSAL_TOLERANCE))) {
                choice.prefer(~Long.lowestOneBit(bits), ExclusionReason.REFUSING);
            }
        }
    }

    private EndpointHealth endpoint(int index) {
        return service.endpoints().endpoint(index);
    }

    private void pickByPolicy(DirectorChoice choice, long key, ToIntFunction<EndpointHealth> load) {
        long candidates = choice.remaining();
        if (Long.bitCount(candidates) == 1) {
            choice.setPicked(Long.numberOfTrailingZeros(candidates), -1);
        } else if (candidates != 0) {
            switch (policy) {
                case ROUND_ROBIN, WEIGHTED -> choice.setPicked(nextInTurn(candidates), -1);
                case LEAST_REQUESTS -> pickLessBusyOfTwo(choice, load);
                case CONSISTENT_HASH -> choice.setPicked(firstBelowLoadLimit(choice, key, load), -1);
            }
        }
    }

    /// Returns the index of the Director in rotation that `key` hashes to, whatever its load; -1 if the policy is
    /// not `consistent_hash` or no Director is in rotation.
    public int home(long key) {
        long candidates = policy == BalancingPolicy.CONSISTENT_HASH ? service.inRotation() : 0;
        return candidates == 0 ? -1 : table.first(key, candidates);
    }

    private int nextInTurn(long candidates) {
        int position = service.cluster().nextRoundRobinPosition();
        return service.sharesEqual()
                ? nth(candidates, position % Long.bitCount(candidates))
                : at(candidates, WeightedTurns.pointOf(position, totalShare(candidates)));
    }

    private void pickLessBusyOfTwo(DirectorChoice choice, ToIntFunction<EndpointHealth> load) {
        int first = draw(choice.remaining());
        int second = draw(choice.remaining() & ~(1L << first));
        var shares = service.shares();
        boolean secondIsLessBusy = (long) load.applyAsInt(endpoint(second)) * shares[first]
                < (long) load.applyAsInt(endpoint(first)) * shares[second];
        boolean takesSecond = secondIsLessBusy && !isEarlierInSlowStart(second, first);
        choice.setPicked(takesSecond ? second : first, takesSecond ? first : second);
    }

    /// Whether the Director at `index` has a smaller part of its full share than the one at `other` has.
    private boolean isEarlierInSlowStart(int index, int other) {
        var shares = service.shares();
        return (long) shares[index] * fullShares[other] < (long) shares[other] * fullShares[index];
    }

    private int draw(long candidates) {
        return service.sharesEqual()
                ? nth(candidates, random.nextInt(Long.bitCount(candidates)))
                : at(candidates, random.nextInt(totalShare(candidates)));
    }

    /// Returns the index of the first Director in the ranking of `key` that is below the load limit, and
    /// excludes the overloaded ones before it. Directors that are earlier in their slow start than the
    /// top-ranked one are skipped. This is consistent hashing with bounded loads (Mirrokni, Thorup and
    /// Zadimoghaddam 2016). As the limit is at least the fair share, some Director is below it.
    private int firstBelowLoadLimit(DirectorChoice choice, long key, ToIntFunction<EndpointHealth> load) {
        int index = table.first(key, choice.remaining());
        long candidates = withoutEarlierInSlowStart(choice.remaining(), index);
        while (Long.bitCount(choice.remaining() & candidates) > 1 && isAboveLoadLimit(index, candidates, load)) {
            choice.exclude(1L << index, ExclusionReason.HASH_LOAD_LIMIT);
            index = table.first(key, choice.remaining() & candidates);
        }
        return index;
    }

    /// Returns the Directors in the bit set `directors` that are at least as far in their slow start as the one at
    /// `index`.
    private long withoutEarlierInSlowStart(long directors, int index) {
        long kept = directors;
        for (long bits = service.isStartingSlowly() ? directors : 0; bits != 0; bits &= bits - 1) {
            if (isEarlierInSlowStart(Long.numberOfTrailingZeros(bits), index)) {
                kept &= ~Long.lowestOneBit(bits);
            }
        }
        return kept;
    }

    private boolean isAboveLoadLimit(int index, long candidates, ToIntFunction<EndpointHealth> load) {
        int own = load.applyAsInt(endpoint(index));
        if (own < HASH_IN_FLIGHT_ALWAYS_ALLOWED || settings.hashLoadLimitPercent() == 0) {
            return false;
        }
        long inFlight = 1;
        for (long bits = candidates; bits != 0; bits &= bits - 1) {
            inFlight += load.applyAsInt(endpoint(Long.numberOfTrailingZeros(bits)));
        }
        return 100L * own * totalShare(candidates)
                >= settings.hashLoadLimitPercent() * inFlight * service.shares()[index];
    }

    private int totalShare(long candidates) {
        var shares = service.shares();
        int total = 0;
        for (long bits = candidates; bits != 0; bits &= bits - 1) {
            total += shares[Long.numberOfTrailingZeros(bits)];
        }
        return total;
    }

    /// Returns the index of the candidate whose share covers `point` when the shares of `candidates` are laid end
    /// to end.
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
