package dev.usher.gateway.control.cluster.rules;

import dev.usher.gateway.control.change.RuleViolation;
import dev.usher.gateway.control.change.RuleViolation.Code;
import dev.usher.gateway.control.change.RuleViolationCollector;
import dev.usher.gateway.control.store.ClusterRow;
import dev.usher.gateway.control.store.DeviceRow;
import dev.usher.gateway.control.store.DirectorRow;
import dev.usher.gateway.core.config.ClusterRequestBody;
import dev.usher.gateway.core.config.cluster.ClusterAccessSettings;
import dev.usher.gateway.core.config.cluster.ClusterSettings;
import dev.usher.gateway.core.config.cluster.ClusterTls;
import dev.usher.gateway.core.config.cluster.DirectorSettings;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.model.ManagementMode;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Validates creation, change and deletion of clusters, and computes the rows that result, also those of
/// the Directors when a cluster is enabled, disabled or deleted.
public final class ClusterRules {

    static final int COUNT_MAX = 300;

    private ClusterRules() {}

    /// The new cluster, or null if there are errors.
    public static @Nullable ClusterRow create(
            ValidationContext context,
            ClusterRequestBody body,
            ClusterTls tls,
            long now,
            RuleViolationCollector violations) {
        var name = body.name();
        if (name != null) {
            checkNewName(context, name, violations);
        }
        if (context.clusters().size() >= COUNT_MAX) {
            violations.add("", Code.LIMIT_REACHED, COUNT_MAX + " clusters (expected: at most " + COUNT_MAX + ")");
        }
        var type = type(body);
        checkDirectorCount(Objects.requireNonNullElse(body.directorCount(), 0), violations);
        ClusterDirectorRules.checkSelectable(context, body.directors(), type, violations);
        int port = Objects.requireNonNullElse(body.coordinationPort(), ClusterSettings.DEFAULT_PORT);
        var defaults = new ClusterSettings(
                name == null ? new ClusterName("unnamed") : name,
                type,
                port,
                true,
                1,
                false,
                tls,
                ClusterDirectorRules.withDefaults(context, body.directors(), port, violations),
                ClusterAccessSettings.OPEN,
                body.policies());
        var settings = apply(body, defaults);
        check(context, body, settings, violations);
        return violations.hasNoErrors() ? new ClusterRow(settings, 1, now) : null;
    }

    /// The type of a new cluster; the default is self-managed.
    public static ManagementMode type(ClusterRequestBody body) {
        return Objects.requireNonNullElse(body.type(), ManagementMode.SELF_MANAGED);
    }

    /// The settings `base` with those that `body` contains, except for Directors and certificates.
    private static ClusterSettings apply(ClusterRequestBody body, ClusterSettings base) {
        var access = base.access();
        var tokens = access.tokens();
        return new ClusterSettings(
                base.name(),
                base.type(),
                base.coordinationPort(),
                Objects.requireNonNullElse(body.enabled(), base.enabled()),
                base.revision(),
                Objects.requireNonNullElse(body.plaintextAccepted(), base.plaintextAccepted()),
                base.tls(),
                base.directors(),
                new ClusterAccessSettings(
                        restriction(body.access().restriction(), access.restriction()),
                        new ClusterAccessSettings.Tokens(
                                Objects.requireNonNullElse(body.access().tokensRequired(), tokens.enabled()),
                                tokens.list())),
                body.policies());
    }

    private static void check(
            ValidationContext context,
            ClusterRequestBody body,
            ClusterSettings settings,
            RuleViolationCollector violations) {
        ClusterDirectorRules.check(context, settings, allEntriesValid(body), violations);
        addWarnings(settings, violations);
    }

    /// Whether no Director was left out of `body` because of a mistake in its entry.
    private static boolean allEntriesValid(ClusterRequestBody body) {
        return body.directorCount() == null
                || body.directorCount() == body.directors().size();
    }

