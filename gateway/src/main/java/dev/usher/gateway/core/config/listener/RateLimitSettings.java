package dev.usher.gateway.core.config.listener;

import dev.usher.foundation.configreader.ConfigSection;
import dev.usher.foundation.configreader.TypedText;

/// How often clients may do something at one listener of one gateway, each per second. A second's worth may be used
/// at once.
///
/// @param handshakes TLS handshakes that the gateway answers
public record RateLimitSettings(
        int connections, int connectionsPerSource, int handshakes, int requestsPerSource, int requestsPerToken) {

    public static final int UNLIMITED = 0;
    public static final RateLimitSettings NONE =
            new RateLimitSettings(UNLIMITED, UNLIMITED, UNLIMITED, UNLIMITED, UNLIMITED);

    public static final String CONNECTIONS = "connections_per_second";
    public static final String CONNECTIONS_PER_SOURCE = "connections_per_second_per_source";
    public static final String HANDSHAKES = "handshakes_per_second";
    public static final String REQUESTS_PER_SOURCE = "requests_per_second_per_source";
    public static final String REQUESTS_PER_TOKEN = "requests_per_second_per_token";

    private static final int RATE_MAX = 10_000_000;

    /// Leaves the other keys of the section to the caller.
    static RateLimitSettings read(ConfigSection limits, boolean hasRequests) {
        return new RateLimitSettings(
                rate(limits, CONNECTIONS),
                rate(limits, CONNECTIONS_PER_SOURCE),
                rate(limits, HANDSHAKES),
                hasRequests ? rate(limits, REQUESTS_PER_SOURCE) : UNLIMITED,
                hasRequests ? rate(limits, REQUESTS_PER_TOKEN) : UNLIMITED);
    }

    private static int rate(ConfigSection limits, String key) {
        return limits.value(key, "1.." + RATE_MAX + ", or unlimited", RateLimitSettings::parseRate, UNLIMITED);
    }

    private static int parseRate(String text) {
        if (text.equalsIgnoreCase("unlimited")) {
            return UNLIMITED;
        }
        int rate = TypedText.parseInteger(text);
        if (rate < 1 || rate > RATE_MAX) {
            throw new IllegalArgumentException("out of range");
        }
        return rate;
    }
}
