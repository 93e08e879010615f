package dev.usher.gateway.core.explain;

import java.util.List;
import java.util.concurrent.CompletableFuture;

/// Explains what the data plane of this gateway does. *Thread-safe;* asking changes no balancer and no limit.
public interface ExchangeExplainer {
    /// What would happen now. Fails with an [IllegalArgumentException] that says what is wrong with the question.
    CompletableFuture<Explanation> explain(HypotheticalExchange exchange);

    /// What has happened, or is happening: the newest `limit` exchanges that match, the newest first.
    CompletableFuture<List<Explanation>> find(ExplainQuery filter, int limit);
}
