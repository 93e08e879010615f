package dev.usher.gateway.control.rollout;

import dev.usher.foundation.configreader.ConfigSection;
import dev.usher.gateway.core.config.cluster.RollingUpdateSettings;
import dev.usher.gateway.core.config.cluster.RolloutOptions;
import org.jspecify.annotations.Nullable;

/// Parsed body of a request to start a rollout. *Immutable.*
public record RolloutStartRequestBody(String version, RolloutOptions options) {

    /// @param update the cluster's settings, which give what the body leaves out; null for none
    public static RolloutStartRequestBody read(ConfigSection section, @Nullable RollingUpdateSettings update) {
        var version = update == null || section.hasValue("version")
                ? RollingUpdateSettings.readVersion(section)
                : section.asRequired(update.version());
        var options = RolloutOptions.read(section, update == null ? RolloutOptions.DEFAULTS : update.options());
        section.rejectUnknownKeys();
        return new RolloutStartRequestBody(version.get(), options);
    }
}
