package dev.usher.gateway.core.status;

/// Takes the gauges during one scrape of the metrics. *Confined to one thread.*
public interface GaugeWriter {
    /// Has one series for each certificate, with the label `certificate`. Both planes add to it.
    String CERTIFICATES = "usher_tls_certificate_not_after_seconds";

    String CERTIFICATES_HELP = "When a certificate expires, in seconds since the epoch.";

    /// Has the same series as [#CERTIFICATES].
    String CERTIFICATE_STARTS = "usher_tls_certificate_not_before_seconds";

    String CERTIFICATE_STARTS_HELP = "From when a certificate is valid, in seconds since the epoch.";

    /// The gauge of that name; the first call adds it to the scrape.
    Series gauge(String name, String help);

    /// The series of one metric. Counts stay below 2^53, so that a double holds them exactly.
    interface Series {
        /// @param labels names and values in turn; no two calls may have the same
        void add(Number value, String... labels);
    }
}
