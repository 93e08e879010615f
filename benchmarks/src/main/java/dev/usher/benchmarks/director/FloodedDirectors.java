package dev.usher.benchmarks.director;

import java.util.List;

/// The two Directors behind one proxy of the scenario `floods`.
public interface FloodedDirectors extends AutoCloseable {
    /// The number of requests of the mean size that both Directors together process in a second.
    int REQUESTS_PER_SECOND = 100;

    List<Integer> ports();

    TenantLog log();

    /// Whether [#log] also counts the requests that the Directors refused.
    boolean logsRefusals();

    @Override
    default void close() {}
}
