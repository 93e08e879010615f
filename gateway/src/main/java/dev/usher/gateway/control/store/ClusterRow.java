package dev.usher.gateway.control.store;

import dev.usher.gateway.core.config.cluster.ClusterSettings;
import dev.usher.gateway.core.config.cluster.ClusterSidecars;
import dev.usher.gateway.core.config.cluster.DirectorSettings;
import dev.usher.gateway.core.model.ClusterName;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A cluster created through the API.
///
/// @param settings without tokens, and with every Director enabled: both have rows of their own
/// @param unreadable null if this version of Usher can read the row; otherwise the settings have what it understands
/// @param growth the latest one; null if there never was one
/// @param revision increases by one with each change
public record ClusterRow(
        ClusterSettings settings,
        @Nullable Unreadable unreadable,
        @Nullable ClusterGrowth growth,
        long revision,
        long createdEpochMillis) {

    /// A row with values that this version cannot read, as a newer one wrote it.
    ///
    /// @param policiesUsable whether traffic can be served by the policies that are understood
    /// @param columns as they are stored
    public record Unreadable(String problem, boolean policiesUsable, Map<String, @Nullable Object> columns) {}

    public ClusterRow(ClusterSettings settings, long revision, long createdEpochMillis) {
        this(settings, null, null, revision, createdEpochMillis);
    }

    public ClusterName name() {
        return settings.name();
    }

    public List<DirectorSettings> directors() {
        return settings.directors();
    }

    public ClusterRow withSettings(ClusterSettings next) {
        return new ClusterRow(next, unreadable, growth, revision, createdEpochMillis);
    }

    public ClusterRow withGrowth(@Nullable ClusterGrowth next) {
        return new ClusterRow(settings, unreadable, next, revision, createdEpochMillis);
    }

    /// The row as a change stores it.
    ///
    /// @param newSidecarConfig whether the files of self-managed sidecars are outdated by the change
    public ClusterRow nextRevision(boolean newSidecarConfig) {
        long next = revision + 1;
        var revised = newSidecarConfig ? settings.withRevision((int) Math.min(next, Integer.MAX_VALUE)) : settings;
        return new ClusterRow(revised, unreadable, growth, next, createdEpochMillis);
    }

    /// The sidecars of a row that has a growth, which only a cluster with sidecars can begin.
    public ClusterSidecars sidecarsOfGrowth() {
        return settings.sidecars().orElseThrow();
    }

    public boolean isGrowing() {
        return !joining().isEmpty();
    }

    /// The newcomers while the cluster grows; else empty.
    public List<DirectorSettings> joining() {
        return growth != null && growth.isRunning() ? growth.newcomers() : List.of();
    }

    /// The settings with the joining Directors as members. No other cluster may take their names or addresses.
    public ClusterSettings grownSettings() {
        return isGrowing()
                ? settings.withDirectors(
                        Stream.concat(directors().stream(), joining().stream()).toList())
                : settings;
    }
}
