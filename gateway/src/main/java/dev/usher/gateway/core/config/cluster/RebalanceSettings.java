package dev.usher.gateway.core.config.cluster;

import dev.usher.foundation.setting.Keys;
import dev.usher.foundation.setting.Section;
import java.time.Duration;

/// How long-lived streams move to a Director that returns or joins.
public record RebalanceSettings(
        boolean automatic, int percentPerSecond, Duration delay, Duration grace, boolean closeTcp) {
    static final Section<RebalanceSettings> KEYS = Section.of(
            RebalanceSettings.class,
            Keys.bool("automatic", true)
                    .doc("Whether streams move by themselves. With `false`, they move only after `usher rebalance`."),
            Keys.integer("percent_per_second", 2, 1, 100)
                    .doc("The share of a service's streams that moves in a second, 1 to 100."),
            Keys.duration("delay", "10s", "1s", "10m")
                    .doc("How long the Director must have been in rotation; up to 64 times as long if it keeps"
                            + " failing."),
            Keys.duration("grace", "30s", "1s", "1d")
                    .doc("Younger gRPC streams and event streams are left to end by themselves."),
            Keys.bool("close_tcp", false)
                    .doc(
                            "Whether TCP connections without framing are closed, so that their senders connect to another"
                                    + " Director: at this pace if they are older than `grace`, and when their Director is drained."));

    public static final RebalanceSettings DEFAULT = KEYS.defaults();

    public RebalanceSettings(boolean automatic, int percentPerSecond, Duration delay, Duration grace) {
        this(automatic, percentPerSecond, delay, grace, false);
    }
}
