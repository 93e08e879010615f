package dev.usher.gateway.core.config.cluster;

import dev.usher.foundation.configreader.ConfigSection;
import dev.usher.foundation.configreader.DurationAndSizeFormat;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;

/// How long-lived streams move to a Director that returns or joins.
///
/// @param automatic whether they move without an operator's request
/// @param percentPerSecond the share of a service's streams that moves in a second
/// @param delay how long the Director must have been in rotation
/// @param grace how long after its start a stream other than a WebSocket is left to end by itself
public record RebalanceSettings(boolean automatic, int percentPerSecond, Duration delay, Duration grace) {
    public static final RebalanceSettings DEFAULT =
            new RebalanceSettings(true, 2, Duration.ofSeconds(10), Duration.ofSeconds(30));

    static RebalanceSettings read(ConfigSection section) {
        var settings = new RebalanceSettings(
                section.bool("automatic", DEFAULT.automatic),
                section.integer("percent_per_second", DEFAULT.percentPerSecond, 1, 100),
                section.duration("delay", DEFAULT.delay, Duration.ofSeconds(1), Duration.ofMinutes(10)),
                section.duration("grace", DEFAULT.grace, Duration.ofSeconds(1), Duration.ofHours(24)));
        section.rejectUnknownKeys();
        return settings;
    }

    Map<String, Object> values() {
        var values = new LinkedHashMap<String, Object>();
        values.put("automatic", automatic);
        values.put("percent_per_second", percentPerSecond);
        values.put("delay", DurationAndSizeFormat.format(delay));
        values.put("grace", DurationAndSizeFormat.format(grace));
        return values;
    }
}
