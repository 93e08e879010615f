package dev.usher.gateway.control.cluster;

import dev.usher.foundation.time.Ticker;
import dev.usher.gateway.control.store.DrainRow;
import dev.usher.gateway.control.store.ReadTransaction;
import dev.usher.gateway.core.model.DirectorName;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/// The operators' drains as the store had them at one moment. *Immutable.*
///
/// @param deadlines of the drained Directors, in milliseconds since the epoch
/// @param commandTimes see [ReadTransaction#drainCommandTimes]
/// @param readEpochMillis that moment by the database's clock
/// @param readNanos that moment by this gateway's monotonic clock
record StoredDrains(
        Map<DirectorName, Long> deadlines, Map<DirectorName, Long> commandTimes, long readEpochMillis, long readNanos) {

    static StoredDrains read(ReadTransaction rows, Ticker ticker) {
        return new StoredDrains(
                deadlinesOf(rows.drains()), rows.drainCommandTimes(), rows.databaseEpochMillis(), ticker.nanos());
    }

    /// Those of a store copy, which has no times of commands.
    static StoredDrains of(List<DrainRow> rows) {
        return new StoredDrains(deadlinesOf(rows), Map.of(), 0, 0);
    }

    private static Map<DirectorName, Long> deadlinesOf(List<DrainRow> rows) {
        return rows.stream().collect(Collectors.toMap(DrainRow::director, DrainRow::deadlineEpochMillis));
    }

    /// Whether the Director's last command is an undrain that was given after that time of the monotonic clock.
    boolean isUndrainedAfter(DirectorName director, long nanos) {
        var given = commandTimes.get(director);
        return given != null
                && !deadlines.containsKey(director)
                && readEpochMillis - given < TimeUnit.NANOSECONDS.toMillis(readNanos - nanos);
    }
}
