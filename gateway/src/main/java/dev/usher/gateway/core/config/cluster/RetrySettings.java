package dev.usher.gateway.core.config.cluster;

import dev.usher.foundation.setting.Keys;
import dev.usher.foundation.setting.Section;

/// Retry budget of a cluster: how many requests may be tried again on another Director.
public record RetrySettings(int budgetPercent, int minimumPerSecond) {

    static final Section<RetrySettings> KEYS = Section.of(
            RetrySettings.class,
            Keys.integer("budget_percent", 20, 0, 100).doc("How many retries are allowed for every hundred requests."),
            Keys.integer("minimum_per_second", 10, 0, 10_000)
                    .doc("How many retries are allowed in each second, however few requests there are."));

    public static final RetrySettings DEFAULT = KEYS.defaults();

    public boolean allowsAny() {
        return budgetPercent > 0 || minimumPerSecond > 0;
    }
}
