package dev.usher.gateway.control.cluster;

import dev.usher.foundation.time.Ticker;
import dev.usher.gateway.control.store.DrainRow;
import dev.usher.gateway.control.store.ReadTransaction;
import dev.usher.gateway.core.model.DirectorName;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/// The operators' drains as the store had them at one moment. *Immutable.*
///
/// @param deadlines of the drained Directors
/// @param commandTimes see [ReadTransaction#drainCommandTimes]
/// @param readEpochMillis that moment by the database's clock
/// @param readNanos that moment by this gateway's monotonic clock
record StoredDrains(
        Map<DirectorName, DrainDeadline> deadlines,
        Map<DirectorName, Long> commandTimes,
        long readEpochMillis,
        long readNanos) {

    /// Reads the store again. The drains that it had before keep their deadlines.
    StoredDrains reread(ReadTransaction rows, Ticker ticker) {
        long now = rows.databaseEpochMillis();
        long nanos = ticker.nanos();
        var next = new HashMap<>(deadlinesOf(rows.drains(), now, nanos));
        next.replaceAll(
                (director, read) -> deadlines.getOrDefault(director, read).keptIfSame(read));
        return new StoredDrains(next, rows.drainCommandTimes(), now, nanos);
    }

    /// Those of a store copy, which has no times of commands.
    static StoredDrains of(List<DrainRow> rows, Ticker ticker) {
        return new StoredDrains(deadlinesOf(rows, ticker.epochMillis(), ticker.nanos()), Map.of(), 0, 0);
    }

    private static Map<DirectorName, DrainDeadline> deadlinesOf(List<DrainRow> rows, long epochMillis, long nanos) {
        return rows.stream()
                .collect(Collectors.toMap(
                        DrainRow::director, row -> DrainDeadline.at(row.deadlineEpochMillis(), epochMillis, nanos)));
    }

    /// Whether the Director's last command is an undrain that was given after that time of the monotonic clock.
    boolean isUndrainedAfter(DirectorName director, long nanos) {
        var given = commandTimes.get(director);
        return given != null
                && !deadlines.containsKey(director)
                && readEpochMillis - given < TimeUnit.NANOSECONDS.toMillis(readNanos - nanos);
    }
}
