package dev.usher.gateway.data.count;

import dev.usher.gateway.core.exchange.AuthenticatedExchange;
import dev.usher.gateway.core.exchange.ExchangeOutcome.Fate;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.model.TokenTraffic;
import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.core.snapshot.Token;
import dev.usher.gateway.core.status.TokenUsageProvider;
import dev.usher.gateway.data.policy.TokenByteLimiter;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Counts the requests, bytes and senders of each token until [TokenUsageCollector] takes them, and charges the bytes
/// to the token's limit and to its tenant. Only the first use of a token allocates. *Confined to one event loop.*
public final class EventLoopTokenTraffic {

    private final TokenByteLimiter limiter;
    private final TenantUsage tenants;
    private IdentityHashMap<Token, Counts> counts = new IdentityHashMap<>();

    public static final class Counts {
        private final List<IpAddress> senders = new ArrayList<>(1);
        private long requests;
        private long bytes;

        /// The counters of the token's tenant in `tenantCluster`. They are kept here until
        /// `tenantKeptUntilNanos`, so that a request needs no look-up among all tenants.
        private TenantUsage.@Nullable Counts tenant;

        private @Nullable ClusterName tenantCluster;
        private long tenantKeptUntilNanos;

        public TokenTraffic toTraffic(long nowMillis) {
            return new TokenTraffic(
                    requests, bytes, senders.stream().collect(Collectors.toMap(IpAddress::toString, _ -> nowMillis)));
        }
    }

    public EventLoopTokenTraffic(TokenByteLimiter limiter, TenantUsage tenants) {
        this.limiter = limiter;
        this.tenants = tenants;
    }

    /// Counts requests, bytes and sender for the exchange's token, and charges the bytes to the token's limit
    /// and its tenant. For a JWT it only charges the bytes. Without a token, they only count for the sender's
    /// tenant.
    ///
    /// @return whether the token is now above its limit of bytes
    public boolean count(AuthenticatedExchange exchange, int requests, long bytes, long nowNanos) {
        var token = exchange.token();
        if (token == null) {
            countBytes(exchange.routed().cluster().name(), exchange.tenant(), bytes, nowNanos);
        } else if (bytes > 0) {
            tenantOf(exchange, token, counts.get(token), nowNanos).addBytes(bytes);
        }
        return countWithoutTenant(exchange, requests, bytes, nowNanos);
    }

    /// Does the same as [#count], but charges no tenant.
    public boolean countWithoutTenant(AuthenticatedExchange exchange, int requests, long bytes, long nowNanos) {
        var token = exchange.token();
        if (token == null) {
            return false;
        }
        var counted = counts.get(token);
        if (token.jwt() != null) {
            // A JWT has no row in the store in which its traffic could be counted.
            return limiter.charge(token, bytes, nowNanos);
        }
        if (counted == null) {
            counted = new Counts();
            if (counts.size() < TokenUsageProvider.COUNTED_TOKENS_MAX) {
                counts.put(token, counted);
            }
        }
        counted.requests += requests;
        counted.bytes += bytes;
        var source = exchange.routed().source();
        if (counted.senders.size() < TokenTraffic.SENDERS_MAX && !counted.senders.contains(source)) {
            counted.senders.add(source);
        }
        return limiter.charge(token, bytes, nowNanos);
    }

    /// Counts bytes for `tenant` alone, such as those of a sender without a token. Does nothing if it is null.
    public void countBytes(ClusterName cluster, @Nullable String tenant, long bytes, long nowNanos) {
        if (tenant != null && bytes > 0) {
            tenants.countsOf(cluster, tenant, nowNanos).addBytes(bytes);
        }
    }

    /// Counts an ended request for its tenant, under its `fate`. A request without a tenant is not counted.
    void countForTenant(AuthenticatedExchange exchange, Fate fate, long nowNanos) {
        var token = exchange.token();
        if (token != null) {
            tenantOf(exchange, token, counts.get(token), nowNanos).addRequest(fate);
            return;
        }
        var tenant = exchange.tenant();
        if (tenant != null) {
            tenants.countsOf(exchange.routed().cluster().name(), tenant, nowNanos)
                    .addRequest(fate);
        }
    }

    /// Returns the counters of the exchange's tenant.
    ///
    /// @param counted the counts of the exchange's `token`; null if the token has none
    private TenantUsage.Counts tenantOf(
            AuthenticatedExchange exchange, Token token, @Nullable Counts counted, long nowNanos) {
        var cluster = exchange.routed().cluster().name();
        if (counted == null) {
            return tenants.countsOf(cluster, token.tenant(), nowNanos);
        }
        if (counted.tenant == null
                || !cluster.equals(counted.tenantCluster)
                || nowNanos - counted.tenantKeptUntilNanos >= 0) {
            counted.tenant = tenants.countsOf(cluster, token.tenant(), nowNanos);
            counted.tenantCluster = cluster;
            counted.tenantKeptUntilNanos = counted.tenant.keptUntilNanos();
        }
        return counted.tenant;
    }

    /// Returns the counts of each token since the previous call, and starts afresh. Another thread can then do
    /// the work of reading them.
    public IdentityHashMap<Token, Counts> take() {
        var taken = counts;
        counts = new IdentityHashMap<>();
        return taken;
    }
}
