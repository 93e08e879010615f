package dev.usher.gateway.core.status;

import java.util.List;

/// Takes the series of every [MetricSource] during one scrape. *Confined to one thread.*
public interface MetricWriter extends GaugeWriter {

    /// @param name without `_total`
    Series counter(String name, String help);

    /// @param labels names and values in turn
    void histogram(String name, String help, Buckets buckets, String... labels);

    /// @param upperBounds the last is infinite
    /// @param counts of each bucket alone, not cumulative
    record Buckets(List<Double> upperBounds, List<Long> counts, double sum) {}
}