    private static void checkNewName(ValidationContext context, ClusterName name, RuleViolationCollector violations) {
        if (name.value().length() < DirectorRules.NAME_MIN) {
            violations.add(
                    "name", Code.NAME_TOO_SHORT, "name: " + name + " (expected: " + DirectorRules.NAME_EXPECTED + ")");
        }
        context.clusters().stream()
                .map(ClusterRow::name)
                .filter(name::equalsIgnoreCase)
                .forEach(other ->
                        violations.add("name", Code.NAME_TAKEN, nameTakenMessage(name, "there is a cluster " + other)));
        var declared = context.declared().clusterIgnoreCase(name);
        if (declared != null) {
            violations.add(
                    "name",
                    Code.NAME_TAKEN,
                    nameTakenMessage(name, "cluster " + declared.name() + " of the configuration has it"));
        }
    }

    /// @param owner says who has the name
    static String nameTakenMessage(Object name, String owner) {
        return "name: " + name + " (expected: a unique name, whatever its case; " + owner + ")";
    }

    private static void checkDirectorCount(int count, RuleViolationCollector violations) {
        if (!ClusterSettings.isValidDirectorCount(count)) {
            violations.add(
                    "directors",
                    Code.DIRECTOR_COUNT,
                    "directors: " + count + " (expected: " + ClusterSettings.DIRECTOR_COUNT_EXPECTED + ")");
        }
    }

    /// The cluster `before` with the changes of `body`, or null if there are errors. When the cluster's
    /// port changes, the port of each Director that had the same one changes too.
    public static @Nullable ClusterRow update(
            ValidationContext context,
            ClusterRow before,
            ClusterRequestBody body,
            ClusterTls tls,
            RuleViolationCollector violations) {
        checkFixed(before.settings(), body, violations);
        int oldPort = before.settings().coordinationPort();
        int port = Objects.requireNonNullElse(body.coordinationPort(), oldPort);
        var directors = before.directors().stream()
                .map(director -> director.coordinationPort() == oldPort ? director.withPort(port) : director)
                .toList();
        var settings = apply(
                body,
                before.settings()
                        .withCoordination(
                                port,
                                tls,
                                body.directorCount() == null
                                        ? directors
                                        : ClusterDirectorRules.applyChanges(directors, body, violations)));
        check(context, body, settings, violations);
        return violations.hasNoErrors() ? before.withSettings(settings) : null;
    }

    private static void checkFixed(ClusterSettings before, ClusterRequestBody body, RuleViolationCollector violations) {
        if (body.name() != null && !body.name().equals(before.name())) {
            violations.add(
                    "name",
                    Code.NAME_FIXED,
                    "name: " + body.name() + " (expected: " + before.name() + "; delete it and create another)");
        }
        if (body.type() != null && body.type() != before.type()) {
            violations.add(
                    "type",
                    Code.TYPE_FIXED,
                    "type: " + body.type().label() + " (expected: "
                            + before.type().label() + "; delete it and create another)");
        }
        if (body.enabled() != null && body.enabled() != before.enabled()) {
            violations.add(
                    "enabled",
                    Code.ENABLED_ELSEWHERE,
                    "enabled: " + body.enabled() + " (expected: " + before.enabled()
                            + "; use the operations enable and disable)");
        }
    }

    /// The cluster with a changed restriction; settings missing from `body` stay.
    public static ClusterRow withRestriction(
            ClusterRow before, ClusterRequestBody.Restriction body, RuleViolationCollector violations) {
        var access = before.settings().access();
        var settings = before.settings()
                .withAccess(new ClusterAccessSettings(restriction(body, access.restriction()), access.tokens()));
        addWarnings(settings, violations);
        return before.withSettings(settings);
    }

    private static ClusterAccessSettings.Restriction restriction(
            ClusterRequestBody.Restriction body, ClusterAccessSettings.Restriction before) {
        return new ClusterAccessSettings.Restriction(
                Objects.requireNonNullElse(body.enabled(), before.enabled()),
                Objects.requireNonNullElse(body.sources(), before.sources()));
    }

    private static void addWarnings(ClusterSettings settings, RuleViolationCollector violations) {
        var restriction = settings.access().restriction();
        if (restriction.enabled() && restriction.sources().isEmpty()) {
            violations.addWarning(
                    "access.restriction.enabled",
                    Code.NOBODY_ADMITTED,
                    "access.restriction.enabled: true without sources: all clients are rejected");
        }
        if (!restriction.enabled() && !restriction.sources().isEmpty()) {
            violations.addWarning(
                    "access.restriction.sources",
                    Code.SOURCES_WITHOUT_EFFECT,
                    "access.restriction.sources: no effect while enabled is false: all addresses are allowed");
        }
        if (settings.plaintextAccepted() && !settings.tls().enabled()) {
            violations.addWarning(
                    "plaintext",
                    Code.READABLE_ON_THE_WAY,
                    "plaintext: accepted: anyone who reaches the coordination ports can read and write the roster");
        }
    }

