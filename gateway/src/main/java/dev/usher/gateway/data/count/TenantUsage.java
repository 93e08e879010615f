package dev.usher.gateway.data.count;

import dev.usher.gateway.core.exchange.ExchangeOutcome.Fate;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.status.MetricSource;
import dev.usher.gateway.core.status.MetricWriter;
import java.time.Duration;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.function.LongSupplier;

/// Counts the requests and bytes of each tenant of each cluster, for Prometheus and the console. A tenant is the
/// attribute `tenant` of a token, a client certificate or a Device, or else the token's name.
///
/// Only an operator or an issuer names tenants, so a stranger can create no series. The first 1,000 tenants have
/// series of their own, and the further tenants of a cluster share one. *Thread-safe:* the counters are atomic, and
/// only a new tenant takes the monitor.
@SuppressWarnings("EnumOrdinal") // It is never stored.
public final class TenantUsage implements MetricSource {
    static final int TENANTS_MAX = 1000;

    /// The tenant name under which a cluster's tenants are counted together when [#TENANTS_MAX] leaves no room
    /// for series of their own.
    private static final String OTHER = "other";

    /// The nanoseconds for which a tenant may send nothing before its counters are removed, which makes room
    /// for another tenant.
    private static final long SILENCE_NANOS_MAX = Duration.ofDays(1).toNanos();

    /// The precision of a tenant's time of last use, in nanoseconds. It is also the least time between two
    /// searches for silent tenants.
    private static final long PRECISION_NANOS = Duration.ofMinutes(1).toNanos();

    /// The index of the bytes among a tenant's counters.
    private static final int BYTES = Fate.values().length;

    private final Map<Key, Counts> tenants = new ConcurrentHashMap<>();
    private final LongSupplier clockNanos;

    /// The number of tenants that have counters of their own. The shared series [#OTHER] do not count.
    private volatile int places;

    private volatile long sweptNanos;

    public record Key(ClusterName cluster, String tenant) {}

    /// The requests, refused requests and bytes of a tenant since its counters were created.
    public record Sums(long requests, long refused, long bytes) {
        public static final Sums NONE = new Sums(0, 0, 0);
    }

    /// The counters of one tenant in one cluster.
    static final class Counts {
        /// The requests of each fate, and then the bytes. With many tenants, separate counters would each miss
        /// the processor's cache.
        private final AtomicLongArray values = new AtomicLongArray(BYTES + 1);

        /// The time until which event loops may add to these counters without asking for them again.
        private volatile long keptUntilNanos;

        private Counts(long nowNanos) {
            keptUntilNanos = nowNanos + PRECISION_NANOS;
        }

        long keptUntilNanos() {
            return keptUntilNanos;
        }

        void addRequest(Fate fate) {
            values.incrementAndGet(fate.ordinal());
        }

        void addBytes(long bytes) {
            values.addAndGet(BYTES, bytes);
        }
    }

    /// Creates the counters, without any tenant yet.
    ///
    /// @param clockNanos the monotonic clock that is read at a scrape; event loops pass their own time when
    ///     they count
    public TenantUsage(LongSupplier clockNanos) {
        this.clockNanos = clockNanos;
        this.sweptNanos = clockNanos.getAsLong();
    }

    /// Returns the counters of `tenant` in `cluster`. The caller must ask again after
    /// [Counts#keptUntilNanos], because the tenant counts as silent otherwise.
    Counts countsOf(ClusterName cluster, String tenant, long nowNanos) {
        var counts = tenants.get(new Key(cluster, tenant));
        if (counts == null && places == TENANTS_MAX && nowNanos - sweptNanos < PRECISION_NANOS) {
            counts = tenants.get(new Key(cluster, OTHER));
        }
        if (counts == null) {
            counts = add(new Key(cluster, tenant), nowNanos);
        }
        if (nowNanos - counts.keptUntilNanos >= 0) {
            counts.keptUntilNanos = nowNanos + PRECISION_NANOS;
        }
        return counts;
    }

    /// Returns the tenant's own counters, which it creates if there is room. Otherwise returns the shared
    /// counters [#OTHER] of the tenant's cluster.
    private synchronized Counts add(Key key, long nowNanos) {
        removeSilent(nowNanos);
        var counted = places < TENANTS_MAX || tenants.containsKey(key) ? key : new Key(key.cluster, OTHER);
        if (!tenants.containsKey(counted) && !counted.tenant.equals(OTHER)) {
            places = places + 1;
        }
        return tenants.computeIfAbsent(counted, _ -> new Counts(nowNanos));
    }

    private synchronized void removeSilent(long nowNanos) {
        if (nowNanos - sweptNanos >= PRECISION_NANOS) {
            sweptNanos = nowNanos;
            tenants.values().removeIf(counts -> nowNanos - counts.keptUntilNanos > SILENCE_NANOS_MAX);
            places = (int) tenants.keySet().stream()
                    .filter(key -> !key.tenant.equals(OTHER))
                    .count();
        }
    }

    /// Reads the counters of all tenants.
    public Map<Key, Sums> sums() {
        var sums = new HashMap<Key, Sums>();
        tenants.forEach((key, counts) -> {
            long requests = 0;
            for (var fate : Fate.values()) {
                requests += counts.values.get(fate.ordinal());
            }
            sums.put(key, new Sums(requests, counts.values.get(Fate.REFUSED.ordinal()), counts.values.get(BYTES)));
        });
        return sums;
    }

    @Override
    public void writeMetrics(MetricWriter out) {
        removeSilent(clockNanos.getAsLong());
        var requests =
                out.counter("usher_tenant_requests", "Finished requests of a tenant, by what became of their data.");
        var bytes = out.counter("usher_tenant_bytes", "Bytes of a tenant for which a Director was chosen.");
        tenants.forEach((key, counts) -> {
            var cluster = key.cluster.toString();
            for (var fate : Fate.values()) {
                var outcome = fate.name().toLowerCase(Locale.ROOT);
                long count = counts.values.get(fate.ordinal());
                requests.add(count, "cluster", cluster, "tenant", key.tenant, "outcome", outcome);
            }
            bytes.add(counts.values.get(BYTES), "cluster", cluster, "tenant", key.tenant);
        });
    }
}
