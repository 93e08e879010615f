package dev.usher.gateway.data.relay.exportsplit;

/// Chooses the Director of a trace or a resource. A router must give one answer for a key throughout a split.
@FunctionalInterface
public interface PartRouter {
    /// Returns the index of the Director for a key, or in a split by tenant that of the tenant. It is below
    /// [SplitLimits#PARTS_MAX]. The key of a span is the two big-endian halves of its trace id, or (0, 0) if that
    /// is missing or malformed. The key of a resource is 0 and what its [ResourceVisitor] gives it.
    int directorOf(long keyHigh, long keyLow);
}
