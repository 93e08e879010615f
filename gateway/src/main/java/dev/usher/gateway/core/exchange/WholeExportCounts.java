package dev.usher.gateway.core.exchange;

/// What a Director has rejected of one OTLP export that the gateway has passed on whole, without reading it.
///
/// @param rejectedRecords the spans, log records or data points that the Director's partial success rejects
public record WholeExportCounts(long rejectedRecords) implements ExportCounts {

    @Override
    public boolean hasRejections() {
        return rejectedRecords > 0;
    }

    @Override
    public boolean mayHaveDuplicates() {
        return false;
    }

    @Override
    public boolean takenUnsplit() {
        return false;
    }
}
