package dev.usher.gateway.core.config.listener;

import static dev.usher.foundation.setting.Keys.flat;
import static dev.usher.gateway.core.config.listener.RateKey.rate;

import dev.usher.foundation.setting.Section;

/// The rate limits of one listener at one gateway: how many connections, handshakes, requests and messages are
/// allowed per second. A second's worth may be used at once.
public record RateLimitSettings(
        int connections,
        int connectionsPerSource,
        int handshakes,
        int requestsPerSource,
        int requestsPerToken,
        DeviceRates devices) {

    public static final int UNLIMITED = 0;
    public static final RateLimitSettings NONE = of(DeviceRates.NONE);

    public static final String CONNECTIONS = "connections_per_second";
    public static final String CONNECTIONS_PER_SOURCE = "connections_per_second_per_source";
    public static final String HANDSHAKES = "handshakes_per_second";
    public static final String REQUESTS_PER_SOURCE = "requests_per_second_per_source";
    public static final String REQUESTS_PER_TOKEN = "requests_per_second_per_token";

    private static final Section<RateLimitSettings> COMMON = Section.of(
            RateLimitSettings.class,
            rate(CONNECTIONS, "connections")
                    .doc("How many new connections are accepted in a second; further ones are closed. Of this and"
                            + " the other rates, a second's worth may be used at once."),
            rate(CONNECTIONS_PER_SOURCE, "connectionsPerSource")
                    .doc("How many new connections one address may open in a second. Trusted proxies are exempt."),
            rate(HANDSHAKES, "handshakes")
                    .doc("How many TLS handshakes may begin in a second; further connections are closed before"
                            + " theirs begins. It needs `tls`."));

    static final Section<RateLimitSettings> HTTP = COMMON.with(
                    rate(REQUESTS_PER_SOURCE, "requestsPerSource")
                            .doc(
                                    "How many authorised requests one address may send in a second. Further ones get 503 and"
                                            + " `Retry-After`."),
                    rate(REQUESTS_PER_TOKEN, "requestsPerToken")
                            .doc("How many requests may come in a second with one token or, without a token, with one"
                                    + " subject of a client certificate."))
            .fixed("devices", DeviceRates.NONE);

    static final Section<RateLimitSettings> TCP = COMMON.with(flat("devices", DeviceRates.TCP))
            .fixed("requestsPerSource", UNLIMITED)
            .fixed("requestsPerToken", UNLIMITED);

    static RateLimitSettings of(DeviceRates devices) {
        return new RateLimitSettings(UNLIMITED, UNLIMITED, UNLIMITED, UNLIMITED, UNLIMITED, devices);
    }
}
