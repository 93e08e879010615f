package dev.usher.gateway.data.policy;

import dev.usher.gateway.core.config.listener.DeviceRates;
import dev.usher.gateway.core.config.listener.RateLimitSettings;
import dev.usher.gateway.core.net.IpAddress;
import org.jspecify.annotations.Nullable;

/// The rate limits of one listener. A method that refuses returns which limit is reached, as a text for the access log;
/// otherwise null.
///
/// What one limit refuses is not counted against another: a source above its own limit takes nothing from the
/// listener's, nor from its token's. *Thread-safe.*
public final class ListenerRateLimiters {
    /// The only key of a limit for the whole listener.
    private static final Object ALL = new Object();

    private final RateLimiterTable connections;
    private final RateLimiterTable handshakes;
    private final RateLimiterTable connectionsBySource;
    private final RateLimiterTable requestsBySource;
    private final RateLimiterTable requestsByToken;
    private final RateLimiterTable messagesBySource;
    private final RateLimiterTable bytesBySource;

    public ListenerRateLimiters(RateLimitSettings settings) {
        this.connections = new RateLimiterTable(RateLimitSettings.CONNECTIONS, settings.connections());
        this.handshakes = new RateLimiterTable(RateLimitSettings.HANDSHAKES, settings.handshakes());
        this.connectionsBySource =
                new RateLimiterTable(RateLimitSettings.CONNECTIONS_PER_SOURCE, settings.connectionsPerSource());
        this.requestsBySource =
                new RateLimiterTable(RateLimitSettings.REQUESTS_PER_SOURCE, settings.requestsPerSource());
        this.requestsByToken = new RateLimiterTable(RateLimitSettings.REQUESTS_PER_TOKEN, settings.requestsPerToken());
        this.messagesBySource =
                new RateLimiterTable(DeviceRates.MESSAGES, settings.devices().messages());
        this.bytesBySource =
                new RateLimiterTable(DeviceRates.BYTES, settings.devices().bytes());
    }

    /// @param source null for a trusted proxy, which has no limit of its own
    public @Nullable String countConnection(@Nullable IpAddress source, long nowNanos) {
        return countBoth(connectionsBySource, source, connections, ALL, nowNanos);
    }

    /// For the address in the PROXY header of a connection that [#countConnection] has counted.
    public @Nullable String countForwardedConnection(IpAddress source, long nowNanos) {
        return connectionsBySource.count(source, nowNanos);
    }

    /// Takes back [#countConnection] for a trusted proxy, whose forwarded source was then refused.
    public void uncountConnection() {
        connections.uncount(ALL);
    }

    public @Nullable String countHandshake(long nowNanos) {
        return handshakes.count(ALL, nowNanos);
    }

    /// @param token identifies the token, or the certificate that takes its place; null for none
    public @Nullable String countRequest(IpAddress source, @Nullable Object token, long nowNanos) {
        return countBoth(requestsBySource, source, requestsByToken, token, nowNanos);
    }

    /// A datagram passes while any bytes are left, so that small ones do not keep large ones out.
    public @Nullable String countDatagram(IpAddress source, int bytes, long nowNanos) {
        var refusal = bytesBySource.peek(source, nowNanos);
        if (refusal == null) {
            refusal = messagesBySource.count(source, nowNanos);
        }
        if (refusal == null) {
            bytesBySource.charge(source, bytes, nowNanos);
        }
        return refusal;
    }

    /// Counts what a connection has read already, and returns for how many nanoseconds it must now pause.
    public long chargeRead(IpAddress source, int messages, int bytes, long nowNanos) {
        return Math.max(
                messagesBySource.charge(source, messages, nowNanos), bytesBySource.charge(source, bytes, nowNanos));
    }

    private static @Nullable String countBoth(
            RateLimiterTable own, @Nullable IpAddress source, RateLimiterTable shared, @Nullable Object key, long now) {
        var refusal = own.count(source, now);
        if (refusal == null) {
            refusal = shared.count(key, now);
            if (refusal != null) {
                own.uncount(source);
            }
        }
        return refusal;
    }

    /// What [#countConnection] would say, without counting anything.
    public @Nullable String peekConnection(@Nullable IpAddress source, long nowNanos) {
        var refusal = connectionsBySource.peek(source, nowNanos);
        return refusal == null ? connections.peek(ALL, nowNanos) : refusal;
    }

    /// What [#countHandshake] would say.
    public @Nullable String peekHandshake(long nowNanos) {
        return handshakes.peek(ALL, nowNanos);
    }

    /// What [#countRequest] would say.
    public @Nullable String peekRequest(IpAddress source, @Nullable Object token, long nowNanos) {
        var refusal = requestsBySource.peek(source, nowNanos);
        return refusal == null ? requestsByToken.peek(token, nowNanos) : refusal;
    }

    /// Forgets the sources and tokens that have their whole allowance. Visits them all, so it is not for an event loop.
    public void removeUnused(long nowNanos) {
        connectionsBySource.removeUnused(nowNanos);
        requestsBySource.removeUnused(nowNanos);
        requestsByToken.removeUnused(nowNanos);
        messagesBySource.removeUnused(nowNanos);
        bytesBySource.removeUnused(nowNanos);
    }
}
