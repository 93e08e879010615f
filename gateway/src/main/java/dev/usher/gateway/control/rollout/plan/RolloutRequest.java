package dev.usher.gateway.control.rollout.plan;

import dev.usher.gateway.core.config.cluster.RolloutOptions;

/// What a rollout should do, and who asked for it. *Immutable.*
///
/// @param user an e-mail address, or [#AUTOMATIC]
public record RolloutRequest(String version, RolloutOptions options, String user) {
    /// The user of a rollout that the cluster's `update` settings started.
    public static final String AUTOMATIC = "usher";
}
