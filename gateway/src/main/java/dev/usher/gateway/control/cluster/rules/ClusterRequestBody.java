package dev.usher.gateway.control.cluster.rules;

import dev.usher.foundation.configreader.ConfigSection;
import dev.usher.foundation.configreader.ValueOrReportedMistake;
import dev.usher.foundation.setting.Keys;
import dev.usher.foundation.setting.Section;
import dev.usher.gateway.control.store.DirectorRow;
import dev.usher.gateway.core.config.cluster.ClusterSettings;
import dev.usher.gateway.core.config.cluster.DirectorSettings;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.model.DirectorName;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// A request that creates or changes a cluster, read over the values that it leaves out.
///
/// @param name null if a new cluster has no valid one
/// @param settings without the changes of `directors`
/// @param directorCount length of the list, entries with mistakes included; null without a list
public record ClusterRequestBody(
        @Nullable ClusterName name,
        ClusterSettings settings,
        boolean tlsGiven,
        @Nullable Integer directorCount,
        List<DirectorEntry> directors) {

    /// @param path its position in the body, as in `directors[2]`
    /// @param enabled null unless a change of an existing cluster gives it
    public record DirectorEntry(
            String path,
            DirectorSettings settings,
            @Nullable Boolean enabled) {

        DirectorName name() {
            return settings.name();
        }
    }

    /// Each Director has a base of its own.
    private static final Section<ClusterSettings> OTHER_KEYS = ClusterSettings.API_KEYS.without("directors");

    /// What an entry leaves out comes from the Director's row, and a port that is missing there from the cluster.
    public static ClusterRequestBody create(ConfigSection section, Function<DirectorName, @Nullable DirectorRow> rows) {
        var settings = Objects.requireNonNull(OTHER_KEYS.readPart(ClusterSettings.BLANK, section));
        return of(section, ClusterSettings.NAME.read(section), settings, readNewEntries(section, settings, rows));
    }

    /// The newcomers of a growing cluster, read like the Directors of a new one.
    static ClusterRequestBody grow(
            ConfigSection section, ClusterSettings cluster, Function<DirectorName, @Nullable DirectorRow> rows) {
        return of(section, cluster.name(), cluster, readNewEntries(section, cluster, rows));
    }

    private static List<DirectorEntry> readNewEntries(
            ConfigSection section, ClusterSettings settings, Function<DirectorName, @Nullable DirectorRow> rows) {
        return section.list(
                "directors",
                entry -> readEntry(entry, null, name -> {
                    var row = rows.apply(name);
                    var own = row == null
                            ? DirectorSettings.blank(name)
                            : row.settings().withEnabled(true);
                    return own.coordinationPort() == 0 ? own.withPort(settings.coordinationPort()) : own;
                }));
    }

    /// When the cluster's port changes, the port of each Director that had the same one changes too.
    public static ClusterRequestBody update(ConfigSection section, ClusterSettings before) {
        var given = Objects.requireNonNull(OTHER_KEYS.readPart(before, section));
        int oldPort = before.coordinationPort();
        var settings = given.withDirectors(before.directors().stream()
                .map(each -> each.coordinationPort() == oldPort ? each.withPort(given.coordinationPort()) : each)
                .toList());
        var directors = section.list(
                "directors", entry -> readEntry(entry, Keys.bool("enabled").read(entry), settings::director));
        return of(section, before.name(), settings, directors);
    }

    private static DirectorEntry readEntry(
            ConfigSection entry, @Nullable Boolean enabled, Function<DirectorName, @Nullable DirectorSettings> bases) {
        var name = DirectorSettings.NAME.read(entry);
        var base = name == null ? null : bases.apply(name);
        var settings = DirectorSettings.KEYS.readOver(base == null ? DirectorSettings.blank(name) : base, entry);
        return new ValueOrReportedMistake<>(name == null ? null : new DirectorEntry(entry.path(), settings, enabled))
                .get();
    }

    private static ClusterRequestBody of(
            ConfigSection section,
            @Nullable ClusterName name,
            ClusterSettings settings,
            List<DirectorEntry> directors) {
        section.rejectUnknownKeys();
        var count = section.containsKey("directors") ? Integer.valueOf(section.count("directors")) : null;
        return new ClusterRequestBody(name, settings, section.hasValue("tls"), count, directors);
    }

    /// Whether no Director was left out because of a mistake in its entry.
    boolean allEntriesValid() {
        return directorCount == null || directorCount == directors.size();
    }
}
