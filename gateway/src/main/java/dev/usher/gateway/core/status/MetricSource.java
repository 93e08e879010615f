package dev.usher.gateway.core.status;

/// A part whose series come and go with the configuration, or must be read together so that they add up.
public interface MetricSource {

    /// Called once for each scrape, on a worker thread. It reads memory, and never waits for the store.
    void writeMetrics(MetricWriter out);
}
