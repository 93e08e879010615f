package dev.usher.gateway.control.store;

import dev.usher.gateway.core.config.cluster.ClusterSettings;
import dev.usher.gateway.core.config.cluster.DirectorSettings;
import dev.usher.gateway.core.model.ClusterName;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// A cluster created through the API.
///
/// @param settings without tokens, and with every Director enabled: both have rows of their own
/// @param unreadable null if this version of Usher can read the row; otherwise the settings have what it understands
/// @param revision increases by one with each change
public record ClusterRow(
        ClusterSettings settings, @Nullable Unreadable unreadable, long revision, long createdEpochMillis) {

    /// A row with values that this version cannot read, as a newer one wrote it.
    ///
    /// @param policiesUsable whether traffic can be served by the policies that are understood
    /// @param columns as they are stored
    public record Unreadable(String problem, boolean policiesUsable, Map<String, @Nullable Object> columns) {}

    public ClusterRow(ClusterSettings settings, long revision, long createdEpochMillis) {
        this(settings, null, revision, createdEpochMillis);
    }

    public ClusterName name() {
        return settings.name();
    }

    public List<DirectorSettings> directors() {
        return settings.directors();
    }

    public ClusterRow withSettings(ClusterSettings next) {
        return new ClusterRow(next, unreadable, revision, createdEpochMillis);
    }
}
