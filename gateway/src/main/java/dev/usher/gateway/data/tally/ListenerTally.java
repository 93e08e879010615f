package dev.usher.gateway.data.tally;

import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.model.DirectorName;
import dev.usher.gateway.core.model.TokenName;
import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.core.snapshot.Token;
import dev.usher.gateway.core.verdict.ListenerFigures;
import dev.usher.gateway.core.verdict.SuspectMessages;
import dev.usher.gateway.core.verdict.Trouble;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Who has sent to one listener in one step, and what was not delivered. Each event loop has its own, and hands it to
/// the [SharedTally] at the end of the step. *Not thread-safe.*
public final class ListenerTally {
    private static final String TENANT = "tenant";

    /// Further troubles are counted without their clusters, so that only the number of codes limits them.
    private static final int TROUBLES_MAX = 256;

    /// Fewer senders are counted at once, which spares their listener the memory of a [Crowd].
    private static final int CROWD_ADDRESSES = 256;

    /// Messages that have waited this long are held up.
    private static final long HELD_NANOS = Duration.ofSeconds(1).toNanos();

    public final HeavyHitters<IpAddress> addresses = new HeavyHitters<>();
    public final HeavyHitters<TokenName> tokens = new HeavyHitters<>();
    public final HeavyHitters<String> tenants = new HeavyHitters<>();
    public final Map<Trouble, Trouble.Occurrences> troubles = new HashMap<>();

    /// See [ListenerFigures.Step#held].
    public final Map<ClusterName, Double> held = new HashMap<>();

    public final HeavyHitters.Counts served = new HeavyHitters.Counts();
    public final HeavyHitters.Counts refused = new HeavyHitters.Counts();
    public final HeavyHitters.Counts lost = new HeavyHitters.Counts();

    /// The last one that was seen.
    public ListenerFigures.@Nullable Obstacle obstacle;

    /// The last ones that were seen.
    public @Nullable SuspectMessages suspect;

    private final KnownSenders known;
    private @Nullable Crowd crowd;
    private long waitingRequests;

    /// What makes many senders cheap to count.
    private record Crowd(ServedBatch batch, RareSenderFilter filter) {}

    public ListenerTally(KnownSenders known) {
        this.known = known;
    }

    /// Counts what the gateway has taken. With few senders, only the first call for each in a step allocates.
    public void onServed(IpAddress source, @Nullable Token token, long count, long bytes) {
        if (count == 0 && bytes == 0) {
            return;
        }
        served.add(count, bytes);
        countToken(token, count, bytes, null);
        var many = crowd();
        if (many == null) {
            countServed(source, count, bytes);
        } else {
            many.batch.add(source, count, bytes);
        }
    }

    private void countServed(IpAddress source, long count, long bytes) {
        if (isWorthCounting(source, count, bytes)) {
            var counts = addresses.of(source);
            counts.add(count, bytes);
            if (!counts.noted && bytes > 0) {
                counts.noted = true;
                known.onServed(source);
            }
        } else if (bytes > 0) {
            known.onServed(source);
        }
    }

    /// Counts one request, connection or datagram that was not served.
    public void onFailed(Trouble trouble, IpAddress source, @Nullable Token token, long bytes) {
        countFailure(trouble, source, token, bytes);
        addTrouble(trouble, new Trouble.Occurrences(1, known.onSeen(source) || token != null ? 1 : 0, source));
    }

    /// Counts a request that has neither data nor a route, as for a browser's icon. It is a stranger's, whoever sent
    /// it.
    public void onStray(Trouble trouble, IpAddress source) {
        countFailure(trouble, source, null, 0);
        addTrouble(trouble, new Trouble.Occurrences(1, 0, source));
    }

    private void countFailure(Trouble trouble, IpAddress source, @Nullable Token token, long bytes) {
        (trouble.lost() ? lost : refused).add(1, bytes);
        if (isWorthCounting(source, 1, bytes)) {
            add(addresses.of(source), 1, bytes, trouble.code());
        }
        countToken(token, 1, bytes, trouble.code());
    }

    /// Names the Director that was at fault in a trouble that was just counted.
    public void blame(Trouble trouble, DirectorName director, @Nullable String quote) {
        addTrouble(trouble, new Trouble.Occurrences(0, 0, null, director, Map.of(), quote));
    }

    /// Notes the loss, or the early end, of what is also counted as served.
    ///
    /// @param source null for several
    public void onDropped(Trouble trouble, @Nullable IpAddress source, long count) {
        if (count > 0) {
            addTrouble(trouble, new Trouble.Occurrences(count, count, source));
            if (source != null) {
                addresses.of(source).addRefused(count, trouble.code());
            }
        }
    }

    /// Notes a trouble of an exchange that was served whole.
    public void onImpaired(Trouble trouble, IpAddress source) {
        addTrouble(trouble, new Trouble.Occurrences(1, 1, source));
    }

    /// Notes a queue whose first message has waited for `ageNanos`.
    public void onQueued(ClusterName cluster, long ageNanos, double fill) {
        if (ageNanos >= HELD_NANOS) {
            held.merge(cluster, Math.min(1, fill), Math::max);
        }
    }

    /// Notes a sender that the gateway does not read, and that is therefore not silent.
    public void onPaused(IpAddress source) {
        known.onSeen(source);
    }

    public void onRequestWaiting() {
        waitingRequests++;
    }

    public long waitingRequests() {
        return waitingRequests;
    }

    /// Also completes [#addresses] of `other`, which lags behind while it has many senders.
    public void addAll(ListenerTally other) {
        if (other.crowd != null) {
            other.crowd.batch.flush();
        }
        addresses.addAll(other.addresses);
        tokens.addAll(other.tokens);
        tenants.addAll(other.tenants);
        other.troubles.forEach(this::addTrouble);
        other.held.forEach((cluster, fill) -> held.merge(cluster, fill, Math::max));
        served.add(other.served.count(), other.served.bytes());
        refused.add(other.refused.count(), other.refused.bytes());
        lost.add(other.lost.count(), other.lost.bytes());
        obstacle = other.obstacle == null ? obstacle : other.obstacle;
        suspect = other.suspect == null ? suspect : other.suspect;
        waitingRequests += other.waitingRequests;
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

    private void countToken(@Nullable Token token, long count, long bytes, @Nullable String cause) {
        if (token != null) {
            add(tokens.of(token.name()), count, bytes, cause);
            var tenant = token.attributes().get(TENANT);
            if (tenant != null) {
                add(tenants.of(tenant), count, bytes, cause);
            }
        }
    }

    private static void add(HeavyHitters.Counts counts, long count, long bytes, @Nullable String cause) {
        counts.add(count, bytes);
        if (cause != null) {
            counts.addRefused(count, cause);
        }
    }

    private void addTrouble(Trouble trouble, Trouble.Occurrences more) {
        troubles.merge(troubles.size() < TROUBLES_MAX ? trouble : trouble.at(null), more, Trouble.Occurrences::plus);
    }
}
