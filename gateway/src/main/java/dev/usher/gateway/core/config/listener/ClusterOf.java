package dev.usher.gateway.core.config.listener;

/// What of a sender chooses the cluster of a target that names none.
public enum ClusterOf {
    TOKEN,
    DEVICE
}
