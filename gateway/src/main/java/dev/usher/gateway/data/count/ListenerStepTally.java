package dev.usher.gateway.data.count;

import dev.usher.gateway.core.exchange.RoutedExchange;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.model.DirectorName;
import dev.usher.gateway.core.model.TokenName;
import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.core.snapshot.Token;
import dev.usher.gateway.core.verdict.TrafficUnit;
import dev.usher.gateway.core.verdict.Trouble;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Counts, for one listener and one measuring step, who has sent, how much was for each cluster, and what was
/// not delivered. Each event loop has its own tally, and hands it to the [ListenerLedger] at the end of the
/// step. *Not thread-safe.*
public final class ListenerStepTally {
    /// The most distinct troubles that are counted with their clusters. Further troubles are counted without a
    /// cluster, so that only the number of codes limits them.
    private static final int TROUBLES_MAX = 512;

    private static final int SLOWED_MAX = 256;

    /// The number of sender addresses from which they are batched and filtered by a [Crowd]. Fewer senders are
    /// counted directly, which saves the memory for that.
    private static final int CROWD_ADDRESSES = 256;

    public final HeavyHitters<IpAddress> addresses = new HeavyHitters<>();
    public final HeavyHitters<TokenName> tokens = new HeavyHitters<>();
    public final HeavyHitters<String> tenants = new HeavyHitters<>();
    public final Set<IpAddress> slowed = new HashSet<>();

    /// The tally of each cluster's senders. The map needs no limit, because the configuration limits the number
    /// of clusters.
    private final Map<ClusterName, PairTally> pairs = new HashMap<>();

    private final Map<Trouble, TroubleTally> troubles = new HashMap<>();
    private @Nullable Crowd crowd;
    private @Nullable PairTally unrouted;

    /// The batch and the filter that make counting cheap once a listener has many sender addresses.
    private record Crowd(ServedBatch batch, RareSenderFilter filter) {}

    /// Counts traffic that the gateway has accepted, for its cluster, token, tenant and source address. With
    /// few senders, only the first call for each sender in a step allocates.
    void onServed(
            @Nullable RoutedExchange routed,
            IpAddress source,
            @Nullable Token token,
            @Nullable String tenantWithoutToken,
            long count,
            long bytes) {
        if (count == 0 && bytes == 0) {
            return;
        }
        var pair = routed == null ? pair(null) : pairOf(routed);
        pair.served += count;
        pair.servedBytes += bytes;
        // The parts of a relay's export tell which tenants were served.
        if (count > 0 && (token == null || !token.tenantSelection().isEnabled())) {
            pair.servedTenants.add(token, tenantWithoutToken);
        }
        if (routed != null && routed.fallbackFrom() != null) {
            pair.fallbackSenders().add(source, count);
        }
        countToken(token, count, bytes, null);
        var many = crowd();
        if (many == null) {
            countServed(source, count, bytes);
        } else {
            many.batch.add(source, count, bytes);
        }
    }

    /// Returns the tenant that the sender on a route has from its certificate or Device, or null.
    static @Nullable String tenantOf(@Nullable RoutedExchange routed) {
        return routed == null ? null : routed.senderAttributes().get(Token.TENANT);
    }

    private void countServed(IpAddress source, long count, long bytes) {
        if (isWorthCounting(source, count, bytes)) {
            addresses.of(source).add(count, bytes);
        }
    }

    /// Counts one request, connection or datagram that was not served.
    ///
    /// @param known whether `source` is taken for a real sender rather than a scanner, because the listener has
    ///     taken data from it before or because of the upload itself
    void onFailed(Trouble trouble, IpAddress source, @Nullable Token token, long bytes, boolean known) {
        var pair = pair(trouble.ofSenders());
        pair.failed.add(1, bytes);
        (trouble.lost() ? pair.lost : pair.refused).add(1, bytes);
        var occurrences = of(trouble);
        occurrences.add(1, known || token != null ? 1 : 0, source);
        // An Agent's address cannot be forged, and its incident needs it however little it sends.
        if (isWorthCounting(source, 1, bytes) || (known && trouble.unit() == TrafficUnit.REQUESTS)) {
            add(addresses.of(source), 1, bytes, trouble);
            occurrences.attribute(source, 1);
        }
        countToken(token, 1, bytes, trouble);
    }

    /// Records `director` as at fault for a trouble that was just counted, with the words of its answer if
    /// there are any.
    void blame(Trouble trouble, DirectorName director, @Nullable String quote) {
        of(trouble).blame(director, quote);
    }

    /// Records when a request has failed at a Director, for a trouble that was just counted.
    void noteFailureTime(Trouble trouble, long nanos) {
        of(trouble).onFailedAt(nanos);
    }

    /// Records the tenant of a request that has failed at a Director or was refused by the bulkhead, for a trouble
    /// that was just counted.
    void noteTenant(Trouble trouble, @Nullable Token token, @Nullable String tenantWithoutToken) {
        of(trouble).tenants.add(token, tenantWithoutToken);
    }

