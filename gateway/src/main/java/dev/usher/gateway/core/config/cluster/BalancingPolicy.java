package dev.usher.gateway.core.config.cluster;

/// How the balancer picks one of the eligible Directors.
public enum BalancingPolicy {
    /// Of two picked at random the one with fewer requests in flight for its weight.
    LEAST_REQUESTS,
    /// Each in turn; all weights but 0 count the same.
    ROUND_ROBIN,
    /// In turn, each as often as its weight says.
    WEIGHTED,
    /// The same one for the same source address, token or header.
    CONSISTENT_HASH
}
