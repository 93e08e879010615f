package dev.usher.gateway.control.cluster.rules;

import dev.usher.gateway.control.change.RuleViolation;
import dev.usher.gateway.control.change.RuleViolation.Code;
import dev.usher.gateway.control.change.RuleViolationCollector;
import dev.usher.gateway.control.store.ClusterRow;
import dev.usher.gateway.control.store.DeviceRow;
import dev.usher.gateway.control.store.DirectorRow;
import dev.usher.gateway.core.config.cluster.ClusterAccessSettings;
import dev.usher.gateway.core.config.cluster.ClusterSettings;
import dev.usher.gateway.core.config.cluster.ClusterTls;
import dev.usher.gateway.core.config.cluster.DirectorSettings;
import dev.usher.gateway.core.config.cluster.PoolKeys;
import dev.usher.gateway.core.model.ClusterName;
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
            var stored = context.clusters().stream().map(ClusterRow::name);
            var declared = context.declared().clusters().stream().map(ClusterSettings::name);
            CommonRules.checkNewName(name.value(), "cluster", stored, declared, violations);
        }
        CommonRules.checkLimit(context.clusters(), COUNT_MAX, "clusters", violations);
        checkDirectorCount(body, violations);
        if (body.settings().isPool()) {
            MemberChanges.checkPool(context, body, violations);
        } else {
            ClusterDirectorRules.checkSelectable(
                    context, body.directors(), body.settings().type(), violations);
        }
        var directors = body.directors().stream()
                .map(ClusterRequestBody.DirectorEntry::settings)
                .toList();
        var settings = body.settings().withCoordination(body.settings().coordinationPort(), tls, directors);
        ClusterDirectorRules.check(context, settings, body, violations);
        warnOfRefusedDevices(context, settings, violations);
        addWarnings(settings, violations);
        return violations.hasNoErrors() ? new ClusterRow(settings, 1, now) : null;
    }

    private static void checkDirectorCount(ClusterRequestBody body, RuleViolationCollector violations) {
        int count = Objects.requireNonNullElse(body.directorCount(), 0);
        var problem = PoolKeys.sizeProblem(
                body.settings().type(), count, body.settings().policies().discover() != null);
        if (problem != null) {
            violations.addAt("directors", Code.DIRECTOR_COUNT, count + " " + problem);
        }
    }

    /// The cluster `before` with the changes of `body`, or null if there are errors.
    public static @Nullable ClusterRow update(
            ValidationContext context,
            ClusterRow before,
            ClusterRequestBody body,
            ClusterTls tls,
            RuleViolationCollector violations) {
        var given = body.settings();
        CommonRules.checkSameName(before.name(), given.name(), "", violations);
        CommonRules.checkSameType(before.settings().type(), given.type(), violations);
        CommonRules.checkSameEnabled(before.settings().enabled(), given.enabled(), violations);
        // With `discover` the listed Directors leave, and without it a list is needed again.
        boolean discovers = given.policies().discover() != null
                || before.settings().policies().discover() != null;
        var directors = body.directorCount() == null && !(discovers && given.isPool())
                ? given.directors()
                : listedDirectors(context, body, violations);
        var settings = given.withCoordination(given.coordinationPort(), tls, directors);
        ClusterDirectorRules.check(context, settings, body, violations);
        warnOfRefusedDevices(context, settings, violations);
        addWarnings(settings, violations);
        return violations.hasNoErrors() ? before.withSettings(settings) : null;
    }

    private static List<DirectorSettings> listedDirectors(
            ValidationContext context, ClusterRequestBody body, RuleViolationCollector violations) {
        if (!body.settings().isPool()) {
            return ClusterDirectorRules.applyChanges(body.settings().directors(), body, violations);
        }
        checkDirectorCount(body, violations);
        return MemberChanges.checkPool(context, body, violations);
    }

    public static ClusterRow withRestriction(
            ClusterRow before, ClusterAccessSettings.Restriction restriction, RuleViolationCollector violations) {
        var tokens = before.settings().access().tokens();
        var settings = before.settings().withAccess(new ClusterAccessSettings(restriction, tokens));
        addWarnings(settings, violations);
        return before.withSettings(settings);
    }

    private static void warnOfRefusedDevices(
            ValidationContext context, ClusterSettings settings, RuleViolationCollector violations) {
        for (var listener : context.declared().listenerSettings()) {
            if (settings.access().tokens().enabled()
                    && listener.cannotMeetClusterTokens()
                    && listener.routes().stream()
                            .anyMatch(route -> route.cluster().equals(settings.name()))) {
                violations.addWarning(
                        "access.tokens.enabled",
                        Code.DEVICES_REFUSED,
                        "access.tokens.enabled: the Devices of listener " + listener.name()
                                + " cannot send tokens, and are refused (expected: token: not_required there)");
            }
        }
    }

    private static void addWarnings(ClusterSettings settings, RuleViolationCollector violations) {
        var restriction = settings.access().restriction();
        if (restriction.admitsNobody()) {
            violations.addWarning(
                    "access.restriction.enabled",
                    Code.NOBODY_ADMITTED,
                    "access.restriction.enabled: true without sources: all clients are rejected");
        }
        if (restriction.ignoresSources()) {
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
        return CommonRules.checkNoDevices(row.name(), devices);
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
                violations.addAt(
                        entry.path() + ".enabled",
                        Code.ENABLED_ELSEWHERE,
                        "false (expected: true; drain this Director, or disable the whole" + " cluster)");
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
                settings.directors().stream()
                        .map(each -> List.of(
                                each.address(), each.coordinationPort(), each.weight(), each.zone(), each.services()))
                        .toList(),
                settings.policies().health(),
                settings.policies().sidecarCheck(),
                settings.policies().healthCheckUsesTls());
    }
}