    /// Why a cluster cannot be deleted: Devices are assigned to it or its Directors. Empty if it can.
    public static List<RuleViolation> checkDelete(ValidationContext context, ClusterRow row) {
        var devices = context.assignedDevices(row).stream().map(DeviceRow::name).toList();
        return devices.isEmpty()
                ? List.of()
                : List.of(new RuleViolation(
                        "",
                        Code.DEVICES_ASSIGNED,
                        row.name() + " has Devices " + NameListFormatter.format(devices)
                                + " (expected: none; reassign or remove them first)"));
    }

    /// The Directors to disable with their cluster; each row keeps its state from before.
    public static List<DirectorRow> disabledDirectors(ValidationContext context, ClusterRow row) {
        return directorRows(context, row).stream()
                .filter(director -> director.enabledBeforeClusterDisabled() == null)
                .map(director -> DirectorRules.withEnabled(director, false, director.enabled()))
                .toList();
    }

    /// The Directors of a cluster in their states from before it was disabled.
    public static List<DirectorRow> restoredDirectors(ValidationContext context, ClusterRow row) {
        return directorRows(context, row).stream()
                .filter(director -> director.enabledBeforeClusterDisabled() != null)
                .map(director -> DirectorRules.withEnabled(
                        director, Boolean.TRUE.equals(director.enabledBeforeClusterDisabled()), null))
                .toList();
    }

    /// The Directors that `body` enables: the only way to enable one that was disabled when it joined the
    /// cluster. While the cluster is disabled, this takes effect when it is enabled.
    public static List<DirectorRow> directorsToEnable(
            ValidationContext context, ClusterRow row, ClusterRequestBody body, RuleViolationCollector violations) {
        var directors = new ArrayList<DirectorRow>();
        for (var entry : body.directors()) {
            var director = context.director(entry.name());
            if (entry.enabled() == null || director == null) {
                continue;
            }
            boolean enabledItself = DirectorRules.isEnabledItself(director);
            if (enabledItself && !entry.enabled()) {
                violations.add(
                        entry.path() + ".enabled",
                        Code.ENABLED_ELSEWHERE,
                        entry.path() + ".enabled: false (expected: true; drain this Director, or disable the whole"
                                + " cluster)");
            } else if (!enabledItself && entry.enabled()) {
                boolean enabled = row.settings().enabled();
                directors.add(DirectorRules.withEnabled(director, enabled, enabled ? null : true));
            }
        }
        return directors;
    }

    /// The Directors of a deleted cluster: standalone, in their states from before it was disabled.
    public static List<DirectorRow> releasedDirectors(ValidationContext context, ClusterRow row) {
        return directorRows(context, row).stream()
                .map(DirectorRules::releasedFromCluster)
                .toList();
    }

    private static List<DirectorRow> directorRows(ValidationContext context, ClusterRow row) {
        return row.directors().stream()
                .map(DirectorSettings::name)
                .map(context::director)
                .filter(Objects::nonNull)
                .toList();
    }

    /// Why a cluster cannot be changed: the configuration file declares it. Empty for others.
    public static List<RuleViolation> checkEditable(ValidationContext context, ClusterName name) {
        var declared = context.declared().clusterIgnoreCase(name);
        return declared == null
                ? List.of()
                : List.of(new RuleViolation(
                        "",
                        Code.DECLARED_IN_YAML,
                        "cluster " + declared.name()
                                + " is declared in the configuration (expected: a change of that file)"));
    }

    /// All values of `row` that are part of its sidecars' configuration.
    public static List<Object> sidecarRelevantValues(ClusterRow row) {
        var settings = row.settings();
        return List.of(
                settings.coordinationPort(),
                settings.plaintextAccepted(),
                settings.tls(),
                settings.directors(),
                settings.policies().health(),
                settings.policies().healthCheckUsesTls());
    }
}
