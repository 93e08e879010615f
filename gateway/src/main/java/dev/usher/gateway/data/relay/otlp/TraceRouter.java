package dev.usher.gateway.data.relay.otlp;

/// Chooses the Director of a trace. A router must give one answer for an id throughout all steps of a split.
@FunctionalInterface
public interface TraceRouter {
    /// One more than the highest answer.
    int DIRECTORS_MAX = 64;

    /// A Director from 0 to 63 for the two big-endian halves of a trace id. A missing or malformed id is (0, 0).
    int directorOf(long idHigh, long idLow);
}
