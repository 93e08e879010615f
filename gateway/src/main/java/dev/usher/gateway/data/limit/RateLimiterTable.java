package dev.usher.gateway.data.limit;

import dev.usher.gateway.core.config.listener.RateLimitSettings;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/// A [RateLimiter] for each key, such as a source address, that was used within the last second or two.
///
/// While the table is full, further keys are not limited. Whoever fills it has so many addresses that a limit for each
/// would not stop them, and refusing would let them lock out everybody else. *Thread-safe.*
final class RateLimiterTable {
    static final int KEYS_MAX = 100_000;

    private final int perSecond;
    private final ConcurrentHashMap<Object, RateLimiter> limiters = new ConcurrentHashMap<>();

    /// @param perSecond may be [RateLimitSettings#UNLIMITED]
    RateLimiterTable(int perSecond) {
        this.perSecond = perSecond;
    }

    /// The limiter of `key`; null if it has none.
    @Nullable
    RateLimiter of(@Nullable Object key, long nowNanos) {
        if (perSecond == RateLimitSettings.UNLIMITED || key == null) {
            return null;
        }
        var limiter = limiters.get(key);
        return limiter != null || limiters.size() >= KEYS_MAX
                ? limiter
                : limiters.computeIfAbsent(key, _ -> new RateLimiter(perSecond, nowNanos));
    }

    boolean isExhausted(@Nullable Object key, long nowNanos) {
        var limiter = key == null ? null : limiters.get(key);
        return limiter != null && limiter.isExhausted(nowNanos);
    }

    void removeUnused(long nowNanos) {
        limiters.values().removeIf(limiter -> limiter.isUnused(nowNanos));
    }
}
