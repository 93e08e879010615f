package dev.usher.gateway.core.config.listener;

import static dev.usher.foundation.setting.Keys.value;
import static dev.usher.gateway.core.config.listener.RateLimitSettings.UNLIMITED;

import dev.usher.foundation.configreader.TypedText;
import dev.usher.foundation.setting.Key;

/// Declares a setting that is a number for each second, or `unlimited`.
final class RateKey {
    private static final int RATE_MAX = 10_000_000;

    private RateKey() {}

    static Key<Integer> rate(String name, String component) {
        var expected = "1.." + RATE_MAX + ", or unlimited";
        return value(name, expected, RateKey::parseRate, rate -> rate == UNLIMITED ? "unlimited" : rate)
                .orElse(UNLIMITED)
                .in(component);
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