    /// Counts a trouble that lost, or ended early, `count` units of traffic, without counting that traffic as
    /// incoming. It is for traffic that was already counted as served, or that the kernel dropped.
    ///
    /// @param source the sender's address; null if it is unknown or there were several senders
    void onDropped(Trouble trouble, @Nullable IpAddress source, long count) {
        if (count > 0) {
            pair(trouble.ofSenders()).lost.add(trouble.lost() ? count : 0, 0);
            of(trouble).add(count, count, source);
            if (source != null) {
                attribute(trouble, source, count);
            }
        }
    }

    /// Attributes `count` of the already counted occurrences of `trouble` to the sender at `source`.
    void attribute(Trouble trouble, IpAddress source, long count) {
        of(trouble).attribute(source, count);
        addresses.of(source).addFailed(count, trouble);
    }

    /// Counts a trouble without counting any traffic as refused or lost, as for a message that was delivered
    /// truncated.
    void onImpaired(Trouble trouble, @Nullable IpAddress source, long count) {
        if (count > 0) {
            of(trouble).add(count, count, source);
            if (source != null) {
                of(trouble).attribute(source, count);
            }
        }
    }

    public Map<Trouble, Trouble.Occurrences> troubles() {
        return troubles.entrySet().stream()
                .collect(Collectors.toUnmodifiableMap(
                        Map.Entry::getKey,
                        each -> each.getValue()
                                .occurrences(pairs.get(each.getKey().ofSenders()))));
    }

    /// Notes that a rate limit, of its address or of its token, holds back the sender at `source`.
    public void onSlowed(RoutedExchange routed, IpAddress source) {
        pairOf(routed).slowed = source;
        addSlowed(source);
    }

    private void addSlowed(IpAddress source) {
        if (slowed.size() < SLOWED_MAX) {
            slowed.add(source);
        }
    }

    /// Returns the tally of the cluster to which the senders on this route belong. They stay with their own
    /// cluster while a fallback stands in for it.
    public PairTally pairOf(RoutedExchange routed) {
        return pair(routed.accessCluster().name());
    }

    /// Finds or creates the tally of the senders of one cluster.
    ///
    /// @param cluster the senders' cluster; null for traffic that has no route
    PairTally pair(@Nullable ClusterName cluster) {
        if (cluster != null) {
            return pairs.computeIfAbsent(cluster, _ -> new PairTally());
        }
        if (unrouted == null) {
            unrouted = new PairTally();
        }
        return unrouted;
    }

    /// Calls `action` with each cluster and the tally of its senders. The cluster is null for traffic that has
    /// no route.
    public void forEachPair(BiConsumer<@Nullable ClusterName, PairTally> action) {
        pairs.forEach(action);
        if (unrouted != null) {
            action.accept(null, unrouted);
        }
    }

    /// Whether nothing was counted or noted. Senders are only counted together with an amount or a trouble.
    public boolean isEmpty() {
        return pairs.isEmpty() && unrouted == null && troubles.isEmpty();
    }

    /// Adds the senders, troubles and per-cluster tallies of `other` to this tally. It first flushes the batch
    /// of `other`, whose [#addresses] lag behind while it has many senders.
    public void addAll(ListenerStepTally other) {
        addSendersOf(other);
        other.troubles.forEach((trouble, theirs) -> of(trouble).addAll(theirs));
        other.forEachPair((cluster, theirs) -> pair(cluster).addAll(theirs));
    }

    /// Adds the addresses, tokens, tenants and slowed senders of `other` to this tally, but not its troubles or
    /// per-cluster tallies.
    public void addSendersOf(ListenerStepTally other) {
        if (other.crowd != null) {
            other.crowd.batch.flush();
        }
        addresses.addAll(other.addresses);
        tokens.addAll(other.tokens);
        tenants.addAll(other.tenants);
        other.slowed.forEach(this::addSlowed);
    }

    private @Nullable Crowd crowd() {
        if (crowd == null && addresses.size() >= CROWD_ADDRESSES) {
            crowd = new Crowd(new ServedBatch(this::countServed), new RareSenderFilter());
        }
        return crowd;
    }

    private boolean isWorthCounting(IpAddress source, long count, long bytes) {
        var many = crowd();
        return many == null || many.filter.admits(source, count, bytes);
    }

    /// Counts traffic for `tenant`, unless it is null. [#onServed] and [#onFailed] do so for the tenant of a token.
    ///
    /// @param cause why the traffic was not served; null if it was
    void countTenant(@Nullable String tenant, long count, long bytes, @Nullable Trouble cause) {
        if (tenant != null && (count > 0 || bytes > 0)) {
            add(tenants.of(tenant), count, bytes, cause);
        }
    }

    private void countToken(@Nullable Token token, long count, long bytes, @Nullable Trouble cause) {
        if (token != null) {
            add(tokens.of(token.name()), count, bytes, cause);
            countTenant(token.attributes().get(Token.TENANT), count, bytes, cause);
        }
    }

    private static void add(HeavyHitters.Counts counts, long count, long bytes, @Nullable Trouble cause) {
        counts.add(count, bytes);
        if (cause != null) {
            counts.addFailed(count, cause);
        }
    }

    private TroubleTally of(Trouble trouble) {
        return troubles.computeIfAbsent(
                troubles.size() < TROUBLES_MAX || troubles.containsKey(trouble) ? trouble : trouble.at(null),
                _ -> new TroubleTally());
    }
}
