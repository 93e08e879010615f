package dev.usher.gateway.core.config.cluster;

import dev.usher.foundation.configreader.ConfigSection;

/// Retry budget of a cluster: how many requests may be tried again on another Director.
///
/// @param budgetPercent retries for every hundred requests
/// @param minimumPerSecond retries allowed each second however few requests there are
public record RetrySettings(int budgetPercent, int minimumPerSecond) {

    /// One retry for five requests, and at least ten each second.
    public static final RetrySettings DEFAULT = new RetrySettings(20, 10);

    static RetrySettings read(ConfigSection section) {
        var budgetPercent = section.integer("budget_percent", DEFAULT.budgetPercent, 0, 100);
        var minimumPerSecond = section.integer("minimum_per_second", DEFAULT.minimumPerSecond, 0, 10_000);
        section.rejectUnknownKeys();
        return new RetrySettings(budgetPercent, minimumPerSecond);
    }
}
