package dev.usher.gateway.core.config.listener;

import dev.usher.foundation.configreader.ConfigSection;
import dev.usher.foundation.configreader.DurationAndSizeFormat;

/// Limits of a listener.
///
/// @param headerBytes size of a request's first line and headers together
/// @param bodyBytes size of a request's body; [Long#MAX_VALUE] for no limit
/// @param bodyBytesPerSecondMin so many bytes of a body give its client another second; see [ListenerTimeouts#body]
public record ListenerLimits(
        int connections,
        int connectionsPerSource,
        int headerBytes,
        long bodyBytes,
        int bodyBytesPerSecondMin,
        RateLimitSettings rates) {
    private static final int BODY_RATE_DEFAULT = 256;

    private static final String UNLIMITED = "unlimited";

    private static final int CONNECTIONS_MAX = 1_000_000;

    /// Enough for a token with the other lines of a `CONNECT` request.
    private static final int TCP_HEADER_BYTES = 8 << 10;

    /// Without rate limits.
    public ListenerLimits(int connections, int connectionsPerSource, int headerBytes, long bodyBytes) {
        this(connections, connectionsPerSource, headerBytes, bodyBytes, BODY_RATE_DEFAULT, RateLimitSettings.NONE);
    }

    static ListenerLimits readForTcp(ConfigSection section) {
        var limits = new ListenerLimits(
                connections(section),
                connectionsPerSource(section),
                TCP_HEADER_BYTES,
                Long.MAX_VALUE,
                BODY_RATE_DEFAULT,
                RateLimitSettings.read(section, false));
        section.rejectUnknownKeys();
        return limits;
    }

    static ListenerLimits readForHttp(ConfigSection section) {
        var connections = connections(section);
        var perSource = connectionsPerSource(section);
        var headerBytes = section.size("header_size", 32 << 10, 1 << 10, 1 << 20);
        var bodyBytes = section.value(
                "body_size", "a size such as 64MiB, or unlimited", ListenerLimits::parseBodySize, Long.MAX_VALUE);
        var bodyRate = section.size("min_body_rate", BODY_RATE_DEFAULT, 1, 1 << 30);
        var rates = RateLimitSettings.read(section, true);
        section.rejectUnknownKeys();
        return new ListenerLimits(
                connections, perSource, Math.toIntExact(headerBytes), bodyBytes, Math.toIntExact(bodyRate), rates);
    }

    private static int connections(ConfigSection section) {
        return section.integer("connections", 10_000, 1, CONNECTIONS_MAX);
    }

    private static int connectionsPerSource(ConfigSection section) {
        return section.integer("connections_per_source", 1_000, 1, CONNECTIONS_MAX);
    }

    private static long parseBodySize(String text) {
        return text.equalsIgnoreCase(UNLIMITED) ? Long.MAX_VALUE : DurationAndSizeFormat.parseSize(text);
    }
}
