package dev.usher.gateway.control.change;

import dev.usher.gateway.control.store.ActivityLogEntry;
import dev.usher.gateway.control.store.ChangeTransaction;
import java.util.Optional;

/// The part of [MemoryStore] for queries of the activity log, which only the real stores answer.
interface NoActivityQueries extends ChangeTransaction {

    @Override
    default ActivityLogEntry.Page activity(ActivityLogEntry.Query query) {
        throw new UnsupportedOperationException();
    }

    @Override
    default ActivityLogEntry.Page wholeActivity(ActivityLogEntry.Query query) {
        throw new UnsupportedOperationException();
    }

    @Override
    default Optional<ActivityLogEntry.SavedEntry> wholeActivityEntry(long id) {
        throw new UnsupportedOperationException();
    }
}
