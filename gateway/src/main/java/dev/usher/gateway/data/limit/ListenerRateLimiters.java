package dev.usher.gateway.data.limit;

import dev.usher.gateway.core.config.listener.RateLimitSettings;
import dev.usher.gateway.core.net.IpAddress;
import org.jspecify.annotations.Nullable;

/// The rate limits of one listener. A method that refuses returns which limit is reached, as a text for the access log;
/// otherwise null.
///
/// What one limit refuses is not counted against another: a source above its own limit takes nothing from the
/// listener's, nor from its token's. *Thread-safe.*
public final class ListenerRateLimiters {
    private final RateLimitSettings settings;
    private final @Nullable RateLimiter connections;
    private final @Nullable RateLimiter handshakes;
    private final RateLimiterTable connectionsBySource;
    private final RateLimiterTable requestsBySource;
    private final RateLimiterTable requestsByToken;

    public ListenerRateLimiters(RateLimitSettings settings, long nowNanos) {
        this.settings = settings;
        this.connections = limiter(settings.connections(), nowNanos);
        this.handshakes = limiter(settings.handshakes(), nowNanos);
        this.connectionsBySource = new RateLimiterTable(settings.connectionsPerSource());
        this.requestsBySource = new RateLimiterTable(settings.requestsPerSource());
        this.requestsByToken = new RateLimiterTable(settings.requestsPerToken());
    }

    private static @Nullable RateLimiter limiter(int perSecond, long nowNanos) {
        return perSecond == RateLimitSettings.UNLIMITED ? null : new RateLimiter(perSecond, nowNanos);
    }

    /// @param source null for a trusted proxy, which has no limit of its own
    public @Nullable String countConnection(@Nullable IpAddress source, long nowNanos) {
        var own = connectionsBySource.of(source, nowNanos);
        if (own != null && !own.tryAcquire(nowNanos)) {
            return reached(RateLimitSettings.CONNECTIONS_PER_SOURCE, settings.connectionsPerSource());
        }
        return tryAcquire(connections, own, nowNanos)
                ? null
                : reached(RateLimitSettings.CONNECTIONS, settings.connections());
    }

    /// For the address in the PROXY header of a connection that [#countConnection] has counted.
    public @Nullable String countForwardedConnection(IpAddress source, long nowNanos) {
        return tryAcquire(connectionsBySource.of(source, nowNanos), null, nowNanos)
                ? null
                : reached(RateLimitSettings.CONNECTIONS_PER_SOURCE, settings.connectionsPerSource());
    }

    /// Takes back [#countConnection] for a trusted proxy, whose forwarded source was then refused.
    public void uncountConnection() {
        if (connections != null) {
            connections.release();
        }
    }

    public @Nullable String countHandshake(long nowNanos) {
        return tryAcquire(handshakes, null, nowNanos)
                ? null
                : reached(RateLimitSettings.HANDSHAKES, settings.handshakes());
    }

    /// @param token identifies the token, or the certificate that takes its place; null for none
    public @Nullable String countRequest(IpAddress source, @Nullable Object token, long nowNanos) {
        var own = requestsBySource.of(source, nowNanos);
        if (own != null && !own.tryAcquire(nowNanos)) {
            return reached(RateLimitSettings.REQUESTS_PER_SOURCE, settings.requestsPerSource());
        }
        return tryAcquire(requestsByToken.of(token, nowNanos), own, nowNanos)
                ? null
                : reached(RateLimitSettings.REQUESTS_PER_TOKEN, settings.requestsPerToken());
    }

    /// @param earlier is released if `limiter` refuses
    private static boolean tryAcquire(@Nullable RateLimiter limiter, @Nullable RateLimiter earlier, long nowNanos) {
        boolean acquired = limiter == null || limiter.tryAcquire(nowNanos);
        if (!acquired && earlier != null) {
            earlier.release();
        }
        return acquired;
    }

    /// What [#countConnection] would say, without counting anything.
    public @Nullable String peekConnection(@Nullable IpAddress source, long nowNanos) {
        if (connectionsBySource.isExhausted(source, nowNanos)) {
            return reached(RateLimitSettings.CONNECTIONS_PER_SOURCE, settings.connectionsPerSource());
        }
        return connections != null && connections.isExhausted(nowNanos)
                ? reached(RateLimitSettings.CONNECTIONS, settings.connections())
                : null;
    }

    /// What [#countHandshake] would say.
    public @Nullable String peekHandshake(long nowNanos) {
        return handshakes != null && handshakes.isExhausted(nowNanos)
                ? reached(RateLimitSettings.HANDSHAKES, settings.handshakes())
                : null;
    }

    /// What [#countRequest] would say.
    public @Nullable String peekRequest(IpAddress source, @Nullable Object token, long nowNanos) {
        if (requestsBySource.isExhausted(source, nowNanos)) {
            return reached(RateLimitSettings.REQUESTS_PER_SOURCE, settings.requestsPerSource());
        }
        return requestsByToken.isExhausted(token, nowNanos)
                ? reached(RateLimitSettings.REQUESTS_PER_TOKEN, settings.requestsPerToken())
                : null;
    }

    /// Forgets the sources and tokens that have their whole allowance. Visits them all, so it is not for an event loop.
    public void removeUnused(long nowNanos) {
        connectionsBySource.removeUnused(nowNanos);
        requestsBySource.removeUnused(nowNanos);
        requestsByToken.removeUnused(nowNanos);
    }

    private static String reached(String key, int perSecond) {
        return "limits." + key + " is " + perSecond;
    }
}
