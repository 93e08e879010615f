package dev.usher.gateway.core.exchange;

/// What has become of one OTLP export that was to be split, or of which a Director has rejected records.
public sealed interface ExportCounts permits SpanCounts, ResourceCounts, WholeExportCounts {

    /// Whether the export's final answer counts any of its records as refused for good by Directors.
    boolean hasRejections();

    /// Whether a part of the export was sent again, or will be by its sender, although a Director may already
    /// have that part.
    boolean mayHaveDuplicates();

    /// Whether a Director has taken the export whole, as the gateway could not read it.
    boolean takenUnsplit();
}
