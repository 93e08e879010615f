package dev.usher.gateway.core.config.cluster;

import dev.usher.foundation.setting.Keys;
import dev.usher.foundation.setting.Section;
import dev.usher.foundation.setting.SettingsWriter;
import dev.usher.membership.protocol.DirectorQuorum;
import java.time.Duration;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The settings of one rollout, fixed at its start. *Immutable.*
public record RolloutOptions(
        Duration drainTimeout, Duration healthTimeout, Duration soak, int canary, boolean allowVersionSkip) {
    /// The largest number of Directors after which a rollout can pause, which is one less than the size of the
    /// largest cluster.
    public static final int CANARY_MAX = DirectorQuorum.SIZE_MAX - 1;

    public static final Section<RolloutOptions> KEYS = Section.of(
            RolloutOptions.class,
            Keys.duration("drain_timeout", "60s", "0s", "1h")
                    .defaultNote("`60s`")
                    .doc("How long exchanges in flight may take before their Director is updated."),
            Keys.duration("health_timeout", "5m", "1s", "1h")
                    .doc("A Director that is not healthy at the new version by then is rolled back."),
            Keys.duration("soak", "30s", "0s", "1d")
                    .doc("How long an updated Director must be healthy before the next one is updated; it is"
                            + " always given 2 s, so that all gateways use it again."),
            Keys.integer("canary", 0, 0, CANARY_MAX)
                    .doc("The rollout pauses after this many Directors until it is resumed; 0 for no pause."),
            Keys.bool("allow_version_skip", false)
                    .doc("Allows versions that are further apart than adjacent minor versions."));

    public static final RolloutOptions DEFAULTS = KEYS.defaults();

    /// Each value by its key in the configuration.
    public Map<String, @Nullable Object> values() {
        return SettingsWriter.IN_FORCE.write(KEYS, this);
    }
}
