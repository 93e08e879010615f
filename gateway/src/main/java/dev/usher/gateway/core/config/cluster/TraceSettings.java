package dev.usher.gateway.core.config.cluster;

import dev.usher.foundation.setting.Keys;
import dev.usher.foundation.setting.Section;
import org.jspecify.annotations.Nullable;

/// How the OTLP exports for one service are split by trace, by resource or by tenant.
///
/// @param exportBytesMax the size of the largest export that a sender may send, before and after decompression
/// @param partBytesMax the size of the largest part that is sent to a Director
/// @param gzip whether the parts are compressed; null if they are whenever their export was
public record TraceSettings(
        int exportBytesMax, int partBytesMax, @Nullable Boolean gzip) {
    static final Section<TraceSettings> KEYS = Section.of(
            TraceSettings.class,
            Keys.intSize("export_size", "20MiB", "64KiB", "256MiB")
                    .in("exportBytesMax")
                    .doc("The largest export of a sender, before and after decompression. A larger one gets 413."),
            Keys.intSize("part_size", "4MiB", "64KiB", "256MiB")
                    .in("partBytesMax")
                    .doc("The largest message that the Directors take. A Director with more data gets several parts."),
            Keys.bool("gzip")
                    .removable()
                    .defaultNote("whether the sender has compressed the export")
                    .doc("Whether parts are compressed, which costs far more CPU time than splitting."));

    public static final TraceSettings DEFAULT = KEYS.defaults();

    /// Whether the parts of an export are compressed.
    ///
    /// @param compressed whether the sender has compressed the export, in any way
    public boolean gzipsParts(boolean compressed) {
        return gzip == null ? compressed : gzip;
    }
}
