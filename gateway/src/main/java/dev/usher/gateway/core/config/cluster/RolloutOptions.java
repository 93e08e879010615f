package dev.usher.gateway.core.config.cluster;

import dev.usher.foundation.configreader.ConfigSection;
import dev.usher.foundation.configreader.DurationAndSizeFormat;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;

/// The settings of one rollout, fixed at its start. *Immutable.*
///
/// @param drainTimeout how long exchanges in flight may take before their Director is updated
/// @param healthTimeout a Director that is not healthy by then is rolled back
/// @param soak how long an updated Director must be healthy before the next one is updated
/// @param canary the rollout pauses after this many Directors; 0 for no pause
/// @param allowVersionSkip whether the versions may be further apart than adjacent minor versions
public record RolloutOptions(
        Duration drainTimeout, Duration healthTimeout, Duration soak, int canary, boolean allowVersionSkip) {
    public static final RolloutOptions DEFAULTS =
            new RolloutOptions(Duration.ofSeconds(60), Duration.ofMinutes(5), Duration.ofSeconds(30), 0, false);

    /// One less than the Directors of the largest cluster.
    public static final int CANARY_MAX = 14;

    static RolloutOptions read(ConfigSection section, RolloutOptions defaults) {
        return new RolloutOptions(
                section.duration("drain_timeout", defaults.drainTimeout, Duration.ZERO, Duration.ofHours(1)),
                section.duration("health_timeout", defaults.healthTimeout, Duration.ofSeconds(1), Duration.ofHours(1)),
                section.duration("soak", defaults.soak, Duration.ZERO, Duration.ofDays(1)),
                section.integer("canary", defaults.canary, 0, CANARY_MAX),
                section.bool("allow_version_skip", defaults.allowVersionSkip));
    }

    /// Each value by its key in the configuration.
    public Map<String, Object> values() {
        var values = new LinkedHashMap<String, Object>();
        values.put("drain_timeout", DurationAndSizeFormat.format(drainTimeout));
        values.put("health_timeout", DurationAndSizeFormat.format(healthTimeout));
        values.put("soak", DurationAndSizeFormat.format(soak));
        values.put("canary", canary);
        values.put("allow_version_skip", allowVersionSkip);
        return values;
    }
}
