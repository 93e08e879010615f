package dev.usher.gateway.data.observability;

import dev.usher.gateway.core.status.SpoolStatus;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/// One metric that each spool has.
///
/// @param name without `_total`
record SpoolMetric(String name, boolean isCounter, String help, ToLongFunction<SpoolStatus> value) {

    static List<SpoolMetric> all(long nowEpochMillis) {
        return List.of(
                gauge(
                        "usher_spool_messages",
                        "Messages on disk that no Director has confirmed.",
                        SpoolStatus::messages),
                gauge(
                        "usher_spool_aside_messages",
                        "The part of a spool's messages that stays refused, and is set aside.",
                        SpoolStatus::aside),
                gauge(
                        "usher_spool_aside_bytes",
                        "The part of a spool's disk space that is taken by messages set aside.",
                        SpoolStatus::asideBytes),
                gauge("usher_spool_used_bytes", "Disk space that a spool takes.", SpoolStatus::bytes),
                gauge(
                        "usher_spool_limit_bytes",
                        "Disk space that a spool may take; 0 for an orphaned one.",
                        SpoolStatus::sizeBytes),
                gauge(
                        "usher_spool_oldest_message_age_seconds",
                        "Time since the oldest message of a spool arrived, apart from those aside; 0 if it has none.",
                        spool -> ageSeconds(spool.oldestArrival(), nowEpochMillis)),
                gauge(
                        "usher_spool_faulty",
                        "1 while a spool's files cannot be written or read, else 0.",
                        spool -> spool.fault() == null ? 0 : 1),
                gauge(
                        "usher_spool_orphaned",
                        "1 for a spool that no listener replays, else 0.",
                        spool -> spool.orphaned() ? 1 : 0),
                counter("usher_spool_written", "Messages written to a spool.", SpoolStatus::written),
                counter(
                        "usher_spool_replayed",
                        "Messages that left a spool for a Director, or were deleted from it.",
                        SpoolStatus::replayed),
                counter("usher_spool_damaged", "Messages lost in damaged files of a spool.", SpoolStatus::damaged),
                counter(
                        "usher_spool_dropped",
                        "Messages given up because a spool was full or faulty, or discarded from it.",
                        SpoolStatus::dropped));
    }

    private static long ageSeconds(@Nullable Instant arrival, long nowEpochMillis) {
        return arrival == null
                ? 0
                : Math.max(0, TimeUnit.MILLISECONDS.toSeconds(nowEpochMillis - arrival.toEpochMilli()));
    }

    private static SpoolMetric counter(String name, String help, ToLongFunction<SpoolStatus> value) {
        return new SpoolMetric(name, true, help, value);
    }

    private static SpoolMetric gauge(String name, String help, ToLongFunction<SpoolStatus> value) {
        return new SpoolMetric(name, false, help, value);
    }
}
