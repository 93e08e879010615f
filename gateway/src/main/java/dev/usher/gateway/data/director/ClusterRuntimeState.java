package dev.usher.gateway.data.director;

import java.util.concurrent.atomic.AtomicInteger;

/// What all event loops share of one cluster, across snapshots. *Thread-safe.*
final class ClusterRuntimeState {
    final RetryBudget retries = new RetryBudget();
    final AtomicInteger roundRobinPosition = new AtomicInteger();

    /// Where the next [WeightedTurns] begins.
    final AtomicInteger firstTurn = new AtomicInteger();
}
