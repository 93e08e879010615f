package dev.usher.gateway.core.exchange;

import dev.usher.gateway.core.config.cluster.BalancingPolicy;
import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.core.net.UrlPathNormaliser;

/// The keys by which exchanges are hashed to Directors. Gateways of different versions must agree, so these functions
/// must never change. *Stateless.*
public final class HashKeys {
    private static final long FNV_OFFSET = 0xcbf29ce484222325L;
    private static final long FNV_PRIME = 0x100000001b3L;

    private HashKeys() {}

    /// Returns the hash key of an exchange according to its cluster's `hash_on`, or that of its source address
    /// if it lacks the token or header. Returns 0 if the cluster does not hash whole exchanges, which includes
    /// a cluster that splits OTLP exports.
    public static long of(AuthenticatedExchange exchange, RoutableRequest request) {
        var balancing = exchange.routed().cluster().balancing();
        if (balancing.policyOfExchanges() != BalancingPolicy.CONSISTENT_HASH) {
            return 0;
        }
        var token = exchange.token();
        long key = switch (balancing.hashOn().kind()) {
            case SOURCE, TRACE_ID, RESOURCE -> 0;
            case TOKEN -> token == null ? 0 : token.digest().first();
            case HEADER -> request.hashOfField(balancing.hashOn().header());
        };
        return key == 0 ? of(exchange.routed().source()) : key;
    }

    /// Returns the hash key of a request that names a channel of Splunk's HTTP Event Collector, or 0 for other
    /// requests. A channel must stay at one Director, because only that Director knows its acknowledgements.
    /// The key is the hash of the channel, unless the cluster hashes exchanges by its own `hash_on`.
    public static long ofChannel(AuthenticatedExchange exchange, RoutableRequest request) {
        long channel = channelOf(request);
        long configured = channel == 0 ? 0 : of(exchange, request);
        return configured == 0 ? channel : configured;
    }

    /// Returns the hash of the channel of Splunk's HTTP Event Collector that `request` names, or 0 if it names none.
    public static long channelOf(RoutableRequest request) {
        long inField = request.hashOfField("x-splunk-request-channel");
        if (inField != 0) {
            return inField;
        }
        long inQuery = request.hashOfQueryParameter("channel");
        return inQuery != 0 && request.pathStartsWith("/services/collector") ? inQuery : 0;
    }

    /// Returns the hash of the first non-empty value of the query parameter `name`, or 0 if there is none. The
    /// query begins with its `?` at index `start` of `bytes`, and ends before `end`.
    public static long ofQueryParameter(byte[] bytes, int start, int end, String name) {
        int from = start + 1;
        for (int to = from; to <= end; to++) {
            if (to == end || bytes[to] == '&') {
                int value = from + name.length() + 1;
                if (value < to && bytes[value - 1] == '=' && UrlPathNormaliser.startsWith(bytes, from, to, name)) {
                    return of(bytes, value, to);
                }
                from = to + 1;
            }
        }
        return 0;
    }

    public static long of(IpAddress source) {
        return of(source.high(), source.low());
    }

    /// Returns the hash key of a value of 16 bytes, such as a trace id, that is given as two halves.
    public static long of(long high, long low) {
        return mix(mix(high) ^ low);
    }

    public static long of(byte[] bytes, int start, int end) {
        long hash = FNV_OFFSET;
        for (int i = start; i < end; i++) {
            hash = (hash ^ bytes[i]) * FNV_PRIME;
        }
        return mix(hash);
    }

    /// Returns `value` with its bits scrambled by the finaliser of SplitMix64.
    public static long mix(long value) {
        long bits = (value ^ value >>> 30) * 0xbf58476d1ce4e5b9L;
        bits = (bits ^ bits >>> 27) * 0x94d049bb133111ebL;
        return bits ^ bits >>> 31;
    }
}
