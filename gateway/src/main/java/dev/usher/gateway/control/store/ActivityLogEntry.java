package dev.usher.gateway.control.store;

import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// One entry of the activity log. Entries cannot be changed or removed.
///
/// @param user e-mail address of who made the change; `usher` for the gateway itself
/// @param userIp the user's IP address; empty for the gateway itself
/// @param objectType type of the changed object, such as `Cluster`
/// @param object its name
/// @param action such as `UpdatedCluster`
/// @param description old and new values, without secrets
public record ActivityLogEntry(
        String user, String userIp, String objectType, String object, String action, String description) {

    public ActivityLogEntry withDescription(String text) {
        return new ActivityLogEntry(user, userIp, objectType, object, action, text);
    }

    /// An entry as stored.
    ///
    /// @param id increases with time
    /// @param changes the changed fields as JSON; null if they were not read, or not recorded
    public record SavedEntry(
            long id,
            ActivityLogEntry entry,
            long createdEpochMillis,
            @Nullable String changes) {}

    /// One page of entries, newest first. It may be short or even empty although more entries follow.
    ///
    /// @param nextBeforeId the [Query#beforeId] of the next page; null for the last page
    public record Page(List<SavedEntry> entries, @Nullable Long nextBeforeId) {
        public Page {
            entries = List.copyOf(entries);
        }
    }

    /// Filter and limits for one page.
    ///
    /// @param objectTypes types that the API user may see
    /// @param object name of the object; empty for all
    /// @param action empty for all
    /// @param text part of description, object or user, ignoring case; empty for all
    /// @param user the whole e-mail address, ignoring case; empty for all
    /// @param fromEpochMillis earliest time, inclusive
    /// @param untilEpochMillis latest time, exclusive
    /// @param beforeId only entries older than the one with this id; Long.MAX_VALUE for the first page
    /// @param limit number of entries at most, 1..500
    public record Query(
            Set<String> objectTypes,
            String object,
            String action,
            String text,
            String user,
            long fromEpochMillis,
            long untilEpochMillis,
            long beforeId,
            int limit) {
        public Query {
            objectTypes = Set.copyOf(objectTypes);
        }

        /// For all users.
        public Query(
                Set<String> objectTypes,
                String object,
                String action,
                String text,
                long fromEpochMillis,
                long untilEpochMillis,
                long beforeId,
                int limit) {
            this(objectTypes, object, action, text, "", fromEpochMillis, untilEpochMillis, beforeId, limit);
        }
    }
}
