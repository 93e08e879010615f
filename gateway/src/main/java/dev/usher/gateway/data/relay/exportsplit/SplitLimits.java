package dev.usher.gateway.data.relay.exportsplit;

/// The limits of one split.
///
/// @param exportBytesMax the largest message after decompression
/// @param partBytesMax the largest message of a part before compression; only a single span or resource may be larger
/// @param gzipParts whether the parts are compressed
public record SplitLimits(int exportBytesMax, int partBytesMax, boolean gzipParts, Rewrite rewrite) {

    /// When a split by resource writes parts, in place of leaving the body whole. A split by trace always does.
    public enum Rewrite {
        /// The resources belong to several Directors or tenants.
        IF_DIVIDED,
        /// The resources belong to several Directors, or are several and exceed `partBytesMax`.
        IF_DIVIDED_OR_LARGE,
        ALWAYS,
        /// Always, and a part has at most half of the message and is compressed harder. It is for a body that a
        /// Director has found too large.
        IN_HALVES
    }

    /// The most spans, scopes, resources and runs of other fields between them that an export may have together.
    public static final int ENTRIES_MAX = 1_000_000;

    /// The deepest nesting of JSON's objects and arrays, and of protobuf's groups and attribute values.
    public static final int DEPTH_MAX = 256;

    public static final int PARTS_MAX = 1024;

    /// The most tenants that the resources of one export may name.
    public static final int TENANTS_MAX = 1000;

    /// The factor by which all parts together may exceed `exportBytesMax`. Parts can outgrow their export
    /// because each repeats resources and scopes.
    public static final int GROWTH_MAX = 4;

    public static final int BYTES_MAX = 1 << 30;

    public static final SplitLimits DEFAULT = new SplitLimits(20 << 20, 4 << 20, false);

    /// The highest limits, for a body that has passed its real ones before.
    public static final SplitLimits WIDEST = new SplitLimits(BYTES_MAX, BYTES_MAX, false);

    public SplitLimits {
        requireSize("exportBytesMax", exportBytesMax);
        requireSize("partBytesMax", partBytesMax);
    }

    public SplitLimits(int exportBytesMax, int partBytesMax, boolean gzipParts) {
        this(exportBytesMax, partBytesMax, gzipParts, Rewrite.IF_DIVIDED_OR_LARGE);
    }

    /// Returns the limits by which the parts of a message of `messageBytes` are planned.
    SplitLimits forMessage(int messageBytes) {
        return rewrite == Rewrite.IN_HALVES
                ? new SplitLimits(exportBytesMax, Math.clamp(messageBytes / 2, 1, partBytesMax), gzipParts, rewrite)
                : this;
    }

    /// Returns the least memory in bytes that a message needs while its parts are written: twice its size, or
    /// only its size with `gzipParts`, since compressed parts may be very small.
    public static long memoryFor(long messageBytes, boolean gzipParts) {
        return gzipParts ? messageBytes : 2 * messageBytes;
    }

    private static void requireSize(String name, int bytes) {
        if (bytes < 1 || bytes > BYTES_MAX) {
            throw new IllegalArgumentException(name + ": " + bytes + " (expected: 1.." + BYTES_MAX + ")");
        }
    }
}
