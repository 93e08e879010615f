package dev.usher.gateway.control.cluster.rules;

import dev.usher.foundation.configreader.ConfigSection;
import dev.usher.foundation.configreader.ValueOrReportedMistake;
import dev.usher.foundation.setting.Keys;
import dev.usher.foundation.setting.Section;
import dev.usher.gateway.core.config.cluster.ClusterSettings;
import dev.usher.gateway.core.config.cluster.DirectorAddress;
import dev.usher.gateway.core.config.cluster.DirectorSettings;
import dev.usher.gateway.core.config.cluster.PoolKeys;
import dev.usher.gateway.core.config.listener.RoutingRule;
import dev.usher.gateway.core.config.listener.ServiceTarget;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.model.DirectorName;
import dev.usher.gateway.core.model.ServiceName;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;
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
    public static ClusterRequestBody create(ConfigSection section, ValidationContext context) {
        // The type is not that of the base, as its default depends on the request.
        var settings =
                Objects.requireNonNull(OTHER_KEYS.getter("type", _ -> null).readPart(ClusterSettings.BLANK, section));
        if (settings.isPool()) {
            var entries = readPoolEntries(section, settings, context);
            return of(
                    section,
                    ClusterSettings.NAME.read(section),
                    withHealthDefaults(section, withTlsOfUrls(section, settings, entries, context), entries),
                    entries);
        }
        return of(section, ClusterSettings.NAME.read(section), settings, readNewEntries(section, settings, context));
    }

    /// The newcomers of a growing cluster, read like the Directors of a new one.
    static ClusterRequestBody grow(ConfigSection section, ClusterSettings cluster, ValidationContext context) {
        return of(section, cluster.name(), cluster, readNewEntries(section, cluster, context));
    }

    private static List<DirectorEntry> readNewEntries(
            ConfigSection section, ClusterSettings settings, ValidationContext context) {
        return section.list(
                "directors",
                entry -> readEntry(entry, null, name -> {
                    var row = context.director(name);
                    var own = row == null
                            ? DirectorSettings.blank(name)
                            : row.settings().withEnabled(true);
                    return own.coordinationPort() == 0 ? own.withPort(settings.coordinationPort()) : own;
                }));
    }

    /// When the cluster's port changes, the port of each Director that had the same one changes too.
    public static ClusterRequestBody update(ConfigSection section, ClusterSettings before, ValidationContext context) {
        var given = Objects.requireNonNull(OTHER_KEYS.readPart(before, section));
        if (before.isPool()) {
            var entries = readPoolEntries(section, given, context);
            var pool = withTlsOfUrls(section, given, entries, context);
            return of(
                    section,
                    before.name(),
                    section.containsKey("health") ? withHealthDefaults(section, pool, entries) : pool,
                    entries);
        }
        int oldPort = before.coordinationPort();
        var settings = given.withDirectors(before.directors().stream()
                .map(each -> each.coordinationPort() == oldPort ? each.withPort(given.coordinationPort()) : each)
                .toList());
        var directors = section.list(
                "directors", entry -> readEntry(entry, Keys.bool("enabled").read(entry), settings::director));
        return of(section, before.name(), settings, directors);
    }

    private static ServiceName onlyService(ConfigSection section, ClusterSettings pool, ValidationContext context) {
        var routed = context.declared().listenerSettings().stream()
                .flatMap(listener -> RoutingRule.servicesOf(listener.routes()).stream())
                .filter(route -> route.cluster().equals(pool.name()))
                .map(ServiceTarget::service);
        return PoolKeys.onlyService(section, Stream.concat(PoolKeys.servicesOf(pool.directors()).stream(), routed));
    }

    private static ClusterSettings withTlsOfUrls(
            ConfigSection section, ClusterSettings pool, List<DirectorEntry> entries, ValidationContext context) {
        var urls = section.scalarItems("directors").stream().filter(DirectorAddress::needsTls);
        boolean keepsMembers = urls.count() < entries.size()
                && entries.stream().anyMatch(entry -> pool.director(entry.name()) != null);
        return pool.withPolicies(
                PoolKeys.withTlsOfUrls(pool.policies(), onlyService(section, pool, context), section, keepsMembers));
    }

    private static List<DirectorEntry> readPoolEntries(
            ConfigSection section, ClusterSettings pool, ValidationContext context) {
        var existing = PoolKeys.servicesOf(pool.directors());
        var service = onlyService(section, pool, context);
        if (existing.size() > 1 && section.hasScalarItem("directors")) {
            section.addMistake(
                    "directors",
                    "host:port (expected: name, address and services, as the pool has the services "
                            + NameListFormatter.format(existing) + ")");
        }
        return section.list(
                "directors", entry -> readPoolEntry(entry, pool, context), DirectorAddress.EXPECTED, (path, text) -> {
                    var director = PoolKeys.director(pool.name(), DirectorAddress.parse(text), service);
                    var member = pool.directors().stream()
                            .filter(each -> each.address().equalsIgnoreCase(director.address())
                                    && each.services().equals(director.services()));
                    return new DirectorEntry(path, member.findFirst().orElse(director), null);
                });
    }

    private static DirectorEntry readPoolEntry(ConfigSection entry, ClusterSettings pool, ValidationContext context) {
        PoolKeys.rejectPort(entry);
        return readEntry(entry, Keys.bool("enabled").read(entry), name -> {
            var member = pool.director(name);
            var row = context.director(name);
            return member != null || row == null ? member : row.settings().withEnabled(true);
        });
    }

    private static ClusterSettings withHealthDefaults(
            ConfigSection section, ClusterSettings pool, List<DirectorEntry> entries) {
        var directors = entries.isEmpty()
                ? pool.directors()
                : entries.stream().map(DirectorEntry::settings).toList();
        return pool.withPolicies(PoolKeys.withHealthDefaults(
                pool.policies(), pool.withDirectors(directors).serviceNames(), section));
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
